package oauth

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

func TestARefreshTokenIsExchangedBeforeItExpires(t *testing.T) {
	const (
		day       = 24 * time.Hour
		exchanged = `{"access_token":"new","refresh_token":"next"}`
		both      = "exchange refresh_token"
	)
	for name, c := range map[string]struct {
		left     time.Duration // 0: unknown
		status   int           // of the exchange
		body     string
		requests string
		fails    bool
	}{
		"it has time":             {11 * day, 200, exchanged, "refresh_token", false},
		"it expires soon":         {9 * day, 200, exchanged, "exchange", false},
		"its expiry is unknown":   {0, 200, exchanged, "exchange", false},
		"a refusal":               {0, 400, `{"error":"invalid_grant"}`, both, false},
		"a refusal with 200":      {0, 200, `{"error":{"code":400,"error":"invalid_request","message":"Invalid redirect_uri"}}`, both, false},
		"an outage":               {0, 503, ``, "exchange", true},
		"it may have been spent":  {0, 200, `{"access_`, "exchange", true},
		"an answer without token": {0, 200, `{}`, "exchange", true},
	} {
		requests := make(chan string, 3)
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			requests <- r.FormValue("grant_type")
			isExchange := r.FormValue("grant_type") == "exchange"
			if isExchange != (r.FormValue("redirect_uri") == "https://app.example/callback") {
				t.Errorf("%s: the request is %v", name, r.Form)
			}
			if !isExchange {
				fmt.Fprint(w, `{"access_token":"new"}`)
				return
			}
			w.WriteHeader(c.status)
			fmt.Fprint(w, c.body)
		}))
		reg := registration(server.URL)
		reg.RedirectURI, reg.Provider.RefreshExchangeGrantType = "https://app.example/callback", "exchange"
		if c.left > 0 {
			reg.RefreshExpiresAt = time.Now().Add(c.left)
		}
		g, err := New(server.Client().Transport, Options{}).Refresh(t.Context(), reg, model.NewSecret("the-refresh-token"), nil)
		server.Close()
		close(requests)
		var sent []string
		for grantType := range requests {
			sent = append(sent, grantType)
		}
		isReplaced := c.requests == "exchange" && !c.fails
		if strings.Join(sent, " ") != c.requests || c.fails != (err != nil) || isReplaced == g.RefreshToken.IsZero() {
			t.Errorf("%s: %v after %q", name, err, sent)
		}
	}
}
