package scenarios

import (
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
)

// The person opens a link whose node has died since. When they come back, the node that sent
// them to the provider is dead, too.
func TestLinkAndCallbackSurviveTheNodesThatMadeThem(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{})
		c.PutConnectable(nodetest.ChecksIssuer)
		ref := nodetest.Ref(1)
		link := c.Link("n1", ref)
		c.Kill("n1")
		visit := c.Follow("n2", link).Agree()
		c.Start("n1")
		c.Balance()
		c.Kill("n2")
		visit.Want("n3", connect.OutcomeDone)
		if got := visit.Return("n1"); got.Outcome != connect.OutcomeDone {
			t.Errorf("the same answer at another node: %+v", got)
		}
		if tok, err := c.Core("n1").Accounts().Token(nodetest.Within(t, 10*time.Second), ref, 0); err != nil || tok.Secret.IsZero() {
			t.Errorf("the token: %v", err)
		}
		c.Judge() // no code was presented twice
	})
}

// A grant is revoked at the provider. The same person comes back through another link, and the
// account goes on under its id.
func TestRevokedGrantIsBroughtBackByALinkUnderItsID(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{})
		c.PutConnectable(nodetest.ChecksIssuer)
		ref := nodetest.Ref(1)
		visit := c.Follow("n2", c.Link("n1", ref)).Agree()
		visit.Want("n3", connect.OutcomeDone)
		tok, err := c.Core("n2").Accounts().Token(nodetest.Within(t, 10*time.Second), ref, 0)
		if err != nil {
			t.Fatal(err)
		}
		grant, _, ok := c.Provider.GrantOf(tok.Secret)
		if !ok {
			t.Fatal("the token is not the provider's")
		}
		c.Must(c.Provider.Revoke(grant))
		if _, err := c.Core("n2").Accounts().Refresh(nodetest.Within(t, 10*time.Second), ref, nil); !errors.Is(err, model.ErrNeedsReauth) {
			t.Fatalf("the refresh: %v", err)
		}
		visit = c.Follow("n3", c.Link("n2", ref)).Agree()
		visit.Want("n1", connect.OutcomeDone)
		a, err := c.Core("n2").Accounts().Account(nodetest.Within(t, 10*time.Second), ref)
		if err != nil || a.State != model.StateActive || a.Credential.Generation != 2 {
			t.Errorf("%+v, %v", a, err)
		}
		h, err := c.Core("n2").Accounts().History(nodetest.Within(t, 10*time.Second), ref, 0, 10)
		if err != nil || !slices.ContainsFunc(h.Lines, func(l model.NumberedLine) bool { return l.What == model.WhatReactivated }) {
			t.Errorf("history %+v, %v", h, err)
		}
		if _, err := c.Core("n3").Accounts().Refresh(nodetest.Within(t, 10*time.Second), ref, nil); err != nil {
			t.Errorf("a refresh of the new grant: %v", err)
		}
		c.Judge()
	})
}

// The server is known only by its issuer. Its metadata say that it names itself in every
// answer (RFC 9207 section 2.4), so an answer without the name is refused.
func TestAnswerWithoutTheIssuerThatMetadataPromiseIsRefused(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{Alone: true, Shards: 1})
		spec := nodetest.Spec()
		spec.Overrides = map[string]json.RawMessage{"issuer": json.RawMessage(`"` + nodetest.Issuer + `"`)}
		c.Integrate(nodetest.Integration, spec)
		link := c.Link("n1", nodetest.Ref(1))
		visit := c.Follow("n1", link).Agree()
		visit.Callback.Del("iss")
		if got := visit.Return("n1"); got.Outcome != connect.OutcomeIssuer {
			t.Errorf("without iss: %+v", got)
		}
		visit = c.Follow("n1", link).Agree()
		if got := visit.Return("n1"); got.Outcome != connect.OutcomeDone {
			t.Errorf("with it: %+v", got)
		}
	})
}

// The node that leads the meta group sweeps. One node is enough to test that: an hour of three
// nodes' heartbeats takes half a minute, even in virtual time.
func TestLinksThatNobodyFollowedVanish(t *testing.T) {
	t.Parallel()
	nodetest.Long(t)
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{Alone: true, Shards: 1})
		c.PutConnectable(nodetest.ChecksIssuer)
		link := c.Link("n1", nodetest.Ref(1))
		look := func(at string) error {
			_, err := c.Core(at).Connect.Look(nodetest.Within(t, 10*time.Second), link)
			return err
		}
		if err := look("n1"); err != nil {
			t.Fatal(err)
		}
		time.Sleep(connect.DefaultTTL + time.Minute)
		if err := look("n1"); !errors.Is(err, connect.ErrExpired) {
			t.Errorf("after its time: %v", err)
		}
		time.Sleep(70 * time.Minute)
		for _, at := range c.Names() {
			if err := look(at); !errors.Is(err, connect.ErrNoLink) {
				t.Errorf("an hour later, at %s: %v", at, err)
			}
		}
	})
}

// The node that asks the provider about a device authorization is killed. Another node goes
// on, and the person who agreed gets their account.
func TestDeviceAuthorizationSurvivesTheNodeThatPolls(t *testing.T) {
	t.Parallel()
	nodetest.Long(t)
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{})
		c.Integrate(nodetest.Integration, nodetest.Spec(`"device_authorization_url": "`+nodetest.Issuer+`/device"`))
		ref := nodetest.Ref(1)
		d, err := c.Core("n2").Connect.CreateDevice(nodetest.Within(t, 10*time.Second), connect.NewLink{Ref: ref, Integration: nodetest.Integration})
		if err != nil {
			t.Fatal(err)
		}
		polls := func() (all []strict.Request) {
			return slices.DeleteFunc(c.Provider.Record(), func(r strict.Request) bool { return !strings.HasSuffix(r.GrantType, ":device_code") })
		}
		c.Await(time.Minute, "a poll", func() bool { return len(polls()) > 0 })
		asks, _ := c.MetaLeader("n1")
		c.Kill(asks)
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, d.VerificationURIComplete.Reveal(), nil)
		if err != nil {
			t.Fatal(err)
		}
		resp, err := c.Provider.RoundTripper().RoundTrip(req)
		if err != nil || resp.StatusCode != http.StatusOK {
			t.Fatalf("the person's page: %v, %v", resp, err)
		}
		_ = resp.Body.Close()
		at := c.Names()[0]
		c.Await(time.Minute, "the account", func() bool {
			now, err := c.Core(at).Connect.LookDevice(d.ID)
			return err == nil && now.Status == connect.DeviceSuccess
		})
		if tok, err := c.Core(at).Accounts().Token(nodetest.Within(t, 10*time.Second), ref, 0); err != nil || tok.Secret.IsZero() {
			t.Errorf("the token: %v", err)
		}
		all := polls()
		for i, r := range all {
			if want := i == len(all)-1; (r.Outcome == strict.OutcomeGranted) != want || r.Code == "slow_down" {
				t.Errorf("poll %d of %d: %+v", i+1, len(all), r)
			}
		}
		c.Judge()
	})
}

// People who are asked to connect an account must know where. A provider that the catalogue
// does not know has the name that the operator gives it, or else the name of its host.
func TestProviderIsCalledByItsNameOrItsHost(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{Alone: true})
		c.PutConnectable(nodetest.ChecksIssuer)
		link := c.Link("n1", nodetest.Ref(1))
		called := func(want string) {
			t.Helper()
			if v, err := c.Core("n1").Connect.Look(nodetest.Within(t, 10*time.Second), link); err != nil || v.Provider != want {
				t.Errorf("the provider is called %q, want %q: %v", v.Provider, want, err)
			}
		}
		called("idp.test")
		c.PutConnectable(`"name": "Intranet"`)
		called("Intranet")
	})
}
