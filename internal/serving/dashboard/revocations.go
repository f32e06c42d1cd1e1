package dashboard

import (
	"cmp"
	"maps"
	"slices"

	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/internal/operations/display/revocationtext"
	"github.com/grantd/grantd/wire"
)

// givenUpGrant is a grant that an account has given up, as the account's page shows it.
type givenUpGrant struct {
	wire.GrantRevocation
	Title, Text, Answer string
	Look                rating.Rating
}

// GivenUp returns the grants that the account has given up, beginning with that of the last disconnect.
func (b accountBody) GivenUp() (all []givenUpGrant) {
	if b.Revocations == nil {
		return nil
	}
	if last := b.Revocations.Last; last != nil {
		all = append(all, givenUpGrantOf("Grant of the last disconnect", *last))
	}
	for _, g := range b.Revocations.Earlier {
		all = append(all, givenUpGrantOf("Other grant", g))
	}
	return all
}

func givenUpGrantOf(title string, g wire.GrantRevocation) givenUpGrant {
	shown := givenUpGrant{GrantRevocation: g, Title: title, Text: sentence(revocationtext.Outcome(g)), Look: revocationtext.Rate(g.Outcome)}
	if g.LastAnswer != nil {
		shown.Answer = revocationtext.Answer(*g.LastAnswer)
	}
	return shown
}

// ofGivenUpGrants says what has become of the grants of a disconnected account. r is nil if that is not known.
func ofGivenUpGrants(r *wire.AccountRevocations) status {
	s := status{Look: revocationtext.RateAccount(r), Text: "It is not known whether the provider has revoked the credentials."}
	if r == nil {
		return s
	}
	if r.Last != nil {
		s.Text = sentence(revocationtext.Outcome(*r.Last))
		if r.Last.Outcome == wire.GrantPending && r.Last.Reason != "" { // The text is then only the cause.
			s.Text = "The grant is not revoked yet. " + s.Text + " grantd retries the revocation by itself."
		}
	}
	if revocationtext.RateOthers(r.OtherGrants) != rating.Good {
		s.Text += " An earlier grant of the account may still be valid."
	}
	return s
}

func isBeingRevoked(a wire.Account) bool {
	return a.Revocations != nil && a.Revocations.Last != nil && a.Revocations.Last.Outcome == wire.GrantPending
}

// unrevoked names the providers at which a grant may still be valid. The template "unrevoked" renders it.
type unrevoked struct {
	Providers []unrevokedProvider // empty: they were not recorded
	More      int
}

type unrevokedProvider struct{ Integration, Name, HelpURL string }

// Advice says what to do about the providers.
func (unrevoked) Advice() string { return revocationtext.RemoveTheApp }

// unrevokedAt describes some integrations. Their providers' ids help if they have been deleted, and may be empty.
func (v *visit) unrevokedAt(providers map[string]string) *unrevoked {
	const mostNamed = 100
	u := &unrevoked{More: max(len(providers)-mostNamed, 0)}
	for _, id := range first(slices.Sorted(maps.Keys(providers)), mostNamed) {
		in, err := v.api().Integration(v.r.Context(), id)
		if err != nil {
			in = wire.Integration{Provider: cmp.Or(providers[id], wire.ProviderCustom)}
		}
		entry, _ := v.entryOf(in) // Without it, the integration's id names the provider.
		u.Providers = append(u.Providers, unrevokedProvider{Integration: id, Name: cmp.Or(entry.Name, id), HelpURL: entry.GrantsPageURL})
	}
	return u
}

// Delayed returns the delays of the deletion in the form of findings.
func (b deletionBody) Delayed() (all []finding) {
	for _, d := range b.Delays {
		all = append(all, finding{
			Look: rating.Warning, Title: revocationtext.Headline(d), Cause: sentence(revocationtext.Detail(d, dayAndTime)), Since: d.Since, Advice: d.Advice,
		})
	}
	return all
}

func revocationsFinding(e evidence) finding {
	f := finding{Look: rating.Warning, Title: "Grants of " + e.Integration + " are not revoked yet", Cause: sentence(e.Text), Since: e.Since}
	if e.Condition == wire.GrantRefused {
		f.Title = "A revocation of " + e.Integration + " has failed"
	}
	if e.Condition == wire.MisconfiguredClient {
		f.Cause += " Storing a corrected client secret resumes the revocations."
		return e.integrationFinding(f, button{Name: "Replace the secret", Path: "/edit#secret", Main: true})
	}
	f.Advice = e.Do
	return e.integrationFinding(f)
}
