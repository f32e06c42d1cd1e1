// Package workers reuses goroutines. A step of a refresh or of an import needs some KB of stack, and a new goroutine
// starts with two. Growing and copying the stack at each step would be a tenth of their cost.
package workers

import "sync"

// maxIdle bounds how many goroutines of a Pool wait for work.
const maxIdle = 1024

// Pool runs functions on goroutines that it reuses. It does not limit how many run at once. The zero value is ready.
type Pool struct {
	mu     sync.Mutex
	idle   []chan func() // each has room for one function
	closed bool
	all    sync.WaitGroup
}

// Go runs fn on another goroutine and returns at once.
func (p *Pool) Go(fn func()) {
	p.mu.Lock()
	if n := len(p.idle); n > 0 {
		work := p.idle[n-1] // its stack is the most likely to be in the processor's cache
		p.idle = p.idle[:n-1]
		p.mu.Unlock()
		work <- fn
		return
	}
	p.mu.Unlock()
	p.all.Go(func() { p.work(fn) })
}

func (p *Pool) work(fn func()) {
	next := make(chan func(), 1)
	for ok := true; ok; fn, ok = <-next {
		fn()
		if !p.park(next) {
			return
		}
	}
}

// park adds the goroutine to those that wait for work; false: it must exit.
func (p *Pool) park(next chan func()) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed || len(p.idle) >= maxIdle {
		return false
	}
	p.idle = append(p.idle, next)
	return true
}

// Close stops the goroutines that wait, and waits for those that work.
func (p *Pool) Close() {
	p.mu.Lock()
	p.closed = true
	for _, work := range p.idle {
		close(work)
	}
	p.idle = nil
	p.mu.Unlock()
	p.all.Wait()
}
