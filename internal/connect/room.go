package connect

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/model"
)

const (
	// countAge is how long a count of the links is used.
	countAge = 10 * time.Second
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
// gets at most half of the places. The limits can be exceeded a little, by links that other
// nodes make within countAge and by those made during a count.
func (c *Connect) checkRoom(r *record) error {
	value, err := json.Marshal(r)
	if err != nil {
		return err
	}
	if len(value) > maxRecord {
		return invalid(fmt.Sprintf("the link takes %d bytes, at most %d are allowed; ask for fewer scopes", len(value), maxRecord))
	}
	if err := c.count(); err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	needs, own, free := places(len(value)), c.countedEach[r.Tenant], c.maxLinks-c.counted
	reason := fmt.Sprintf("there are %d links, the most that are allowed", c.maxLinks)
	switch {
	case needs > free:
	case own+needs > free:
		reason = fmt.Sprintf("this tenant has as many links as one tenant may, %d", own)
	default:
		c.counted += needs
		c.countedEach[r.Tenant] += needs
		return nil
	}
	return &model.Unavailable{Err: model.ErrOverloaded, Reason: reason + "; they go an hour after their ttl is over", RetryAfter: time.Minute}
}

// checkApprovalRoom refuses an approval link beyond the limits, which are as exact as those of links.
func (c *Connect) checkApprovalRoom(tenant string) error {
	if err := c.count(); err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	all := 0
	for _, n := range c.approvals {
		all += n
	}
	switch {
	case all >= maxApprovals:
		return fmt.Errorf("there are %d approval links, the most that are allowed", maxApprovals)
	case c.approvals[tenant] >= maxApprovalsOfTenant:
		return fmt.Errorf("the tenant has %d approval links, the most that are allowed", maxApprovalsOfTenant)
	}
	c.approvals[tenant]++
	return nil
}

// count counts the links if the last count is too old. Concurrent callers use the last
// count.
func (c *Connect) count() error {
	c.mu.Lock()
	due := time.Since(c.countedAt) > countAge
	if due {
		c.countedAt = time.Now()
	}
	c.mu.Unlock()
	if !due {
		return nil
	}
	all, each := 0, make(map[string]int)
	approvals := make(map[string]int)
	err := c.kv.Scan(prefix, func(key string, value []byte, _ uint64) error {
		if strings.HasPrefix(key, intake.LockPrefix) {
			return nil
		}
		var r struct {
			Tenant string `json:"tenant"`
		}
		_ = json.Unmarshal(value, &r) // a record that cannot be read takes a place until it is swept
		all += places(len(value))
		each[r.Tenant] += places(len(value))
		if bytes.Contains(value, []byte(`"approval":{`)) { // in either stored form; a text has its quotes escaped
			approvals[r.Tenant]++
		}
		return nil
	})
	c.mu.Lock()
	defer c.mu.Unlock()
	if err != nil {
		c.countedAt = time.Time{}
		return err
	}
	c.counted, c.countedEach = all, each
	c.approvals = approvals
	return nil
}
