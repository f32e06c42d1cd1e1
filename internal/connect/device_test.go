package connect

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// devices is a provider of device authorizations with prepared answers.
type devices struct {
	life time.Duration

	mu      sync.Mutex
	begun   int
	refuse  error    // of the next authorizations
	answers []string // to the polls, in order, as error codes; "yes" stands for tokens. The last one is repeated
	polled  []time.Time
	hold    time.Duration // how long a poll takes
	asking  int           // polls under way
	crowd   int           // the most polls at once with one code
}

// AuthorizeDevice implements Provider.
func (p *protocol) AuthorizeDevice(_ context.Context, a model.AuthorizationRequest) (model.DeviceAuthorization, error) {
	d := &p.devices
	d.mu.Lock()
	defer d.mu.Unlock()
	p.asked = append(p.asked, a)
	d.begun++
	return model.DeviceAuthorization{
		DeviceCode: model.NewSecret(fmt.Sprintf("the-device-code-%d", d.begun)), UserCode: "WDJB-MJHT",
		VerificationURI: issuerURL + "/activate", ExpiresIn: d.life, Interval: 5 * time.Second,
	}, d.refuse
}

// PollDevice implements Provider.
func (p *protocol) PollDevice(ctx context.Context, _ model.AuthorizationRequest, code model.Secret) (model.Grant, error) {
	d := &p.devices
	if !strings.HasPrefix(code.Reveal(), "the-device-code-") {
		return model.Grant{}, errAny
	}
	d.mu.Lock()
	d.asking++
	d.crowd = max(d.crowd, d.asking)
	d.polled = append(d.polled, time.Now())
	answer := "authorization_pending"
	if len(d.answers) > 0 {
		answer = d.answers[0]
	}
	if len(d.answers) > 1 {
		d.answers = d.answers[1:]
	}
	d.mu.Unlock()
	defer func() {
		d.mu.Lock()
		defer d.mu.Unlock()
		d.asking--
	}()
	select {
	case <-time.After(d.hold):
	case <-ctx.Done():
		return model.Grant{}, &model.Failure{Class: model.Ambiguous, Code: "timeout", Sent: true}
	}
	if answer == "yes" {
		return model.Grant{AccessToken: model.NewSecret("a"), RefreshToken: model.NewSecret("r"), ExpiresIn: time.Hour, Subject: model.Subject{Issuer: issuerURL, User: p.user}}, nil
	}
	return model.Grant{}, failureOf(answer)
}

// failureOf returns the protocol's error for a refusal.
func failureOf(code string) *model.Failure {
	classes := map[string]model.Class{
		model.DevicePending: model.Transient, model.DeviceSlowDown: model.Transient, "http_503": model.Transient,
		model.DeviceDenied: model.Terminal, model.DeviceExpired: model.Terminal, "invalid_grant": model.Terminal,
		"unauthorized_client": model.Misconfigured, "html_answer": model.Unrecognised, "timeout": model.Ambiguous,
	}
	return &model.Failure{Class: classes[code], Code: code, Sent: true}
}

// gaps returns the seconds between the polls. The first gap begins at since.
func (d *devices) gaps(since time.Time) (all []int) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, at := range d.polled {
		all = append(all, int(at.Sub(since)/time.Second))
		since = at
	}
	return all
}

// polls lets a node lead and poll until stop is called.
func (r *rig) polls(c *Connect) (lead *atomic.Bool, stop func()) {
	lead = &atomic.Bool{}
	lead.Store(true)
	ctx, cancel := context.WithCancel(r.t.Context())
	done := make(chan struct{})
	go func() {
		defer close(done)
		c.Poll(ctx, lead.Load)
	}()
	return lead, func() { cancel(); <-done }
}

func (r *rig) device(n NewLink) Device {
	r.t.Helper()
	if n.Ref == (model.Ref{}) {
		n.Ref = crm
	}
	n.Integration = "demo"
	d, err := r.CreateDevice(r.t.Context(), n)
	if err != nil {
		r.t.Fatal(err)
	}
	return d
}

// passed lets time pass, and waits for all work that is due.
func passed(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

func (r *rig) wantDevice(id string, status DeviceStatus, reason string) {
	r.t.Helper()
	if d, err := r.LookDevice(id); err != nil || d.Status != status || d.Reason != reason {
		r.t.Errorf("the device authorization is %s %q, %v; want %s %q", d.Status, d.Reason, err, status, reason)
	}
}

func TestPersonOnAnotherDeviceGetsAnAccount(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		_, stop := r.polls(r.Connect)
		defer stop()
		passed(leaderPause + scanEvery)
		r.protocol.devices.answers = []string{"authorization_pending", "slow_down", "authorization_pending", "yes"}
		begun := time.Now()
		d := r.device(NewLink{Scopes: []string{"email"}})
		if d.UserCode.Reveal() != "WDJB-MJHT" || d.VerificationURI != issuerURL+"/activate" || d.Status != DevicePending || !d.ExpiresAt.Equal(begun.Add(minutes(10))) {
			t.Errorf("%+v", d)
		}
		err := r.kv.Scan("", func(key string, value []byte, _ uint64) error {
			if strings.Contains(string(value), "the-device-code") || strings.Contains(string(value), "WDJB") {
				t.Errorf("%s holds a code", key)
			}
			return nil
		})
		if err != nil {
			t.Error(err)
		}
		passed(time.Minute)
		// The authorization was found after up to two seconds. slow_down adds five seconds
		// for the rest.
		got := r.protocol.devices.gaps(begun)
		if len(got) != 4 || got[0] < 5 || got[0] > 7 || !slices.Equal(got[1:], []int{5, 10, 10}) {
			t.Errorf("polled after %v seconds", got)
		}
		r.wantDevice(d.ID, DeviceSuccess, "")
		if a := r.accounts.all[crm]; a.State != model.StateActive || !slices.Equal(a.Scopes.Requested, []string{"email"}) || len(a.Grant.Subject) != 32 {
			t.Errorf("account %+v", a)
		}
		if in := r.accounts.got[0]; model.RefreshTokenOf(in.Credential).IsZero() || in.ExpiresAt.IsZero() || !in.Reauthorise {
			t.Errorf("imported %+v", in)
		}
		r.wantEvents()
	})
}

func TestDeviceAuthorizationEndsOnceWithThePersonsDecision(t *testing.T) {
	for _, tc := range []struct {
		answer string
		after  time.Duration
		status DeviceStatus
		reason string
		event  string
	}{
		{"access_denied", minutes(1), DeviceDenied, "access_denied", "link:denied access_denied"},
		{"expired_token", minutes(1), DeviceExpired, "expired_token", "link:expired expired_token"},
		{"authorization_pending", minutes(11), DeviceExpired, "expired_token", "link:expired expired_token"},
		{"http_503", minutes(11), DeviceExpired, "expired_token", "link:expired expired_token"},
		{"unauthorized_client", minutes(1), DeviceFailed, "unauthorized_client", "link:failed unauthorized_client"},
		{"invalid_grant", minutes(1), DeviceFailed, "invalid_grant", "link:failed invalid_grant"},
	} {
		t.Run(tc.answer, func(t *testing.T) {
			bubble(t, func(t *testing.T, r *rig) {
				_, stop := r.polls(r.Connect)
				defer stop()
				r.protocol.devices.answers = []string{tc.answer}
				d := r.device(NewLink{})
				passed(tc.after)
				r.wantDevice(d.ID, tc.status, tc.reason)
				asked := len(r.protocol.devices.gaps(time.Now()))
				passed(keepDevice + minutes(5))
				if more := len(r.protocol.devices.gaps(time.Now())) - asked; more > 0 {
					t.Errorf("asked %d times more after the end", more)
				}
				r.wantEvents(tc.event)
				if n, err := r.links.RemoveExpired(t.Context(), time.Now()); n != 1 || err != nil {
					t.Errorf("swept %d, %v", n, err)
				}
				if _, err := r.LookDevice(d.ID); !errors.Is(err, ErrNoLink) {
					t.Errorf("after it was swept: %v", err)
				}
			})
		})
	}
}

// The next write finds an event whose write had an unknown outcome, so that the event is
// sent once.
func TestEndOfADeviceAuthorizationCausesOneEvent(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		_, stop := r.polls(r.Connect)
		defer stop()
		lost := 0
		r.kv.after = func(value string) error {
			if strings.Contains(value, `"step":"denied"`) && lost == 0 {
				lost++
				return model.ErrUnknownOutcome
			}
			return nil
		}
		r.protocol.devices.answers = []string{"access_denied"}
		r.device(NewLink{})
		passed(minutes(1))
		if lost != 1 {
			t.Fatal("no answer was lost")
		}
		r.wantEvents("link:denied access_denied")
	})
}

func TestAnotherIdentityOnTheDeviceIsRefused(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		_, stop := r.polls(r.Connect)
		defer stop()
		r.protocol.devices.answers = []string{"yes"}
		r.device(NewLink{})
		passed(minutes(1))
		r.protocol.user = "eve"
		second := r.device(NewLink{})
		passed(minutes(1))
		r.wantDevice(second.ID, DeviceFailed, "other_identity")
		third := r.device(NewLink{AllowOtherIdentity: true})
		passed(minutes(1))
		r.wantDevice(third.ID, DeviceSuccess, "")
		r.wantEvents("link:failed other_identity")
	})
}

// The polling node fails, or loses its leadership during a poll. The next node continues at
// the slower pace that the provider wants, and never polls at the same time.
func TestAnotherNodeContinuesADeviceAuthorization(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		first, stopFirst := r.polls(r.Connect)
		defer stopFirst()
		second, stopSecond := r.polls(r.nodeOf(r.sealer))
		defer stopSecond()
		second.Store(false)
		d := &r.protocol.devices
		d.hold, d.answers = 4*time.Second, []string{"slow_down", "authorization_pending"}
		made := r.device(NewLink{})
		for asking := 0; asking == 0 || len(d.gaps(time.Now())) < 2; { // until the second poll of the first node
			passed(time.Second)
			d.mu.Lock()
			asking = d.asking
			d.mu.Unlock()
		}
		first.Store(false)
		second.Store(true)
		lost := time.Now()
		passed(minutes(1))
		d.mu.Lock()
		d.answers = []string{"yes"}
		next := d.polled[2].Sub(lost)
		pace := d.polled[4].Sub(d.polled[3])
		d.mu.Unlock()
		if next < leaderPause || next > leaderPause+2*scanEvery+5*time.Second {
			t.Errorf("the second node asked %v after the first one lost its leadership", next)
		}
		if pace != 14*time.Second { // ten seconds between answer and poll
			t.Errorf("the second node asks every %v", pace)
		}
		passed(minutes(1))
		if d.crowd != 1 {
			t.Errorf("%d nodes asked at once", d.crowd)
		}
		r.wantDevice(made.ID, DeviceSuccess, "")
		r.wantEvents()
	})
}

// A node stored the account and failed before it recorded that. The provider tells the next
// node that the code is used, which must not count as a failure.
func TestStoredAccountMeansSuccessAfterAFailedNode(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		_, stop := r.polls(r.Connect)
		defer stop()
		r.protocol.devices.answers = []string{"invalid_grant"}
		d := r.device(NewLink{})
		r.accounts.mu.Lock()
		r.accounts.all[crm] = model.AccountView{Account: model.Account{Ref: crm, Kind: model.KindOAuth2, Integration: "demo", State: model.StateActive}}
		r.accounts.mu.Unlock()
		passed(minutes(1))
		r.wantDevice(d.ID, DeviceSuccess, "")
		again := r.device(NewLink{}) // of an account that was active before
		passed(minutes(1))
		r.wantDevice(again.ID, DeviceFailed, "invalid_grant")
		r.wantEvents("link:failed invalid_grant")
	})
}

func TestMeaningOfPollAnswers(t *testing.T) {
	const i = 5 * time.Second
	patient := failureOf("http_503")
	patient.RetryAfter = time.Minute
	explained := &model.Failure{Class: model.Terminal, Code: "invalid_request", Message: "two resources"}
	for name, tc := range map[string]struct {
		err      error
		failures int
		want     pollResult
	}{
		"tokens":               {nil, 3, pollResult{stepDone, "", "", i, i, 0}},
		"not yet":              {failureOf("authorization_pending"), 3, pollResult{"", "", "", i, i, 0}},
		"too fast":             {failureOf("slow_down"), 0, pollResult{"", "", "", 2 * i, 2 * i, 0}},
		"no answer":            {failureOf("timeout"), 0, pollResult{"", "", "", i, 2 * i, 1}},
		"no answer, again":     {failureOf("timeout"), 2, pollResult{"", "", "", i, 8 * i, 3}},
		"no answer for long":   {failureOf("timeout"), 90, pollResult{"", "", "", i, 32 * i, 91}},
		"later, please":        {patient, 0, pollResult{"", "", "", i, time.Minute, 1}},
		"a proxy's page":       {failureOf("html_answer"), 0, pollResult{"", "", "", i, 2 * i, 1}},
		"pages only":           {failureOf("html_answer"), maxUnexpected - 1, pollResult{stepFailed, "html_answer", "", i, i, 0}},
		"the integration went": {model.ErrNotFound, 0, pollResult{stepFailed, "no_integration", "", i, i, 0}},
		"refused for good":     {explained, 0, pollResult{stepFailed, "invalid_request", "two resources", i, i, 0}},
		"a store's fault":      {errAny, 0, pollResult{"", "", "", i, 2 * i, 1}},
	} {
		if got := judgePoll(tc.err, i, tc.failures); got != tc.want {
			t.Errorf("%s: %+v, want %+v", name, got, tc.want)
		}
	}
}

func TestDeviceAuthorizationsAreLimited(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		r.device(NewLink{Ref: model.Ref{Tenant: "globex", ID: "crm"}})
		for i := range MaxTenantDevices {
			r.device(NewLink{Ref: model.Ref{Tenant: "acme", ID: fmt.Sprint(i)}})
		}
		_, err := r.CreateDevice(t.Context(), NewLink{Ref: crm, Integration: "demo"})
		if !errors.Is(err, model.ErrOverloaded) || strings.Contains(err.Error(), fmt.Sprint(MaxTenantDevices+1)) {
			t.Errorf("one more: %v; how many wait in all is not a tenant's business", err)
		}
		if asked := r.protocol.devices.begun; asked != MaxTenantDevices+1 {
			t.Errorf("the provider was asked %d times", asked)
		}
		r.device(NewLink{Ref: model.Ref{Tenant: "other", ID: "crm"}})
	})
}

func TestInvalidDeviceAuthorizationsChangeNothing(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		no := r.integrations["demo"]
		no.ID, no.Entry.Issuer, no.Entry.DeviceAuthorizationURL = "no", "", ""
		r.integrations["no"] = no
		shops := r.integrations["demo"]
		shops.ID, shops.Entry.TokenURL = "shops", "https://{shop}.example.com/token"
		shops.Entry.URLVariables = map[string]string{"shop": ""}
		r.integrations["shops"] = shops
		sent := func(class model.Class) error { return &model.Failure{Class: class, Code: "x", Sent: true} }
		for name, tc := range map[string]struct {
			integration string
			refuse      error
			want        error
		}{
			"no end point":             {"no", nil, model.ErrInvalid},
			"nobody to ask for a part": {"shops", nil, model.ErrInvalid},
			"no integration":           {"nobody", nil, model.ErrNotFound},
			"provider away":            {"demo", sent(model.Transient), model.ErrProviderUnavailable},
			"client refused":           {"demo", sent(model.Misconfigured), model.ErrMisconfigured},
			"scopes refused":           {"demo", sent(model.Unrecognised), model.ErrInvalid},
		} {
			r.protocol.devices.refuse = tc.refuse
			if _, err := r.CreateDevice(t.Context(), NewLink{Ref: crm, Integration: tc.integration}); !errors.Is(err, tc.want) {
				t.Errorf("%s: %v, want %v", name, err, tc.want)
			}
		}
		if n := r.count(); n != 0 {
			t.Errorf("%d records are stored", n)
		}
	})
}
