package storage

import (
	"errors"

	"github.com/golang/snappy"
)

const (
	// sampleEvery is after how many bytes of audit records their compression is measured again.
	sampleEvery = 1 << 20
	// auditKeyBytes is about what a record takes in the tables besides its value.
	auditKeyBytes = 16
)

// AuditBytes returns about how many bytes the records of the audit log from one number up to another take in the
// store's files. Pebble cannot say that, because its files of values mix all kinds of records. So AuditBytes adds up
// the lengths, which needs only the keys, and compresses a few blocks of records as Pebble would.
func (g *Group) AuditBytes(from, end uint64) (uint64, error) {
	it, err := g.iter(appendNumber(auditKey, from), appendNumber(auditKey, end))
	if err != nil {
		return 0, err
	}
	var size compressedSize
	var keys uint64
	for ok := it.First(); ok; ok = it.Next() {
		if size.needsSample() {
			value, err := it.ValueAndErr()
			if err != nil {
				return 0, errors.Join(g.db.failer.read(err), it.Close())
			}
			size.sample = append(size.sample, value...)
		}
		value := it.LazyValue()
		size.add(value.Len())
		keys++
	}
	size.endRun()
	return size.total + keys*auditKeyBytes, it.Close()
}

// compressedSize estimates the size of values after compression. It divides them into runs, and takes the first
// block of each run as its sample.
type compressedSize struct {
	sample []byte
	run    int // the bytes of the present run, with its sample
	total  uint64
}

func (c *compressedSize) needsSample() bool { return len(c.sample) < blockBytes }

func (c *compressedSize) add(length int) {
	c.run += length
	if c.run >= sampleEvery {
		c.endRun()
	}
}

func (c *compressedSize) endRun() {
	if len(c.sample) > 0 {
		c.total += uint64(c.run) * uint64(len(snappy.Encode(nil, c.sample))) / uint64(len(c.sample))
	}
	c.sample, c.run = c.sample[:0], 0
}
