package scenarios

import (
	"cmp"
	"flag"
	"fmt"
	"html"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/tests/support/httpbrowser"
	"github.com/grantd/grantd/wire"
)

var walkSeeds = flag.Int("walk.seeds", 12, "how many random walks each kind of link gets")

// walk follows one link at random, in two browsers, and compares each page with the API.
type walk struct {
	*nodetest.Cluster
	books   *books
	random  *rand.Rand
	request wire.NewLink
	link    wire.Link
	// winner is the browser whose request has used the link; nil: it is not used.
	winner *tabs
	code   string // the newest one that the application has got
	serial int
	trail  []string
}

// tabs is a browser with all pages that it has ever shown, and the requests that have led to them.
type tabs struct {
	*httpbrowser.Browser
	name     string
	pages    []httpbrowser.Page
	requests []formRequest
}

type formRequest struct {
	address string
	values  url.Values // nil for GET
}

func startBooks(t *testing.T, way string) *walk {
	b := &books{exchanges: map[string]int{}, revoked: map[string]bool{}}
	w := &walk{books: b, Cluster: nodetest.Start(t, nodetest.Options{Alone: true, Shards: 1, Providers: nodetest.Serve(b)})}
	spec := integration.Spec{Provider: "custom", ReturnOrigins: []string{nodetest.App}, Overrides: nodetest.Settings(booksSettings[way])}
	var secret model.Secret
	if way != "key" {
		spec.ClientID, spec.Scopes, secret = "app", []string{"read", "write"}, model.NewSecret(nodetest.ClientSecret)
	}
	_, _, err := w.Core("n1").Registry.Integrations.PutIntegration(t.Context(), "books", spec, secret)
	w.Must(err)
	return w
}

func (w *walk) browser(name string) *tabs {
	b := httpbrowser.New(nodetest.Serve(http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.String(), nodetest.PublicURL) { // The walk plays the provider's page and the application.
			w.Handler("n1").ServeHTTP(rw, r)
		}
	})))
	b.Header.Set("Accept", "text/html")
	return &tabs{Browser: b, name: name}
}

// invite makes the link that the walk follows from now on.
func (w *walk) invite(n wire.NewLink) {
	n.Tenant, n.Integration, n.User = nodetest.Tenant, cmp.Or(n.Integration, "books"), "ann"
	var err error
	w.link, err = w.Admin.CreateLink(w.T.Context(), n)
	w.Must(err)
	w.request, w.winner, w.code, w.trail = n, nil, "", nil
}

func (w *walk) fetch(b *httpbrowser.Browser, r formRequest) httpbrowser.Page {
	method := http.MethodGet
	if r.values != nil {
		method = http.MethodPost
	}
	page, err := b.Send(w.T.Context(), method, r.address, r.values)
	w.Must(err)
	return page
}

// send makes a request, and judges the page at which the browser ends.
func (w *walk) send(b *tabs, r formRequest) httpbrowser.Page {
	w.T.Helper()
	page := w.fetch(b.Browser, r)
	b.pages, b.requests = append(b.pages, page), append(b.requests, r)
	w.trail = append(w.trail, fmt.Sprintf("%s: %.60s %v %s\n\t%s", b.name, r.address, r.values, queryOf(r.address), page))
	if !strings.Contains(w.fetch(w.browser("").Browser, formRequest{address: w.link.URL.Reveal()}).Body, "used already") {
		w.winner = nil
	} else if w.winner == nil {
		w.winner = b
	}
	if defect := w.judge(b, page); defect != "" {
		w.T.Fatalf("%s, after\n%s", defect, strings.Join(w.trail, "\n"))
	}
	return page
}

func queryOf(address string) string {
	u, _ := url.Parse(address)
	return u.Query().Get("code") + u.Query().Get("error")
}

func (w *walk) open(b *tabs) httpbrowser.Page {
	w.T.Helper()
	return w.send(b, formRequest{address: w.link.URL.Reveal()})
}

// submit sends a form of a page, with further pairs of names and values.
func (w *walk) submit(b *tabs, form httpbrowser.Form, name, value string) httpbrowser.Page {
	w.T.Helper()
	values := form.Hidden()
	if name != "" {
		values.Set(name, value)
	}
	return w.send(b, formRequest{form.Action, values})
}

// answer returns from the provider's page. decision is an error code, or a person, companies and scopes as in [books].
func (w *walk) answer(b *tabs, provider httpbrowser.Page, decision string) httpbrowser.Page {
	w.T.Helper()
	query := url.Values{"state": {provider.URL.Query().Get("state")}, "error": {decision}}
	if strings.Contains(decision, ".") {
		query.Del("error")
		query.Set("code", w.credential(decision))
	}
	return w.send(b, formRequest{address: nodetest.PublicURL + "/callback?" + query.Encode()})
}

func (w *walk) credential(of string) string {
	w.serial++
	return fmt.Sprint(of, ".", w.serial)
}

// connect takes the shortest way through the link.
func (w *walk) connect(b *tabs, decision string) httpbrowser.Page {
	w.T.Helper()
	page := w.open(b)
	if form, ok := page.Form("api_key"); ok {
		return w.submit(b, form, "api_key", w.credential(decision))
	}
	return w.answer(b, w.submit(b, page.Forms()[0], "", ""), decision)
}

var (
	confirmationCode = regexp.MustCompile(`/confirm\?code=([\w.-]+)`)
	wayOn            = regexp.MustCompile(`<form |<a |http-equiv="refresh"|(?i:ask the person|open the link|load this page again|start the installation again)`)
	names            = regexp.MustCompile(`@acme\.example|Company |SHOP`)
)

// judge returns what is wrong with a page, or "".
func (w *walk) judge(b *tabs, page httpbrowser.Page) string {
	result, err := w.Admin.LinkResult(w.T.Context(), w.link.ID)
	if client.CodeOf(err) == wire.CodeNotFound {
		return ""
	}
	w.Must(err)
	account, err := w.Admin.Account(w.T.Context(), w.link.Account)
	isActive := err == nil && account.State == wire.StateActive
	hasConnected := result.Status == wire.LinkSuccess && isActive
	text, atApp := html.UnescapeString(page.Text()), strings.HasPrefix(page.URL.String(), nodetest.App)
	saysPartial := strings.Contains(text, "did not allow everything")
	saysConnected := strings.Contains(text, "account is connected") || atApp && page.URL.Query().Get("status") == "success"
	code := confirmationCode.FindStringSubmatch(page.URL.String() + page.Body)
	isRefusedForRest := strings.Contains(text, "stays in place") || page.URL.Query().Get("reason") == "other_identity"
	if code != nil {
		if w.code != "" && w.code != code[1] {
			return "the application gets a second code"
		}
		w.code = code[1]
	}
	switch {
	case page.URL.Host == "books.test":
		if w.winner != nil && (w.winner != b || !isActive || len(account.MissingScopes) == 0) {
			return "a used link leads to the provider"
		}
	case w.winner != nil && w.winner != b:
		if saysConnected || code != nil || len(page.Forms()) > 0 || names.MatchString(text) || !atApp && !strings.Contains(text, "used already") {
			return "another browser learns more than that the link is used"
		}
	case code != nil && w.winner == nil:
		return "an unused link has a code"
	case saysConnected && !hasConnected:
		return "the page says connected"
	case hasConnected && !saysConnected && code == nil && !isRefusedForRest:
		return "the page does not say connected"
	case hasConnected && strings.Contains(text, "othing was connected"):
		return "the page denies the connection"
	case saysConnected && !atApp && saysPartial != (len(account.MissingScopes) > 0):
		return "the page and the API disagree on the scopes"
	case strings.Contains(text, "no longer connected") && isActive, strings.Contains(text, "stays in place") && !isActive:
		return "the page and the API disagree on the account"
	case w.winner == b && result.Status == wire.LinkPending && code == nil && len(page.Forms()) == 0 && !isLate(page):
		return "the grant waits, and its browser cannot go on"
	case !atApp && (!saysConnected || saysPartial) && !wayOn.MatchString(page.Body):
		return "the page has no way on"
	case strings.ContainsAny(text, "{}") || strings.Contains(text, "the provider"):
		return "the page has a placeholder"
	}
	return ""
}

// isLate reports whether the page says that a grant is overdue, which the API says after the next sweep.
func isLate(page httpbrowser.Page) bool {
	return page.URL.Query().Get("reason") == "flow_expired" || strings.Contains(page.Body, "took too long")
}

func pick[T any](w *walk, all ...T) T { return all[w.random.IntN(len(all))] }

// step does one thing that people, their browsers or the application do.
func (w *walk) step(b *tabs) {
	ctx := w.T.Context()
	switch n := w.random.IntN(100); {
	case len(b.pages) == 0 || n < 10:
		w.open(b)
	case n < 50:
		w.goOn(b, b.pages[len(b.pages)-1])
	case n < 68: // in an older tab, or after Back
		w.goOn(b, pick(w, b.pages...))
	case n < 88:
		w.send(b, pick(w, b.requests...))
	case n < 94 && w.code != "":
		user := pick(w, "ann", "ann", "ann", "eve")
		_, err := w.Confirm("n1", wire.Secret(w.code), user)
		w.trail = append(w.trail, fmt.Sprint("confirmed for ", user, ": ", err))
		if client.CodeOf(err) == wire.CodeNotFound {
			w.T.Fatalf("the code is unknown, after\n%s", strings.Join(w.trail, "\n"))
		}
	case n == 94 || n == 95:
		_, err := w.Admin.Disconnect(ctx, w.link.Account)
		w.trail = append(w.trail, fmt.Sprint("disconnected: ", err))
	case n == 96:
		w.trail = append(w.trail, fmt.Sprint("cancelled: ", w.Admin.CancelLink(ctx, w.link.ID)))
	case n > 96:
		w.trail = append(w.trail, "11 minutes pass")
		time.Sleep(11 * time.Minute)
	}
	time.Sleep(time.Second)
}

// goOn uses what a page offers.
func (w *walk) goOn(b *tabs, page httpbrowser.Page) {
	const all = ".read+write"
	forms := page.Forms()
	switch {
	case page.URL.Host == "books.test":
		w.answer(b, page, pick(w, "access_denied", "server_error", "ann.a"+all, "ann.a"+all, "ann.a.read", "ann.b"+all, "ann.a+b"+all, "bea.a"+all))
	case len(forms) == 0:
		w.open(b)
	default:
		form, name, value := pick(w, forms...), "", ""
		if form.Values().Has("api_key") {
			name, value = "api_key", pick(w, "wrong", "down", w.credential("ann.a.read"), w.credential("ann.a.read"), w.credential("bea.a.read"))
		} else if form.Values().Has("grantd-organisation") {
			name, value = "grantd-organisation", "1"
		}
		if w.random.IntN(3) == 0 { // The browser discards the answer to the first tap of two, with its cookie.
			first := *b.Browser
			first.Jar, first.StopAt = readOnlyJar{b.Jar}, httpbrowser.AnyRedirect
			values := form.Hidden()
			values.Set(cmp.Or(name, "tap"), value)
			w.fetch(&first, formRequest{form.Action, values})
		}
		w.submit(b, form, name, value)
	}
}

type readOnlyJar struct{ http.CookieJar }

func (readOnlyJar) SetCookies(*url.URL, []*http.Cookie) {}

// wantNothingLost fails if a code was sent twice, or if the grant of an active account was revoked.
func (w *walk) wantNothingLost() {
	w.T.Helper()
	time.Sleep(2 * time.Minute)
	token, err := w.Admin.Token(w.T.Context(), w.link.Account, 0)
	w.books.mu.Lock()
	defer w.books.mu.Unlock()
	if err == nil && w.books.revoked[token.AccessToken.Reveal()] || slices.Contains(slices.Collect(maps.Values(w.books.exchanges)), 2) {
		w.T.Fatalf("revoked: %v; exchanges: %v, after\n%s", w.books.revoked, w.books.exchanges, strings.Join(w.trail, "\n"))
	}
}

func TestEveryPageOfALinkAgreesWithTheAPI(t *testing.T) {
	t.Parallel()
	ends := map[string]wire.NewLink{"page": {}, "return": {ReturnURL: nodetest.App + "/done"}, "confirm": {ConfirmURL: nodetest.App + "/confirm"}}
	for way := range booksSettings {
		for end, n := range ends {
			t.Run(way+"/"+end, func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					w := startBooks(t, way)
					for seed := range *walkSeeds {
						w.random = rand.New(rand.NewPCG(uint64(seed), uint64(len(way+end))))
						n.Account, n.ChooseOrganisation = fmt.Sprint("seed", seed), way == "choice" && seed%4 == 0
						if isReconnect := seed%2 == 1; isReconnect {
							w.invite(wire.NewLink{Account: n.Account})
							w.connect(w.browser("earlier"), "ann.a.read+write")
						}
						w.invite(n)
						own, other := w.browser("own"), w.browser("other")
						for range 40 {
							w.step(pick(w, own, own, own, own, other))
						}
						w.wantNothingLost()
					}
				})
			})
		}
	}
}

func TestEveryPageOfAClaimAgreesWithTheAPI(t *testing.T) {
	t.Parallel()
	withMarket(t, 1, "", func(t *testing.T, r *listing) {
		w := &walk{Cluster: r.Cluster}
		for seed := range *walkSeeds {
			w.random = rand.New(rand.NewPCG(uint64(seed), 0))
			installer := r.browser()
			id := installer.install(fmt.Sprint("code=shop", seed, ".1"))
			w.invite(wire.NewLink{Install: id, Integration: "market", ConfirmURL: nodetest.App + "/confirm"})
			own, other := &tabs{Browser: installer.Browser, name: "own"}, w.browser("other")
			for range 40 {
				w.step(pick(w, own, own, own, own, other))
			}
		}
	})
}
