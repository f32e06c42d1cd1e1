package storage

import "fmt"

// Batch is an entry of a group's log. If every check holds, all the other parts are
// applied; otherwise none is. The proposer decides what a batch does. Applying it only
// compares and writes.
//
// Checks, kept fields and Appends read the state before the entry. If several parts write
// the same key, the last one counts, in this order: DeleteRanges, Deletes, Puts,
// Appends, and within these as listed.
type Batch struct {
	Checks       []Check
	DeleteRanges []KeyRange
	Deletes      [][]byte
	Puts         []Put
	Appends      []Append
}

// Check holds if the entry with index Revision was the last to write the key. Revision
// 0 means that the key does not exist.
type Check struct {
	Key      []byte
	Revision uint64
}

// KeyRange has all keys from Lo, included, to Hi, excluded.
type KeyRange struct{ Lo, Hi []byte }

// Put sets a key. If KeepAbove is not 0, the old and the new value are protobuf
// messages, and the old one's fields with numbers above KeepAbove are kept. KeepAbove
// is the highest field number that the proposer knows, so that it does not lose what a
// newer version wrote. The fields in Keep are kept too, which makes the put a patch.
type Put struct {
	Key, Value []byte
	KeepAbove  uint32
	Keep       FieldSet
}

// Append adds a value to a numbered list. The value's key is Prefix and the next number
// of the list, from 1, in 8 bytes, big endian. The key Prefix itself holds the bounds
// of the list. The newest Keep values stay; 0 keeps all.
type Append struct {
	Prefix, Value []byte
	Keep          uint64
}

// MaxBatchBytes bounds an encoded batch. Everything that carries one (log,
// network, snapshot) may rely on it.
const MaxBatchBytes = 32 << 20

// Encode returns the bytes to propose: a Batch message of storage.proto. The
// error is ErrBadBatch for one that exceeds MaxBatchBytes.
func (b Batch) Encode() ([]byte, error) {
	n := b.size()
	if err := checkLength(n); err != nil {
		return nil, err
	}
	return b.append(make([]byte, 0, n)), nil
}

func checkLength(n int) error {
	if n > MaxBatchBytes {
		return fmt.Errorf("%w: %d bytes, at most %d are allowed", ErrBadBatch, n, MaxBatchBytes)
	}
	return nil
}

// DecodeBatch reads what Encode wrote. It returns ErrBadBatch for what is no
// batch, and ErrNewerFormat for a batch with parts that this version does not
// know. The keys and values lie in data.
func DecodeBatch(data []byte) (Batch, error) {
	var b Batch
	err := b.decode(data)
	return b, err
}
