package bench

import (
	"context"
	"errors"
	"time"

	"github.com/grantd/grantd/bench/worker"
	"github.com/grantd/grantd/wire"
)

// Strategy is a way to keep tokens.
type Strategy struct {
	Name  string
	Title string
	// OptIn says that it runs only if it is named.
	OptIn bool
	// Program, if set, replaces [Config.Program] for this strategy, so that builds can be compared.
	Program string
	// start starts it for one scenario, with empty storage.
	start func(ctx context.Context, e *environment) (manager, error)
	// halfway kills the process that refreshes in the middle of each scenario, for good.
	halfway bool
	// single says that it has only one process.
	single bool
	// rival marks the strategies that can replace grantd. Those without a lock cannot: they lose grants.
	rival bool
	// proxies says that it can forward calls to an API, and onlyProxies that it does nothing else.
	proxies, onlyProxies bool
	// foreign says that it is not built in, so it may not be set up.
	foreign bool
}

// Strategies returns the strategies that are built in.
func Strategies() []Strategy {
	return []Strategy{
		{Name: "no-lock", Title: "four processes that share files, without a lock", start: workers(worker.Files, startFolder)},
		{Name: "oauth2", Title: "golang.org/x/oauth2 in four processes", start: workers(worker.Memory, startFolder)},
		{Name: "postgres", Title: "four processes, row lock in PostgreSQL", start: workers(worker.Postgres, startPostgres), rival: true},
		{Name: "redis", Title: "four processes, redsync lock in Redis", start: workers(worker.Redis, startRedis), rival: true},
		{Name: "grantd", Title: "grantd, one node", start: nodes(1), single: true, proxies: true},
		{Name: "grantd-3", Title: "grantd, three nodes", start: nodes(3), proxies: true},
		{Name: "grantd-3-killed", Title: "grantd, three nodes, one of which is killed half-way through", start: nodes(3), halfway: true},
		{
			Name: "postgres-3", Title: "four processes, row lock in PostgreSQL with two standbys, of which one confirms each commit",
			OptIn: true, start: workers(worker.Postgres, startReplicatedPostgres), rival: true,
		},
		{
			Name: "go-proxy", Title: "httputil.ReverseProxy with a fixed token, for the scenario proxy",
			OptIn: true, start: plainProxies((*plainProxy).startGo), proxies: true, onlyProxies: true,
		},
		{
			Name: "nginx", Title: "nginx with a fixed token, for the scenario proxy",
			OptIn: true, start: plainProxies((*plainProxy).startNginx), proxies: true, onlyProxies: true,
		},
	}
}

// manager is a strategy that runs.
type manager interface {
	// add gives it further accounts.
	add(ctx context.Context, grants []worker.Grant) error
	// caller returns one of many callers, which are distributed over the processes. It is used by one
	// goroutine.
	caller(number int) caller
	// refresher returns the process that refreshes an account if that caller asks. The error wraps
	// [errOmitted] if the processes are not known.
	refresher(ctx context.Context, caller int, account string) (process, error)
	end() error
}

// verifier is a manager that can check its own setup. A scenario has a result only if the check passes afterwards.
type verifier interface {
	verify(ctx context.Context) error
}

// process is a process of a strategy.
type process interface {
	// kill ends it, as kill -9 does.
	kill()
	// start returns when it serves.
	start(ctx context.Context) error
}

// caller asks for tokens.
type caller interface {
	// ask returns the token of an account. It tries again while there may be one, and hangs up at the
	// deadline.
	ask(ctx context.Context, account string, deadline time.Time) (wire.Secret, error)
	close()
}

// singleCaller is a caller that can also ask without trying again.
type singleCaller interface {
	askOnce(ctx context.Context, account string, deadline time.Time) (wire.Secret, error)
}

// errLate means that the caller has hung up.
var errLate = errors.New("there was no token in time")
