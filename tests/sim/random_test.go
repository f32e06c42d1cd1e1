package sim

import (
	"context"
	"flag"
	"fmt"
	"os"
	"strconv"
	"testing"
	"testing/synctest"
	"time"
)

var seedFlag = flag.Uint64("sim.seed", 0, "run TestRandomFaults with this seed only")

// seeds returns the first and the last seed to run. In the environment, SEEDS sets how many
// there are, and FIRST sets the first one.
func seeds(t *testing.T) (from, to uint64) {
	if *seedFlag != 0 {
		return *seedFlag, *seedFlag
	}
	n, from := uint64(2), uint64(1)
	for name, into := range map[string]*uint64{"SEEDS": &n, "FIRST": &from} {
		if s := os.Getenv(name); s != "" {
			v, err := strconv.ParseUint(s, 10, 32)
			if err != nil || v == 0 {
				t.Fatalf("%s=%q: write a number from 1 on", name, s)
			}
			*into = v
		}
	}
	return from, from + n - 1
}

// TestRandomFaults runs accounts through hours of crashes, pauses and a provider that
// misbehaves in every way. It checks that every promise was kept.
func TestRandomFaults(t *testing.T) {
	if *seedFlag == 0 {
		skipWithRace(t)
	}
	from, to := seeds(t)
	spread(t, int64(to-from+1), func(t *testing.T, i int64) {
		seed := from + uint64(i)
		out := liveThrough(t, seed, 4*time.Hour)
		out.complain(t, fmt.Sprintf("seed %d; again with: go test ./tests/sim -run TestRandomFaults -sim.seed=%d", seed, seed))
	})
}

// liveThrough makes one random run.
func liveThrough(t *testing.T, seed uint64, hours time.Duration) outcome {
	return simulate(t, func() (*World, func(context.Context) error, error) {
		o, err := openNodeRun(seed, hours)
		return o.w, o.live, err
	})
}

// simulate opens a world in a bubble, lets something happen there, and checks the evidence.
func simulate(t *testing.T, open func() (w *World, happen func(context.Context) error, err error)) (out outcome) {
	synctest.Test(t, func(t *testing.T) {
		w, happen, err := open()
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		if err := happen(ctx); err != nil {
			out.problems = append(out.problems, err.Error())
		}
		out.close(w)
	})
	return out.checked()
}
