package actors_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

func TestSearchesWaitForOtherLongReadsAndLookupsDoNot(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		ref := r.accounts("demo", 1, time.Hour)[0]
		r.system.Pacer().Do(t.Context(), func() { // another long read has the turn
			for _, tc := range []struct {
				q     model.Query
				waits bool
			}{
				{model.Query{Tenant: ref.Tenant, Integration: "demo", Limit: 9}, false},
				{model.Query{Find: ref.ID, Limit: 9}, true},
				{model.Query{After: model.Ref{Tenant: "0"}, Limit: 9}, true},
			} {
				begun := time.Now()
				page, err := r.system.Accounts(t.Context(), tc.q)
				if err != nil || len(page.Accounts) != 1 || time.Now().After(begun) != tc.waits {
					t.Errorf("%+v: %d accounts after %v, %v", tc.q, len(page.Accounts), time.Since(begun), err)
				}
			}
		})
		gone, cancel := context.WithCancel(t.Context())
		cancel()
		if _, err := r.system.Accounts(gone, model.Query{Find: ref.ID, Limit: 9}); !errors.Is(err, context.Canceled) {
			t.Errorf("a search whose caller has gone: %v", err)
		}
	})
}
