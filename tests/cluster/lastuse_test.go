package cluster

import "fmt"

// awaitLastUse waits until each running node shows a last use for all of the used accounts, and none for the unused one.
func (c *cluster) awaitLastUse(used []account, unused account) {
	c.t.Helper()
	for _, n := range c.running() {
		for _, a := range append([]account{unused}, used...) {
			c.eventually(n.Name+" shows whether "+a.name+" was used", func() error {
				seen, err := n.api().Account(c.t.Context(), a.name)
				if err == nil && (seen.Use == nil || (seen.Use.LastDay == "") != (a == unused)) {
					return fmt.Errorf("its use is %+v", seen.Use)
				}
				return err
			})
		}
	}
}
