package dashboard

import (
	"bytes"
	"crypto/subtle"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync/atomic"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/operations/display/statustext"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/internal/util/panics"
	"github.com/grantd/grantd/wire"
)

// visit is one request of a person who has signed in.
type visit struct {
	d       *Dashboard
	w       http.ResponseWriter
	r       *http.Request
	key     *access.Key
	session session
	slow    slowPage

	knownStatus *wire.Status      // see [visit.health]
	tenantNames map[string]string // by id, see [visit.loadTenants]
	failures    *failedAttempts   // see [visit.firstFailure]
	omissions   []omission        // see [visit.incomplete]

	subtitle string // stands below the heading, such as the id of what the heading names
	notice   string // says what was done, above the page
	wrong    string // says what was not done, above the page
	// warnings say what is probably wrong in something that was saved, above the page.
	warnings []string
	// faults say what is wrong in the fields of a form, by their names, and code is the status of
	// HTTP for that; 0: nothing is.
	faults map[string]string
	code   int
	// unsaved names the form whose input the page shows in place of the stored values. See [visit.editForm].
	unsaved string
	// basis is that of the question on the page. See [visit.isAsShown].
	basis string
	// upload is the file of a form that has one, see readUpload.
	upload []byte
	// acted is set when a form may have had an effect. result is the page of what the form has made, if that
	// is not the form's own page. See [visit.once].
	acted  *atomic.Bool
	result string
}

// maxForm is the largest form that is read, in bytes: 1,000 accounts with the longest names.
const maxForm = 512 << 10

func readForm(w http.ResponseWriter, r *http.Request) error {
	r.Body = http.MaxBytesReader(w, r.Body, maxForm)
	return r.ParseForm()
}

// problem is an error that people see.
type problem struct {
	status int
	text   string
}

// Error returns the text.
func (p *problem) Error() string { return p.text }

// checkForm reads the form of a request that changes something. The token proves that it comes
// from our own page.
func (v *visit) checkForm() error {
	if v.r.Method != http.MethodPost {
		return nil
	}
	read := func() error { return readForm(v.w, v.r) }
	if isUpload(v.r) {
		read = v.readUpload
	}
	if err := read(); err != nil {
		return &problem{http.StatusBadRequest, "The form is damaged or too large. Nothing was changed."}
	}
	if subtle.ConstantTimeCompare([]byte(v.r.PostForm.Get("token")), []byte(v.session.Token)) != 1 {
		return &problem{http.StatusForbidden, "This form is from an earlier session, or from another site. Nothing was changed: open the form again."}
	}
	return nil
}

// api returns a client of the HTTP API with the scope of the person's key.
func (v *visit) api() *client.Client {
	c, err := client.New("http://grantd", "", client.Options{HTTP: &http.Client{Transport: inProcess{v}}, UserAgent: "grantd-dashboard"})
	if err != nil {
		panic(err) // the address is right
	}
	return c
}

// health returns the findings and the numbers of accounts, for a page that shows them.
func (v *visit) health() (wire.Status, error) {
	st, err := v.readStatus()
	if unknown := statustext.Unknown(st); unknown != "" {
		v.incomplete(omission{Text: "Findings and accounts may be missing, because " + unknown + "."})
	}
	return st, err
}

// readStatus reads the status once for each page.
func (v *visit) readStatus() (wire.Status, error) {
	if v.knownStatus == nil {
		st, err := v.api().Status(v.r.Context())
		if err != nil {
			return st, err
		}
		v.knownStatus = &st
	}
	return *v.knownStatus, nil
}

// caller returns the person's key as it is now.
func (v *visit) caller() (*access.Key, bool) { return v.d.keyOf(v.session) }

// inProcess answers requests of the API without a connection.
type inProcess struct{ v *visit }

// RoundTrip implements http.RoundTripper.
func (t inProcess) RoundTrip(r *http.Request) (res *http.Response, err error) {
	defer func() {
		if v := recover(); v != nil { // the API closes a connection so
			panics.Recovered(v, http.ErrAbortHandler)
			res, err = nil, errors.New("the request was broken off")
		}
	}()
	r = r.Clone(r.Context())
	if r.Body == nil {
		r.Body = http.NoBody
	}
	r.Header.Del("Authorization")
	r.Header.Set("X-Request-Id", t.v.w.Header().Get("X-Request-Id")) // one id in all log lines
	r.Header["X-Forwarded-For"], r.RemoteAddr = t.v.r.Header["X-Forwarded-For"], t.v.r.RemoteAddr
	if t.v.slow.title != "" {
		r.Header.Set("Prefer", "processing")
	}
	answer := &answer{visit: t.v, header: http.Header{}, status: http.StatusOK}
	defer func() { t.v.noteCall(r.Method, answer.status) }()
	t.v.d.API(t.v.caller, answer, r)
	return &http.Response{
		StatusCode: answer.status, Header: answer.header, Body: io.NopCloser(&answer.body), Request: r,
		Proto: "HTTP/1.1", ProtoMajor: 1, ProtoMinor: 1, ContentLength: int64(answer.body.Len()),
	}, nil
}

// answer is an http.ResponseWriter that keeps the answer.
type answer struct {
	visit  *visit // shows the progress that interim answers report
	header http.Header
	status int
	body   bytes.Buffer
}

// Header implements http.ResponseWriter.
func (a *answer) Header() http.Header { return a.header }

// WriteHeader implements http.ResponseWriter.
func (a *answer) WriteHeader(status int) {
	if status != http.StatusProcessing {
		a.status = status
		return
	}
	p := progress{Text: "Searching…"}
	_, _ = fmt.Sscanf(a.header.Get("Progress"), "%d/%d", &p.Done, &p.Total) // without numbers, the bar shows only activity
	a.visit.report(p)
}

// Write implements http.ResponseWriter.
func (a *answer) Write(b []byte) (int, error) { return a.body.Write(b) }

// fail shows the person an error in place of the page.
func (v *visit) fail(err error) {
	status, text := explain(err)
	if status == http.StatusInternalServerError {
		v.d.Logger.ErrorContext(v.r.Context(), "a page of the dashboard failed", "err", err)
	}
	title := map[int]string{http.StatusNotFound: "Not found", http.StatusForbidden: "Not allowed"}[status]
	if title == "" {
		title = "That did not work"
	}
	b := v.d.problemOf(v.r, status, text)
	if status == http.StatusNotFound && v.r.PostForm.Has(basisField) {
		b.Text, b.Input = "Nothing was changed, because this has been deleted since you opened the form.", v.changedInput()
		if above := v.above(v.menu()); above != nil {
			b.Next = &menuItem{Name: "Back to " + above.Name, Path: above.Path}
		}
	}
	v.render(status, "problem", title, b)
}

// explain returns the status and the message for an error.
func explain(err error) (status int, text string) {
	if p, ok := errors.AsType[*problem](err); ok {
		return p.status, p.text
	}
	if e, ok := errors.AsType[*client.Error](err); ok {
		return e.Status, refusalMessage(e)
	}
	return http.StatusInternalServerError, "The server failed. Its log tells more under the id in the header X-Request-Id."
}

// can reports whether the person's key has a permission.
func (v *visit) can(permission string) bool { return v.key.Can(permission) }

// operates reports whether the key may see what concerns all tenants.
func (v *visit) operates() bool { return v.can(wire.PermAdmin) && v.key.EveryTenant() }

// value returns a parameter of the address without blanks around it.
func (v *visit) value(name string) string { return clean.Text(v.r.URL.Query().Get(name)) }
