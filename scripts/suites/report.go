package main

import (
	"bufio"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"
)

const module = "github.com/grantd/grantd"

// event is a line that go test -json prints.
type event struct {
	Action, Package, Test, Output string
	Elapsed                       float64
}

// report collects the results of one suite. It counts top-level tests.
type report struct {
	suite *suite
	out   io.Writer
	// running has the output of the tests that have not ended, by package and test. It includes that of their
	// subtests, unless those have passed. The package's own output has the empty name.
	running  map[string]map[string][]event
	passed   []event
	skipped  []string
	failures []failure
	took     time.Duration
}

// failure is a test, a package or a suite that has failed.
type failure struct {
	pkg, what, repeat string
	// beginning has the first lines of a test's output. The cause is usually there, far above the logs of its nodes.
	beginning []string
}

// summaryLines is how many lines of a failed test's output the summary repeats.
const summaryLines = 5

func newReport(s *suite, out io.Writer) *report {
	return &report{suite: s, out: out, running: make(map[string]map[string][]event)}
}

// read follows go test -json. It prints a line for each package, and the output of what fails.
func (r *report) read(events io.Reader) error {
	lines := bufio.NewReader(events)
	for {
		line, err := lines.ReadBytes('\n')
		var e event
		if json.Unmarshal(line, &e) != nil {
			e.Output = string(line)
		}
		r.add(e)
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
	}
}

func (r *report) add(e event) {
	if e.Package == "" { // The compiler speaks.
		fmt.Fprint(r.out, e.Output)
		return
	}
	pkg := "." + strings.TrimPrefix(e.Package, module)
	if r.running[pkg] == nil {
		r.running[pkg] = make(map[string][]event)
	}
	output := r.running[pkg]
	name, _, isSubtest := strings.Cut(e.Test, "/")
	switch {
	case e.Action == "run" && !isSubtest, e.Action == "cont" && !isSubtest:
		output[name] = append(output[name], e)
	case e.Action == "output" && !strings.HasPrefix(e.Output, "=== "):
		output[name] = append(output[name], e)
	case e.Action == "pass" && isSubtest:
		output[name] = slices.DeleteFunc(output[name], func(line event) bool { return line.Test == e.Test })
	case isSubtest:
	case e.Action == "pause" && len(output[name]) == 1: // It waits for its turn, so it cannot be what crashes.
		delete(output, name)
	case e.Action == "fail" && name == "":
		r.failPackage(pkg)
	case e.Action == "fail":
		r.fail(pkg, name, name)
	case e.Action == "pass" && name == "":
		fmt.Fprint(r.out, fromEnd(output[""], 1))
	case e.Action == "pass":
		r.passed = append(r.passed, e)
		delete(output, name)
	case e.Action == "skip" && name != "":
		_, reason, _ := strings.Cut(fromEnd(output[name], 2), ": ")
		r.skipped = append(r.skipped, fmt.Sprintf("%s %s: %s", pkg, name, strings.TrimSpace(reason)))
		delete(output, name)
	}
}

// fromEnd returns the nth line from the end, or nothing.
func fromEnd(lines []event, n int) string {
	if len(lines) < n {
		return ""
	}
	return lines[len(lines)-n].Output
}

func textOf(lines []event) string {
	var text strings.Builder
	for _, line := range lines {
		text.WriteString(line.Output)
	}
	return text.String()
}

// failPackage blames the tests that were running when their process crashed or timed out. If no
// test has failed, it blames the package, which may not compile, or may leak a goroutine.
func (r *report) failPackage(pkg string) {
	for _, name := range slices.Sorted(maps.Keys(r.running[pkg])) {
		if name != "" {
			r.fail(pkg, name, name+" did not end")
		}
	}
	fmt.Fprint(r.out, textOf(r.running[pkg][""]))
	if !slices.ContainsFunc(r.failures, func(f failure) bool { return f.pkg == pkg }) {
		r.failures = append(r.failures, failure{pkg: pkg, what: pkg + " failed outside its tests", repeat: "make test-" + r.suite.name})
	}
}

func (r *report) fail(pkg, name, what string) {
	output := textOf(r.running[pkg][name])
	fmt.Fprint(r.out, output)
	delete(r.running[pkg], name)
	lines := slices.Collect(strings.Lines(output))
	beginning := lines[:min(len(lines), summaryLines)]
	r.failures = append(r.failures, failure{pkg, pkg + " " + what, "make test-" + r.suite.name + " ONLY=" + name, beginning})
}

// finish takes the result of the suite's command.
func (r *report) finish(err error) {
	if err != nil && len(r.failures) == 0 {
		r.failures = append(r.failures, failure{what: r.suite.name + ": " + err.Error(), repeat: "make test-" + r.suite.name})
	}
}

// slowest names the test that took longest. A result from Go's cache has the time of its last run.
func (r *report) slowest() string {
	if len(r.passed) == 0 {
		return ""
	}
	e := slices.MaxFunc(r.passed, func(a, b event) int { return cmp.Compare(a.Elapsed, b.Elapsed) })
	return fmt.Sprintf("  %4d passed; the longest is %s (%.0f s)", len(r.passed), e.Test, e.Elapsed)
}

// summarise prints the skipped tests, the time of each suite, and the failures. It returns an error if there is a failure.
func summarise(reports []*report, out io.Writer) error {
	var (
		passed, skipped int
		failures        []failure
		took            time.Duration
		table           strings.Builder
	)
	fmt.Fprintln(out, "== summary")
	for _, r := range reports {
		if r.suite.repeats == nil { // Otherwise the test has run in its own suite.
			skipped += len(r.skipped)
			for _, line := range r.skipped {
				fmt.Fprintln(out, "skipped", line)
			}
		}
		verdict := "ok"
		if len(r.failures) > 0 {
			verdict = "FAIL"
		}
		fmt.Fprintf(&table, "%-4s  %-11s %7v%s\n", verdict, r.suite.name, r.took.Round(time.Second), r.slowest())
		passed, failures, took = passed+len(r.passed), append(failures, r.failures...), took+r.took
	}
	fmt.Fprintf(out, "%s      %-11s %7v\n", &table, "total", took.Round(time.Second))
	for _, f := range failures {
		fmt.Fprintf(out, "FAILED %s\n  repeat it with: %s\n", f.what, f.repeat)
		for _, line := range f.beginning {
			fmt.Fprintf(out, "  | %.300s\n", strings.TrimSpace(line))
		}
	}
	fmt.Fprintf(out, "%d passed, %d failed, %d skipped\n", passed, len(failures), skipped)
	if len(failures) > 0 {
		return errors.New("a suite has failed")
	}
	return nil
}
