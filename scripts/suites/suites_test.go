package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestEveryTestOfTheCheckoutHasASuite(t *testing.T) {
	tests, err := plan("../..")
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range tests {
		if test.suite == nil {
			t.Errorf("%s in %s is never run", test.name, test.folder)
		}
	}
	for _, s := range suites {
		if _, err := s.selection(tests); err != nil {
			t.Error(err)
		}
	}
}

func TestASuiteRepeatsAllButItsExceptions(t *testing.T) {
	first := &suite{name: "first"}
	tests := []test{{"a", "TestOne", first}, {"a/b", "TestTwo", first}}
	again := &suite{repeats: []string{"first"}, tests: []pattern{"a/..."}, except: []pattern{"a"}}
	if got, err := again.selection(tests); strings.Join(got, " ") != "./a/b" || err != nil {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestSelection(t *testing.T) {
	for special, want := range map[pattern]string{
		"a":          "./a/b ./ab | ./a",
		"a/...":      "./ab | ./a ./a/b",
		"a:Test*Two": "-skip=^(TestTwo)$ ./a ./a/b ./ab | -skip=^(TestOne)$ ./a",
		"a:TestOne":  "TestOne in ab would be skipped",
		"a:TestGone": "matches no test",
	} {
		tests := []test{{folder: "a", name: "TestOne"}, {folder: "a", name: "TestTwo"}, {folder: "a/b", name: "TestThree"}, {folder: "ab", name: "TestOne"}}
		all := []*suite{{tests: []pattern{"..."}}, {tests: []pattern{special}}}
		var got []string
		err := assign(all, tests)
		for i := 0; i < len(all) && err == nil; i++ {
			var args []string
			args, err = all[i].selection(tests)
			got = append(got, strings.Join(args, " "))
		}
		if err == nil && strings.Join(got, " | ") != want || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %q, %v; want %s", special, got, err, want)
		}
	}
}

func TestSummaryNamesEachKindOfFailure(t *testing.T) {
	t.Chdir(t.TempDir())
	files := map[string]string{"go.mod": "module " + module}
	for folder, body := range map[string]string{
		"passes": `t.Log("chatter")`,
		"skips":  `t.Skip("only root can")`,
		"fails":  `t.Run("good", func(t *testing.T) { t.Log("chatter") }); t.Run("bad", func(t *testing.T) { t.Error("the cause") })`,
		"exits":  `t.Parallel(); go panic("elsewhere"); select {}`,
		"broken": `misspelt()`,
	} {
		files[folder+"/a_test.go"] = "package a\nimport \"testing\"\nfunc TestIt(t *testing.T) {" + body + "}\n"
	}
	for name, text := range files {
		_ = os.MkdirAll(filepath.Dir(name), 0o700)
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	tests, _ := findTests(".")
	all, lint := &suite{name: "all", quick: true, tests: []pattern{"..."}, flags: []string{"-short"}}, &suite{name: "lint", command: "go nonsense"}
	if err := assign([]*suite{all}, tests); err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	if summarise([]*report{all.run(tests, &out), lint.run(tests, &out)}, &out) == nil || strings.Contains(out.String(), "chatter") {
		t.Errorf("the run is green, or shows the output of a test that has passed:\n%s", &out)
	}
	for _, want := range []string{
		"FAILED ./fails TestIt\n  repeat it with: make test-all ONLY=TestIt\n  | a_test.go:3: the cause",
		"elsewhere", "FAILED ./exits TestIt", "undefined: misspelt", "FAILED ./broken", "repeat it with: make test-lint",
		"skipped ./skips TestIt: only root can", "1 passed, 4 failed, 1 skipped",
	} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("%q is missing from:\n%s", want, &out)
		}
	}
}
