package behaviour

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/bench/strict/stricttest"
	"github.com/grantd/grantd/wire"
)

// script is a sequence of steps at one kind of provider.
type script struct {
	mode       stricttest.Mode
	onTransfer string // empty: the default
	// hasTinyCaches leaves the caches room for only a few entries.
	hasTinyCaches bool
	// variants are keys of variantSettings.
	variants []string
	steps    []scriptStep
}

// String returns a script, without its expectations, in the form that parseScript reads.
func (s script) String() string {
	text := strings.Join(append([]string{string(s.mode)}, s.variants...), " ")
	if s.onTransfer != "" {
		text += " " + s.onTransfer + "-transfers"
	}
	if s.hasTinyCaches {
		text += " tiny-caches"
	}
	for _, step := range s.steps {
		text += "; " + step.String()
	}
	return text
}

// scriptStep is one thing that a person, the application, an operator or the provider does.
type scriptStep struct {
	kind    string
	person  string
	account string // tenant/id
	// back selects an open link or an install, counted from the newest.
	back int

	onDuplicate  string
	confirms     bool // The link has a confirm_url.
	allowsOthers bool
	addsScope    bool
	// overlaps delays a message until the next step has begun. That is the provider's answer, unless late names another.
	overlaps bool
	late     stricttest.Message
	// losesAnswer lets the provider issue tokens that never arrive.
	losesAnswer bool
	// isStranger opens a claim in another browser than the installer's.
	isStranger bool
	// isSilent leaves out the notice of an uninstall.
	isSilent bool

	// traits are words of traitNames. want has the expectations of a written script, which [player.checkOutcome] reads.
	traits, want string
}

func (s scriptStep) String() string {
	words := []string{s.kind, s.person, s.account, s.onDuplicate, s.traits}
	for _, option := range []struct {
		name  string
		isSet bool
	}{
		{fmt.Sprint("back=", s.back), s.back > 0}, {"confirm_url", s.confirms}, {"allow_other_identity", s.allowsOthers},
		{"further-scope", s.addsScope}, {"overlaps", s.overlaps}, {"late-" + string(s.late), s.late != ""},
		{"loses-answer", s.losesAnswer}, {"stranger", s.isStranger}, {"silent", s.isSilent},
	} {
		if option.isSet {
			words = append(words, option.name)
		}
	}
	return strings.Join(strings.Fields(strings.Join(words, " ")), " ")
}

func (s scriptStep) tenant() string { return tenantOf(s.account) }

func tenantOf(account string) string {
	tenant, _, _ := strings.Cut(account, "/")
	return tenant
}

func (s scriptStep) id() string {
	_, id, _ := strings.Cut(s.account, "/")
	return id
}

// traitNames are further options of a step, as NAME or NAME=VALUE. A plus sign separates the elements of a list.
var traitNames = []string{
	// Fields of the application's request. "plan" and "org" are facts.
	"org", "label", "language", "ttl", "choose_account", "omit_hint", "prompt", "retry_dead",
	"without-account", "without-return-url", "without-reconnect", "without-access-token",
	"user", "move", "choose_organisation", "replace_scopes", "revoke", "observed", "audience", "plan", "scope", "without-scopes", "region",
	"shop",        // The shop ada is also called oldada and exada.
	"via",         // The integration "twin" has the same OAuth client as the usual one, and "other" has its own.
	"limited-key", // The API key sees only the step's account.
	"hurried",     // [lossJudge] does not wait for repairs before the next step.

	// What the provider answers; see [player.detailsOf].
	"orgs", "member", "token_type", "omits", "lifetime", "series", "invalid-code", "reusable", "same-tokens",

	"count", "from", "bulk", // See moving_test.go.

	// Callers; see [orderOf]. "name" is the one that a step makes or changes, and "by" the one that makes the request.
	"name", "by", "may", "agent", "all-users", "all-tenants", "only-records", "api-tools", "component",
	"directory", // The tenant whose directory the person names at the provider.

	"browser", // Another person's browser opens the app.
	"framed",  // The app opens in a frame, which the person leaves after this time.
	"fault",   // See [faults].
	"change",  // See [integrationEdits].
	"with",    // How revocations fail; see [stricttest.Failure].
	"for",     // The length of a wait, a failure or a delay.
}

// unjudgedSteps are the kinds of steps whose effect the judge does not know.
var unjudgedSteps = append([]string{
	"cancel", "choose", "edit", "delete-user", "delete-installs", "rotate-keys", "report-uninstall", "revocations-fail",
	"edit-integration", "import-many", "refresh-many", "import-saved", "export", "refresh-exported", "slowdown",
}, callNames...)

func (s script) is(variant string) bool { return slices.Contains(s.variants, variant) }

func (s script) invalidatesEarlierTokens() bool {
	return s.mode == stricttest.LatestOnly || s.mode == stricttest.Shops
}

func (s script) forbidsTransfers() bool {
	return s.onTransfer == wire.TransferRefuse || s.onTransfer == "" && s.invalidatesEarlierTokens()
}

// allowingSecondAccounts sets on_transfer and on_duplicate where they are unset, so that a second account of a person is
// connected even at the cost of the first.
func (s script) allowingSecondAccounts() script {
	s.onTransfer, s.steps = cmp.Or(s.onTransfer, wire.TransferAllow), slices.Clone(s.steps)
	for i, step := range s.steps {
		if isKind("link", "device")(step) {
			s.steps[i].onDuplicate = cmp.Or(step.onDuplicate, wire.DuplicateAdd)
		}
	}
	return s
}

// isSpecial reports whether a script has something of which the judge does not know the effect.
func (s script) isSpecial() bool {
	return len(s.variants) > 0 || slices.ContainsFunc(s.steps, func(step scriptStep) bool {
		return step.traits != "" || slices.Contains(unjudgedSteps, step.kind)
	})
}

// trait returns the value of a trait, its name if it has no value, or "" if the step lacks it.
func (s scriptStep) trait(name string) string {
	for word := range strings.FieldsSeq(s.traits) {
		if key, value, _ := strings.Cut(word, "="); key == name {
			return cmp.Or(value, name)
		}
	}
	return ""
}

func (s scriptStep) has(name string) bool { return s.trait(name) != "" }

func (s scriptStep) list(name string) []string {
	return strings.Fields(strings.ReplaceAll(s.trait(name), "+", " "))
}

// values returns those of some traits that the step has, by their names.
func (s scriptStep) values(names ...string) map[string]string {
	values := map[string]string{}
	for _, name := range names {
		if s.has(name) {
			values[name] = s.trait(name)
		}
	}
	return values
}

func (s scriptStep) duration(name string, usual time.Duration) time.Duration {
	d, err := time.ParseDuration(cmp.Or(s.trait(name), usual.String()))
	if err != nil {
		panic(err)
	}
	return d
}

func (s scriptStep) integration() string { return cmp.Or(s.trait("via"), "market") }

func (s scriptStep) browser() string { return cmp.Or(s.trait("browser"), s.person) }

func (s scriptStep) scopes() []string {
	if s.addsScope {
		return []string{"read", "write"}
	}
	return []string{"read"}
}

func parseScript(t *testing.T, text string) script {
	head, steps, _ := strings.Cut(text, ";")
	mode, options, _ := strings.Cut(head, " ")
	s := script{mode: stricttest.Mode(mode)}
	for option := range strings.FieldsSeq(options) {
		switch {
		case option == "refuse-transfers", option == "allow-transfers":
			s.onTransfer = strings.TrimSuffix(option, "-transfers")
		case option == "tiny-caches":
			s.hasTinyCaches = true
		case variantSettings[option] != "", capacities[option].Workers > 0, services[option].entry != "":
			s.variants = append(s.variants, option)
		default:
			t.Fatalf("%s is no variant", option)
		}
	}
	for line := range strings.SplitSeq(steps, ";") {
		line, want, _ := strings.Cut(line, "=>")
		words := strings.Fields(line)
		step := scriptStep{kind: words[0], want: want}
		flags := map[string]*bool{
			"confirm_url": &step.confirms, "allow_other_identity": &step.allowsOthers, "further-scope": &step.addsScope, "overlaps": &step.overlaps,
			"loses-answer": &step.losesAnswer, "stranger": &step.isStranger, "silent": &step.isSilent,
		}
		for _, word := range words[1:] {
			switch name, _, _ := strings.Cut(word, "="); {
			case slices.Contains(traitNames, name):
				step.traits += " " + word
			case flags[word] != nil:
				*flags[word] = true
			case strings.HasPrefix(word, "late-"):
				step.late = stricttest.Message(strings.TrimPrefix(word, "late-"))
			case word == "back=1":
				step.back = 1
			case employers[word] != nil:
				step.person = word
			case strings.Contains(word, "/"):
				step.account = word
			case slices.Contains([]string{wire.DuplicateAdd, wire.DuplicateReconnect, wire.DuplicateRefuse}, word):
				step.onDuplicate = word
			default:
				t.Fatalf("%q has the unknown word %s", line, word)
			}
		}
		if !slices.Contains(slices.Concat(oauthSteps, unjudgedSteps, accessSteps), step.kind) {
			t.Fatalf("%q is no step", line)
		}
		s.steps = append(s.steps, step)
	}
	return s
}
