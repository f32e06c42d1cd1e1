package rotation

import (
	"cmp"
	"context"
	"log/slog"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"github.com/grantd/grantd/envelope"
	"github.com/grantd/grantd/internal/util/time/clock"
)

// Keysets are the wrapped keysets of all tenants, as this node has them.
type Keysets interface {
	Load(ctx context.Context, tenant string) (wrapped []byte, err error)
	// Current returns when this node has everything that was stored before the call.
	Current(ctx context.Context) error
	// Each calls fn with all keysets, in order of their tenants, until fn fails.
	Each(fn func(tenant string, wrapped []byte) error) error
	// Tenants returns up to limit tenants that have a keyset and follow after, in order.
	Tenants(after string, limit int) ([]string, error)
	// Asked returns when new keys for all tenants were last asked for; zero: never. Ask notes
	// that they are asked for.
	Asked() (time.Time, error)
	Ask(ctx context.Context, at time.Time) error
}

// Pace limits how many records a second are written.
type Pace = *rate.Limiter

// Store is what this node has on its disk. Methods may be called concurrently.
type Store interface {
	// Sealed calls fn with the id of the key of everything that may be a sealed value. If q names
	// a tenant, it may leave out the values of other tenants and of keys that are not in q. led is
	// false for copies of what another node leads. It returns the raft groups that this node leads.
	Sealed(q Query, fn func(key uint32, led bool) error) (groups []uint16, err error)
	// Reseal seals what this node leads with the present keys of some tenants, and returns how
	// much of it could not be written now. present has the ids of these keys.
	Reseal(ctx context.Context, present map[string]uint32, pace Pace) (left int, err error)
}

// Cluster are all nodes. Methods may be called concurrently and end with their context.
type Cluster interface {
	// Nodes returns the nodes that belong to the cluster, alive or not, and this one.
	Nodes() []string
	// Groups is the number of raft groups.
	Groups() int
	// Leads reports whether this node leads the meta group.
	Leads() bool
	// Count has a node count its values; see [Rotation.Count].
	Count(ctx context.Context, node string, q Query) (Counts, error)
}

// Policy holds times and limits. Zero fields mean the defaults.
type Policy struct {
	// Settle is the time between two looks for keys that nothing uses. No sealed value is on
	// its way to a disk for longer. Default 10 minutes.
	Settle time.Duration
	// HeldFor is how long an old key of model.SystemTenant is kept at least. It opens
	// positions in the event stream, which readers keep. Default 30 days.
	HeldFor time.Duration
	// PerSecond is how many records this node seals again in a second. Default 1000.
	PerSecond int
}

// Config configures a Rotation. Policy may be empty.
type Config struct {
	Sealer  *envelope.Sealer
	Keysets Keysets
	Store   Store
	Cluster Cluster
	Policy  Policy
	Logger  *slog.Logger
}

// Rotation is this node's part in replacing keys. Methods may be called concurrently.
type Rotation struct {
	cfg    Config
	policy Policy
	pace   Pace
	clock  *clock.Watch
	log    *slog.Logger

	census   census
	failures failures

	mu sync.Mutex
	// changed are tenants whose keysets have changed. all: any may have.
	changed map[string]struct{}
	all     bool
	// old are the tenants that had old keys at the last look. oldAgain: they count as changed.
	old      map[string]struct{}
	oldAgain bool
	// reseal and lead wake the two loops of Run.
	reseal, lead chan struct{}
}

// New returns a Rotation. One goroutine must call [Rotation.Run].
func New(c Config) *Rotation {
	p := c.Policy
	p.Settle = cmp.Or(p.Settle, 10*time.Minute)
	p.HeldFor = cmp.Or(p.HeldFor, 30*24*time.Hour)
	p.PerSecond = cmp.Or(p.PerSecond, 1000)
	return &Rotation{
		cfg: c, policy: p, pace: rate.NewLimiter(rate.Limit(p.PerSecond), 8), clock: clock.New(), log: c.Logger,
		changed: make(map[string]struct{}), old: make(map[string]struct{}), all: true, reseal: make(chan struct{}, 1), lead: make(chan struct{}, 1),
		census: census{wanted: make(chan struct{}, 1)},
	}
}

// Run works until ctx is cancelled.
func (r *Rotation) Run(ctx context.Context) {
	var all sync.WaitGroup
	all.Go(func() { r.runReseal(ctx) })
	all.Go(func() { r.runLead(ctx) })
	all.Go(func() { r.runCount(ctx) })
	all.Wait()
}

// maxChanged is how many changed tenants are remembered. If there are more, all count as
// changed.
const maxChanged = 4096

// KeysetChanged says that a tenant's keyset was written on any node; empty: any may have been.
// It does not block.
func (r *Rotation) KeysetChanged(tenant string) {
	if tenant == "" {
		r.cfg.Sealer.ForgetAll()
	} else {
		r.cfg.Sealer.Forget(tenant)
	}
	r.mu.Lock()
	r.changed[tenant] = struct{}{}
	r.all = r.all || tenant == "" || len(r.changed) > maxChanged
	r.mu.Unlock()
	wake(r.reseal)
}

// Wake says that this node leads the meta group, or that all tenants must get new keys. It
// does not block.
func (r *Rotation) Wake() {
	r.LeadsMore()
	wake(r.lead)
}

// LeadsMore says that this node may own further values of old keys, for example another shard. It does
// not block.
func (r *Rotation) LeadsMore() {
	r.mu.Lock()
	r.oldAgain = true
	r.mu.Unlock()
	wake(r.reseal)
}

func wake(signal chan struct{}) {
	select {
	case signal <- struct{}{}:
	default:
	}
}

// Rotate gives a tenant, or all if tenant is empty, a new primary key. If all are meant, that is
// done in the background, also if this node dies. The values of the old keys are always sealed
// again in the background. Errors are those of [envelope.Sealer.Rotate] and [Keysets].
func (r *Rotation) Rotate(ctx context.Context, tenant string) error {
	now := time.Now().UTC()
	if tenant == "" {
		return r.cfg.Keysets.Ask(ctx, now)
	}
	return r.cfg.Sealer.Rotate(ctx, tenant, now)
}
