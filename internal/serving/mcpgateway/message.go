package mcpgateway

import (
	"encoding/json"
	"fmt"
	"slices"
)

// Revisions of MCP.
const (
	modernVersion = "2026-07-28"
	legacyVersion = "2025-11-25"
)

// legacyVersions are the revisions that the gateway accepts in a handshake, newest first.
var legacyVersions = []string{legacyVersion, "2025-06-18", "2025-03-26", "2024-11-05"}

func supportedVersions() []string { return slices.Concat([]string{modernVersion}, legacyVersions) }

// Methods of MCP that several files use.
const (
	methodInitialize = "initialize"
	methodDiscover   = "server/discover"
	methodListTools  = "tools/list"
	methodCallTool   = "tools/call"
	methodListen     = "subscriptions/listen"
	methodCancelled  = "notifications/cancelled"
)

// Values of resultType.
const (
	resultComplete      = "complete"
	resultInputRequired = "input_required"
)

// Members of _meta.
const (
	metaVersion      = "io.modelcontextprotocol/protocolVersion"
	metaCapabilities = "io.modelcontextprotocol/clientCapabilities"
	metaClientInfo   = "io.modelcontextprotocol/clientInfo"
	metaServerInfo   = "io.modelcontextprotocol/serverInfo"
	metaSubscription = "io.modelcontextprotocol/subscriptionId"
	// metaProblem holds the [problem] of a failed call, and metaUnavailable those of the servers that a
	// list of tools lacks.
	metaProblem     = "dev.grantd/problem"
	metaUnavailable = "dev.grantd/unavailable"
	// metaNotOffered holds the accounts of the key that /v1/mcp does not offer.
	metaNotOffered = "dev.grantd/not_offered"
	// metaReplica marks a result for which a token from a replica was used.
	metaReplica = "dev.grantd/replica"
)

// Codes of JSON-RPC errors.
const (
	codeParse              = -32700
	codeInvalidRequest     = -32600
	codeNoMethod           = -32601
	codeInvalidParams      = -32602
	codeInternal           = -32603
	codeHeaderMismatch     = -32020
	codeMissingCapability  = -32021
	codeUnsupportedVersion = -32022
	codeLastReserved       = -32099 // MCP reserves the codes from codeHeaderMismatch to this one.
	// The modern revision forbids these two.
	codeURLElicitation = -32042
	codeNoResource     = -32002
)

// message is a request, a notification or a response of JSON-RPC.
type message struct {
	JSONRPC string          `json:"jsonrpc"`
	ID      json.RawMessage `json:"id,omitempty"`
	Method  string          `json:"method,omitempty"`
	Params  object          `json:"params,omitzero"`
	Result  object          `json:"result,omitzero"`
	Error   *rpcError       `json:"error,omitempty"`
}

func (m *message) isRequest() bool  { return m.Method != "" && m.ID != nil && string(m.ID) != "null" }
func (m *message) isResponse() bool { return m.Method == "" && (m.Result != nil || m.Error != nil) }

func (m message) encode() []byte {
	m.JSONRPC = "2.0"
	return encode(m)
}

// rpcError is the error in a response.
type rpcError struct {
	Code    int             `json:"code"`
	Message string          `json:"message"`
	Data    json.RawMessage `json:"data,omitempty"`
}

// Error implements error.
func (e *rpcError) Error() string { return fmt.Sprintf("%.500s (code %d)", e.Message, e.Code) }
