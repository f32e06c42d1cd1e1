package revocation

import (
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// A finished revocation can still affect a consent. The provider may have issued the new grant just before it revoked, or
// may still be working on a request with an unknown outcome, which the answer to a later try does not stop.

// finishedTime is for how long such a revocation is remembered.
const finishedTime = time.Minute

// finished is such a revocation.
type finished struct {
	*entry
	at         time.Time
	isInFlight bool // Otherwise the provider has accepted it.
}

// noteAccepted follows the provider's answer, before the revocation leaves the store.
func (x *index) noteAccepted(v *model.Revocation) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.remember(finished{entry: entryOf(v), at: time.Now()})
}

// noteRemoved follows the removal of an entry, which may be nil. The caller holds the lock.
func (x *index) noteRemoved(e *entry, now time.Time) {
	if e != nil && e.mayStillTakeEffect(now) {
		x.remember(finished{entry: e, at: now, isInFlight: true})
	}
}

// remember uses a timer, so that an idle shard does not keep the names of deleted accounts.
func (x *index) remember(f finished) {
	x.finished = append(x.finished, f)
	time.AfterFunc(finishedTime, x.forgetOldest)
}

func (x *index) forgetOldest() {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.finished[0] = finished{}
	x.finished = x.finished[1:]
}

// finishedFor returns the finished revocations that may have invalidated a consent's grant, or may yet do so.
func (x *index) finishedFor(q *model.ConsentQuery, now time.Time) []finished {
	x.mu.Lock()
	defer x.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(x.finished), func(f finished) bool { return !f.affects(q, now) })
}

func (f *finished) affects(q *model.ConsentQuery, now time.Time) bool {
	if !f.isInFlight {
		return f.hasGrantOf(q) && now.Sub(f.at) < q.GrantAge
	}
	isOwn := f.due.Ref == q.Ref && f.Integration == q.Integration && f.Origin != model.OriginDiscarded
	return isOwn || f.hasGrantOf(q)
}
