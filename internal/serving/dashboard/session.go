package dashboard

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/signin"
	"github.com/grantd/grantd/internal/util/input/clean"
)

// session is what the cookie holds, sealed. Any node can open it, and none stores it. It has either
// Key or Person.
type session struct {
	Key    string          `json:"key"` // of [Keys]
	Person *signin.Session `json:"person,omitempty"`
	Token  string          `json:"token"` // that forms must have
	Ends   int64           `json:"ends"`  // Unix time
}

// sessionLife is how long a session lasts that began with an API key.
const sessionLife = 12 * time.Hour

const sessionCookie = "grantd-session"

var sessionLabel = model.Label{Tenant: model.SystemTenant, Field: model.FieldSession}

// seal returns the value of a cookie that holds the JSON of content.
func (d *Dashboard) seal(ctx context.Context, label model.Label, content any) (string, error) {
	b, err := json.Marshal(content)
	if err != nil {
		return "", err
	}
	sealed, err := d.Sealer.Seal(ctx, label, model.NewSecret(string(b)))
	return base64.RawURLEncoding.EncodeToString(sealed), err
}

// open reads the value of a cookie, and reports whether it comes from [Dashboard.seal] with this label.
func (d *Dashboard) open(ctx context.Context, label model.Label, cookie string, content any) bool {
	sealed, err := base64.RawURLEncoding.DecodeString(cookie)
	if err != nil {
		return false
	}
	plain, err := d.Sealer.Open(ctx, label, sealed)
	return err == nil && json.Unmarshal([]byte(plain.Reveal()), content) == nil
}

// session returns the session of a request, and its key. ok is false if the person must
// sign in.
func (d *Dashboard) session(r *http.Request) (_ session, key *access.Key, ok bool) {
	presented := d.presentedSessions(r)
	if len(presented) > 0 {
		d.awaitSignOuts(r.Context())
	}
	for _, s := range presented {
		if !d.isSignedOut(s) {
			key, ok = d.keyOf(s)
			return s, key, ok
		}
	}
	return session{}, nil, false
}

// sessionScopes returns the scopes in which a browser may have the cookies of a session.
func (d *Dashboard) sessionScopes() []cookieScope {
	return []cookieScope{d.publicScope(), {secure: true}, {}}
}

// presentedSessions returns the unexpired sessions in the cookies of a request.
func (d *Dashboard) presentedSessions(r *http.Request) (all []session) {
	for _, scope := range d.sessionScopes() {
		for _, c := range r.CookiesNamed(scope.name(sessionCookie)) {
			var s session
			if d.open(r.Context(), sessionLabel, c.Value, &s) && time.Now().Unix() < s.Ends {
				all = append(all, s)
			}
		}
	}
	return all
}

// keyOf returns the rights that a session has now. ok is false if its API key is no longer valid, or its person
// has no role.
func (d *Dashboard) keyOf(s session) (key *access.Key, ok bool) {
	if s.Person != nil {
		return d.People.Key(s.Person)
	}
	return d.Keys.Recall(s.Key)
}

// signedIn returns the handler of a page for people who have signed in.
func (d *Dashboard) signedIn(page func(*visit) error) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !d.Current() {
			d.problemPage(w, r, http.StatusServiceUnavailable, "This node has not caught up with its cluster")
			return
		}
		s, key, ok := d.session(r)
		switch {
		case !ok && r.Method != http.MethodPost && r.Header.Get("Sec-Fetch-Site") == "cross-site":
			d.fromElsewhere(w, r)
			return
		case !ok && r.Method != http.MethodPost:
			d.signInPage(w, r, http.StatusOK, "")
			return
		case !ok:
			d.signInPage(w, r, http.StatusUnauthorized, "You are no longer signed in. Nothing was changed.")
			return
		}
		v := &visit{d: d, w: w, r: r, key: key, session: s}
		v.notice = v.takeNotice()
		if err := v.checkForm(); err != nil {
			v.fail(err)
			return
		}
		if r.Method == http.MethodPost { // The change may resolve a finding.
			d.badges.forget(s.Token)
		}
		if err := v.once(page); err != nil {
			v.fail(err)
		}
	})
}

// fromElsewhere leads a person who comes from a link on another site through a page of ours.
// Browsers send a SameSite=Strict cookie only from there.
func (d *Dashboard) fromElsewhere(w http.ResponseWriter, r *http.Request) {
	pageHeaders(w.Header())
	w.Header().Set("Refresh", "0; url="+d.BasePath+"/ui/signin?next="+url.QueryEscape(r.URL.RequestURI()))
	w.WriteHeader(http.StatusOK)
}

// askForKey answers GET /ui/signin.
func (d *Dashboard) askForKey(w http.ResponseWriter, r *http.Request) {
	if _, _, ok := d.session(r); ok && d.Current() {
		d.redirect(w, ownPath(r.URL.Query().Get("next")))
		return
	}
	d.signInPage(w, r, http.StatusOK, "")
}

// signIn answers the form with the API key.
func (d *Dashboard) signIn(w http.ResponseWriter, r *http.Request) {
	if site := r.Header.Get("Sec-Fetch-Site"); site != "" && site != "same-origin" && site != "none" {
		d.signInPage(w, r, http.StatusForbidden, "Another site tried to sign you in. Nothing was changed.")
		return
	}
	if err := readForm(w, r); err != nil {
		d.signInPage(w, r, http.StatusBadRequest, "The form could not be read. Please try again.")
		return
	}
	if !d.Current() {
		d.signInPage(w, r, http.StatusServiceUnavailable, "This node has not caught up with its cluster, and accepts no keys. Try again, or use another node.")
		return
	}
	reminder, ok := d.Keys.Remember(clean.APIKey(r.PostForm.Get("key")))
	if !ok {
		d.signInPage(w, r, http.StatusUnauthorized, "This API key is not valid here: it was mistyped, has expired, was deleted, or belongs to another installation.")
		return
	}
	ends := time.Now().Add(sessionLife)
	value, err := d.seal(r.Context(), sessionLabel, session{Key: reminder, Token: rand.Text(), Ends: ends.Unix()})
	if err != nil {
		d.Logger.ErrorContext(r.Context(), "a session was not sealed", "err", err)
		d.signInPage(w, r, http.StatusServiceUnavailable, "Signing in does not work at the moment. Please try again.")
		return
	}
	if key, ok := d.Keys.Recall(reminder); ok {
		d.Logger.InfoContext(r.Context(), "a person signed in to the dashboard", "key", key.ID)
	}
	setSessionCookie(w, d.formScope(r), value, int(sessionLife/time.Second))
	d.redirect(w, ownPath(r.PostForm.Get("next")))
}

func setSessionCookie(w http.ResponseWriter, scope cookieScope, value string, maxAge int) {
	scope.set(w, sessionCookie, value, maxAge, http.SameSiteStrictMode)
}

// ownPath returns the path if it leads to a page of the dashboard, and else that of the first
// one.
func ownPath(next string) string {
	u, err := url.Parse(next)
	if err != nil || u.IsAbs() || u.Host != "" || !strings.HasPrefix(u.Path, "/ui/") || strings.HasPrefix(u.Path, "/ui/sign") || strings.ContainsAny(next, "\\\r\n") {
		return "/ui/"
	}
	return u.RequestURI()
}
