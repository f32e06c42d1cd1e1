package scenarios

import (
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire"
)

func moveOf(tenant string) wire.NewLink {
	return wire.NewLink{Tenant: tenant, Account: "crm", Integration: "new", Move: true}
}

// withTwoClients begins with Ada's account acme/crm, and a second integration.
func withTwoClients(t *testing.T, name string, habits serverHabits, test func(*testing.T, *people)) {
	withPeople(t, name, habits, `,"revocation_revokes":"token"`, func(t *testing.T, r *people) {
		r.put("new", "new", "")
		r.follow(linkFor("acme"), "ada", connect.OutcomeDone)
		test(t, r)
	})
}

// move moves an account of Ada, and waits for the end of its old grant.
func (r *people) move(tenant string) {
	r.T.Helper()
	r.follow(moveOf(tenant), "ada", connect.OutcomeDone)
	time.Sleep(time.Minute + time.Second)
	r.refresh(tenant)
}

func TestAccountMovesToAnotherClient(t *testing.T) {
	t.Parallel()
	old := signIn{person: "ada", client: "crm"}
	withTwoClients(t, "without a gap", namesInIDToken, func(t *testing.T, r *people) {
		r.follow(moveOf("acme"), "bob", connect.OutcomeOtherIdentity)
		r.refresh("acme")
		r.move("acme")
		r.wantRevoked(old)
		r.wantLine("acme", model.WhatMoved, "")
		r.follow(moveOf("acme"), "bob", connect.OutcomeOtherIdentity)
		for integration, want := range map[string]int{"crm": 0, "new": 1} {
			list, err := r.Admin.Accounts(t.Context(), client.AccountFilter{Integration: integration})
			if err != nil || len(list.Accounts) != want {
				t.Errorf("accounts of %s: %+v, %v", integration, list, err)
			}
		}
		events := r.Events("n1", client.EventFilter{})
		if !slices.ContainsFunc(events, func(e wire.Event) bool { return e.Type == string(model.EventMoved) }) {
			t.Errorf("events: %+v", events)
		}
	})
	withTwoClients(t, "during a refresh", namesInJWT, func(t *testing.T, r *people) {
		r.at(func(s *signInServer) { s.habits.refreshTime = 3 * time.Second })
		var refresh sync.WaitGroup
		defer refresh.Wait()
		refresh.Go(func() { _, _ = r.Admin.Refresh(t.Context(), "acme/crm", nil) })
		time.Sleep(time.Second)
		r.move("acme")
		r.wantLine("acme", model.WhatAnswerDiscarded, "superseded")
		r.wantRevoked(old)
	})
	withTwoClients(t, "where a revocation may reach others", namesInJWT, func(_ *testing.T, r *people) {
		r.put("crm", "crm", "")
		r.move("acme")
		r.wantRevoked()
		r.wantLine("acme", model.WhatRevocationSkipped, "moved")
	})
	withTwoClients(t, "with the same client", namesInJWT, func(_ *testing.T, r *people) {
		r.put("new", "crm", "")
		r.move("acme")
		r.wantRevoked()
	})
	pairwise := serverHabits{idToken: func(s signIn) map[string]any {
		return map[string]any{"sub": s.client + s.person, "tid": "idp", "oid": s.person}
	}}
	withTwoClients(t, "with pairwise subjects", pairwise, func(_ *testing.T, r *people) {
		r.follow(moveOf("acme"), "bob", connect.OutcomeOtherIdentity)
		r.move("acme")

		r.put("crm", "crm", withUserinfo) // An earlier account learns the id for all clients only from a refresh.
		r.importFor("earlier", "cy")
		r.restart()
		r.refresh("earlier")
		r.follow(moveOf("earlier"), "bob", connect.OutcomeOtherIdentity)
		r.follow(moveOf("earlier"), "cy", connect.OutcomeDone)
	})
}

func TestMoveNeedsAuthority(t *testing.T) {
	t.Parallel()
	withTwoClients(t, "the link says so", namesInJWT, func(t *testing.T, r *people) {
		link := moveOf("acme")
		link.Move = false
		if _, err := r.Admin.CreateLink(t.Context(), link); err == nil || !strings.Contains(err.Error(), "--move") {
			t.Errorf("got %v", err)
		}
		if _, err := r.Admin.CreateLink(t.Context(), moveOf("nobody")); err == nil || !strings.Contains(err.Error(), "does not exist") {
			t.Errorf("got %v", err)
		}
	})
	withTwoClients(t, "the key sees both integrations", namesInJWT, func(t *testing.T, r *people) {
		for _, sees := range [][]string{{"crm"}, {"new"}, {"crm", "new"}} {
			key, err := r.Admin.CreateKey(t.Context(), wire.NewKey{Name: "links", Tenant: "acme", Integrations: sees, Permissions: []string{wire.PermLinksCreate}})
			r.Must(err)
			if _, err := r.API("n1", key.Secret).CreateLink(t.Context(), moveOf("acme")); (err == nil) != (len(sees) == 2) {
				t.Errorf("a key for %v: %v", sees, err)
			}
		}
	})
	withTwoClients(t, "the old integration was not revoked", namesInJWT, func(t *testing.T, r *people) {
		visit := r.Invite(moveOf("acme"))
		_, err := r.Admin.StartRevocation(t.Context(), wire.NewRevocation{Integration: "crm"})
		r.Must(err)
		visit.Answer("code", "ada").Want("n1", connect.OutcomeEnded)
	})
}
