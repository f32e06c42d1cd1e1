package backup

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/actors/schedule"
	"github.com/grantd/grantd/cluster/placement"
	"github.com/grantd/grantd/envelope"
	"github.com/grantd/grantd/internal/activity/audit/signature"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/registry/withdrawn"
	"github.com/grantd/grantd/storage"
)

// site is a cluster that writes its backups to a folder.
type site struct {
	t      *testing.T
	groups *groups
	key    signature.Key
	kek    *envelope.KEK
	folder string
}

func newSite(t *testing.T) *site {
	t.Helper()
	g, r, kek := newCluster(t)
	key, err := r.Signing.SigningKey(t.Context())
	must(t, err)
	return &site{t, g, key, kek, t.TempDir()}
}

func (s *site) backUp(name string) string {
	path := filepath.Join(s.folder, name)
	must(s.t, os.WriteFile(path, backupBytes(s.t, s.groups, s.key), 0o600))
	return path
}

// restore returns the quiet copy that comes out of a backup in the folder.
func (s *site) restore(path string, named ...string) (*site, Ended) {
	t, dir := s.t, s.t.TempDir()
	f, err := os.Open(path)
	must(t, err)
	defer func() { must(t, f.Close()) }()
	from, err := OpenFile(f)
	must(t, err)
	ended, err := Deletions(t.Context(), from, named, Place{Folder: s.folder})
	must(t, err)
	_, err = Restore(t.Context(), RestoreConfig{From: FromBackup(from), Dir: dir, KEK: s.kek, Deleted: ended})
	must(t, err)
	db, err := storage.Open(filepath.Join(dir, storeName), storage.Options{})
	must(t, err)
	t.Cleanup(func() { must(t, db.Close()) })
	meta, err := OpenOffline(db, MetaGroup)
	must(t, err)
	return &site{t, &groups{db: db, meta: meta}, s.key, s.kek, s.folder}, ended
}

// change changes an account of the first shard; nil: it removes the account.
func (s *site) change(id string, steps ...func(*protocol.Draft)) {
	shard, err := OpenOffline(s.groups.db, 0)
	must(s.t, err)
	for _, step := range steps {
		before, rev, err := shard.Account(model.Ref{Tenant: "acme", ID: id})
		must(s.t, err)
		change := model.Change{Remove: true}
		if step != nil {
			d := protocol.NewDraft(&before, schedule.Planner{Integration: &integration.Integration{ID: before.Integration}, Now: time.Now().UTC()}, "")
			step(d)
			d.Finish()
			change = d.Change
		}
		change.Ref, change.Expect, change.Before = before.Ref, rev, &before
		entry, err := storage.Encode(change)
		must(s.t, err)
		must(s.t, shard.Commit(entry))
	}
}

func handBackStep(d *protocol.Draft)   { d.HandBack(false) }
func adoptStep(d *protocol.Draft)      { d.After.Handover, d.After.UpdatedAt = model.Handover{}, d.Now }
func disconnectStep(d *protocol.Draft) { d.Disconnect(model.RevokeNever, "") }

// end deletes a tenant, and withdraws a secret, of one name.
func (s *site) end(name string) {
	job, err := json.Marshal(jobs.Job{Stage: jobs.StageDone, DoneAt: time.Now()})
	must(s.t, err)
	_, err = s.groups.meta.Put(s.t.Context(), "deletion/"+name, 0, job)
	must(s.t, err)
	s.withdraw(name, time.Now())
}

func (s *site) withdraw(secret string, at time.Time) {
	must(s.t, withdrawn.New(s.groups.meta).Withdraw(s.t.Context(), withdrawn.HashOf(model.NewSecret(secret)), withdrawn.Record{At: at}))
}

func (s *site) checkSecret(secret string) error {
	return withdrawn.New(s.groups.meta).Check(withdrawn.HashOf(model.NewSecret(secret)))
}

// wantObserved checks that these accounts are observed, and that all others wait for a refresh.
func (s *site) wantObserved(want ...string) {
	s.t.Helper()
	var got []string
	must(s.t, s.groups.db.Group(0).Accounts(model.Ref{}, "", func(a model.Account) bool {
		if a.Handover.Observed {
			got = append(got, a.ID)
		}
		if a.Schedule.NextRefreshAt.IsZero() != a.Handover.Observed {
			s.t.Errorf("%s: %+v, with a refresh at %v", a.ID, a.Handover, a.Schedule.NextRefreshAt)
		}
		return true
	}))
	if !slices.Equal(got, want) {
		s.t.Errorf("observed are %q, want %q", got, want)
	}
}

func TestABackupOfAQuietCopyOnlyAddsToWhatHasEnded(t *testing.T) {
	s, now := newSite(t), time.Now()
	s.withdraw("overlap", now.Add(time.Hour))
	b0 := s.backUp("b0")
	practice, _ := s.restore(b0)
	successor, _ := s.restore(b0)
	s.end("real")
	s.withdraw("overlap", now)
	s.change("0-0", handBackStep)
	b1 := s.backUp("b1")
	successor.end("successor")
	successor.change("0-1", handBackStep)
	successor.backUp("q1")
	practice.backUp("q2")

	for _, named := range [][]string{nil, {b1}} {
		restored, ended := s.restore(b0, named...)
		restored.wantObserved("0-0", "0-1")
		for _, name := range []string{"real", "successor"} {
			if !slices.ContainsFunc(ended.Customers, func(d jobs.Deleted) bool { return d.Tenant == name }) || restored.checkSecret(name) == nil {
				t.Errorf("with %q, the tenant or the secret %s is back", named, name)
			}
		}
		if got := restored.checkSecret("overlap"); fmt.Sprint(got) != withdrawn.ErrAt(now).Error() {
			t.Errorf("the overlap that was cut short: %v", got)
		}
	}

	must(t, placement.TakeOver(t.Context(), successor.groups.meta))
	successor.change("0-1", adoptStep)
	successor.backUp("b2")
	restored, _ := s.restore(b0)
	restored.wantObserved()
}

func TestAQuietCopyOfOlderDataUndoesNoAdoption(t *testing.T) {
	s := newSite(t)
	s.change("0-0", handBackStep)
	practice, _ := s.restore(s.backUp("b0"))
	s.change("0-0", adoptStep)
	b1 := s.backUp("b1")
	practice.backUp("q")
	restored, _ := s.restore(b1)
	restored.wantObserved()
}

func TestAHandBackOutlivesItsAccount(t *testing.T) {
	s := newSite(t)
	b0 := s.backUp("b0")
	for _, id := range []string{"0-0", "0-1", "0-2", "0-3", "0-4"} {
		s.change(id, handBackStep)
	}
	s.backUp("b1")
	s.change("0-0", disconnectStep)
	s.change("0-1", disconnectStep, nil)
	s.change("0-2", adoptStep)
	s.change("0-3", adoptStep, disconnectStep)
	s.change("0-4", adoptStep)
	s.change("0-5", handBackStep, disconnectStep) // No backup has it as observed.
	s.change("0-6", disconnectStep)
	s.change("0-7", disconnectStep, nil)
	s.backUp("b2")
	s.change("0-4", disconnectStep, nil)
	s.backUp("b3")
	restored, ended := s.restore(b0)
	restored.wantObserved("0-0", "0-1", "0-5")
	must(t, ended.HandBacks.Unread)
}

func TestTheSearchForHandBacksIsBounded(t *testing.T) {
	s := newSite(t)
	b0 := s.backUp("b0")
	s.change("0-0", handBackStep)
	b1 := s.backUp("b1")
	for i := range maxSearched {
		s.backUp(fmt.Sprint("with", i))
	}
	_, ended := s.restore(b0)
	must(t, ended.HandBacks.Unread)

	s.change("0-0", disconnectStep, nil)
	for i := range maxSearched {
		s.backUp(fmt.Sprint("without", i))
	}
	restored, ended := s.restore(b0)
	if restored.wantObserved(); ended.HandBacks.Unread == nil {
		t.Error("nothing says that backups were left out")
	}
	restored, _ = s.restore(b0, b1)
	restored.wantObserved("0-0")
}
