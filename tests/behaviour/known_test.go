package behaviour

import (
	"maps"
	"testing"
)

// knownWaysIn are scripts that random ones reach only rarely, in the form in which TestEveryWayIn prints them.
var knownWaysIn = map[string]string{
	"the identity request fails at a reconnect":            "latest-only; link ada acme/a; identity-fails; link ada acme/a",
	"a person follows another person's link":               "latest-only; link ada acme/a; link bob acme/b; link bob acme/a",
	"a reconnect is never confirmed":                       "latest-only; link ada acme/a; link ada acme/a confirm_url; wait",
	"another tenant's link is never confirmed":             "latest-only; link ada acme/a; link ada globex/a confirm_url; wait",
	"a page load comes between install and claim":          "shops; install ada; exchange ada acme/a; claim acme/a",
	"a connected merchant opens the app":                   "shops; link ada acme/a further-scope; install ada; pause; install ada",
	"a person connects a second account":                   "latest-only; link ada acme/a; link ada acme/b",
	"another tenant claims a connected shop":               "shops; link ada acme/a; install ada; claim globex/a",
	"another tenant claims a reinstall":                    "latest-only; link ada acme/a; install ada; claim globex/a",
	"a transfer is forbidden":                              "latest-only refuse-transfers; link ada acme/a; install ada; claim globex/a; link ada globex/a",
	"a forbidden transfer has a further scope":             "latest-only refuse-transfers; link bob acme/b; exchange bob globex/a further-scope",
	"a claim is refused as another person's":               "independent; link ada acme/a; install bob; claim acme/a; claim acme/b",
	"a workspace is disconnected while it installs":        "one-token; link ada acme/a; install ada; disconnect acme/a; claim acme/b",
	"the tenant of a reinstall is deleted":                 "latest-only; link ada acme/a; install ada; delete acme/a",
	"the app is uninstalled while its grant waits":         "independent; install ada; uninstall ada; claim acme/a",
	"the account is connected after that uninstall":        "one-token; install ada; uninstall ada; link ada acme/a; claim acme/a",
	"the person of a new account is named late":            "one-grant; identity-fails; link ada globex/a; wait; link ada acme/b; delete acme/a",
	"an unnamed account shares a grant that is to go":      "one-grant; link ada acme/a; identity-fails; link ada globex/a; disconnect acme/a",
	"an unnamed link shares a grant that is to go":         "one-grant; link ada acme/a; identity-fails; link ada globex/a confirm_url; disconnect acme/a; confirm",
	"an unnamed grant of a connected person expires":       "one-grant; link ada acme/a; identity-fails; link ada globex/a confirm_url; wait",
	"the tenant of an unnamed link is deleted":             "one-grant; link ada acme/a; identity-fails; link ada globex/a confirm_url; delete globex/a",
	"an import comes between install and claim":            "shops; install bob; identity-fails; import bob acme/a; claim acme/a",
	"an unverified reconnect waits":                        "latest-only; link ada acme/a; identity-fails; link ada acme/a confirm_url allow_other_identity",
	"a grant is invalid before its person is known":        "latest-only; link ada acme/b confirm_url overlaps; install ada; claim acme/b further-scope; confirm back=1",
	"an unidentified grant of a connected person ends":     "one-grant; link ada acme/a; identity-fails; link ada acme/b confirm_url; wrong-user",
	"a claim moves a grant back to a broken duplicate":     "latest-only; link ada acme/a; link ada globex/a; install ada; claim acme/b reconnect",
	"a refused duplicate is broken":                        "latest-only; link ada acme/a; uninstall ada; wait; link ada acme/b refuse",
	"a duplicate arrives before the confirmation":          "latest-only; link ada acme/b refuse confirm_url; link ada acme/a; confirm",
	"a link overtakes an install":                          "latest-only; install ada overlaps late-identity; link ada acme/a; claim acme/a",
	"the provider swaps two consents, and one waits":       "latest-only; link ada acme/a overlaps late-request; link ada globex/a confirm_url; confirm",
	"a link overtakes another":                             "latest-only; link ada acme/a overlaps late-identity; link ada acme/a",
	"the provider swaps two consents":                      "latest-only; link ada acme/a overlaps late-request; link ada acme/a overlaps late-identity; wait",
	"lent tokens are refreshed before the confirmation":    "latest-only; link ada acme/a; install ada; claim globex/a confirm_url; refresh acme/a; confirm",
	"a shop is uninstalled without a notice":               "shops; link ada acme/a further-scope; uninstall ada silent; install ada",
	"an install waits for long, and is uninstalled":        "shops; install ada; uninstall ada silent; wait; claim acme/a",
	"a claim names another shop's account":                 "shops; link ada acme/a; install bob; claim acme/a",
	"the tenant of an unidentified consent is deleted":     "latest-only; link ada acme/a; identity-fails; link ada globex/a confirm_url; delete globex/a",
	"an uninstalled grant may replace another person's":    "independent; install ada; uninstall ada; link bob acme/a; claim acme/a allow_other_identity",
	"a grant replaces another person's after an uninstall": "independent; install ada; uninstall bob; link bob acme/a; claim acme/a allow_other_identity",
	"an uninstalled shop may replace another":              "shops; install ada; uninstall ada; link bob acme/a; claim acme/a allow_other_identity",
	"the provider swaps two consents of a shop":            "shops; link ada acme/a overlaps late-request; link ada acme/a",
	"a waiting reconnect cannot name its person":           "latest-only; link ada acme/a; identity-fails; link ada acme/a confirm_url",
	"an outdated grant is dropped":                         "latest-only; link ada acme/a; link ada globex/a confirm_url; link ada acme/b confirm_url; wrong-user back=1",
	"another tenant's claim waits":                         "shops; link ada acme/a; install ada; claim globex/a confirm_url; wrong-user",
	"a reinstall is claimed for its account":               "latest-only; link ada acme/a; install ada; claim acme/a",
	"an outdated install is claimed":                       "latest-only; install ada; link ada acme/a; claim globex/a",
	"a link fails long after an uninstall":                 "latest-only; link ada acme/a; uninstall ada; wait; link ada globex/a confirm_url; wrong-user",
	"a transfer leaves no repair":                          "latest-only; link ada acme/a; link ada globex/a further-scope",
	"a forbidden transfer is tried twice":                  "latest-only refuse-transfers; link ada acme/a; link ada globex/a further-scope; wait; link ada globex/a",
	"an import has left two active accounts":               "latest-only refuse-transfers; link ada acme/a; import ada acme/b; wait; link ada acme/b",
	"an import comes before the confirmation":              "latest-only; link ada acme/a confirm_url; import ada acme/a; refresh acme/b; confirm",
	"an uninstalled grant cannot be tried":                 "one-token; install ada; uninstall ada; link ada acme/a; identity-fails; claim acme/a",
	"a reconnect is confirmed":                             "latest-only; link ada acme/a; link ada acme/a confirm_url; confirm",
	"one of two waiting grants is dropped":                 "one-grant; link ada acme/a confirm_url; link ada acme/b confirm_url; wrong-user back=1; confirm",
	"one of two waiting grants has no name":                "one-grant; link ada acme/a confirm_url; identity-fails; link ada acme/a confirm_url; wrong-user back=1; confirm",
	"nobody gets two grants":                               "independent; link ada acme/a confirm_url; install bob",
	"a lost answer has invalidated an install":             "latest-only; install ada; exchange ada acme/a loses-answer; claim acme/a",
	"a swapped consent seems outdated, and waits":          "latest-only; link ada acme/a confirm_url overlaps late-request; link ada acme/a",
	"a tenant is deleted after a probe":                    "shops; link ada acme/a reconnect; uninstall ada; link ada acme/b; disconnect globex/a; uninstall ada; exchange ada globex/a allow_other_identity overlaps; install bob overlaps late-request; delete acme/a",
	"the own link of an uninstalled account expires":       "latest-only refuse-transfers; exchange ada acme/a; exchange bob globex/a; link ada acme/b; link bob globex/a reconnect confirm_url overlaps; link bob acme/b reconnect loses-answer; link ada acme/b; confirm; uninstall ada; wait; link ada acme/a add confirm_url allow_other_identity",
	"a kill loses the refusal of a refresh":                "shops; link ada globex/a; link ada globex/a overlaps loses-answer; restart",
	"an install expires":                                   "independent; install ada; wait; wait; claim acme/a",
}

// TestKnownWaysIn also plays the scripts with second accounts allowed, where the defaults refuse those.
func TestKnownWaysIn(t *testing.T) {
	scripts := maps.Clone(knownWaysIn)
	for name, text := range knownWaysIn {
		if s := parseScript(t, text); s.onTransfer == "" && s.forbidsTransfers() && s.hasSeveralAccounts() {
			scripts[name+", with second accounts allowed"] = s.allowingSecondAccounts().String()
		}
	}
	judgeScripts(t, scripts)
}

func (s script) hasSeveralAccounts() bool {
	names := map[string]bool{"": true}
	for _, step := range s.steps {
		names[step.account] = true
	}
	return len(names) > 2
}

func judgeScripts(t *testing.T, scripts map[string]string) {
	t.Parallel()
	for name, text := range scripts {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if broken := playInBubble(t, parseScript(t, text), 1); broken != "" {
				t.Error(broken)
			}
		})
	}
}
