package httpapi

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/activity/audit"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

const (
	// maxAuditCallers bounds the callers that a search counts. Minted keys count as their parents.
	maxAuditCallers = 1000
	// auditCursor is the format of the position at which a search continues.
	auditCursor = "%d.%d.%d.%d"
)

// searchAudit answers GET /v1/audit/entries with the newest entries that match.
func (a *api) searchAudit(req *request) error {
	if err := req.readsAudit(); err != nil {
		return err
	}
	values, err := req.auditQuery("callers", "limit", "cursor")
	if err != nil {
		return err
	}
	search, err := req.auditSearch(values)
	if err != nil {
		return err
	}
	callers := callerCounts{byKey: map[string]*wire.AuditCaller{}}
	withCallers, err := clean.Bool(cmp.Or(values.Get("callers"), "false"))
	if err != nil {
		return invalid("Query parameter callers must be true or false.")
	}
	if withCallers {
		search.Each = callers.add
	}
	found := req.findInAudit(search)
	out := wire.AuditPage{
		Entries: make([]wire.AuditEntry, len(found.Entries)), Callers: callers.list(), MoreCallers: callers.more,
		Nodes: listOf(found.Nodes), FromReplica: len(found.FromReplica), Unread: len(found.Unread), Recording: a.Audit.Keep() > 0,
	}
	if found.CompleteSince.After(search.Since) {
		out.CompleteSince = wire.At(found.CompleteSince)
	}
	for i, e := range found.Entries {
		out.Entries[i] = wire.AuditEntry(e)
	}
	if p := found.Next; p != nil {
		out.NextCursor = encodeCursor(fmt.Sprintf(auditCursor, p.UnixNano, p.Group, p.Record, p.Index))
	}
	return req.json(http.StatusOK, out)
}

// findInAudit runs a search. A caller that prefers to wait decides how long it may take. For other callers
// the search stops before the request does, so that they get what has been found.
func (req *request) findInAudit(s audit.Search) (found audit.Found) {
	if req.prefersToWait() {
		req.withProgress(func(report func(int)) {
			s.Progress = report
			found = req.a.Audit.Find(req.r.Context(), s)
		})
		return found
	}
	ctx, cancel := context.WithTimeout(&req.ctx, req.a.timeout*2/3)
	defer cancel()
	return req.a.Audit.Find(ctx, s)
}

// auditSearch reads the filters and the page of a search.
func (req *request) auditSearch(values url.Values) (s audit.Search, err error) {
	if s.Since, s.Until, err = auditTimes(values, time.Now()); err != nil {
		return s, err
	}
	if s.Limit, err = limitWithin(values, 100, 1000); err != nil {
		return s, err
	}
	if s.Match, err = req.auditFilter(values); err != nil {
		return s, err
	}
	s.Needs = auditNeeds(values)
	cursor, err := decodeCursor(values)
	if err != nil || cursor == "" {
		return s, err
	}
	p := &audit.Position{}
	if _, err := fmt.Sscanf(cursor, auditCursor, &p.UnixNano, &p.Group, &p.Record, &p.Index); err != nil {
		return s, invalid("Query parameter cursor does not come from this list. Send next_cursor of the page before.")
	}
	s.Before = p
	return s, nil
}

// auditNeeds returns what the filters of auditFilter demand of single fields.
func auditNeeds(values url.Values) audit.Needs {
	needs := audit.Needs{}
	for _, name := range []string{"tenant", "user", "account"} {
		if wanted := values.Get(name); wanted != "" {
			needs[name] = func(value string) bool { return value == wanted }
		}
	}
	if key := values.Get("key"); key != "" {
		needs["key"] = func(id string) bool { return id == key || storedKeyOf(id) == key }
	}
	if action := values.Get("action"); action != "" {
		needs["request"] = func(request string) bool { return wire.AuditAction(request) == action }
	}
	return needs
}

// callerCounts counts entries by their caller.
type callerCounts struct {
	byKey map[string]*wire.AuditCaller
	more  bool
}

func (c *callerCounts) add(e *audit.Entry) {
	if e.Key == "" {
		return
	}
	key := storedKeyOf(e.Key)
	caller := c.byKey[key]
	if caller == nil {
		if len(c.byKey) == maxAuditCallers {
			c.more = true
			return
		}
		caller = &wire.AuditCaller{Key: key, FirstAt: wire.At(e.At)}
		c.byKey[key] = caller
	}
	caller.Entries++
	if e.At.Before(caller.FirstAt.Time) {
		caller.FirstAt = wire.At(e.At)
	}
	if !e.At.Before(caller.LastAt.Time) {
		caller.LastAt, caller.LastFrom = wire.At(e.At), e.From
	}
}

// list returns the callers, beginning with the one that has the most entries.
func (c *callerCounts) list() (all []wire.AuditCaller) {
	for _, caller := range c.byKey {
		all = append(all, *caller)
	}
	slices.SortFunc(all, func(a, b wire.AuditCaller) int { return cmp.Or(b.Entries-a.Entries, strings.Compare(a.Key, b.Key)) })
	return all
}
