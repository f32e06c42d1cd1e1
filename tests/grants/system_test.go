package grants

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/authserver"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// These tests check what grantd promises, against servers from other projects. A person
// gives a grant through the real flow. The grant is imported, refreshed and revoked through
// the HTTP API. The proxy in front of the server records what the server was asked.

// against runs a test with each kind of server, and a node for each, which gets the environment env.
func against(t *testing.T, accessTTL time.Duration, test func(*testing.T, *rig.Node, *authserver.Server), env ...string) {
	t.Helper()
	for _, kind := range authserver.Kinds() {
		t.Run(string(kind), func(t *testing.T) {
			t.Parallel()
			test(t, rig.StartBuild(t, rig.Checked(t), env...), authserver.Start(t, kind, authserver.Options{AccessTTL: accessTTL}))
		})
	}
}

func TestRealGrantIsRefreshedTenTimesInARowAndRevoked(t *testing.T) {
	against(t, time.Hour, func(t *testing.T, g *rig.Node, s *authserver.Server) {
		for _, method := range authserver.Methods() {
			t.Run(string(method), func(t *testing.T) {
				c := rig.Connect(t, g, s, method, rig.AllTokens)
				tokens := []wire.Secret{c.Token().AccessToken}
				for generation := c.Token().Generation; len(tokens) <= 10; {
					a, err := c.Refresh(t.Context(), generation)
					if err != nil {
						t.Fatal(err)
					}
					token := c.Token()
					if a.Generation != generation+1 || token.Generation != a.Generation || slices.Contains(tokens, token.AccessToken) {
						t.Fatalf("a refresh of generation %d led to generation %d, the token is of %d", generation, a.Generation, token.Generation)
					}
					c.CheckActive(token.AccessToken, true)
					generation, tokens = a.Generation, append(tokens, token.AccessToken)
				}
				if n := len(c.Refreshes()); n != 10 {
					t.Errorf("10 refreshes reached the server as %d", n)
				}
				c.CheckRecord()
				c.CheckDisconnect()
			})
		}
	}, "GRANTD_REFRESH_PROMPT_REPORTS=100") // each refresh is requested by a report
}

func TestHerdOfRefreshesReachesTheServerAsOne(t *testing.T) {
	against(t, time.Hour, func(t *testing.T, g *rig.Node, s *authserver.Server) {
		c := rig.Connect(t, g, s, authserver.Basic, rig.AllTokens)
		stale := c.Token()
		herd(t, func(ctx context.Context) error {
			a, err := c.Refresh(ctx, stale.Generation)
			if err == nil && a.Generation != stale.Generation+1 {
				err = errors.New("not the next generation")
			}
			return err
		})
		c.CheckOneRefresh()
		token := c.Token()
		if token.AccessToken == stale.AccessToken {
			t.Error("the herd brought no new token")
		}
		c.CheckActive(token.AccessToken, true)
		if _, err := c.Refresh(t.Context(), stale.Generation+1); err != nil {
			t.Errorf("the grant did not survive: %v", err)
		}
		c.CheckRecord()
		c.CheckDisconnect()
	})
}

func TestHerdOnAnAccountWithoutAnAccessTokenReachesTheServerAsOne(t *testing.T) {
	against(t, time.Hour, func(t *testing.T, g *rig.Node, s *authserver.Server) {
		c := rig.Connect(t, g, s, authserver.Basic, rig.RefreshTokenOnly)
		var mu sync.Mutex
		given := map[wire.Secret]int{}
		herd(t, func(ctx context.Context) error {
			var token wire.Token
			err := c.Call(ctx, http.MethodGet, rig.AccountPath+"/token", nil, &token)
			mu.Lock()
			defer mu.Unlock()
			given[token.AccessToken]++
			return err
		})
		if len(given) != 1 {
			t.Errorf("the callers got %d different tokens", len(given))
		}
		c.CheckOneRefresh()
		c.CheckDisconnect()
	})
}

// herd makes a call many times at once. All of the calls must succeed.
func herd(t *testing.T, call func(context.Context) error) {
	t.Helper()
	errs, start := make([]error, rig.HerdSize), make(chan struct{})
	var wg sync.WaitGroup
	for i := range errs {
		wg.Go(func() {
			<-start
			errs[i] = call(t.Context())
		})
	}
	close(start)
	wg.Wait()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func TestShortTokensAreRefreshedBeforeTheyEndWithoutAnybodyAsking(t *testing.T) {
	against(t, 4*time.Second, func(t *testing.T, g *rig.Node, s *authserver.Server) {
		c := rig.Connect(t, g, s, authserver.Basic, rig.AllTokens)
		first := c.Token().Generation
		look := time.NewTicker(50 * time.Millisecond)
		defer look.Stop()
		for began := time.Now(); c.Token().Generation < first+3; <-look.C {
			if time.Since(began) > time.Minute {
				t.Fatalf("after a minute only %d refreshes were made", len(s.Refreshes()))
			}
		}
		for {
			token := c.Token()
			active := c.Active(token.AccessToken)
			if c.Token().Generation != token.Generation {
				continue // the token was refreshed while the server was asked about it
			}
			if !active {
				t.Error("the token that is given out has ended")
			}
			break
		}
		c.CheckRecord()
		c.CheckDisconnect()
	})
}

func TestRealGrantSurvivesKillsOfTheNode(t *testing.T) {
	against(t, time.Hour, func(t *testing.T, g *rig.Node, s *authserver.Server) {
		c := rig.Connect(t, g, s, authserver.Basic, rig.AllTokens)
		for range 3 {
			before := c.Token()
			if _, err := c.Refresh(t.Context(), before.Generation); err != nil {
				t.Fatal(err)
			}
			g.KillAndRestart()
			after := c.Token()
			if after.Generation != before.Generation+1 {
				t.Fatalf("generation %d was acknowledged, after the restart there is %d", before.Generation+1, after.Generation)
			}
			c.CheckActive(after.AccessToken, true)
		}
		c.CheckRecord()
		c.CheckDisconnect()
	})
}

func TestDeadGrantIsToldAndBroughtBackByANewOne(t *testing.T) {
	against(t, time.Hour, func(t *testing.T, g *rig.Node, s *authserver.Server) {
		c := rig.Connect(t, g, s, authserver.Basic, rig.AllTokens)
		a, err := c.Refresh(t.Context(), c.Token().Generation)
		if err != nil {
			t.Fatal(err)
		}
		if revoked, err := c.App.Revoke(t.Context(), s.Refreshes()[0].Issued); err != nil || !revoked.OK() {
			t.Fatalf("revoke: %v, %v", revoked, err)
		}
		var r rig.Refusal
		if _, err := c.Refresh(t.Context(), a.Generation); !errors.As(err, &r) || r.Problem.Code != wire.CodeNeedsReauth || r.Problem.Reason != "invalid_grant" {
			t.Errorf("a refresh of a revoked grant: %v", err)
		}
		asked := len(s.Requests())
		herd(t, func(ctx context.Context) error {
			if err := c.Call(ctx, http.MethodGet, rig.AccountPath+"/token", nil, nil); !errors.As(err, new(rig.Refusal)) {
				return errors.New("a token of a dead grant was given")
			}
			return nil
		})
		if n := len(s.Requests()); n != asked {
			t.Errorf("the server was asked %d times more for a grant that is dead", n-asked)
		}

		again, err := c.App.Authorize(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		c.ImportAccount(rig.AllTokens(again), &a)
		if a.State != wire.StateActive || a.Name() != "acme/ada" {
			t.Errorf("the account is %s", a.State)
		}
		if _, err := c.Refresh(t.Context(), a.Generation); err != nil {
			t.Error(err)
		}
		c.CheckDisconnect()
	})
}

func TestClientCredentialsAccountFetchesOneTokenForAll(t *testing.T) {
	against(t, time.Hour, func(t *testing.T, g *rig.Node, s *authserver.Server) {
		for _, method := range []authserver.Method{authserver.Basic, authserver.Post} {
			before := len(s.Requests())
			c := rig.Connection{Node: g, Server: s, App: s.App(method)}
			c.App.Scopes = nil
			c.Register()
			c.ImportAccount(wire.Credentials{Type: wire.TypeClientCredentials}, nil)
			herd(t, func(ctx context.Context) error {
				return c.Call(ctx, http.MethodGet, rig.AccountPath+"/token", nil, nil)
			})
			if n := len(s.Requests()) - before; n != 1 {
				t.Errorf("%s: %d callers reached the server as %d requests, want 1", method, rig.HerdSize, n)
			}
			c.Must(http.MethodDelete, rig.AccountPath, nil, nil)
		}
	})
}
