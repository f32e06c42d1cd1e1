// Package listing merges the account lists of all shards into one, in order of tenant
// and id.
//
// The pages of a list show every account once that exists during the whole time. A page
// reads a bounded number of records, however few match, and uses a bounded amount of
// memory, however large they are. Cursors reveal no account.
package listing

import (
	"container/heap"
	"context"
	"errors"
	"math"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/grantd/grantd/internal/model"
)

const (
	// lookAtMost bounds how many records one merged page reads, unless the first pages of the
	// shards have more. scanAtMost bounds one page of one shard.
	lookAtMost = 20_000
	scanAtMost = 1000
	// maxPageBytes bounds the approximate size of one merged page: accounts can be
	// large, must not fill a node's memory, and a service gets the page in one message.
	// maxShardBytes bounds one page of one shard. A merge holds one such page for each
	// shard.
	maxPageBytes  = 2 << 20
	maxShardBytes = 128 << 10
	// leastBatch is the smallest number of accounts that a shard is asked for.
	leastBatch = 16
	// usualBatch is enough for a page of 1,000 accounts from 32 shards.
	usualBatch = 64
	// atOnce is how many shards are asked at the same time.
	atOnce = 8
)

// Source returns a page of one shard's accounts for a query; see [Scan]. It may
// leave the query's Allow to [Merge].
type Source func(ctx context.Context, q model.Query) (model.Page, error)

// Reader calls fn for the accounts of the query's Tenant (empty: all) that come after its After, in order,
// until fn returns false. It may leave out accounts that the query does not select. If skip is not nil, it may
// also leave out those for whose outline skip returns true. An outline has the fields that [matchesOutline] reads.
type Reader func(q model.Query, skip func(outline *model.Account) bool, fn func(model.Account) bool) error

// Scan returns a page of one shard.
func Scan(q model.Query, read Reader) (model.Page, error) {
	var page model.Page
	var last model.Ref
	q.WithOwn = true // other nodes do not send this field, and Merge applies it
	looked := 0
	size := 0
	more := false
	full := func() bool { return looked == scanAtMost || len(page.Accounts) == q.Limit || size > maxShardBytes }
	var skip func(*model.Account) bool
	if q.State != "" || q.Integration+q.Reason+q.Search+q.Find != "" {
		skip = func(outline *model.Account) bool {
			if full() || matchesOutline(&q, outline) {
				return false
			}
			looked, last = looked+1, outline.Ref
			return true
		}
	}
	err := read(q, skip, func(a model.Account) bool {
		if more = full(); more {
			return false
		}
		looked, last = looked+1, a.Ref
		if view := (model.AccountView{Account: a}); matches(&q, &view) {
			if len(page.Accounts) == 2 { // Lookups find one or two. Accounts are large, so a longer list grows only once.
				page.Accounts = slices.Grow(page.Accounts, min(max(q.Limit-2, 0), usualBatch))
			}
			page.Accounts = append(page.Accounts, view)
			size += weight(&a)
		}
		return true
	})
	if err != nil {
		return model.Page{}, err
	}
	if more {
		page.Next = last
	}
	return page, nil
}

// weight returns about how many bytes an account takes in memory and in a message.
func weight(a *model.Account) int {
	const fixed = 256 // names, states and times
	n := fixed + len(a.DisplayName) + len(a.User) + len(a.Description.Profile)
	for _, all := range [][]string{a.Scopes.Granted, a.Scopes.Requested} {
		for _, s := range all {
			n += len(s)
		}
	}
	for _, all := range []map[string]string{a.Variables, a.Facts, a.Labels} {
		for name, s := range all {
			n += len(name) + len(s)
		}
	}
	return n
}

// matches reports whether an account belongs into a list. [Merge] asks again after the shards,
// because a node of the previous release may not know all filters.
func matches(q *model.Query, a *model.AccountView) bool {
	if !matchesOutline(q, &a.Account) {
		return false
	}
	matchesObserved := !q.Observed || a.Handover.Observed
	matchesExpiring := !q.Expiring || !a.Credential.AnnouncedExpiry.IsZero()
	matchesUnusable := !q.Unusable || a.Unusable().IsSet()
	selected := matchesObserved && matchesExpiring && matchesUnusable && q.Match.Accepts(&a.Account)
	return selected && (q.Allow == nil || q.Allow(*a))
}

// matchesOutline applies the filters that need only an account's Ref, Integration, State, Reason, DisplayName,
// User, Variables, Facts, Labels and the keys of its profile.
func matchesOutline(q *model.Query, a *model.Account) bool {
	matchesState := q.State == "" || a.State == q.State
	matchesReason := q.Reason == "" || a.Reason == q.Reason
	if !matchesState || !hasIntegration(q, a) || !matchesReason {
		return false
	}
	matchesSearch := q.Search == "" || isCalled(a, q.Search)
	return matchesSearch && (q.Find == "" || knownBy(a, q.Find) || slices.ContainsFunc(q.FindKeys, a.CurrentDescription().HasKey))
}

func hasIntegration(q *model.Query, a *model.Account) bool {
	matchesExactly := q.Integration == "" || a.Integration == q.Integration
	return matchesExactly || q.WithOwn && model.SelectsIntegration(q.Integration, a.Integration)
}

// isCalled reports whether an account's name or display name contains the text.
func isCalled(a *model.Account, text string) bool {
	return Contains(a.Ref.String(), text) || Contains(a.DisplayName, text)
}

// knownBy reports whether a name of an account contains the text, or its user, or one of its facts, variables or labels.
// If the text has several words, each of them may be in another.
func knownBy(a *model.Account, text string) bool {
	if knownAs(a, text) {
		return true
	}
	if !strings.ContainsFunc(text, unicode.IsSpace) {
		return false
	}
	words := strings.Fields(text)
	return len(words) > 1 && !slices.ContainsFunc(words, func(word string) bool { return !knownAs(a, word) })
}

func knownAs(a *model.Account, text string) bool {
	if isCalled(a, text) || Contains(a.User, text) {
		return true
	}
	for _, known := range []map[string]string{a.Facts, a.Variables, a.Labels} {
		for _, value := range known {
			if Contains(value, text) {
				return true
			}
		}
	}
	return false
}

// Merge returns a page over all sources. If one of them fails, Merge fails, because the
// list would be incomplete.
func Merge(ctx context.Context, q model.Query, sources []Source) (model.Page, error) {
	m, err := begin(ctx, q, sources)
	if err != nil {
		return model.Page{}, err
	}
	q.Match.GrantID = nil // each shard has checked it, and accounts from other nodes come without it
	heap.Init(&m)
	var page model.Page
	looked, found := 0, 0
	for _, f := range m {
		looked, found = looked+f.looked(), found+len(f.buf)
	}
	page.Accounts = slices.Grow(page.Accounts, min(found, max(q.Limit, 0)))
	for size := 0; len(m) > 0; {
		if len(page.Accounts) == q.Limit || size > maxPageBytes {
			return page, nil
		}
		f := m[0]
		page.Next = f.at() // up to here the page has the accounts of all shards
		if len(f.buf) == 0 {
			if looked >= lookAtMost {
				return page, nil
			}
			if err := f.fill(ctx); err != nil {
				return model.Page{}, err
			}
			looked += f.looked()
		} else {
			if matches(&q, &f.buf[0]) {
				page.Accounts = append(page.Accounts, f.buf[0])
				size += weight(&f.buf[0].Account)
			}
			f.buf = f.buf[1:]
		}
		if f.over() {
			heap.Pop(&m)
		} else {
			heap.Fix(&m, 0)
		}
	}
	page.Next = model.Ref{}
	return page, nil
}

// begin reads the first page of each source, a few at the same time.
func begin(ctx context.Context, q model.Query, sources []Source) (merge, error) {
	feeds := make([]*feed, len(sources))
	errs := make([]error, len(sources))
	places := make(chan struct{}, atOnce)
	var wg sync.WaitGroup
	for i, source := range sources {
		f := &feed{source: source, q: q, next: q.After}
		f.q.Limit = batchOf(q.Limit, len(sources))
		feeds[i] = f
		places <- struct{}{}
		wg.Go(func() {
			errs[i] = f.fill(ctx)
			<-places
		})
	}
	wg.Wait()
	var m merge
	for _, f := range feeds {
		if !f.over() {
			m = append(m, f)
		}
	}
	return m, errors.Join(errs...)
}

// batchOf returns how many accounts each source is asked for. Accounts are spread by a hash, so the mean plus
// two standard deviations nearly always suffices. What the page does not need has been decoded in vain.
func batchOf(limit, sources int) int {
	mean := float64(limit) / float64(sources)
	return min(max(int(mean+2*math.Sqrt(mean)), leastBatch), max(limit, 1))
}

// feed reads one source, a page at a time.
type feed struct {
	source Source
	q      model.Query
	buf    []model.AccountView
	next   model.Ref // where the source continues
	ended  bool      // the source has nothing after buf
}

func (f *feed) fill(ctx context.Context) error {
	f.q.After = f.next
	page, err := f.source(ctx, f.q)
	if err != nil {
		return err
	}
	f.buf = page.Accounts
	f.next = page.Next
	f.ended = page.Next == model.Ref{}
	if !f.ended && !Before(f.q.After, f.next) {
		return errors.New("a shard's list does not advance")
	}
	return nil
}

// looked returns how many records the last fill is known to have read. A page that is neither full nor the last
// has ended at the bound of its scan.
func (f *feed) looked() int {
	size := 0
	for i := range f.buf {
		size += weight(&f.buf[i].Account)
	}
	if f.ended || len(f.buf) == f.q.Limit || size > maxShardBytes {
		return len(f.buf)
	}
	return scanAtMost
}

func (f *feed) over() bool { return f.ended && len(f.buf) == 0 }

// at returns the feed's place in the order: its next account, or the place where it
// must read on.
func (f *feed) at() model.Ref {
	if len(f.buf) > 0 {
		return f.buf[0].Ref
	}
	return f.next
}

// Before reports whether a comes before b in lists.
func Before(a, b model.Ref) bool {
	return a.Tenant < b.Tenant || a.Tenant == b.Tenant && a.ID < b.ID
}

// merge is a heap of feeds, ordered by their places.
type merge []*feed

// Len implements heap.Interface.
func (m merge) Len() int { return len(m) }

// Less implements heap.Interface.
func (m merge) Less(i, j int) bool { return Before(m[i].at(), m[j].at()) }

// Swap implements heap.Interface.
func (m merge) Swap(i, j int) { m[i], m[j] = m[j], m[i] }

// Push implements heap.Interface; a merge never grows.
func (m *merge) Push(any) {}

// Pop implements heap.Interface.
func (m *merge) Pop() any {
	last := len(*m) - 1
	f := (*m)[last]
	*m = (*m)[:last]
	return f
}
