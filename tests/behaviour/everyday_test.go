package behaviour

import (
	"cmp"
	"testing"
)

// TestEverydayUseLosesNoGrant plays random scripts with default options at providers that have a finite capacity.
func TestEverydayUseLosesNoGrant(t *testing.T) {
	judgeSeeds(t, everydayOf, 1, quickSeeds/2)
}

func TestEverydayUseWithMoreSeeds(t *testing.T) {
	judgeSeeds(t, everydayOf, *firstSeed, cmp.Or(*seedCount, 32))
}

// knownEverydayScripts are those that random ones reach only rarely.
var knownEverydayScripts = map[string]string{
	"another tenant's link meets a revocation in flight": revocationInFlight + "link bob acme/a",
	"an exchange meets it":                               revocationInFlight + "exchange bob acme/a",
	"a device code meets it":                             revocationInFlight + "device bob acme/a",
	"an install meets it":                                revocationInFlight + "install bob; claim globex/a",

	"a reconnect meets a revocation that has waited for its person": "one-grant everyday few-workers slow-revocations; " +
		"link bob acme/b; delete acme/b; identity-fails; link ada acme/a; revocations-fail; disconnect acme/a; link bob globex/a; " +
		"revocations-fail for=20s; link bob acme/b; link ada acme/b; link ada acme/a",

	"another tenant tries again after a refused refresh": "latest-only everyday; link ada acme/a; identity-fails for=10s; " +
		"link ada globex/a hurried; refresh acme/a hurried; wait for=10s hurried; link ada globex/a",

	"an account of an unknown person is disconnected": unknownPerson + "disconnect globex/a",
	"its tenant is deleted":                           unknownPerson + "delete globex/a",

	"a typo is tried behind a backlog of refreshes": "independent everyday one-worker; import-many count=40; edit-integration change=secret",
}

const unknownPerson = "one-grant everyday no-userinfo; link ada acme/a; link ada globex/a; "

const revocationInFlight = "one-grant everyday slow-revocations; link bob globex/a; disconnect globex/a; "

func TestKnownEverydayScripts(t *testing.T) { judgeScripts(t, knownEverydayScripts) }

// playEveryday returns the first loss without a cause, or "".
func (p *player) playEveryday() string {
	for i, step := range p.steps {
		p.judge.steps = nil
		p.judge.begin(i)
		p.losses.begin(step)
		p.do(i, step)
		if step.has("hurried") { // The next step comes before grantd has had time for a repair.
			continue
		}
		if broken := cmp.Or(p.losses.check(), p.judge.broken); broken != "" {
			return broken + p.histories()
		}
	}
	if broken := p.losses.finish(); broken != "" {
		return broken + p.histories()
	}
	return ""
}
