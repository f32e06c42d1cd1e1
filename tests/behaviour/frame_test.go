package behaviour

import (
	"net/http"
	"net/url"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/bench/strict/stricttest"
	"github.com/grantd/grantd/internal/node/nodetest"
)

func TestTheLinkOutOfAFrameOutlastsTheProvidersSignature(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		after    time.Duration
		old, new string
		works    bool
	}{
		"after five minutes": {after: 5 * time.Minute, works: true},
		"after an hour":      {after: time.Hour},
		"with a later end":   {after: time.Hour, old: "grantd-until=", new: "grantd-until=1"},
		"for another shop":   {after: 5 * time.Minute, old: "shop=ada", new: "shop=bob"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				p := simulate(t, script{mode: stricttest.Shops, steps: []scriptStep{{}}}, 1)
				address := marketCallback + "?" + nodetest.SignedQuery(url.Values{"shop": {"ada"}}, clientSecret, time.Now()).Encode()
				link := p.linkOutOfFrame(0, address)
				time.Sleep(c.after)
				arrived := p.browse(0, "ada", http.MethodGet, strings.Replace(link, c.old, c.new, 1), nil)
				if arrived.Has("install") != c.works {
					t.Errorf("the browser has arrived with %v", arrived)
				}
			})
		})
	}
}
