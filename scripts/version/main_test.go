package main

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"
)

func TestCopiesEqualTheVersion(t *testing.T) {
	files, err := outdated(os.DirFS("../.."))
	if err != nil {
		t.Fatal(err)
	}
	for name := range files {
		t.Errorf("%s differs from VERSION; run make version", name)
	}
}

// checkoutAt returns the checkout's files that have copies, beside another VERSION.
func checkoutAt(t *testing.T, version string) fstest.MapFS {
	t.Helper()
	checkout := fstest.MapFS{"VERSION": {Data: []byte(version + "\n")}}
	for name := range copies {
		text, err := os.ReadFile("../../" + name)
		if err != nil {
			t.Fatal(err)
		}
		checkout[name] = &fstest.MapFile{Data: text}
	}
	return checkout
}

func TestANewVersionReachesEveryCopyAndNoDependency(t *testing.T) {
	const version = "97.0.10-rc.1"
	files, err := outdated(checkoutAt(t, version))
	if err != nil {
		t.Fatal(err)
	}
	twice := map[string]int{"deploy/helm/Chart.yaml": 2, "client/typescript/package-lock.json": 2}
	for name := range copies {
		if got, want := strings.Count(files[name], `"`+version+`"`), max(1, twice[name]); got != want {
			t.Errorf("%s has the version %d times, want %d", name, got, want)
		}
	}
}

func TestVersionsThatSomePackageCannotHaveAreRefused(t *testing.T) {
	for _, version := range []string{"", "v1.2.3", "1.2", "1.02.3", "1.2.3+local", "1.2.3-next", "1.2.3\n1.2.4"} {
		if _, err := outdated(checkoutAt(t, version)); err == nil {
			t.Errorf("%q was accepted", version)
		}
	}
}
