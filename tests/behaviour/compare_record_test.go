package behaviour

import (
	"bytes"
	"cmp"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/tests/released/lockstep"
	"github.com/grantd/grantd/tests/released/transcript"
	"github.com/grantd/grantd/wire"
)

const (
	// settleTime is enough for what grantd does in the background after a step.
	settleTime = 70 * time.Second
	// recoveryTime is enough for its retries after the provider has failed.
	recoveryTime = 5 * time.Minute
	// earliestKeyCheck is the age from which an API key gets its daily check, at a random time.
	earliestKeyCheck = time.Hour
)

// recorder is an installation of one version that notes all that passes between grantd and the others.
type recorder struct {
	*lockstep.Remote
	normaliser
	p      *player
	step   transcript.Step
	cursor string // of the events
}

// record plays a script against a program of package lockstep. The set-up counts as a part of the first step.
func record(t *testing.T, program string, s script) (steps []transcript.Step) {
	synctest.Test(t, func(t *testing.T) {
		provider, err := strict.New(providerOptions)
		p := newPlayer(t, s)
		p.must(err)
		defer provider.Close()
		p.openMarket(provider)
		r := &recorder{normaliser: newNormaliser(p.market), p: p, step: transcript.Step{}, cursor: "start"}
		r.Remote = lockstep.Start(t, program, http.HandlerFunc(r.serveProvider))
		p.setUp(r, wire.Secret(r.AdminKey))
		began := time.Now()
		for i, step := range s.steps {
			p.do(i, step)
			r.settle(step)
			for slices.Contains(r.noteEvents(), "link:failed") { // Its grant is revoked by the same sweep or by the next one.
				r.Sleep(settleTime)
			}
			r.noteAccounts()
			r.noteGrants()
			r.noteJobs()
			r.noteIntegration()
			r.step.Add("confirmations received", len(p.confirmations))
			if s.mode == keyForms && time.Since(began) >= earliestKeyCheck {
				return
			}
			steps = append(steps, r.step)
			r.step = transcript.Step{}
		}
	})
	return steps
}

// settle waits for the effects of a step. A pause and a failure of the provider last through the next step.
func (r *recorder) settle(s scriptStep) {
	if s.kind == "pause" || s.kind == "identity-fails" {
		return
	}
	if r.p.traffic.isPaused.Load() {
		r.p.judge.resume()
	}
	if r.p.market.IdentityFails() {
		r.Sleep(recoveryTime)
	}
	r.Sleep(settleTime)
}

func (r *recorder) Restart(string) { r.Remote.Restart() }

func (r *recorder) Transport(string) http.RoundTripper { return r }

// RoundTrip notes an answer of grantd. Of the answers to a poll, only the last one counts.
func (r *recorder) RoundTrip(req *http.Request) (*http.Response, error) {
	res, err := r.Remote.RoundTrip(req)
	r.p.must(err)
	got := map[string]any{"status": res.StatusCode, "body": r.decode(r.peek(&res.Body))}
	for _, name := range []string{"Content-Type", "Cache-Control", "Authorization", "Grantd-Error"} {
		if value := res.Header.Get(name); value != "" {
			got[name] = r.text(value)
		}
	}
	if to, err := res.Location(); err == nil {
		got["to"] = r.text(to.Host + to.Path)
		if to.Path == "/authorize" {
			r.step.Add(transcript.Provider+"GET "+to.Host+to.Path, r.form(to.Query()))
		} else {
			got["to_query"] = r.form(to.Query())
		}
	}
	name := "answer " + req.Method + " " + r.text(req.URL.Path)
	if req.Method == http.MethodGet && strings.HasPrefix(req.URL.Path, "/v1/") {
		delete(r.step, name)
	}
	r.step.Add(name, got)
	return res, nil
}

// peek returns a body, and leaves it for its reader.
func (r *recorder) peek(body *io.ReadCloser) []byte {
	content, err := io.ReadAll(*body)
	r.p.must(err)
	*body = io.NopCloser(bytes.NewReader(content))
	return content
}

// serveProvider notes a request. Its name has the token that it is about, because requests about different tokens have no order.
func (r *recorder) serveProvider(w http.ResponseWriter, req *http.Request) {
	body := r.peek(&req.Body)
	isRetried := req.Method == http.MethodGet && r.p.market.IdentityFails()
	r.p.market.ServeHTTP(w, req)
	if req.URL.Path == "/revoke" && time.Now().Before(r.p.market.RevocationsFailUntil()) { // Its retries come at random times.
		return
	}
	req.Header.Del("User-Agent") // It has the version.
	bearer, _ := strings.CutPrefix(req.Header.Get("Authorization"), "Bearer ")
	about := cmp.Or(req.Form.Get("refresh_token"), req.Form.Get("token"), req.Form.Get("grant_type"), bearer)
	name := transcript.Provider + req.Method + " " + req.URL.Host + req.URL.Path + " " + r.text(about)
	if isRetried { // The number of retries depends on a random backoff.
		name += " failing"
	}
	if isRetried || req.URL.Path == "/revoke" { // A token can only be revoked once.
		delete(r.step, name)
	}
	r.step.Add(name, map[string]any{"header": r.form(req.Header), "query": r.form(req.URL.Query()), "form": r.form(req.PostForm), "body": r.decode(body)})
}
