// Package config reads and checks the configuration of a node: a YAML file, and
// environment variables that override its values.
//
// Nothing is silently ignored. Unknown or repeated keys, and values of the wrong type,
// are errors that name file and line. The problems are reported at once, with advice
// for each. The package opens no listener and creates no file.
//
// table.go lists every key once, with its default and bounds. The YAML reader, the
// environment and the reference use this list.
package config

import (
	"fmt"
	"net/netip"
	"path/filepath"
	"strings"
	"time"
)

// Config is the configuration of a node. Start with [Default] and call
// [Config.Complete], or use [Load], which does both. Relative paths are relative to the
// working directory of the process.
type Config struct {
	Node     Node
	HTTP     HTTP
	Cluster  Cluster
	Seal     Seal
	Catalog  Catalog
	Auth     Auth
	SignIn   SignIn
	Log      Log
	Refresh  Refresh
	Outgoing Outgoing
	Proxy    Proxy
	Limits   Limits
	Events   Events
	Audit    Audit
	Backup   Backup
	Traces   Traces

	// IsDev is no setting. It marks the node of grantd dev, which gets no advice on protecting its data.
	IsDev bool
}

// Node has the node's name and data folder.
type Node struct {
	// Name is the node's name in the cluster, in logs and in claims. It must not change
	// once there is data. Empty: the one in the certificate of Cluster.TLS.
	Name string
	// DataDir is the folder of the store. It is created if it does not exist.
	DataDir string
}

// HTTP configures the listener of the API and the dashboard.
type HTTP struct {
	// Listen is host:port. An empty host means all addresses, and port 0 a free port.
	Listen string
	// PublicURL is the address at which browsers reach any node, and the base of
	// connect links. It must use https, except for this machine, and have no trailing
	// slash. Empty: http:// or https:// with Listen.
	PublicURL string
	TLS       ServerTLS
	// TrustedProxies are the networks of the load balancers in front of grantd. The audit log takes
	// the callers' addresses from their X-Forwarded-For, and links of proxied answers their host
	// from X-Forwarded-Host. Empty: there is none.
	TrustedProxies []string
	// ReadHeaderTimeout and IdleTimeout are those of net/http.
	ReadHeaderTimeout, IdleTimeout time.Duration
	// Drain is how long a node of a cluster still answers after SIGTERM while it
	// reports that it is not ready, so that load balancers notice. It is shortened if
	// ShutdownTimeout leaves too little time for the next steps.
	Drain time.Duration
	// ShutdownTimeout bounds everything after SIGTERM, including Drain.
	ShutdownTimeout time.Duration
}

// Public returns the address at which browsers reach a node that listens at addr, as
// far as it is known.
func (h HTTP) Public(addr string) string {
	switch {
	case h.PublicURL != "":
		return h.PublicURL
	case h.TLS.Enabled():
		return "https://" + addr
	default:
		return "http://" + addr
	}
}

// Proxies returns the networks of TrustedProxies.
func (h HTTP) Proxies() ([]netip.Prefix, error) {
	var all []netip.Prefix
	for _, entry := range h.TrustedProxies {
		a, err := ParseAllow(entry)
		if err != nil || !a.Prefix.IsValid() || a.Port != 0 {
			return nil, fmt.Errorf("%q is neither a network (10.1.0.0/16) nor an address (10.1.2.3)", shorten(entry))
		}
		all = append(all, a.Prefix)
	}
	return all, nil
}

// ServerTLS has the PEM files of a listener. If both are empty, it speaks plain HTTP.
type ServerTLS struct{ Cert, Key string }

// Enabled reports whether the listener speaks TLS.
func (t ServerTLS) Enabled() bool { return t.Cert != "" || t.Key != "" }

// Cluster configures how nodes find each other and distribute the data. A node without
// certificates ([Cluster.Enabled]) is a single node.
type Cluster struct {
	// Gossip and RPC are the host:port of the membership protocol and of requests
	// between nodes. Other nodes connect to them, so the host must be an address of
	// this machine and not empty. Connections to other nodes come from it, too.
	Gossip, RPC string
	Join        []string // gossip addresses of other nodes
	// BootstrapExpect is how many nodes create a new cluster together.
	BootstrapExpect int
	// Shards is fixed when the cluster is created.
	Shards int
	// Replicas is the number of replicas of each shard, if there are enough nodes.
	Replicas int
	TLS      MutualTLS
	// GossipKey is a file with keys that encrypt the gossip, one on each line, base64
	// of 16, 24 or 32 bytes. The first key encrypts, and all of them decrypt. The file
	// is read again when it changes.
	GossipKey string
	// PlaintextGossip lets a node start without a GossipKey.
	PlaintextGossip bool
	// RebuildAfter is how long a node must be dead before its replicas are rebuilt on
	// other nodes.
	RebuildAfter time.Duration
	// MaxMoving bounds how many shards change their replicas at the same time.
	MaxMoving int
	// ReplicaAfter is how long a request for a token waits for the shard's leader before
	// a replica may answer.
	ReplicaAfter time.Duration
	// Zone is the node's availability zone; empty: it names none.
	Zone string
	// SetAsideUnfit lets the node set itself aside while it is unfit; see package fitness.
	SetAsideUnfit bool
}

// Enabled reports whether the node is part of a cluster or can become part of one.
func (c Cluster) Enabled() bool { return c.TLS.CA != "" && c.TLS.Cert != "" && c.TLS.Key != "" }

// MutualTLS has the PEM files for connections on which both sides authenticate.
type MutualTLS struct{ CA, Cert, Key string }

// Seal configures the key-encryption key, which wraps the tenants' keysets.
type Seal struct {
	// KEK is file://PATH, or the URI of a key in a KMS; see package envelope/kms. A key
	// file is created on the first start. For the default, see [Config.FindKeys].
	KEK string
	// IsDefault is set if no setting has named the key.
	IsDefault bool
}

// Catalog configures the operator's own entries of the provider catalogue.
type Catalog struct {
	// Dir is a folder of files *.yaml. Each is an entry that replaces or extends a
	// built-in one, or a new one. All nodes of a cluster need the same files. Empty:
	// there are none.
	Dir string
}

// Auth configures access for administrators.
type Auth struct {
	// AdminKeyFile has the first API key, which has all permissions. For the default, see
	// [Config.FindKeys].
	AdminKeyFile string
	// IsDefault is set if no setting has named the file.
	IsDefault bool
}

// Log configures the log on standard error.
type Log struct {
	Level  string // debug, info, warn or error.
	Format string // text or json.
}

// Refresh has the times and limits of refreshes. Package actors documents them under
// the same names.
type Refresh struct {
	MarginMin, MarginMax   time.Duration
	ShortLifetime          time.Duration
	AssumedLifetime        time.Duration
	CallTimeout            time.Duration
	CommitTimeout          time.Duration
	BackoffMin, BackoffMax time.Duration
	MaxRetryAfter          time.Duration
	Refusals               int
	PromptReports          int
	UncertainHold          time.Duration
	RestAfter              time.Duration
	RestInterval           time.Duration
	Concurrency            int
	ShardConcurrency       int
	MaxWaiting             int
	PassivateAfter         time.Duration
	RefreshTokenWarning    time.Duration
}

// Proxy bounds the requests to providers' APIs that one account has under way on this
// node.
type Proxy struct {
	// MaxRequests is how many run at once.
	MaxRequests int
	// MaxBytes is how much their bodies have together; a request that is alone may have
	// more.
	MaxBytes int
	// AnswerTimeout is how long an API may take until its answer begins.
	AnswerTimeout time.Duration
}

// Limits bounds the requests that callers make to this node in a second. 0: any number.
type Limits struct {
	// KeyRequests is for each API key, TenantRequests for each tenant.
	KeyRequests, TenantRequests int
}

// Events configures which events are written.
type Events struct {
	// Refreshed writes an event for every refresh. Otherwise only those events are
	// written that an end point of webhooks asks for.
	Refreshed bool
}

// Audit configures the audit log.
type Audit struct {
	// Keep is how long its entries are kept. 0: nothing is recorded, and what is there stays.
	Keep time.Duration
	// MaxSize bounds its size on this node, in bytes. 0 means no bound, and [AutoSize] a third of the smallest disk.
	MaxSize int
	// Pack says whether old records are packed into blocks, or blocks are unpacked.
	Pack bool
}

// AutoSize is the value of a size that is written as auto.
const AutoSize = -1

// Backup configures the backups that the cluster makes by itself.
type Backup struct {
	// Address is s3://BUCKET/PREFIX or the absolute path of a folder; empty: there are none.
	Address string
	// Endpoint, Region and Credentials are for the service; see package internal/operations/backup/bucket.
	Endpoint, Region, Credentials string
	Every                         time.Duration
	Keep                          int
}

// Traces configures the OpenTelemetry traces.
type Traces struct {
	// Endpoint is the URL of a collector that takes OTLP over HTTP. Empty: there are no traces.
	Endpoint string
	// Ratio is the part of requests that are traced, from 0 to 1, if their callers do not say it.
	Ratio float64
}

// Default returns the default configuration, without the values that [Config.Complete]
// derives.
func Default() (c Config) {
	for _, k := range c.keys() {
		if k.usual != "" {
			_ = k.set(k.usual) // tests set all texts of the table
		}
	}
	return c
}

// Complete sets empty values that depend on others: the key files in the data folder, and the name
// of a node without a cluster. Calling it again has no effect.
func (c Config) Complete() Config {
	if c.Node.Name == "" && !c.Cluster.Enabled() {
		c.Node.Name = "n1"
	}
	if c.Seal.KEK == "" {
		c.Seal = Seal{KEK: fileScheme + dirPath(c.Node.DataDir, KEKFileName), IsDefault: true}
	}
	if c.Auth.AdminKeyFile == "" {
		c.Auth = Auth{AdminKeyFile: dirPath(c.Node.DataDir, AdminKeyFileName), IsDefault: true}
	}
	return c
}

// dirPath joins without removing a leading "./". In "file://./data/kek.json" the path
// is clearly relative; in "file://data/kek.json" data looks like a host.
func dirPath(dir, file string) string {
	p := filepath.Join(dir, file)
	if filepath.IsAbs(p) || strings.HasPrefix(p, "..") {
		return p
	}
	return "./" + p
}
