package storage

import (
	"slices"
	"sync/atomic"

	"google.golang.org/protobuf/encoding/protowire"

	"github.com/grantd/grantd/internal/model"
)

// cachedRecord is what reads need of a stored record, in one allocation. It is never changed.
type cachedRecord struct {
	// data has the account's key, then an AccountRecord without the tokens, and then the sealed access token.
	data              []byte
	fieldsAt, tokenAt int32
}

// Fields of AccountRecord.
const (
	fieldAccessToken  = 10
	fieldRefreshToken = 11
)

// newCachedRecord copies from a stored record. It keeps what it cannot parse, so that decoding reports the damage.
func newCachedRecord(key, stored []byte) cachedRecord {
	fields := make([]byte, 0, recordRoom)
	var accessToken []byte
	for len(stored) > 0 {
		number, kind, length := protowire.ConsumeField(stored)
		if length < 0 {
			fields = append(fields, stored...)
			break
		}
		field := stored[:length]
		stored = stored[length:]
		isToken := number == fieldAccessToken || number == fieldRefreshToken
		if !isToken || kind != protowire.BytesType {
			fields = append(fields, field...)
			continue
		}
		token, _ := protowire.ConsumeBytes(field[protowire.SizeTag(number):])
		if number == fieldAccessToken {
			accessToken = token
		} else if len(token) > 0 {
			fields = appendBytes(fields, number, []byte(model.OmittedSecret))
		}
	}
	return cachedRecord{data: slices.Concat(key, fields, accessToken), fieldsAt: int32(len(key)), tokenAt: int32(len(key) + len(fields))}
}

func (r cachedRecord) key() []byte { return r.data[:r.fieldsAt] }

func (r cachedRecord) fields() []byte { return r.data[r.fieldsAt:r.tokenAt] }

// decode does not copy the access token.
func (r cachedRecord) decode() (*decodedRecord, error) {
	ref, err := parseRef(r.key()[1:])
	if err != nil {
		return nil, err
	}
	d := &decodedRecord{from: &r.data[0]}
	err = decodeAccountInto(&d.account, ref, r.fields())
	d.account.Credential.AccessToken = sealed(slices.Clip(r.data[r.tokenAt:]))
	return d, err
}

// decodedRecord counts only for the very cachedRecord that it was decoded from, so it cannot become outdated.
type decodedRecord struct {
	account model.Account
	from    *byte
}

// lastDecoded has the records that were decoded last, because one request often reads its account several times.
// Accounts share its slots.
type lastDecoded [4096]atomic.Pointer[decodedRecord]

// maxDecodedBytes is the length of the longest record in [lastDecoded].
const maxDecodedBytes = 8 << 10

func (l *lastDecoded) slot(hash uint64) *atomic.Pointer[decodedRecord] {
	return &l[hash%uint64(len(l))]
}

func (l *lastDecoded) clear() {
	for i := range l {
		l[i].Store(nil)
	}
}
