package connect

import (
	"errors"
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/registry/access"
)

const day = 24 * time.Hour

// withApprovals runs fn with an integration whose administrators approve as Microsoft's do.
func withApprovals(t *testing.T, fn func(t *testing.T, r *rig)) {
	t.Helper()
	bubble(t, func(t *testing.T, r *rig) {
		in := r.integrations["demo"]
		in.Entry.ApprovalRules = catalog.ApprovalRules{
			ApprovalURL:            issuerURL + "/approve?client_id={client_id}&redirect_uri={redirect_uri}&scope={scope}",
			ApprovalSuccessParams:  map[string]string{"admin_consent": "True"},
			ApprovalRequiredErrors: []string{"90094"},
			ApprovalPossibleErrors: []string{"consent_required", "65001"},
		}
		r.integrations["demo"] = in
		fn(t, r)
	})
}

// fail follows a link, and returns from the provider with an error.
func (r *rig) fail(link, code, description string) Result {
	r.t.Helper()
	s := r.start(link)
	answer := url.Values{"state": {r.lastState()}, "iss": {issuerURL}, "error": {code}, "error_description": {description}}
	return r.Finish(r.t.Context(), "", answer, s.Browser.Reveal())
}

// blocked follows a link in vain, and returns the end of its approval link.
func (r *rig) blocked(link string) string {
	r.t.Helper()
	offered := r.fail(link, "access_denied", "").Approval
	if offered == nil {
		r.t.Fatal("no approval link was offered")
	}
	return strings.TrimPrefix(offered.URL, public+ApprovalPath)
}

// answerApproval returns from the approval page, in a browser that grantd has never seen.
func (r *rig) answerApproval(approval, query string) Result {
	answer, _ := url.ParseQuery(query)
	return r.Finish(r.t.Context(), "", with(answer, "state", approval), "")
}

func TestWhichFailuresOfferAnApproval(t *testing.T) {
	for name, c := range map[string]struct {
		code, description, status string
		offered, required         bool
	}{
		"cancelled, or blocked":     {"access_denied", "", "denied", true, false},
		"blocked":                   {"access_denied", "AADSTS90094: An administrator must consent.", "denied", true, true},
		"blocked with another code": {"invalid_client", "AADSTS90094: An administrator must consent.", "error", true, true},
		"no consent yet":            {"invalid_client", "AADSTS65001: Nobody has consented.", "error", true, false},
		"a listed code":             {"consent_required", "", "error", true, false},
		"a longer number":           {"access_denied", "AADSTS900944: Something else.", "denied", true, false},
		"a quoted number":           {"invalid_scope", "AADSTS70011: The scope AADSTS90094: is unknown.", "error", false, false},
		"an outage":                 {"server_error", "", "error", false, false},
	} {
		t.Run(name, func(t *testing.T) {
			withApprovals(t, func(t *testing.T, r *rig) {
				link := r.link(NewLink{ReturnURL: "https://app.example.com/back"})
				got := r.fail(link, c.code, c.description)
				if want := back("https://app.example.com/back", crm, c.status, c.code); got.ReturnURL != want {
					t.Errorf("the person returns to %s, want %s", got.ReturnURL, want)
				}
				status, err := r.Status(t.Context(), IDOf(link))
				if err != nil || status.Status != c.status || (got.Approval != nil) != c.offered || (status.Approval != nil) != c.offered {
					t.Fatalf("result %+v, status %+v, %v", got, status, err)
				}
				want := Approval{Required: c.required}
				if c.offered {
					want.URL, want.ExpiresAt = got.Approval.URL, time.Now().UTC().Add(ApprovalTTL)
					if *got.Approval != want || *status.Approval != want {
						t.Errorf("the page has %+v and the status %+v, want %+v", got.Approval, status.Approval, want)
					}
				}
				if e := r.kv.Events()[0]; e.ApprovalURL != want.URL || e.ApprovalRequired != want.Required {
					t.Errorf("event %+v, want %+v", e, want)
				}
				attempts, err := r.Attempts(crm.Tenant, func(*Link) bool { return true })
				if err != nil || len(attempts) != 1 || len(attempts[0].Failures) != 1 {
					t.Fatalf("attempts %+v, %v", attempts, err)
				}
				if f := attempts[0].Failures[0]; f.ApprovalOffered != c.offered || f.ApprovalRequired != c.required || f.Message != c.description {
					t.Errorf("support staff see %+v", f)
				}
			})
		})
	}
}

func TestARefusedCodeCanOfferAnApproval(t *testing.T) {
	withApprovals(t, func(t *testing.T, r *rig) {
		r.integrations["demo"].Entry.ApprovalPossibleErrors[0] = "invalid_grant"
		s := r.start(r.link(NewLink{}))
		got := r.Finish(t.Context(), "", with(r.consent(s), "code", "unknown"), s.Browser.Reveal())
		if got.Outcome != OutcomeExchange || got.Approval == nil || r.kv.Events()[0].ApprovalURL != got.Approval.URL {
			t.Errorf("result %+v, events %+v", got, r.kv.Events())
		}
	})
}

func (r *rig) storeApprovals(tenant string, n int) {
	for i := range n {
		if err := r.links.Store(r.t.Context(), fmt.Sprintf("%05d", i), 0, &record{Tenant: tenant, Approval: &approval{}}); err != nil {
			r.t.Fatal(err)
		}
	}
}

func TestNoApprovalLinkIsOffered(t *testing.T) {
	for name, prepare := range map[string]func(*rig){
		"the provider has none": func(r *rig) {
			in := r.integrations["demo"]
			in.Entry.ApprovalURL = ""
			r.integrations["demo"] = in
		},
		"the tenant has enough": func(r *rig) { r.storeApprovals("acme", maxApprovalsOfTenant) },
		"the cluster is full":   func(r *rig) { r.storeApprovals("other", maxApprovals) },
	} {
		t.Run(name, func(t *testing.T) {
			withApprovals(t, func(t *testing.T, r *rig) {
				link := r.link(NewLink{})
				prepare(r)
				if got := r.fail(link, "access_denied", ""); got.Outcome != OutcomeDenied || got.Approval != nil {
					t.Errorf("got %+v", got)
				}
				r.wantEvents("link:denied access_denied")
			})
		})
	}
}

func TestApprovalLinksAreCountedFromTheStore(t *testing.T) {
	withApprovals(t, func(t *testing.T, r *rig) {
		r.blocked(r.link(NewLink{}))
		r.blocked(r.link(NewLink{User: "ada"}))
		r.link(NewLink{Labels: map[string]string{"approval": `"approval":{`}})
		if all, own, err := r.node().count(groupApprovals, "acme"); err != nil || all != 2 || own != 2 {
			t.Errorf("another node counts %d, and %d of the tenant: %v", all, own, err)
		}
	})
}

func TestTheAdministratorIsAskedForTheSameScopes(t *testing.T) {
	withApprovals(t, func(t *testing.T, r *rig) {
		approval := r.blocked(r.link(NewLink{Scopes: []string{"api", "mail"}}))
		address, err := r.node().StartApproval(t.Context(), approval)
		want := issuerURL + "/approve?client_id=demo-basic&redirect_uri=" + url.QueryEscape(public+"/callback") + "&scope=api%20mail&state=" + approval
		if err != nil || address != want {
			t.Errorf("got %s, %v, want %s", address, err, want)
		}
	})
}

func TestOnlyASuccessIsReportedAndOnlyOnce(t *testing.T) {
	withApprovals(t, func(t *testing.T, r *rig) {
		link := r.link(NewLink{ReturnURL: "https://app.example.com/back"})
		approval := r.blocked(link)
		for _, query := range []string{"admin_consent=True&error=consent_required", "admin_consent=True&error=", "admin_consent=False", "tenant=any", "code=any"} {
			if got := r.answerApproval(approval, query); got.Outcome != OutcomeNotApproved {
				t.Errorf("%s: %+v", query, got)
			}
		}
		r.wantEvents("link:denied access_denied")
		for range 2 {
			got := r.answerApproval(approval, "admin_consent=True&tenant=any&code=any")
			if got.Outcome != OutcomeApprovalReported || got.ReturnURL != "" || got.Again != "" {
				t.Errorf("got %+v", got)
			}
		}
		r.wantEvents("link:denied access_denied", "link:approval_reported ")
		if s, _ := r.Status(t.Context(), IDOf(link)); s.Status != "denied" || s.Approval.ReportedAt.IsZero() || r.protocol.exchanged > 0 {
			t.Errorf("status %+v after %d exchanges", s, r.protocol.exchanged)
		}

		// The report was false, so the real approval is reported too.
		if again := r.blocked(link); again != approval {
			t.Errorf("the forwarded link %s was replaced by %s", approval, again)
		}
		r.answerApproval(approval, "admin_consent=true")
		r.wantEvents("link:denied access_denied", "link:approval_reported ", "link:denied access_denied", "link:approval_reported ")
	})
}

func TestAnApprovalLinkIsNoConnectLink(t *testing.T) {
	withApprovals(t, func(t *testing.T, r *rig) {
		link := r.link(NewLink{})
		approval := r.blocked(link)
		state := r.lastState()
		secret, name, _ := splitState(approval)
		for _, text := range []string{approval, secret, name} {
			if _, err := r.Start(t.Context(), text, newSecret(), nil); !errors.Is(err, ErrNoLink) {
				t.Errorf("as a connect link, %s gives %v", text, err)
			}
		}
		for _, text := range []string{"", link, state, secret, joinState(newSecret(), name), joinState(secret, newSecret())} {
			if _, err := r.LookApproval(text); !errors.Is(err, ErrNoLink) {
				t.Errorf("as an approval link, %q gives %v", text, err)
			}
		}
	})
}

func TestALateApproval(t *testing.T) {
	for name, c := range map[string]struct {
		waits, blocked, reported bool
		after                    time.Duration
		want                     error
	}{
		"an ordinary link expires as ever":   {blocked: true, reported: true, after: 13 * day, want: ErrExpired},
		"a waiting link works":               {waits: true, blocked: true, reported: true, after: 13 * day},
		"it works without a report":          {waits: true, blocked: true, after: 20 * day},
		"it does not wait for ever":          {waits: true, blocked: true, after: 21 * day, want: ErrExpired},
		"it waits only for a blocked person": {waits: true, after: time.Hour, want: ErrExpired},
	} {
		t.Run(name, func(t *testing.T) {
			withApprovals(t, func(t *testing.T, r *rig) {
				link := r.link(NewLink{Options: Options{WaitForApproval: c.waits}})
				var approval string
				if c.blocked {
					approval = r.blocked(link)
				}
				<-time.After(c.after)
				if n, err := r.links.RemoveExpired(t.Context(), time.Now()); n > 0 || err != nil {
					t.Fatalf("%d links were swept, %v", n, err)
				}
				if c.reported && r.answerApproval(approval, "admin_consent=True").Outcome != OutcomeApprovalReported {
					t.Fatal("the approval was not reported")
				}
				s, err := r.Start(t.Context(), link, "", nil)
				if !errors.Is(err, c.want) {
					t.Fatalf("got %v, want %v", err, c.want)
				}
				if err == nil && r.Finish(t.Context(), "", r.consent(s), s.Browser.Reveal()).Outcome != OutcomeDone {
					t.Error("the account was not connected")
				}
				<-time.After(22*day - c.after)
				if n, err := r.links.RemoveExpired(t.Context(), time.Now()); n != 1 || err != nil {
					t.Errorf("in the end, %d links were swept, %v", n, err)
				}
			})
		})
	}
}

func TestAnApprovalLinkEnds(t *testing.T) {
	for name, end := range map[string]func(r *rig, link string) error{
		"expired": func(*rig, string) error { <-time.After(ApprovalTTL); return nil },
		"cancelled": func(r *rig, link string) error {
			return r.Cancel(r.t.Context(), IDOf(link), func(*Link) bool { return true })
		},
		"key":          func(r *rig, _ string) error { r.endedKey = "backend"; return nil },
		"disconnected": func(r *rig, _ string) error { <-time.After(day); return r.CancelFor(r.t.Context(), crm) },
		"user":         func(r *rig, _ string) error { return r.DeleteLinks(r.t.Context(), "acme", "ada") },
		"tenant":       func(r *rig, _ string) error { return r.DeleteLinks(r.t.Context(), "acme", "") },
		"another integration": func(r *rig, _ string) error {
			in := r.integrations["demo"]
			in.CreatedAt = time.Now()
			r.integrations["demo"] = in
			return nil
		},
		"connected": func(r *rig, link string) error {
			s := r.start(link)
			r.Finish(r.t.Context(), "", r.consent(s), s.Browser.Reveal())
			return nil
		},
	} {
		t.Run(name, func(t *testing.T) {
			withApprovals(t, func(t *testing.T, r *rig) {
				link := r.link(NewLink{User: "ada", Origin: access.Origin{{Key: "backend"}}})
				approval := r.blocked(link)
				if err := end(r, link); err != nil {
					t.Fatal(err)
				}
				if _, err := r.StartApproval(t.Context(), approval); !errors.Is(err, ErrApprovalEnded) && !errors.Is(err, ErrNoLink) {
					t.Errorf("the approval link gives %v", err)
				}
				if s, _ := r.Status(t.Context(), IDOf(link)); s.Approval != nil {
					t.Errorf("the status has %+v", s.Approval)
				}
				r.answerApproval(approval, "admin_consent=True")
				r.wantEvents(string(model.EventLinkDenied) + " access_denied")
			})
		})
	}
}
