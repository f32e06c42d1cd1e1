package install

import (
	"hash/maphash"
	"net/netip"
	"sync"
	"time"

	"golang.org/x/time/rate"
)

// Limits of the public address. Those of rates apply to each node.
const (
	// MaxUnclaimed is how many unclaimed installs one integration can have.
	MaxUnclaimed = 10_000
	// visitsPerPlace is how many visits it can have besides, for each of those places.
	visitsPerPlace = 5
	// maxOfExternalAccount is how many installs one external account can have. A further one expires the oldest.
	maxOfExternalAccount = 5

	// An integration takes codeRate codes and startRate requests without a code in a second.
	codeRate, codeBurst   = 5, 50
	startRate, startBurst = 50, 500
	// A caller whose codes fail can send one every badCodeInterval, so that it cannot use up codeRate.
	badCodeInterval = 6 * time.Second
	badCodeBurst    = 10
	// callerBuckets bounds the memory for callers. Those with the same hash share a limit.
	callerBuckets = 4096

	// countAge is how long a count of the unclaimed installs is used.
	countAge = 10 * time.Second
)

// limits admits the requests to one node.
type limits struct {
	seed maphash.Seed

	mu           sync.Mutex
	integrations map[string]*integrationLimits // only of those that have opted in
	badCodes     map[uint64]*rate.Limiter
	unclaimed    map[places]int // at the last count, and admitted since
	countedAt    time.Time
}

type integrationLimits struct{ starts, codes *rate.Limiter }

func newLimits() *limits {
	return &limits{
		seed: maphash.MakeSeed(), integrations: map[string]*integrationLimits{}, badCodes: map[uint64]*rate.Limiter{}, unclaimed: map[places]int{},
	}
}

func (l *limits) of(integration string) *integrationLimits {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.integrations[integration] == nil {
		l.integrations[integration] = &integrationLimits{starts: rate.NewLimiter(startRate, startBurst), codes: rate.NewLimiter(codeRate, codeBurst)}
	}
	return l.integrations[integration]
}

// badCodesOf returns the limit of a caller's bad codes. One host can have all addresses of an IPv6 network.
func (l *limits) badCodesOf(integration, caller string) *rate.Limiter {
	if address, err := netip.ParseAddr(caller); err == nil && address.Is6() {
		caller = netip.PrefixFrom(address, 64).Masked().String()
	}
	bucket := maphash.String(l.seed, integration+" "+caller) % callerBuckets
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.badCodes[bucket] == nil {
		l.badCodes[bucket] = rate.NewLimiter(rate.Every(badCodeInterval), badCodeBurst)
	}
	return l.badCodes[bucket]
}

func (l *limits) admitsStart(integration string) bool { return l.of(integration).starts.Allow() }

func (l *limits) admitsCode(integration, caller string) bool {
	return l.badCodesOf(integration, caller).Tokens() >= 1 && l.of(integration).codes.Allow()
}

func (l *limits) noteBadCode(integration, caller string) { l.badCodesOf(integration, caller).Allow() }

// places names the places of an integration for installs, or those for visits.
type places struct {
	integration string
	forVisits   bool
}

// takePlace reports whether there is room for another record, and counts that. Other nodes can exceed the limit by
// what they admit within countAge.
func (l *limits) takePlace(among places, most int, count func() (map[places]int, error)) (bool, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if time.Since(l.countedAt) > countAge {
		counted, err := count()
		if err != nil {
			return false, err
		}
		l.unclaimed, l.countedAt = counted, time.Now()
	}
	if l.unclaimed[among] >= most {
		return false, nil
	}
	l.unclaimed[among]++
	return true, nil
}

// countUnclaimed counts the visits, and the installs that hold a grant or may get one.
func (s *Store) countUnclaimed() (map[places]int, error) {
	counted := map[places]int{}
	err := s.records.Each(func(id string, r *record) error {
		if r.Step == stepExchanging || len(r.Details) > 0 || isVisit(id) {
			counted[places{r.Integration, isVisit(id)}]++
		}
		return nil
	})
	return counted, err
}
