package sim

import (
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"
)

// Refusals belong together if they are at most togetherWithin apart, or have no success between them. Another one
// joins them for joinsWithin. One that is more than aloneBeyond from all others, with a success in between, is
// alone. Otherwise grantd may decide either way.
const (
	togetherWithin = time.Minute
	joinsWithin    = 10 * time.Minute
	aloneBeyond    = 20 * time.Minute
)

// dayRequests has grantd's requests by grant, the oldest first.
type dayRequests map[string][]Exchange

func (d *badDay) requests() dayRequests {
	all := make(dayRequests)
	for _, x := range d.wire.exchanges() {
		all[x.Grant] = append(all[x.Grant], x)
	}
	return all
}

// isRefusal reports whether grantd was told that a grant or a key is dead.
func isRefusal(x Exchange) bool {
	refusesKey := x.Path == keyTestPath && x.Status == http.StatusUnauthorized
	return !x.Got.IsZero() && (x.Code == codeDead || refusesKey)
}

func isSuccess(x Exchange) bool { return !x.Got.IsZero() && x.Status == http.StatusOK }

// firstRefusals returns one grant's refusals without those that repeat a refusal.
func firstRefusals(own []Exchange) (first []Exchange) {
	refused := false
	for _, x := range own {
		switch {
		case isSuccess(x):
			refused = false
		case isRefusal(x) && !refused:
			refused = true
			first = append(first, x)
		}
	}
	return first
}

func (all dayRequests) refusedGrants() (grants []string) {
	for grant, own := range all {
		if slices.ContainsFunc(own, isRefusal) {
			grants = append(grants, grant)
		}
	}
	return grants
}

// waves counts the first refusals that come too late to join earlier ones. If tokens expire together,
// a long outage has a wave for each of their lifetimes.
func (all dayRequests) waves() (n int) {
	var first []Exchange
	for _, own := range all {
		first = append(first, firstRefusals(own)...)
	}
	slices.SortFunc(first, func(x, y Exchange) int { return x.Got.Compare(y.Got) })
	for i, x := range first {
		if i == 0 || x.Got.Sub(first[i-1].Got) > joinsWithin && !all.together(first[i-1], x) {
			n++
		}
	}
	return n
}

// refusedFor returns for how long the provider had refused a grant when it last did so.
func (all dayRequests) refusedFor(grant string) time.Duration {
	first := firstRefusals(all[grant])
	for _, x := range slices.Backward(all[grant]) {
		if isRefusal(x) {
			return x.Got.Sub(first[len(first)-1].Got)
		}
	}
	return 0
}

// endsAlone reports whether a grant was refused, and that refusal belongs to no others.
func (all dayRequests) endsAlone(grant string) bool {
	first := firstRefusals(all[grant])
	if len(first) == 0 {
		return false
	}
	x := first[len(first)-1]
	var others []Exchange
	for other, theirs := range all {
		if other != grant {
			others = append(others, firstRefusals(theirs)...)
		}
	}
	hasCompany := func(y Exchange) bool {
		return slices.ContainsFunc(others, func(z Exchange) bool { return all.together(y, z) })
	}
	joins := func(y Exchange) bool { return y.Got.Before(x.Got) && x.Got.Sub(y.Got) <= joinsWithin && hasCompany(y) }
	return !hasCompany(x) && !slices.ContainsFunc(others, joins)
}

func (all dayRequests) together(x, y Exchange) bool {
	return x.Grant != y.Grant && (y.Got.Sub(x.Got).Abs() <= togetherWithin || !all.successBetween(x, y))
}

func (all dayRequests) successBetween(x, y Exchange) bool {
	return all.contains(func(z Exchange) bool { return isSuccess(z) && z.Got.After(x.Got) != z.Got.After(y.Got) })
}

// retriedAlone reports whether a grant was presented again after a clear refusal that was alone until then.
func (all dayRequests) retriedAlone(grant string) bool {
	own := all[grant]
	for i := range len(own) - 1 {
		clearlyRefused := isRefusal(own[i]) && (i == 0 || isSuccess(own[i-1]))
		if clearlyRefused && all.alone(own[i], own[i+1].Sent) {
			return true
		}
	}
	return false
}

// alone reports whether a refusal was certainly alone, by the answers up to a time.
func (all dayRequests) alone(x Exchange, by time.Time) bool {
	return !all.contains(func(y Exchange) bool {
		if y.Grant == x.Grant || !isRefusal(y) || y.Got.After(by) {
			return false
		}
		return y.Got.Sub(x.Got).Abs() <= aloneBeyond || !all.successBetween(x, y)
	})
}

func (all dayRequests) contains(match func(Exchange) bool) bool {
	for _, own := range all {
		if slices.ContainsFunc(own, match) {
			return true
		}
	}
	return false
}

// spentAt reports whether a kill has cut off a request that the provider had received.
func (all dayRequests) spentAt(grant string, kill time.Time) bool {
	return slices.ContainsFunc(all[grant], func(x Exchange) bool {
		return x.Reached && x.Got.IsZero() && !x.Sent.After(kill) && !x.Ended.Before(kill)
	})
}

// describe says how a request was answered. For a refusal, it adds the nearest first refusal of another account.
func (all dayRequests) describe(x Exchange) string {
	if x.Got.IsZero() {
		return "no answer"
	}
	text := fmt.Sprintf("HTTP %d %s", x.Status, x.Code)
	var nearest Exchange
	for grant, own := range all {
		for _, y := range firstRefusals(own) {
			if grant != x.Grant && y.Got.Sub(x.Got).Abs() < nearest.Got.Sub(x.Got).Abs() {
				nearest = y
			}
		}
	}
	if !isRefusal(x) || nearest.Got.IsZero() {
		return text
	}
	return fmt.Sprintf("%s (another account's refusals began at %+.1f s, in process %d)", text, nearest.Got.Sub(x.Got).Seconds(), nearest.Process)
}

func TestRefusalsAreAloneOrTogether(t *testing.T) {
	answered := func(grant string, minute int64, status int, code string) Exchange {
		at := time.Unix(60*minute, 0)
		return Exchange{Grant: grant, Sent: at, Got: at, Status: status, Code: code}
	}
	refused := func(grant string, minute int64) Exchange {
		return answered(grant, minute, http.StatusBadRequest, codeDead)
	}
	worked, works := answered("d", 98, http.StatusOK, ""), answered("d", 101, http.StatusOK, "")
	for name, tc := range map[string]struct {
		others          []Exchange
		mayEnd, mustEnd bool
	}{
		"no other refusal":         {nil, true, true},
		"just before":              {[]Exchange{refused("b", 99)}, false, false},
		"soon after two others":    {[]Exchange{refused("b", 95), refused("c", 95), worked}, false, false},
		"soon after one other":     {[]Exchange{refused("b", 95), worked}, true, false},
		"at the border":            {[]Exchange{works, refused("b", 115)}, true, false},
		"long after a success":     {[]Exchange{works, refused("b", 130)}, true, true},
		"no success in between":    {[]Exchange{refused("b", 130)}, false, false},
		"beside a retry":           {[]Exchange{refused("b", 1), worked, refused("b", 99)}, true, false},
		"only after its own retry": {[]Exchange{works, refused("b", 201)}, true, true},
	} {
		all := dayRequests{"a": {refused("a", 100), refused("a", 200)}}
		for _, x := range tc.others {
			all[x.Grant] = append(all[x.Grant], x)
		}
		if may, must := all.endsAlone("a"), all.retriedAlone("a"); may != tc.mayEnd || must != tc.mustEnd {
			t.Errorf("%s: the grant may end: %t, must end: %t; want %t, %t", name, may, must, tc.mayEnd, tc.mustEnd)
		}
	}
}
