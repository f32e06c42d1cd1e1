package actors

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"github.com/grantd/grantd/actors/schedule"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// Some accounts may recover: they were given up only because their provider kept refusing
// without mentioning the grant. The schedule tries each of them again, with growing pauses.
// The recovery finds those that should be tried at once:
//
//   - of an integration that an operator has edited, including keys for which keyMayRecover holds, and
//     passwords only if the edit has changed the login, because providers count failed logins;
//   - without an entry in the schedule, as earlier versions left them.
//
// It also finds active accounts that need an entry and have none, or a later one: those of versions
// that neither verified credentials nor announced their end, those whose provider's entry has a
// facts_request since, and those that began to rest under other settings.

// recovery searches the shards of this node for such accounts. Methods may be called
// concurrently, except run.
type recovery struct {
	mu     sync.Mutex
	seen   map[string]*registry.Integration // the integrations as they were written last
	edited map[string]bool                  // integrations whose accounts should be tried; true: those with passwords, too
	shards map[int]struct{}                 // that are owned here since the last search
	signal chan struct{}
}

func newRecovery() *recovery {
	return &recovery{seen: make(map[string]*registry.Integration), edited: make(map[string]bool), shards: make(map[int]struct{}), signal: make(chan struct{}, 1)}
}

// note remembers an integration that this node has not seen written yet, so that the next write can be compared.
func (r *recovery) note(in *registry.Integration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.seen[in.ID] = cmp.Or(r.seen[in.ID], in)
}

// written says that an integration was written. Its version tells whether an operator has
// edited it.
func (r *recovery) written(in *registry.Integration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if before := r.seen[in.ID]; before == nil || before.Version != in.Version {
		r.seen[in.ID] = in
		r.edited[in.ID] = r.edited[in.ID] || before == nil || !before.Entry.SendsPassword() || !registry.SameLogin(before, in)
		r.wake()
	}
}

// shardAcquired says that this node has taken a shard over.
func (r *recovery) shardAcquired(shard int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.shards[shard] = struct{}{}
	r.wake()
}

func (r *recovery) wake() {
	select {
	case r.signal <- struct{}{}:
	default:
	}
}

// take returns what to search for, and where.
func (r *recovery) take() (edited map[string]bool, shards map[int]struct{}) {
	r.mu.Lock()
	defer r.mu.Unlock()
	edited, shards = r.edited, r.shards
	r.edited, r.shards = make(map[string]bool), make(map[int]struct{})
	return edited, shards
}

// run searches until the system is stopped, one shard at a time.
func (r *recovery) run(s *System) {
	for {
		select {
		case <-s.ctx.Done():
			return
		case <-r.signal:
		}
		edited, shards := r.take()
		for id, sh := range s.shards {
			if _, isNew := shards[id]; (isNew || len(edited) > 0) && sh.mayHoldRecovering(edited, isNew) {
				sh.searchRecovering(edited)
			}
		}
	}
}

// searchShare is how many times as long as it has read the search rests: a shard may have very many accounts.
const searchShare = 20

// mayHoldRecovering reports whether the shard may have accounts to try at once: of the
// edited integrations, or of any.
func (sh *shard) mayHoldRecovering(edited map[string]bool, all bool) bool {
	counts, known, err := sh.store.Counts()
	return err != nil || !known || slices.ContainsFunc(counts, func(c model.Count) bool {
		_, wanted := edited[c.Integration]
		if c.Accounts == 0 || !all && !wanted {
			return false
		}
		in := sh.sys.integration(c.Integration)
		if c.Resting && (wanted || (&schedule.Planner{Policy: &sh.sys.policy, Integration: in}).MayEndRests()) {
			return true
		}
		return c.State == model.StateNeedsReauth || c.State == model.StateActive && (schedule.ChecksKeys(in) || in.Entry.AccessTokenLifetime > schedule.ExpiryWarningLead)
	})
}

// searchRecovering schedules the accounts that should be tried at once.
func (sh *shard) searchRecovering(edited map[string]bool) {
	err := sh.scan(sh.sys.ctx, model.Query{}, searchShare, func(a *model.Account) bool {
		p := sh.planner(a, time.Now())
		loginChanged, wanted := edited[a.Integration]
		if a.MayRecover() && a.Kind == model.KindValuesExchange {
			wanted = loginChanged
			sh.sys.recovery.note(p.Integration)
		}
		needsRefresh := a.MayRecover() && (wanted || a.NextRefreshAt.IsZero())
		needsCheck := wanted && keyMayRecover(a)
		return needsRefresh || needsCheck || p.IsUnplanned(a)
	}, func(found []model.Account) error {
		for i := range found {
			sh.sys.ask(sh.sys.ctx, change(found[i].Ref, (*account).tryAgain))
		}
		return nil
	})
	if err != nil && sh.sys.ctx.Err() == nil {
		sh.sys.log.Error("accounts that may recover could not be looked for", "shard", sh.id, "err", err)
	}
}

// tryAgain schedules an account that may recover, to be tried at once, or one that is unplanned.
func (a *account) tryAgain() error {
	switch d := a.draft(); {
	case !a.exists || a.job != nil:
	case a.rec.MayRecover():
		return a.reschedule(d.Now)
	case keyMayRecover(a.rec):
		return a.beginCheck(&check{})
	case d.IsUnplanned(a.rec):
		d.Plan(&d.After)
		return a.commit(d)
	}
	return nil
}
