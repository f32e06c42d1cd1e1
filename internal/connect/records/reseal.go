package records

import (
	"context"
	"errors"
	"slices"

	"golang.org/x/time/rate"

	"github.com/grantd/grantd/internal/model"
)

// Sealer seals the secrets in a record.
type Sealer interface {
	Seal(ctx context.Context, label model.Label, s model.Secret) (model.Sealed, error)
	Open(ctx context.Context, label model.Label, sealed model.Sealed) (model.Secret, error)
	// Reseal returns a secret as the tenant's present key seals it: the value itself, if that key has sealed it.
	Reseal(ctx context.Context, label model.Label, sealed model.Sealed) (model.Sealed, error)
}

// Secret is a field of a record that holds a sealed value, or is empty.
type Secret struct {
	Label  model.Label
	Sealed *model.Sealed
}

// Resealing is a rotation of keys.
type Resealing struct {
	Sealer Sealer
	// Present has the id of the present key of each tenant whose secrets are to be sealed again.
	Present map[string]uint32
	// Pace limits how many records are written in a second.
	Pace *rate.Limiter
}

func (job *Resealing) isOutdated(s Secret) bool {
	present, isWanted := job.Present[s.Label.Tenant]
	key, _ := s.Sealed.Key()
	return len(*s.Sealed) > 0 && isWanted && key != present
}

// Reseal seals the secrets of all records with the present keys. left is how many records could not be written now.
func (t *Table[R]) Reseal(ctx context.Context, job Resealing, secrets func(r *R, name string) []Secret) (left int, err error) {
	var outdated []string
	err = t.Each(func(name string, r *R) error {
		if slices.ContainsFunc(secrets(r, name), job.isOutdated) {
			outdated = append(outdated, name)
		}
		return ctx.Err()
	})
	for _, name := range outdated {
		if err := job.Pace.Wait(ctx); err != nil {
			return left, err
		}
		_, _, err := t.Change(ctx, name, func(r *R) (write bool, _ []model.Event, err error) {
			for _, s := range secrets(r, name) {
				if err == nil && len(*s.Sealed) > 0 {
					*s.Sealed, err = job.Sealer.Reseal(ctx, s.Label, *s.Sealed)
				}
			}
			return true, nil, err
		})
		if err != nil && !errors.Is(err, t.NotFound) {
			left++
		}
	}
	return left, err
}
