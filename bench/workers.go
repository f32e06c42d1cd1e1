package bench

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"strings"

	"golang.org/x/sync/errgroup"

	"github.com/grantd/grantd/bench/program"
	"github.com/grantd/grantd/bench/worker"
)

// workerCount is how many processes share the tokens.
const workerCount = 4

// workerManager runs processes of package worker, and the store that they share.
type workerManager struct {
	env     *environment
	config  worker.Config
	workers []*workerProcess
	store   store
	grants  []worker.Grant // of [worker.Memory], for processes that start again
}

// workerProcess is one of the processes.
type workerProcess struct {
	of      *workerManager
	running *program.Process
}

func workers(way worker.Way, startStore storeStarter) func(context.Context, *environment) (manager, error) {
	return func(ctx context.Context, e *environment) (manager, error) {
		m := &workerManager{env: e, config: worker.Config{Way: way, TokenURL: e.provider.url + "/token", ClientID: clientID, ClientSecret: clientSecret}}
		err := startStore(ctx, e, &m.store)
		m.config.Store = m.store.location
		m.config.TableOptions = m.store.tableOptions
		for _, server := range m.store.servers {
			e.meter.add(server)
		}
		for err == nil && len(m.workers) < workerCount {
			w := &workerProcess{of: m}
			m.workers = append(m.workers, w)
			err = w.start(ctx)
		}
		if err != nil {
			return nil, errors.Join(err, m.end())
		}
		return m, nil
	}
}

// startWorker starts a process with further environment variables. It ends when its standard input is closed.
func startWorker(ctx context.Context, grantd string, c worker.Config, env ...string) (*program.Process, error) {
	config, err := json.Marshal(c)
	if err != nil {
		return nil, err
	}
	cmd := exec.Command(grantd, "bench", "worker")
	cmd.Env = append(os.Environ(), worker.ConfigVariable+"="+string(config))
	cmd.Env = append(cmd.Env, env...)
	ctx, cancel := context.WithTimeout(ctx, readyTimeout)
	defer cancel()
	p, err := program.Start(ctx, cmd, func(line string) (string, bool) { return strings.CutPrefix(line, worker.Ready) })
	if err != nil {
		return nil, fmt.Errorf("bench: a process of %s: %w", c.Way, err)
	}
	return p, nil
}

// start implements process.
func (w *workerProcess) start(ctx context.Context) error {
	p, err := startWorker(ctx, w.of.env.program, w.of.config)
	if err != nil {
		return err
	}
	w.running = p
	w.of.env.meter.add(p)
	return w.put(ctx, w.of.grants)
}

// kill implements process.
func (w *workerProcess) kill() { _ = w.running.Stop(os.Kill) } // the error says that it was killed

func (w *workerProcess) put(ctx context.Context, grants []worker.Grant) error {
	if len(grants) == 0 {
		return nil
	}
	body, err := json.Marshal(grants)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, prepareTimeout)
	defer cancel()
	_, err = fetch(ctx, http.MethodPut, "http://"+w.running.Ready+"/grants", bytes.NewReader(body))
	return err
}

func (m *workerManager) add(ctx context.Context, grants []worker.Grant) error {
	if m.config.Way != worker.Memory {
		return m.workers[0].put(ctx, grants)
	}
	m.grants = append(m.grants, grants...)
	all, ctx := errgroup.WithContext(ctx)
	for _, w := range m.workers {
		all.Go(func() error { return w.put(ctx, grants) })
	}
	return all.Wait()
}

func (m *workerManager) caller(number int) caller { return m.fleetCaller(number) }

func (m *workerManager) refresher(_ context.Context, caller int, _ string) (process, error) {
	return m.workers[caller%len(m.workers)], nil
}

// verify implements verifier.
func (m *workerManager) verify(ctx context.Context) error {
	if m.store.verify == nil {
		return nil
	}
	return m.store.verify(ctx)
}

func (m *workerManager) end() error {
	for _, w := range m.workers {
		if w.running != nil {
			_ = w.running.Stop(os.Interrupt) // it may have been killed
		}
	}
	return m.store.end()
}
