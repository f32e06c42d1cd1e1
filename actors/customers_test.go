package actors_test

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

func refusal(class model.Class, code string, status int) *model.Failure {
	return &model.Failure{Class: class, Code: code, Status: status, Sent: true}
}

// refusals are the ways in which providers refuse, by what they call the reason.
var refusals = map[string]*model.Failure{
	"tenant suspended":       refusal(model.Unrecognised, "tenant_suspended", 403),
	"access denied":          refusal(model.Unrecognised, "access_denied", 400),
	"a page":                 blocked(),
	"the client is refused":  refusal(model.Misconfigured, "invalid_client", 401),
	"the app is not allowed": refusal(model.Misconfigured, "unauthorized_client", 400),
	"a word of its own":      refusal(model.Misconfigured, "app_disabled", 400),
}

// suspend imports three accounts of each of some tenants. The provider answers their refreshes
// with f, and other refreshes as usual.
func (r *rig) suspend(tenants int, f *model.Failure) (refs []model.Ref) {
	r.t.Helper()
	var tokens []model.Secret
	for i := range 3 * tenants {
		ref := model.Ref{Tenant: fmt.Sprint("suspended", i/3), ID: fmt.Sprint("crm", i)}
		tokens = append(tokens, r.bring(ref, nil))
		refs = append(refs, ref)
	}
	r.refuse(func(q model.TokenRequest) *model.Failure {
		if slices.ContainsFunc(tokens, model.RefreshTokenOf(q.Credential).Equal) {
			return f
		}
		return nil
	})
	return refs
}

// wantWorking fails unless the integration and other customers' refreshes work now.
func (r *rig) wantWorking(others []model.Ref) {
	r.t.Helper()
	if in, _ := r.ints.Integration("demo"); in.Broken {
		r.t.Fatalf("the integration is marked for all its accounts: %s", in.Reason)
	}
	for _, ref := range others {
		if _, err := r.system.Refresh(r.t.Context(), ref, nil); err != nil {
			r.t.Fatalf("the refresh of another customer's account: %v", err)
		}
	}
}

// The node has just started, and no other account is due. Whatever the provider says, the accounts
// of one tenant do not stop the others.
func TestRefusalOfOneTenantConcernsItAlone(t *testing.T) {
	long(t)
	for name, f := range refusals {
		for _, suspended := range []int{1, 2} {
			t.Run(name+strings.Repeat(", another too", suspended-1), func(t *testing.T) {
				bubble(t, func(t *testing.T, r *rig) {
					others := r.customers(20, 3, nil)
					refused := r.suspend(suspended, f)
					var wg sync.WaitGroup
					for _, ref := range refused {
						wg.Go(func() { _, _ = r.system.Refresh(t.Context(), ref, nil) })
					}
					wg.Wait()
					r.wantWorking(nil)
					for range 20 {
						time.Sleep(time.Minute)
						r.wantWorking(nil)
					}
					r.wantWorking(others)
					for _, ref := range refused {
						if a := r.get(ref); a.State != model.StateNeedsReauth || a.Reason != model.ReasonUnrecognised {
							t.Errorf("after 20 minutes %s is %s %s", ref, a.State, a.Reason)
						}
					}
				})
			})
		}
	}
}

// The limit of one customer does not pause the others.
func TestLimitOfOneTenantConcernsItAlone(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		others := r.customers(20, 3, nil)
		f := refusal(model.Transient, "rate_limited", 429)
		f.RetryAfter = time.Hour
		for _, ref := range r.suspend(1, f) {
			_, _ = r.system.Refresh(t.Context(), ref, nil)
		}
		r.wantWorking(others)
	})
}

// The same refusals concern the integration if everybody gets them. Nobody is given up.
func TestRefusalOfAllConcernsTheIntegration(t *testing.T) {
	long(t)
	for name, f := range refusals {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, r *rig) {
				refs := r.customers(20, 3, nil)
				_, end := r.refuse(func(model.TokenRequest) *model.Failure { return f })
				_, _ = r.system.Refresh(t.Context(), refs[0], nil)
				time.Sleep(time.Second)
				if in, _ := r.ints.Integration("demo"); !in.Broken {
					t.Error("a second later the integration is not marked")
				}
				lasts := 70 * time.Minute // All tokens expire.
				if f.Class == model.Misconfigured {
					lasts = 3 * time.Hour // These are probed less often.
				}
				time.Sleep(lasts)
				end()
				time.Sleep(5 * time.Minute)
				r.wantAllWork(refs)
			})
		})
	}
}
