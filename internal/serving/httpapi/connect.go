package httpapi

import (
	"cmp"
	"errors"
	"io"
	"mime"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/consentrules"
	"github.com/grantd/grantd/internal/serving/connectpage"
	"github.com/grantd/grantd/internal/util/input/clean"
)

// Cookies that bind a flow to a browser. The prefix __Host- makes browsers accept the
// cookie only over TLS, from this host, for all paths. Over plain HTTP, which is allowed
// only on this machine, Chromium keeps such a cookie and Safari does not, so the cookie has
// another name there.
const (
	browserCookie      = "__Host-grantd-connect"
	browserCookieLocal = "grantd-connect"
	cookieSeconds      = 60 * 60
)

// maxForm is the largest form that is read, in bytes.
const maxForm = 64 << 10

// openLink answers GET /connect/{link}. Browsers get a page that says what the link asks
// for; other clients are redirected to the provider. The request does not use the link up.
// Requests that only look ahead get an empty answer.
func (a *api) openLink(req *request) error {
	if req.answerLookahead() {
		return nil
	}
	link := req.r.PathValue("link")
	if link == connect.ClosingPage {
		return req.closingPage()
	}
	if a.Installs.Claims.ClaimsInstall(link) {
		return req.showClaim(link)
	}
	if !wantsPage(req.r.Header.Get("Accept")) {
		return req.startFlow(link, nil)
	}
	if a.Quiet() {
		return req.linkProblem(model.ErrQuiet)
	}
	v, err := a.Connect.Look(&req.ctx, link)
	if err != nil {
		return req.linkProblem(err)
	}
	return req.page(func(language string) (connectpage.Page, error) { return connectpage.Consent(v, language) })
}

// strayLink answers an address below /connect/ that no route has, and reports whether it has done so. Mail programs
// and people add a slash to a link.
func (req *request) strayLink(r *http.Request) bool {
	path := r.URL.EscapedPath()
	if r.Method != http.MethodGet || !strings.HasPrefix(path, "/connect/") {
		return false
	}
	if link := strings.TrimRight(path, "/"); link != path && link != "/connect" && isCleanPath(link) {
		return req.sendTo(req.a.basePath+link) == nil
	}
	return wantsPage(r.Header.Get("Accept")) && req.message(connectpage.NoLink, nil) == nil
}

// closingPage closes a popup, unless the person must learn that their account lacks scopes.
func (req *request) closingPage() error {
	result, err := req.a.Connect.Revisit(&req.ctx, req.r.URL.Query().Get(connect.ClosingLink), req.browser())
	if err != nil || len(result.Missing) == 0 {
		return req.page(connectpage.Closing)
	}
	return req.page(func(language string) (connectpage.Page, error) { return connectpage.PopupResult(result, language) })
}

// followLink answers POST /connect/{link}, which sends the person to the provider, or takes their choice.
func (a *api) followLink(req *request) error {
	if !req.sameSite() {
		return req.message(connectpage.OtherSite, nil)
	}
	form, err := req.readForm()
	if err != nil {
		return err
	}
	if form.Has(connectpage.Organisation) || form.Has(connectpage.Checkboxes) {
		return req.choose(req.r.PathValue("link"), form[connectpage.Organisation])
	}
	if link := req.r.PathValue("link"); a.Installs.Claims.ClaimsInstall(link) {
		return req.confirmClaim(link)
	}
	return req.startFlow(req.r.PathValue("link"), form)
}

// choose takes the person's choice of organisations.
func (req *request) choose(state string, choices []string) error {
	if req.a.Quiet() {
		return req.linkProblem(model.ErrQuiet)
	}
	numbers := make([]int, len(choices))
	for i, choice := range choices {
		numbers[i], _ = strconv.Atoi(choice) // After a wrong number, the person is asked again.
	}
	result, err := req.a.Connect.Choose(&req.ctx, state, req.browser(), numbers...)
	if err != nil {
		return req.linkProblem(err)
	}
	return req.outcome(result)
}

// startFlow redirects the person to the provider.
func (req *request) startFlow(link string, form url.Values) error {
	if req.a.Quiet() {
		return req.linkProblem(model.ErrQuiet)
	}
	reported := make(map[string]string, len(form))
	for name := range form {
		reported[name] = clean.Bare(form.Get(name))
	}
	started, err := req.a.Connect.Start(&req.ctx, link, req.browser(), reported)
	if errors.Is(err, connect.ErrEnter) {
		return req.enter(link, form)
	}
	var missing *connect.MissingVariables
	if errors.As(err, &missing) || errors.Is(err, model.ErrInvalid) {
		return req.askAgain(link, form, err)
	}
	if err != nil {
		return req.linkProblem(err)
	}
	req.setBrowser(started.Browser)
	return req.sendTo(started.URL)
}

// enter connects an account with the values in a form; nil: it shows the form.
func (req *request) enter(link string, form url.Values) error {
	var refusal *connect.Refusal
	if form != nil {
		entered := connect.Form{Attempt: form.Get(connectpage.Attempt), Browser: req.browser(), Values: make(map[string]string, len(form))}
		for name := range form {
			entered.Values[name] = form.Get(name)
		}
		delete(entered.Values, connectpage.Attempt)
		result, err := req.a.Connect.Enter(&req.ctx, link, entered)
		if err == nil {
			return req.outcome(result)
		} else if !errors.As(err, &refusal) {
			return req.linkProblem(err)
		}
		req.customerError = &customerError{kind: refusal.Code, cause: refusal.Cause}
	}
	v, err := req.a.Connect.Look(&req.ctx, link)
	if err != nil {
		return req.linkProblem(err)
	}
	return req.page(func(language string) (connectpage.Page, error) { return connectpage.Enter(v, form, refusal, language) })
}

// askAgain shows the form again, with the problem.
func (req *request) askAgain(link string, form url.Values, why error) error {
	v, err := req.a.Connect.Look(&req.ctx, link)
	if err != nil {
		return req.linkProblem(err)
	}
	req.customerError = &customerError{kind: string(connect.OutcomeVariables), cause: why}
	return req.page(func(language string) (connectpage.Page, error) { return connectpage.Again(v, form, language) })
}

// linkProblem shows a person why a link does not work.
func (req *request) linkProblem(err error) error {
	message := connectpage.CannotStart
	switch {
	case errors.Is(err, connect.ErrNoLink):
		message = connectpage.NoLink
	case errors.Is(err, connect.ErrExpired):
		message = connectpage.Expired
	case errors.Is(err, connect.ErrUsed):
		return req.revisit()
	case errors.Is(err, connect.ErrAccountChanged):
		message = connectpage.Changed
	case errors.Is(err, connect.ErrEnded):
		return req.message(connectpage.Ended, err)
	case errors.Is(err, connect.ErrTooMany):
		message = connectpage.TooMany
	default:
		return req.message(message, err)
	}
	return req.message(message, nil)
}

// revisit shows what has become of a used link. It does not redirect to the application, or Back could never pass it.
func (req *request) revisit() error {
	result, err := req.a.Connect.Revisit(&req.ctx, req.r.PathValue("link"), req.browser())
	if err != nil {
		return req.linkProblem(err)
	}
	req.noteOutcome(result)
	return req.writeResult(result)
}

// callback answers GET /callback, and GET /oauth/callback/{id} for one integration alone,
// when the person returns from the provider.
func (a *api) callback(req *request) error {
	if req.answerLookahead() {
		return nil
	}
	params, err := url.ParseQuery(req.r.URL.RawQuery)
	if err != nil {
		return req.outcome(connect.Result{Outcome: connect.OutcomeTwice, Cause: errors.New("the query cannot be parsed")})
	}
	if result, isInstall := req.receiveInstall(params); isInstall {
		return req.writeInstall(result)
	}
	return req.outcome(a.Connect.Finish(&req.ctx, req.r.PathValue("id"), params, req.browser()))
}

// outcome shows the person, or the product's page, what became of the link.
func (req *request) outcome(r connect.Result) error {
	req.noteOutcome(r)
	if !r.Browser.IsZero() {
		req.setBrowser(r.Browser)
	}
	if r.ReturnURL != "" && !r.IsIgnored { // The application would take an ignored attempt for a success.
		return req.sendTo(r.ReturnURL)
	}
	return req.writeResult(r)
}

// noteOutcome gives the audit log and the node's log what they record.
func (req *request) noteOutcome(r connect.Result) {
	if r.Account != (model.Ref{}) {
		req.account = r.Account
		req.changed()
	}
	if r.Outcome.IsFailure() || r.Cause != nil {
		req.customerError = &customerError{kind: string(r.Outcome), reason: r.Reason, cause: r.Cause}
	}
}

func (req *request) writeResult(r connect.Result) error {
	build := connectpage.Result
	if req.appearance().InPopup {
		build = connectpage.PopupResult
	}
	return req.page(func(language string) (connectpage.Page, error) { return build(r, language) })
}

func (req *request) appearance() connect.Appearance {
	return req.a.Connect.Appearance(cmp.Or(req.r.PathValue("link"), req.r.URL.Query().Get("state")))
}

// page answers with a page for a customer, in the language and with the brand of the link that the request is about.
func (req *request) page(build func(language string) (connectpage.Page, error)) error {
	appearance := req.appearance()
	p, err := build(cmp.Or(appearance.Language, req.r.Header.Get("Accept-Language")))
	if err != nil {
		return err
	}
	p.Product = cmp.Or(p.Product, appearance.Product)
	p.Branding = cmp.Or(p.Branding, appearance.Branding)
	if all := req.a.Registry.Integrations; appearance.Integration != nil {
		p.Provider.Qualifier = connect.NewQualifiers(all, all.IntegrationsFor(appearance.Tenant)).Of(appearance.Integration)
	}
	return p.Below(req.a.basePath).Write(req)
}

// postedCallback answers POST at the same addresses, which providers with response_mode
// form_post use. A browser sends no SameSite=Lax cookie with a form of another site, so
// postedCallback redirects it to the same address by GET.
func (a *api) postedCallback(req *request) error {
	form, err := req.readForm()
	if err != nil {
		return err
	}
	path := "/callback"
	if id := req.r.PathValue("id"); id != "" {
		path = "/oauth/callback/" + url.PathEscape(id)
	}
	var entry *catalog.Provider
	if in := a.Connect.Appearance(form.Get("state")).Integration; in != nil {
		entry = &in.Entry
	}
	return req.sendTo(a.Connect.PublicURL() + path + "?" + consentrules.QueryOfPosted(entry, form).Encode())
}

// answerLookahead answers requests that do not come from a person's click: HEAD requests, and
// those of browsers and mail scanners that load pages in advance.
func (req *request) answerLookahead() bool {
	h := req.r.Header
	ahead := strings.Contains(strings.ToLower(h.Get("Sec-Purpose")+" "+h.Get("Purpose")+" "+h.Get("X-Moz")), "prefetch")
	if req.r.Method != http.MethodHead && !ahead {
		return false
	}
	connectpage.Headers(req.Header(), "default-src 'none'")
	req.WriteHeader(http.StatusNoContent)
	return true
}

// wantsPage reports whether a client accepts HTML by name. Browsers do, and scripts do not.
func wantsPage(accept string) bool {
	for part := range strings.SplitSeq(accept, ",") {
		if media, params, err := mime.ParseMediaType(strings.TrimSpace(part)); err == nil && (media == "text/html" || media == "application/xhtml+xml") && params["q"] != "0" {
			return true
		}
	}
	return false
}

// sameSite reports whether a form came from our own page. Clients that are not browsers
// send no header to decide by.
func (req *request) sameSite() bool {
	switch req.r.Header.Get("Sec-Fetch-Site") {
	case "same-origin", "none":
		return true
	case "":
	default:
		return false
	}
	origin := req.r.Header.Get("Origin")
	if origin == "" {
		return true
	}
	return origin == clean.OriginOf(req.a.Connect.PublicURL())
}

// readForm reads a form that was posted.
func (req *request) readForm() (url.Values, error) {
	media, _, err := mime.ParseMediaType(req.r.Header.Get("Content-Type"))
	if err != nil || media != "application/x-www-form-urlencoded" {
		return nil, &problem{kind: kindMediaType, detail: "Forms are application/x-www-form-urlencoded."}
	}
	body, err := io.ReadAll(io.LimitReader(req.r.Body, maxForm+1))
	if err != nil {
		return nil, &problem{kind: kindInvalid, detail: "The form ended too early or could not be read.", cause: err}
	}
	if len(body) > maxForm {
		return nil, &problem{kind: kindTooLarge, detail: "The form is larger than 64 KiB, the most that is accepted."}
	}
	form, err := url.ParseQuery(string(body))
	if err != nil {
		return nil, invalid("The form is not application/x-www-form-urlencoded.")
	}
	return form, nil
}

// sendTo redirects the browser, without a Referer.
func (req *request) sendTo(target string) error {
	connectpage.Headers(req.Header(), "default-src 'none'")
	req.Header().Set("Location", target)
	req.WriteHeader(http.StatusSeeOther)
	return nil
}

func (req *request) cookieName() (name string, secure bool) {
	if strings.HasPrefix(req.a.Connect.PublicURL(), "http:") {
		return browserCookieLocal, false
	}
	return browserCookie, true
}

// browser returns the mark in the browser's cookie; empty: there is none, or there are
// several, and it is not known which one is ours.
func (req *request) browser() string {
	name, _ := req.cookieName()
	if all := req.r.CookiesNamed(name); len(all) == 1 {
		return all[0].Value
	}
	return ""
}

func (req *request) setBrowser(mark model.Secret) {
	name, secure := req.cookieName()
	http.SetCookie(req, &http.Cookie{
		Name: name, Value: mark.Reveal(), Path: "/", MaxAge: cookieSeconds, Secure: secure, HttpOnly: true, SameSite: http.SameSiteLaxMode,
	})
}
