package install

import (
	"bytes"
	"context"
	"crypto/subtle"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/jobs"
)

// StoreConfig is what a Store is made of.
type StoreConfig struct {
	KV           connect.KV
	Sealer       connect.Sealer
	Integrations connect.Integrations
	// Revocations returns the times of the mass revocations.
	Revocations func() (jobs.Revocations, error)
}

// Store has the installs. It implements connect.Installs, works on any node, and its methods may be called concurrently.
type Store struct {
	cfg      StoreConfig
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
func NewStore(c StoreConfig) *Store { return &Store{cfg: c} }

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

// hasEnded reports whether an unclaimed install has expired, or has ended with its integration or by a mass revocation.
func (s *Store) hasEnded(r *record, revocations jobs.Revocations) bool {
	in, exists := s.cfg.Integrations.Integration(r.Integration)
	hasIntegration := exists && !in.CreatedAt.After(r.CreatedAt)
	isRevoked := revocations.Last(model.Ref{}, r.Integration).After(r.LastRevocation)
	return !time.Now().Before(r.ExpiresAt) || !hasIntegration || isRevoked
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
	r, _, err := s.load(id)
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
	return s.unseal(ctx, id, r)
}

// CheckBrowser implements connect.Installs.
func (s *Store) CheckBrowser(id, cookie string) error {
	r, _, err := s.load(id)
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

// EndTokens implements connect.Installs.
func (s *Store) EndTokens(ctx context.Context, id string) error {
	r, _, err := s.load(id)
	if err != nil || len(r.External) == 0 {
		return err
	}
	siblings, err := s.ofExternalAccount(r.External)
	for _, other := range siblings {
		err = errors.Join(err, s.eraseTokens(ctx, other.id))
	}
	return err
}

func (s *Store) eraseTokens(ctx context.Context, id string) error {
	_, err := s.change(ctx, id, func(r *record) (bool, error) {
		hadTokens := len(r.Tokens) > 0
		r.Tokens = nil
		return hadTokens, nil
	})
	return err
}

// IsTakenBy implements connect.Installs.
func (s *Store) IsTakenBy(id, link string) (bool, error) {
	r, _, err := s.load(id)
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
		d.Profile.Holder = model.Holder{ID: d.Profile.Holder.ID}
		for i := range d.Profile.Organisations {
			d.Profile.Organisations[i].Name = ""
		}
	}
	return Summary{ID: id, Integration: r.Integration, Profile: d.Profile, CreatedAt: r.CreatedAt, ExpiresAt: r.ExpiresAt}, nil
}

// List describes up to limit unclaimed installs of the integrations that sees accepts, in order of their ids. It
// begins after an id, which may be empty.
func (s *Store) List(ctx context.Context, after string, limit int, sees func(integration string) bool) ([]Summary, error) {
	var ids []string
	records := map[string]*record{}
	err := s.eachClaimable(func(id string, r *record) error {
		if len(ids) < limit && id > after && sees(r.Integration) {
			ids = append(ids, id)
			records[id] = r
		}
		return ctx.Err()
	})
	if err != nil {
		return nil, err
	}
	all := make([]Summary, len(ids))
	for i, id := range ids {
		if all[i], err = s.summarise(ctx, id, records[id]); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// HasUnclaimedGrant reports whether an install that can still be claimed holds one of some grants. A grant of the
// integration whose person is not known counts too. It reads this node's copy of the installs.
func (s *Store) HasUnclaimedGrant(integration string, grantIDs [][]byte) (held bool, err error) {
	err = s.eachClaimable(func(_ string, r *record) error {
		isSame := slices.ContainsFunc(grantIDs, func(id []byte) bool { return bytes.Equal(id, r.GrantID) })
		mayBeSame := isSame || len(r.GrantID) == 0 && r.Integration == integration
		held = held || mayBeSame && len(r.Tokens) > 0
		return nil
	})
	return held, err
}

// eachClaimable calls fn for each unclaimed install that has not ended.
func (s *Store) eachClaimable(fn func(id string, r *record) error) error {
	revocations, err := s.cfg.Revocations()
	if err != nil {
		return err
	}
	return s.each(func(id string, r *record) error {
		if !r.isUnclaimed() || s.hasEnded(r, revocations) {
			return nil
		}
		return fn(id, r)
	})
}

// Delete expires an install at once. Errors are those of [Store.Get].
func (s *Store) Delete(ctx context.Context, id string, sees func(integration string) bool) error {
	r, _, err := s.load(id)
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
