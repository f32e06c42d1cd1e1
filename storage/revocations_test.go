package storage

import (
	"errors"
	"reflect"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// toRevoke is a grant of an account, to be revoked some time after t0.
func toRevoke(id string, r model.Ref, after time.Duration) model.Revocation {
	a := account(r, t0)
	a.HistoryNext = 0
	a.Revoke = ""
	return model.Revocation{
		ID: id, Account: a, HadFurtherSecrets: true, AreSecretsCounted: true, Choice: model.RevokeAlways, Origin: model.OriginReplaced, State: model.RevocationResumed,
		Reason: model.DelayRequestFailed, RevealsOthers: true, Answer: model.RevocationAnswer{At: t0, Status: 401, Code: "invalid_client"},
		Since: t0, At: t0.Add(after), Tries: 3,
	}
}

func revocations(t *testing.T, g *Group, limit int) (ids string, all []model.Revocation) {
	t.Helper()
	all, err := g.Revocations(model.Due{}, limit)
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range all {
		ids += r.ID
	}
	return ids, all
}

func TestRevocationsComeAndGoWithTheRecord(t *testing.T) {
	g := openMem(t).Group(1)
	one, two := ref(1), ref(2)
	a := change(t, g, 1, model.Change{Ref: one, After: account(one, t0), Revoke: []model.Revocation{toRevoke("b", one, time.Hour), toRevoke("c", one, 2*time.Hour)}})
	change(t, g, 2, model.Change{Ref: two, After: account(two, t0), Revoke: []model.Revocation{toRevoke("a", two, time.Minute)}})
	ids, all := revocations(t, g, 10)
	if ids != "abc" {
		t.Fatalf("in order of time come %q", ids)
	}
	want := toRevoke("b", one, time.Hour)
	want.Revision = 1
	if !reflect.DeepEqual(all[1], want) {
		t.Errorf("\n got %+v\nwant %+v", all[1], want)
	}
	if ids, _ := revocations(t, g, 2); ids != "ab" {
		t.Errorf("of two come %q", ids)
	}
	before := a
	change(t, g, 3, model.Change{Ref: one, Expect: 1, Before: &before, After: a.Clone(), Revoked: all[1:2]})
	if ids, _ := revocations(t, g, 10); ids != "ac" {
		t.Errorf("after the second is over come %q", ids)
	}
}

func TestRevocationsAreReadOnAndOneByOne(t *testing.T) {
	g := openMem(t).Group(1)
	one := ref(1)
	first, second := toRevoke("a", one, time.Hour), toRevoke("b", one, time.Hour)
	change(t, g, 1, model.Change{Ref: one, After: account(one, t0), Revoke: []model.Revocation{second, first}})
	if all, err := g.Revocations(first.Due(), 10); err != nil || len(all) != 1 || all[0].ID != "b" {
		t.Errorf("after the first come %+v, %v", all, err)
	}
	if v, err := g.Revocation(second.Due()); err != nil || v.ID != "b" || v.Revision != 1 {
		t.Errorf("the second is %+v, %v", v, err)
	}
	gone := second.Due()
	gone.Revocation = "c"
	if _, err := g.Revocation(gone); !errors.Is(err, model.ErrNotFound) {
		t.Errorf("one that is not there: %v", err)
	}
}

func TestARevocationIsPutOffOnce(t *testing.T) {
	g := openMem(t).Group(1)
	r := ref(1)
	change(t, g, 1, model.Change{Ref: r, After: account(r, t0), Revoke: []model.Revocation{toRevoke("a", r, time.Minute), toRevoke("b", r, time.Hour)}})
	_, all := revocations(t, g, 10)
	later := all[0]
	later.At, later.Tries = t0.Add(2*time.Hour), 4
	batch, err := EncodeRetry(all[0], later)
	if err != nil {
		t.Fatal(err)
	}
	results, err := g.Apply([]Command{{Index: 2, Term: 1, Batch: batch}, {Index: 3, Term: 1, Batch: batch}})
	if err != nil || results[0].Conflict || !results[1].Conflict {
		t.Errorf("put off twice: %+v, %v", results, err)
	}
	ids, all := revocations(t, g, 10)
	if ids != "ba" || all[1].Tries != 4 || !all[1].At.Equal(later.At) || all[1].Revision != 2 {
		t.Errorf("then come %q: %+v", ids, all)
	}
}

func TestRevocationsOfOthersAreRefused(t *testing.T) {
	r := ref(1)
	for name, bad := range map[string]model.Revocation{"of another account": toRevoke("a", ref(2), 0), "without an id": toRevoke("", r, 0), "with a bad id": toRevoke("a\x00b", r, 0)} {
		for _, c := range []model.Change{{Revoke: []model.Revocation{bad}}, {Revoked: []model.Revocation{bad}}} {
			c.Ref, c.After = r, account(r, t0)
			if _, err := Encode(c); !errors.Is(err, ErrBadChange) {
				t.Errorf("%s: %v", name, err)
			}
		}
	}
}
