package main

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
)

// test is a top-level test, fuzz test or example.
type test struct {
	folder, name string
	suite        *suite
}

// plan returns the tests of the checkout in root, each with its suite.
func plan(root string) ([]test, error) {
	tests, err := findTests(root)
	if err != nil {
		return nil, err
	}
	if err := assign(suites, tests); err != nil {
		return nil, err
	}
	return tests, moveLong(suites, tests, longTests)
}

var testFunction = regexp.MustCompile(`(?m)^func ((?:Test|Fuzz|Example)\w*)\(`)

// findTests returns the tests of the module in root. It reads the sources, because go test -list
// would link the tests of every package.
func findTests(root string) (tests []test, err error) {
	files := os.DirFS(root)
	err = fs.WalkDir(files, ".", func(file string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && file != "." && isOutsideModule(files, file):
			return fs.SkipDir
		case !strings.HasSuffix(file, "_test.go"):
			return nil
		}
		source, err := fs.ReadFile(files, file)
		for _, match := range testFunction.FindAllSubmatch(source, -1) {
			if name := string(match[1]); name != "TestMain" {
				tests = append(tests, test{folder: path.Dir(file), name: name})
			}
		}
		return err
	})
	return tests, err
}

// isOutsideModule reports whether a folder is one that Go ignores, another module, or not part of the sources.
func isOutsideModule(files fs.FS, folder string) bool {
	name := path.Base(folder)
	_, err := fs.Stat(files, path.Join(folder, "go.mod"))
	return err == nil || name[0] == '.' || name[0] == '_' || slices.Contains([]string{"testdata", "node_modules", "bin", "grantd-data"}, name)
}

// A pattern selects tests. It is a folder such as "storage", a tree such as "cluster/..." or "...",
// or a folder and a name with wildcards, such as "tests/pages:Test*InABrowser".
type pattern string

func (p pattern) matches(t test) bool {
	folder, name, named := strings.Cut(string(p), ":")
	if tree, isTree := strings.CutSuffix(folder, "..."); isTree {
		return strings.HasPrefix(t.folder+"/", tree)
	}
	matched, _ := path.Match(name, t.name) // assign reports a malformed pattern, since it matches nothing.
	return folder == t.folder && (matched || !named)
}

// precision is greater for a pattern that says more about the tests that it matches.
func (p pattern) precision() int { return len(strings.TrimSuffix(string(p), "...")) }

// assign gives each test to the suite with the most precise pattern for it. A pattern that matches
// nothing is an error, so that a renamed test does not change its suite unnoticed.
func assign(all []*suite, tests []test) error {
	best := make([]int, len(tests))
	for _, s := range all {
		for _, p := range s.tests {
			if !slices.ContainsFunc(tests, p.matches) {
				return fmt.Errorf("%q in the suite %s matches no test; correct scripts/suites/table.go", p, s.name)
			}
			if s.repeats != nil || s.longOf != "" {
				continue // It gets its tests from other suites.
			}
			for i, t := range tests {
				if p.matches(t) && (t.suite == nil || p.precision() > best[i]) {
					tests[i].suite, best[i] = s, p.precision()
				}
			}
		}
	}
	return nil
}

// runs reports whether a test that one of the suite's patterns matches is its own, or one that it repeats.
func (s *suite) runs(t test) bool {
	isExcepted := slices.ContainsFunc(s.except, func(p pattern) bool { return p.matches(t) })
	return t.suite == s || slices.Contains(s.repeats, t.suite.name) && !isExcepted
}

// selection returns the arguments with which go test runs the suite's tests. The packages are in
// the order of the patterns.
func (s *suite) selection(tests []test) ([]string, error) {
	var packages, names, skipped []string
	own := make(map[test]bool)
	for _, p := range s.tests {
		for _, t := range tests {
			if p.matches(t) && s.runs(t) {
				own[t] = true
				if !slices.Contains(packages, "./"+t.folder) {
					packages = append(packages, "./"+t.folder)
				}
			}
		}
	}
	for _, t := range tests {
		if own[t] {
			names = append(names, t.name)
		} else if slices.Contains(packages, "./"+t.folder) {
			skipped = append(skipped, t.name)
		}
	}
	for t := range own {
		if slices.Contains(skipped, t.name) {
			return nil, fmt.Errorf("%s in %s would be skipped, because a test of another suite has the same name; rename one of them", t.name, t.folder)
		}
	}
	if len(skipped) == 0 {
		return packages, nil
	}
	if len(names) < len(skipped) { // The system limits the length of an argument.
		return append([]string{"-run=^(" + strings.Join(names, "|") + ")$"}, packages...), nil
	}
	return append([]string{"-skip=^(" + strings.Join(skipped, "|") + ")$"}, packages...), nil
}
