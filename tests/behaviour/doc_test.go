// Package behaviour plays scripts of what people, applications and providers do with accounts, in virtual time.
// A script names a kind of provider and then its steps, as in "latest-only; link ada acme/a; refresh acme/a".
//
// The model:
//
//   - script_test.go has the language, generate*_test.go draw scripts, and shrink_test.go shortens those that fail.
//   - player_test.go plays them, with the steps in steps_test.go, jobs_test.go, calls_test.go, edits_test.go, moving_test.go
//     and browser_test.go.
//   - callers_test.go, invitations_test.go and reads_test.go have the steps of keys, sessions and links that change hands.
//     tools_test.go has the calls of a model.
//     services_test.go and directories_test.go have the providers' APIs, whose answers name the consent that opened them.
//   - provider_test.go has the kinds of providers and their capacities, and faults_test.go the faults inside a node.
//
// The tests:
//
//   - waysin_test.go plays random scripts, and known_test.go rare ones. judge*_test.go check promise I13 after each step.
//   - waysout_test.go plays scripts in which revocations fail. exit*_test.go check what is revoked and spared there,
//     and that reports and receipts list every valid token.
//   - everyday_test.go plays scripts with default options at providers that queue requests. judge_losses_test.go lets a
//     working grant be lost only through the provider, the customer, an order, a crash, a lost answer or a sudden slowdown.
//   - access_test.go plays scripts with default options in which every key and session tries every read after each step.
//     judge_access_test.go lets a caller get only what both its maker and the person who has consented have meant it to get.
//   - outcomes_test.go plays the scripts in testdata/outcomes, which state exact results.
//   - compare*_test.go compare the checkout with the previous release; see tests/released/DESIGN.md.
//
// To repeat a script that has failed:
//
//	go test ./tests/behaviour -run GivenScripts -script 'independent way-out; install ada; revoke-all'
package behaviour

import (
	"testing"

	"github.com/grantd/grantd/internal/node/nodetest"
)

func TestMain(m *testing.M) { nodetest.Main(m) }
