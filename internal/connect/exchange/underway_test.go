package exchange_test

import (
	"errors"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/jobs"
)

// delete deletes the account's tenant or, if user is not empty, that user of it.
func (r *rig) delete(user string) (jobs.Job, error) {
	if user == "" {
		return r.core().Offboarding.DeleteTenant(r.Context(), account.Tenant, "admin", true)
	}
	return r.core().Offboarding.DeleteUser(r.Context(), account.Tenant, user, "admin", true)
}

func (r *rig) wantDeletionDone(user string, want bool) {
	r.Helper()
	if j, err := r.core().Registry.Jobs.UserDeletion(account.Tenant, user); err != nil || (j.Stage == jobs.StageDone) != want {
		r.Fatalf("the deletion is at the stage %q; %v", j.Stage, err)
	}
}

func TestADeletionCancelsAFirstExchange(t *testing.T) {
	for size, nodes := range map[string][]string{"alone": alone, "cluster": threeNodes} {
		for name, user := range map[string]string{"tenant": "", "user": "u1"} {
			t.Run(size+"/"+name, func(t *testing.T) {
				inRig(t, nodes, func(r *rig) {
					for _, code := range []string{"ada-1", "ada-2"} { // The second round has an earlier deletion.
						e := reconnecting(withCode(code))
						e.User = "u1"
						held := r.provider.hold(stepIssued)
						answer := r.begin(r.at, e)
						<-held.reached
						_, err := r.delete(user)
						r.must(err)
						time.Sleep(5 * time.Second)
						r.wantDeletionDone(user, false)
						close(held.open)
						r.wantError(<-answer, model.ErrDisconnected)

						time.Sleep(time.Minute)
						r.wantDeletionDone(user, true)
						if _, err := r.account(); !errors.Is(err, model.ErrNotFound) {
							r.Fatalf("the account: %v", err)
						}
						if j, err := r.delete(user); err != nil || j.Stage != jobs.StageDone {
							r.Fatalf("something is left: a repeated deletion is at the stage %q; %v", j.Stage, err)
						}
					}
				})
			})
		}
	}
}

func TestAnExchangeConcernsOnlyItsOwnTenantAndUser(t *testing.T) {
	inRig(t, alone, func(r *rig) {
		wantNoTenant := func(tenant string) {
			r.Helper()
			if _, err := r.core().Offboarding.DeleteTenant(r.Context(), tenant, "admin", true); !errors.Is(err, model.ErrNotFound) {
				r.Fatalf("the deletion of %s: %v", tenant, err)
			}
		}
		r.wantFailure(r.send(withCode("bad-1")), "invalid_grant")
		wantNoTenant(account.Tenant)

		e := withCode("ada-1")
		e.User = "u1"
		held := r.provider.hold(stepIssued)
		answer := r.begin(r.at, e)
		<-held.reached
		wantNoTenant("globex")
		_, err := r.delete("u2")
		r.must(err)
		time.Sleep(5 * time.Second)
		r.wantDeletionDone("u2", true)
		close(held.open)
		r.wantResult(<-answer, model.ExchangeCreated)
	})
}
