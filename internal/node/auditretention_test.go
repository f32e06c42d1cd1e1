package node_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/activity/audit"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

// TestSizeLimitOfTheAuditLog runs three nodes for a moment on each of twelve days. On the tenth, a leaked key reads a
// token, and on the last it floods the log. Then the operator sets a limit that is too small even for a week.
func TestSizeLimitOfTheAuditLog(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const day, days = 24 * time.Hour, 12
		var limit uint64
		c := nodetest.Start(t, nodetest.Options{Shards: 2, Configure: func(cfg *node.CoreConfig) { cfg.MaxAuditBytes = limit }})
		names, began := c.Names(), time.Now()
		read := func(key string, times int) {
			recorder := c.Core("n1").Audit
			for range times {
				recorder.Record(audit.Entry{At: time.Now(), Request: "GET /v1/accounts/{tenant}/{account}/token", Tenant: "acme", Account: model.NewID(), Key: key})
			}
			c.Await(time.Minute, "the entries to be stored", func() bool { return recorder.Stats().Pending == 0 })
		}
		restartAfter := func(pause time.Duration) {
			for _, name := range names {
				c.Kill(name)
			}
			time.Sleep(pause)
			c.Start(names...)
			c.Balance()
		}
		status := func() (size wire.AuditLogSize) {
			time.Sleep(20 * time.Second)
			st, err := c.Admin.Status(t.Context())
			c.Must(err)
			return *st.AuditLog
		}
		for d := range days {
			read("worker", 100)
			if d == days-7 {
				read("leaked", 1)
			}
			restartAfter(day - time.Hour/2)
		}
		before := status()
		read("leaked", 3000)
		after := status()
		if after.Bytes < 2*before.Bytes || *before.BytesPerDay == 0 || *after.ProjectedBytes != *before.ProjectedBytes || *after.ProjectedBytes != 30**after.BytesPerDay {
			t.Errorf("a burst has changed %d bytes and a projection of %d into %d and %d", before.Bytes, *before.ProjectedBytes, after.Bytes, *after.ProjectedBytes)
		}
		trace := func(key string, since time.Time) wire.KeyTrace {
			trace, err := c.API("n2", nodetest.AdminKey).TraceKeyFully(t.Context(), key, client.TraceFilter{Since: since}, nil)
			c.Must(err)
			return trace
		}
		if all := trace("worker", began); len(all.Actions) != days*100 || all.Incomplete || !all.CompleteSince.IsZero() {
			t.Errorf("without a limit, %d reads are left: %q", len(all.Actions), all.Warnings)
		}

		limit = 1
		restartAfter(0)
		if pruned := status(); pruned.Bytes >= after.Bytes {
			t.Errorf("the log had %d bytes, and has %d", after.Bytes, pruned.Bytes)
		}
		if week := trace("leaked", time.Now().Add(-7*day)); len(week.Actions) != 3001 || week.Incomplete || len(week.Warnings) > 0 {
			t.Errorf("the last week has %d reads of the leaked key: %q", len(week.Actions), week.Warnings)
		}
		all := trace("worker", began)
		completeSince := all.CompleteSince.Time
		if len(all.Actions) > 8*100 || !all.Incomplete || time.Since(completeSince) < 7*day || all.Actions[0].FirstAt.Before(completeSince) {
			t.Errorf("%d reads are left since %v: %q", len(all.Actions), completeSince, all.Warnings)
		}
		changes := client.AuditFilter{Since: began, Action: wire.ActionChange}
		page, err := c.Admin.SearchAudit(t.Context(), client.AuditSearch{AuditFilter: changes})
		if err != nil || len(page.Entries) == 0 || page.Entries[0].Request != audit.RequestEarlyRemoval || !page.CompleteSince.Equal(completeSince) {
			t.Errorf("a search finds %+v: %v", page, err)
		}
		var file bytes.Buffer
		c.Must(c.Admin.ExportAudit(t.Context(), changes, &file))
		if end, err := audit.CheckExport(&file); err != nil || end.Since.Sub(completeSince).Abs() > time.Millisecond {
			t.Errorf("an export begins at %v: %v", end.Since, err)
		}
		if v, err := c.Admin.VerifyAudit(t.Context()); err != nil || len(v.Faults) > 0 {
			t.Errorf("the copies have the faults %+v: %v", v.Faults, err)
		}
	})
}

func TestATimeWithoutTheAuditLogIsAGap(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		keep := time.Hour
		c := nodetest.Start(t, nodetest.Options{Alone: true, Configure: func(cfg *node.CoreConfig) { cfg.KeepAudit = keep }})
		restartWith := func(d time.Duration) {
			c.Stop("n1")
			keep = d
			c.Start("n1")
			time.Sleep(5 * time.Second)
		}
		check := func(what string, since time.Time, wantGaps int) {
			t.Helper()
			trace, err := c.Admin.TraceKeyFully(t.Context(), "leaked", client.TraceFilter{Since: since}, nil)
			c.Must(err)
			page, err := c.Admin.SearchAudit(t.Context(), client.AuditSearch{AuditFilter: client.AuditFilter{Since: since, Key: "leaked"}})
			if err != nil || len(page.Entries) != wantGaps || trace.Incomplete != (wantGaps > 0) {
				t.Errorf("%s: a search finds %+v, and a trace warns %q: %v", what, page.Entries, trace.Warnings, err)
			}
		}
		began := time.Now()
		restartWith(time.Hour)
		check("a restart", began, 0)
		restartWith(0)
		if trace, err := c.Admin.TraceKey(t.Context(), "leaked", client.TraceFilter{}); err != nil || !trace.Incomplete {
			t.Errorf("while the log is off, a trace warns %q: %v", trace.Warnings, err)
		}
		inside := client.AuditFilter{Since: time.Now(), Until: time.Now().Add(time.Second), Key: "leaked"}
		restartWith(0)
		restartWith(time.Hour)
		for filter, want := range map[client.AuditFilter]int{inside: 1, {Since: began, Until: began.Add(time.Second), Key: "leaked"}: 0} {
			var file bytes.Buffer
			c.Must(c.Admin.ExportAudit(t.Context(), filter, &file))
			page, err := c.Admin.SearchAudit(t.Context(), client.AuditSearch{AuditFilter: filter})
			if err != nil || len(page.Entries) != want || bytes.Count(file.Bytes(), []byte(audit.RequestResumed)) != want {
				t.Errorf("from %v on, a search finds %+v, and an export has %s: %v", filter.Since, page.Entries, &file, err)
			}
		}
		resumed := time.Now()
		restartWith(time.Hour)
		check("a period with the gap", began, 1)
		check("a later period", resumed, 0)
	})
}

func TestEntriesThatAStopLosesAreAGap(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{Configure: func(cfg *node.CoreConfig) { cfg.KeepAudit = time.Hour }})
		began := time.Now()
		c.Stop("n2")
		c.Stop("n3")
		for range 5 {
			c.Core("n1").Audit.Record(audit.Entry{At: time.Now(), Request: "PUT /x"})
		}
		for range 2 { // The second restart loses nothing.
			c.Stop("n1")
			if _, runs := c.Running("n2"); runs {
				c.Start("n1")
			} else {
				c.Start("n1", "n2", "n3")
			}
			time.Sleep(time.Minute)
			page, err := c.Admin.SearchAudit(t.Context(), client.AuditSearch{AuditFilter: client.AuditFilter{Since: began, Key: "leaked"}})
			if err != nil || len(page.Entries) != 1 || page.Entries[0].Lost != 5 {
				t.Errorf("a search finds %+v: %v", page.Entries, err)
			}
		}
	})
}

// sizedDisk is a disk that reports its size.
type sizedDisk struct {
	vfs.FS
	size uint64
}

func (d sizedDisk) GetDiskUsage(string) (vfs.DiskUsage, error) {
	return vfs.DiskUsage{TotalBytes: d.size, AvailBytes: 1 << 40}, nil
}

// TestDefaultLimitOfTheAuditLog runs three nodes for a moment on each day. Only one has a disk so small that a third
// of it holds less than a week. The cluster that is upgraded has had no limit for its first ten days.
func TestDefaultLimitOfTheAuditLog(t *testing.T) {
	t.Parallel()
	for what, upgradeDay := range map[string]int{"a new cluster": 0, "an upgraded cluster": 10} {
		t.Run(what, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				today := 0
				c := nodetest.Start(t, nodetest.Options{Shards: 1, RareHeartbeats: true, Configure: func(cfg *node.CoreConfig) {
					disk := sizedDisk{cfg.FS, 1 << 40}
					if cfg.Name == "n2" {
						disk.size = 3 << 10
					}
					cfg.FS, cfg.LimitAuditByDisks = disk, today >= upgradeDay
				}})
				names, began := c.Names(), time.Now()
				firstRemoval := max(9, upgradeDay+8)
				for today <= firstRemoval {
					for range 100 {
						c.Core("n1").Audit.Record(audit.Entry{At: time.Now(), Request: "GET /x", Tenant: "acme", Account: model.NewID()})
					}
					c.Core("n1").Audit.Record(audit.Entry{At: time.Now(), Request: "PUT /x"})
					time.Sleep(40 * time.Second)
					st, err := c.Admin.Status(t.Context())
					c.Must(err)
					page, err := c.Admin.SearchAudit(t.Context(), client.AuditSearch{AuditFilter: client.AuditFilter{Since: began}})
					c.Must(err)
					findings := fmt.Sprint(st.Findings)
					announced, exceeded := strings.Contains(findings, "beyond 1 KiB, a third"), strings.Contains(findings, "never removes")
					removed := !page.CompleteSince.IsZero()
					wantAnnounced := upgradeDay > 0 && today >= upgradeDay && today < firstRemoval
					if announced != wantAnnounced || exceeded != (today >= upgradeDay) || removed != (today == firstRemoval) {
						t.Errorf("day %d: complete since %v, with the findings %s", today, page.CompleteSince, findings)
					}
					if removed && time.Since(page.CompleteSince.Time) < 7*24*time.Hour {
						t.Errorf("the log is complete only since %v", page.CompleteSince)
					}
					for _, name := range names {
						c.Kill(name)
					}
					time.Sleep(23*time.Hour + 30*time.Minute)
					today++
					c.Start(names...)
				}
			})
		})
	}
}

// TestPackedAuditLogIsRestoredAndExpires follows packed entries through a backup, until they are gone as erasure promises.
func TestPackedAuditLogIsRestoredAndExpires(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const keep = 4 * time.Hour
		c := nodetest.Start(t, nodetest.Options{Alone: true, Shards: 1, Configure: func(cfg *node.CoreConfig) { cfg.KeepAudit = keep }})
		period := client.AuditFilter{Since: time.Now(), Tenant: "acme"}
		for range 100 {
			c.Core("n1").Audit.Record(audit.Entry{At: time.Now(), Request: "GET /x", Tenant: "acme", Account: model.NewID()})
			time.Sleep(time.Second)
		}
		look := func(name string, after time.Duration) (entries string, size int64) {
			c.Stop(name)
			time.Sleep(after)
			c.Start(name)
			time.Sleep(20 * time.Second)
			var file bytes.Buffer
			api := c.API(name, nodetest.AdminKey)
			c.Must(api.ExportAudit(t.Context(), period, &file))
			if v, err := api.VerifyAudit(t.Context()); err != nil || len(v.Faults) > 0 {
				t.Errorf("node %s has the faults %+v: %v", name, v.Faults, err)
			}
			st, err := api.Status(t.Context())
			c.Must(err)
			entries, _, _ = strings.Cut(file.String(), `{"end":`)
			return entries, st.AuditLog.Bytes
		}
		want, plain := look("n1", 0)
		if got, packed := look("n1", 2*time.Hour); got != want || strings.Count(got, "\n") != 100 || packed > plain/3 {
			t.Errorf("%d bytes have become %d, with the entries\n%s", plain, packed, got)
		}
		c.Restore("n2", c.BackUp("n1"))
		c.Stop("n1")
		c.Start("n2")
		if got, restored := look("n2", 0); got != want || restored > plain/3 {
			t.Errorf("the restored log has %d bytes, and the entries\n%s", restored, got)
		}
		if got, left := look("n2", keep); got != "" || left > 1000 {
			t.Errorf("the expired log has %d bytes, and the entries\n%s", left, got)
		}
	})
}
