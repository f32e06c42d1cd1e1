package connect

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

func TestLinksAreLimitedInNumber(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		r.maxLinks = 8
		create := func(tenant string) error {
			_, err := r.Create(t.Context(), NewLink{Ref: model.Ref{Tenant: tenant, ID: "crm"}, Integration: "demo"})
			return err
		}
		// The first tenant gets half of the places, the next one half of the rest.
		for _, tenant := range []struct {
			name string
			most int
		}{{"greedy", 4}, {"acme", 2}, {"late", 1}, {"later", 1}, {"latest", 0}} {
			for range tenant.most {
				if err := create(tenant.name); err != nil {
					t.Errorf("%s: %v", tenant.name, err)
				}
			}
			if err := create(tenant.name); !errors.Is(err, model.ErrOverloaded) {
				t.Errorf("%s, one too many: %v", tenant.name, err)
			}
		}
		if _, err := r.links.RemoveExpired(t.Context(), time.Now().Add(48*time.Hour)); err != nil {
			t.Fatal(err)
		}
		r.link(NewLink{})
	})
}

// wide returns scopes of about n bytes.
func wide(n int) (all []string) {
	for i := range n / 1000 {
		all = append(all, fmt.Sprintf("%d%s", i, strings.Repeat("x", 996)))
	}
	return all
}

func TestLinksAreLimitedInBytes(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		if _, err := r.Create(t.Context(), NewLink{Ref: crm, Integration: "demo", Scopes: wide(70_000)}); !errors.Is(err, model.ErrInvalid) {
			t.Errorf("a link of 70 kB: %v", err)
		}
		r.maxLinks = 40
		r.link(NewLink{Scopes: wide(60_000)})
		if _, err := r.Create(t.Context(), NewLink{Ref: crm, Integration: "demo", Scopes: wide(60_000)}); !errors.Is(err, model.ErrOverloaded) {
			t.Errorf("another one of 60 kB, where there is room for 160: %v", err)
		}
		time.Sleep(time.Minute) // they are counted again
		if _, err := r.Create(t.Context(), NewLink{Ref: crm, Integration: "demo", Scopes: wide(60_000)}); !errors.Is(err, model.ErrOverloaded) {
			t.Errorf("and once they were counted: %v", err)
		}
		r.link(NewLink{})
	})
}
