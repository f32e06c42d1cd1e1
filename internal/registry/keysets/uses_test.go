package keysets_test

import (
	"encoding/base64"
	"maps"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/registry/keysets"
	"github.com/grantd/grantd/internal/registry/registrytest"
)

func TestUsesFollowTheRecords(t *testing.T) {
	sealed := func(key byte) string { return string([]byte{1, 0, 0, 0, key}) + strings.Repeat("x", 28) }
	inJSON := func(key byte) string { return `"` + base64.StdEncoding.EncodeToString([]byte(sealed(key))) + `"` }
	kv := &registrytest.KV{}
	uses := keysets.NewUses(kv)
	for _, step := range []struct {
		name   string
		record string // empty: it is deleted
		want   map[uint32]int
	}{
		{"link/a", `{"tokens": [` + inJSON(1) + `, ` + inJSON(1) + `]}`, map[uint32]int{1: 2}},
		{"of-a-newer-version", sealed(1), map[uint32]int{1: 3}},
		{"link/other", `{"tokens": ` + inJSON(3) + `}`, map[uint32]int{1: 3}},
		{"link/a", `{"tokens": ` + inJSON(2) + `}`, map[uint32]int{1: 1, 2: 1}},
		{"link/a", `{}`, map[uint32]int{1: 1}},
		{"of-a-newer-version", "", nil},
	} {
		_, rev, _ := kv.Get(step.name)
		var err error
		if step.record == "" {
			err = kv.Delete(t.Context(), step.name, rev)
		} else {
			_, err = kv.Put(t.Context(), step.name, rev, []byte(step.record))
		}
		if err != nil {
			t.Fatal(err)
		}
		got := make(map[uint32]int)
		err = uses.Each([]uint32{1, 2}, func(key uint32) error {
			got[key]++
			return nil
		})
		if err != nil || !maps.Equal(got, step.want) {
			t.Errorf("after %s became %q: %v, %v; want %v", step.name, step.record, got, err, step.want)
		}
	}
}
