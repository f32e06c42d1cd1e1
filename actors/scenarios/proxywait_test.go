package scenarios

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

// limitedAPI accepts a number of requests in each window. It is also the token endpoint, whose tokens expire.
type limitedAPI struct {
	limit  int
	window time.Duration

	mu                          sync.Mutex
	begin                       time.Time // of the window
	used                        int
	accepted, refused, outdated int
}

const limitedTokenLifetime = time.Minute

func (a *limitedAPI) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Host != "api.example" {
		w.Header().Set("Content-Type", "application/json")
		expiry := strconv.FormatInt(time.Now().Add(limitedTokenLifetime).Unix(), 10)
		_ = json.NewEncoder(w).Encode(map[string]any{"access_token": expiry, "token_type": "Bearer", "expires_in": limitedTokenLifetime.Seconds()})
		return
	}
	defer time.Sleep(40 * time.Millisecond)
	a.mu.Lock()
	defer a.mu.Unlock()
	if time.Since(a.begin) >= a.window {
		a.begin, a.used = time.Now(), 0
	}
	a.used++
	expiry, _ := strconv.ParseInt(strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer "), 10, 64)
	switch {
	case time.Now().Unix() > expiry:
		a.outdated++
		w.WriteHeader(http.StatusUnauthorized)
	case a.used > a.limit:
		a.refused++
		w.Header().Set("Retry-After", fmt.Sprint(a.window.Seconds()))
		w.WriteHeader(http.StatusTooManyRequests)
	default:
		a.accepted++
	}
}

// limitedRig is a node with the account acme/crm at a limitedAPI.
type limitedRig struct {
	*nodetest.Cluster
	api *limitedAPI
	key wire.CreatedKey
}

func withLimitedAPI(t *testing.T, limit int, window time.Duration, test func(*testing.T, limitedRig)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		api := &limitedAPI{limit: limit, window: window}
		c := nodetest.Start(t, nodetest.Options{Alone: true, Shards: 1, Providers: nodetest.Serve(api)})
		c.Integrate("crm", nodetest.Spec(`"api_base_url": "https://api.example", "refresh_rotation": "static"`))
		_, err := c.Admin.CreateAccount(t.Context(), wire.NewAccount{Tenant: "acme", ID: "crm", Integration: "crm", Credentials: wire.Credentials{Type: "oauth2", RefreshToken: "the-refresh-token"}})
		c.Must(err)
		key, err := c.Admin.CreateKey(t.Context(), wire.NewKey{Tenant: "acme", Permissions: []string{wire.PermProxy}})
		c.Must(err)
		test(t, limitedRig{c, api, key})
	})
}

// post returns the status of the API's answer.
func (r limitedRig) post(ctx context.Context, wait time.Duration) (int, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, "/items", strings.NewReader("{}"))
	r.Must(err)
	res, err := r.API("n1", r.key.Secret).ProxyWith("acme/crm", client.ProxyOptions{RateLimitWait: wait}).RoundTrip(req)
	if err != nil {
		return 0, err
	}
	return res.StatusCode, res.Body.Close()
}

func TestASyncOfTwentyPagesNeedsNoRetries(t *testing.T) {
	for _, workers := range []int{1, 4, 20} {
		withLimitedAPI(t, 5, time.Second, func(t *testing.T, r limitedRig) {
			begin := time.Now()
			var all sync.WaitGroup
			for range workers {
				all.Go(func() {
					for range 20 / workers {
						if status, err := r.post(t.Context(), 30*time.Second); status != http.StatusOK {
							t.Errorf("%d: %v", status, err)
						}
					}
				})
			}
			all.Wait()
			t.Logf("%d workers: %s, %d refusals", workers, time.Since(begin), r.api.refused)
			if r.api.accepted != 20 || r.api.refused > workers+3 || time.Since(begin) > 7*time.Second {
				t.Errorf("%d workers: %d pages and %d refusals in %s", workers, r.api.accepted, r.api.refused, time.Since(begin))
			}
			account, err := r.Admin.Account(t.Context(), "acme/crm")
			r.Must(err)
			if len(account.CallFailures) != 0 {
				t.Errorf("the account shows failed calls: %+v", account.CallFailures)
			}
			const crm = `integration="crm"`
			answers, latency := r.Metric("grantd_proxy_requests_total", crm), r.Metric("grantd_proxy_latency_seconds_sum", crm)
			queued := r.Metric("grantd_proxy_rate_limited_total", crm, `outcome="queued"`)
			waits := r.Metric("grantd_proxy_rate_limit_wait_seconds_count", crm, `outcome="released"`)
			if int(answers) != 20+r.api.refused || fmt.Sprintf("%.2f", latency/answers) != "0.04" || int(queued) != r.api.refused || waits < queued {
				t.Errorf("the metrics have %v answers in %v s, %v refusals and %v waits", answers, latency, queued, waits)
			}
		})
	}
}

func TestAWaitingRequestGetsTheTokenOfItsTurn(t *testing.T) {
	withLimitedAPI(t, 1, 3*limitedTokenLifetime, func(t *testing.T, r limitedRig) {
		for range 2 {
			if status, err := r.post(t.Context(), time.Hour); status != http.StatusOK {
				t.Errorf("%d: %v", status, err)
			}
		}
		if r.api.refused != 1 || r.api.outdated != 0 {
			t.Errorf("%d refusals, and %d expired tokens", r.api.refused, r.api.outdated)
		}
	})
}

func TestACallerThatCannotOutlastThePauseLearnsItsLength(t *testing.T) {
	withLimitedAPI(t, 0, 30*time.Second, func(t *testing.T, r limitedRig) {
		ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second) // The client shortens the wait.
		defer cancel()
		if status, err := r.post(ctx, time.Minute); status != http.StatusTooManyRequests {
			t.Errorf("%d: %v", status, err)
		}
		time.Sleep(10 * time.Second)
		_, err := r.post(t.Context(), time.Second)
		refusal, ok := errors.AsType[*client.Error](err)
		if !ok || refusal.Code != wire.CodeTooManyRequests || refusal.RetryAfter != 20*time.Second || r.api.refused != 1 {
			t.Errorf("after %d requests: %#v", r.api.refused, err)
		}
		if status, err := r.post(t.Context(), 0); status != http.StatusTooManyRequests {
			t.Errorf("without a wait: %d: %v", status, err)
		}
		returned := r.Metric("grantd_proxy_rate_limited_total", `outcome="returned"`)
		abandoned := r.Metric("grantd_proxy_rate_limit_wait_seconds_count", `outcome="abandoned"`)
		if sent := r.Metric("grantd_proxy_requests_total"); returned != 2 || abandoned != 1 || sent != 2 {
			t.Errorf("the metrics have %v refusals, %v abandoned waits and %v requests", returned, abandoned, sent)
		}
	})
}

func TestAWaitingRequestIsNotSentOnceItsAccessIsGone(t *testing.T) {
	const pause = 29 * time.Second
	disconnect := func(r limitedRig) {
		_, err := r.Admin.Disconnect(r.T.Context(), "acme/crm")
		r.Must(err)
	}
	changes := map[string]struct {
		apply func(limitedRig)
		code  wire.Code
	}{
		"the key is deleted":          {func(r limitedRig) { r.Must(r.Admin.DeleteKey(r.T.Context(), r.key.ID)) }, wire.CodeUnauthorized},
		"the account is disconnected": {disconnect, wire.CodeForbidden},
		"the account gets another grant after a disconnect": {func(r limitedRig) {
			disconnect(r)
			another := wire.NewAccount{Tenant: "acme", ID: "crm", Integration: "crm", Credentials: wire.Credentials{Type: "oauth2", RefreshToken: "another-refresh-token"}}
			_, err := r.Admin.CreateAccount(r.T.Context(), another)
			r.Must(err)
		}, wire.CodeForbidden},
	}
	for name, change := range changes {
		for _, after := range []time.Duration{time.Second, pause - time.Second} { // The proxy's watch looks every 5 seconds.
			t.Run(fmt.Sprint(name, " after ", after), func(t *testing.T) {
				withLimitedAPI(t, 0, pause, func(t *testing.T, r limitedRig) {
					begin := time.Now()
					time.AfterFunc(after, func() { change.apply(r) })
					_, err := r.post(t.Context(), time.Minute)
					refusal, ok := errors.AsType[*client.Error](err)
					if !ok || refusal.Code != change.code || strings.Contains(refusal.Detail, "may have") {
						t.Errorf("the error is %v", err)
					}
					if r.api.refused != 1 || time.Since(begin) > after+5*time.Second {
						t.Errorf("%d requests in %s", r.api.refused, time.Since(begin))
					}
				})
			})
		}
	}
}
