package audit

import (
	"errors"
	"slices"
	"time"

	"github.com/klauspost/compress/zstd"
	"google.golang.org/protobuf/encoding/protowire"
)

const (
	// recordColumns is the number of columns for the fields of a record, and entryColumns that for those of an entry.
	recordColumns, entryColumns = 5, 22
	// callColumns are the last of an entry. A block lacks them unless it has the call of an agent.
	callColumns = 4
	// maxColumnBytes bounds the columns of a block before compression.
	maxColumnBytes = 8 << 20
)

// columns holds the values of some records field by field, because values of one kind compress far better together.
// One walk over the fields either writes or reads them, so that the two cannot disagree.
type columns struct {
	data    [recordColumns + entryColumns][]byte
	reading bool
	failed  bool // a column has ended early

	lacksCalls bool // see callColumns

	next     int                                  // the column of the next value
	lastText [recordColumns + entryColumns]string // saves an allocation for each repeated value
	lastAt   time.Time
	parcels  map[string]uint64 // the last number of each node
}

func newColumns() *columns {
	return &columns{lastAt: time.Unix(0, 0), parcels: map[string]uint64{}}
}

// record walks all fields but Number and Before, which follow from the record's place. The order is the stored form.
func (c *columns) record(r *Record) {
	c.next = 0
	c.time(&r.At, c.lastAt)
	c.text(&r.Node)
	c.text(&r.Boot)
	number(c, &r.Parcel.Number, c.parcels[r.Node])
	c.lastAt, c.parcels[r.Node] = r.At, r.Parcel.Number
	count := len(r.Entries)
	number(c, &count, 0)
	for i := 0; i < count && !c.failed; i++ {
		if c.reading {
			r.Entries = append(r.Entries, Entry{})
		}
		c.entry(&r.Entries[i], r.At)
	}
}

func (c *columns) entry(e *Entry, recordAt time.Time) {
	c.next = recordColumns
	c.time(&e.At, recordAt)
	for _, field := range [...]*string{
		&e.Request, &e.Tenant, &e.Account, &e.AccountName, &e.User, &e.ID, &e.Key, &e.Agent, &e.Subject, &e.From, &e.RequestID, &e.Node, &e.Narrowing,
	} {
		c.text(field)
	}
	number(c, &e.Generation, 0)
	number(c, &e.Accounts, 0)
	number(c, &e.KeyVersion, 0)
	number(c, &e.Lost, 0)
	if c.lacksCalls {
		return
	}
	c.text(&e.Tool)
	c.text(&e.Method)
	c.text(&e.Outcome)
	number(c, &e.Calls, 0)
}

// stored returns the columns that the block has.
func (c *columns) stored() [][]byte {
	if c.lacksCalls {
		return c.data[:len(c.data)-callColumns]
	}
	return c.data[:]
}

func hasCalls(r Record) bool {
	return slices.ContainsFunc(r.Entries, func(e Entry) bool { return e.Tool+e.Method+e.Outcome != "" || e.Calls != 0 })
}

// advance returns the column of the next value.
func (c *columns) advance() *[]byte {
	c.next++
	return &c.data[c.next-1]
}

// consume removes a value that was read. A negative length is the error of package protowire.
func (c *columns) consume(column *[]byte, length int) {
	c.failed = c.failed || length < 0
	*column = (*column)[max(length, 0):]
}

// number walks a number, which is stored as its difference from base.
func number[T int | int64 | uint64](c *columns, v *T, base T) {
	column := c.advance()
	if !c.reading {
		*column = protowire.AppendVarint(*column, protowire.EncodeZigZag(int64(*v-base)))
		return
	}
	difference, length := protowire.ConsumeVarint(*column)
	c.consume(column, length)
	*v = base + T(protowire.DecodeZigZag(difference))
}

func (c *columns) time(t *time.Time, base time.Time) {
	nanoseconds := t.UnixNano()
	number(c, &nanoseconds, base.UnixNano())
	if c.reading {
		*t = time.Unix(0, nanoseconds).UTC()
	}
}

func (c *columns) text(s *string) {
	last := &c.lastText[c.next]
	column := c.advance()
	if !c.reading {
		*column = protowire.AppendString(*column, *s)
		return
	}
	value, length := protowire.ConsumeBytes(*column)
	c.consume(column, length)
	if string(value) != *last {
		*last = string(value)
	}
	*s = *last
}

// appendColumns appends a Zstandard frame for each column, so that each gets a code of its own.
func appendColumns(b []byte, records []Record) ([]byte, error) {
	c := newColumns()
	c.lacksCalls = !slices.ContainsFunc(records, hasCalls)
	for i := range records {
		c.record(&records[i])
	}
	encoder, err := zstd.NewWriter(nil,
		zstd.WithEncoderConcurrency(1), zstd.WithWindowSize(pageBytes), zstd.WithLowerEncoderMem(true), zstd.WithAllLitEntropyCompression(true))
	if err != nil {
		return nil, err
	}
	for _, column := range c.stored() {
		b = encoder.EncodeAll(protowire.AppendBytes(nil, column), b)
	}
	return b, encoder.Close()
}

// readColumns returns the records that appendColumns has written.
func readColumns(compressed []byte, count uint64) ([]Record, error) {
	decoder, err := zstd.NewReader(nil, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxMemory(maxColumnBytes))
	if err != nil {
		return nil, err
	}
	defer decoder.Close()
	rest, err := decoder.DecodeAll(compressed, nil)
	if err != nil {
		return nil, err
	}
	c := newColumns()
	c.reading = true
	for i := range c.data {
		if i == len(c.data)-callColumns && len(rest) == 0 {
			c.lacksCalls = true
			break
		}
		var length int
		c.data[i], length = protowire.ConsumeBytes(rest)
		c.consume(&rest, length)
	}
	if count > uint64(len(c.data[0])) {
		return nil, errShortColumn
	}
	records := make([]Record, count)
	for i := range records {
		c.record(&records[i])
	}
	if c.failed {
		return nil, errShortColumn
	}
	return records, nil
}

var errShortColumn = errors.New("a column of the block is too short")

// throughColumns returns a record as a block would return it, with its Number and Before.
func throughColumns(r Record) Record {
	written, read := newColumns(), newColumns()
	written.record(&r)
	read.data, read.reading = written.data, true
	back := Record{Number: r.Number, Before: r.Before}
	read.record(&back)
	return back
}
