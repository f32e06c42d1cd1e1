package fitness

import (
	"context"
	"errors"
	"slices"
	"time"
)

const (
	// calmExchanges is how often a node that has noticed nothing exchanges reports. Otherwise it does so in each round.
	calmExchanges = 5 * time.Second
	// exchangeTimeout bounds one exchange.
	exchangeTimeout = 2 * time.Second
	// recentReport is the age up to which a decision uses a report, and knownReport that up to which a node's
	// condition and clock are known.
	recentReport = 4 * time.Second
	knownReport  = 3 * calmExchanges
	// unreachedAfter is how long all exchanges with a node must have failed until the link counts as broken.
	unreachedAfter = 6 * time.Second
	// maxTransit is how long a request is assumed to have been under way. It is also the longest exchange by which
	// clocks are compared.
	maxTransit = time.Second
)

// ErrBusy marks an exchange that has failed because of overload, although the link works.
var ErrBusy = errors.New("the node is busy")

// Request begins an exchange of reports.
type Request struct {
	Report Report `json:"report"`
	// Missing are the nodes whose reports the asking node cannot get by itself.
	Missing []string `json:"missing,omitempty"`
}

// Response completes an exchange.
type Response struct {
	// Reports has the report of the answering node first, and then those that were missing.
	Reports []Report `json:"reports"`
	// Time is the answering node's wall clock, without any correction.
	Time time.Time `json:"time"`
	// IsTimeRight is set if that clock has agreed with a majority, and has not been set since.
	IsTimeRight bool `json:"time_is_right,omitempty"`
}

// peer is what this node knows of another one.
type peer struct {
	report Report
	madeAt time.Time // the report was not made before; zero: there is none

	asking       bool
	askedAt      time.Time
	failingSince time.Time // zero: the last exchange has shown that the link works

	clock       comparison // its offset is the peer's time minus this node's
	isTimeRight bool
}

// reportWithin returns the peer's report with its present age, unless it is too old.
func (p *peer) reportWithin(maxAge time.Duration, now time.Time) (Report, bool) {
	r := p.report
	r.Age = now.Sub(p.madeAt)
	return r, !p.madeAt.IsZero() && r.Age <= maxAge
}

func (p *peer) isFailing() bool { return !p.failingSince.IsZero() }

// hasKnownClock reports whether the last comparison with the peer's clock still holds.
func (p *peer) hasKnownClock(now reading) bool {
	return now.monotonic.Sub(p.clock.at.monotonic) <= knownReport && now.stepSince(p.clock.at) == 0
}

// take keeps a report if it is the newest one. m.mu is held.
func (m *Monitor) take(r Report, madeAt time.Time) {
	p := m.peers[r.Node]
	if p == nil {
		return
	}
	isRestarted := r.Boot != p.report.Boot
	if madeAt.Before(p.madeAt) && !isRestarted {
		return
	}
	if isRestarted && p.isFailing() { // It may have been starting.
		p.failingSince = time.Now()
	}
	hasChanged := r.Condition.wantsOut() != p.report.Condition.wantsOut()
	p.report, p.madeAt = r, madeAt
	if hasChanged {
		m.cfg.Changed()
	}
}

// Answer answers another node's request. It does not block.
func (m *Monitor) Answer(from string, q Request) Response {
	m.mu.Lock()
	defer m.mu.Unlock()
	now := m.cfg.Clock.read()
	if q.Report.Node == from {
		m.take(q.Report, now.monotonic.Add(-maxTransit))
	}
	a := Response{Reports: []Report{m.own}, Time: now.wall, IsTimeRight: m.cfg.Clock.isRight()}
	for name, p := range m.peers {
		if r, ok := p.reportWithin(recentReport, now.monotonic); ok && slices.Contains(q.Missing, name) {
			a.Reports = append(a.Reports, r)
		}
	}
	return a
}

// askPeers begins the exchanges that are due. m.mu is held.
func (m *Monitor) askPeers(ctx context.Context, every time.Duration) {
	now, q := time.Now(), Request{Report: m.own}
	for name, p := range m.peers {
		if p.isFailing() {
			q.Missing = append(q.Missing, name)
		}
	}
	for name, p := range m.peers {
		if p.asking || now.Sub(p.askedAt) < every-round/2 {
			continue
		}
		p.asking, p.askedAt = true, now
		m.exchanges.Go(func() { m.exchange(ctx, name, p, q) })
	}
}

func (m *Monitor) exchange(ctx context.Context, name string, p *peer, q Request) {
	ctx, cancel := context.WithTimeout(ctx, exchangeTimeout)
	defer cancel()
	sent := m.cfg.Clock.read()
	a, err := m.cfg.Ask(ctx, name, q)
	took := time.Since(sent.monotonic)
	m.mu.Lock()
	defer m.mu.Unlock()
	p.asking = false
	if errors.Is(err, ErrBusy) {
		p.failingSince = time.Time{}
		return
	}
	if err != nil {
		if !p.isFailing() {
			p.failingSince = sent.monotonic
		}
		return
	}
	p.failingSince = time.Time{}
	for _, r := range a.Reports {
		m.take(r, sent.monotonic.Add(-r.Age))
	}
	if took <= maxTransit {
		p.clock = comparison{at: sent, offset: a.Time.Sub(sent.wall.Add(took / 2))}
		p.isTimeRight = a.IsTimeRight
		m.compareClocks(p)
	}
}

// compareClocks corrects this node's clock if a majority agrees on the time, or else if only the peer that has just
// answered has agreed with one earlier. m.mu is held.
func (m *Monitor) compareClocks(p *peer) {
	now := m.cfg.Clock.read()
	offset, ok := majorityOffset(m.clockOffsets(now), m.members)
	knowsBetter := p.isTimeRight && p.hasKnownClock(now) && !m.cfg.Clock.isRight()
	if !ok && knowsBetter && p.clock.offset.Abs() > clocksAgree {
		offset, ok = p.clock.offset, true
	}
	if ok {
		m.cfg.Clock.comparison.Store(&comparison{at: now, offset: offset})
	}
}

// clockOffsets returns the time of each other node minus that of this one, as far as it is known. m.mu is held.
func (m *Monitor) clockOffsets(now reading) (offsets []time.Duration) {
	for _, p := range m.peers {
		if p.hasKnownClock(now) {
			offsets = append(offsets, p.clock.offset)
		}
	}
	return offsets
}

// ClockOffset returns the time of the other nodes minus that of this one, for a metric. It also shows a difference that
// is too small to be corrected. If only two clocks are known and they disagree, neither is blamed anew.
func (m *Monitor) ClockOffset() time.Duration {
	if corrected := m.cfg.Clock.measuredOffset(); corrected != 0 {
		return corrected
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	all := append(m.clockOffsets(m.cfg.Clock.read()), 0)
	all = slices.DeleteFunc(all, func(offset time.Duration) bool { return offset.Abs() > clocksAgree })
	slices.Sort(all)
	return (all[len(all)/2] + all[(len(all)-1)/2]) / 2
}
