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

// TestOverlappingAnswersAreDecided has porcupine exhaust its search, because the last answer is illegal.
func TestOverlappingAnswersAreDecided(t *testing.T) {
	const overlapping = 60
	history := []porcupine.Operation{
		{Input: event{op: &Op{Kind: OpImport, Acked: true, Generation: 1}}, Call: 0, Return: 1},
		{Input: event{op: &Op{Kind: OpDisconnect, Acked: true, Generation: 1}}, Call: 2, Return: 3},
	}
	for i := range int64(overlapping) {
		history = append(history, porcupine.Operation{Input: event{told: Told{Gone: true}}, Call: 10 + i, Return: 100 + i})
	}
	if got := porcupine.CheckOperationsTimeout(register(true), inTurns(history), time.Minute); got != porcupine.Ok {
		t.Errorf("the history is %s", got)
	}
	history = append(history, porcupine.Operation{Input: event{told: Told{Generation: 1}}, Call: 200, Return: 201})
	if got := porcupine.CheckOperationsTimeout(register(true), inTurns(history), time.Minute); got != porcupine.Illegal {
		t.Errorf("with a token after the disconnect, the history is %s", got)
	}
}
