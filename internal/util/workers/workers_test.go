package workers

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
)

func TestPoolRunsAllAndKeepsNoMoreGoroutinesThanItMay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var p Pool
		var ran atomic.Int64
		for range 3 {
			hold := make(chan struct{})
			for range 2 * maxIdle {
				p.Go(func() { <-hold; ran.Add(1) })
			}
			close(hold)
			synctest.Wait()
			if n := len(p.idle); n != maxIdle {
				t.Errorf("%d goroutines wait for work, want %d", n, maxIdle)
			}
		}
		if n := ran.Load(); n != 6*maxIdle {
			t.Errorf("%d of %d ran", n, 6*maxIdle)
		}
		p.Close() // the bubble's end finds a goroutine that is left
	})
}

func TestPoolReusesItsGoroutines(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var p Pool
		for range 100 {
			p.Go(func() {})
			synctest.Wait()
		}
		if n := len(p.idle); n != 1 {
			t.Errorf("%d goroutines for one thing at a time", n)
		}
		p.Close()
	})
}

func TestPoolThatIsClosedWaitsForWhatRuns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var p Pool
		hold, done := make(chan struct{}), make(chan struct{})
		p.Go(func() { <-hold })
		go func() { p.Close(); close(done) }()
		synctest.Wait()
		select {
		case <-done:
			t.Error("closed while a function runs")
		default:
		}
		close(hold)
		<-done
	})
}
