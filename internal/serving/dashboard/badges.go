package dashboard

import (
	"maps"
	"sync"
	"time"
)

// badgeLifetime is how long the numbers in a person's menu are reused. They come from the status, which reads the
// integrations, keys and webhooks of all tenants, and so costs too much for every page.
const badgeLifetime = 30 * time.Second

// badgeCache has the numbers that each session's menu has shown last. Its zero value is empty.
type badgeCache struct {
	mu        sync.Mutex
	bySession map[string]badges
}

type badges struct {
	byPath    map[string]int // never changed
	countedAt time.Time
}

func (b badges) isFresh() bool { return time.Since(b.countedAt) < badgeLifetime }

func (c *badgeCache) get(session string) (byPath map[string]int, found bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	b := c.bySession[session]
	return b.byPath, b.isFresh()
}

// put also removes what has expired, which bounds the cache by the sessions in use.
func (c *badgeCache) put(session string, byPath map[string]int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.bySession == nil {
		c.bySession = map[string]badges{}
	}
	maps.DeleteFunc(c.bySession, func(_ string, b badges) bool { return !b.isFresh() })
	c.bySession[session] = badges{byPath, time.Now()}
}

func (c *badgeCache) forget(session string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.bySession, session)
}
