// Package behaviour plays scripts of what people, applications and providers do with accounts, in virtual time.
// A script names a kind of provider and then its steps, as in "latest-only; link ada acme/a; refresh acme/a".
//
// The model:
//
//   - script_test.go has the language, generate_test.go draws scripts, and shrink_test.go shortens those that fail.
//   - player_test.go plays them, with the steps in steps_test.go, calls_test.go and browser_test.go.
//   - provider_test.go has the kinds of providers, and faults_test.go the faults inside a node.
//
// The tests:
//
//   - waysin_test.go plays random scripts, and known_test.go rare ones. judge*_test.go check promise I13 after each step.
//   - outcomes_test.go plays the scripts in testdata/outcomes, which state exact results.
//   - compare*_test.go compare the checkout with the previous release; see tests/released/DESIGN.md.
package behaviour

import (
	"testing"

	"github.com/grantd/grantd/internal/node/nodetest"
)

func TestMain(m *testing.M) { nodetest.Main(m) }
