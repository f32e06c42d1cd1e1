package storage

import (
	"errors"
	"fmt"
	"hash/maphash"
	"time"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/grantd/grantd/internal/model"
)

// AccountHead has the few fields of a record that the audit log and the day of the last use need.
type AccountHead struct {
	CreatedAt         time.Time
	DisplayName, User string
}

// AccountHead is as current as [Group.CachedAccount], but decodes no other fields, and adds nothing to the cache.
func (g *Group) AccountHead(ref model.Ref) (head AccountHead, err error) {
	key := appendAccountKey(make([]byte, 0, keyRoom), ref)
	r, hit := g.records.get(maphash.Bytes(hashSeed, key), key)
	if !hit {
		if r, err = g.loadRecord(ref); err != nil {
			return head, err
		}
	}
	if head, err = decodeHead(r.fields()); err != nil {
		return head, damaged(fmt.Sprintf("record of account %s", ref), err)
	}
	return head, nil
}

func decodeHead(record []byte) (head AccountHead, err error) {
	wellFormed := eachString(record, func(field protowire.Number, value []byte) {
		switch field {
		case fieldCreatedAt:
			var at timestamppb.Timestamp
			err = proto.Unmarshal(value, &at)
			head.CreatedAt = moment(&at)
		case fieldDisplayName:
			head.DisplayName = string(value)
		case fieldUser:
			head.User = string(value)
		}
	})
	if !wellFormed {
		return head, errors.New("a field is malformed")
	}
	return head, err
}
