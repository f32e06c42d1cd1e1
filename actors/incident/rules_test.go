package incident

import (
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/registry"
)

var start = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

// play runs a script, one word a second. "1a" is a refusal of the customer a on node 1, "1+" is a
// success there, and "edit" changes the client.
func play(script string) *registry.Integration {
	in, nodes, now := &registry.Integration{AcceptedAt: start}, map[byte]*view{'1': {}, '2': {}}, start
	for word := range strings.FieldsSeq(script) {
		now = now.Add(time.Second)
		v := nodes[word[0]]
		switch {
		case word == "edit":
			in.AcceptedAt, in.ClientEdit = time.Time{}, registry.ClientEdit{At: now, Fields: "client_id"}
		case word[1] == '+':
			v.succeed(now)
			in.AcceptedAt, in.Incident = now, afterSuccesses(in.Incident, *v, time.Time{}, now)
		default:
			v.refuse(refusal{Refusal: registry.Refusal{Customer: uint32(word[1]), At: now}, code: "invalid_grant"})
			in.Incident = shareRefusal(in, *v, "id")
		}
	}
	return in
}

func TestWhatOpensAnIncident(t *testing.T) {
	for script, second := range map[string]time.Duration{ // in which it begins; 0: there is none
		"1a": 0, "1a 1a 2a": 0, "1a 1+ 1b 1+ 1c": 0, "1a 1+ 2b": 0, "1a 2+ 2b": 0, "edit 1+ 1a": 0, "edit 2+ 1a": 0,
		"1a 1b": 1, "1a 2b": 1, "1a 1a 1b 1c": 1, "1a 1+ 1b 2c": 3, "1+ edit 1a": 3, "edit 1+ 1a 1b": 3,
		"1a 2+ 1b": 1, // The provider may refuse the address of one node.
	} {
		i := play(script).Incident
		if i.Open() != (second > 0) || i.Open() && (i.Since.Sub(start) != second*time.Second || (i.Edit.Fields != "") != strings.Contains(script, "edit")) {
			t.Errorf("%s: %+v", script, i)
		}
	}
}

func TestProbesAreSoonAndFew(t *testing.T) {
	for name, c := range map[string]struct {
		worked          time.Time
		probes          int
		atLeast, atMost time.Duration // until it closes
	}{
		"nothing works":   {probes: 80, atLeast: 24 * time.Hour, atMost: 48 * time.Hour},
		"the others work": {worked: start.Add(3 * time.Second), probes: 13, atLeast: 10 * time.Minute, atMost: 15 * time.Minute},
	} {
		i := play("1a 1b").Incident
		for now := i.WaveAt; i.Open() && now.Sub(start) < c.atMost; now = now.Add(time.Second) {
			age, pause := now.Sub(start), now.Sub(i.ProbedAt)
			if c.worked.IsZero() && (age < 2*time.Minute && pause > 25*time.Second || age < 3*time.Hour && pause > 4*time.Minute) {
				t.Fatalf("%s: after %v, the pause is %v", name, age, pause)
			}
			i = closeIfOver(probe(i, view{worked: c.worked}, now), start, now)
		}
		if i.Probes != c.probes || i.ClosedAt.Sub(start) < c.atLeast {
			t.Errorf("%s: %d probes, closed after %v", name, i.Probes, i.ClosedAt.Sub(start))
		}
	}
}

func TestANodeThatWasAwayDoesNotCloseAnIncidentAtOnce(t *testing.T) {
	i, back := play("1a 1b").Incident, start.Add(time.Hour)
	if !closeIfOver(i, back, back.Add(time.Second)).Open() || closeIfOver(i, back, back.Add(time.Minute)).Open() {
		t.Error("the node does not wait a minute for a probe")
	}
}

func TestOnlyNewsIsARecovery(t *testing.T) {
	i, now := play("1a 1b").Incident, start.Add(time.Minute)
	for _, c := range []struct {
		name    string
		refused time.Duration
		want    bool
	}{
		{"an account from before the incident", -time.Hour, false},
		{"the first account", time.Second, true},
		{"the retry that the first one has caused", 2 * time.Second, false},
		{"an account that was refused since", 4 * time.Minute, true},
	} {
		now = now.Add(time.Minute)
		if i = afterSuccesses(i, view{}, start.Add(c.refused), now); i.RecoveredAt.Equal(now) != c.want {
			t.Errorf("%s: %+v", c.name, i)
		}
	}
}
