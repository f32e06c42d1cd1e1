// Command suites runs grantd's test suites one after the other, and prints a summary. Run it
// through make, which sets the flags of the build and installs programs.
//
// Its arguments are names of suites. "go" stands for the suites of make test, and "rest" for
// the others of make test-all. Without arguments, it lists the suites. With -only, it runs one test.
//
// table.go has the suites, and long.txt names the tests that take too long for make test.
// plan.go finds the tests of each suite, and report.go reads the results.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"
)

func main() {
	only := flag.String("only", "", "run only the test with this `name`, even if its result is cached")
	flag.Parse()
	if err := run(flag.Args(), *only, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "suites:", err)
		os.Exit(1)
	}
}

func run(names []string, only string, out io.Writer) error {
	if len(names) == 0 {
		for _, s := range suites {
			fmt.Fprintf(out, "  make test-%-11s %s\n", s.name, s.about)
		}
		return nil
	}
	chosen, err := choose(suites, names)
	if err != nil {
		return err
	}
	tests, err := plan(".")
	if err != nil {
		return err
	}
	if only != "" {
		tests = slices.DeleteFunc(tests, func(t test) bool { return t.name != only })
		if len(tests) == 0 {
			return fmt.Errorf("there is no test %s", only)
		}
		if chosen = narrow(chosen, tests); len(chosen) == 0 {
			return fmt.Errorf("that test is in another suite; run make test-%s ONLY=%s", tests[0].suite.name, only)
		}
	}
	var reports []*report
	for _, s := range chosen {
		fmt.Fprintf(out, "== %s: %s\n", s.name, s.about)
		reports = append(reports, s.run(tests, out))
	}
	return summarise(reports, out)
}

// choose returns the named suites in the order of the table, each once.
func choose(all []*suite, names []string) ([]*suite, error) {
	for _, name := range names {
		if !slices.ContainsFunc(all, func(s *suite) bool { return s.isCalled(name) }) {
			return nil, fmt.Errorf("there is no suite %q; make help lists the suites", name)
		}
	}
	return slices.DeleteFunc(slices.Clone(all), func(s *suite) bool { return !slices.ContainsFunc(names, s.isCalled) }), nil
}

// narrow returns the suites that have one of some tests with the same name, changed to run nothing else.
func narrow(all []*suite, tests []test) (some []*suite) {
	for _, s := range all {
		if packages, _ := s.selection(tests); len(packages) > 0 {
			s.flags = slices.Concat(s.flags, []string{"-count=1", "-run=^" + tests[0].name + "$"})
			some = append(some, s)
		}
	}
	return some
}

func (s *suite) isCalled(name string) bool {
	return name == s.name || name == "go" && s.quick || name == "rest" && !s.quick && !s.soak
}

// run runs the suite once. Nothing is retried.
func (s *suite) run(tests []test, out io.Writer) *report {
	r, began := newReport(s, out), time.Now()
	if s.command != "" {
		words := strings.Fields(s.command)
		cmd := exec.Command(words[0], words[1:]...)
		cmd.Stdout, cmd.Stderr = out, out
		r.finish(cmd.Run())
	} else {
		r.finish(s.goTest(tests, r))
	}
	r.took = time.Since(began)
	return r
}

func (s *suite) goTest(tests []test, r *report) error {
	selection, err := s.selection(tests)
	if err != nil {
		return err
	}
	// The linters include go vet. The time-out only ends a test that hangs.
	cmd := exec.Command("go", slices.Concat([]string{"test", "-json", "-vet=off", "-timeout=40m"}, s.flags, selection)...)
	cmd.Env, cmd.Stderr = append(os.Environ(), s.environment()...), os.Stderr
	events, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	return errors.Join(r.read(events), cmd.Wait())
}

// environment returns the suite's variables. Package tests/support/process reads TEST_PROGRAMS.
func (s *suite) environment() []string {
	programs := "TEST_PROGRAMS=all"
	if s.quick {
		programs = "TEST_PROGRAMS=none"
	}
	return append([]string{programs}, s.env...)
}
