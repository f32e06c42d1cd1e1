package connect

import (
	"errors"
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// attempts describes the attempts of the tenant acme, the newest first.
func (r *rig) attempts() (all []string) {
	r.t.Helper()
	found, err := r.Attempts(crm.Tenant, func(*Link) bool { return true })
	if err != nil {
		r.t.Fatal(err)
	}
	for _, a := range found {
		line := string(a.Stage)
		for _, f := range a.Failures {
			line += strings.TrimSuffix(" "+f.Reason+":"+f.Message, ":")
		}
		all = append(all, strings.TrimSuffix(line+" / "+a.Ended, " / "))
	}
	return all
}

func (r *rig) wantAttempts(want ...string) {
	r.t.Helper()
	if got := r.attempts(); strings.Join(got, "\n") != strings.Join(want, "\n") {
		r.t.Errorf("attempts %q, want %q", got, want)
	}
}

// failAtProvider follows a link, and returns with an error.
func (r *rig) failAtProvider(link, code, description string) Result {
	started := r.start(link)
	answer := url.Values{"state": {r.lastState()}, "iss": {issuerURL}, "error": {code}, "error_description": {description}}
	return r.Finish(r.t.Context(), "", answer, started.Browser.Reveal())
}

func (r *rig) succeed(link string) {
	started := r.start(link)
	r.Finish(r.t.Context(), "", r.consent(started), started.Browser.Reveal())
}

func (r *rig) sweepAfter(d time.Duration) {
	r.t.Helper()
	time.Sleep(d)
	if _, err := r.links.RemoveExpired(r.t.Context(), time.Now()); err != nil {
		r.t.Fatal(err)
	}
}

func TestAnAttemptSaysHowFarItGotAndWhyItFailed(t *testing.T) {
	for name, c := range map[string]struct {
		link       NewLink
		do         func(r *rig, link string)
		now, later string // later: after the link has gone; empty: nothing is left
	}{
		"unused":    {do: func(*rig, string) {}, now: "created"},
		"connected": {do: (*rig).succeed, now: "connected"},
		"abandoned": {do: func(r *rig, link string) { r.start(link) }, now: "at_provider", later: "at_provider / link_expired"},
		"refused": {
			do:  func(r *rig, link string) { r.failAtProvider(link, "invalid_scope", "No such\r\nscope") },
			now: "returned invalid_scope:No such scope", later: "returned invalid_scope:No such scope / link_expired",
		},
		"declined twice, then abandoned": {
			do: func(r *rig, link string) {
				r.failAtProvider(link, "access_denied", "")
				time.Sleep(time.Second)
				r.failAtProvider(link, "access_denied", "")
				r.start(link)
			},
			now: "at_provider access_denied", later: "at_provider access_denied / link_expired",
		},
		"connected after a failure": {
			do: func(r *rig, link string) {
				r.failAtProvider(link, "server_error", "")
				r.succeed(link)
			},
			now: "connected server_error",
		},
		"another browser": {
			do:  func(r *rig, link string) { r.Finish(r.t.Context(), "", r.consent(r.start(link)), newSecret()) },
			now: "at_provider wrong_browser", later: "at_provider wrong_browser / link_expired",
		},
		"opened too late": {
			do: func(r *rig, link string) {
				time.Sleep(DefaultTTL)
				_, _ = r.Look(r.t.Context(), link)
			},
			now: "opened link_expired / link_expired", later: "opened link_expired / link_expired",
		},
		"cancelled": {
			do: func(r *rig, link string) {
				_ = r.Cancel(r.t.Context(), IDOf(link), func(*Link) bool { return true })
				_, _ = r.Look(r.t.Context(), link)
			},
			now: "opened link_ended / link_cancelled", later: "opened link_ended / link_cancelled",
		},
		"its integration is gone": {
			do: func(r *rig, link string) {
				delete(r.integrations, "demo")
				_, _ = r.Look(r.t.Context(), link)
			},
			now: "opened no_integration", later: "opened no_integration / link_expired",
		},
		"not confirmed": {
			link: NewLink{ConfirmURL: "https://app.example.com/confirm", TTL: MaxTTL},
			do: func(r *rig, link string) {
				r.succeed(link)
				r.wantAttempts("confirming")
				time.Sleep(ConfirmTTL)
				_ = r.settleOverdue(r.t.Context())
			},
			now: "confirming not_confirmed / link_used", later: "confirming not_confirmed / link_used",
		},
		"written by an earlier release": {
			do: func(r *rig, link string) {
				r.failAtProvider(link, "invalid_scope", "No such scope")
				_, _ = r.change(r.t.Context(), recordOf(link), func(r *record) (bool, []model.Event, error) {
					r.Failures = nil
					return true, nil, nil
				})
			},
			now: "returned invalid_scope", later: "returned invalid_scope / link_expired",
		},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, r *rig) {
				link := r.link(c.link)
				c.do(r, link)
				r.wantAttempts(c.now)
				r.sweepAfter(2 * MaxTTL)
				r.wantAttempts(c.later)
				if _, err := r.Status(t.Context(), IDOf(link)); !errors.Is(err, ErrNoLink) {
					t.Errorf("the link has not gone: %v", err)
				}
				r.sweepAfter(keepSummary)
				r.wantAttempts()
			})
		})
	}
}

func TestSummariesAreBoundedAndTakeNoPlaces(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		var want []string
		for i := range maxAttempts + 3 {
			time.Sleep(time.Second)
			r.failAtProvider(r.link(NewLink{User: "ada"}), fmt.Sprint("e", i), "")
			want = append([]string{fmt.Sprint("returned e", i, " / link_expired")}, want...)
		}
		r.sweepAfter(MaxTTL)
		r.wantAttempts(want[:maxAttempts]...)
		if places, err := r.links.Index.Weight(); places != 0 || r.count() != maxAttempts || err != nil {
			t.Errorf("%d records take %d places: %v", r.count(), places, err)
		}
		if err := r.trimSummaries(t.Context(), groupSummaries, 2); err != nil {
			t.Fatal(err)
		}
		for range maxAttempts {
			r.link(NewLink{User: "ada"})
		}
		if got := r.attempts(); len(got) != maxUnfollowed+2 || got[maxUnfollowed] != want[0] {
			t.Errorf("beside unused links: %q", got)
		}
		if err := r.DeleteLinks(t.Context(), crm.Tenant, "ada"); err != nil || r.count() != 0 {
			t.Errorf("the user's deletion leaves %d records: %v", r.count(), err)
		}
	})
}

// An earlier release does not know that a record is a summary.
func TestASummaryIsAnExpiredLinkWithoutSecrets(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		link := r.link(NewLink{})
		r.start(link)
		r.sweepAfter(MaxTTL)
		stored, _, err := r.links.Load(recordOf(link))
		if err != nil || stored.Summary == nil || stored.mayConnect(stored.CreatedAt) || len(stored.Flows) > 0 {
			t.Errorf("%+v, %v", stored, err)
		}
	})
}
