package node

import (
	"net/http"

	"github.com/grantd/grantd/internal/operations/config"
	"github.com/grantd/grantd/internal/serving/proxy"
	"github.com/grantd/grantd/internal/util/outgoing"
)

// newProxy connects a proxy to the parts of the core. If transport is nil, the proxy makes its own from reach.
func (core *Core) newProxy(c config.Proxy, reach outgoing.Options, transport http.RoundTripper) *proxy.Proxy {
	p := proxy.New(proxy.Config{
		Accounts: core.Accounts(), Integrations: core.Registry.Integrations, Grants: core.grants, Profiles: core.Registry.Profiles,
		Outgoing: reach, Transport: transport, Outages: &core.outages, Budget: core.Caches,
		Limits:     proxy.Limits{Requests: c.MaxRequests, Bytes: int64(c.MaxBytes), AnswerTimeout: c.AnswerTimeout},
		OnResponse: core.metrics.Answered, OnAreaUsed: core.Usage.Note, OnCredentialAccepted: core.Actors.NoteUse, OnUnreachable: core.noteUnreachable,
		OnUse: core.LastUse.Note, OnRateLimited: core.metrics.RateLimited, OnWaited: core.metrics.Waited,
	})
	core.forgetDeleted(p)
	return p
}
