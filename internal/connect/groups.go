package connect

import (
	"encoding/json"
	"strings"

	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/index"
)

// The groups in the index of links. Each link is also in the groups of its tenant and its user, and one that holds a
// grant is in the groups of [intake.Waiting.Groups].
const (
	groupHolding   = "holding"   // links that hold a grant
	groupApprovals = "approvals" // links with an approval link
	groupDevices   = "devices"   // device authorizations that wait for their person
	groupSummaries = "summaries" // summaries of links that are gone
)

// ofTenant names the part of one of those groups that belongs to a tenant.
func ofTenant(group, tenant string) string { return group + " of " + tenant }

func groupOfAccount(ref model.Ref) string { return "account " + ref.String() }

func groupOfLogins(user string) string { return "logins " + user }

// entryOf indexes a link. Its weight is the number of places that it takes.
func entryOf(name string, value []byte) index.Entry {
	if strings.HasPrefix(prefix+name, intake.LockPrefix) {
		return index.Entry{}
	}
	e := index.Entry{Weight: places(len(value))}
	var r record
	if json.Unmarshal(value, &r) != nil {
		return e // It takes its places until it is swept.
	}
	owners := []string{index.Tenant(r.Tenant), index.User(r.Tenant, r.User)}
	if r.Summary != nil { // It has limits of its own, and takes no place.
		return index.Entry{Groups: append(owners, groupSummaries, ofTenant(groupSummaries, r.Tenant))}
	}
	e.Groups = append(owners, groupOfAccount(r.ref()))
	if r.holdsGrant() {
		e.Groups = append(append(e.Groups, groupHolding, ofTenant(groupHolding, r.Tenant)), r.waiting(name).Groups()...)
	}
	if r.Approval != nil {
		e.Groups = append(e.Groups, groupApprovals, ofTenant(groupApprovals, r.Tenant))
	}
	if r.isWaitingDevice() {
		e.Groups = append(e.Groups, groupDevices, ofTenant(groupDevices, r.Tenant))
	}
	if r.LoginUser != "" {
		e.Groups = append(e.Groups, groupOfLogins(r.LoginUser))
	}
	return e
}

// count returns how many links a group has, and how many of them belong to a tenant.
func (c *Connect) count(group, tenant string) (all, own int, err error) {
	ofAll, err := c.links.Index.Size(group)
	if err != nil {
		return 0, 0, err
	}
	ofOne, err := c.links.Index.Size(ofTenant(group, tenant))
	return ofAll.Records, ofOne.Records, err
}
