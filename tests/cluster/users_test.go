package cluster

import (
	"fmt"
	"net/http"
	"net/url"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

// twoUsers are Ann, who has accounts in all shards, and Bob, who has a key, a session and a link.
type twoUsers struct {
	accounts     []string
	key, session wire.Secret
	link         reader
}

// addUsers makes two users while all nodes run this version.
func (m *mixed) addUsers() (u twoUsers) {
	m.t.Helper()
	w := write{m.t.Context(), m.cluster, m.nodes[0].api(), "people", "for-bob"}
	for i := range 4 * shards {
		a := wire.NewAccount{Tenant: w.tenant, ID: fmt.Sprint("ann", i), User: "ann", Integration: integration, Credentials: apiKey()}
		m.eventually(a.ID+" is accepted", func() error { _, err := w.api.CreateAccount(w.ctx, a); return err })
		u.accounts = append(u.accounts, a.Tenant+"/"+a.ID)
	}
	m.eventually("Bob gets a key", func() error {
		made, err := w.api.CreateKey(w.ctx, wire.NewKey{Tenant: w.tenant, User: "bob", Permissions: []string{wire.PermTokensRead, wire.PermAccountsRead}})
		u.key = made.Secret
		return err
	})
	m.eventually("Bob gets a session", func() error {
		made, err := w.api.CreateSession(w.ctx, wire.NewSession{Tenant: w.tenant, User: "bob", TTL: "1h"})
		u.session = made.Key
		return err
	})
	m.eventually("Bob gets a link", func() (err error) { u.link, err = w.linkOf("bob"); return err })
	return u
}

// checkUsersApart checks that Bob gets nothing of Ann's while n3 has gone back to an earlier version: neither from
// n3, which must refuse all that is Bob's, nor from n1, to which n3 sends accounts without their users.
func (m *mixed) checkUsersApart(u twoUsers) {
	m.t.Helper()
	ctx, n1, n3 := m.t.Context(), m.nodes[0], m.nodes[2]
	withoutUser := 0
	for _, name := range u.accounts {
		m.eventually(name+" is read", func() error {
			a, err := n1.api().Account(ctx, name)
			if err == nil && a.User == "" {
				withoutUser++
			}
			return err
		})
		for n, want := range map[*node]wire.Code{n1: wire.CodeNotFound, n3: wire.CodeUnauthorized} {
			m.eventually(fmt.Sprintf("%s answers Bob with %s", n.Name, want), func() error {
				_, err := n.Client(u.key).Token(ctx, name, 0)
				if err == nil {
					m.t.Fatalf("%s gives Bob the token of %s", n.Name, name)
				}
				if client.CodeOf(err) == want {
					return nil
				}
				return err
			})
		}
	}
	m.t.Logf("%d of Ann's %d accounts come without their user", withoutUser, len(u.accounts))
	if list, _ := n1.Client(u.key).Accounts(ctx, client.AccountFilter{}); len(list.Accounts) > 0 {
		m.t.Errorf("Bob lists %+v", list.Accounts)
	}
	for n, opens := range map[*node]bool{n1: true, n3: false} {
		m.eventually(fmt.Sprintf("Bob's session and link work at %s: %v", n.Name, opens), func() error {
			res, err := m.http.Do(&http.Request{
				URL: &url.URL{Scheme: "http", Host: n.Listen, Path: "/v1/session/connections"}, Header: http.Header{"Authorization": {"Bearer " + u.session.Reveal()}},
			})
			if err != nil {
				return err
			}
			defer res.Body.Close()
			if err := u.link(n); (res.StatusCode == http.StatusOK) != opens || (err == nil) != opens {
				return fmt.Errorf("the session gets status %d; the link: %v", res.StatusCode, err)
			}
			return nil
		})
	}
}
