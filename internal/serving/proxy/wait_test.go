package proxy

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog/loader"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/registry/access"
)

// refusal is how an API answers the first request.
type refusal struct {
	status int
	header []string // pairs of a name and a value
	body   string
}

// refusingAPI refuses the first request without reading its body, and records the later ones.
type refusingAPI struct {
	refusal
	requests int
	bodies   []string
}

func (a *refusingAPI) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	if a.requests++; a.requests == 1 {
		for pair := range slices.Chunk(a.header, 2) {
			w.Header().Set(pair[0], pair[1])
		}
		w.WriteHeader(a.status)
		_, _ = w.WriteString(a.body)
	} else if r.Body != nil {
		body, _ := io.ReadAll(r.Body)
		a.bodies = append(a.bodies, string(body))
	}
	res := w.Result()
	res.Request = r
	return res, nil
}

// withRefusingAPI runs a test in virtual time, with a proxy for an account of a built-in entry.
func withRefusingAPI(t *testing.T, id string, first refusal, test func(*testing.T, *Proxy, *refusingAPI)) {
	t.Helper()
	all, err := loader.Load()
	if err != nil {
		t.Fatal(err)
	}
	entry, _ := all.Get(id)
	synctest.Test(t, func(t *testing.T) {
		api := &refusingAPI{refusal: first}
		token := model.Token{Kind: model.KindAPIKey, Secret: model.NewSecret("the-customers-key")}
		account := &withToken{one{integration: &integration.Integration{ID: id, Entry: entry}}, token}
		p := New(Config{Accounts: account, Integrations: account, Transport: api})
		defer p.Close(t.Context())
		test(t, p, api)
	})
}

var (
	waitAMinute  = []string{HeaderRateLimitWait, "60"}
	retryIn3     = []string{"Retry-After", "3"}
	tooManyFor3s = refusal{status: http.StatusTooManyRequests, header: retryIn3, body: "slow down"}
)

func TestOnlyRequestsThatWereNotCarriedOutAreRepeated(t *testing.T) {
	const never = 0
	for _, tc := range []struct {
		name, entry string
		refusal
		read, write time.Duration // until the repeat
	}{
		{"429", "github", tooManyFor3s, 3 * time.Second, 3 * time.Second},
		{"429 without a delay", "github", refusal{status: 429}, time.Second, time.Second},
		{"429 for longer than the wait", "github", refusal{429, []string{"Retry-After", "61"}, "later"}, never, never},
		{"403 with a delay", "github", refusal{403, retryIn3, ""}, 3 * time.Second, 3 * time.Second},
		{"403 with a reset", "github", refusal{403, []string{"X-RateLimit-Remaining", "0", "X-RateLimit-Reset", "9"}, ""}, 9 * time.Second, 9 * time.Second},
		{"403 with a message", "gitlab", refusal{403, nil, `{"error":{"message":"User Rate Limit Exceeded"}}`}, time.Second, time.Second},
		{"403 for a permission", "gitlab", refusal{403, nil, `{"message":"Forbidden"}`}, never, never},
		{"200 with an error", "slack", refusal{200, retryIn3, `{"ok":false,"error":"ratelimited"}`}, 3 * time.Second, never},
		{"400 of GraphQL", "linear-key", refusal{400, nil, `{"errors":[{"extensions":{"code":"RATELIMITED"}}]}`}, time.Second, never},
		{"the last request that is allowed", "github", refusal{200, []string{"X-RateLimit-Remaining", "0"}, "{}"}, never, never},
		{"202", "github", refusal{202, retryIn3, ""}, never, never},
		{"402", "github", refusal{402, retryIn3, ""}, never, never},
		{"500", "github", refusal{500, retryIn3, "rate limit exceeded"}, never, never},
		{"503", "github", refusal{503, retryIn3, ""}, never, never},
	} {
		for method, want := range map[string]time.Duration{"GET": tc.read, "POST": tc.write, "DELETE": tc.write} {
			t.Run(tc.name+"/"+method, func(t *testing.T) {
				withRefusingAPI(t, tc.entry, tc.refusal, func(t *testing.T, p *Proxy, api *refusingAPI) {
					begin := time.Now()
					answer, err := call{method: method, path: "items", header: waitAMinute}.to(t, p)
					status, body, requests := http.StatusOK, "", 2
					if want == never {
						status, body, requests = tc.status, tc.body, 1
					}
					if err != nil || answer.Code != status || answer.Body.String() != body || api.requests != requests || time.Since(begin) != want {
						t.Errorf("%d %s after %d requests and %s: %v", answer.Code, answer.Body, api.requests, time.Since(begin), err)
					}
				})
			})
		}
	}
}

func TestABodyIsRepeatedOnlyIfItWasKept(t *testing.T) {
	for _, length := range []int{1, maxReplayBody, maxReplayBody + 1} {
		for _, streamed := range []bool{false, true} {
			t.Run(fmt.Sprint(length, streamed), func(t *testing.T) {
				withRefusingAPI(t, "github", tooManyFor3s, func(t *testing.T, p *Proxy, api *refusingAPI) {
					body := strings.Repeat("a", length)
					answer, err := call{method: "POST", path: "items", body: body, streamed: streamed, header: waitAMinute}.to(t, p)
					status, bodies := http.StatusOK, []string{body}
					if length > maxReplayBody {
						status, bodies = http.StatusTooManyRequests, nil
					}
					if err != nil || answer.Code != status || !slices.Equal(api.bodies, bodies) {
						t.Errorf("%d after %d requests: %v", answer.Code, api.requests, err)
					}
				})
			})
		}
	}
}

func TestAStreamThatWaitsForItsAnswerGetsTheRefusal(t *testing.T) {
	withRefusingAPI(t, "github", tooManyFor3s, func(t *testing.T, p *Proxy, api *refusingAPI) {
		body, caller := io.Pipe()
		defer caller.Close()
		r := httptest.NewRequestWithContext(t.Context(), http.MethodPost, front, body)
		r.Header.Set(HeaderRateLimitWait, "1m")
		answer := httptest.NewRecorder()
		err := p.Serve(t.Context(), answer, r, Call{Key: &access.Key{}, Path: "items"})
		if err != nil || answer.Code != http.StatusTooManyRequests || api.requests != 1 {
			t.Errorf("%d after %d requests: %v", answer.Code, api.requests, err)
		}
	})
}

func TestRequestsWithoutTheHeaderNeitherWaitNorMakeOthersWait(t *testing.T) {
	for _, headers := range [][2][]string{{nil, waitAMinute}, {{HeaderRateLimitWait, "1s"}, nil}, {{HeaderRateLimitWait, "0"}, waitAMinute}} {
		withRefusingAPI(t, "github", tooManyFor3s, func(t *testing.T, p *Proxy, _ *refusingAPI) {
			begin := time.Now()
			for i, want := range []int{http.StatusTooManyRequests, http.StatusOK} {
				answer, err := call{method: "GET", path: "items", header: headers[i]}.to(t, p)
				if err != nil || answer.Code != want || time.Since(begin) != 0 {
					t.Errorf("%v: request %d got %d after %s: %v", headers, i, answer.Code, time.Since(begin), err)
				}
			}
		})
	}
}

func TestAWaitEndsBeforeTheAnswerTimeout(t *testing.T) {
	for seconds, want := range map[string]int{"240": http.StatusOK, "241": http.StatusTooManyRequests} {
		withRefusingAPI(t, "github", refusal{429, []string{"Retry-After", seconds}, ""}, func(t *testing.T, p *Proxy, _ *refusingAPI) {
			answer, err := call{method: "GET", path: "items", header: []string{HeaderRateLimitWait, "1h"}}.to(t, p)
			if err != nil || answer.Code != want {
				t.Errorf("Retry-After %s: %d, %v", seconds, answer.Code, err)
			}
		})
	}
}

func TestAStoppingNodeRefusesWaitingRequestsAtOnce(t *testing.T) {
	withRefusingAPI(t, "github", tooManyFor3s, func(t *testing.T, p *Proxy, api *refusingAPI) {
		begin := time.Now()
		time.AfterFunc(time.Second, func() { p.Close(t.Context()) })
		_, err := call{method: "POST", path: "items", header: waitAMinute}.to(t, p)
		if !errors.Is(err, ErrClosed) || api.requests != 1 || time.Since(begin) != time.Second {
			t.Errorf("after %d requests and %s: %v", api.requests, time.Since(begin), err)
		}
	})
}

func TestAnInvalidWaitIsRefused(t *testing.T) {
	for _, values := range [][]string{{""}, {"soon"}, {"-1"}, {"-1s"}, {"1.5"}, {"1s", "2s"}, {"1s, 2s"}, {"99999999999999999999"}, {strings.Repeat("1s", 100)}} {
		if _, err := maxWaitOf(http.Header{HeaderRateLimitWait: values}); !errors.Is(err, model.ErrInvalid) {
			t.Errorf("%q: %v", values, err)
		}
	}
}

func TestARepeatIsSignedAgain(t *testing.T) {
	var refusedAt atomic.Pointer[string]
	p := roleProxy(t, func(w http.ResponseWriter, r *http.Request) {
		signedAt := r.Header.Get("X-Amz-Date")
		if refusedAt.CompareAndSwap(nil, &signedAt) {
			w.WriteHeader(http.StatusTooManyRequests)
			return
		}
		if signedAt == *refusedAt.Load() || r.Header.Get(HeaderRateLimitWait) != "" {
			t.Errorf("the repeat has the header %v", r.Header)
		}
		checksSignature(w, r)
	})
	answer, err := call{method: "POST", path: "https://iam.amazonaws.com/?V=1", body: "Action=A", header: waitAMinute}.to(t, p)
	if err != nil || answer.Code != http.StatusOK || answer.Body.String() != "us-east-1 iam iam.amazonaws.com/?V=1 8" {
		t.Errorf("%d %s: %v", answer.Code, answer.Body, err)
	}
}

func TestEachAttemptCountsAsARequest(t *testing.T) {
	withRefusingAPI(t, "github", tooManyFor3s, func(t *testing.T, p *Proxy, _ *refusingAPI) {
		var statuses []int
		p.OnResponse = func(_ string, status int, _ time.Duration) { statuses = append(statuses, status) }
		if _, err := (call{method: http.MethodGet, path: "items", header: waitAMinute}).to(t, p); err != nil {
			t.Fatal(err)
		}
		if want := []int{http.StatusTooManyRequests, http.StatusOK}; !slices.Equal(statuses, want) {
			t.Errorf("counted %v, want %v", statuses, want)
		}
	})
}
