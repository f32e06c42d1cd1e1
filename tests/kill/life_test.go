package kill

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/grantd/grantd/actors"
	"github.com/grantd/grantd/bench/launch"
)

// cause is a way in which the node is killed. Either it is the name of a point of a
// refresh, at which the node kills itself. Or it is one of the constants below, which say
// when the test kills the node.
type cause string

const (
	requestArrived cause = "request arrived"   // at the provider, which has not processed it yet
	tokenRotated   cause = "token rotated"     // at the provider, before the answer is sent
	journalled     cause = "answer journalled" // and not used yet
	anyTime        cause = "any time"          // after the start of the process
)

// causes returns all causes, in the order of a refresh.
func causes() []cause {
	var all []cause
	for _, p := range actors.Points() {
		all = append(all, cause(p))
		switch p {
		case actors.PointSending:
			all = append(all, requestArrived, tokenRotated)
		case actors.PointSettling:
			all = append(all, journalled)
		}
	}
	return append(all, anyTime)
}

// schedule returns all causes in random order, each of them as often as each says.
func schedule(rng *rand.Rand, each int) []cause {
	var deaths []cause
	for range each {
		deaths = append(deaths, causes()...)
	}
	rng.Shuffle(len(deaths), func(i, j int) { deaths[i], deaths[j] = deaths[j], deaths[i] })
	return deaths
}

const (
	// passes is the highest number of times that a node passes a point before it dies
	// there.
	passes = 60
	// longestLife is how many of the callers' pauses a node lives at most if it dies at any time.
	longestLife = 10
	// journalTime is long enough to write a line of the journal.
	journalTime = 50 * time.Millisecond
	// lifeTimeout limits the time until a point was passed often enough.
	lifeTimeout = time.Minute
)

// life is one life of the node, for the table and the final checks.
type life struct {
	cause cause
	ended time.Time
}

// trial is a run of the test: the node, the provider and the accounts.
type trial struct {
	killsEach int // kills for each cause
	t         *testing.T
	rng       *rand.Rand
	provider  *provider
	node      *node
	accounts  []*account
	lives     []life
}

// newTrial returns a trial whose node is not started yet. Access tokens last for tokenTTL.
func newTrial(t *testing.T, seed uint64, tokenTTL time.Duration) *trial {
	t.Helper()
	return &trial{t: t, rng: rand.New(rand.NewPCG(seed, 0)), provider: newProvider(t, seed, tokenTTL), node: newNode(t)}
}

// dieOf starts the node and lets callers use it until it dies of the cause.
func (tr *trial) dieOf(why cause) {
	tr.t.Helper()
	ctx, cancel := context.WithTimeoutCause(tr.t.Context(), lifeTimeout, fmt.Errorf("the node did not get to %q within %v", why, lifeTimeout))
	defer cancel()
	var env []string
	snare, n := (*trap)(nil), 1+tr.rng.IntN(passes)
	switch why {
	case requestArrived:
		snare = &tr.provider.arrived
	case tokenRotated:
		snare = &tr.provider.rotated
	case anyTime:
		var stop context.CancelFunc
		ctx, stop = context.WithTimeoutCause(ctx, time.Duration(tr.rng.Int64N(int64(longestLife*callerPause()))), errTimeToDie)
		defer stop()
	case journalled: // while the account waits before its commit, the journal is written
		env = append(env, fmt.Sprintf("GRANTD_TEST_KILL_AT=%s:%d:%v", actors.PointSettling, n, journalTime))
	default:
		env = append(env, fmt.Sprintf("GRANTD_TEST_KILL_AT=%s:%d", why, n))
	}
	err := tr.node.start(ctx, env...)
	if err == nil {
		if proc := tr.node.Process(); snare != nil {
			snare.set(n, func() { _ = proc.Stop(os.Kill) }) // the caught request waits until the node is dead
			defer snare.clear()
		}
		err = tr.used(ctx)
	}
	if !launch.WasKilled(err) && !errors.Is(err, errTimeToDie) {
		tr.t.Fatalf("the node was to die of %q: %v", why, err)
	}
	tr.recordDeath(why)
}

// recordDeath ends the life of a node that was killed. All of its requests have reached the provider then.
func (tr *trial) recordDeath(why cause) {
	tr.t.Helper()
	must(tr.t, tr.provider.drain(tr.t.Context()))
	tr.lives = append(tr.lives, life{why, time.Now()})
}

var errTimeToDie = errors.New("time to die")

// used lets callers use every account until the node is dead, and returns how it ended.
// When ctx ends, the node is killed.
func (tr *trial) used(ctx context.Context) error {
	died := tr.node.Process().Ended()
	api := tr.node.Client(tr.node.callers)
	var calling sync.WaitGroup
	for _, a := range tr.accounts {
		for i := range callersEach {
			c := caller{t: tr.t, account: a, api: api, died: died, rng: rand.New(rand.NewPCG(tr.rng.Uint64(), 0)), first: i == 0}
			calling.Go(func() { c.run(tr.t.Context()) })
		}
	}
	var cause error
	select {
	case <-died:
	case <-ctx.Done():
		cause = context.Cause(ctx)
	}
	err := tr.node.Process().Stop(os.Kill) // if it did not end by itself
	calling.Wait()
	if cause != nil && !errors.Is(cause, errTimeToDie) {
		return cause
	}
	return err
}

// deathBefore returns the last life that had ended before t.
func (tr *trial) deathBefore(t time.Time) (life, bool) {
	i, _ := slices.BinarySearchFunc(tr.lives, t, func(l life, t time.Time) int { return l.ended.Compare(t) })
	if i == 0 {
		return life{}, false
	}
	return tr.lives[i-1], true
}
