package bench

import (
	"cmp"
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"
	"golang.org/x/sys/unix"

	"github.com/grantd/grantd/wire"
)

// request is a request for the token of an account that is due at a time after the begin.
type request struct {
	at      time.Duration
	account int
	// timeout is how long the caller waits before it hangs up; 0: [callerTimeout].
	timeout time.Duration
}

// hangsUp reports whether the caller gives up early, on purpose.
func (r request) hangsUp() bool { return r.timeout != 0 && r.timeout < callerTimeout }

// callerTimeout is how long callers wait for a token.
const callerTimeout = 10 * time.Second

// maxWait is the longest wait that a histogram holds, in microseconds.
const maxWait = int64(10 * time.Minute / time.Microsecond)

// waits is what callers experienced. Callers can note it at the same time.
type waits struct {
	mu     sync.Mutex
	times  *hdrhistogram.Histogram // of those who got a token, in microseconds
	valid  *hdrhistogram.Histogram // the same, of those who needed no refresh
	failed int                     // callers without a token that the provider accepts
	// unserved has the accounts whose last caller got no token.
	unserved  map[int]bool
	handouts  map[int]handout // the newest of each account
	perSecond float64         // see [Result]
}

func newWaits() *waits {
	return &waits{
		times: hdrhistogram.New(1, maxWait, 3), valid: hdrhistogram.New(1, maxWait, 3),
		unserved: make(map[int]bool), handouts: make(map[int]handout),
	}
}

// note notes how a request ended. Callers who hang up on purpose have not failed.
func (w *waits) note(r request, waited time.Duration, served bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if served {
		_ = w.times.RecordValue(min(waited.Microseconds(), maxWait)) // it is within the range
		delete(w.unserved, r.account)
		return
	}
	w.unserved[r.account] = true
	if !r.hangsUp() {
		w.failed++
	}
}

// handout is a token, and when the first caller got it.
type handout struct {
	token wire.Secret
	at    time.Time
}

// noteToken also counts a request among those that needed no refresh, if the strategy surely had its token when
// the request was due. That is so for the account's imported token, and for one that another caller had got.
func (w *waits) noteToken(account int, token wire.Secret, imported bool, due time.Time, waited time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	first := w.handouts[account]
	switch {
	case imported || first.token == token && first.at.Before(due):
		_ = w.valid.RecordValue(min(waited.Microseconds(), maxWait)) // it is within the range
	case first.token != token:
		w.handouts[account] = handout{token, due.Add(waited)}
	}
}

// ask sends a request that was due at a time, and notes how it ended.
func (t *trial) ask(ctx context.Context, c caller, r request, due time.Time, into *waits) {
	token, err := c.ask(ctx, accountName(r.account), due.Add(cmp.Or(r.timeout, callerTimeout)))
	waited := time.Since(due)
	day := t.scenario.day
	if day.dooms(r.account) {
		return
	}
	served := err == nil && t.works(token, r.account, due)
	into.note(r, waited, served)
	if served {
		into.noteToken(r.account, token, token == t.accounts[r.account].AccessToken, due, waited)
	}
	if day != nil {
		t.harm.note(r.account, day.concerns(r.account), due, waited, served)
	}
}

// callerPool runs callers, each in a goroutine with a connection of its own.
type callerPool struct {
	manager manager
	each    func(c caller, into *waits)
	waits   *waits
	size    int
	work    sync.WaitGroup
}

// startCallers returns when so many callers are connected.
func (t *trial) startCallers(count int, each func(c caller, into *waits)) *callerPool {
	p := &callerPool{manager: t.manager, each: each, waits: newWaits(), size: count}
	for number := range count {
		c := t.manager.caller(number)
		p.work.Go(func() { p.run(c) })
	}
	return p
}

// grow adds a caller, which connects in the background.
func (p *callerPool) grow() {
	number := p.size
	p.size++
	p.work.Go(func() { p.run(p.manager.caller(number)) })
}

func (p *callerPool) run(c caller) {
	defer c.close()
	p.each(c, p.waits)
}

// wait returns when all callers have finished.
func (p *callerPool) wait() *waits {
	p.work.Wait()
	return p.waits
}

// measure is [trial.load] for a scenario: it kills a process half-way if the strategy says so.
func (t *trial) measure(ctx context.Context, requests []request, callers int) (*waits, error) {
	if !t.strategy.halfway {
		return t.load(ctx, requests, callers), nil
	}
	middle := requests[len(requests)/2]
	victim, err := t.manager.refresher(ctx, 0, accountName(middle.account))
	if err != nil {
		return nil, err
	}
	return t.load(ctx, requests, callers, func(begin time.Time) {
		if sleepUntil(ctx, begin.Add(requests[len(requests)-1].at/2+answerTime/4)) {
			victim.kill()
		}
	}), nil
}

// load gives each request to a free caller when it is due. The requests are in the order of their times.
// At most [connectedCallers] connect beforehand, and the others when no caller is free. What runs beside
// them gets the time of the begin.
func (t *trial) load(ctx context.Context, requests []request, callers int, beside ...func(begin time.Time)) *waits {
	var begin time.Time // written before the first request is sent
	due := make(chan request, len(requests))
	var unanswered atomic.Int64
	pool := t.startCallers(min(callers, connectedCallers, len(requests)), func(c caller, into *waits) {
		for r := range due {
			t.ask(ctx, c, r, begin.Add(r.at), into)
			unanswered.Add(-1)
		}
	})
	t.env.meter.reset()
	begin = time.Now()
	if t.pendingChange != nil { // Only now, so that all strategies meet the same failures, however long connecting takes.
		t.provider.misbehave(t.pendingChange)
		t.pendingChange = nil
	}
	t.provider.release()
	var work sync.WaitGroup
	defer work.Wait()
	for _, f := range beside {
		work.Go(func() { f(begin) })
	}
	for _, r := range requests {
		if !pause(ctx, begin.Add(r.at)) {
			break
		}
		if unanswered.Add(1) > int64(pool.size) && pool.size < callers {
			pool.grow()
		}
		due <- r
	}
	close(due)
	return pool.wait()
}

// pause is [sleepUntil] with a precision of microseconds. Go's timers fire up to a millisecond late in an
// idle process, which is more than a token takes.
func pause(ctx context.Context, until time.Time) bool {
	if !sleepUntil(ctx, until.Add(-2*time.Millisecond)) {
		return false
	}
	for rest := time.Until(until); rest > 0; rest = time.Until(until) {
		timeout := unix.NsecToTimeval(rest.Nanoseconds())
		_, _ = unix.Select(0, nil, nil, nil, &timeout) // a signal ends it early
	}
	return true
}

// sleepUntil reports whether a time has come before ctx ended.
func sleepUntil(ctx context.Context, at time.Time) bool {
	wait := time.Until(at)
	if wait <= 0 {
		return ctx.Err() == nil
	}
	select {
	case <-time.After(wait):
		return true
	case <-ctx.Done():
		return false
	}
}
