package bench

import (
	"context"
	"errors"
	"os"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/grantd/grantd/bench/service"
	programs "github.com/grantd/grantd/tests/support/process"
)

func TestReplicatedPostgresKeepsTheGrant(t *testing.T) {
	r := measure(t, "hot", "postgres-3").Tables[0].Results[0]
	if r.GrantsLost != 0 || r.Stuck != 0 || r.ProviderRequests != 1 {
		t.Errorf("%+v", r)
	}
	wantCost(t, r, PerRefresh)
}

func TestReplicatedPostgresWaitsForOneStandby(t *testing.T) {
	programs.NeedsMoreThanGo(t)
	if testing.Short() {
		t.Skip("it starts databases; run it without -short")
	}
	var s store
	defer s.end()
	if err := startReplicatedPostgres(t.Context(), nil, &s); errors.Is(err, service.ErrMissing) {
		programs.Missing(t, "%v", err)
	} else if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), readyTimeout)
	defer cancel()
	address, _, _ := strings.Cut(s.location, "?") // without the large pool of the workers
	db, err := pgxpool.New(ctx, address)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	must := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	await := func(query string) {
		t.Helper()
		for done := false; !done; {
			must(nil, db.QueryRow(ctx, query).Scan(&done))
		}
	}
	wantRefusal := func(want string) {
		t.Helper()
		if err := s.verify(ctx); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the check says %v, want %q", err, want)
		}
	}

	must(db.Exec(ctx, "ALTER ROLE grantd SET synchronous_commit = local"))
	wantRefusal("synchronous_commit is local")
	must(db.Exec(ctx, "ALTER ROLE grantd RESET synchronous_commit"))
	must(nil, s.verify(ctx))

	must(nil, s.servers[1].Stop(os.Interrupt))
	await("SELECT count(*) = 1 FROM pg_stat_replication")
	wantRefusal("1 of 2 standbys")
	must(db.Exec(ctx, "CREATE TABLE with_one_standby ()"))

	must(nil, s.servers[2].Stop(os.Interrupt))
	committed := make(chan error, 1)
	go func() {
		_, err := db.Exec(ctx, "CREATE TABLE without_standbys ()")
		committed <- err
	}()
	await("SELECT count(*) > 0 FROM pg_stat_activity WHERE wait_event = 'SyncRep'")
	must(db.Exec(ctx, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'"))
	if err := <-committed; err == nil {
		t.Error("a commit was confirmed without a standby")
	}
}

// unverified is a strategy whose setup is wrong when the scenario ends.
type unverified struct{ idleManager }

func (unverified) verify(context.Context) error { return errors.New("the setup is wrong") }

func TestAStrategyThatFailsItsCheckHasNoResult(t *testing.T) {
	report, err := Run(t.Context(), Config{
		Strategies: []Strategy{{start: func(context.Context, *environment) (manager, error) { return unverified{}, nil }}},
		Scenarios:  []Scenario{{run: func(context.Context, *trial) (*waits, error) { return newWaits(), nil }}},
	})
	if err == nil || !strings.Contains(err.Error(), "the setup is wrong") || len(report.Tables) != 0 {
		t.Errorf("%v, %+v", err, report.Tables)
	}
}
