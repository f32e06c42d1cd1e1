package bench

import (
	"context"
	"errors"
	"fmt"
	"math"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
)

// DefaultPhase is how long the scenario overload offers each load.
const DefaultPhase = 30 * time.Second

const (
	maxPhase = 2 * time.Minute
	// maxProviderDelay leaves a caller some time to queue.
	maxProviderDelay = 8 * time.Second
	// validRate is how many callers a second ask for valid tokens beside the others.
	validRate = 200
	// capacityCallers ask without a pause to measure the capacity. They keep a strategy busy without overloading it.
	capacityCallers = 256
	// slowCapacityCallers do that with a slow provider. They are more than three nodes send to one integration at once.
	slowCapacityCallers = 1024
	// capacityRounds is how many answers of a slow provider the measurement waits for, one after the other.
	capacityRounds = 4
	// expectedCapacity sizes the supply of accounts for that. A faster strategy is measured for a shorter time.
	expectedCapacity = 2000
)

// OverloadConfig has the options of the scenario overload, besides the length of its phases.
type OverloadConfig struct {
	// ProviderDelay is how long the provider needs for a refresh; 0: as long as in the other scenarios.
	ProviderDelay time.Duration
	// SecondIntegration adds callers of another tenant, whose provider is fast.
	SecondIntegration bool
}

// Check returns an error unless callers can get tokens with the options.
func (c OverloadConfig) Check() error {
	if c.ProviderDelay < 0 || c.ProviderDelay > maxProviderDelay {
		return fmt.Errorf("bench: a provider delay of %v; up to %v is possible", c.ProviderDelay, maxProviderDelay)
	}
	return nil
}

func (c OverloadConfig) capacityCallers() int {
	if c.ProviderDelay > answerTime {
		return slowCapacityCallers
	}
	return capacityCallers
}

// CheckPhase returns an error unless the phases of the scenario overload can have the length.
func CheckPhase(length time.Duration) error {
	inRange := time.Second <= length && length <= maxPhase
	if !inRange || length%time.Second != 0 {
		return fmt.Errorf("bench: a phase of %v; whole seconds from 1s to %v are possible", length, maxPhase)
	}
	return nil
}

// overload is the scenario that offers a strategy more expired tokens than it can refresh.
func overload() Scenario {
	return Scenario{
		Name: "overload", Title: "expired tokens at 0.5, 1 and 3 times the capacity, beside 200 valid ones a second", OptIn: true,
		accounts: freshAccounts, left: accessTTL, faults: answersAfter(answerTime), pause: time.Second, noHalfway: true,
		run: func(ctx context.Context, t *trial) (*waits, error) {
			if t.strategy.foreign {
				return nil, fmt.Errorf("%w: it adds accounts during the run", errOmitted)
			}
			o := &overloadRun{trial: t, next: len(t.accounts)}
			return o.run(ctx)
		},
	}
}

// span is a time range of a run, without its end.
type span struct{ from, to time.Duration }

func (s span) contains(at time.Duration) bool { return s.from <= at && at < s.to }
func (s span) seconds() float64               { return (s.to - s.from).Seconds() }

// phasePlan is a phase with its load, as a multiple of the capacity.
type phasePlan struct {
	span
	name string
	load float64
}

// planPhases returns the phases. The last one is the recovery, which needs more than its share of a short run.
func planPhases(length time.Duration) []phasePlan {
	return []phasePlan{
		{span{0, length}, "0.5x", 0.5},
		{span{length, 2 * length}, "1x", 1},
		{span{2 * length, 3 * length}, "3x", 3},
		{span{3 * length, 3*length + min(2*length, DefaultPhase)}, "recovery", 0.5},
	}
}

// evenCalls returns calls at a rate, which still lack their accounts.
func evenCalls(s span, perSecond float64) []call {
	calls := make([]call, int(math.Ceil(perSecond*s.seconds())))
	for i := range calls {
		calls[i].at = s.from + (s.to-s.from)*time.Duration(i)/time.Duration(len(calls))
	}
	return calls
}

// overloadRun is a trial in the scenario overload. The scenario's own accounts have valid tokens. All later ones
// have expired tokens, and each gets one caller.
type overloadRun struct {
	*trial
	next   int                // the first expired account that nobody has asked for
	second *secondIntegration // may be nil
}

func (o *overloadRun) run(ctx context.Context) (_ *waits, err error) {
	o.provider.release()
	phases := planPhases(o.phase)
	if delay := o.overloadConfig.ProviderDelay; delay > 0 {
		if err := o.provider.SetFaults(answersAfter(delay)...); err != nil {
			return nil, err
		}
	}
	if o.overloadConfig.SecondIntegration {
		if o.second, err = o.addSecondIntegration(ctx, phases[len(phases)-1].to); err != nil {
			return nil, err
		}
		defer func() { err = errors.Join(err, o.second.trial.provider.end()) }()
	}
	capacity, err := o.measureCapacity(ctx)
	if err != nil {
		return nil, err
	}
	record := &overloadRecord{capacity: capacity, phases: phases, providerDelay: o.overloadConfig.ProviderDelay}
	for _, p := range record.phases {
		record.expired = append(record.expired, evenCalls(p.span, p.load*capacity)...)
	}
	if err := o.prepare(ctx, len(record.expired)); err != nil {
		return nil, err
	}
	for i := range record.expired {
		record.expired[i].account = o.next + i
	}
	record.valid = o.validCalls(record.recovery().to)
	if err := o.offer(ctx, record); err != nil {
		return nil, err
	}
	o.overload = record.summary()
	return record.waits(), nil
}

// prepare warms the strategy up, and leaves it with at least so many unused accounts whose tokens have expired.
func (o *overloadRun) prepare(ctx context.Context, accounts int) error {
	warmUpTime := o.phase / 10
	if missing := o.next + supplyFor(warmUpTime) + accounts - len(o.accounts); missing > 0 {
		o.progress(fmt.Sprintf(", adding %d accounts", missing))
		if err := o.addExpired(ctx, missing); err != nil {
			return err
		}
	}
	eachValid := make([]request, o.scenario.accounts)
	for i := range eachValid {
		eachValid[i].account = i
	}
	o.load(ctx, eachValid, freshCallers)
	o.refreshRate(ctx, warmUpTime)
	return ctx.Err()
}

// supplyFor returns how many accounts refreshRate uses at most.
func supplyFor(length time.Duration) int { return int(expectedCapacity * length.Seconds()) }

// measureCapacity returns how many refreshes a second the strategy completes beside the callers with valid tokens.
func (o *overloadRun) measureCapacity(ctx context.Context) (float64, error) {
	length := max(o.phase/3, capacityRounds*o.overloadConfig.ProviderDelay)
	if err := o.prepare(ctx, supplyFor(length)); err != nil {
		return 0, err
	}
	o.progress(", capacity")
	valid := o.newStream(maxValidCallers)
	var work sync.WaitGroup
	work.Go(func() { valid.send(ctx, time.Now(), o.validCalls(length)) })
	capacity := o.refreshRate(ctx, length)
	work.Wait()
	if capacity == 0 && ctx.Err() == nil {
		return 0, errors.New("bench: no caller got a new token, so the capacity is unknown")
	}
	return capacity, ctx.Err()
}

// refreshRate lets callers ask for one expired token after the other, and returns how many they got a second.
func (o *overloadRun) refreshRate(ctx context.Context, length time.Duration) float64 {
	supply := supplyFor(length)
	var taken, servedInTime atomic.Int64
	begin := time.Now()
	all := o.startCallers(o.overloadConfig.capacityCallers(), func(c caller, into *waits) {
		for ctx.Err() == nil {
			number := int(taken.Add(1)) - 1
			if number >= supply {
				return
			}
			one := call{request: request{account: o.next + number}}
			o.sendCall(ctx, c, &one, time.Now())
			into.note(one.request, one.waited, one.outcome == callServed)
			if time.Since(begin) >= length {
				return
			}
			if one.outcome == callServed {
				servedInTime.Add(1)
			} else {
				sleepUntil(ctx, time.Now().Add(o.env.pause))
			}
		}
	}).wait()
	o.next += min(supply, int(taken.Load()))
	// The first rate is too low if the supply ran out, and the second if a few last calls were slow.
	inTime := float64(servedInTime.Load()) / length.Seconds()
	overall := float64(all.times.TotalCount()) / time.Since(begin).Seconds()
	return max(inTime, overall)
}

func (o *overloadRun) validCalls(length time.Duration) []call {
	calls := evenCalls(span{0, length}, validRate)
	for i := range calls {
		calls[i].account = i % o.scenario.accounts
	}
	return calls
}

// offer sends the calls of a record, and completes it with what happened.
func (o *overloadRun) offer(ctx context.Context, record *overloadRecord) error {
	valid := o.newStream(maxValidCallers)
	expired := o.newStream(maxExpiredCallers())
	elections := o.countElections(ctx)
	o.provider.recordRotations()
	o.env.meter.reset()
	begin := time.Now()
	var work sync.WaitGroup
	work.Go(func() { valid.send(ctx, begin, record.valid) })
	work.Go(func() { expired.send(ctx, begin, record.expired) })
	work.Go(func() { record.leaderChanges = o.watchLeaders(ctx, begin, record.phases, elections) })
	if o.second != nil {
		record.second = o.second.calls
		work.Go(func() { o.second.send(ctx, begin) })
	}
	var profiles errgroup.Group
	for _, p := range record.phases {
		o.progress(fmt.Sprintf(", phase %s, %.0f expired tokens a second", p.name, p.load*record.capacity))
		if p.load > 1 { // A node records one profile at a time, and may be late with it.
			profiles.Go(func() error { return o.saveProfiles(ctx, p.name, o.phase) })
		}
		record.peakMemory = append(record.peakMemory, o.env.meter.peakMemory(ctx, begin.Add(p.to)))
	}
	work.Wait()
	rotations := o.provider.takeRotations()
	record.refreshed = make(map[int]time.Duration)
	for _, c := range record.expired {
		if at, ok := rotations[o.accounts[c.account].id]; ok {
			record.refreshed[c.account] = at.Sub(begin)
		}
	}
	return profiles.Wait()
}

// countElections returns how often a node has become a leader; nil: the strategy does not report that.
func (o *overloadRun) countElections(ctx context.Context) *int {
	nodes, ok := o.manager.(*nodeManager)
	if !ok {
		return nil
	}
	metrics, err := nodes.usage(ctx)
	count, reported := metrics["grantd_leader_changes_total"]
	if err != nil || !reported { // A node that is too busy to answer must not cost the other results.
		return nil
	}
	return new(int(count))
}

// watchLeaders returns the leader changes in each phase, given the count of elections before the first.
func (o *overloadRun) watchLeaders(ctx context.Context, begin time.Time, phases []phasePlan, before *int) []*int {
	changes := make([]*int, len(phases))
	for i, p := range phases {
		sleepUntil(ctx, begin.Add(p.to))
		after := o.countElections(ctx)
		if before != nil && after != nil {
			changes[i] = new(*after - *before)
		}
		before = after
	}
	return changes
}
