package scenarios

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire"
)

// hold has the workspace acme consent through a link that nobody confirms.
func (r *listing) hold(tenant, user string) wire.Secret {
	r.T.Helper()
	link, err := r.backend().CreateLink(r.T.Context(), wire.NewLink{Integration: "market", Tenant: tenant, User: user, ConfirmURL: "https://app.test/confirm"})
	r.Must(err)
	return r.browser().agree(link.URL.Reveal())
}

func (r *listing) report(id string) wire.RevocationReport {
	r.T.Helper()
	var file bytes.Buffer
	var signed struct{ Document wire.RevocationReport }
	r.Must(r.backend().RevocationReport(r.T.Context(), id, &file))
	r.Must(json.Unmarshal(file.Bytes(), &signed))
	return signed.Document
}

func TestAReportListsTheGrantsThatNoAccountGot(t *testing.T) {
	t.Parallel()
	install := func(r *listing) { r.browser().install("code=acme.1") }
	hold := func(r *listing) { r.hold("acme", "ann") }
	for name, c := range map[string]struct {
		settings, tenant string
		steps            []func(*listing)
		revoked          int
		listed           string
		waits            bool
	}{
		"an install that must not be revoked": {steps: steps(install), listed: "/market map[unclaimed:1]"},
		"an install that may be revoked":      {settings: revokesExpired, steps: steps(install), revoked: 1},
		"an install outside the selection":    {settings: revokesExpired, tenant: "acme", steps: steps(install)},
		"an install with a copy in a link": {
			steps: steps(func(r *listing) {
				b := r.browser()
				b.agree(r.claimLink(b.install("code=acme.1"), "acme"))
			}),
			listed: "/market map[unclaimed:1]",
		},
		"a batch of installs and more": {
			steps: steps(func(r *listing) {
				for i := range 110 {
					r.browser().install(fmt.Sprintf("code=shop%d.1", i))
					time.Sleep(time.Second)
				}
			}),
			listed: "/market map[unclaimed:110]",
		},
		"two links of one person":           {steps: steps(hold, hold), revoked: 2},
		"another tenant's link":             {tenant: "globex", steps: steps(hold)},
		"a link whose grant an install has": {tenant: "acme", steps: steps(hold, install), listed: "acme/market map[unconfirmed:1]"},
		"a link whose revocation fails":     {steps: steps(hold, failRevocations), listed: "acme/market map[pending:1]", waits: true},
	} {
		t.Run(name, func(t *testing.T) {
			withMarket(t, 1, c.settings, func(t *testing.T, r *listing) {
				for _, step := range c.steps {
					step(r)
				}
				job, err := r.backend().StartRevocation(t.Context(), wire.NewRevocation{Tenant: c.tenant})
				r.Must(err)
				for _, pause := range []time.Duration{10 * time.Second, 2 * time.Minute} { // before and after a sweep
					time.Sleep(pause)
					job, err = r.backend().Revocation(t.Context(), job.ID)
					r.Must(err)
					report, sum := r.report(job.ID), map[string]int{}
					var listed []string
					for _, line := range report.GrantsWithoutAccount {
						listed = append(listed, fmt.Sprintf("%s/%s %v", line.Tenant, line.Integration, line.OtherGrants))
						maps.Copy(sum, line.OtherGrants)
					}
					if strings.Join(listed, ",") != c.listed || !maps.Equal(sum, report.OtherGrants) {
						t.Errorf("listed %q, want %q; the other grants are %v", listed, c.listed, report.OtherGrants)
					}
					if _, revoked := r.market.seen(t); len(revoked) != c.revoked || job.DoneAt.IsZero() != c.waits {
						t.Errorf("the job is %s, and has revoked %v", job.Stage, revoked)
					}
				}
			})
		})
	}
}

func TestAReportWithoutLeadersSaysThatItIsIncomplete(t *testing.T) {
	t.Parallel()
	withMarket(t, 3, "", func(t *testing.T, r *listing) {
		r.browser().install("code=acme.1")
		job, err := r.backend().StartRevocation(t.Context(), wire.NewRevocation{})
		r.Must(err)
		time.Sleep(5 * time.Second)
		if got := r.report(job.ID).OtherGrants; !maps.Equal(got, map[string]int{"unclaimed": 1}) {
			t.Errorf("with leaders: %v", got)
		}
		r.Kill("n2")
		r.Kill("n3")
		time.Sleep(5 * time.Second)
		if got := r.report(job.ID).OtherGrants; !maps.Equal(got, map[string]int{"unclaimed": 1, "not_counted": 1}) {
			t.Errorf("without leaders: %v", got)
		}
	})
}

func steps(all ...func(*listing)) []func(*listing) { return all }

func failRevocations(r *listing) { r.market.revocationStatus.Store(http.StatusServiceUnavailable) }

func TestAReceiptCountsTheGrantsThatNoAccountGot(t *testing.T) {
	t.Parallel()
	recovers := func(r *listing) { r.market.revocationStatus.Store(0) }
	for name, c := range map[string]struct {
		before, during []func(*listing)
		takes          time.Duration
		unconfirmed    int
	}{
		"it is revoked":                {},
		"it is revoked late":           {before: steps(failRevocations), during: steps(recovers), takes: 10 * time.Minute},
		"it fails until its deadline":  {before: steps(failRevocations), takes: model.RevocationRetryPeriod + time.Hour, unconfirmed: 1},
		"another tenant's link has it": {before: steps(func(r *listing) { r.hold("globex", "ann") }), unconfirmed: 1},
		"another tenant's account has it": {
			before: steps(func(r *listing) {
				_, err := r.confirmFor(r.hold("globex", "ann"), "globex")
				r.Must(err)
			}),
			unconfirmed: 1,
		},
	} {
		for _, user := range []string{"", "ann"} {
			t.Run(name+" "+user, func(t *testing.T) {
				withMarket(t, 1, "", func(t *testing.T, r *listing) {
					r.hold("acme", "ann")
					for _, step := range c.before {
						step(r)
					}
					core := r.Core("n1")
					var err error
					if user == "" {
						_, err = r.backend().DeleteTenant(t.Context(), "acme")
					} else {
						_, err = r.backend().DeleteUser(t.Context(), "acme", user)
					}
					r.Must(err)
					time.Sleep(20 * time.Second)
					for _, step := range c.during {
						step(r)
					}
					time.Sleep(c.takes)
					file, err := core.Registry.Jobs.Receipt(t.Context(), "acme", user)
					r.Must(err)
					var signed struct{ Document wire.DeletionReceipt }
					r.Must(json.Unmarshal(file, &signed))
					_, revoked := r.market.seen(t)
					if got := signed.Document.OtherGrants; got["unconfirmed"] != c.unconfirmed || model.CountLiving(got)+len(revoked) != 1 {
						t.Errorf("the receipt has %v; revoked: %v", got, revoked)
					}
					if j, err := core.Registry.Jobs.UserDeletion("acme", user); err != nil || len(j.Unrevoked) != c.unconfirmed {
						t.Errorf("the deletion names the integrations %v, %v", j.Unrevoked, err)
					}
					r.Must(core.Member.KV().Scan("accountless/", func(_ string, value []byte, _ uint64) error {
						return fmt.Errorf("an outcome is left: %s", value)
					}))
				})
			})
		}
	}
}

func TestAUserWithoutAnAccountCanBeDeletedAgain(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		user   string
		waits  time.Duration
		starts bool
	}{
		"a link holds the user's grant":     {user: "ann", starts: true},
		"only a revocation of it is left":   {user: "ann", waits: 2 * time.Hour, starts: true},
		"a link holds another user's grant": {user: "bob"},
	} {
		t.Run(name, func(t *testing.T) {
			withMarket(t, 1, "", func(t *testing.T, r *listing) {
				_, err := r.backend().DeleteUser(t.Context(), "acme", "ann")
				r.Must(err)
				time.Sleep(time.Minute)
				r.hold("acme", c.user)
				failRevocations(r)
				time.Sleep(c.waits)
				if again, err := r.backend().DeleteUserWith(t.Context(), "acme", "ann", client.DeleteOptions{Again: true}); err != nil || again.DoneAt.IsZero() != c.starts {
					t.Errorf("the deletion is %s: %v", again.Stage, err)
				}
			})
		})
	}
}
