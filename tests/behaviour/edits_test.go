package behaviour

import (
	"cmp"
	"encoding/json"
	"maps"
	"net/http"
	"strconv"

	"github.com/grantd/grantd/internal/node/nodetest"
)

// integrationEdits are the values of the trait "change". Each replaces fields of the integration, and null removes one.
var integrationEdits = map[string]string{
	"nothing":         `{}`,
	"name":            `{"display_name":"Edited"}`,
	"scopes":          `{"scopes":["read","write"]}`,
	"transfers":       `{"on_transfer":"refuse"}`,
	"invalid":         `{"token_url":"no address"}`,
	"secret":          `{"client_secret":"wrong"}`,
	"right-secret":    `{"client_secret":"` + clientSecret + `"}`,
	"client":          `{"client_id":"` + otherClient + `"}`,
	"no-revocation":   `{"revocation_url":null,"revocation_revokes":null,"revoke_replaced_grants":null,"marketplace_revokes_unclaimed":null}`,
	"no-userinfo":     variantSettings["no-userinfo"],
	"holder-id":       variantSettings["holder-id"],
	"other-holder-id": `{"holder_id":["answer.owner"]}`,
	"own-params":      variantSettings["own-params"],
	"response-type":   `{"response_type":"web_server"}`,
	"unknown-reach":   variantSettings["unknown-reach"],
}

// editIntegration reads the integration, changes it, and puts it back under its ETag, as the manual advises.
func (p *player) editIntegration(i int, s scriptStep) {
	etag := ""
	withETag := nodetest.RoundTripFunc(func(r *http.Request) (*http.Response, error) {
		if etag != "" {
			r.Header.Set("If-Match", etag)
		}
		res, err := p.transport(i).RoundTrip(r)
		if err == nil {
			etag = res.Header.Get("ETag")
		}
		return res, err
	})
	_, body := p.send(withETag, "GET /v1/integrations/market")
	var fields map[string]any
	p.must(json.Unmarshal(body, &fields))
	p.must(json.Unmarshal([]byte(integrationEdits[cmp.Or(s.trait("change"), "nothing")]), &fields))
	maps.DeleteFunc(fields, func(_ string, value any) bool { return value == nil })
	if s.trait("change") == "client" && p.accepts("endanger_accounts") {
		fields["endanger_accounts"] = true
	}
	body, err := json.Marshal(fields)
	p.must(err)
	status, _ := p.send(withETag, "PUT /v1/integrations/market "+string(body))
	p.replied(i, strconv.Itoa(status))
}
