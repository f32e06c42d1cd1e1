package storage

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/grantd/grantd/internal/model"
)

// class is what accounts are counted by. The zero class means that there is no account.
type class struct {
	integration, state string
	account, resting   bool
	unusable           string // the cause
	// adopted, handedBack and expires are [model.Count]'s AdoptedAt, HandedBackAt and CredentialExpiresAt,
	// in seconds since 1970; 0: none.
	adopted, handedBack, expires uint64
}

// tally is the number of accounts of each class, or a change of it.
type tally map[class]int

// add adds n accounts of a class, and removes classes without accounts.
func (t tally) add(c class, n int) {
	if !c.account {
		return
	}
	if t[c] += n; t[c] == 0 {
		delete(t, c)
	}
}

// counts has the number of accounts of each class in a group. Each replica derives its
// own counts from the records and writes them in the same Pebble batch. They are in no
// entry and no snapshot, so that nodes of versions without counts can be in the same
// cluster.
//
// The applied record names the counts by a random number. Versions without counts, and
// Import, write that record without the number. Then the stored counts do not belong to
// the state, and [Group.Recount] makes new ones.
type counts struct {
	mu     sync.Mutex
	loaded bool
	totals tally  // nil if not known
	from   uint64 // the last entry that a recount saw
	number uint64 // of the stored totals; 0 if they are not stored
	// running is the recount in progress, or nil.
	running *recount
}

// recount is a count of all accounts in progress, with the changes since it began.
type recount struct{ changes []changed }

type changed struct {
	index uint64
	tally tally
}

// Fields of AccountRecord that are read without decoding the whole record.
const (
	fieldKind                = 1
	fieldIntegration         = 2
	fieldState               = 4
	fieldReason              = 5
	fieldExpiresAt           = 13
	fieldRefreshExpiresAt    = 14
	fieldCreatedAt           = 17
	fieldClaim               = 20
	fieldDisplayName         = 40
	fieldAdoptedAt           = 41
	fieldHandedBackAt        = 42
	fieldCredentialExpiresAt = 44
	fieldHandoverState       = 49
	fieldHandoverSince       = 50
	fieldRestingToken        = 57
	fieldUnusableCause       = 78
)

// Times by which accounts are counted are rounded down to these numbers of seconds. Otherwise there
// could be as many counts as accounts.
const (
	perMinute = 60
	perDay    = 24 * 60 * perMinute
)

// classOf returns the class of a record. If it equals like, nothing is allocated.
func classOf(record []byte, like class) class {
	var integration, state, expires, refreshExpires, announced, restingToken []byte
	var accountKind, adoptedAt, handedBackAt, handover, since, unusable []byte
	wellFormed := eachString(record, func(field protowire.Number, value []byte) {
		switch field {
		case fieldIntegration:
			integration = value
		case fieldState:
			state = value
		case fieldExpiresAt:
			expires = value
		case fieldRefreshExpiresAt:
			refreshExpires = value
		case fieldAdoptedAt:
			adoptedAt = value
		case fieldKind:
			accountKind = value
		case fieldHandedBackAt:
			handedBackAt = value
		case fieldHandoverState:
			handover = value
		case fieldHandoverSince:
			since = value
		case fieldCredentialExpiresAt:
			announced = value
		case fieldRestingToken:
			restingToken = value
		case fieldUnusableCause:
			unusable = value
		}
	})
	if !wellFormed {
		return class{}
	}
	var ends uint64
	if bytes.Equal(announced, expires) || bytes.Equal(announced, refreshExpires) { // see decodeAccount
		ends = roundedTime(announced, perDay)
	}
	adopted, handedBack := roundedTime(adoptedAt, perMinute), uint64(0)
	if len(handover) > 0 && adoptedAt == nil && bytes.HasPrefix(accountKind, []byte(observedKind)) { // see model.Handover.DropOutdatedProgress
		switch h := (model.HandoverProgress{State: model.HandoverState(handover)}); {
		case h.State == model.HandoverAdopting:
			adopted = roundedTime(since, perMinute)
		case h.Undelivered() && bytes.Equal(since, handedBackAt):
			handedBack = roundedTime(since, perMinute)
		}
	}
	resting := restingToken != nil && bytes.Equal(restingToken, expires) && // see decodeAccount
		string(state) == string(model.StateActive) && !bytes.HasPrefix(accountKind, []byte(observedKind))
	if string(state) != string(model.StateActive) { // see decodeUsability
		unusable = nil
	}
	sameTexts := like.integration == string(integration) && like.state == string(state) && like.unusable == string(unusable)
	sameTimes := like.adopted == adopted && like.handedBack == handedBack && like.expires == ends
	if like.account && like.resting == resting && sameTexts && sameTimes {
		return like
	}
	return class{
		integration: string(integration), state: string(state), account: true, resting: resting, unusable: string(unusable),
		adopted: adopted, handedBack: handedBack, expires: ends,
	}
}

// roundedTime returns the seconds of a google.protobuf.Timestamp after 1970, rounded down.
func roundedTime(timestamp []byte, unit uint64) uint64 {
	number, kind, n := protowire.ConsumeTag(timestamp)
	if n < 0 || number != 1 || kind != protowire.VarintType {
		return 0
	}
	seconds, n := protowire.ConsumeVarint(timestamp[n:])
	if n < 0 || int64(seconds) < 0 {
		return 0
	}
	return seconds - seconds%unit
}

// countTime is the time of rounded seconds.
func countTime(seconds uint64) time.Time {
	if seconds == 0 {
		return time.Time{}
	}
	return time.Unix(int64(seconds), 0).UTC()
}

// isAccount reports whether a key of the state is that of an account record. The meta
// group has other keys with the same first byte.
func isAccount(key []byte) bool {
	return len(key) > 0 && key[0] == tagAccount && bytes.IndexByte(key, separator) > 0
}

// Counts returns how many accounts the group has of each kind, see [model.Count], in
// order. It reads no account. If known is false, the accounts are being counted for the
// first time.
func (g *Group) Counts() (all []model.Count, known bool, err error) {
	c := &g.counts
	if err := c.load(g); err != nil {
		return nil, false, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for of, n := range c.totals {
		all = append(all, model.Count{
			Integration: of.integration, State: model.State(of.state), Accounts: n, Resting: of.resting, Unusable: model.UnusableCause(of.unusable),
			AdoptedAt: countTime(of.adopted), HandedBackAt: countTime(of.handedBack), CredentialExpiresAt: countTime(of.expires),
		})
	}
	slices.SortFunc(all, func(a, b model.Count) int {
		return cmp.Or(strings.Compare(a.Integration, b.Integration), cmp.Compare(a.State, b.State), a.AdoptedAt.Compare(b.AdoptedAt), a.HandedBackAt.Compare(b.HandedBackAt), a.CredentialExpiresAt.Compare(b.CredentialExpiresAt),
			cmp.Compare(protowire.EncodeBool(a.Resting), protowire.EncodeBool(b.Resting)), cmp.Compare(a.Unusable, b.Unusable))
	})
	return all, c.totals != nil, nil
}

// rulesOut reports whether the counts are known, and show that no account has a state and belongs to an
// integration or to a tenant's own integration of that name. An empty argument stands for any.
func (c *counts) rulesOut(state model.State, integration string) bool {
	if state == "" && integration == "" {
		return false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for of := range c.totals {
		if (state == "" || of.state == string(state)) && (integration == "" || model.SelectsIntegration(integration, of.integration)) {
			return false
		}
	}
	return c.totals != nil
}

// Recount counts the accounts of the group if their number is not known: after a
// version without counts wrote the state, or after a crash during an import. It reads
// all accounts while the group is in use, and stops early when stop is closed.
func (g *Group) Recount(stop <-chan struct{}) error {
	c := &g.counts
	if err := c.load(g); err != nil {
		return err
	}
	r := c.begin()
	if r == nil {
		return nil
	}
	totals, from, err := g.countAll(stop)
	if err != nil {
		err = fmt.Errorf("count the accounts of group %d: %w", g.id, err)
	}
	c.end(r, totals, from)
	return err
}

// begin starts to record changes. It returns nil if there is nothing to count.
func (c *counts) begin() *recount {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.totals != nil || c.running != nil {
		return nil
	}
	c.running = new(recount)
	return c.running
}

// end takes over the totals of a recount that saw the state at the entry from. totals
// is nil if the recount was stopped.
func (c *counts) end(r *recount, totals tally, from uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.running != r {
		return // the state was replaced
	}
	c.running = nil
	if totals == nil {
		return
	}
	for _, ch := range r.changes {
		if ch.index > from {
			totals.addAll(ch.tally)
		}
	}
	c.totals, c.from, c.number = totals, from, 0
}

func (t tally) addAll(changes tally) {
	for of, n := range changes {
		t.add(of, n)
	}
}

// countAll counts the accounts at one moment, and returns the last entry that was
// applied then. totals is nil if stop was closed.
func (g *Group) countAll(stop <-chan struct{}) (totals tally, from uint64, err error) {
	it, err := g.stateIter(appliedKey(g.id), appendStateKey(nil, g.id, []byte{tagAccount + 1}))
	if err != nil {
		return nil, 0, err
	}
	defer func() { err = errors.Join(err, it.Close()) }()
	if !it.First() {
		return tally{}, 0, it.Error()
	}
	a, err := decodeApplied(it.Value())
	if err != nil {
		return nil, 0, err
	}
	totals = tally{}
	var last class
	for ok := it.SeekGE(appendStateKey(nil, g.id, []byte{tagAccount})); ok; ok = it.Next() {
		select {
		case <-stop:
			return nil, 0, nil
		default:
		}
		if _, err := visit(it, func(key, value []byte, _ uint64) (bool, error) {
			if isAccount(key) {
				last = classOf(value, last)
				totals.add(last, 1)
			}
			return true, nil
		}); err != nil {
			return nil, 0, err
		}
	}
	return totals, a.Index, it.Error()
}

// load reads the counts from disk, once. A group without accounts needs none.
func (c *counts) load(g *Group) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.loaded {
		return nil
	}
	totals, number, err := g.readCounts()
	if err == nil && totals == nil {
		var none bool
		if none, err = g.hasNoAccount(); none {
			totals = tally{}
		}
	}
	if err != nil {
		return fmt.Errorf("counts of group %d: %w", g.id, err)
	}
	c.loaded, c.totals, c.number = true, totals, number
	return nil
}

// readCounts returns the stored counts and their number, or nil if none belong to the
// state.
func (g *Group) readCounts() (totals tally, number uint64, err error) {
	applied, _, err := g.appliedRecord()
	named := applied.GetCounts()
	if err != nil || named == 0 {
		return nil, 0, err
	}
	it, err := g.db.pdb.NewIter(&pebble.IterOptions{LowerBound: countKey(g.id, class{}), UpperBound: countEnd(g.id)})
	if err != nil {
		return nil, 0, err
	}
	defer func() { err = errors.Join(err, it.Close()) }()
	for ok := it.First(); ok; ok = it.Next() {
		of, err := parseCountKey(it.Key())
		n, size := binary.Uvarint(it.Value())
		switch {
		case err != nil:
			return nil, 0, err
		case size <= 0:
			return nil, 0, damaged("count of accounts", fmt.Errorf("%d bytes are no number", len(it.Value())))
		case !of.account && n == named: // the first key
			totals = tally{}
		case totals == nil:
			return nil, 0, nil
		}
		totals.add(of, int(n))
	}
	if totals == nil {
		return nil, 0, it.Error()
	}
	return totals, named, it.Error()
}

func (g *Group) hasNoAccount() (bool, error) {
	none := true
	err := g.Scan([]byte{tagAccount}, []byte{tagAccount + 1}, func(key, _ []byte, _ uint64) (bool, error) {
		none = !isAccount(key)
		return none, nil
	})
	return none, err
}

// write adds the changed counts to a batch and returns their number, or 0 if there are
// no stored counts.
func (c *counts) write(b *pebble.Batch, group uint16, changes tally) (number uint64, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.totals == nil {
		return 0, nil
	}
	put := func(of class) {
		if n := c.totals[of] + changes[of]; n > 0 {
			err = errors.Join(err, b.Set(countKey(group, of), binary.AppendUvarint(nil, uint64(n)), nil))
		} else {
			err = errors.Join(err, b.Delete(countKey(group, of), nil))
		}
	}
	if number = c.number; number == 0 {
		number, err = beginCounts(b, group)
		for of := range c.totals {
			put(of)
		}
	}
	for of := range changes {
		put(of)
	}
	return number, err
}

// beginCounts deletes the stored counts and draws a number for new ones.
func beginCounts(b *pebble.Batch, group uint16) (number uint64, err error) {
	var random [8]byte
	_, _ = rand.Read(random[:]) // never fails
	number = max(binary.BigEndian.Uint64(random[:]), 1)
	return number, errors.Join(
		b.DeleteRange(countKey(group, class{}), countEnd(group), nil),
		b.Set(countKey(group, class{}), binary.AppendUvarint(nil, number), nil),
	)
}

// wrote is called after the batch of write was committed.
func (c *counts) wrote(index uint64, changes tally, number uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case c.totals != nil && index > c.from:
		c.totals.addAll(changes)
		c.number = number
	case c.running != nil && len(changes) > 0:
		c.running.changes = append(c.running.changes, changed{index, changes})
	}
}

// replace is called when the whole state was replaced. totals is nil if its accounts
// were not counted.
func (c *counts) replace(totals tally) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.loaded, c.totals, c.from, c.number, c.running = true, totals, 0, 0, nil
}
