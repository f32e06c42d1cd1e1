package actors

import (
	"sync"
	"time"
)

// maxLineWait is how long a line of a bulk import waits for the other lines of its shard.
const maxLineWait = 40 * time.Millisecond

// lineGate lets the lines of bulk imports go to the actors of a shard together, so that their writes can share a round
// of raft. It opens when no further line is expected, so a single line never waits.
type lineGate struct {
	mu       sync.Mutex
	expected int
	waiting  *lineGroup // nil if no line waits
}

// lineGroup is the lines that pass the gate together.
type lineGroup struct {
	size    int
	passed  chan struct{}
	timeout *time.Timer
}

// passAfter calls prepare, and unless that fails, waits for the lines that are being prepared meanwhile. It returns how
// many lines pass together.
func (g *lineGate) passAfter(prepare func() error) (lines int, err error) {
	group, err := g.joinAfter(prepare)
	if err != nil {
		return 0, err
	}
	<-group.passed
	return group.size, nil
}

func (g *lineGate) joinAfter(prepare func() error) (*lineGroup, error) {
	g.expect(1)
	defer g.expect(-1)
	if err := prepare(); err != nil {
		return nil, err
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.waiting == nil {
		group := &lineGroup{passed: make(chan struct{})}
		group.timeout = time.AfterFunc(maxLineWait, func() { g.expire(group) })
		g.waiting = group
	}
	g.waiting.size++
	return g.waiting, nil
}

func (g *lineGate) expect(lines int) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.expected += lines
	if g.expected == 0 && g.waiting != nil {
		g.open()
	}
}

func (g *lineGate) expire(group *lineGroup) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.waiting == group {
		g.open()
	}
}

// open needs g.mu.
func (g *lineGate) open() {
	g.waiting.timeout.Stop()
	close(g.waiting.passed)
	g.waiting = nil
}
