package connect

import (
	"context"
	"errors"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/grantd/grantd/internal/connect/records"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/profile"
)

// This file has what a link does with the profile of an account: it names the account on its pages, preselects it at
// the provider, and passes it on to the description of the new credential.

// Who names an account on a page. Anybody may hold a link, so its holder is masked. The zero Who names nobody.
type Who struct {
	Person        string // such as a***@acme.example
	Organisations []string
	More          bool // the account has further organisations
	// IsHolder is set for a refused person who is the account's holder, in another organisation.
	IsHolder bool
}

// maxNamed is how many organisations a page names.
const maxNamed = 3

func whoOf(p model.Profile) (w Who) {
	if at := strings.LastIndexByte(p.Holder.Email, '@'); at > 0 {
		w.Person = mask(p.Holder.Email[:at]) + p.Holder.Email[at:]
	} else if p.Holder.Name != "" {
		w.Person = mask(p.Holder.Name)
	}
	for _, o := range p.Organisations {
		name := o.Name
		if strings.Contains(name, "@") || name == p.Holder.Name { // Personal workspaces are named after their person.
			name = ""
		}
		if name != "" && len(w.Organisations) < maxNamed {
			w.Organisations = append(w.Organisations, name)
		}
	}
	w.More = len(w.Organisations) > 0 && len(w.Organisations) < len(p.Organisations)
	return w
}

// mask hides all but the first character, and the length.
func mask(text string) string {
	_, size := utf8.DecodeRuneInString(text)
	return text[:size] + "***"
}

// profileOf returns the profile of an account of the link's user and integration. It is empty for any other account.
func (c *Connect) profileOf(ctx context.Context, r *record, ref model.Ref) (model.Profile, error) {
	a, err := c.ownAccount(ctx, r, ref)
	if a == nil {
		return model.Profile{}, err
	}
	return c.openProfile(ctx, a)
}

// profileOrFactsOf is [Connect.profileOf] that takes the organisations from the facts of an account that was never
// described. It does so only where a consent need not name them again.
func (c *Connect) profileOrFactsOf(ctx context.Context, r *record, ref model.Ref) (model.Profile, error) {
	a, err := c.ownAccount(ctx, r, ref)
	if a == nil {
		return model.Profile{}, err
	}
	p, err := c.openProfile(ctx, a)
	of, ok := c.integration(r.Integration)
	listsOthers := ok && (profile.ListsOtherConsents(&of.Entry) || profile.ListsAllOfPerson(&of.Entry))
	if listsOthers && len(p.Organisations) == 0 {
		p.Organisations = profile.NamedByFacts(&of.Entry, a.Facts)
	}
	return p, err
}

// ownAccount returns an account if it is of the link's user and integration, and otherwise nil.
func (c *Connect) ownAccount(ctx context.Context, r *record, ref model.Ref) (*model.Account, error) {
	a, err := c.accounts.Account(ctx, ref)
	isOfIntegration := a.Integration == r.Integration || r.MoveFrom != "" && a.Integration == r.MoveFrom
	switch {
	case errors.Is(err, model.ErrNotFound):
		return nil, nil
	case err != nil:
		return nil, err
	case !isOfIntegration || a.User != r.User:
		return nil, nil
	}
	return &a.Account, nil
}

func (c *Connect) openProfile(ctx context.Context, a *model.Account) (model.Profile, error) {
	external, err := c.intake.ExternalOf(ctx, a)
	return external.Profile, err
}

// shownProfile returns the profile that pages and hints may show.
func (c *Connect) shownProfile(ctx context.Context, r *record, ref model.Ref) model.Profile {
	if r.OmitHint {
		return model.Profile{}
	}
	return c.readProfile(ctx, r, ref)
}

// readProfile is [Connect.profileOf] for a page, which does without a profile that cannot be read now.
func (c *Connect) readProfile(ctx context.Context, r *record, ref model.Ref) model.Profile {
	ctx, cancel := context.WithTimeout(ctx, fitTimeout)
	defer cancel()
	p, err := c.profileOf(ctx, r, ref)
	if err != nil {
		c.log.Warn("a link cannot name its account, because the profile could not be read", "account", ref.String(), "err", err)
	}
	return p
}

// who names the account that a result is about.
func (c *Connect) who(ctx context.Context, r *record, s *standing) Who {
	isConnected := s.outcome == OutcomeDone && !s.isUnconfirmed
	isDuplicate := s.outcome == OutcomeDuplicate && s.duplicate != ""
	if !isConnected && !isDuplicate && (s.outcome != OutcomeOtherIdentity || !r.Reconnects) {
		return Who{}
	}
	return whoOf(c.shownProfile(ctx, r, r.refOr(s.duplicate)))
}

// hint returns what the provider should preselect.
func (c *Connect) hint(ctx context.Context, r *record) (h model.Hint) {
	if !r.Reconnects || r.AllowOtherIdentity || r.ChooseAccount {
		return h
	}
	p := c.shownProfile(ctx, r, r.ref())
	h.Email = p.Holder.Email
	if len(p.Organisations) == 1 && !r.ChooseOrganisation {
		h.OrganisationID = p.Organisations[0].ID
	}
	return h
}

// opensChooser reports whether the next flow asks the provider for its account chooser. Otherwise a person who is
// signed in with the wrong account would come back with it again.
func (r *record) opensChooser() bool {
	return r.ChooseAccount || slices.ContainsFunc(r.Flows, func(f flow) bool {
		return f.Ended == OutcomeOtherIdentity || f.Ended == OutcomeDuplicate || f.Reason == reasonNotChosen
	})
}

// known returns the profile for [model.AuthorizationRequest.Known]. A failure must not pass for an empty profile: the
// account would lose its choice of an organisation, and open all of them.
func (c *Connect) known(ctx context.Context, r *record) (p model.Profile, err error) {
	if !r.Reconnects && r.UsedAt.IsZero() {
		return p, nil
	}
	err = records.Retry(ctx, func() error {
		p, err = c.profileOrFactsOf(ctx, r, r.connectedRef())
		return err
	})
	p.Chosen = p.Chosen && !r.ChooseOrganisation
	if !r.AllowOtherIdentity {
		return p, err
	}
	return p.ForOtherHolder(), err
}
