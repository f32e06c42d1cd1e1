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
	"sync/atomic"
	"testing"
	"time"
)

// Vault is the transit engine of HashiCorp Vault and OpenBao at /v1/transit.
type Vault struct {
	keys
	server *httptest.Server
	ca     string
	life   atomic.Pointer[tokenLife] // nil: the token never expires
}

// tokenLife says when the token expires, and how far renewals move that.
type tokenLife struct {
	now          func() time.Time
	ttl          time.Duration
	expires, max time.Time
}

// LimitToken makes the token expire after ttl, unless that is 0. It can be renewed until maxTTL has passed. now is
// the test's clock, which the server does not share in virtual time.
func (v *Vault) LimitToken(now func() time.Time, ttl, maxTTL time.Duration) {
	if ttl > 0 {
		v.life.Store(&tokenLife{now, ttl, now().Add(ttl), now().Add(maxTTL)})
	}
}

// serveToken answers a lookup or a renewal of the token.
func (v *Vault) serveToken(w http.ResponseWriter, renews bool) {
	seconds, renewable := 0, false
	if life := v.life.Load(); life != nil {
		if renewable = !life.max.Before(life.expires); renews && renewable {
			life = &tokenLife{life.now, life.ttl, life.now().Add(min(life.ttl, life.max.Sub(life.now()))), life.max}
			v.life.Store(life)
		}
		seconds = int(life.expires.Sub(life.now()).Seconds())
	}
	answer := map[string]any{"data": map[string]any{"ttl": seconds, "renewable": renewable}}
	if renews {
		answer = map[string]any{"auth": map[string]any{"client_token": vaultToken, "lease_duration": seconds, "renewable": renewable}}
	}
	_ = json.NewEncoder(w).Encode(answer)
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
	switch life := v.life.Load(); {
	case r.Header.Get("X-Vault-Token") != vaultToken, life != nil && life.now().After(life.expires):
		answerVault(w, http.StatusForbidden, "permission denied")
		return
	case r.URL.Path == "/v1/auth/token/lookup-self", r.URL.Path == "/v1/auth/token/renew-self":
		v.serveToken(w, r.Method != http.MethodGet)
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
