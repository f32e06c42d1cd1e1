package actors

import (
	"encoding/json"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/internal/model"
)

// entries is a journal that is only read.
type entries struct {
	Journal
	all map[string][]byte
}

func (e entries) Each(fn func(attempt string, value []byte) (more bool, err error)) error {
	for _, attempt := range slices.Sorted(maps.Keys(e.all)) {
		if more, err := fn(attempt, e.all[attempt]); !more || err != nil {
			return err
		}
	}
	return nil
}

// Answers that nobody takes must not hold up the others, however many there are.
func TestEachLookAtTheJournalGoesOnAfterTheOneBefore(t *testing.T) {
	journal := entries{all: make(map[string][]byte)}
	for range 3 * offerBatch / 2 {
		ans := protocol.Answer{Attempt: protocol.NewAttempt(time.Now()), Generation: 2, Ref: model.Ref{Tenant: "acme", ID: "crm"}}
		entry, err := json.Marshal(ans)
		if err != nil {
			t.Fatal(err)
		}
		journal.all[ans.Attempt] = entry
	}
	sh := &shard{}
	sh.term.Store(1)
	o := newOfferSender(&System{journal: newHeldAnswers(journal), shards: []*shard{sh}, shardOf: func(model.Ref) int { return 0 }})
	seen := make(map[string]bool)
	for range 2 {
		byShard, more := o.collect()
		if !more {
			t.Error("there are more than one look takes, and it does not say so")
		}
		for _, attempt := range byShard[0] {
			seen[attempt] = true
		}
	}
	if len(seen) != len(journal.all) {
		t.Errorf("two looks saw %d of %d answers", len(seen), len(journal.all))
	}
}
