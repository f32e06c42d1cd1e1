package storage

import (
	"bytes"
	"hash/maphash"
	"slices"

	"github.com/grantd/grantd/internal/model"
)

var hashSeed = maphash.MakeSeed()

// AccountHash returns the hash by which [WriteScanner] names an account. It differs between processes.
func AccountHash(ref model.Ref) uint64 {
	var room [keyRoom]byte
	return maphash.Bytes(hashSeed, appendAccountKey(room[:0], ref))
}

// WriteScanner finds the accounts whose records a batch would write, without applying the batch. The
// zero value is ready. It is not safe for concurrent use.
type WriteScanner struct{ parts Batch }

// Scan calls fn with the [AccountHash] of each record that an encoded batch puts or deletes. It returns
// false if the batch may write other records too, because it deletes a range or cannot be read.
func (s *WriteScanner) Scan(batch []byte, fn func(hash uint64)) (complete bool) {
	b := &s.parts
	if b.decode(batch) != nil || coverAccounts(b.DeleteRanges) {
		return false
	}
	for _, key := range b.Deletes {
		if isAccount(key) {
			fn(maphash.Bytes(hashSeed, key))
		}
	}
	for _, p := range b.Puts {
		if isAccount(p.Key) {
			fn(maphash.Bytes(hashSeed, p.Key))
		}
	}
	return true
}

// coverAccounts reports whether one of the ranges can contain the record of an account.
func coverAccounts(ranges []KeyRange) bool {
	return slices.ContainsFunc(ranges, func(r KeyRange) bool {
		return bytes.Compare(r.Lo, []byte{tagAccount + 1}) < 0 && bytes.Compare(r.Hi, []byte{tagAccount}) > 0
	})
}
