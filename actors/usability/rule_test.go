package usability

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

var (
	noon  = time.Date(2027, 1, 5, 12, 0, 0, 0, time.UTC)
	graph = model.ResourceToken{Resource: "urn:graph", IsDefault: true}
	files = model.ResourceToken{Resource: "urn:files"}
)

// scene is an account with a clock, to which the rule is applied as the actor does.
type scene struct {
	model.Account
	t      *testing.T
	now    time.Time
	events []Result
}

func newScene(t *testing.T) *scene {
	return &scene{Account: model.Account{Kind: model.KindOAuth2, State: model.StateActive}, t: t, now: noon}
}

func (s *scene) commit(reconnected bool) {
	if result := Apply(&s.Account, reconnected, s.now); result.Event != "" {
		s.events = append(s.events, result)
	}
}

// pass lets time pass, with the review that a held mark asks for.
func (s *scene) pass(d time.Duration) {
	end := s.now.Add(d)
	if held := s.Usability.Clone().HeldUntil; !held.IsZero() && !held.After(end) {
		s.now = held
		s.commit(false)
	}
	s.now = end
}

func (s *scene) call(seen model.Calls) {
	s.Calls = s.Calls.Clone()
	s.Calls.Merge(seen)
	s.commit(false)
}

func (s *scene) fail(status int, fault model.Fault, calls int, gap time.Duration) {
	for range calls {
		s.pass(gap)
		f := model.CallFailure{Status: status, Fault: fault, Count: 1, FirstAt: s.now, LastAt: s.now}
		s.call(model.Calls{Failures: []model.CallFailure{f}, InARow: 1, Since: s.now})
	}
}

func (s *scene) succeed() {
	s.pass(time.Second)
	s.call(model.Calls{SucceededAt: s.now})
}

func (s *scene) refuse(token model.ResourceToken) {
	NoteRefusal(&s.Account, token, "a second factor is needed", s.now)
	s.commit(false)
}

func (s *scene) issue(token model.ResourceToken) {
	NoteIssued(&s.Account, token)
	s.commit(false)
}

func (s *scene) removeOrganisation(removed bool) {
	s.Description.HasRemoved = removed
	s.commit(false)
}

func (s *scene) want(cause model.UnusableCause, remedy model.Remedy, events int) {
	s.t.Helper()
	if got := s.Unusable(); got.Cause != cause || got.Remedy != remedy || len(s.events) != events {
		s.t.Errorf("the mark is %+v after the events %+v, want %q and %q after %d", got, s.events, cause, remedy, events)
	}
}

func TestWhenFailedCallsAreACause(t *testing.T) {
	for name, tc := range map[string]struct {
		fault model.Fault
		calls int
		gap   time.Duration
		want  model.Remedy
	}{
		"mistakes of the caller for days": {model.FaultNone, 100, time.Hour, ""},
		"a burst of denials":              {model.FaultAccess, 299, time.Second, ""},
		"few denials, far apart":          {model.FaultAccess, 4, time.Hour, ""},
		"denials for five minutes":        {model.FaultAccess, 6, time.Minute, model.RemedyCheckProvider},
		"refusals for five minutes":       {model.FaultCredential, 6, time.Minute, model.RemedyReconnect},
		"a short outage":                  {model.FaultServer, 60, time.Minute, ""},
		"an outage of an hour":            {model.FaultServer, 61, time.Minute, model.RemedyCheckProvider},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScene(t)
			s.fail(403, tc.fault, tc.calls, tc.gap)
			if tc.want == "" {
				s.want("", "", 0)
				return
			}
			s.want(model.UnusableCallsFailing, tc.want, 1)
			s.fail(404, model.FaultNone, 10, time.Minute)
			s.want(model.UnusableCallsFailing, tc.want, 1)
			s.succeed()
			s.want("", "", 2)
		})
	}
}

func TestSuccessesBetweenFailuresAreNoCause(t *testing.T) {
	s := newScene(t)
	for range 20 {
		s.fail(403, model.FaultAccess, 10, 20*time.Second)
		s.succeed()
	}
	s.want("", "", 0)
}

func TestRefusalIsACauseOnceAnotherTokenIsIssued(t *testing.T) {
	s := newScene(t)
	s.refuse(model.ResourceToken{})
	s.refuse(graph)
	NoteFailure(&s.Account)
	s.issue(files)
	s.want("", "", 0)
	if s.Usability != nil {
		t.Errorf("the record keeps %+v", s.Usability)
	}

	s.refuse(graph)
	s.want("", "", 0)
	s.issue(files)
	NoteFailure(&s.Account)
	s.refuse(graph)
	s.want(model.UnusableTokenRefused, model.RemedyReconnect, 1)
	if e := s.events[0]; e.Mark.Resource != graph.Resource || e.ProviderMessage == "" {
		t.Errorf("the event is %+v", e)
	}
	s.issue(graph)
	s.want("", "", 2)
}

func TestHowAPeriodEnds(t *testing.T) {
	for name, tc := range map[string]struct {
		change      func(*scene)
		reconnected bool
		events      int
	}{
		"a reconnect":  {func(*scene) {}, true, 2},
		"needs_reauth": {func(s *scene) { s.State = model.StateNeedsReauth }, false, 1},
		"a disconnect": {func(s *scene) { s.State = model.StateDisconnected }, false, 1},
		"an earlier version gets the default token": {func(s *scene) { s.Credential.LastRefreshAt = s.now.Add(time.Second) }, false, 2},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScene(t)
			s.refuse(graph)
			s.issue(files)
			tc.change(s)
			s.commit(tc.reconnected)
			s.State = model.StateActive
			s.commit(false)
			s.want("", "", tc.events)
		})
	}
}

func TestChangeOfTheCauseContinuesThePeriod(t *testing.T) {
	s := newScene(t)
	s.fail(403, model.FaultAccess, 6, time.Minute)
	since := s.Unusable().Since
	s.removeOrganisation(true)
	s.want(model.UnusableOrganisationRemoved, model.RemedyReconnect, 1)
	s.removeOrganisation(false)
	s.want(model.UnusableCallsFailing, model.RemedyCheckProvider, 1)
	if got := s.Unusable().Since; !got.Equal(since) {
		t.Errorf("the period began at %v, and now at %v", since, got)
	}
}

func TestMachineAccountIsNotToldToReconnect(t *testing.T) {
	s := newScene(t)
	s.Kind = model.KindClientCredentials
	s.refuse(files)
	s.issue(graph)
	s.want(model.UnusableTokenRefused, model.RemedyCheckProvider, 1)
}

func TestFlappingIsBoundedAndEndsWithTheTruth(t *testing.T) {
	for seed := range uint64(50) {
		s, draw := newScene(t), rand.New(rand.NewPCG(seed, 0))
		refused := false
		for range 500 {
			s.pass(time.Duration(draw.IntN(120)) * time.Second)
			switch draw.IntN(3) {
			case 0:
				s.removeOrganisation(draw.IntN(4) == 0)
			case 1:
				s.refuse(files)
				s.issue(graph)
				refused = true
			default:
				s.issue(files)
				refused = false
			}
			if (refused || s.Description.HasRemoved) && !s.Unusable().IsSet() {
				t.Fatalf("seed %d: the account is unusable in silence", seed)
			}
		}
		s.pass(recoveryInterval)
		for i, e := range s.events {
			if (e.Event == model.EventUnusable) != (i%2 == 0) {
				t.Fatalf("seed %d: event %d is %s", seed, i, e.Event)
			}
		}
		if isUnusable := refused || s.Description.HasRemoved; isUnusable != (len(s.events)%2 == 1) {
			t.Errorf("seed %d: unusable is %t after %d events", seed, isUnusable, len(s.events))
		}
		if most := recoveryBurst + int(s.now.Sub(noon)/recoveryInterval); len(s.events)/2 > most {
			t.Errorf("seed %d: %d periods, want at most %d", seed, len(s.events)/2, most)
		}
	}
}

func TestReconnectIsNotHeld(t *testing.T) {
	s := newScene(t)
	for range recoveryBurst + 1 {
		s.removeOrganisation(true)
		s.removeOrganisation(false)
	}
	s.want(model.UnusableOrganisationRemoved, model.RemedyReconnect, 2*recoveryBurst+1)
	s.commit(true)
	s.want("", "", 2*recoveryBurst+2)
}

func TestDeniedCallsWithoutAnOrganisationNeedALink(t *testing.T) {
	for fault, want := range map[model.Fault]model.Remedy{model.FaultAccess: model.RemedyReconnect, model.FaultServer: model.RemedyCheckProvider} {
		s := newScene(t)
		s.fail(403, fault, minFailedCalls, time.Hour)
		AdviseChoice(&s.Account, &s.events[0])
		s.fail(403, fault, 1, time.Hour)
		if len(s.events) != 1 || s.events[0].Mark.Remedy != want || s.Usability.Mark.Remedy != want {
			t.Errorf("fault %d: the events are %+v, and the mark is %+v", fault, s.events, s.Usability.Mark)
		}
	}
}
