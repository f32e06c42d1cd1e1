package actors

import (
	"bytes"

	"github.com/grantd/grantd/internal/integration"
	"github.com/grantd/grantd/internal/model"
)

// Package revocation still asks for candidates by these ids.
const (
	unidentifiedGrant = "the unidentified grants of the integration "
	anyGrant          = "the grants of all active accounts of the integration "
)

func (r revokerAccounts) UnidentifiedGrants(in *integration.Integration) [][]byte {
	return r.idsForClient(unidentifiedGrant, in)
}

func (r revokerAccounts) AllGrants(in *integration.Integration) [][]byte {
	return r.idsForClient(anyGrant, in)
}

func (r revokerAccounts) idsForClient(prefix string, in *integration.Integration) (ids [][]byte) {
	if r.shard.sys.describe == nil {
		return nil
	}
	for _, id := range r.shard.sys.integrationsReachedBy(in) {
		ids = append(ids, []byte(prefix+id))
	}
	return ids
}

func translateIDs(q *model.GrantQuery) {
	if id, ok := bytes.CutPrefix(q.ID, []byte(unidentifiedGrant)); ok {
		q.Candidates = model.Candidates{Integration: string(id), Unidentified: true, LookUp: true}
	}
	if id, ok := bytes.CutPrefix(q.ID, []byte(anyGrant)); ok {
		q.Candidates = model.Candidates{Integration: string(id)}
	}
}
