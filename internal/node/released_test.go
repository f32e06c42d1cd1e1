package node_test

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"path"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/tink-crypto/tink-go/v2/aead/subtle"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/envelope"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/storage/storagetest"
	"github.com/grantd/grantd/tests/released/golden"
	"github.com/grantd/grantd/wire"
)

// TestReleasedForms completes the links, installs and exchanges that were open when a released node was killed. The
// virtual clock goes on from that moment, so none of them has expired.
func TestReleasedForms(t *testing.T) {
	t.Parallel()
	var written []byte
	if os.Getenv(golden.Env) != "" {
		synctest.Test(t, func(t *testing.T) { written = newUpgradeRig(t, nil).leaveOpen() })
	}
	released := golden.Written(t, "open consents", func() []byte { return written })
	if len(released) == 0 {
		t.Fatal("no released version has left consents open")
	}
	for version, data := range released {
		t.Run(version, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { newUpgradeRig(t, data).complete() })
		})
	}
}

// openConsents is all that outlasts an upgrade.
type openConsents struct {
	At   time.Time
	Disk []byte // a zip archive
	// Cookies are those of each person's browser. Next has the address, code or id with which each goes on.
	Cookies map[string][]*http.Cookie
	Next    map[string]string
}

// upgradeRig is one node, and a provider that keeps only the latest consent. A code and its tokens begin with a person's
// name, which is also the id of their account.
type upgradeRig struct {
	application
	openConsents
	isUpgraded bool
	codesSent  atomic.Int64
}

func newUpgradeRig(t *testing.T, released []byte) *upgradeRig {
	r := &upgradeRig{isUpgraded: released != nil, openConsents: openConsents{Cookies: map[string][]*http.Cookie{}, Next: map[string]string{}}}
	key, err := subtle.NewAESGCM(make([]byte, 32))
	r.application = application{t, nodetest.New(t, nodetest.Options{
		Expect: 1, Shards: 1, Providers: handlerTransport{r}, KEK: func() *envelope.KEK { return envelope.NewKEK(key, "test") },
	})}
	r.must(err)
	if r.isUpgraded {
		r.must(json.Unmarshal(released, &r.openConsents))
		time.Sleep(time.Until(r.At) + 10*time.Second)
		r.c.PutBack("n1", r.unpackDisk())
	}
	r.must(r.c.Open(within(t, time.Minute), r.c.Config("n1", true)))
	r.c.Settle()
	return r
}

func (r *upgradeRig) leaveOpen() []byte {
	ctx, api := r.t.Context(), r.api("n1", backendKey)
	r.must(r.c.Core("n1").Registry.Keys.EnsureAdmin(ctx, model.NewSecret(backendKey), wire.Permissions()))
	spec := wire.NewIntegration{
		Provider: wire.ProviderCustom, ClientID: "app", ClientSecret: "secret", ReturnOrigins: []string{"https://app.test"}, InstallReturnURL: "https://app.test/installed",
	}
	r.must(json.Unmarshal([]byte(`{"authorization_url":"https://market.test/authorize","token_url":"https://market.test/token",
		"device_authorization_url":"https://market.test/device","userinfo_url":"https://market.test/me","userinfo_subject_field":"id",
		"token_cap":1,"marketplace_starts":["redirect"]}`), &spec.Settings))
	_, err := api.PutIntegration(ctx, "market", spec)
	r.must(err)
	for _, person := range []string{"reconnecting", "reinstalled", "moved", "exchanged", "interrupted"} {
		r.must(r.exchange(person, "first"))
	}

	r.Next["unopened"] = r.link("acme", "unopened", wire.NewLink{})
	r.Next["consenting"] = r.browse("consenting", http.MethodPost, r.link("acme", "consenting", wire.NewLink{})).String()
	for _, person := range []string{"unconfirmed", "reconnecting"} {
		atProvider := r.browse(person, http.MethodPost, r.link("acme", person, wire.NewLink{ConfirmURL: "https://app.test/confirm"}))
		r.Next[person] = r.agree(person, atProvider.String()).Get("code")
	}
	r.Next["installing"] = r.browse("installing", http.MethodGet, marketCallback).String()
	for _, person := range []string{"unclaimed", "claiming", "reinstalled", "moved"} {
		r.Next[person] = r.agree(person, r.browse(person, http.MethodGet, marketCallback).String()).Get("install")
	}
	r.Next["claiming"] = r.claim("acme", "claiming", r.Next["claiming"]).Query().Get("code")
	device, err := api.CreateDevice(ctx, wire.NewDevice{Integration: "market", Tenant: "acme", Account: "device"})
	r.must(err)
	r.Next["device"] = device.ID
	go func() { _ = r.exchange("interrupted", "unanswered") }()
	time.Sleep(time.Second)

	r.At, r.Disk = time.Now(), r.packDisk()
	data, err := json.Marshal(r.openConsents)
	r.must(err)
	time.Sleep(time.Minute) // The exchange ends.
	return data
}

func (r *upgradeRig) complete() {
	r.agree("unopened", r.browse("unopened", http.MethodPost, r.Next["unopened"]).String())
	r.agree("consenting", r.Next["consenting"])
	r.Next["installing"] = r.agree("installing", r.Next["installing"]).Get("install")
	for _, person := range []string{"unconfirmed", "reconnecting", "claiming"} {
		r.confirmFor("acme", r.Next[person])
	}
	for _, person := range []string{"installing", "unclaimed", "reinstalled"} {
		r.confirmFor("acme", r.claim("acme", person, r.Next[person]).Query().Get("code"))
	}
	r.confirmFor("globex", r.agree("moved", r.claim("globex", "moved", r.Next["moved"]).String()).Get("code")) // Another tenant must consent.
	time.Sleep(2 * time.Minute)                                                                                // The device code is polled, and the interrupted exchange no longer holds its account.

	sent := r.codesSent.Load()
	r.must(r.exchange("exchanged", "first"))
	if err := r.exchange("interrupted", "unanswered"); client.CodeOf(err) != wire.CodeExchangeFailed || r.codesSent.Load() != sent {
		r.t.Errorf("repeated exchanges have sent %d codes again, and the interrupted one returns %v", r.codesSent.Load()-sent, err)
	}
	r.must(r.exchange("interrupted", "consent"))

	want := map[string]string{"acme/exchanged": "exchanged.first", "globex/moved": "moved.consent", "acme/moved": ""}
	for person := range strings.FieldsSeq("unopened consenting unconfirmed reconnecting device installing unclaimed claiming reinstalled interrupted") {
		want["acme/"+person] = person + ".consent"
	}
	for account, token := range want {
		if got, err := r.api("n1", backendKey).Token(r.t.Context(), account, 0); got.AccessToken.Reveal() != token {
			r.t.Errorf("%s has the token %q, want %q: %v", account, got.AccessToken.Reveal(), token, err)
		}
	}
}

// ServeHTTP is the provider.
func (r *upgradeRig) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	code := req.FormValue("code") + req.FormValue("device_code")
	switch {
	case req.URL.Path == "/me":
		person, _, _ := strings.Cut(strings.TrimPrefix(req.Header.Get("Authorization"), "Bearer "), ".")
		_, _ = fmt.Fprintf(w, `{"id":%q}`, person)
	case req.URL.Path == "/device":
		_, _ = io.WriteString(w, `{"device_code":"device.consent","user_code":"ABCD","verification_uri":"https://market.test/activate","expires_in":600}`)
	case code == "device.consent" && !r.isUpgraded:
		http.Error(w, `{"error":"authorization_pending"}`, http.StatusBadRequest)
	case code == "interrupted.unanswered" && !r.isUpgraded:
		<-req.Context().Done()
	case code == "":
		http.Error(w, `{"error":"unavailable"}`, http.StatusServiceUnavailable)
	default:
		r.codesSent.Add(1)
		_, _ = fmt.Fprintf(w, `{"access_token":%q,"refresh_token":"refresh.%s","token_type":"Bearer","expires_in":3600}`, code, code)
	}
}

func (r *upgradeRig) exchange(person, consent string) error {
	e := wire.Exchange{Integration: "market", Code: wire.Secret(person + "." + consent)}
	_, err := r.api("n1", backendKey).Exchange(r.t.Context(), "acme/"+person, e)
	return err
}

func (r *upgradeRig) link(tenant, person string, n wire.NewLink) string {
	n.Integration, n.Tenant, n.Account = "market", tenant, person
	made, err := r.api("n1", backendKey).CreateLink(r.t.Context(), n)
	r.must(err)
	return made.URL.Reveal()
}

// claim follows a link that claims an install.
func (r *upgradeRig) claim(tenant, person, install string) *url.URL {
	link := r.link(tenant, person, wire.NewLink{Install: install, ConfirmURL: "https://app.test/confirm"})
	return r.browse(person, http.MethodPost, link)
}

func (r *upgradeRig) confirmFor(tenant, code string) {
	r.t.Helper()
	_, err := r.api("n1", backendKey).ConfirmLink(r.t.Context(), wire.LinkConfirmation{Code: wire.Secret(code), Tenant: tenant})
	r.must(err)
}

// agree answers an authorization request, and returns the query with which the person arrives at the application.
func (r *upgradeRig) agree(person, request string) url.Values {
	asked, err := url.Parse(request)
	r.must(err)
	back := url.Values{"state": {asked.Query().Get("state")}, "code": {person + ".consent"}}
	return r.browse(person, http.MethodGet, asked.Query().Get("redirect_uri")+"?"+back.Encode()).Query()
}

// browse follows redirects within grantd, and returns the address at which the person ends.
func (r *upgradeRig) browse(person, method, address string) *url.URL {
	jar, err := cookiejar.New(nil)
	r.must(err)
	req, err := http.NewRequestWithContext(r.t.Context(), method, address, http.NoBody)
	r.must(err)
	req.Header = http.Header{"Accept": {"text/html"}, "Content-Type": {"application/x-www-form-urlencoded"}}
	jar.SetCookies(req.URL, r.Cookies[person])
	endsAt := req.URL
	browser := http.Client{Transport: r.http("n1").Transport, Jar: jar, CheckRedirect: func(next *http.Request, _ []*http.Request) error {
		if endsAt = next.URL; endsAt.Host != req.URL.Host {
			return http.ErrUseLastResponse
		}
		r.Cookies[person] = append(r.Cookies[person], next.Response.Cookies()...)
		return nil
	}}
	res, err := browser.Do(req)
	r.must(err)
	r.must(res.Body.Close())
	r.Cookies[person] = append(r.Cookies[person], res.Cookies()...)
	return endsAt
}

func (r *upgradeRig) packDisk() []byte {
	var packed bytes.Buffer
	archive, disk := zip.NewWriter(&packed), r.c.CopyDisk("n1").FS()
	for names := []string{"store"}; len(names) > 0; names = names[1:] {
		info, err := disk.Stat(names[0])
		r.must(err)
		if info.IsDir() {
			children, err := disk.List(names[0])
			r.must(err)
			for _, child := range children {
				names = append(names, path.Join(names[0], child))
			}
			continue
		}
		from, err := disk.Open(names[0])
		r.must(err)
		to, err := archive.Create(names[0])
		r.must(err)
		_, err = io.Copy(to, from)
		r.must(err)
		r.must(from.Close())
	}
	r.must(archive.Close())
	return packed.Bytes()
}

func (r *upgradeRig) unpackDisk() *storagetest.Disk {
	archive, err := zip.NewReader(bytes.NewReader(r.Disk), int64(len(r.Disk)))
	r.must(err)
	disk := storagetest.NewDisk()
	for _, file := range archive.File {
		r.must(disk.FS().MkdirAll(path.Dir(file.Name), 0o700))
		from, err := file.Open()
		r.must(err)
		content, err := io.ReadAll(from)
		r.must(err)
		to, err := disk.FS().Create(file.Name, vfs.WriteCategoryUnspecified)
		r.must(err)
		_, err = to.Write(content)
		r.must(err)
		r.must(to.Close())
	}
	return disk
}
