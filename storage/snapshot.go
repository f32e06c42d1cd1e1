package storage

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash"
	"hash/crc32"
	"io"

	"github.com/grantd/grantd/internal/model"
)

// A snapshot is a stream: magic, then the keys of the group's state in order,
// each as
//
//	length of key, varint | length of value, varint | key | value
//
// The first key is the applied record's. The length 0 in place of a key ends
// the stream, with a CRC-32C of all bytes before it. Keys lack the tag and the
// group, so that the stream does not depend on them.
const snapshotMagic = "grantd snapshot 1\n"

// maxPairBytes is more than any key and value of a state have: an entry of the log must
// hold them.
const maxPairBytes = 64 << 20

func newSnapshotHash() hash.Hash32 { return crc32.New(crc32.MakeTable(crc32.Castagnoli)) }

// Pair is a key of a group's state, with its value.
type Pair struct {
	Key, Value []byte
	// Revision is the index of the entry that wrote the value.
	Revision uint64
}

// IsAccount reports whether the pair is the record of an account. The group must be a shard.
func (p Pair) IsAccount() bool { return isAccount(p.Key) }

// Account decodes a pair for which [Pair.IsAccount] is true.
func (p Pair) Account() (model.Account, error) {
	ref, err := parseRef(p.Key[1:])
	if err != nil {
		return model.Account{}, err
	}
	return decodeAccount(ref, p.Value)
}

// SnapshotWriter writes a snapshot that [Group.Import] and [SnapshotReader] read.
type SnapshotWriter struct {
	buf   *bufio.Writer
	sum   hash.Hash32
	out   io.Writer // both
	key   []byte    // scratch
	value []byte    // scratch
}

// NewSnapshotWriter begins a snapshot of a state up to the entry a.Index.
func NewSnapshotWriter(w io.Writer, a Applied) (*SnapshotWriter, error) {
	s := &SnapshotWriter{buf: bufio.NewWriterSize(w, 64<<10), sum: newSnapshotHash()}
	s.out = io.MultiWriter(s.buf, s.sum)
	if _, err := io.WriteString(s.out, snapshotMagic); err != nil {
		return nil, err
	}
	// The counts and the index of accounts, which the applied record names, are this replica's own.
	first, err := encodeApplied(a, derived{})
	if err != nil {
		return nil, err
	}
	return s, s.write([]byte{subApplied}, first)
}

// Add writes the next pair. Keys must come in ascending order.
func (s *SnapshotWriter) Add(p Pair) error {
	s.key = append(append(s.key[:0], subState), p.Key...)
	s.value = append(binary.BigEndian.AppendUint64(s.value[:0], p.Revision), p.Value...)
	return s.write(s.key, s.value)
}

// write writes a key with its tag, and a value with its revision.
func (s *SnapshotWriter) write(key, value []byte) error {
	head := binary.AppendUvarint(make([]byte, 0, 2*binary.MaxVarintLen32), uint64(len(key)))
	head = binary.AppendUvarint(head, uint64(len(value)))
	for _, b := range [][]byte{head, key, value} {
		if _, err := s.out.Write(b); err != nil {
			return err
		}
	}
	return nil
}

// Close completes the snapshot. Without it, no reader accepts the snapshot.
func (s *SnapshotWriter) Close() error {
	if _, err := s.out.Write([]byte{0}); err != nil {
		return err
	}
	if _, err := s.buf.Write(s.sum.Sum(nil)); err != nil {
		return err
	}
	return s.buf.Flush()
}

// SnapshotReader reads a snapshot without a store.
type SnapshotReader struct {
	in      *pairReader
	applied Applied
}

// NewSnapshotReader reads the beginning of a snapshot.
func NewSnapshotReader(r io.Reader) (*SnapshotReader, error) {
	s := &SnapshotReader{in: newPairReader(r)}
	if err := s.in.begin(); err != nil {
		return nil, err
	}
	key, value, err := s.in.next()
	if err == nil && !bytes.Equal(key, []byte{subApplied}) {
		err = fmt.Errorf("%w: it does not begin with the applied index", ErrCorrupt)
	}
	if err == nil {
		s.applied, err = decodeApplied(value)
	}
	return s, err
}

// Applied returns the last entry in the snapshot.
func (s *SnapshotReader) Applied() Applied { return s.applied }

// Next returns the next pair, which is valid until the next call. After the last one, the
// error is io.EOF if the checksum is right.
func (s *SnapshotReader) Next() (Pair, error) {
	key, stored, err := s.in.next()
	switch {
	case err != nil:
		return Pair{}, err
	case key == nil:
		return Pair{}, io.EOF
	case key[0] != subState:
		return Pair{}, fmt.Errorf("%w: a key of kind %d", ErrCorrupt, key[0])
	}
	value, rev, err := splitValue(stored)
	return Pair{Key: key[1:], Value: value, Revision: rev}, err
}

// pairReader reads the keys and values of a snapshot as they are stored.
type pairReader struct {
	in   *bufio.Reader
	sum  hash.Hash32
	pair []byte // scratch: key and value as read
}

func newPairReader(r io.Reader) *pairReader {
	return &pairReader{in: bufio.NewReaderSize(r, 64<<10), sum: newSnapshotHash()}
}

// begin reads the magic.
func (r *pairReader) begin() error {
	magic := make([]byte, len(snapshotMagic))
	if err := r.read(magic); err != nil {
		return err
	}
	if string(magic) != snapshotMagic {
		return fmt.Errorf("%w: it does not begin as a snapshot of this version does", ErrCorrupt)
	}
	return nil
}

// next returns the next pair, which is valid until the next call. At the end the key is
// nil, and the checksum was right.
func (r *pairReader) next() (key, value []byte, err error) {
	keyLen, err := r.readLen()
	if err != nil {
		return nil, nil, err
	}
	if keyLen == 0 {
		return nil, nil, r.checkSum()
	}
	valueLen, err := r.readLen()
	if err != nil {
		return nil, nil, err
	}
	n := keyLen + valueLen
	if n > maxPairBytes {
		return nil, nil, fmt.Errorf("%w: a key and value of %d bytes", ErrCorrupt, n)
	}
	// The buffer grows with the bytes that arrive: a wrong length must not cost memory.
	r.pair = r.pair[:0]
	for len(r.pair) < n {
		at := len(r.pair)
		step := min(n-at, 1<<20)
		r.pair = append(r.pair, make([]byte, step)...)
		if err := r.read(r.pair[at:]); err != nil {
			return nil, nil, err
		}
	}
	return r.pair[:keyLen], r.pair[keyLen:], nil
}

func (r *pairReader) readLen() (int, error) {
	n, err := binary.ReadUvarint(r)
	if err != nil {
		return 0, cutOff(err)
	}
	if n > maxPairBytes {
		return 0, fmt.Errorf("%w: a length of %d bytes", ErrCorrupt, n)
	}
	return int(n), nil
}

// ReadByte implements io.ByteReader for lengths. It adds the byte to the sum.
func (r *pairReader) ReadByte() (byte, error) {
	c, err := r.in.ReadByte()
	if err == nil {
		_, _ = r.sum.Write([]byte{c}) // a hash never fails
	}
	return c, err
}

func (r *pairReader) read(p []byte) error {
	if _, err := io.ReadFull(r.in, p); err != nil {
		return cutOff(err)
	}
	_, _ = r.sum.Write(p) // a hash never fails
	return nil
}

func cutOff(err error) error {
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return fmt.Errorf("%w: it ends too early", ErrCorrupt)
	}
	return err
}

func (r *pairReader) checkSum() error {
	want := r.sum.Sum(nil)
	got := make([]byte, len(want))
	if _, err := io.ReadFull(r.in, got); err != nil {
		return cutOff(err)
	}
	if !bytes.Equal(got, want) {
		return fmt.Errorf("%w: its checksum is wrong", ErrCorrupt)
	}
	return nil
}
