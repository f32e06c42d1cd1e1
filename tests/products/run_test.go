package products

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// A run takes one product through the steps. A step reaches the product only within ask or do.
type run struct {
	*site
	product     product
	counterpart counterpart
	names       *placeholders
	node        *rig.Node
	api         *client.Client
	writes      atomic.Int64 // counts the requests to the product other than GET

	first  account // made by the step connect, for the steps that do it no harm
	serial int     // makes names unique
}

// take runs a step, or what remains of it if the product lacks it.
func (r *run) take(t *testing.T, s step) {
	r.T = t
	rig.MustDo(t, r.counterpart.begin(s.Name))
	t.Cleanup(func() { rig.MustDo(t, r.counterpart.end()) })
	reason, lacks := r.product.Lacks[s.Name]
	if !lacks {
		s.Run(r)
		return
	}
	t.Logf("%s lacks this step: %s", r.product.Name, reason)
	if s.Otherwise != nil {
		s.Otherwise(r)
	}
}

// ask returns the result of an action at the product. A replay takes it from the recording.
func (r *run) ask(action string, do func() string) string {
	r.T.Helper()
	result, err := r.counterpart.act(action, do)
	rig.MustDo(r.T, err)
	return result
}

// do is like ask, for an action without a result.
func (r *run) do(action string, do func()) {
	r.T.Helper()
	r.ask(action, func() string {
		do()
		return ""
	})
}

// holds is like ask, for a condition.
func (r *run) holds(condition string, test func() bool) bool {
	r.T.Helper()
	return r.ask("see whether "+condition, func() string { return strconv.FormatBool(test()) }) == "true"
}

// need fails the step if the driver has not set a field for it.
func (r *run) need(field string, set bool) {
	r.T.Helper()
	if !set {
		r.T.Fatalf("the driver needs %s, or a reason in Lacks", field)
	}
}

func (r *run) unique(prefix string) string {
	r.serial++
	return prefix + strconv.Itoa(r.serial)
}

// integrate makes an integration with an OAuth client of its own, and returns its id.
func (r *run) integrate(scopes ...string) string {
	r.T.Helper()
	id := r.unique("app")
	var n wire.NewIntegration
	if r.product.Integrate != nil {
		entered := r.ask("register "+id, func() string { return toJSON(r.T, r.product.Integrate(r.site, id)) })
		rig.MustDo(r.T, json.Unmarshal([]byte(entered), &n))
	}
	n.Provider = r.product.Entry
	n.Scopes = append(n.Scopes, scopes...)
	_, err := r.api.PutIntegration(r.T.Context(), id, n)
	rig.MustDo(r.T, err)
	return id
}

// addPerson creates a user at the product, and returns the name.
func (r *run) addPerson(prefix string) string {
	r.T.Helper()
	person := r.unique(prefix)
	r.do("add "+person, func() { r.product.AddPerson(r.site, person) })
	return person
}

// follow makes a link for an account, lets a.Person follow it, and returns grantd's last page.
func (r *run) follow(b *visitor, a account, scopes ...string) reply {
	r.T.Helper()
	tenant, id, _ := strings.Cut(a.Name, "/")
	link, err := r.api.CreateLink(r.T.Context(), wire.NewLink{Integration: a.Integration, Tenant: tenant, Account: id, Scopes: scopes})
	rig.MustDo(r.T, err)
	b.Open(link.URL.Reveal()).ok()
	if r.product.Consent == nil {
		var form url.Values
		entered := r.ask(a.Person+" fills in the form", func() string { return toJSON(r.T, r.product.Enter(r.site, a.Person)) })
		rig.MustDo(r.T, json.Unmarshal([]byte(entered), &form))
		r.names.enter(form)
		return b.Send(http.MethodPost, link.URL.Reveal(), form)
	}
	address := b.leaves()
	return b.Open(r.ask(a.Person+" consents at "+address, func() string {
		r.product.Consent(b, a.Person, address)
		return b.leaves()
	}))
}

func isConnected(page reply) bool {
	return page.Status == http.StatusOK && strings.Contains(page.Body, "is connected")
}

// connect connects an account in a new tenant. grantd drops it at the end of the step, so that it
// causes no requests in later steps.
func (r *run) connect(b *visitor, integration, person string) account {
	r.T.Helper()
	a := account{Name: r.unique("tenant") + "/main", Integration: integration, Person: person}
	if page := r.follow(b, a); !isConnected(page) {
		r.T.Fatalf("not connected: %v", page)
	}
	r.T.Cleanup(func() {
		if a.Name != r.first.Name {
			_, err := r.api.DisconnectAs(context.Background(), a.Name, wire.RevokeNever)
			rig.MustDo(r.T, err)
		}
	})
	a.Token = r.token(a)
	return a
}

// newAccount connects a new person through a new integration.
func (r *run) newAccount() account {
	r.T.Helper()
	return r.connect(r.Visitor(), r.integrate(), r.addPerson("ada"))
}

func (r *run) token(a account) wire.Token {
	r.T.Helper()
	token, err := r.api.Token(r.T.Context(), a.Name, 0)
	rig.MustDo(r.T, err)
	return token
}

func (r *run) show(a account) wire.Account {
	r.T.Helper()
	shown, err := r.api.Account(r.T.Context(), a.Name)
	rig.MustDo(r.T, err)
	return shown
}

// refreshes reports whether grantd can replace the account's token.
func (r *run) refreshes() bool { return r.product.Lacks[stepHerd] == "" }

func (r *run) proxyURL(a account) string { return r.node.URL + "/v1/proxy/" + a.Name }

// call sends a request through the proxy. It is written like product.Read.
func (r *run) call(a account, request string) reply {
	r.T.Helper()
	request = strings.NewReplacer("{person}", a.Person, "{host}", r.Host).Replace(request)
	method := http.MethodGet
	if !strings.HasPrefix(request, "/") {
		method, request, _ = strings.Cut(request, " ")
	}
	path, body, _ := strings.Cut(request, " ")
	c := direct(r.node.HTTP.Transport)
	return send(r.T, c, bearer(r.node.Key), method, r.proxyURL(a)+path, body)
}

// mustCall is like call, but requires a success.
func (r *run) mustCall(a account, request string) reply {
	r.T.Helper()
	answer := r.call(a, request)
	if answer.Status/100 != 2 {
		r.T.Fatal(answer)
	}
	return answer
}

// secretOf returns the secret part of a credential of any type.
func secretOf(token wire.Token) string {
	values := map[string]string{}
	for name, value := range token.Values {
		values[name] = value.Reveal()
	}
	return cmp.Or(token.AccessToken.Reveal(), token.APIKey.Reveal(), token.Password.Reveal(), fmt.Sprint(values))
}

// expectAccepted requires that the product accepts a credential.
func (r *run) expectAccepted(token wire.Token) {
	r.T.Helper()
	r.need("Accepts", r.product.Accepts != nil)
	if !r.holds("the product accepts "+secretOf(token), func() bool { return r.product.Accepts(r.site, token) }) {
		r.T.Fatal("the product refuses the credential that grantd hands out")
	}
}

// expectAlive requires that the account works, also after a refresh. It returns the newest credential.
func (r *run) expectAlive(a account) wire.Token {
	r.T.Helper()
	if r.refreshes() {
		_, err := r.api.Refresh(r.T.Context(), a.Name, nil)
		rig.MustDo(r.T, err)
	}
	token := r.token(a)
	if r.product.Lacks[stepToken] == "" {
		r.expectAccepted(token)
	} else {
		r.mustCall(a, r.product.Read)
	}
	return token
}

// expectDead requires that grantd finds the account's credential refused, and blames the account.
func (r *run) expectDead(a account) {
	r.T.Helper()
	if r.refreshes() {
		_, err := r.api.Refresh(r.T.Context(), a.Name, nil)
		if r.product.Vague {
			r.awaitHistory(a, model.WhatRefreshFailed)
			if r.show(a).State != wire.StateActive {
				r.T.Fatalf("a refusal that may concern the client has ended the account: %v", err)
			}
			return
		}
		if !eventually(backgroundTimeout, func() bool { return r.show(a).State == wire.StateNeedsReauth }) {
			r.T.Fatalf("the account stays active after this result of a refresh: %v", err)
		}
		return
	}
	// The account's state follows a minute later, after the same check has had the same result.
	if a.Token.AccessToken != "" {
		r.call(a, r.product.Read)
		r.awaitHistory(a, model.WhatTokenRefused)
		return
	}
	r.expectCheck(a, wire.CheckRefused, func() { r.call(a, r.product.Read) })
}

// disconnect disconnects an account, and returns what its history then says of the revocation.
func (r *run) disconnect(a account) model.What {
	r.T.Helper()
	_, err := r.api.Disconnect(r.T.Context(), a.Name)
	rig.MustDo(r.T, err)
	if a.Token.AccessToken == "" { // Keys are not revoked.
		return ""
	}
	return r.awaitHistory(a, model.WhatRevoked, model.WhatRevocationSkipped)
}

// awaitHistory waits until the account's history has one of the lines, and returns the newest.
func (r *run) awaitHistory(a account, lines ...model.What) (found model.What) {
	r.T.Helper()
	written := func() bool {
		history, err := r.api.History(r.T.Context(), a.Name, "", 20)
		rig.MustDo(r.T, err)
		return slices.ContainsFunc(history.History, func(line wire.HistoryLine) bool {
			found = model.What(line.What)
			return slices.Contains(lines, found)
		})
	}
	if !eventually(backgroundTimeout, written) {
		r.T.Fatalf("the history has none of %v", lines)
	}
	return found
}

// expectRevoked requires that the product knows no grant of the person, and refuses the tokens.
func (r *run) expectRevoked(a account, tokens ...wire.Token) {
	r.T.Helper()
	gone := func() bool {
		listed := r.product.HasGrant != nil && r.product.HasGrant(r.site, a)
		return !listed && !slices.ContainsFunc(tokens, func(t wire.Token) bool { return r.product.Accepts(r.site, t) })
	}
	if !r.holds(a.Person+" has no grant left", func() bool { return eventually(backgroundTimeout, gone) }) {
		r.T.Fatal("a grant or a token lives on at the product")
	}
}
