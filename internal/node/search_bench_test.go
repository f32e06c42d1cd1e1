package node

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/grantd/grantd/bench/fill"
	"github.com/grantd/grantd/envelope"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/oauth/scopereview"
)

// BenchmarkMillionSearched follows an operator's lists to their ends, at a node with BENCH_ACCOUNTS accounts
// (default a million). It reports the processor time of each list, and the time of its slowest page.
func BenchmarkMillionSearched(b *testing.B) {
	n, err := strconv.Atoi(cmp.Or(os.Getenv("BENCH_ACCOUNTS"), "1000000"))
	if err != nil {
		b.Fatal(err)
	}
	dir := benchDir(b)
	fillFleet(b, dir, n)
	searchFleet(b, dir)
}

func searchFleet(b *testing.B, dir string) {
	reserve(b, 1)
	x := openFleet(b, dir)
	defer x.close(b)
	follow := func(name string, page func(after model.Ref) (found int, next model.Ref, err error)) {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				before, slowest, all := processorTime(), time.Duration(0), 0
				for after, more := (model.Ref{}), true; more; more = after != (model.Ref{}) {
					begun := time.Now()
					found, next, err := page(after)
					if err != nil {
						b.Fatal(err)
					}
					after, all, slowest = next, all+found, max(slowest, time.Since(begun))
				}
				b.ReportMetric((processorTime() - before).Seconds(), "processor-s")
				b.ReportMetric(slowest.Seconds(), "slowest-page-s")
				b.ReportMetric(float64(all), "found")
			}
		})
	}
	list := func(name string, q model.Query) {
		follow(name, func(after model.Ref) (int, model.Ref, error) {
			q.After, q.Limit = after, 500
			page, err := x.core.Accounts().Accounts(b.Context(), q)
			return len(page.Accounts), page.Next, err
		})
	}
	list("dead", model.Query{State: model.StateNeedsReauth})
	list("integration", model.Query{Integration: "rare"})
	list("user", model.Query{Match: model.Match{User: "user-777"}})
	list("text", model.Query{Find: "account-0000777"})
	follow("scopes", func(after model.Ref) (int, model.Ref, error) {
		review, next, err := scopereview.Page(b.Context(), x.core.Registry, x.core.Accounts(), "", after, scopereview.MaxAccounts)
		return review.Accounts, next, err
	})
}

func openFleet(b *testing.B, dir string) *bench {
	kek, err := envelope.OpenKEK("file://"+filepath.Join(dir, "kek.json"), true)
	if err != nil {
		b.Fatal(err)
	}
	core, err := Open(context.Background(), CoreConfig{
		Name: "n1", Dir: filepath.Join(dir, "store"), KEK: kek, Transport: obliging{}, Logger: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		b.Fatal(err)
	}
	return &bench{core: core, dir: dir}
}

func fleetRef(i int) model.Ref {
	return model.Ref{Tenant: fmt.Sprint("tenant-", i/50), ID: fmt.Sprintf("account-%07d", i)}
}

// fillFleet writes accounts of which none is due for a month. One in 10,000 has a rare integration, and one in
// 20,000 is dead.
func fillFleet(b *testing.B, dir string, accounts int) {
	const month = 30 * 24 * time.Hour
	x, integrations := openFleet(b, dir), []string{"crm", "mail", "chat", "rare"}
	for _, id := range integrations {
		if _, _, err := x.core.Registry.PutIntegration(b.Context(), id, demoSpec("http://127.0.0.1/token"), model.NewSecret("secret")); err != nil {
			b.Fatal(err)
		}
	}
	access, refresh := model.NewSecret(strings.Repeat("a", 200)), model.NewSecret(strings.Repeat("r", 100))
	_, _, err := x.core.Actors.Import(b.Context(), model.Import{
		Ref: fleetRef(0), Integration: "crm", Scopes: []string{"read", "write"}, ExpiresAt: time.Now().Add(2 * month),
		Credential: model.OAuthGrant{AccessToken: access, RefreshToken: refresh},
	})
	if x.close(b); err != nil {
		b.Fatal(err)
	}
	_, err = fill.Run(b.Context(), fill.Config{
		Stores: []string{filepath.Join(dir, "store")}, KEK: "file://" + filepath.Join(dir, "kek.json"),
		Accounts: accounts, Ref: fleetRef, Written: new(atomic.Int64), Rests: func(int) bool { return false },
		Grant: func() (model.Secret, model.Secret, error) { return access, refresh, nil },
		Vary: func(i int, a *model.Account) {
			a.Integration, a.User = integrations[i%3], fmt.Sprint("user-", i/2)
			a.LastRefreshAt, a.NextRefreshAt, a.ExpiresAt = a.CreatedAt, a.CreatedAt.Add(month+time.Duration(i)*time.Second), a.CreatedAt.Add(2*month)
			switch {
			case i%10_000 == 1:
				a.Integration = "rare"
			case i%20_000 == 2:
				a.State, a.Reason, a.NextRefreshAt = model.StateNeedsReauth, "invalid_grant", time.Time{}
			}
		},
	})
	if err != nil {
		b.Fatal(err)
	}
}
