package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"syscall"
	"time"

	"github.com/grantd/grantd/bench/launch"
)

// ours reports whether a process of that number runs the program that we built:
// numbers are used again.
func (c *cluster) ours(pid int, program string) bool {
	if pid <= 0 {
		return false
	}
	args, err := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", pid)) // a node hides the link exe
	name, _, _ := strings.Cut(string(args), "\x00")
	return err == nil && name == c.path(program)
}

func (c *cluster) runs(n *member) bool { return c.ours(n.PID, "grantd") }

func (n *member) signal(s syscall.Signal) error {
	if err := syscall.Kill(n.PID, s); err != nil {
		return fmt.Errorf("%s (process %d): %w", n.Name, n.PID, err)
	}
	return nil
}

// pause stops a node's process until heal lets it go on.
func (c *cluster) pause(n *member) error {
	if !c.runs(n) {
		return fmt.Errorf("%s does not run", n.Name)
	}
	return n.signal(syscall.SIGSTOP)
}

// end signals a node and waits until it is gone.
func (c *cluster) end(ctx context.Context, n *member, s syscall.Signal) error {
	if !c.runs(n) {
		return nil
	}
	if err := n.signal(s); err != nil {
		return err
	}
	return launch.Until(ctx, n.Name+" does not end", func() error {
		if c.runs(n) {
			return errors.New("it still runs")
		}
		return nil
	})
}

// start starts a node again.
func (c *cluster) start(ctx context.Context, n *member) error {
	if c.runs(n) {
		return fmt.Errorf("%s runs already", n.Name)
	}
	if err := c.launch(n, len(c.Nodes)); err != nil {
		return err
	}
	return c.await(ctx, n)
}

// await waits until a node is ready.
func (c *cluster) await(ctx context.Context, n *member) error {
	return c.answers(ctx, n.Name+" does not get ready (see "+c.path(n.Name+".log")+")", "http://"+n.HTTP+"/readyz", func() bool { return c.runs(n) })
}

// answers waits until a URL answers 200, as long as the process behind it runs.
func (c *cluster) answers(ctx context.Context, what, url string, runs func() bool) error {
	probe := &http.Client{Timeout: time.Second}
	defer probe.CloseIdleConnections()
	return launch.AwaitOK(ctx, what, probe, url, runs)
}
