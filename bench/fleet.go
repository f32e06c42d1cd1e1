package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"runtime/debug"
	"slices"
	"time"
)

// The defaults of a [FleetConfig].
const (
	DefaultFleetAccounts = 100_000
	DefaultFleetDuration = 10 * time.Second
)

const (
	minFleet = 1000
	maxFleet = 1_000_000
	// fleetTokenBytes is the length of a fleet's tokens unless the benchmark has another.
	fleetTokenBytes = 2000
)

// FleetConfig describes the scenarios fleet and proxy.
type FleetConfig struct {
	// Accounts has the sizes of the fleets, each of which gets a table; empty: [DefaultFleetAccounts].
	Accounts []int
	// Duration bounds each measured phase; 0: [DefaultFleetDuration].
	Duration time.Duration
	// WarmUp bounds the time in which callers use the accounts that the first phase has not reached.
	WarmUp time.Duration
	// Profiles, if set, is an existing folder that gets the nodes' profiles of each phase.
	Profiles string
}

func (c FleetConfig) withDefaults() FleetConfig {
	if len(c.Accounts) == 0 {
		c.Accounts = []int{DefaultFleetAccounts}
	}
	c.Accounts = slices.Compact(slices.Sorted(slices.Values(c.Accounts)))
	c.Duration = cmp.Or(c.Duration, DefaultFleetDuration)
	return c
}

func (c FleetConfig) check() error {
	for _, accounts := range c.Accounts {
		if accounts < minFleet || accounts > maxFleet {
			return fmt.Errorf("bench: a fleet of %d accounts; %d to %d are possible", accounts, minFleet, maxFleet)
		}
	}
	if c.Duration < 0 || c.WarmUp < 0 {
		return fmt.Errorf("bench: a duration of %v and a warm-up of %v; neither may be negative", c.Duration, c.WarmUp)
	}
	return nil
}

// sized replaces each scenario that has a fleet by one for each size.
func (c FleetConfig) sized(scenarios []Scenario) (all []Scenario) {
	for _, s := range scenarios {
		if s.fleetSize == 0 {
			all = append(all, s)
			continue
		}
		for _, accounts := range c.Accounts {
			one := s
			one.fleetSize = accounts
			one.Title += ", " + grouped(float64(accounts), 0) + " accounts"
			all = append(all, one)
		}
	}
	return all
}

// fleet is the scenario that finds how many tokens a second a strategy returns from many accounts.
func fleet() Scenario {
	return Scenario{
		Name: "fleet", Title: "first and repeated reads in a fleet with two accounts a tenant", OptIn: true,
		fleetSize: DefaultFleetAccounts, tokenBytes: fleetTokenBytes, faults: answersAfter(answerTime), noHalfway: true,
		run: func(ctx context.Context, t *trial) (*waits, error) {
			read := func(ctx context.Context, c *httpCaller, target string, account int, now time.Time) error {
				token, err := c.askOnce(ctx, target, now.Add(callerTimeout))
				if err == nil && !t.works(token, account, now) {
					return errors.New("the provider does not accept the token for this account")
				}
				return err
			}
			return t.runFleet(ctx, fleetStep{"first reads", read}, fleetStep{"repeated reads", read})
		},
	}
}

// fleetManager is a manager that can serve a fleet.
type fleetManager interface {
	// fillFleet gives it all accounts of a trial, and returns when it serves them.
	fillFleet(ctx context.Context, t *trial) error
	// fleetCaller returns one of many callers, which are distributed over the processes and the API keys.
	fleetCaller(number int) *httpCaller
	// fleetTarget returns what stands for an account in the path of such a caller.
	fleetTarget(account int) string
}

// fleetStep is a measured phase.
type fleetStep struct {
	name string
	call fleetCall
}

// runFleet fills the strategy, and measures the first use of its accounts and then their repeated use.
func (t *trial) runFleet(ctx context.Context, first fleetStep, repeated ...fleetStep) (*waits, error) {
	m, ok := t.manager.(fleetManager)
	if !ok {
		return nil, fmt.Errorf("%w: it fills the stores directly", errOmitted)
	}
	// GOMEMLIMIT is meant for the nodes, and would slow down the filling and the callers.
	limit := debug.SetMemoryLimit(math.MaxInt64)
	defer debug.SetMemoryLimit(limit)
	t.provider.release()
	t.progress(", filling")
	t.accounts = make([]account, t.scenario.fleetSize)
	begin := time.Now()
	if err := m.fillFleet(ctx, t); err != nil {
		return nil, err
	}
	t.fleet = &Fleet{FillSeconds: time.Since(begin).Seconds()}
	debug.FreeOSMemory() // now, and not during the measurement

	load := newFleetLoad(m, len(t.accounts))
	defer load.close()
	if err := t.measurePhase(ctx, load, load.unusedAccount, first); err != nil {
		return nil, err
	}
	t.progress(", warm-up")
	load.run(ctx, t.fleetConfig.WarmUp, load.unusedAccount, first.call)
	for _, step := range repeated {
		if err := t.measurePhase(ctx, load, usedAccount, step); err != nil {
			return nil, err
		}
	}
	return load.total, nil
}
