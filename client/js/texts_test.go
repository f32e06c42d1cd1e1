package js

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// table returns the entries of an object of strings that the component declares as a constant.
func table(t *testing.T, name string) map[string]string {
	t.Helper()
	_, rest, _ := strings.Cut(string(Connections), "\nconst "+name+" = {\n")
	body, _, _ := strings.Cut(rest, "\n}\n")
	entry := regexp.MustCompile(`^  '?([\w ]+)'?: '(.*)',$`)
	entries := map[string]string{}
	for line := range strings.SplitSeq(body, "\n") {
		found := entry.FindStringSubmatch(line)
		if found == nil {
			t.Fatalf("%s has the line %q", name, line)
		}
		entries[found[1]] = found[2]
	}
	return entries
}

// captures returns the first group of each match of a pattern. The test fails if there is none.
func captures(t *testing.T, pattern, text string) []string {
	t.Helper()
	var all []string
	for _, found := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		all = append(all, found[1])
	}
	if len(all) == 0 {
		t.Fatalf("nothing matches %s", pattern)
	}
	return all
}

// read returns the contents of the files that match a pattern, which is relative to the repository.
func read(t *testing.T, pattern string) string {
	t.Helper()
	paths, err := filepath.Glob("../../" + pattern)
	if err != nil {
		t.Fatal(err)
	}
	var all strings.Builder
	for _, path := range paths {
		content, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		all.Write(content)
	}
	return all.String()
}

func TestEveryTextIsInEveryLanguage(t *testing.T) {
	languages := captures(t, `'(\w+)'`, captures(t, `const LANGUAGES = (.*)`, string(Connections))[0])
	placeholder := regexp.MustCompile(`\{\w+\}`)
	for name, text := range table(t, "TEXTS") {
		translations := strings.Split(text, "|")
		if len(translations) != len(languages) {
			t.Errorf("%s has %d translations for %d languages", name, len(translations), len(languages))
			continue
		}
		want := placeholder.FindAllString(translations[0], -1)
		for i, translation := range translations {
			if translation == "" || !slices.Equal(placeholder.FindAllString(translation, -1), want) {
				t.Errorf("%s is %q in %s, and %q in English", name, translation, languages[i], translations[0])
			}
		}
	}
}

// neverTheResult has the codes that GET /v1/session/links/{id} does not return as the reason of a failure.
var neverTheResult = slices.Concat(
	// Successes, and steps of an attempt that goes on.
	[]string{"success", "pending", "take", "consent", "next_round", "choose_organisation"},
	// Only the administrator who follows an approval link gets these.
	[]string{"approval_reported", "not_approved", "approval_ended"},
	// The link's form explains these, and the link stays pending.
	[]string{"values_refused", "values_limited", "integration_misconfigured", "no_token", "no_such_account", "external_id_ignored"},
	// The result is link_ended.
	[]string{"link_cancelled", "key_ended", "account_revoked"},
)

// TestEveryReasonHasASentence takes the reasons from the constants of package connect and from the manual.
func TestEveryReasonHasASentence(t *testing.T) {
	texts := table(t, "TEXTS")
	var explained []string
	for names, reasons := range table(t, "REASONS") {
		for name := range strings.FieldsSeq(names) {
			if texts[name] == "" {
				t.Errorf("there is no text %s for %s", name, reasons)
			}
		}
		explained = append(explained, strings.Fields(reasons)...)
	}
	reasons := captures(t, `(?m)^(?:\t|const )(?:\w+ +Outcome|reason\w+) += "(\w+)"`, read(t, "internal/connect/*.go"))
	_, rest, _ := strings.Cut(read(t, "docs/reference/connect-reference.md"), "| `reason` of `link:failed` |")
	rows, _, _ := strings.Cut(rest, "\n\n")
	firstColumn := strings.Join(captures(t, `(?m)^\|([^|]*)`, rows), " ")
	for _, reason := range append(reasons, captures(t, "`(\\w+)`", firstColumn)...) {
		if slices.Contains(explained, reason) == slices.Contains(neverTheResult, reason) {
			t.Errorf("%s must be either in REASONS of connections.js or in neverTheResult", reason)
		}
	}
}
