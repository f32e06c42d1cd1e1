package bench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"runtime"
	"time"

	"github.com/grantd/grantd/bench/program"
	"github.com/grantd/grantd/bench/service"
	"github.com/grantd/grantd/bench/worker"
	"github.com/grantd/grantd/wire"
)

// proxy is the scenario that calls an API through a strategy.
func proxy() Scenario {
	s := fleet()
	s.Name = "proxy"
	s.Title = "proxied calls to an API with TLS, in a fleet with two accounts a tenant"
	s.proxied = true
	s.run = func(ctx context.Context, t *trial) (*waits, error) {
		return t.runFleet(ctx,
			fleetStep{"first calls, 2 KB", smallAnswer.call},
			fleetStep{"repeated calls, 2 KB", smallAnswer.call},
			fleetStep{"repeated calls, 200 KB", largeAnswer.call},
		)
	}
	return s
}

// IsBaselineOf reports whether the strategy exists only to be compared with grantd in the scenario.
func (s Strategy) IsBaselineOf(scenario Scenario) bool { return s.onlyProxies && scenario.proxied }

// checkProxying returns an error that wraps [errOmitted] unless the strategy serves the scenario's kind of request.
func (t *trial) checkProxying() error {
	switch proxied := t.scenario.proxied; {
	case !proxied && t.strategy.onlyProxies:
		return fmt.Errorf("%w: the strategy keeps no tokens", errOmitted)
	case proxied && !t.strategy.proxies:
		return fmt.Errorf("%w: the strategy has no proxy", errOmitted)
	case proxied && runtime.GOOS == "darwin":
		return fmt.Errorf("%w: it needs SSL_CERT_FILE, which macOS ignores", errOmitted)
	}
	return nil
}

// call is a [fleetCall].
func (a apiAnswer) call(ctx context.Context, c *httpCaller, target string, _ int, now time.Time) error {
	var length int64
	status, err := c.exchange(ctx, target+a.path, now.Add(callerTimeout), func(body io.Reader) (err error) {
		length, err = io.Copy(io.Discard, body)
		return err
	})
	switch {
	case err != nil:
		c.close()
		return err
	case status != http.StatusOK:
		return statusError(status)
	case length != int64(a.length):
		return fmt.Errorf("the answer has %d of %d bytes", length, a.length)
	}
	return nil
}

// plainProxy runs a proxy that adds the same token to all requests.
type plainProxy struct {
	addr    string
	grant   string // of that token
	process *program.Process
	folder  service.Folder // empty if it needs none
}

// plainProxies returns the start of a strategy whose proxy is started by start.
func plainProxies(start func(*plainProxy, context.Context, *environment, wire.Secret) error) func(context.Context, *environment) (manager, error) {
	return func(ctx context.Context, e *environment) (manager, error) {
		tokens, id, err := e.provider.grant(accountName(0), time.Time{})
		if err != nil {
			return nil, err
		}
		p := &plainProxy{grant: id}
		if err := start(p, ctx, e, tokens.AccessToken); err != nil {
			return nil, errors.Join(err, p.end())
		}
		e.meter.add(p.process)
		return p, nil
	}
}

func (p *plainProxy) startGo(ctx context.Context, e *environment, token wire.Secret) (err error) {
	config := worker.Config{Way: worker.Proxy, API: e.api.url(), AccessToken: token}
	if p.process, err = startWorker(ctx, e.program, config, e.api.trustVariable()); err == nil {
		p.addr = p.process.Ready
	}
	return err
}

func (p *plainProxy) startNginx(ctx context.Context, e *environment, token wire.Secret) (err error) {
	if len(token) > service.MaxNginxToken {
		return fmt.Errorf("%w: nginx's configuration holds tokens of up to %d bytes", errOmitted, service.MaxNginxToken)
	}
	if p.folder, err = service.NewFolder(); err == nil {
		p.addr, p.process, err = service.Nginx(ctx, p.folder, e.api.addr, token.Reveal(), worker.IdleConnections)
	}
	return err
}

func (p *plainProxy) fillFleet(_ context.Context, t *trial) error {
	for i := range t.accounts {
		t.accounts[i].id = p.grant
	}
	return nil
}

func (p *plainProxy) fleetCaller(number int) *httpCaller {
	return newHTTPCaller([]string{p.addr}, number, accountMark, "", again)
}

func (*plainProxy) fleetTarget(int) string { return "" }

func (*plainProxy) add(context.Context, []worker.Grant) error { return nil }

func (p *plainProxy) caller(number int) caller { return p.fleetCaller(number) }

func (*plainProxy) refresher(context.Context, int, string) (process, error) { return nil, errOmitted }

func (p *plainProxy) end() error {
	if p.process != nil {
		_ = p.process.Stop(os.Interrupt) // The status may report the signal.
	}
	if p.folder == "" {
		return nil
	}
	return p.folder.Remove()
}
