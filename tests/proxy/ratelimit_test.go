package proxy

import (
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"golang.org/x/time/rate"

	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

const headerWait = "Grantd-Rate-Limit-Wait"

// TestASyncFinishesAtFiveRequestsASecond streams its bodies, and the API refuses without reading them.
func TestASyncFinishesAtFiveRequestsASecond(t *testing.T) {
	t.Parallel()
	const pages = 20
	limit := rate.NewLimiter(5, 5)
	var mu sync.Mutex
	var served []string
	p := rig.StartProxied(t, func(w http.ResponseWriter, r *http.Request) {
		if !limit.Allow() {
			w.Header().Set("Retry-After", "1")
			w.WriteHeader(http.StatusTooManyRequests)
			return
		}
		page, _ := io.ReadAll(r.Body)
		_, _ = w.Write(page)
		mu.Lock()
		defer mu.Unlock()
		served = append(served, string(page))
	})
	p.Account("crm", nil, wire.Credentials{})

	var workers sync.WaitGroup
	var want []string
	for i := range pages {
		page := fmt.Sprintf("page %02d", i)
		want = append(want, page)
		workers.Go(func() {
			req := p.Request(http.MethodPost, "crm", "/search", io.MultiReader(strings.NewReader(page)))
			req.Header.Set(headerWait, "1m")
			if res, body := p.Ask(req); res.StatusCode != http.StatusOK || body != page {
				t.Errorf("%s: %d %s", page, res.StatusCode, body)
			}
		})
	}
	workers.Wait()
	mu.Lock()
	defer mu.Unlock()
	if slices.Sort(served); !slices.Equal(served, want) {
		t.Errorf("the API has served %q", served)
	}
}

func TestAStoppingNodeDoesNotWaitForARateLimit(t *testing.T) {
	t.Parallel()
	refused := make(chan struct{})
	p := rig.StartProxied(t, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Retry-After", "200")
		w.WriteHeader(http.StatusTooManyRequests)
		_, _ = io.WriteString(w, "slow down")
		_ = http.NewResponseController(w).Flush()
		<-r.Context().Done() // grantd closes the answer when it has decided to wait.
		close(refused)
	})
	p.Account("crm", nil, wire.Credentials{})
	var caller sync.WaitGroup
	caller.Go(func() {
		req := p.Request(http.MethodPost, "crm", "/items", nil)
		req.Header.Set(headerWait, "4m")
		if res, body := p.Ask(req); res.Header.Get("Grantd-Error") != string(wire.CodeNotReady) {
			t.Errorf("%d %s", res.StatusCode, body)
		}
	})
	<-refused
	rig.MustDo(t, p.Stop())
	caller.Wait()
	p.MustStart()
}
