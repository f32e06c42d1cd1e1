package nodetest

import (
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire"
)

// Events returns all events so far that match a filter, as the HTTP API of a node lists them.
func (c *Cluster) Events(at string, filter client.EventFilter) (all []wire.Event) {
	c.T.Helper()
	filter.After = client.EventsFromStart
	for {
		list, err := c.API(at, AdminKey).Events(c.T.Context(), filter, time.Second, 100)
		c.Must(err)
		if len(list.Events) == 0 {
			return all
		}
		all = append(all, list.Events...)
		filter.After = list.Next
	}
}

// EventsOfType returns all events so far of one type, as n1 lists them.
func (c *Cluster) EventsOfType(kind model.EventType) []wire.Event {
	c.T.Helper()
	return c.Events("n1", client.EventFilter{Types: []string{string(kind)}})
}
