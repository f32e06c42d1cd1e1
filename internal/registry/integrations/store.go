package integrations

import (
	"encoding/json"
	"iter"
	"log/slog"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/feature"
	"github.com/grantd/grantd/internal/providers/catalog/loader"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/registry"
	"github.com/grantd/grantd/internal/registry/grantkey"
	"github.com/grantd/grantd/internal/registry/index"
	"github.com/grantd/grantd/internal/util/time/clock"
	"github.com/grantd/grantd/wire"
)

// Prefixes of the keys of integrations and providers.
const (
	Prefix         = "integration/"
	PrefixRetired  = "retired/" // deleted integrations, by id and version
	PrefixProvider = "provider/"
)

// MaxIntegrations is how many integrations there can be. Concurrent requests can exceed it by a few.
const MaxIntegrations = 10_000

// Config is what a Store is made of.
type Config struct {
	Cache    *registry.Cache
	Catalog  *loader.Catalog
	Sealer   integration.Sealer
	GrantKey *grantkey.Store
	// CheckOpen refuses a tenant that is being deleted.
	CheckOpen func(tenant string) error
	Logger    *slog.Logger
	// Changed may be nil. It is called with the id of each integration that any node writes
	// or deletes after the cache has started, once reads show the change. Several writes in a row may cause
	// one call. It must not block: it runs on the goroutine that follows changes.
	Changed func(id string)
	// ClientLeft may be nil. It is called when a write of this store removes a
	// registered client from an integration, with the integration as it was before. The
	// authorization server can then be asked to delete the client (RFC 7592). It must not
	// block.
	ClientLeft func(old *integration.Integration)
}

// Store keeps the integrations and the providers that they use. Methods may be called concurrently.
type Store struct {
	kv        registry.KV
	cache     *registry.Cache
	catalog   *loader.Catalog
	sealer    integration.Sealer
	grantKey  *grantkey.Store
	checkOpen func(tenant string) error
	log       *slog.Logger
	clock     *clock.Watch
	changed   func(id string)
	left      func(*integration.Integration)

	integrations registry.Table[integration.Integration]
	providers    registry.Table[provider] // those defined by the API
	// own and retired find a tenant's records in the store, also those that cannot be decoded.
	own, retired *index.Index
	// revisions are those of the integrations in memory. Only the goroutine that follows changes uses them.
	revisions map[string]uint64
}

// New returns a Store. It is empty until the cache starts with its [Store.Kinds].
func New(c Config) *Store {
	st := &Store{
		kv:        c.Cache.KV(),
		cache:     c.Cache,
		catalog:   c.Catalog,
		sealer:    c.Sealer,
		grantKey:  c.GrantKey,
		checkOpen: c.CheckOpen,
		log:       c.Logger,
		clock:     clock.New(),
		changed:   c.Changed,
		left:      c.ClientLeft,
		own:       index.New(c.Cache.KV(), prefixOwnIntegration, entryOfOwner),
		retired:   index.New(c.Cache.KV(), PrefixRetired, entryOfOwner),
		revisions: make(map[string]uint64),
	}
	st.integrations.GroupsOf = groupsOf
	return st
}

// groupLogos has the integrations with an uploaded logo.
const groupLogos = "logos"

func groupOfClient(clientID string) string { return "client " + clientID }

// groupsOf counts the common integrations as those of the empty tenant.
func groupsOf(in *integration.Integration) []string {
	_, owner := model.SplitIntegration(in.ID)
	groups := []string{index.Tenant(owner), groupOfClient(in.ClientID)}
	if in.Logo.Name != "" {
		groups = append(groups, groupLogos)
	}
	return groups
}

// Kinds returns the records that the store keeps in memory. Providers come first, because integrations depend
// on them.
func (st *Store) Kinds() []registry.Kind {
	return []registry.Kind{
		{Prefix: PrefixProvider, Apply: st.rememberProvider},
		{Prefix: Prefix, Apply: st.rememberIntegration},
		{Prefix: prefixOwnIntegration, Apply: st.rememberIntegration},
	}
}

// Integration looks up an integration. It does not block.
func (st *Store) Integration(id string) (*integration.Integration, bool) {
	return st.integrations.Load(id)
}

// All returns all integrations, in order of their ids.
func (st *Store) All() []*integration.Integration { return st.Serving(wire.All) }

// Serving returns the common integrations and a tenant's own, in order of their ids. For wire.All it returns all.
func (st *Store) Serving(tenant string) []*integration.Integration {
	return slices.Collect(st.After(tenant, ""))
}

// After is [Store.Serving] for the integrations whose ids follow another.
func (st *Store) After(tenant, id string) iter.Seq[*integration.Integration] {
	own := st.integrations.Within(tenant, id)
	if tenant == wire.All || tenant == "" {
		return own
	}
	all := slices.AppendSeq(slices.Collect(own), st.integrations.Within("", id))
	slices.SortFunc(all, func(a, b *integration.Integration) int { return strings.Compare(a.ID, b.ID) })
	return slices.Values(all)
}

// WithClient returns the integrations that have a client id, in order of their ids.
func (st *Store) WithClient(clientID string) []*integration.Integration {
	return slices.Collect(st.integrations.In(groupOfClient(clientID)))
}

// NotifiedAtCallback returns the integrations of an OAuth client whose provider sends notices to the redirect URI.
func (st *Store) NotifiedAtCallback(clientID string) (found []*integration.Integration) {
	for _, in := range st.WithClient(clientID) {
		if in.Entry.WebhookAtCallback {
			found = append(found, in)
		}
	}
	return found
}

// FindIntegration returns model.ErrNotFound if kv has no record of an integration. It needs no
// Store, and so no key.
func FindIntegration(kv registry.KV, id string) error {
	_, _, err := kv.Get(Key(id))
	return err
}
func (st *Store) decodeIntegration(id string, value []byte) (*integration.Integration, error) {
	return integration.Decode(id, value, st)
}

func (st *Store) rememberIntegration(id string, value []byte, rev uint64) error {
	old, had := st.Integration(id)
	switch {
	case st.revisions[id] == rev:
		return nil // known already
	case rev == 0:
		delete(st.revisions, id)
		st.integrations.Set(id, nil)
	default:
		if err := st.takeIntegration(id, value, rev); err != nil {
			return err
		}
		if in, _ := st.Integration(id); had && onlyResealed(old, in) {
			return nil
		}
	}
	st.notify(id)
	return nil
}

func (st *Store) notify(id string) {
	if st.changed != nil && st.cache.Following() {
		st.changed(id)
	}
}

// takeIntegration copies an integration to memory, with what is known of its provider now.
func (st *Store) takeIntegration(id string, value []byte, rev uint64) error {
	in, err := st.decodeIntegration(id, value)
	if err != nil {
		return err
	}
	if in.Unusable() != nil {
		st.log.Error("integration cannot be used", "integration", id, "reason", in.Reason)
	}
	if in.Clashes() != nil {
		st.log.Warn("overrides of an integration no longer fit the catalogue; they still apply, and should be corrected with the next change", "integration", id, "clashes", oneLine(in.Clashes()))
	}
	st.revisions[id] = rev
	st.integrations.Set(id, in)
	return nil
}

// onlyResealed reports whether two versions of an integration differ in nothing that [Config.Changed] reports.
func onlyResealed(a, b *integration.Integration) bool {
	sameFailures := a.Broken == b.Broken && a.Incident == b.Incident
	sameState := sameFailures && a.Pause == b.Pause && a.Hold == b.Hold
	return a.Version == b.Version && sameState
}

// FeatureRules say which features the records of this package need.
func FeatureRules() []feature.Rule {
	return []feature.Rule{
		{Prefix: Prefix, Needs: integration.Needs},
		{Prefix: prefixOwnIntegration, Needs: integration.Needs},
		{Prefix: PrefixProvider, Needs: providerNeeds},
	}
}

func providerNeeds(_ string, value []byte) []feature.Feature {
	var s storedProvider
	_ = json.Unmarshal(value, &s) // A record that cannot be decoded needs nothing.
	return integration.FieldNeeds(s.Fields)
}
