package install

import (
	"context"
	"errors"
	"log/slog"
	"net/url"
	"path"
	"sync"
	"testing"
	"time"

	"github.com/grantd/grantd/envelope"
	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/providers/profile"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/registry/accountless"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/registry/keysets"
	"github.com/grantd/grantd/internal/registry/registrytest"
)

// world is what outlasts a node: the store, the accounts and the provider. A code is the name of its workspace.
type world struct {
	kv          registrytest.KV
	sealer      *envelope.Sealer
	vault       *profile.Vault
	in          integration.Integration
	revocations jobs.Revocations
	cookie      string

	mu        sync.Mutex
	accounts  map[model.Ref]model.Account
	tokens    map[model.Ref]string // the refresh token of each account
	sent      map[string]int       // codes
	discarded []string             // refresh tokens
}

func newWorld(t *testing.T, rules catalog.MarketplaceRules) *world {
	t.Helper()
	kek, err := envelope.OpenKEK("file://"+t.TempDir()+"/kek.json", true)
	if err != nil {
		t.Fatal(err)
	}
	w := &world{accounts: map[model.Ref]model.Account{}, tokens: map[model.Ref]string{}, sent: map[string]int{}, cookie: newCookie()}
	w.sealer = envelope.New(kek, keysets.Store{KV: &w.kv})
	w.vault = profile.NewVault(w.sealer, w, w)
	rules.MarketplaceStarts = []string{catalog.StartsWithCode}
	w.in = integration.Integration{
		ID: "market", Spec: integration.Spec{InstallReturnURL: "https://app.test/installed", ReturnOrigins: []string{"https://app.test"}},
		Entry: catalog.Provider{AuthorizationURL: "https://market.test/authorize", MarketplaceRules: rules},
	}
	return w
}

func (w *world) Integration(id string) (*integration.Integration, bool) { return &w.in, id == w.in.ID }
func (w *world) WithClient(string) []*integration.Integration           { return nil }
func (w *world) IsRevoked(access.Maker) bool                            { return false }
func (w *world) Revocations() (jobs.Revocations, error)                 { return w.revocations, nil }
func (w *world) GrantKey(context.Context) (model.Secret, error)         { return model.NewSecret("key"), nil }

func (w *world) EnsureGrantKey(ctx context.Context) (model.Secret, error) { return w.GrantKey(ctx) }

func (w *world) IntegrationAt(id string, _ time.Time) (*integration.Integration, error) {
	if id != w.in.ID {
		return nil, model.ErrNotFound
	}
	return &w.in, nil
}

var errKilled = errors.New("the node was killed")

// node is one process. It is killed right after its last effect on the world, before it learns the outcome.
type node struct {
	*world
	Provider // It lacks Authorize, which a bare code does not need.

	effectsLeft int // negative: it is never killed
	receiver    *Receiver
	links       *connect.Connect
}

func (w *world) node(effects, maxUnclaimed int) *node {
	n, log := &node{world: w, effectsLeft: effects}, slog.New(slog.DiscardHandler)
	store := NewStore(StoreConfig{KV: n, Sealer: w.sealer, Integrations: w, Revocations: w.Revocations})
	admits := intake.New(intake.Config{
		KV: n, Accounts: nodeAccounts{node: n}, Profiles: w.vault, Integrations: w, Revocations: w.Revocations, Logger: log,
		Outcomes: accountless.Store{KV: outcomesKV{&w.kv, n}},
	})
	n.links = connect.New(connect.Config{
		KV: n, Sealer: w.sealer, Integrations: w, Authority: w, Accounts: nodeAccounts{node: n}, Intake: admits, Installs: store,
		PublicURL: "https://grants.test", Logger: log,
	})
	n.receiver = NewReceiver(Config{
		Store: store, Provider: n, Intake: admits, Profiles: w.vault,
		Quiet:     func() bool { return false },
		PublicURL: "https://grants.test", Logger: log, MaxUnclaimed: maxUnclaimed,
	})
	admits.Include(store)
	admits.Include(n.links)
	return n
}

func (n *node) isKilled() bool { return n.effectsLeft == 0 }

func (n *node) effect(do func() error) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.isKilled() {
		return errKilled
	}
	err := do()
	if n.effectsLeft--; n.isKilled() {
		return errKilled
	}
	return err
}

func (n *node) Get(key string) ([]byte, uint64, error) { return n.kv.Get(key) }

func (n *node) Scan(prefix string, fn func(string, []byte, uint64) error) error {
	return n.kv.Scan(prefix, fn)
}

func (n *node) OnChange(fn func([]string)) { n.kv.OnChange(fn) }

func (n *node) AwaitChanges() error { return n.kv.AwaitChanges() }

func (n *node) Put(ctx context.Context, key string, expect uint64, value []byte) (uint64, error) {
	return n.PutWithEvents(ctx, key, expect, value, nil)
}

func (n *node) PutWithEvents(ctx context.Context, key string, expect uint64, value []byte, events []model.Event) (rev uint64, err error) {
	err = n.effect(func() (err error) {
		rev, err = n.kv.PutWithEvents(ctx, key, expect, value, events)
		return err
	})
	return rev, err
}

func (n *node) DeleteAll(ctx context.Context, revisions map[string]uint64) error {
	return n.effect(func() (err error) {
		for key, rev := range revisions {
			err = errors.Join(err, n.kv.Delete(ctx, key, rev))
		}
		return err
	})
}

// outcomesKV makes the write of an outcome an effect of the node.
type outcomesKV struct {
	*registrytest.KV
	node *node
}

func (kv outcomesKV) Put(ctx context.Context, key string, expect uint64, value []byte) (uint64, error) {
	return kv.node.Put(ctx, key, expect, value)
}

func (n *node) Exchange(_ context.Context, a model.AuthorizationResponse) (model.Grant, error) {
	code := a.Code.Reveal()
	workspace := path.Dir(code)
	if workspace == "refused" {
		return model.Grant{}, &model.Failure{Class: model.Terminal, Code: "invalid_grant", Detail: "the code is too old", Sent: true}
	}
	grant := model.Grant{
		AccessToken: model.NewSecret("access"), RefreshToken: model.NewSecret("refresh " + code), ExpiresIn: time.Hour,
		ID: []byte(workspace), Profile: &model.Profile{},
	}
	if workspace != "nameless" {
		grant.Profile.Organisations = []model.Organisation{{ID: workspace}}
	}
	if workspace == "several" {
		grant.Profile.Organisations = append(grant.Profile.Organisations, model.Organisation{ID: "second"})
	}
	return grant, n.effect(func() error {
		n.sent[code]++
		return nil
	})
}

// nodeAccounts are the accounts as a node reaches them. The calls that installs do not need are missing.
type nodeAccounts struct {
	missingAccounts
	node *node
}

type missingAccounts interface{ intake.Accounts }

func (a nodeAccounts) Account(_ context.Context, ref model.Ref) (model.AccountView, error) {
	a.node.mu.Lock()
	defer a.node.mu.Unlock()
	if found, ok := a.node.accounts[ref]; ok {
		return model.AccountView{Account: found}, nil
	}
	return model.AccountView{}, model.ErrNotFound
}

func (a nodeAccounts) Accounts(_ context.Context, q model.Query) (page model.Page, _ error) {
	a.node.mu.Lock()
	defer a.node.mu.Unlock()
	for _, found := range a.node.accounts {
		if q.Match.Accepts(&found) {
			page.Accounts = append(page.Accounts, model.AccountView{Account: found})
		}
	}
	return page, nil
}

func (a nodeAccounts) Import(ctx context.Context, in model.Import) (model.AccountView, bool, error) {
	stored := model.Account{Ref: in.Ref, Kind: in.Kind(), Integration: in.Integration, State: model.StateActive}
	err := a.node.effect(func() error {
		err := a.node.vault.Seal(ctx, &stored, *in.Profile)
		a.node.accounts[in.Ref], a.node.tokens[in.Ref] = stored, model.Pack(in.Credential).Renewal.Reveal()
		return err
	})
	return model.AccountView{Account: stored}, true, err
}

func (a nodeAccounts) Discard(_ context.Context, in model.Import) error {
	return a.node.effect(func() error {
		a.node.discarded = append(a.node.discarded, model.Pack(in.Credential).Renewal.Reveal())
		return nil
	})
}

func (nodeAccounts) DisconnectForTransfer(context.Context, model.Ref, uint64) (model.AccountView, error) {
	return model.AccountView{}, model.ErrExists
}

func (nodeAccounts) ImportNewer(context.Context, model.Import, bool) (model.Imported, error) {
	return model.Imported{}, nil
}

func (nodeAccounts) NoteRevoked(context.Context, model.Ref, model.RevocationNotice) (model.NoticeResult, error) {
	return model.NoticeNewer, nil
}

func (nodeAccounts) NoteReplaced(context.Context, model.Ref, model.LaterConsent) error { return nil }

func (nodeAccounts) CheckGrant(context.Context, model.Ref) (model.NoticeResult, error) {
	return model.NoticeChecking, nil
}

func (nodeAccounts) NoteLinkFailure(context.Context, model.Ref, model.LinkFailure) error { return nil }

func (n *node) arrive(ctx context.Context, code string) Result {
	result, _ := n.receiver.Receive(ctx, Request{Integration: "market", Query: url.Values{"code": {code}}, Cookie: n.cookie})
	return result
}

// queryOf returns the query of an address, which is empty if there is no address.
func queryOf(address string) url.Values {
	u, err := url.Parse(address)
	if err != nil {
		return nil
	}
	return u.Query()
}

// agree makes a link for an install and confirms on its page. It returns what the callback then shows.
func (n *node) agree(ctx context.Context, install, account string, options connect.Options) (result connect.Result, browser string, err error) {
	made, err := n.links.Create(ctx, connect.NewLink{
		Ref: model.Ref{Tenant: "acme", ID: account}, Integration: "market", Install: install, ConfirmURL: "https://app.test/confirm", Options: options,
	})
	if err != nil {
		return result, "", err
	}
	started, err := n.links.ClaimInstall(ctx, path.Base(made.URL.Reveal()), n.cookie, "")
	if err != nil {
		return result, "", err
	}
	return n.links.Finish(ctx, "", queryOf(started.URL), started.Browser.Reveal()), started.Browser.Reveal(), nil
}

func (n *node) confirm(ctx context.Context, result connect.Result) (connect.Confirmed, error) {
	code := model.NewSecret(queryOf(result.ReturnURL).Get("code"))
	return n.links.Confirm(ctx, connect.Confirmation{Code: code, Tenant: "acme", Sees: func(*model.AccountView) bool { return true }})
}

// installAndClaim takes a code all the way to an account.
func (n *node) installAndClaim(ctx context.Context, code, account string) error {
	arrived := n.arrive(ctx, code)
	if arrived.Outcome != OutcomeRedirect {
		return errors.New(string(arrived.Outcome))
	}
	result, _, err := n.agree(ctx, queryOf(arrived.Location).Get("install"), account, connect.Options{OnDuplicate: intake.ReconnectDuplicate})
	if err == nil {
		_, err = n.confirm(ctx, result)
	}
	return err
}

// sweepFor lets the node lead for a time.
func (n *node) sweepFor(ctx context.Context, d time.Duration) {
	ctx, cancel := context.WithTimeout(ctx, d+time.Second)
	defer cancel()
	leads := func() bool { return true }
	var sweeps sync.WaitGroup
	sweeps.Go(func() { n.receiver.Sweep(ctx, leads) })
	sweeps.Go(func() { n.links.Sweep(ctx, leads) })
	sweeps.Wait()
}
