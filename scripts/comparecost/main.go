// Command comparecost compares the cost of a refresh and of a read in this checkout with that in the previous
// release. Run it with `make compare-cost`, or with flags from the root of the repository.
//
// It builds both programs, and lets the checkout's benchmark measure them in alternating runs. It fails if a cost
// has risen by more than the noise, or if the runs cannot be compared.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"

	"github.com/grantd/grantd/bench"
)

type options struct {
	against    string
	strategy   string
	scenarios  string
	runs       int
	tokenBytes int
}

func main() {
	var o options
	flag.StringVar(&o.against, "against", "", "git `revision` to compare with (default: the previous release)")
	flag.StringVar(&o.strategy, "strategy", "grantd-3", "grantd for one node, or grantd-3 for three")
	flag.StringVar(&o.scenarios, "scenarios", "refresh-cost,read-cost", "`names` of scenarios of grantd bench, separated by commas")
	flag.IntVar(&o.runs, "runs", 10, fmt.Sprintf("`number` of runs of each program in each scenario, %d to %d", minPairs, maxPairs))
	flag.IntVar(&o.tokenBytes, "token-bytes", 2000, "`length` of tokens")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := o.run(ctx)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "comparecost:", err)
		os.Exit(1)
	}
}

func (o options) run(ctx context.Context) (err error) {
	if flag.NArg() > 0 {
		return fmt.Errorf("unexpected argument %q; name a revision with -against", flag.Arg(0))
	}
	if runtime.GOOS != "linux" {
		return errors.New("costs can be measured only on Linux")
	}
	config, err := o.config()
	if err != nil {
		return err
	}
	if o.against == "" {
		fmt.Fprintln(os.Stderr, "comparing with the previous release in", releasesPage)
		if o.against, err = previousRelease("."); err != nil {
			return err
		}
	}
	dir, err := os.MkdirTemp("", "grantd-comparecost")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	previous, checkout := &config.Strategies[0], &config.Strategies[1]
	previous.Program = filepath.Join(dir, previous.Name)
	checkout.Program = filepath.Join(dir, checkout.Name)
	fmt.Fprintf(os.Stderr, "building %s and the checkout\n", o.against)
	if err := buildRevision(ctx, o.against, filepath.Join(dir, "sources"), previous.Program); err != nil {
		return err
	}
	if err := build(ctx, ".", checkout.Program); err != nil {
		return err
	}
	config.Progress = func(p bench.Progress) { fmt.Fprintln(os.Stderr, p.What) }
	config.Finished = func(t bench.Table) { _ = t.Write(os.Stdout) } // writeComparison reports a broken output
	report, err := bench.Run(ctx, config)
	if err != nil {
		return err
	}
	return writeComparison(os.Stdout, report.Tables)
}

// config returns a benchmark of two strategies, previous and checkout, which still lack their programs.
func (o options) config() (bench.Config, error) {
	c := bench.Config{Runs: o.runs, TokenBytes: o.tokenBytes}
	if o.runs < minPairs || o.runs > maxPairs {
		return c, fmt.Errorf("-runs must be %d to %d; with fewer, no difference can exceed the noise", minPairs, maxPairs)
	}
	if err := bench.CheckTokenBytes(o.tokenBytes); err != nil {
		return c, err
	}
	if o.strategy != "grantd" && o.strategy != "grantd-3" {
		return c, errors.New("-strategy must be grantd or grantd-3")
	}
	strategies := bench.Strategies()
	strategy := strategies[slices.IndexFunc(strategies, func(s bench.Strategy) bool { return s.Name == o.strategy })]
	for _, name := range []string{"previous", "checkout"} {
		strategy.Name = name
		c.Strategies = append(c.Strategies, strategy)
	}
	scenarios := bench.Scenarios()
	for name := range strings.SplitSeq(o.scenarios, ",") {
		at := slices.IndexFunc(scenarios, func(s bench.Scenario) bool { return s.Name == name })
		if at < 0 {
			return c, fmt.Errorf("there is no scenario %q; grantd bench --help lists them", name)
		}
		c.Scenarios = append(c.Scenarios, scenarios[at])
	}
	return c, nil
}
