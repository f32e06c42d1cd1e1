package scenarios

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/node/nodetest"
)

// market is a provider with a marketplace. A code is the name of a workspace, a dot and anything else.
type market struct {
	mu         sync.Mutex
	sent       map[string]int    // how often each code was sent
	workspaces map[string]string // by live refresh token
	issued     int
	refreshes  int
	revoked    []string // workspaces
	keepsOne   bool     // A consent ends the workspace's earlier tokens.
	signs      bool
	onExchange func() // may be nil
	// onIssued is called between the exchange of a code and its answer. It may be nil.
	onIssued func(code string)
	outages  int // how many requests for the person fail
	// onRefreshed is called between a refresh and its answer. It may be nil.
	onRefreshed func()
	shorterBy   int // the lifetime of tokens, in seconds
	// revocationStatus is the answer to revocations; 0: they succeed.
	revocationStatus atomic.Int32
}

func (m *market) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	_ = r.ParseForm()
	if r.Form.Has("code") && m.onExchange != nil {
		m.onExchange()
	}
	if r.Form.Has("code") && m.onIssued != nil {
		defer m.onIssued(r.Form.Get("code"))
	}
	if r.Form.Has("refresh_token") && m.onRefreshed != nil {
		defer m.onRefreshed()
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	w.Header().Set("Content-Type", "application/json")
	code := r.Form.Get("code")
	workspace, _, isCode := strings.Cut(code, ".")
	switch {
	case r.URL.Path == "/authorize": // The person is signed in to the workspace acme, and consents.
		m.issued++
		back := url.Values{"code": {fmt.Sprint("acme.consent", m.issued)}, "state": {r.Form.Get("state")}}
		if m.signs {
			back = nodetest.SignedQuery(back, nodetest.ClientSecret, time.Now())
		}
		http.Redirect(w, r, r.Form.Get("redirect_uri")+"?"+back.Encode(), http.StatusFound)
		return
	case r.URL.Path == "/me" && m.outages > 0:
		m.outages--
		w.WriteHeader(http.StatusServiceUnavailable)
		return
	case r.URL.Path == "/me":
		_, _ = io.WriteString(w, `{"id":"ann","company":"acme"}`)
		return
	case r.URL.Path == "/revoke" && m.revocationStatus.Load() != 0:
		w.WriteHeader(int(m.revocationStatus.Load()))
		return
	case r.URL.Path == "/revoke":
		m.revoked = append(m.revoked, m.workspaces[r.Form.Get("token")])
		return
	case code != "":
		m.sent[code]++
		isCode = isCode && m.sent[code] == 1
		for token, of := range m.workspaces {
			if isCode && m.keepsOne && of == workspace {
				delete(m.workspaces, token)
			}
		}
	default:
		m.refreshes++
		workspace, isCode = m.workspaces[r.Form.Get("refresh_token")]
		delete(m.workspaces, r.Form.Get("refresh_token"))
	}
	if !isCode {
		http.Error(w, `{"error":"invalid_grant"}`, http.StatusBadRequest)
		return
	}
	m.issued++
	refresh := fmt.Sprint("refresh-token-", m.issued)
	m.workspaces[refresh] = workspace
	_ = json.NewEncoder(w).Encode(map[string]any{
		"access_token": fmt.Sprint("access-token-", m.issued), "refresh_token": refresh, "token_type": "Bearer", "expires_in": 30*86400 - m.shorterBy,
		"team": map[string]string{"id": workspace, "name": strings.ToUpper(workspace)},
	})
}

// seen returns how many exchanges the provider has had, and the workspaces whose tokens were revoked.
func (m *market) seen(t *testing.T) (exchanges int, revoked []string) {
	t.Helper()
	m.mu.Lock()
	defer m.mu.Unlock()
	for code, times := range m.sent {
		if exchanges += times; times > 1 {
			t.Errorf("the code %s was sent %d times", code, times)
		}
	}
	return exchanges, m.revoked
}
