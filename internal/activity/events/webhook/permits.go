package webhook

import "sync"

// permits limits the attempts that this node has under way to each endpoint, over all groups.
type permits struct {
	limit int

	mu      sync.Mutex
	taken   map[string]int
	waiting map[string]map[chan<- struct{}]struct{}
}

func newPermits(limit int) *permits {
	return &permits{limit: limit, taken: make(map[string]int), waiting: make(map[string]map[chan<- struct{}]struct{})}
}

// take gets a permit. If there is none, wake gets a value as soon as there may be one. wake
// must have a capacity.
func (p *permits) take(webhook string, wake chan<- struct{}) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.freeOrWait(webhook, wake) == 0 {
		return false
	}
	p.taken[webhook]++
	return true
}

// free is like [permits.take], but only counts the permits that could be taken.
func (p *permits) free(webhook string, wake chan<- struct{}) int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.freeOrWait(webhook, wake)
}

func (p *permits) freeOrWait(webhook string, wake chan<- struct{}) int {
	if free := p.limit - p.taken[webhook]; free > 0 {
		return free
	}
	if p.waiting[webhook] == nil {
		p.waiting[webhook] = make(map[chan<- struct{}]struct{})
	}
	p.waiting[webhook][wake] = struct{}{}
	return 0
}

// give returns a permit, and wakes all groups that wait for one.
func (p *permits) give(webhook string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.taken[webhook]--
	if p.taken[webhook] == 0 {
		delete(p.taken, webhook)
	}
	for wake := range p.waiting[webhook] {
		select {
		case wake <- struct{}{}:
		default:
		}
	}
	delete(p.waiting, webhook)
}

// underWay returns how many attempts are under way.
func (p *permits) underWay() (n int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, taken := range p.taken {
		n += taken
	}
	return n
}
