package storage

import (
	"bytes"

	"google.golang.org/protobuf/encoding/protowire"
)

// A put of a record can keep fields of the record that it replaces: those that only a newer version knows, and
// those that have not changed. A put that leaves out unchanged fields is a patch.

// FieldSet is a set of protobuf field numbers from 1 to 64. The lowest bit stands for 1.
type FieldSet uint64

// fieldSetOf returns the set of one field. It is empty for a number above 64.
func fieldSetOf(number protowire.Number) FieldSet { return 1 << uint(number-1) }

// keepsFields reports whether the put depends on the old value.
func (p *Put) keepsFields() bool { return p.KeepAbove != 0 || p.Keep != 0 }

// over returns the value that the put makes of an old one. It stops at the first field that it cannot read.
func (p *Put) over(old []byte) []byte {
	value := p.Value
	if p.Keep != 0 { // A record rarely grows by much, because new tokens replace old ones.
		value = append(make([]byte, 0, max(len(value), len(old))+recordRoom), value...)
	}
	for number, field, rest := nextField(old); field != nil; number, field, rest = nextField(rest) {
		if p.KeepAbove != 0 && uint32(number) > p.KeepAbove || p.Keep&fieldSetOf(number) != 0 {
			value = append(value, field...)
		}
	}
	return value
}

// appendChanged appends the fields of after that differ from those of before, and returns the set of the others. Both
// messages must have their fields in the order of their numbers.
func (m *message) appendChanged(before, after []byte) (unchanged FieldSet) {
	oldNumber, old, before := nextField(before)
	for number, field, rest := nextField(after); field != nil; number, field, rest = nextField(rest) {
		for old != nil && oldNumber < number {
			oldNumber, old, before = nextField(before)
		}
		if one := fieldSetOf(number); one != 0 && bytes.Equal(field, old) {
			unchanged |= one
		} else {
			*m = append(*m, field...)
		}
	}
	return unchanged
}

// nextField cuts the first field off a message, with its tag, and with all elements that follow if it is repeated.
// field is nil at the end of the message, and if it cannot be read.
func nextField(m []byte) (number protowire.Number, field, rest []byte) {
	number, _, end := protowire.ConsumeField(m)
	if end < 0 {
		return 0, nil, nil
	}
	for {
		next, kind, tag := protowire.ConsumeTag(m[end:])
		if tag < 0 || next != number {
			break
		}
		n := protowire.ConsumeFieldValue(next, kind, m[end+tag:])
		if n < 0 {
			break
		}
		end += tag + n
	}
	return number, m[:end], m[end:]
}

// hasClaim reports whether the record of an account has a claim.
func hasClaim(record []byte) bool {
	for number := range byteFields(record) {
		if number == fieldClaim {
			return true
		}
	}
	return false
}
