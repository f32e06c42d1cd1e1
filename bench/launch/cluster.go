package launch

import (
	"context"
	"errors"
	"fmt"
	"os"
	"sync"
)

// Cluster is nodes that start and stop together.
type Cluster []*Node

// Start starts all nodes, which must have their URLs, and waits until they are ready. After an error, some may be running.
func (c Cluster) Start(ctx context.Context) error {
	for _, n := range c {
		if err := n.Launch(ctx, n.Command()); err != nil {
			return err
		}
	}
	for _, n := range c {
		if err := n.AwaitReady(ctx); err != nil {
			return err
		}
	}
	return nil
}

// Stop sends a signal to all nodes that were started, and only then waits for them, so that none takes over from
// another. It returns an error if one had exited before, or does not exit with status 0.
func (c Cluster) Stop(signal os.Signal) error {
	errs := make([]error, len(c))
	var exits sync.WaitGroup
	for i, n := range c {
		if n.Process() == nil {
			continue
		}
		n.closeIdleConnections()
		signalErr := n.Signal(signal)
		exits.Go(func() {
			if err := errors.Join(signalErr, n.Process().Stop()); err != nil {
				errs[i] = fmt.Errorf("stop %s: %w", n.Name, err)
			}
		})
	}
	exits.Wait()
	return errors.Join(errs...)
}
