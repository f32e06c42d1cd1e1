package httpapi

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/activity/audit"
	"github.com/grantd/grantd/internal/activity/audit/signature"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

// Audit is the audit log of the whole cluster. Methods may be called concurrently.
type Audit interface {
	// Took records that a caller took a credential, Called that an agent made a call, and Record that a caller changed
	// something. They do not block.
	Took(audit.Entry, audit.Identity)
	Called(audit.Call)
	Record(audit.Entry)
	// Entries calls fn with the entries from since to until, in order, until fn fails. It returns the time from
	// which the log is complete.
	Entries(ctx context.Context, since, until time.Time, needs audit.Needs, fn func(audit.Entry) error) (time.Time, error)
	// Find returns the newest entries that match, and says which parts of the log it could not read.
	Find(context.Context, audit.Search) audit.Found
	// Keep returns how long entries are kept, or 0 if this node records none.
	Keep() time.Duration
	// Verify checks every copy of the log.
	Verify(ctx context.Context) (records int, faults []audit.Fault, err error)
	// Key returns the key that signs exports.
	Key(ctx context.Context) (signature.Key, error)
}

// took records that the caller used an account's credential without getting it.
func (req *request) took(ref model.Ref, generation uint64) {
	req.tookToken(ref, model.Token{Generation: generation}, req.key.Narrowing)
}

// tookToken records that the caller got an account's credential, which may be a narrow token.
func (req *request) tookToken(ref model.Ref, t model.Token, n model.Narrowing) {
	e := req.auditEntry()
	e.Narrowing = audit.DescribeNarrowing(n)
	e.Tenant, e.Account, e.Generation = ref.Tenant, ref.ID, t.Generation
	req.a.Audit.Took(e, audit.Identity{KeyCreatedAt: req.key.AsMaker().KeyCreatedAt, Secret: t.Secret})
}

// refreshedInDashboard records a refresh under the dashboard's own path, so that it counts as a change and not
// as a token that was taken.
func (req *request) refreshedInDashboard(ref model.Ref) {
	e := req.auditEntry()
	e.Request, e.Tenant, e.Account = "POST /ui/accounts/{tenant}/{account}/refresh", ref.Tenant, ref.ID
	req.a.Audit.Record(e)
}

// changed records that the caller changed something.
func (req *request) changed() {
	e := req.auditEntry()
	e.Tenant, e.Account, e.ID, e.Accounts = req.account.Tenant, req.account.ID, cmp.Or(req.r.PathValue("id"), req.made), req.count
	req.a.Audit.Record(e)
}

func (req *request) auditEntry() audit.Entry {
	e := audit.Entry{At: time.Now(), Request: methodLabel(req.r.Method) + " " + req.route.path, From: req.a.Proxies.Caller(req.r), RequestID: req.id[0]}
	if req.key != nil {
		e.Key, e.KeyVersion, e.Agent = req.key.ID, req.key.VersionIfRotated(), req.key.Agent
		e.User = cmp.Or(req.user, req.key.User)
		if req.key.Person != nil {
			e.Subject = req.key.Person.Subject
		}
	}
	return e
}

// readsAudit refuses keys that may not read the audit log.
func (req *request) readsAudit() error {
	if err := req.need(wire.PermAdmin); err != nil {
		return err
	}
	if !req.key.SeesWholeTenants() {
		return &problem{kind: kindForbidden, detail: "The audit log is for keys that see all accounts of a tenant, and this API key is limited to some."}
	}
	return nil
}

// exportAudit answers GET /v1/audit with a line for each entry, and a signature on the last.
func (a *api) exportAudit(req *request) error {
	if err := req.readsAudit(); err != nil {
		return err
	}
	values, err := req.auditQuery()
	if err != nil {
		return err
	}
	matches, err := req.auditFilter(values)
	if err != nil {
		return err
	}
	since, until, err := auditTimes(values, time.Now())
	if err != nil {
		return err
	}
	signs, err := a.Audit.Key(&req.ctx)
	if err != nil {
		return err
	}
	c := http.NewResponseController(req)
	_ = c.SetReadDeadline(time.Time{}) // the answer may take longer than other requests
	req.Header().Set("Content-Type", "application/x-ndjson")
	req.Header()["Cache-Control"] = valueNoStore
	out := audit.NewExport(&slowAnswer{ResponseWriter: req, c: c}, since, until)
	completeSince, err := a.Audit.Entries(req.r.Context(), since, until, auditNeeds(values), func(e audit.Entry) error {
		if !matches(&e) {
			return nil
		}
		return out.Add(wire.AuditEntry(e))
	})
	if err != nil {
		return cmp.Or(req.r.Context().Err(), err) // A caller who has left is no fault of the node.
	}
	out.CompleteOnlySince(completeSince)
	return out.Close(signs)
}

// auditQuery reads the filters of the audit log and some further parameters. It splits an account that is written as
// tenant/id, because entries have the two parts in separate fields.
func (req *request) auditQuery(further ...string) (url.Values, error) {
	values, err := req.query(append([]string{"since", "until", "tenant", "user", "account", "key", "action"}, further...)...)
	tenant, id, hasTenant := strings.Cut(values.Get("account"), "/")
	switch {
	case err != nil || !hasTenant:
		return values, err
	case tenant == "" || id == "":
		return nil, invalid("Query parameter account must be tenant/id, or an id alone.")
	case tenant != cmp.Or(values.Get("tenant"), tenant):
		return nil, invalid("Query parameters account and tenant name different tenants.")
	}
	values.Set("tenant", tenant)
	values.Set("account", id)
	return values, nil
}

// seesEntry reports whether an entry is in the scope of the caller's key.
func (req *request) seesEntry(e *audit.Entry) bool {
	if e.Tenant == "" {
		return req.key.Everywhere()
	}
	return req.key.SeesTenant(e.Tenant)
}

// auditFilter returns a function that selects the entries which the caller may see and has asked for. An entry
// about missing entries passes every filter, because those may have matched.
func (req *request) auditFilter(q url.Values) (func(*audit.Entry) bool, error) {
	if action := q.Get("action"); action != "" && !slices.Contains(wire.AuditActions(), action) {
		return nil, invalid("Query parameter action must be one of: %s.", strings.Join(wire.AuditActions(), ", "))
	}
	since, err := req.tenantSince()
	if err != nil {
		return nil, err
	}
	is := func(name, value string) bool { return q.Get(name) == "" || q.Get(name) == value }
	return func(e *audit.Entry) bool {
		if e.At.Before(since) {
			return false
		}
		return req.seesEntry(e) && (e.IsGap() || is("tenant", e.Tenant) && is("user", e.User) && is("account", e.Account) &&
			(is("key", e.Key) || is("key", storedKeyOf(e.Key))) && is("action", wire.AuditAction(e.Request)))
	}, nil
}

// storedKeyOf returns the id of the key that has minted a key. It returns the id of any other key, or of a
// person, unchanged.
func storedKeyOf(id string) string {
	if strings.HasPrefix(id, wire.PersonPrefix) {
		return id
	}
	parent, _, _ := strings.Cut(id, ".")
	return parent
}

// auditTimes reads since and until. By default, the answer has the last day.
func auditTimes(q url.Values, now time.Time) (since, until time.Time, err error) {
	since, until = now.Add(-24*time.Hour), now
	for name, at := range map[string]*time.Time{"since": &since, "until": &until} {
		text := q.Get(name)
		if text == "" {
			continue
		}
		if *at, err = clean.Time(text); err != nil {
			return since, until, invalid("Query parameter %s %s.", name, err)
		}
	}
	if until.Before(since) {
		return since, until, invalid("Query parameter since must not be later than until.")
	}
	return since, until, nil
}

// verifyAudit answers POST /v1/audit/verify with what is wrong with the copies of the log.
func (a *api) verifyAudit(req *request) error {
	if err := req.operatorOfEverything(); err != nil {
		return err
	}
	if _, err := req.query(); err != nil {
		return err
	}
	c := http.NewResponseController(req)
	_ = c.SetReadDeadline(time.Time{})
	_ = c.SetWriteDeadline(time.Time{})
	records, faults, err := a.Audit.Verify(req.r.Context())
	if errors.Is(err, context.Canceled) {
		panic(http.ErrAbortHandler) // the caller has gone
	}
	if err != nil {
		return err
	}
	_ = c.SetWriteDeadline(time.Now().Add(writeTimeout))
	out := wire.AuditVerification{Records: records, Faults: make([]wire.AuditFault, len(faults))}
	for i, f := range faults {
		out.Faults[i] = wire.AuditFault{Shard: int(f.Group), Node: f.Node, Record: f.Number, Problem: f.Err.Error(), Unread: errors.Is(f.Err, audit.ErrUnread)}
	}
	return req.json(http.StatusOK, out)
}
