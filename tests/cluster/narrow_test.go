package cluster

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

// TestEarlierNodeNeverGivesTheDefaultTokenForANarrowOne takes a node back to 1.0.0 after keys were limited.
func TestEarlierNodeNeverGivesTheDefaultTokenForANarrowOne(t *testing.T) {
	t.Parallel()
	m := &mixed{cluster: newClusterOf(t, time.Hour)}
	catalogue := m.catalogueWith("now", "narrow_by: [scope]\n")
	for _, n := range m.add("n1", "n2", "n3") {
		n.more = catalogue
		n.start()
	}
	m.settled()
	ctx, n1, n3 := t.Context(), m.nodes[0], m.nodes[2]
	accounts := m.connectReadersAndWriters()

	full := wire.NewKey{Tenant: "acme", Permissions: []string{wire.PermTokensRead}}
	limited := full
	limited.Narrowing = &wire.Narrowing{Scopes: []string{"read"}}
	declare := func(k wire.NewKey) (made wire.CreatedKey) {
		m.eventually("the key is declared", func() (err error) {
			made, err = n1.api().PutKey(ctx, "job", wire.KeyDeclaration{NewKey: k})
			return err
		})
		return made
	}
	keys := map[string]wire.Secret{"edited": declare(full).Secret, "stored": m.newKey(limited)}
	minted, err := n1.api().MintKey(ctx, limited)
	must(t, err)
	keys["minted"] = minted.Secret
	m.eventually("n3 knows the key without its limit", func() error {
		_, err := n3.Client(keys["edited"]).Token(ctx, accounts[0], 0)
		return err
	})
	for _, account := range accounts {
		m.awaitReadToken(n1, m.admin, account+"/narrow-token?scope=read", http.StatusOK)
	}

	m.prepareDowngrade(n3)
	m.takeDown(n3)
	declare(limited)
	n3.Binary, n3.more = release1_0.program(t), m.catalogueWith("then", "")
	n3.start()
	m.settled()
	m.eventually("n3 has applied the edit", func() error {
		_, err := n3.Client(keys["edited"]).Token(ctx, accounts[0], 0)
		if client.CodeOf(err) != wire.CodeUnauthorized {
			return errNotSettled
		}
		return nil
	})
	m.eventually("both versions have led accounts", func() error {
		seen := map[int]bool{}
		for _, account := range accounts {
			seen[m.awaitReadToken(n1, m.admin, account+"/narrow-token?scope=read", http.StatusOK, http.StatusServiceUnavailable)] = true
			m.awaitReadToken(n3, m.admin, account+"/narrow-token?scope=read", http.StatusNotFound)
			for _, key := range keys {
				m.awaitReadToken(n1, key, account+"/token", http.StatusOK, http.StatusServiceUnavailable)
				m.awaitReadToken(n3, key, account+"/token", http.StatusUnauthorized)
			}
		}
		if len(seen) < 2 {
			return errNotSettled
		}
		return nil
	})

	_, rotateErr := n3.api().RotateKey(ctx, "job", wire.KeyRotation{})
	errs := []error{rotateErr}
	for _, n := range []*node{n1, n3} {
		_, createErr := n.api().CreateKey(ctx, limited)
		_, mintErr := n.api().MintKey(ctx, limited)
		errs = append(errs, createErr, mintErr)
	}
	for i, err := range errs {
		if client.CodeOf(err) != wire.CodeInvalidRequest {
			t.Errorf("request %d for a limited key beside the earlier node: %v", i+1, err)
		}
	}
}

// catalogueWith returns the configuration for an entry that differs between versions, as a built-in one does.
func (m *mixed) catalogueWith(dir, fields string) string {
	must(m.t, os.MkdirAll(m.path(dir), 0o700))
	entry := fmt.Sprintf("id: office\nname: Office\nauthorization_url: %[1]s/auth\ntoken_url: %[1]s/token\n%s", m.base, fields)
	must(m.t, os.WriteFile(m.path(dir, "office.yaml"), []byte(entry), 0o600))
	return fmt.Sprintf("catalog: {dir: %q}\n", m.path(dir))
}

// connectReadersAndWriters imports enough accounts for every node to lead some.
func (m *mixed) connectReadersAndWriters() (names []string) {
	m.putIntegration("office", wire.NewIntegration{Provider: "office", ClientID: "demo-basic", ClientSecret: "demo-basic-secret"})
	for i := range 2 * shards {
		grant, err := m.provider.NewGrant("demo-basic", fmt.Sprint("user-", i), []string{"read", "write"})
		must(m.t, err)
		a := wire.NewAccount{Tenant: "acme", ID: fmt.Sprint("a", i), Integration: "office", Credentials: wire.Credentials{
			Type: wire.TypeOAuth2, RefreshToken: wire.Secret(grant.RefreshToken.Reveal()), Scopes: grant.Scopes,
		}}
		m.eventually(a.ID+" is accepted", func() error {
			_, err := m.nodes[0].api().CreateAccount(m.t.Context(), a)
			return err
		})
		names = append(names, "acme/"+a.ID)
	}
	return names
}

// awaitReadToken asks until it gets one of the statuses, and fails the test at any token that can do more than read.
// A 503 counts only if it blames the leader's version.
func (m *mixed) awaitReadToken(n *node, key wire.Secret, path string, statuses ...int) (status int) {
	m.t.Helper()
	m.eventually(n.Name+" answers "+path, func() error {
		req, err := http.NewRequestWithContext(m.t.Context(), http.MethodGet, "http://"+n.Listen+"/v1/accounts/"+path, nil)
		must(m.t, err)
		req.Header.Set("Authorization", "Bearer "+key.Reveal())
		res, err := m.http.Do(req)
		if err != nil {
			return err
		}
		defer res.Body.Close()
		var answer struct {
			Scopes []string
			Detail string
		}
		must(m.t, json.NewDecoder(res.Body).Decode(&answer))
		status = res.StatusCode
		if status == http.StatusOK && !slices.Equal(answer.Scopes, []string{"read"}) {
			m.t.Fatalf("%s answers %s with a token for %q", n.Name, path, answer.Scopes)
		}
		otherOutage := status == http.StatusServiceUnavailable && !strings.Contains(answer.Detail, "earlier version")
		if otherOutage || !slices.Contains(statuses, status) {
			return fmt.Errorf("status %d: %s", status, answer.Detail)
		}
		return nil
	})
	return status
}
