package nodetest

import (
	"time"

	"github.com/grantd/grantd/envelope/rotation"
)

// SealedValues returns how many values the keys of a tenant have sealed, by their state. Missing: the
// tenant has no such key.
func (c *Cluster) SealedValues(at, tenant string) (values map[rotation.State]int) {
	c.T.Helper()
	c.Await(time.Minute, "the values to be counted", func() bool {
		keys, _, _, err := c.Core(at).Rotation.Status(Within(c.T, 10*time.Second), tenant, "", 100)
		values = make(map[rotation.State]int)
		for _, k := range keys {
			values[k.State] += k.Values
		}
		return err == nil
	})
	return values
}

// AwaitOldKeysDestroyed returns when a tenant has no old key any more.
func (c *Cluster) AwaitOldKeysDestroyed(most time.Duration, at, tenant string) {
	c.T.Helper()
	for begin := time.Now(); ; time.Sleep(10 * time.Second) {
		values := c.SealedValues(at, tenant)
		if _, old := values[rotation.Old]; !old {
			return
		}
		if time.Since(begin) > most {
			c.T.Fatalf("after %v, %s has old keys: %v", most, tenant, values)
		}
	}
}
