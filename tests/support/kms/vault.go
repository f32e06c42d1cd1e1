package kms

import (
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// Vault is the transit engine of HashiCorp Vault and OpenBao at /v1/transit.
type Vault struct {
	keys
	server *httptest.Server
	ca     string
}

const (
	vaultToken  = "hvs.test"
	vaultPrefix = "vault:v1:"
)

// StartVault runs a server with TLS until t ends.
func StartVault(t testing.TB) *Vault {
	v := &Vault{ca: filepath.Join(t.TempDir(), "vault.pem")}
	v.server = httptest.NewTLSServer(http.HandlerFunc(v.serve))
	t.Cleanup(v.server.Close)
	cert := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: v.server.Certificate().Raw})
	if err := os.WriteFile(v.ca, cert, 0o600); err != nil {
		t.Fatal(err)
	}
	return v
}

// URI returns the URI of a key.
func (v *Vault) URI(key string) string {
	return strings.Replace(v.server.URL, "https://", "hcvault://", 1) + "/transit/keys/" + key
}

// Environ returns the variables with which Vault's clients use the server.
func (v *Vault) Environ() []string {
	return append(Offline(), "VAULT_ADDR="+v.server.URL, "VAULT_TOKEN="+vaultToken, "VAULT_CACERT="+v.ca)
}

func (v *Vault) serve(w http.ResponseWriter, r *http.Request) {
	var in struct {
		Plaintext  []byte `json:"plaintext"`
		Ciphertext string `json:"ciphertext"`
		Data       []byte `json:"associated_data"`
	}
	verb, name, _ := strings.Cut(strings.TrimPrefix(r.URL.Path, "/v1/transit/"), "/")
	answer := map[string]any{}
	err := json.NewDecoder(r.Body).Decode(&in)
	switch {
	case r.Header.Get("X-Vault-Token") != vaultToken:
		answerVault(w, http.StatusForbidden, "permission denied")
		return
	case err != nil:
	case verb == "encrypt":
		var c []byte
		c, err = v.encrypt(name, in.Plaintext, in.Data)
		answer["ciphertext"] = vaultPrefix + base64.StdEncoding.EncodeToString(c)
	case verb == "decrypt":
		var c []byte
		if c, err = base64.StdEncoding.DecodeString(strings.TrimPrefix(in.Ciphertext, vaultPrefix)); err == nil {
			answer["plaintext"], err = v.decrypt(name, c, in.Data)
		}
	default:
		answerVault(w, http.StatusNotFound)
		return
	}
	if err != nil {
		status := http.StatusBadRequest
		if fault, ok := errors.AsType[Fault](err); ok {
			status = int(fault)
		} else if errors.Is(err, errOpen) { // as Vault 1.6 does
			status = http.StatusInternalServerError
		}
		answerVault(w, status, err.Error())
		return
	}
	_ = json.NewEncoder(w).Encode(map[string]any{"data": answer})
}

func answerVault(w http.ResponseWriter, status int, errors ...string) {
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(map[string]any{"errors": errors})
}
