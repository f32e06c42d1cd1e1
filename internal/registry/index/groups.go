package index

import (
	"hash/maphash"
	"iter"
	"slices"

	"github.com/grantd/grantd/internal/util/scancount"
)

// Entry says how one record is indexed. The zero Entry leaves it out, and takes no memory.
type Entry struct {
	// Groups are the names of the groups to which the record belongs.
	Groups []string
	// Weight is what the record adds to the size of each of them.
	Weight int
}

// Tenant names the group of a tenant's records.
func Tenant(id string) string { return "tenant " + id }

// User names the group of the records of a tenant's user or, if user is empty, is [Tenant].
func User(tenant, user string) string {
	if user == "" {
		return Tenant(tenant)
	}
	return "user " + tenant + "/" + user
}

// Size is the size of a group.
type Size struct{ Records, Weight int }

// Groups sorts the names of records into groups. The zero value is empty. It is not safe for concurrent use.
//
// It keeps only a 64-bit hash of a group's name, with a random seed. If two hashes were ever equal, both groups would
// have the records of both. So a group never lacks a record, and callers check those that they get.
type Groups struct {
	members map[string]member
	groups  map[uint64]group
	weight  int
}

type member struct {
	groups []uint64
	weight int
}

type group struct {
	names  []string // in order
	weight int
}

var seed = maphash.MakeSeed()

func hashOf(group string) uint64 { return maphash.String(seed, group) }

// Set replaces the entry of a record.
func (g *Groups) Set(name string, e Entry) {
	next := member{groups: make([]uint64, len(e.Groups)), weight: e.Weight}
	for i, group := range e.Groups {
		next.groups[i] = hashOf(group)
	}
	slices.Sort(next.groups)
	next.groups = slices.Compact(next.groups)

	old := g.members[name]
	if old.weight == next.weight && slices.Equal(old.groups, next.groups) {
		return
	}
	g.remove(name, old)
	if len(next.groups) > 0 || next.weight != 0 {
		g.add(name, next)
	}
}

func (g *Groups) remove(name string, m member) {
	for _, hash := range m.groups {
		in := g.groups[hash]
		at, _ := slices.BinarySearch(in.names, name)
		in.names = slices.Delete(in.names, at, at+1)
		in.weight -= m.weight
		g.groups[hash] = in
		if len(in.names) == 0 {
			delete(g.groups, hash)
		}
	}
	g.weight -= m.weight
	delete(g.members, name)
}

func (g *Groups) add(name string, m member) {
	if g.members == nil {
		g.members = make(map[string]member)
		g.groups = make(map[uint64]group)
	}
	for _, hash := range m.groups {
		in := g.groups[hash]
		at, _ := slices.BinarySearch(in.names, name)
		in.names = slices.Insert(in.names, at, name)
		in.weight += m.weight
		g.groups[hash] = in
	}
	g.weight += m.weight
	g.members[name] = m
}

// Size returns the size of a group.
func (g *Groups) Size(group string) Size {
	in := g.groups[hashOf(group)]
	return Size{Records: len(in.names), Weight: in.weight}
}

// Weight returns the weight of all records.
func (g *Groups) Weight() int { return g.weight }

// pageSize is how many names a reader copies while it holds a lock.
const pageSize = 32

// Page returns the next few names of a group that follow after, in order. Use it with [Names].
func (g *Groups) Page(group, after string) []string {
	names := g.groups[hashOf(group)].names
	at, found := slices.BinarySearch(names, after)
	if found {
		at++
	}
	page := slices.Clone(names[at:min(len(names), at+pageSize)])
	scancount.Add(len(page))
	return page
}

// Names returns the names that follow after. page must return the result of [Groups.Page], and can take a lock for
// that. So the groups may change during the loop, and a name that stays in the group comes exactly once.
func Names(after string, page func(after string) []string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for last := after; ; {
			names := page(last)
			for _, last = range names {
				if !yield(last) {
					return
				}
			}
			if len(names) < pageSize {
				return
			}
		}
	}
}
