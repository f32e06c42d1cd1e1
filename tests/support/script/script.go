// Package script tests decisions with the scripts in a package's testdata/*.txt.
//
// Each line of a script is a step, with the result that it must have:
//
//	# A comment states the rule.
//	WORD… [FLAG] [OPTION=VALUE] => RESULT
//
// The package's script_test.go defines the words. A step without an arrow must have no result. A line with {1..3} is
// played once for each number, and equal results in a row are written as "RESULT ×3".
//
// "go test . -rewrite" writes the actual results into the scripts. Read the diff before you commit it.
package script

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
)

var rewrite = flag.Bool("rewrite", false, "write the actual results into the scripts")

// Player plays the steps of one scenario, and returns the result of each.
type Player func(*Step) string

// Run plays each script as a subtest, in virtual time. A step that starts with the word first begins a new scenario,
// and begin gets the rest of that step.
func Run(t *testing.T, first string, begin func(*Step) Player) {
	t.Helper()
	paths, _ := filepath.Glob("testdata/*.txt") // The pattern is valid.
	if len(paths) == 0 {
		t.Fatal("testdata has no scripts")
	}
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { runFile(t, path, scenarios(first, begin)) })
		})
	}
}

// scenarios returns the player of a whole script.
func scenarios(first string, begin func(*Step) Player) Player {
	var play Player
	return func(s *Step) string {
		if s.words[0] == first {
			s.Word()
			play = begin(s)
			return ""
		}
		if play == nil {
			s.Fatalf("a scenario begins with %q", first)
		}
		return play(s)
	}
}

func runFile(t testing.TB, path string, play Player) {
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(string(text), "\n")
	for i, line := range lines {
		code, _, _ := strings.Cut(line, "#")
		input, want, _ := strings.Cut(code, "=>")
		input = strings.TrimSpace(input)
		if input == "" {
			continue
		}
		want = strings.Join(strings.Fields(want), " ")
		place := fmt.Sprintf("%s:%d", path, i+1)
		switch got := playLine(t, place, input, play); {
		case got == want:
		case *rewrite:
			lines[i] = strings.TrimSpace(fmt.Sprintf("%-44s => %s %s", input, got, line[len(code):]))
		default:
			t.Errorf("%s: %s\n got: %s\nwant: %s", place, input, got, want)
		}
	}
	if *rewrite {
		if err := os.WriteFile(path, []byte(strings.Join(lines, "\n")), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

func playLine(t testing.TB, place, input string, play Player) string {
	var results []string
	for _, text := range expand(input) {
		s := &Step{t: t, place: place, words: strings.Fields(text)}
		results = append(results, play(s))
		if len(s.words) > 0 {
			s.Errorf("unknown words %q", s.words)
		}
	}
	return summarise(results)
}

var numberRange = regexp.MustCompile(`\{(\d+)\.\.(\d+)\}`)

// expand returns the steps of a line. Of several ranges, the last one changes fastest.
func expand(input string) (steps []string) {
	match := numberRange.FindStringSubmatch(input)
	if match == nil {
		return []string{input}
	}
	from, _ := strconv.Atoi(match[1])
	to, _ := strconv.Atoi(match[2])
	for n := from; n <= to; n++ {
		steps = append(steps, expand(strings.Replace(input, match[0], strconv.Itoa(n), 1))...)
	}
	return steps
}

func summarise(results []string) string {
	var parts []string
	for len(results) > 0 {
		part := results[0]
		n := 1
		for n < len(results) && results[n] == part {
			n++
		}
		if n > 1 && part != "" {
			part += fmt.Sprint(" ×", n)
		}
		parts = append(parts, part)
		results = results[n:]
	}
	return strings.TrimSpace(strings.Join(parts, " | "))
}
