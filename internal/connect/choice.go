package connect

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"net/url"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/profile"
)

// The person chooses an organisation if the link says so and the grant opens several, or if grantd would have to guess.
// The link holds the grant meanwhile. The callback shows the organisations, and later what has become of the grant. So
// the page can be reloaded at any time.

// OutcomeChoose means that the person has to choose among [Result.Choices], see [Connect.Choose].
const OutcomeChoose Outcome = "choose_organisation"

// reasonNotChosen is why a grant is dropped whose person has not chosen in time.
const reasonNotChosen = "not_chosen"

// Choice is an organisation that a person can choose.
type Choice struct {
	Name string
	// Detail tells organisations of the same name apart; empty: the name is unique.
	Detail string
	// IsCurrent is set if the account has the organisation already.
	IsCurrent bool
}

// choiceMode returns when a flow in a browser asks the person for an organisation.
func (r *record) choiceMode() model.ChoiceMode {
	switch {
	case r.Install != "": // The install names the organisation.
		return model.ChooseNever
	case r.ChooseOrganisation:
		return model.ChooseAlways
	}
	return model.ChooseIfUnclear
}

// duplicatesBeforeChoice returns the [model.AuthorizationRequest.Duplicates] of a link. One that always asks looks for
// a duplicate only after the choice.
func (r *record) duplicatesBeforeChoice() *model.Match {
	if r.OnDuplicate == intake.AddDuplicate || r.ChooseOrganisation || r.Reconnects {
		return nil
	}
	return &model.Match{User: r.User, Shared: r.User == ""}
}

// asksForChoice reports whether the person has to choose among the organisations of an import.
func (r *record) asksForChoice(in *model.Import) bool {
	p := in.Profile
	return p != nil && (p.Undecided || r.ChooseOrganisation && len(p.Organisations) > 1)
}

// lacksChoices reports whether the provider has failed to list the organisations among which the person should choose.
func (r *record) lacksChoices(entry *catalog.Provider, in *model.Import) bool {
	p := in.Profile
	if p == nil || r.asksForChoice(in) {
		return false
	}
	if r.choiceMode() == model.ChooseIfUnclear {
		return profile.AwaitsList(entry, *p)
	}
	return r.ChooseOrganisation && p.Unlisted && p.Incomplete
}

func choicesOf(p *model.Profile) []Choice {
	named := map[string]int{}
	for _, o := range p.Organisations {
		named[o.Name]++
	}
	all := make([]Choice, len(p.Organisations))
	for i, o := range p.Organisations {
		all[i].Name = cmp.Or(o.Name, o.ID)
		if o.Name != "" && named[o.Name] > 1 {
			all[i].Detail = o.ID
		}
	}
	return all
}

// offeredChoice reports whether the link holds, or has held, the grant of a flow for the person's choice.
func (r *record) offeredChoice(f *flow) bool {
	return r.Held != nil && r.Held.Choices > 0 && bytes.Equal(r.Held.Flow, f.State)
}

// offer adds the choices to a result, and the account's organisations if every choice replaces them.
func (c *Connect) offer(ctx context.Context, name string, r *record, out *Result) error {
	in, err := c.openHeld(ctx, name, r)
	if err != nil {
		return err
	}
	offered := in.Profile
	out.Choices, out.AllowsSeveral = choicesOf(offered), offered.AllowsSeveral
	out.ChoseNothing = r.Held.ChoseNothing
	if !r.Reconnects {
		return nil
	}
	had := c.readProfile(ctx, r, r.ref())
	for i, o := range offered.Organisations {
		_, out.Choices[i].IsCurrent = had.Organisation(o.ID)
	}
	out.ReplacesOrganisation = len(had.Organisations) > 0 && !had.SharesOrganisation(offered)
	if out.ReplacesOrganisation && !r.OmitHint {
		out.Who = whoOf(had)
	}
	return nil
}

// Choose records that the person has chosen the organisations with some numbers, counted from 1. state is
// [Result.ChoiceState], and browser the mark of the browser that has consented. The first choice counts, and another one gets a
// page that says so. Otherwise the result leads back to the callback, which shows the outcome, or the choices again after a wrong number. [ErrNoLink]: this browser was
// offered no choice.
func (c *Connect) Choose(ctx context.Context, state, browser string, numbers ...int) (Result, error) {
	secret, name, ok := splitState(state)
	if !ok || !isSecret(browser) {
		return Result{}, ErrNoLink
	}
	leave, err := c.entering.enter(ctx, name)
	if err != nil {
		return Result{}, err
	}
	defer leave()
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), finishTime)
	defer cancel()
	r, err := c.change(ctx, name, func(r *record) (bool, []model.Event, error) {
		f := r.find(secret)
		if f == nil || !f.belongsTo(browser) || f.Step == stepStarted {
			return false, nil, ErrNoLink
		}
		return r.offeredChoice(f) && r.choose(numbers, time.Now().UTC()), nil, nil
	})
	if err != nil {
		return Result{}, err
	}
	if r.hasOtherChoice(numbers) {
		out := c.result(ctx, name, r, caller{browser: browser, secret: secret})
		out.IsIgnored = true
		return out, nil
	}
	out := Result{Outcome: OutcomePending, ReturnURL: c.public + "/callback?" + url.Values{"state": {state}}.Encode()}
	if r.ConfirmURL == "" && r.offeredChoice(r.find(secret)) && r.Held.Step == stepTaken {
		a, err := c.storeHeld(ctx, name, r)
		if model.IsTemporary(err) || errors.Is(err, context.DeadlineExceeded) {
			c.logUnsettled(r, err)
		}
		out.Account = a.Ref
	}
	return out, nil
}

// hasOtherChoice reports whether an earlier form has chosen other organisations.
func (r *record) hasOtherChoice(numbers []int) bool {
	h := r.Held
	if h == nil || h.Choice == 0 {
		return false
	}
	return !slices.Equal(append([]int{h.Choice}, h.FurtherChoices...), slices.Compact(slices.Sorted(slices.Values(numbers))))
}

// choose records a choice, if it is the first valid one and comes in time. It reports whether the record has changed.
func (r *record) choose(numbers []int, now time.Time) bool {
	h := r.Held
	if h.Step != stepChoosing || !now.Before(h.Until) {
		return false
	}
	if len(numbers) == 0 && !h.ChoseNothing {
		h.ChoseNothing = true
		return true
	}
	numbers = slices.Compact(slices.Sorted(slices.Values(numbers)))
	hasValidCount := len(numbers) == 1 || len(numbers) > 1 && h.AllowsSeveral
	isValid := hasValidCount && numbers[0] >= 1 && slices.Max(numbers) <= h.Choices
	if !isValid {
		return false
	}
	h.Choice, h.FurtherChoices = numbers[0], numbers[1:]
	if r.ConfirmURL == "" {
		h.Step, h.TakenAt = stepTaken, now
	} else {
		h.Step = stepStarted
		r.holdUntil(now.Add(ConfirmTTL))
	}
	return true
}

// withdrawChoice discards a grant whose person wants none of its organisations, and returns the link, which is usable
// again. It returns [ErrUsed] if the person has chosen meanwhile.
func (c *Connect) withdrawChoice(ctx context.Context, name string, offered *record) (*record, error) {
	isWithdrawn := func(r *record) bool {
		return r.Held != nil && bytes.Equal(r.Held.Code, offered.Held.Code) && r.Held.Reason == reasonNotChosen
	}
	r, err := c.change(ctx, name, func(r *record) (bool, []model.Event, error) {
		if !r.holdsGrantOf(offered) || r.Held.Step != stepChoosing {
			return false, nil, nil
		}
		return true, r.drop(reasonNotChosen), nil
	})
	if err == nil && isWithdrawn(r) && r.holdsGrant() {
		var admitted intake.Result
		if admitted, err = c.admitDropped(ctx, name, r); err == nil {
			err = c.intake.AbandonUnsettled(ctx, c.describeHeld(ctx, name, r), admitted)
		}
	}
	if err != nil {
		return nil, err
	}
	r, err = c.change(ctx, name, func(r *record) (bool, []model.Event, error) {
		if !isWithdrawn(r) {
			return false, nil, nil
		}
		r.reopen(ending{outcome: OutcomeRepeated, reason: reasonNotChosen}) // The drop has had the event.
		return true, nil, nil
	})
	if err == nil && r.Held != nil {
		err = ErrUsed
	}
	return r, err
}

// reopen makes a link usable again whose chosen organisation no account has taken. The flow finishes as it would have
// without a choice, so that the person can try again.
func (r *record) reopen(end ending) []model.Event {
	for i := range r.Flows {
		f := &r.Flows[i]
		if !r.offeredChoice(f) {
			continue
		}
		f.end(end)
		if !f.Completes {
			r.UsedAt = time.Time{}
		}
	}
	r.Held = nil
	r.KeepUntil = r.againUntil().Add(FlowTTL + keepAfter)
	return []model.Event{r.event(model.EventLinkFailed, string(end.outcome))}
}
