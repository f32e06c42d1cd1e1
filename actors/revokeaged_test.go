package actors

import (
	"context"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// AgeRevocation makes a revocation older, because days take long even in a bubble.
func (s *System) AgeRevocation(ctx context.Context, v model.Revocation, by time.Duration) error {
	sh, older := s.of(v.Account.Ref), v
	older.Since, older.At = v.Since.Add(-by), v.At.Add(-by)
	defer sh.revoker.Written(&model.Change{Revoke: []model.Revocation{older}}, nil)
	return sh.store.RescheduleRevocation(ctx, v, older)
}
