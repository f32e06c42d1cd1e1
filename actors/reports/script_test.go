package reports_test

import (
	"errors"
	"testing"
	"time"

	"github.com/grantd/grantd/actors/policy"
	"github.com/grantd/grantd/actors/reports"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/tests/support/script"
)

// TestScripts plays scenarios that begin with "token". Each step is a report:
//
//	GENERATION [after=DURATION] => the pause that follows it, or for how long it is held back
func TestScripts(t *testing.T) {
	usual := policy.Policy{}.WithDefaults()
	script.Run(t, "token", func(*script.Step) script.Player {
		var streak reports.Streak
		return func(s *script.Step) string {
			generation := s.Number(s.Word())
			s.Wait(s.Duration(s.Option("after", "0")))
			now := time.Now()
			if now.Before(streak.Next) {
				why, _ := errors.AsType[*model.Unavailable](streak.HeldBack(now))
				return string(why.Cause) + " for " + script.Short(why.RetryAfter)
			}
			streak = streak.Extend(generation, now, &usual)
			if streak.Generation != generation {
				s.Errorf("the streak is at generation %d", streak.Generation)
			}
			return "pause " + script.Short(streak.Next.Sub(now))
		}
	})
}
