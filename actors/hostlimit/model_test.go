package hostlimit

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"
)

const tick = 10 * time.Millisecond

// host is a model of a provider. It completes every request, also if the node has given it up.
type host struct {
	// workers take the requests from a queue; 0: all are worked on in parallel.
	workers int
	// inAnyOrder lets a worker take a random request of the queue.
	inAnyOrder bool
	// took returns the time that a request needs.
	took func(r *rand.Rand, tenant int, at time.Duration) time.Duration
}

func always(d time.Duration) func(*rand.Rand, int, time.Duration) time.Duration {
	return func(*rand.Rand, int, time.Duration) time.Duration { return d }
}

// backlog is a number of requests at each node, all due at once.
type backlog struct {
	host
	nodes, requests, tenants int
	timeout                  time.Duration
	stagger                  time.Duration // between the beginnings of the nodes
}

func (o outcome) String() string {
	return fmt.Sprintf("%d timed out, the slowest answer took %v, the last came after %v", o.timedOut, o.longest, o.took)
}

type outcome struct {
	timedOut int
	// timedOutLater are those of them that a node has sent after its first timeout.
	timedOutLater int
	longest, took time.Duration // of a success, and until the last one
}

type modelNode struct {
	Limit
	waiting  []*modelRequest
	inFlight []*modelRequest
	// firstTimeout is 0 if there was none.
	firstTimeout time.Duration
}

type modelRequest struct {
	Request
	tenant         int
	sentAt, doneAt time.Duration
	hangs          bool
}

type workerPool struct {
	queue  []*modelRequest
	freeAt []time.Duration
}

// work gives the queued requests to the workers that are free. A request that hangs takes no worker.
func (b *workerPool) work(h host, random *rand.Rand, now time.Duration) {
	for len(b.queue) > 0 {
		free := slices.IndexFunc(b.freeAt, func(at time.Duration) bool { return at <= now })
		if h.workers > 0 && free < 0 {
			return
		}
		next := 0
		if h.inAnyOrder {
			next = random.IntN(len(b.queue))
		}
		r := b.queue[next]
		b.queue = slices.Delete(b.queue, next, next+1)
		took := h.took(random, r.tenant, now)
		r.doneAt, r.hangs = now+took, took >= time.Hour
		if h.workers > 0 && !r.hangs {
			b.freeAt[free] = r.doneAt
		}
	}
}

func (b backlog) play(seed uint64) (o outcome) {
	const ceiling = 256
	random, epoch := rand.New(rand.NewPCG(seed, 1)), time.Unix(1e9, 0)
	nodes, pool := make([]modelNode, max(b.nodes, 1)), workerPool{freeAt: make([]time.Duration, b.workers)}
	timeout := cmp.Or(b.timeout, 45*time.Second)
	for i := range nodes {
		for number := range b.requests {
			tenant := number % cmp.Or(b.tenants, b.requests)
			r := &modelRequest{tenant: tenant, Request: Request{Tenant: fmt.Sprint(tenant), Timeout: timeout, Spends: true}}
			nodes[i].Expect(&r.Request, ClusterStart/len(nodes), epoch)
			nodes[i].waiting = append(nodes[i].waiting, r)
		}
	}
	for now, left := time.Duration(0), len(nodes)*b.requests; left > 0; now += tick {
		at := epoch.Add(now)
		for i := range nodes {
			n := &nodes[i]
			fill := func() {
				for len(n.inFlight) < ceiling && now >= time.Duration(i)*b.stagger && (n.HasRoom(at) || n.HasReserve(at)) {
					next := slices.IndexFunc(n.waiting, func(r *modelRequest) bool { return n.Allows(r.Tenant, at) })
					if next < 0 {
						return
					}
					r := n.waiting[next]
					n.waiting, n.inFlight = slices.Delete(n.waiting, next, next+1), append(n.inFlight, r)
					r.sentAt, r.doneAt = now, math.MaxInt64
					n.Begin(&r.Request, at)
					pool.queue = append(pool.queue, r)
				}
			}
			hasEnded := func(r *modelRequest) bool { return r.doneAt <= now || now-r.sentAt >= timeout }
			for j := slices.IndexFunc(n.inFlight, hasEnded); j >= 0; j = slices.IndexFunc(n.inFlight, hasEnded) {
				r, result := n.inFlight[j], Result{Took: now - n.inFlight[j].sentAt}
				if r.doneAt <= now {
					result.Succeeded, o.longest, o.took = true, max(o.longest, now-r.sentAt), now
				} else if !r.hangs {
					o.timedOut++
					n.firstTimeout = cmp.Or(n.firstTimeout, now)
					if r.sentAt >= n.firstTimeout {
						o.timedOutLater++
					}
				}
				n.inFlight, left = slices.Delete(n.inFlight, j, j+1), left-1
				n.End(&r.Request, result, at)
				fill()
			}
			if now%time.Second == 0 {
				fill()
			}
		}
		pool.work(b.host, random, now)
	}
	return o
}

func jittering(mean time.Duration) func(*rand.Rand, int, time.Duration) time.Duration {
	return func(r *rand.Rand, _ int, _ time.Duration) time.Duration {
		return mean/2 + time.Duration(r.Int64N(int64(mean)))
	}
}

// Any host that can answer the requests of the start in time loses none, and is kept busy.
func TestNoRequestTimesOutInAQueue(t *testing.T) {
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 2))
		b := backlog{
			nodes:   1 + 2*random.IntN(3),
			tenants: []int{0, 1, 20}[random.IntN(3)],
			timeout: []time.Duration{15 * time.Second, 45 * time.Second}[random.IntN(2)],
			stagger: time.Duration(random.IntN(2)*random.IntN(30)) * time.Second,
		}
		b.workers = []int{1, 1, 2, 8, 32}[random.IntN(5)]
		gap := time.Duration(5+random.IntN(20)) * b.timeout / 1000 // between two answers
		mean := min(gap*time.Duration(b.workers), b.timeout/12)
		b.took, b.requests = jittering(mean), 600/b.nodes
		ideal := 600*mean/time.Duration(b.workers) + b.stagger*time.Duration(b.nodes-1)
		o := b.play(seed)
		if o.timedOut > 0 || o.longest > b.timeout*3/4 || o.took > ideal*3/2+2*mean {
			t.Errorf("seed %d, %+v, each takes %v: %+v; ideally it takes %v", seed, b, mean, o, ideal)
		}
	}
}

// A host works off the requests that have timed out, and later ones must not queue behind them.
func TestACollapseLosesOnlyTheRequestsInFlight(t *testing.T) {
	for _, tenants := range []int{0, 1, 20} {
		for _, slowed := range []time.Duration{250 * time.Millisecond, 500 * time.Millisecond, 1500 * time.Millisecond} {
			collapsing := func(_ *rand.Rand, _ int, at time.Duration) time.Duration {
				if at < 3*time.Second {
					return tick
				}
				return slowed
			}
			o := backlog{host: host{workers: 1, took: collapsing}, tenants: tenants, requests: 600}.play(1)
			if o.timedOut == 0 || o.timedOutLater > 0 || o.took > 360*slowed {
				t.Errorf("%d tenants, slowed to %v: %v; %d were sent after a timeout", tenants, slowed, o, o.timedOutLater)
			}
		}
	}
}

func TestKindsOfHosts(t *testing.T) {
	const s, ms = time.Second, time.Millisecond
	changing := func(before, after, when time.Duration) func(*rand.Rand, int, time.Duration) time.Duration {
		return func(_ *rand.Rand, _ int, at time.Duration) time.Duration {
			if at < when {
				return before
			}
			return after
		}
	}
	exceptOneIn := func(n int, usual, other time.Duration) func(*rand.Rand, int, time.Duration) time.Duration {
		return func(_ *rand.Rand, tenant int, _ time.Duration) time.Duration {
			if tenant%n == 0 {
				return other
			}
			return usual
		}
	}
	slowingDown := func(_ *rand.Rand, _ int, at time.Duration) time.Duration { return 20*ms + at/200 }
	for name, c := range map[string]struct {
		backlog
		within time.Duration
	}{
		"one worker":                   {backlog{host: host{workers: 1, took: always(250 * ms)}, requests: 300}, 76 * s},
		"one worker, three nodes":      {backlog{host: host{workers: 1, took: always(250 * ms)}, nodes: 3, requests: 100}, 76 * s},
		"one very slow worker":         {backlog{host: host{workers: 1, took: always(2500 * ms)}, nodes: 3, requests: 100}, 751 * s},
		"a queue without order":        {backlog{host: host{workers: 1, inAnyOrder: true, took: always(250 * ms)}, requests: 300}, 76 * s},
		"one worker that slows down":   {backlog{host: host{workers: 1, took: slowingDown}, requests: 1200}, time.Hour},
		"five times slower at once":    {backlog{host: host{workers: 1, took: changing(100*ms, 500*ms, 60*s)}, requests: 1000}, 261 * s},
		"five nodes, and a slowdown":   {backlog{host: host{workers: 1, took: changing(500*ms, 2500*ms, 60*s)}, nodes: 5, requests: 100}, time.Hour},
		"parallel, 20 ms":              {backlog{host: host{took: always(20 * ms)}, requests: 2000}, 250 * ms},
		"parallel, 3 s":                {backlog{host: host{took: always(3 * s)}, requests: 2000}, 40 * s},
		"parallel, 2 to 6 s":           {backlog{host: host{took: jittering(4 * s)}, requests: 2000}, 90 * s},
		"parallel, 8 s":                {backlog{host: host{took: always(8 * s)}, requests: 2000}, 120 * s},
		"parallel, 4 to 12 s":          {backlog{host: host{took: jittering(8 * s)}, requests: 2000}, 240 * s},
		"parallel, 3 s, short timeout": {backlog{host: host{took: always(3 * s)}, requests: 2000, timeout: 15 * s}, 45 * s},
		"parallel, suddenly 8 s":       {backlog{host: host{took: changing(s, 8*s, 10*s)}, requests: 5000}, 150 * s},
		"a tenth of the tenants hang":  {backlog{host: host{took: exceptOneIn(10, 300*ms, time.Hour)}, requests: 2000}, 10 * s},
		"one of two tenants hangs":     {backlog{host: host{took: exceptOneIn(2, 300*ms, time.Hour)}, requests: 400, tenants: 2}, 5 * s},
		"one of three tenants is slow": {backlog{host: host{took: exceptOneIn(3, 300*ms, 20*s)}, requests: 600, tenants: 3}, 25 * s},
	} {
		if o := c.play(1); o.timedOut > 0 || o.took > c.within {
			t.Errorf("%s: %+v, want all answers within %v", name, o, c.within)
		}
	}
}
