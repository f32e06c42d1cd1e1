package model

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"hash"
	"unsafe"
)

// Subject is a person as an authorization server names them: the issuer and the user id
// (iss and sub in OpenID Connect Core section 2).
type Subject struct{ Issuer, User string }

// IsZero reports whether the subject is empty.
func (s Subject) IsZero() bool { return s.User == "" }

// Hash returns the stored form of the subject: SHA-256, salted with the tenant and the
// integration. Within these, the same person has the same hash, so that another person
// and a second account on one grant are noticed. Hashes of different tenants or
// integrations cannot be compared. The hash of an empty subject is nil. User ids can be
// short: the hash does not protect them from an attacker who tries all ids.
func (s Subject) Hash(tenant, integration string) []byte {
	if s.IsZero() {
		return nil
	}
	h := sha256.New()
	writeParts(h, "grantd subject 1", tenant, integration, s.Issuer, s.User)
	return h.Sum(nil)
}

// GrantID identifies the grant that the person gave an OAuth client. Many providers
// keep one grant for both, however often the person authorises, and a revocation revokes
// it for all accounts. The id is the same for all accounts that hold the grant, also in
// several tenants and integrations. It is keyed (HMAC-SHA-256), so that it reveals
// nothing without the cluster's key. server distinguishes authorization servers that
// have the same issuer. The id of an empty subject is nil.
func (s Subject) GrantID(key Secret, server, clientID string) []byte {
	if s.IsZero() {
		return nil
	}
	h := hmac.New(sha256.New, []byte(key.Reveal()))
	writeParts(h, "grantd grant 1", server, clientID, s.Issuer, s.User)
	return h.Sum(nil)
}

// WiderGrantID identifies all grants of the person that are revoked together, at a provider where a
// revocation covers those of several clients. clients is what the ids of these clients have in
// common. Key and server are those of [Subject.GrantID].
func (s Subject) WiderGrantID(key Secret, server, clients string) []byte {
	if s.IsZero() || clients == "" {
		return nil
	}
	h := hmac.New(sha256.New, []byte(key.Reveal()))
	writeParts(h, "grantd grants of clients 1", server, clients, s.Issuer, s.User)
	return h.Sum(nil)
}

// shortestRandomToken is the length in bytes from which two equal tokens are taken to be the same.
const shortestRandomToken = 8

// TokenID identifies an imported refresh token, so that it is noticed in another
// account: a server that rotates such tokens revokes the grant when two accounts use one.
// The id is the same for all accounts and tenants. It is keyed (HMAC-SHA-256), so that
// it reveals nothing without the cluster's key. It is nil for tokens that are too short
// to be random, because two accounts could have the same.
func TokenID(key Secret, provider string, token Secret) []byte {
	if len(token.Reveal()) < shortestRandomToken {
		return nil
	}
	h := hmac.New(sha256.New, []byte(key.Reveal()))
	writeParts(h, "grantd refresh token 1", provider, token.Reveal())
	return h.Sum(nil)
}

// HashOf returns a short hash of a token, salted with the account's name. The account
// uses it to recognise a refresh token that is imported again. It is half of a SHA-256,
// because it is part of every write of the account. Tokens are random and too long to
// be guessed.
func (r Ref) HashOf(token Secret) []byte {
	h := sha256.New()
	writeParts(h, "grantd token 1", r.Tenant, r.ID, token.Reveal())
	return h.Sum(nil)[:sha256.Size/2]
}

// writeParts writes texts so that different lists never give the same bytes.
func writeParts(h hash.Hash, parts ...string) {
	length := make([]byte, 8)
	for _, part := range parts {
		binary.BigEndian.PutUint64(length, uint64(len(part)))
		h.Write(length)
		h.Write(unsafe.Slice(unsafe.StringData(part), len(part))) // Write only reads it, so a long token needs no copy.
	}
}
