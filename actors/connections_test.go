package actors_test

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// checkConnections judges every commit of this package's tests by its records, and not by the lines from which the
// log is derived.
func (s faultyStore) checkConnections(c model.Change) {
	before, after := c.Before, &c.After
	if before == nil {
		before = &model.Account{}
	}
	if after.ConnectionsAreBehind() {
		s.t.Errorf("%s is committed with a connection log that is behind", c.Ref)
	}
	if before.ConnectionsAreBehind() { // Its entries may come from older lines.
		return
	}
	hasEntryNow := func(kinds ...model.ConnectionKind) bool {
		log := (&model.AccountView{Account: *after}).ConnectionLog()
		return log != nil && len(c.Lines) > 0 && slices.ContainsFunc(log.Entries, func(e model.ConnectionEntry) bool {
			return slices.Contains(kinds, e.Kind) && e.At.UnixMilli() == c.Lines[0].At.UnixMilli()
		})
	}
	isDisconnected := after.State == model.StateDisconnected
	hasOtherToken := len(after.Imports.Hash) > 0 && !bytes.Equal(after.Imports.Hash, before.Imports.Hash)
	isRefresh := before.Claim != nil && after.Claim == nil && after.Credential.LastRefreshAt.After(before.Credential.LastRefreshAt)
	ok := true
	switch {
	case c.Before == nil, hasOtherToken && after.Credential.Generation != before.Credential.Generation:
		ok = hasEntryNow(model.ConnectionConnected, model.ConnectionReconnected, model.ConnectionImported)
	case isDisconnected && before.State != model.StateDisconnected:
		ok = hasEntryNow(model.ConnectionDisconnected)
	case isRefresh, len(c.Lines) == 0:
		ok = bytes.Equal(after.Connections.Entries, before.Connections.Entries)
	}
	if !ok {
		s.t.Errorf("%s: the lines %+v take the connection log from %x to %x", c.Ref, c.Lines, before.Connections.Entries, after.Connections.Entries)
	}
}

func TestTheFirstWriteAfterAnUpgradeKeepsTheReconnectsOfTheHistory(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		ref, _ := r.account("crm")
		time.Sleep(time.Second)
		reconnectedAt := time.Now()
		r.importGrant(model.Import{Ref: ref, Reauthorise: true})
		store := r.host.Store(shardOf(ref))
		rec, rev, err := store.Load(ref)
		if err != nil {
			t.Fatal(err)
		}
		old := rec
		old.Connections = model.Connections{}
		if _, err := store.Commit(t.Context(), model.Change{Ref: ref, Expect: rev, Before: &rec, After: old}); err != nil {
			t.Fatal(err)
		}
		if log := new(r.get(ref)).ConnectionLog(); log != nil {
			t.Errorf("before the first write, the log is %+v", log)
		}
		if _, err := r.system.Edit(t.Context(), ref, model.Edit{DisplayName: new("Ada")}); err != nil {
			t.Fatal(err)
		}
		log := new(r.get(ref)).ConnectionLog()
		if len(log.Entries) != 2 || log.Entries[0].Kind != model.ConnectionReconnected || log.Complete || !log.CompleteSince.Equal(reconnectedAt) {
			t.Errorf("after it, the log is %+v", log)
		}
	})
}
