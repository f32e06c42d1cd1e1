package connect

import (
	"encoding/json"
	"fmt"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/index"
)

const (
	// maxRecord is the largest size of a new link, in bytes.
	maxRecord = 64 << 10
	// placeSize is the size of one place of [MaxLinks], in bytes. Few links need more than
	// one. There is a limit because every node keeps all links.
	placeSize = 4 << 10
	// A link with an approval link is kept for weeks. These limits keep such links from taking the places of others.
	maxApprovals         = 20_000
	maxApprovalsOfTenant = 1000
)

// places returns how many places a stored link takes.
func places(size int) int { return 1 + size/placeSize }

// checkRoom refuses a link that is too large, or for which there is no place. A single tenant
// gets at most half of the places. Concurrent requests can exceed the limits by a few.
func (c *Connect) checkRoom(r *record) error {
	value, err := json.Marshal(r)
	if err != nil {
		return err
	}
	if len(value) > maxRecord {
		return invalid(fmt.Sprintf("the link takes %d bytes, at most %d are allowed; ask for fewer scopes", len(value), maxRecord))
	}
	taken, err := c.links.Index.Weight()
	if err != nil {
		return err
	}
	ofTenant, err := c.links.Index.Size(index.Tenant(r.Tenant))
	if err != nil {
		return err
	}
	needs, own, free := places(len(value)), ofTenant.Weight, c.maxLinks-taken
	reason := fmt.Sprintf("there are %d links, the most that are allowed", c.maxLinks)
	switch {
	case needs > free:
	case own+needs > free:
		reason = fmt.Sprintf("this tenant has as many links as one tenant may, %d", own)
	default:
		return nil
	}
	return &model.Unavailable{Err: model.ErrOverloaded, Reason: reason + "; a link is removed an hour after it expires", RetryAfter: time.Minute}
}

// checkApprovalRoom refuses an approval link beyond the limits, which are as exact as those of links.
func (c *Connect) checkApprovalRoom(tenant string) error {
	all, own, err := c.count(groupApprovals, tenant)
	switch {
	case err != nil:
		return err
	case all >= maxApprovals:
		return fmt.Errorf("there are %d approval links, the most that are allowed", maxApprovals)
	case own >= maxApprovalsOfTenant:
		return fmt.Errorf("the tenant has %d approval links, the most that are allowed", maxApprovalsOfTenant)
	}
	return nil
}
