package actors

import (
	"testing"
	"testing/synctest"

	"github.com/asynkron/protoactor-go/actor"
)

// A timer may fire while the system stops, and its message then finds no actor. The bubble
// fails if a goroutine outlives the test.
func TestUndeliverableMessagesLeaveNoGoroutine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		system := newActorSystem()
		pid := system.Root.Spawn(actor.PropsFromFunc(func(actor.Context) {}))
		if err := system.Root.StopFuture(pid).Wait(); err != nil {
			t.Fatal(err)
		}
		system.Root.Send(pid, &message{})
		system.Root.Poison(pid)
		system.Root.Stop(pid)
		system.Shutdown()
	})
}

func TestShrunkRegistryKeepsTheLibrarysProcesses(t *testing.T) {
	registry := newActorSystem().ProcessRegistry
	if n := len(registry.LocalPIDs.LocalPIDs); n != 1 {
		t.Errorf("the registry has %d buckets, want 1", n)
	}
	for _, id := range []string{"deadletter", "eventstream"} {
		if _, found := registry.GetLocal(id); !found {
			t.Errorf("the process %q is missing", id)
		}
	}
}
