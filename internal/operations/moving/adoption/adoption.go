// Package adoption takes observed accounts over from the system that refreshes them, and hands accounts
// back. At no time do both systems refresh one grant, because most refresh tokens work only once. Each
// account records how far it has come, so either operation can run again after an interruption, from any
// machine.
//
// The steps of a hand-back are in handback.go. Those of an adoption are:
//
//  1. The other system's tokens are checked, while it still refreshes them.
//  2. The other system is told to stop.
//  3. The refreshes that it has begun get time to finish.
//  4. grantd imports its newest tokens.
//  5. grantd refreshes the accounts.
package adoption

import (
	"cmp"
	"context"
	"iter"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/grantd/grantd/internal/util/time/retry"
	"github.com/grantd/grantd/wire"
)

// Grantd has the accounts. Its methods may be called concurrently.
type Grantd interface {
	// Adopt is [client.Client.AdoptWith].
	Adopt(ctx context.Context, account string, step wire.Adoption) (wire.Account, error)
	// Import imports accounts, and returns a result for each of them. A dry run changes nothing.
	Import(ctx context.Context, accounts iter.Seq2[int, wire.NewAccount], dryRun bool) iter.Seq2[wire.ImportResult, error]
}

// Plan says how accounts are taken over.
type Plan struct {
	Grantd Grantd
	// Stop tells the other system which accounts it must not refresh any more; nil: events notify it.
	// It may be called again for the same accounts.
	Stop func(ctx context.Context, accounts []wire.Account) error
	// Settle is how long the other system may take to finish the refreshes that it has begun.
	Settle time.Duration
	// Newest returns the other system's tokens as they are after a time; nil: it has refreshed
	// nothing since the last import.
	Newest func(ctx context.Context, after time.Time) iter.Seq2[Row, error]
	// NewestIsLive means that Newest reads the other system's database. A file can be a copy of a hand-back's own output.
	NewestIsLive bool
	// SourceStopped is the operator's confirmation that no other system has spent the tokens that grantd gets, and none will.
	SourceStopped bool
	// OnlyTells means that the plan is for [Plan.Tell], which needs no current tokens.
	OnlyTells bool
	// Progress is notified of how many accounts have made a step; nil: it is not.
	Progress func(step string, done, total int)
}

// Row has the tokens of an account, or says why they cannot be used.
type Row struct {
	Account wire.NewAccount
	Problem string
}

// atOnce is how many accounts make a step at the same time.
const atOnce = 16

// Check finds out which accounts can be adopted, and changes nothing. It returns why the others cannot, by
// name.
func (p *Plan) Check(ctx context.Context, accounts []wire.Account) (ready []wire.Account, refused map[string]string, err error) {
	r := run{Plan: p, left: make(map[string]string)}
	if p.Newest != nil {
		settled := p.settledAt(accounts)
		if slices.ContainsFunc(accounts, isUntold) {
			settled = later(settled, time.Now().Add(p.Settle))
		}
		if _, err := r.takeNewest(ctx, accounts, settled, true); err != nil {
			return nil, nil, err
		}
	}
	for _, a := range accounts {
		if a.SourceMayRefresh && !p.vouchesForTokens() && !p.OnlyTells {
			r.left[a.Name()] = whySourceMayRefresh(&a)
		}
		if a.Handover.Is(wire.HandoverWriting) {
			r.left[a.Name()] = "a hand-back may have written its tokens to the other system; run grantd accounts hand-back again first"
		}
		if _, left := r.left[a.Name()]; !left {
			ready = append(ready, a)
		}
	}
	return ready, r.left, nil
}

// vouchesForTokens reports whether the plan may adopt accounts that have [wire.Account.SourceMayRefresh]. With Newest,
// only the accounts whose rows meet no objection come so far.
func (p *Plan) vouchesForTokens() bool { return p.SourceStopped || p.Newest != nil }

const exportMayBeSpent = "its tokens are from an export, and that cluster may still refresh it; run grantd accounts hand-back there, " +
	"import its file here, and add --source-stopped. If that cluster has not refreshed it since the export and never will, only add --source-stopped"

func whySourceMayRefresh(a *wire.Account) string {
	if a.HandedBackAt.IsZero() { // An export sets the mark, and so does a restore.
		return "another system may have its tokens, and may have spent them; stop that system, with grantd accounts hand-back if it is a grantd, " +
			"and import its newest tokens. If no other system has refreshed the account or ever will, add --source-stopped"
	}
	return "a hand-back has delivered its tokens, so another system may have spent them; stop that system, with grantd accounts hand-back if it is a grantd, " +
		"and import its newest tokens. If it has not refreshed the account and never will, add --source-stopped"
}

// Announce records that the other system is about to be told to stop. A [Plan.Stop] calls it first, so that
// the cluster knows of accounts that nobody refreshes, wherever the adoption is interrupted.
func Announce(ctx context.Context, grantd Recorder, accounts []wire.Account) error {
	h := HandBack{Grantd: grantd}
	return h.each(ctx, "announce", accounts, func(ctx context.Context, a wire.Account) error {
		return h.record(ctx, a, wire.HandoverStep{State: wire.HandoverAdopting})
	})
}

// Untold returns the accounts that [Plan.Stop] is called for.
func Untold(accounts []wire.Account) []wire.Account {
	return slices.DeleteFunc(slices.Clone(accounts), func(a wire.Account) bool { return !isUntold(a) })
}

// isUntold reports whether the other system may still refresh an account. It does not refresh one whose
// hand-back has delivered nothing.
func isUntold(a wire.Account) bool {
	return a.AdoptedAt.IsZero() && !a.Handover.Is(wire.HandoverStopped)
}

// settledAt returns when the other system has finished its refreshes of the accounts that it was notified about.
func (p *Plan) settledAt(accounts []wire.Account) (settled time.Time) {
	for _, a := range accounts {
		if !a.AdoptedAt.IsZero() && !a.Handover.Is(wire.HandoverStopped) {
			settled = later(settled, a.AdoptedAt.Add(p.Settle))
		}
	}
	return settled
}

// Run takes accounts over. It returns why some of them were left, by name: nothing refreshes those until
// it runs again. An error stops it early, and may leave any of them.
func (p *Plan) Run(ctx context.Context, accounts []wire.Account) (left map[string]string, err error) {
	r := run{Plan: p, left: make(map[string]string)}
	accounts, settled, err := r.tell(ctx, accounts)
	if err == nil && p.Newest != nil && len(accounts) > 0 {
		accounts, err = r.takeNewest(ctx, accounts, settled, false)
	}
	if err == nil {
		_, err = r.each(ctx, "adopt", accounts, true)
	}
	return r.left, err
}

// Tell only tells the other system to stop, and waits until it has.
func (p *Plan) Tell(ctx context.Context, accounts []wire.Account) (left map[string]string, err error) {
	r := run{Plan: p, left: make(map[string]string)}
	_, _, err = r.tell(ctx, accounts)
	return r.left, err
}

// run is one call of [Plan.Run].
type run struct {
	*Plan
	mu   sync.Mutex
	left map[string]string
}

// tell tells the other system to stop, and waits until it has. It returns the accounts for which that
// is so, and since when.
func (r *run) tell(ctx context.Context, accounts []wire.Account) (told []wire.Account, settled time.Time, err error) {
	untold := Untold(accounts)
	if r.Stop != nil && len(untold) > 0 {
		if err := r.Stop(ctx, untold); err != nil {
			return nil, settled, err
		}
	}
	told, err = r.each(ctx, "tell", accounts, false)
	settled = r.settledAt(told)
	if len(untold) > 0 { // by this clock, which may differ from that of grantd
		settled = later(settled, time.Now().Add(r.Settle))
	}
	if err == nil && !retry.Sleep(ctx, time.Until(settled)) {
		err = ctx.Err()
	}
	return told, settled, err
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// each calls Adopt for all accounts, and returns those for which that succeeded, as they are now.
func (r *run) each(ctx context.Context, step string, accounts []wire.Account, refresh bool) (still []wire.Account, err error) {
	var work errgroup.Group
	work.SetLimit(atOnce)
	count := 0
	for _, a := range accounts {
		work.Go(func() error {
			if ctx.Err() != nil {
				return ctx.Err()
			}
			stopped := a.SourceMayRefresh && r.vouchesForTokens() // Release 1.4.0 refuses the field.
			after, err := r.Grantd.Adopt(ctx, a.Name(), wire.Adoption{Refresh: refresh, SourceStopped: stopped})
			r.mu.Lock()
			defer r.mu.Unlock()
			count++
			if r.Progress != nil {
				r.Progress(step, count, len(accounts))
			}
			if err != nil {
				r.left[a.Name()] = err.Error()
				return ctx.Err()
			}
			still = append(still, after)
			return nil
		})
	}
	err = work.Wait()
	return still, err
}

// takeNewest imports the newest tokens of the accounts, and returns those that have them.
func (r *run) takeNewest(ctx context.Context, accounts []wire.Account, settled time.Time, dryRun bool) (still []wire.Account, err error) {
	why := make(map[string]string, len(accounts)) // empty: the account has the newest tokens
	shared := make(map[string]string)             // why a row that is not taken leaves the account at risk
	for _, a := range accounts {
		if a.SourceMayRefresh && !r.SourceStopped {
			shared[a.Name()] = whySourceMayRefresh(&a)
		}
		why[a.Name()] = "the other system gives no tokens for it"
	}
	var failed error
	rows := func(yield func(int, wire.NewAccount) bool) {
		number := 0
		for row, err := range r.Newest(ctx, settled) {
			failed = err
			if err != nil {
				return
			}
			name := row.Account.Tenant + "/" + row.Account.ID
			r.mu.Lock()
			_, wanted := why[name]
			if wanted && row.Problem != "" {
				why[name] = row.Problem
			}
			r.mu.Unlock()
			if !wanted || row.Problem != "" {
				continue
			}
			row.Account.Observed = true
			number++
			if !yield(number, row.Account) {
				return
			}
		}
	}
	count := 0
	for result, err := range r.Grantd.Import(ctx, rows, dryRun) {
		if err != nil {
			return nil, err
		}
		name := result.Tenant + "/" + result.ID
		r.mu.Lock()
		why[name] = r.objection(&result, shared[name])
		r.mu.Unlock()
		count++
		if r.Progress != nil {
			r.Progress("import", count, len(accounts))
		}
	}
	for _, a := range accounts {
		if why[a.Name()] == "" || a.Handover.Is(wire.HandoverStopped) { // the other system has never got grantd's newer tokens
			still = append(still, a)
		} else {
			r.left[a.Name()] = why[a.Name()]
		}
	}
	return still, failed
}

// KeptSpent is a reason of a result from [Grantd.Import], beside those of package wire: the row's token is
// known to be replaced, whatever its expiry says.
const KeptSpent = "spent"

// objection says why grantd must not refresh an account after the import of its row; empty: it may. shared is the
// objection to the tokens that the account had before.
func (p *Plan) objection(result *wire.ImportResult, shared string) string {
	switch {
	case result.Problem != nil:
		return result.Problem.Detail
	case result.Reason == wire.KeptNewer:
		return "its row has a token that another import has replaced, or one that expires sooner than the token of an earlier import; if that import was old or had wrong times, and the row is current, add --replace"
	case result.Reason == wire.SourceMayRefresh && !p.SourceStopped && !p.NewestIsLive:
		return cmp.Or(shared, exportMayBeSpent)
	case result.Reason == KeptSpent:
		return "its row has a token that is known to be spent. If a hand-back has not reached the other system, repeat it with --redeliver or --lost"
	case result.Reason == wire.RefreshTokenKept:
		return "its row has no refresh token, and the one that grantd has may be spent; name the column with --map refresh_token=COLUMN"
	case result.Result == wire.ImportKept:
		return shared
	}
	return ""
}
