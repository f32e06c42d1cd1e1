package actors

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/actors/narrow"
	"github.com/grantd/grantd/internal/model"
)

// view is where an account's actor publishes its record after each commit. A published
// record is never changed.
type view struct {
	record atomic.Pointer[model.Account] // nil: nothing published yet
	narrow atomic.Pointer[narrow.View]   // nil if there are no narrow tokens
	// replacing is set while the actor commits another token or state. The store shows that change
	// before the actor can publish it, so record may be older than what a caller has already seen.
	replacing atomic.Bool
	// used is when the actor had its last message, or the view was last read, as
	// Unix seconds; it keeps the actor from being passivated.
	used atomic.Int64
	// busy and pending keep the actor in memory: it has work of its own, or messages that
	// are not handled yet.
	busy    atomic.Bool
	pending atomic.Int64
	// queued is set while a refresh waits for its permit.
	queued atomic.Bool
}

// snapshots are the views of all accounts that have actors. Reads use them without going
// through the mailboxes. The number of actors bounds them.
type snapshots struct{ m sync.Map } // model.Ref -> *view

// get returns the record that the account's actor published last. If it returns nil, the caller
// reads the store; replacing then says whether an actor is about to publish the next record.
func (s *snapshots) get(ref model.Ref, now time.Time) (rec *model.Account, replacing bool) {
	v, ok := s.m.Load(ref)
	if !ok {
		return nil, false
	}
	view := v.(*view)
	if sec := now.Unix(); view.used.Load() != sec {
		view.used.Store(sec)
	}
	return view.published()
}

// look is get for a read that must not keep the actor in memory.
func (s *snapshots) look(ref model.Ref) *model.Account {
	v, ok := s.m.Load(ref)
	if !ok {
		return nil
	}
	rec, _ := v.(*view).published()
	return rec
}

func (v *view) published() (rec *model.Account, replacing bool) {
	if v.replacing.Load() {
		return nil, true
	}
	return v.record.Load(), false
}

// narrow returns the narrow tokens that the account's actor published last, or nil.
func (s *snapshots) narrow(ref model.Ref) *narrow.View {
	v, ok := s.m.Load(ref)
	if !ok {
		return nil
	}
	return v.(*view).narrow.Load()
}

// busy reports whether the account's actor is at work, maybe with a refresh that others can
// wait for.
func (s *snapshots) busy(ref model.Ref) bool {
	v, ok := s.m.Load(ref)
	return ok && (v.(*view).busy.Load() || v.(*view).pending.Load() > 0)
}

// isQueued reports whether a refresh of the account waits for its permit.
func (s *snapshots) isQueued(ref model.Ref) bool {
	v, ok := s.m.Load(ref)
	return ok && v.(*view).queued.Load()
}

func (s *snapshots) add(ref model.Ref, v *view) { s.m.Store(ref, v) }
func (s *snapshots) withdraw(ref model.Ref)     { s.m.Delete(ref) }
