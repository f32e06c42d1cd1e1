package apitest

import (
	"context"
	"net/url"
	"sync"
	"time"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/connect/install"
	"github.com/grantd/grantd/internal/model"
)

// FakeConnect has prepared answers, and remembers its calls.
type FakeConnect struct {
	mu      sync.Mutex // of created, because the dashboard makes many links at once
	Public  string
	View    connect.View
	Result  connect.Result
	Install install.Result // zero: a redirect to the provider
	Err     error
	Created []connect.NewLink
	Open    []connect.Link // in order of their ids
	Looked  int
	// Browser and told are the arguments of the last start. params are those of the last
	// callback.
	Browser string
	Told    map[string]string
	Params  url.Values
	At      string
	Started int
	Chosen  []int
	Refusal *connect.Refusal // of entered values
	Device  connect.Device   // the last one that was begun
}

const LinkMark = "bWFya21hcmttYXJrbWFya21hcmttYXJrbWFya21hcms"

// Create implements httpapi.Connect.
func (f *FakeConnect) Create(_ context.Context, n connect.NewLink) (connect.Created, error) {
	if f.Err != nil {
		return connect.Created{}, f.Err
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	f.Created = append(f.Created, n)
	return connect.Created{URL: model.NewSecret(f.Public + "/connect/" + Canary), ExpiresAt: time.Now().Add(time.Minute)}, nil
}

// Appearance implements httpapi.Connect.
func (f *FakeConnect) Appearance(string) connect.Appearance { return connect.Appearance{} }

// Look implements httpapi.Connect.
func (f *FakeConnect) Look(context.Context, string) (connect.View, error) {
	f.Looked++
	return f.View, f.Err
}

// LookApproval implements httpapi.Connect.
func (f *FakeConnect) LookApproval(string) (connect.View, error) { return f.View, f.Err }

// StartApproval implements httpapi.Connect.
func (f *FakeConnect) StartApproval(context.Context, string) (string, error) {
	return "https://provider.example/approve", f.Err
}

// Start implements httpapi.Connect.
func (f *FakeConnect) Start(_ context.Context, _, browser string, told map[string]string) (connect.Started, error) {
	f.Started++
	f.Browser, f.Told = browser, told
	if f.View.Inputs != nil {
		return connect.Started{}, connect.ErrEnter
	}
	if len(f.View.Missing) > 0 && told[f.View.Missing[0].Name] == "" {
		return connect.Started{}, &connect.MissingVariables{Names: []string{f.View.Missing[0].Name}}
	}
	return connect.Started{URL: "https://idp.example/auth?state=x", Browser: model.NewSecret(LinkMark)}, f.Err
}

// Enter implements httpapi.Connect.
func (f *FakeConnect) Enter(_ context.Context, _ string, form connect.Form) (connect.Result, error) {
	f.Told = form.Values
	if f.Refusal != nil {
		return connect.Result{}, f.Refusal
	}
	return f.Result, f.Err
}

// Finish implements httpapi.Connect.
func (f *FakeConnect) Finish(_ context.Context, integration string, params url.Values, browser string) connect.Result {
	f.At, f.Params, f.Browser = integration, params, browser
	return f.Result
}

// CreateDevice implements httpapi.Connect.
func (f *FakeConnect) CreateDevice(_ context.Context, n connect.NewLink) (connect.Device, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.Created = append(f.Created, n)
	f.Device = connect.Device{
		ID: LinkMark, Ref: n.Ref, User: n.User, Integration: n.Integration, ExpiresAt: time.Now().Add(time.Minute), Interval: 5 * time.Second, Status: connect.DevicePending,
	}
	told := f.Device
	told.UserCode, told.VerificationURI, told.VerificationURIComplete = model.NewSecret(Canary), "https://idp.example/activate", model.NewSecret("https://idp.example/activate?c="+Canary)
	return told, f.Err
}

// LookDevice implements httpapi.Connect.
func (f *FakeConnect) LookDevice(id string) (connect.Device, error) {
	if id != f.Device.ID || id == "" {
		return connect.Device{}, connect.ErrNoLink
	}
	return f.Device, f.Err
}

// Confirm implements httpapi.Connect. It knows the code "c1", of a link for the account acme/gh.
func (f *FakeConnect) Confirm(_ context.Context, by connect.Confirmation) (connect.Confirmed, error) {
	a := model.AccountView{Account: model.Account{Ref: model.Ref{Tenant: "acme", ID: "gh"}, User: by.User, Kind: model.KindOAuth2, Integration: "github", Provider: "github", State: model.StateActive}}
	if by.Code.Reveal() != "c1" || !by.Sees(&a) {
		return connect.Confirmed{}, model.ErrNotFound
	}
	return connect.Confirmed{Account: a}, nil
}

// ConfirmOnPage implements httpapi.Connect. It knows the same code as Confirm.
func (f *FakeConnect) ConfirmOnPage(ctx context.Context, by connect.Confirmation) (connect.Status, string, error) {
	done, err := f.Confirm(ctx, by)
	return connect.Status{Status: "success", Account: done.Account.Ref}, f.Public + "/connect/" + connect.ClosingPage, err
}

// Revisit implements httpapi.Connect. No browser has made an attempt.
func (f *FakeConnect) Revisit(context.Context, string, string) (connect.Result, error) {
	return connect.Result{Outcome: connect.OutcomeUsed}, nil
}

// PublicURL implements httpapi.Connect.
func (f *FakeConnect) PublicURL() string { return f.Public }

// Links implements httpapi.Connect.
func (f *FakeConnect) Links(after string, limit int, match func(*connect.Link) bool) (all []connect.Link, _ error) {
	for _, l := range f.Open {
		if l.ID > after && len(all) < limit && match(&l) {
			all = append(all, l)
		}
	}
	return all, f.Err
}

// Attempts implements httpapi.Connect. Nobody has come back from the provider with any of the open links.
func (f *FakeConnect) Attempts(tenant string, match func(*connect.Link) bool) (all []connect.Attempt, _ error) {
	for _, l := range f.Open {
		if l.Ref.Tenant == tenant && match(&l) {
			all = append(all, connect.Attempt{Link: l, Progress: connect.Progress{Stage: connect.StageAtProvider, At: time.Now()}})
		}
	}
	return all, f.Err
}

// Cancel implements httpapi.Connect.
func (f *FakeConnect) Cancel(_ context.Context, id string, may func(*connect.Link) bool) error {
	for _, l := range f.Open {
		if l.ID == id && may(&l) {
			return f.Err
		}
	}
	return connect.ErrNoLink
}

// Status implements httpapi.Connect.
func (f *FakeConnect) Status(ctx context.Context, id string) (connect.Status, error) {
	for _, l := range f.Open {
		if l.ID == id {
			return connect.Status{Link: l, Status: "pending", Account: l.Ref}, f.Err
		}
	}
	return connect.Status{}, connect.ErrNoLink
}

// Choose implements httpapi.Connect.
func (f *FakeConnect) Choose(_ context.Context, _, browser string, numbers ...int) (connect.Result, error) {
	f.Browser, f.Chosen = browser, numbers
	return f.Result, f.Err
}

// LinksWithin implements httpapi.Connect.
func (f *FakeConnect) LinksWithin(tenant, after string, limit int, match func(*connect.Link) bool) ([]connect.Link, error) {
	return f.Links(after, limit, func(l *connect.Link) bool { return l.Ref.Tenant == tenant && match(l) })
}
