package actors

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/internal/catalog/revocationrules"
	"github.com/grantd/grantd/internal/integration"
	"github.com/grantd/grantd/internal/model"
)

// An account whose person grantd is still asking for may hold any grant of its OAuth client. This file finds such
// accounts, so that revocations can wait for them (I9).

// One of these and an integration's id together are the id under which shards count those accounts, or all active ones.
// It is longer than the id of a real grant, so nodes before 1.3.0 find no holder.
const (
	unidentifiedGrant = "the unidentified grants of the integration "
	anyGrant          = "the grants of all active accounts of the integration "
)

// maxLookupsPerQuery bounds the lookups that one try of a revocation causes in a shard.
const maxLookupsPerQuery = 8

func (r revokerAccounts) UnidentifiedGrants(in *integration.Integration) [][]byte {
	return r.idsForClient(unidentifiedGrant, in)
}

func (r revokerAccounts) AllGrants(in *integration.Integration) [][]byte {
	return r.idsForClient(anyGrant, in)
}

// idsForClient returns an id for each integration that a revocation with another's OAuth client could reach.
func (r revokerAccounts) idsForClient(prefix string, in *integration.Integration) (ids [][]byte) {
	sys := r.shard.sys
	if sys.describe == nil {
		return nil
	}
	rules := revocationrules.Of(&in.Entry)
	family := rules.RevokedClients(in.ClientID)
	candidates := sys.integrations.WithClient(in.ClientID)
	if family != "" { // Only this entry's pattern says which clients belong together, so no index has them.
		candidates = sys.integrations.All()
	}
	for _, other := range candidates {
		if other.Entry.TokenURL != in.Entry.TokenURL {
			continue
		}
		if other.ClientID == in.ClientID || family != "" && family == rules.RevokedClients(other.ClientID) {
			ids = append(ids, []byte(prefix+other.ID))
		}
	}
	return ids
}

// unidentifiedIndex has a shard's accounts that may await their person, during one term of its leader. It reads the
// accounts of an integration when the first revocation asks for them. An entry is only a hint.
type unidentifiedIndex struct {
	// turn is held while the store is read, which pauses, so it cannot be a mutex.
	turn chan struct{}

	mu     sync.Mutex
	isRead map[string]bool                   // by integration
	refs   map[string]map[model.Ref]struct{} // by integration
}

func newUnidentifiedIndex() *unidentifiedIndex {
	return &unidentifiedIndex{turn: make(chan struct{}, 1), isRead: map[string]bool{}, refs: map[string]map[model.Ref]struct{}{}}
}

// forget drops the entries of a deleted integration.
func (x *unidentifiedIndex) forget(id string) {
	x.mu.Lock()
	defer x.mu.Unlock()
	delete(x.isRead, id)
	delete(x.refs, id)
}

// awaitsPerson reports whether a lookup may soon name the person of an account. A refresh can do that too, but waiting
// for one would let every import delay revocations while nothing fails.
func (s *System) awaitsPerson(rec *model.Account) bool {
	return protocol.AwaitsPerson(rec, time.Now()) && canBeAsked(s.integration(rec.Integration))
}

// indexUnidentified must follow each write of a record, even if that has failed.
func (sh *shard) indexUnidentified(rec *model.Account) {
	x := sh.unidentified.Load()
	if x == nil || !sh.sys.awaitsPerson(rec) {
		return
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	if refs := x.refs[rec.Integration]; refs != nil {
		refs[rec.Ref] = struct{}{}
	}
}

// readUnidentified adds the stored accounts of an integration to the index, once. It continues after the caller's
// timeout, so that the next try gets an answer however large the shard is.
func (sh *shard) readUnidentified(ctx context.Context, x *unidentifiedIndex, id string) error {
	select {
	case x.turn <- struct{}{}:
		defer func() { <-x.turn }()
	case <-ctx.Done():
		return ctx.Err()
	}
	x.mu.Lock()
	if x.isRead[id] {
		x.mu.Unlock()
		return nil
	}
	x.refs[id] = make(map[model.Ref]struct{})
	x.mu.Unlock()
	isCurrent := func() bool { return sh.owned() && sh.unidentified.Load() == x }
	err := sh.yielding().Search(model.Query{Integration: id}, nil, func(a model.Account) bool {
		sh.indexUnidentified(&a)
		return isCurrent()
	})
	if err == nil && !isCurrent() {
		err = model.ErrNotOwner
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.refs[id] != nil { // Otherwise the integration was deleted meanwhile.
		x.isRead[id] = err == nil
	}
	return err
}

// countUnidentified counts some of an integration's accounts that await their person, and queues their lookups.
func (sh *shard) countUnidentified(ctx context.Context, id string) (n int, err error) {
	x := sh.unidentified.Load()
	if err := sh.readUnidentified(ctx, x, id); err != nil {
		return 0, err
	}
	x.mu.Lock()
	refs := slices.Collect(maps.Keys(x.refs[id]))
	x.mu.Unlock()
	for i := 0; i < len(refs) && n < maxLookupsPerQuery; i++ {
		rec, awaits, err := sh.checkUnidentified(x, id, refs[i])
		if err != nil {
			return 0, err
		}
		if !awaits {
			continue
		}
		n++
		if rec.CanServe(0, time.Now()) {
			sh.sys.queueLookup(accountLookup{rec: &rec, person: true})
		}
	}
	return n, nil
}

// checkUnidentified reads the account of an entry, and deletes the entry if it is outdated.
func (sh *shard) checkUnidentified(x *unidentifiedIndex, id string, ref model.Ref) (rec model.Account, awaits bool, err error) {
	x.mu.Lock() // A write that follows the read must also follow the deletion.
	defer x.mu.Unlock()
	rec, _, err = sh.store.Load(ref)
	if err != nil && !errors.Is(err, model.ErrNotFound) {
		return rec, false, err
	}
	awaits = rec.Integration == id && sh.sys.awaitsPerson(&rec)
	if !awaits {
		delete(x.refs[id], ref)
	}
	return rec, awaits, nil
}
