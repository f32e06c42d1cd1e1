package intake

import (
	"testing"
	"time"

	"github.com/grantd/grantd/actors/schedule"
	"github.com/grantd/grantd/internal/model"
)

func TestOnlyTheScheduleOfAnEarlierReleaseShowsARefreshToken(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		report       model.RemoteRefreshToken
		afterExpiry  time.Duration // of the entry in the schedule
		isShortLived bool
	}{
		"a refresh at the expiry":   {model.RefreshTokenHeld, 0, false},
		"a check":                   {model.RefreshTokenAsRecorded, -time.Hour, true},
		"1.2.0: a refresh":          {model.RefreshTokenUnreported, -time.Minute, false},
		"1.2.0: an overdue refresh": {model.RefreshTokenUnreported, time.Hour, false},
		"1.2.0: the expiry":         {model.RefreshTokenUnreported, 0, true},
		"1.2.0: the warning":        {model.RefreshTokenUnreported, -schedule.ExpiryWarningLead, true},
	} {
		a := activeAccount(ownRef)
		a.RemoteRefreshToken = c.report
		a.Credential.ExpiresAt = time.Now()
		a.Schedule.NextRefreshAt = a.Credential.ExpiresAt.Add(c.afterExpiry)
		if got := isShortLived(a); got != c.isShortLived {
			t.Errorf("%s: short-lived: %t", name, got)
		}
	}
}
