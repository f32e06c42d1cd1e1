package install

import (
	"context"
	"crypto/subtle"
	"errors"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/connect/records"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/registry/index"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/util/time/clock"
)

// Integrations looks up integrations.
type Integrations interface {
	connect.Integrations
	// IntegrationAt returns the last integration that had an id at some time, even if it was deleted since, or fails
	// with model.ErrNotFound.
	IntegrationAt(id string, at time.Time) (*integration.Integration, error)
}

// StoreConfig is what a Store is made of.
type StoreConfig struct {
	KV           records.KV
	Sealer       records.Sealer
	Integrations Integrations
	// Revocations returns the times of the mass revocations.
	Revocations func() (jobs.Revocations, error)
}

// Store has the installs. It implements connect.Installs, works on any node, and its methods may be called concurrently.
type Store struct {
	cfg      StoreConfig
	records  records.Table[record]
	counters Counters
}

// Counters count what this node has done with installs.
type Counters struct {
	Received atomic.Int64 // grants that were stored
	Claimed  atomic.Int64
	Expired  atomic.Int64
	Failed   atomic.Int64 // codes that brought no install
	Refused  atomic.Int64 // requests that were not valid
	Limited  atomic.Int64 // requests that exceeded a limit
}

// NewStore returns a Store.
func NewStore(c StoreConfig) *Store {
	return &Store{cfg: c, records: records.Table[record]{
		KV: c.KV, Prefix: prefix, NotFound: connect.ErrNoInstall, Clock: clock.New(), Index: index.New(c.KV, prefix, entryOf),
	}}
}

// Counters returns the counters, which keep changing.
func (s *Store) Counters() *Counters { return &s.counters }

// Summary describes an unclaimed install.
type Summary struct {
	ID, Integration      string
	Profile              model.Profile
	CreatedAt, ExpiresAt time.Time
}

// errPlacing means that a node is still looking for an account that needs the install's tokens.
var errPlacing = &model.Unavailable{Err: model.ErrOverloaded, Reason: "the install is still being stored", RetryAfter: time.Second}

// hasEnded reports whether an unclaimed install has expired, or was invalidated with its integration or by a mass revocation.
func (s *Store) hasEnded(r *record, revocations jobs.Revocations) bool {
	in, exists := s.cfg.Integrations.Integration(r.Integration)
	hasIntegration := exists && !in.CreatedAt.After(r.CreatedAt)
	return !time.Now().Before(r.ExpiresAt) || !hasIntegration || r.isRevoked(revocations)
}

func (r *record) isRevoked(revocations jobs.Revocations) bool {
	return revocations.Last(model.Ref{}, r.Integration).After(r.LastRevocation)
}

// checkClaimable returns why an install cannot be claimed, or nil.
func (s *Store) checkClaimable(r *record) error {
	revocations, err := s.cfg.Revocations()
	switch {
	case err != nil:
		return err
	case r.Step == stepClaimed:
		return connect.ErrInstallClaimed
	case !r.isUnclaimed() || s.hasEnded(r, revocations):
		return connect.ErrNoInstall
	case r.Step == stepPlacing:
		return errPlacing
	}
	return nil
}

func (s *Store) loadClaimable(id string) (*record, error) {
	r, _, err := s.records.Load(id)
	if err != nil {
		return nil, err
	}
	return r, s.checkClaimable(r)
}

// Open implements connect.Installs.
func (s *Store) Open(ctx context.Context, id string) (connect.Install, error) {
	r, err := s.loadClaimable(id)
	if err != nil {
		return connect.Install{}, err
	}
	install, err := s.unseal(ctx, id, r)
	return install.Install, err
}

// CheckBrowser implements connect.Installs.
func (s *Store) CheckBrowser(id, cookie string) error {
	r, _, err := s.records.Load(id)
	if err == nil && !r.isOfBrowser(cookie) {
		return connect.ErrOtherBrowser
	}
	return err
}

func (r *record) isOfBrowser(cookie string) bool {
	return subtle.ConstantTimeCompare(r.Browser, hashOf("browser", cookie)) == 1
}

// Take implements connect.Installs.
func (s *Store) Take(ctx context.Context, id, link string, withTokens bool) error {
	wrote := false
	_, err := s.change(ctx, id, func(r *record) (bool, error) {
		if r.Link == link {
			return false, nil
		}
		if err := s.checkClaimable(r); err != nil {
			return false, err
		}
		if withTokens && len(r.Tokens) == 0 {
			return false, connect.ErrNoInstall
		}
		r.Step, r.Link = stepClaimed, link
		r.erase()
		r.KeepUntil = time.Now().UTC().Add(connect.ConfirmTTL + model.RevocationRetryPeriod) // The link may ask for as long.
		wrote = true
		return true, nil
	})
	if wrote && err == nil {
		s.counters.Claimed.Add(1)
	}
	return err
}

// IsTakenBy implements connect.Installs.
func (s *Store) IsTakenBy(id, link string) (bool, error) {
	r, _, err := s.records.Load(id)
	if errors.Is(err, connect.ErrNoInstall) {
		return false, nil
	}
	return err == nil && r.Link == link, err
}

// Get describes an unclaimed install. It returns connect.ErrNoInstall unless sees accepts the install's integration.
// Other errors are those of [Store.Open].
func (s *Store) Get(ctx context.Context, id string, sees func(integration string) bool) (Summary, error) {
	r, err := s.loadClaimable(id)
	if r != nil && !sees(r.Integration) {
		return Summary{}, connect.ErrNoInstall
	}
	if err != nil {
		return Summary{}, err
	}
	return s.summarise(ctx, id, r)
}

func (s *Store) summarise(ctx context.Context, id string, r *record) (Summary, error) {
	var d details
	if err := s.openJSON(ctx, labelOf(id, model.FieldInstall), r.Details, &d); err != nil {
		return Summary{}, err
	}
	if in, ok := s.cfg.Integrations.Integration(r.Integration); ok && in.Entry.OmitNames {
		d.Profile.Holder = d.Profile.Holder.WithoutNames()
		for i := range d.Profile.Organisations {
			d.Profile.Organisations[i].Name = ""
		}
	}
	return Summary{ID: id, Integration: r.Integration, Profile: d.Profile, CreatedAt: r.CreatedAt, ExpiresAt: r.ExpiresAt}, nil
}

// List describes up to limit unclaimed installs of the integrations that sees accepts, in order of their ids. It
// begins after an id, which may be empty.
func (s *Store) List(ctx context.Context, after string, limit int, sees func(integration string) bool) ([]Summary, error) {
	revocations, err := s.cfg.Revocations()
	if err != nil {
		return nil, err
	}
	all := []Summary{}
	err = s.records.EachIn(groupUnclaimed, after, func(id string, r *record) error {
		if len(all) == limit {
			return errPageFull
		}
		if !s.isClaimable(r, revocations) || !sees(r.Integration) {
			return ctx.Err()
		}
		summary, err := s.summarise(ctx, id, r)
		all = append(all, summary)
		return err
	})
	if err != nil && !errors.Is(err, errPageFull) {
		return nil, err
	}
	return all, nil
}

var errPageFull = errors.New("the page is full")

// HasWaiting implements intake.Place.
func (s *Store) HasWaiting(groups []string, matches func(*intake.Waiting) bool) (bool, error) {
	revocations, err := s.cfg.Revocations()
	if err != nil {
		return false, err
	}
	return s.records.Any(groups, func(id string, r *record) bool {
		w := r.waiting(id)
		w.OpenVariables = func(ctx context.Context) (map[string]string, error) {
			var d details
			err := s.openJSON(ctx, labelOf(id, model.FieldInstall), r.Details, &d)
			return d.Variables, err
		}
		return s.isClaimable(r, revocations) && len(r.Tokens) > 0 && matches(w)
	})
}

func (s *Store) isClaimable(r *record, revocations jobs.Revocations) bool {
	return r.isUnclaimed() && !s.hasEnded(r, revocations)
}

// Delete expires an install at once. Errors are those of [Store.Get].
func (s *Store) Delete(ctx context.Context, id string, sees func(integration string) bool) error {
	r, _, err := s.records.Load(id)
	if err != nil {
		return err
	}
	if !sees(r.Integration) {
		return connect.ErrNoInstall
	}
	if r, err = s.expire(ctx, id); err == nil && r.Step == stepClaimed {
		return connect.ErrInstallClaimed
	}
	return err
}

// expire marks an unclaimed install as expired. The sweep then disposes of its grant.
func (s *Store) expire(ctx context.Context, id string) (*record, error) {
	wrote := false
	r, err := s.change(ctx, id, func(r *record) (bool, error) {
		if !r.isUnclaimed() {
			return false, nil
		}
		r.Step = stepExpired
		r.KeepUntil = time.Now().UTC().Add(model.RevocationRetryPeriod)
		wrote = true
		return true, nil
	})
	if wrote && err == nil && r.Step == stepExpired {
		s.counters.Expired.Add(1)
	}
	return r, err
}
