package node_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/grantd/grantd/bench/strict/stricttest"
	"github.com/grantd/grantd/wire"
)

// TestKnownWaysIn plays scripts that random ones reach only rarely, in the form in which TestEveryWayIn prints them.
func TestKnownWaysIn(t *testing.T) {
	t.Parallel()
	for name, text := range map[string]string{
		"the identity request fails at a reconnect":        "latest-only; link ada acme/a; identity-fails; link ada acme/a",
		"a person follows another person's link":           "latest-only; link ada acme/a; link bob acme/b; link bob acme/a",
		"a reconnect is never confirmed":                   "latest-only; link ada acme/a; link ada acme/a confirm_url; wait",
		"another tenant's link is never confirmed":         "latest-only; link ada acme/a; link ada globex/a confirm_url; wait",
		"a page load comes between install and claim":      "shops; install ada; exchange ada acme/a; claim acme/a",
		"a connected merchant opens the app":               "shops; link ada acme/a further-scope; install ada; pause; install ada",
		"a person connects a second account":               "latest-only; link ada acme/a; link ada acme/b",
		"another tenant claims a connected shop":           "shops; link ada acme/a; install ada; claim globex/a",
		"another tenant claims a reinstall":                "latest-only; link ada acme/a; install ada; claim globex/a",
		"a transfer is forbidden":                          "latest-only refuse-transfers; link ada acme/a; install ada; claim globex/a; link ada globex/a",
		"a forbidden transfer has a further scope":         "latest-only refuse-transfers; link bob acme/b; exchange bob globex/a further-scope",
		"a claim is refused as another person's":           "independent; link ada acme/a; install bob; claim acme/a; claim acme/b",
		"a workspace is disconnected while it installs":    "one-token; link ada acme/a; install ada; disconnect acme/a; claim acme/b",
		"the tenant of a reinstall is deleted":             "latest-only; link ada acme/a; install ada; delete acme/a",
		"the app is uninstalled while its grant waits":     "independent; install ada; uninstall ada; claim acme/a",
		"the account is connected after that uninstall":    "one-token; install ada; uninstall ada; link ada acme/a; claim acme/a",
		"the person of a new account is named late":        "one-grant; identity-fails; link ada globex/a; wait; link ada acme/b; delete acme/a",
		"an import comes between install and claim":        "shops; install bob; identity-fails; import bob acme/a; claim acme/a",
		"an unverified reconnect waits":                    "latest-only; link ada acme/a; identity-fails; link ada acme/a confirm_url allow_other_identity",
		"a grant is invalid before its person is known":    "latest-only; link ada acme/b confirm_url overlaps; install ada; claim acme/b further-scope; confirm back=1",
		"an unidentified grant of a connected person ends": "one-grant; link ada acme/a; identity-fails; link ada acme/b confirm_url; wrong-user",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if broken := playInBubble(t, parseScript(t, text), 1); broken != "" {
				t.Error(broken)
			}
		})
	}
}

func parseScript(t *testing.T, text string) script {
	head, steps, _ := strings.Cut(text, ";")
	mode, option, _ := strings.Cut(head, " ")
	s := script{mode: stricttest.Mode(mode), forbidTransfers: option == "refuse-transfers"}
	for line := range strings.SplitSeq(steps, ";") {
		words := strings.Fields(line)
		step := wayStep{kind: words[0]}
		flags := map[string]*bool{"confirm_url": &step.confirms, "allow_other_identity": &step.allowsOthers, "further-scope": &step.addsScope, "overlaps": &step.overlaps}
		for _, word := range words[1:] {
			switch {
			case flags[word] != nil:
				*flags[word] = true
			case word == "back=1":
				step.back = 1
			case slices.Contains(wayPeople, word):
				step.person = word
			case slices.Contains(wayAccounts, word):
				step.account = word
			case slices.Contains([]string{wire.DuplicateAdd, wire.DuplicateReconnect, wire.DuplicateRefuse}, word):
				step.onDuplicate = word
			default:
				t.Fatalf("%q has the unknown word %s", line, word)
			}
		}
		if !slices.Contains(oauthSteps, step.kind) {
			t.Fatalf("%q is no step", line)
		}
		s.steps = append(s.steps, step)
	}
	return s
}
