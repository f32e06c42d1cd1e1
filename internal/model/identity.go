package model

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"slices"
	"time"
)

// IDSource is where a provider names a person. A provider may use another kind of id in each place, so only ids
// of one source can show that two people differ. The numbers are stored, and a lower one takes precedence.
type IDSource uint8

// The sources.
const (
	SourceAnswer        IDSource = 10 // the entry's subject_field
	SourceObjectID      IDSource = 20 // oid of an id_token, which is the same for all clients where sub is pairwise
	SourceIDToken       IDSource = 30 // iss and sub of an id_token
	SourceAPI           IDSource = 40 // the entry's userinfo_subject_field
	SourceOpenID        IDSource = 50 // sub of an id_token or of userinfo, which OpenID Connect requires to be equal
	SourceHolder        IDSource = 55 // the holder's id in the profile; only in [Person.Former]
	SourceSubject       IDSource = 58 // [GrantIdentity.Subject]; only in [Person.Former]
	SourceAccessToken   IDSource = 60 // sub of an access token that is a JWT
	SourceIntrospection IDSource = 70 // sub of an introspection
)

// MayVary reports whether nothing obliges a provider to give a person the same id with each token.
func (s IDSource) MayVary() bool { return s >= SourceAccessToken }

// PersonID is a provider's id of a person. It stays in memory; only its hash is stored.
type PersonID struct {
	Source IDSource
	Field  string // the entry's path of the id, if the source has one
	Value  string
}

// HashedID is the stored form of a [PersonID].
type HashedID struct {
	Source IDSource
	Field  [4]byte
	Value  [12]byte // zero: the source has named one grant's person in two ways, and is ignored
}

// Usable reports whether the id can be compared.
func (h HashedID) Usable() bool { return h.Value != HashedID{}.Value }

// HashIDs returns the hashes of ids in order of precedence. They are salted with the tenant, but not with the
// integration, so that a person is recognised when an account moves.
func HashIDs(tenant string, ids []PersonID) []HashedID {
	sum := func(parts ...string) []byte {
		h := sha256.New()
		writeParts(h, parts...)
		return h.Sum(nil)
	}
	var all []HashedID
	for _, id := range ids {
		all = append(all, HashedID{id.Source, [4]byte(sum(id.Field)), [12]byte(sum("grantd person 1", tenant, id.Value))})
	}
	return MergeIDs(nil, all)
}

// maxIDs bounds the ids of a person, which grow in number when an entry's paths are edited.
const maxIDs = 10

// MergeIDs returns ids together with those of further whose sources it lacks, in order of precedence.
func MergeIDs(ids, further []HashedID) []HashedID {
	all := slices.Clone(ids)
	for _, id := range further {
		if len(all) < maxIDs && !slices.ContainsFunc(all, id.SameSource) {
			all = append(all, id)
		}
	}
	slices.SortStableFunc(all, func(a, b HashedID) int { return int(a.Source) - int(b.Source) })
	return all
}

// SameSource reports whether two ids were read in the same place.
func (h HashedID) SameSource(other HashedID) bool {
	return h.Source == other.Source && h.Field == other.Field
}

// Person is what is known of the person at the provider whose grant an account holds.
type Person struct {
	IDs []HashedID
	// Former has the ids of the person whose grant an unverified consent has replaced. That person may reconnect.
	Former []HashedID
	// Credential begins the [Imports.Hash] of the credential that all this is about. Imports, and nodes of
	// version 1.0.0, replace a credential without knowing whose the new one is.
	Credential [8]byte
	// Consented is set if IDs has the id from which the account's Subject was made.
	Consented bool
	// Confirmed is set once a second token has shown which of the IDs vary.
	Confirmed bool
	// Incomplete is set if a source could not be asked, for a reason that may pass.
	Incomplete bool
	// Unanswered is [Grant.PersonUnanswered]. Only an import has it.
	Unanswered bool
	// Earlier is set if IDs are those of the credential before, and still have to be compared with this one's.
	Earlier bool
	// Lookups counts how often grantd has looked for the person. The last time was at LookedUpAt.
	Lookups    uint8
	LookedUpAt time.Time
}

// Known reports whether there is an id by which the person can be recognised.
func (p Person) Known() bool { return slices.ContainsFunc(p.IDs, HashedID.Usable) }

// Compare compares the person with the one who has ids, by the first source that names both. by is 0 if there is none.
func (p Person) Compare(ids []HashedID) (same bool, by IDSource) {
	for _, id := range ids {
		if at := slices.IndexFunc(p.IDs, id.SameSource); at >= 0 && p.IDs[at].Usable() {
			return p.IDs[at] == id, id.Source
		}
	}
	return false, 0
}

// Identity is the stored form of a [Person]. It is replaced, and never changed in place.
type Identity []byte

// An Identity has the flags, Lookups, LookedUpAt and Credential, and then the ids.
const (
	identityHeadLen = 1 + 1 + 8 + 8
	hashedIDLen     = 1 + 4 + 12
)

// formerBit marks the source of an id in [Person.Former]. Versions 1.1.0 and 1.2.0 keep such an id, and never find
// another of its source to compare it with.
const formerBit IDSource = 0x80

// Identity returns the stored form.
func (p Person) Identity() Identity {
	var flags byte
	for bit, set := range []bool{p.Consented, p.Confirmed, p.Incomplete, p.Earlier, p.Unanswered} {
		if set {
			flags |= 1 << bit
		}
	}
	b := binary.BigEndian.AppendUint64([]byte{flags, p.Lookups}, uint64(p.LookedUpAt.Unix()))
	b = append(b, p.Credential[:]...)
	for _, id := range p.IDs {
		b = slices.Concat(b, []byte{byte(id.Source)}, id.Field[:], id.Value[:])
	}
	for _, id := range p.Former {
		b = slices.Concat(b, []byte{byte(id.Source | formerBit)}, id.Field[:], id.Value[:])
	}
	return b
}

// Person decodes the identity. One that cannot be read says nothing.
func (b Identity) Person() Person {
	if len(b) < identityHeadLen || (len(b)-identityHeadLen)%hashedIDLen != 0 {
		return Person{}
	}
	p := Person{
		Consented: b[0]&1 != 0, Confirmed: b[0]&2 != 0, Incomplete: b[0]&4 != 0, Earlier: b[0]&8 != 0, Unanswered: b[0]&16 != 0,
		Lookups: b[1], LookedUpAt: time.Unix(int64(binary.BigEndian.Uint64(b[2:])), 0).UTC(), Credential: [8]byte(b[10:]),
	}
	for stored := range slices.Chunk(b[identityHeadLen:], hashedIDLen) {
		source := IDSource(stored[0])
		id := HashedID{source &^ formerBit, [4]byte(stored[1:]), [12]byte(stored[5:])}
		if source&formerBit == 0 {
			p.IDs = append(p.IDs, id)
		} else {
			p.Former = append(p.Former, id)
		}
	}
	return p
}

// PersonOf is like [Identity.Person], but says nothing if the identity is about another credential than the one
// with importedHash. A disconnected account has no such hash, and keeps its person.
func (b Identity) PersonOf(importedHash []byte) Person {
	p := b.Person()
	if len(importedHash) > 0 && !bytes.HasPrefix(importedHash, p.Credential[:]) {
		return Person{}
	}
	if p.Earlier {
		p.IDs, p.Earlier = nil, false
	}
	return p
}

// FormerHolder returns [Person.Former], unless an import has replaced the credential of the unverified consent.
func (a *Account) FormerHolder() []HashedID {
	if !a.Credential.Authorised {
		return nil
	}
	return a.Grant.Identity.Person().Former
}

// WhatMoved is the line of a consent that has moved the account to another integration.
const WhatMoved What = "moved"

// ReasonIdentityUnknown says that the step of a line or an event was taken or left out without knowing the person.
const ReasonIdentityUnknown = "identity_unknown"
