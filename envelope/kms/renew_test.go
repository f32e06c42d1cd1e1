package kms

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/util/time/retry"
	"github.com/grantd/grantd/tests/support/kms"
)

func TestTheVaultTokenIsRenewedWhileVaultAllowsIt(t *testing.T) {
	for name, row := range map[string]struct {
		ttl, maxTTL time.Duration
		expires     bool
	}{
		"a periodic token":            {ttl: time.Hour, maxTTL: 1000 * time.Hour},
		"a token that never expires":  {},
		"a token with a maximum life": {ttl: time.Hour, maxTTL: 3 * time.Hour, expires: true},
		"a token without renewal":     {ttl: time.Hour, expires: true},
	} {
		t.Run(name, func(t *testing.T) {
			s := kms.StartVault(t)
			kms.Setenv(t, s.Environ())
			s.Create("a")
			synctest.Test(t, func(t *testing.T) {
				var seconds atomic.Int64 // The server cannot read the virtual clock itself.
				go func() {
					for retry.Sleep(t.Context(), time.Second) {
						seconds.Add(1)
					}
				}()
				s.LimitToken(func() time.Time { return time.Unix(seconds.Load(), 0) }, row.ttl, row.maxTTL)
				ctx, cancel := context.WithTimeout(t.Context(), 6*time.Hour)
				defer cancel()
				var failures []error
				RenewToken(ctx, s.URI("a"), func(err error) { failures = append(failures, err) })
				kek, err := OpenKEK(s.URI("a"), false)
				if err == nil {
					_, err = kek.Create(t.Context())
				}
				reported := len(failures) == 1 && strings.Contains(failures[0].Error(), "permission denied")
				if (err != nil) != row.expires || reported != row.expires || len(failures) > 1 {
					t.Errorf("a start gets %v, and the failures are %v", err, failures)
				}
			})
		})
	}
	RenewToken(t.Context(), "file://kek.json", func(err error) { t.Error(err) })
}
