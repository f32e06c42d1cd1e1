package sim

import (
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
)

// TestUnknownOutcomesExplainOneChangeEach puts many operations with an unknown outcome before the answers
// that need them, which is the case in which a search of all orders does not end.
func TestUnknownOutcomesExplainOneChangeEach(t *testing.T) {
	const unknown = 30
	for changes, want := range map[uint64]porcupine.CheckResult{1: porcupine.Ok, unknown: porcupine.Ok, unknown + 1: porcupine.Illegal} {
		var history []porcupine.Operation
		add := func(e event) {
			at := int64(len(history))
			history = append(history, porcupine.Operation{Input: e, Call: at, Return: at})
		}
		for range unknown {
			add(event{op: &Op{Kind: OpImport}})
			add(event{op: &Op{Kind: OpDisconnect}})
		}
		for generation := range changes {
			add(event{told: Told{Generation: generation + 1, Token: "token"}})
			add(event{told: Told{Gone: true}})
		}
		if got := porcupine.CheckOperationsTimeout(register(true), history, time.Minute); got != want {
			t.Errorf("%d imports and disconnects are seen: %s, want %s", changes, got, want)
		}
	}
}
