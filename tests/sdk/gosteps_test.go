package sdk

import (
	"bytes"
	"cmp"
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"mime/multipart"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

// caseStep is one step of a case.
type caseStep struct {
	Do     string
	Expect any
	Error  map[string]any
	Save   map[string]string
	Times  int

	Method, Path, URL, ID, Type        string
	Account, Tenant, Integration, User string
	Body                               json.RawMessage
	BodyHex                            string `json:"body_hex"`
	Headers                            map[string]string
	Way                                string
	Deadline, Timeout, Seconds         float64
	Form, Stream                       bool
	Key                                string
	Addrs                              []string
	MinTTL                             float64 `json:"min_ttl"`
	MaxAge                             float64 `json:"max_age"`
	RateLimitWait                      float64 `json:"rate_limit_wait"`
	Narrowing                          *wire.Narrowing
	Generation                         uint64
	Secrets                            []wire.Secret
	Now                                int64
}

// text returns the body of a step whose body is a string.
func (s *caseStep) text() (text string) {
	json.Unmarshal(s.Body, &text)
	return text
}

func seconds(n float64) time.Duration { return time.Duration(n * float64(time.Second)) }

var errUnknownStep = errors.New("the runner does not know this step")

// caseRun is the state of one case.
type caseRun struct {
	ctx       context.Context
	node      testNode
	variables map[string]string
	http      *http.Transport
	grants    *client.Client
	changes   chan client.Change
	suspended atomic.Int64 // nanoseconds
	following sync.WaitGroup

	mu      sync.Mutex
	sources map[string]*client.TokenSource
}

func newCaseRun(t *testing.T, node testNode, tenant string) *caseRun {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	r := &caseRun{ctx: ctx, node: node, http: &http.Transport{}, changes: make(chan client.Change), variables: map[string]string{
		"tenant": tenant, "addr": node.Addr, "key": node.Key, "provider_url": node.ProviderURL, "api_url": node.APIURL,
		"elsewhere_url": strings.Replace(node.ProviderURL, "127.0.0.1", "localhost", 1), "dead_url": "http://127.0.0.1:1",
	}}
	t.Cleanup(func() {
		cancel()
		r.following.Wait()
		r.http.CloseIdleConnections()
		for _, service := range []string{"token", "api", "grantd"} {
			node.control(t, "DELETE /outages/"+service, "", http.StatusNoContent)
		}
	})
	must(t, r.newClient(&caseStep{}))
	return r
}

func (r *caseRun) newClient(s *caseStep) (err error) {
	addrs := s.Addrs
	if addrs == nil {
		addrs = []string{r.node.Addr}
	}
	r.sources = map[string]*client.TokenSource{}
	r.grants, err = client.New(addrs[0], wire.Secret(cmp.Or(s.Key, r.node.Key)), client.Options{
		HTTP: &http.Client{Transport: r.http, Timeout: seconds(s.Timeout)}, OtherNodes: addrs[1:],
		Now: func() time.Time { return time.Now().Round(0).Add(time.Duration(r.suspended.Load())) },
	})
	return err
}

// source returns the one source of the step's account and narrowing.
func (r *caseRun) source(s *caseStep) *client.TokenSource {
	r.mu.Lock()
	defer r.mu.Unlock()
	name := fmt.Sprint(s.Account, s.Narrowing)
	if r.sources[name] == nil {
		r.sources[name] = r.grants.TokenSource(s.Account, client.SourceOptions{Details: true, Narrowing: s.Narrowing, MinTTL: seconds(s.MinTTL), MaxAge: seconds(s.MaxAge)})
	}
	return r.sources[name]
}

// do carries out a step and returns its result.
func (r *caseRun) do(s *caseStep) (any, error) {
	switch s.Do {
	case "control":
		return plainStep(s, r.node.ControlsURL, "")
	case "admin":
		return plainStep(s, r.node.Addr, r.node.Key)
	case "client":
		return nil, r.newClient(s)
	case "token":
		return r.source(s).Get(r.ctx)
	case "refused":
		if err := r.source(s).Refused(r.ctx, s.Generation); err != nil {
			return nil, err
		}
		return r.source(s).Get(r.ctx)
	case "request":
		return requestStep(r.ctx, s, &client.Transport{Source: r.source(s), Base: r.http}, s.URL)
	case "proxy":
		return requestStep(r.ctx, s, r.grants.ProxyWith(s.Account, client.ProxyOptions{RateLimitWait: seconds(s.RateLimitWait)}), s.Path)
	case "call":
		return r.call(s)
	case "suspend":
		r.suspended.Add(int64(seconds(s.Seconds)))
		return nil, nil
	case "find":
		a, err := r.grants.FindAccount(r.ctx, client.AccountSelector{Tenant: s.Tenant, Integration: s.Integration, User: s.User})
		return map[string]string{"account": a.Name()}, err
	case "link":
		return callWithBody(r.ctx, s, r.grants.CreateLink)
	case "confirm_link":
		return callWithBody(r.ctx, s, r.grants.ConfirmLink)
	case "link_result":
		return r.grants.LinkResult(r.ctx, s.ID)
	case "info":
		return r.grants.Account(r.ctx, s.Account)
	case "disconnect":
		return r.grants.Disconnect(r.ctx, s.Account)
	case "delete_user":
		return r.grants.DeleteUser(r.ctx, s.Tenant, s.User)
	case "clear_cache":
		r.grants.ClearCache(s.Account)
		return nil, nil
	case "session":
		return callWithBody(r.ctx, s, r.grants.CreateSession)
	case "exchange":
		return callWithBody(r.ctx, s, func(ctx context.Context, e wire.Exchange) (wire.Exchanged, error) {
			return r.grants.Exchange(ctx, s.Account, e)
		})
	case "mint_key":
		return callWithBody(r.ctx, s, r.grants.MintKey)
	case "follow":
		r.follow(s)
		return nil, nil
	case "next":
		c, ok := <-r.changes
		if !ok {
			return nil, errors.New("the follower has ended")
		}
		return map[string]string{"account": c.Account, "state": c.State, "reason": c.Reason}, nil
	case "event":
		return nil, r.awaitEvent(s)
	case "verify_webhook":
		v := client.WebhookVerifier{Secrets: s.Secrets, Now: func() time.Time { return time.Unix(s.Now, 0) }}
		return v.Verify([]byte(s.text()), headerOf(s.Headers))
	case "verify_provider_webhook":
		raw, err := hex.DecodeString(s.BodyHex)
		if err != nil {
			return nil, err
		}
		received := client.ProviderRequest{Body: append(raw, s.text()...), Header: headerOf(s.Headers), Method: s.Method, URL: s.URL}
		return r.grants.VerifyProviderWebhook(r.ctx, s.Integration, received)
	case "prints":
		return nil, r.checkPrinting(s)
	}
	return nil, errUnknownStep
}

func plainStep(s *caseStep, base, key string) (any, error) {
	status, answer, err := sendJSON(cmp.Or(s.Method, "POST"), base+s.Path, key, s.Body)
	if err == nil && status/100 != 2 {
		err = fmt.Errorf("status %d: %v", status, answer)
	}
	return answer, err
}

func callWithBody[In, Out any](ctx context.Context, s *caseStep, call func(context.Context, In) (Out, error)) (any, error) {
	var in In
	if err := json.Unmarshal(s.Body, &in); err != nil {
		return nil, err
	}
	return call(ctx, in)
}

func (r *caseRun) call(s *caseStep) (any, error) {
	ctx, cancel := context.WithTimeout(r.ctx, cmp.Or(seconds(s.Deadline), time.Minute))
	defer cancel()
	switch s.Way {
	case "token":
		_, err := r.source(s).Get(ctx)
		return map[string]int{"status": http.StatusOK}, err
	case "direct":
		return requestStep(ctx, s, &client.Transport{Source: r.source(s), Base: r.http}, r.node.APIURL+"/things")
	case "proxy":
		return requestStep(ctx, s, r.grants.Proxy(s.Account), r.node.APIURL+"/things")
	}
	return nil, errUnknownStep
}

func requestStep(ctx context.Context, s *caseStep, through http.RoundTripper, url string) (any, error) {
	var body io.Reader = strings.NewReader(s.text())
	header := headerOf(s.Headers)
	if s.Form {
		var encoded bytes.Buffer
		form := multipart.NewWriter(&encoded)
		file, _ := form.CreateFormFile("file", "a.txt")
		io.Copy(file, body)
		form.Close()
		body = &encoded
		header.Set("Content-Type", form.FormDataContentType())
	}
	if s.Stream {
		body = io.MultiReader(body) // net/http cannot rewind this type
	}
	req, err := http.NewRequestWithContext(ctx, s.Method, url, body)
	if err != nil {
		return nil, err
	}
	req.Header = header
	if s.Form {
		req.GetBody = nil // as in the requests of some vendors' SDKs
	}
	res, err := (&http.Client{Transport: through}).Do(req)
	if err != nil {
		return nil, err
	}
	defer res.Body.Close()
	var answer any
	err = json.NewDecoder(res.Body).Decode(&answer)
	return map[string]any{"status": res.StatusCode, "json": answer, "has_body": strings.Contains(fmt.Sprint(answer), s.text())}, err
}

func (r *caseRun) follow(s *caseStep) {
	grants := r.grants
	r.following.Go(func() {
		defer close(r.changes)
		grants.Follow(r.ctx, client.FollowFilter{Tenant: s.Tenant, Integration: s.Integration}, func(c client.Change) error {
			select {
			case r.changes <- c:
			case <-r.ctx.Done():
			}
			return nil
		})
	})
}

func (r *caseRun) awaitEvent(s *caseStep) error {
	arrived := errors.New("the event has arrived")
	filter := client.EventFilter{After: client.EventsFromStart, Account: s.Account, Types: []string{s.Type}}
	err := r.grants.Watch(r.ctx, filter, func(client.Event) error { return arrived })
	if !errors.Is(err, arrived) {
		return fmt.Errorf("the stream has ended without the event: %w", err)
	}
	return nil
}

func (r *caseRun) checkPrinting(s *caseStep) error {
	token, err := r.source(s).Get(r.ctx)
	if err != nil {
		return err
	}
	var printed strings.Builder
	for _, v := range []any{token, token.Details, token.Details.Attach, r.source(s), r.grants, r.grants.Direct(s.Account)} {
		fmt.Fprintf(&printed, "%v %+v %#v\n", v, v, v)
		slog.New(slog.NewJSONHandler(&printed, nil)).Info("", "value", v)
	}
	if text := printed.String(); strings.Contains(text, token.AccessToken.Reveal()) || strings.Contains(text, r.node.Key) {
		return errors.New("a secret is printed: " + text)
	}
	return nil
}
