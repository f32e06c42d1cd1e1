package node

import (
	"context"
	"errors"
	"slices"
	"testing"
)

func TestStartedServicesStopByStageEvenAfterAFailure(t *testing.T) {
	var (
		l       lifecycle
		stopped []stage
	)
	broken := errors.New("broken")
	for _, at := range []stage{stageFencing, stageRegistry, stageFeed} {
		l.add(at, closing(func() { stopped = append(stopped, at) }))
	}
	l.add(stageAudit, func(context.Context) error { return broken })
	if err := l.stop(t.Context()); !errors.Is(err, broken) {
		t.Errorf("got %v, want the service's error", err)
	}
	if want := []stage{stageFeed, stageFencing, stageRegistry}; !slices.Equal(stopped, want) {
		t.Errorf("stopped %v, want %v", stopped, want)
	}
}
