package connect

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/hosts"
	"github.com/grantd/grantd/internal/providers/catalog/inputs"
	"github.com/grantd/grantd/internal/providers/catalog/normalize"
	"github.com/grantd/grantd/internal/providers/catalog/pasted"
	verdicts "github.com/grantd/grantd/internal/providers/verdict"
)

// Some accounts are connected with values such as API keys, which a person enters on the link's
// page. They are stored after a request to the provider's API has shown that they work.

var (
	// ErrEnter means that the link leads to no provider: see [Connect.Enter].
	ErrEnter = errors.New("the link's page asks for values")
	// ErrTooMany means that too many wrong values were entered.
	ErrTooMany = errors.New("too many wrong values were entered")
)

const (
	// maxWrong is how many wrong values can be entered through one link, so that nobody tries keys out.
	maxWrong = 20
	// maxUnjudged bounds the requests and events of a link whose provider is down. No person gets that far.
	maxUnjudged = 200
)

// isExhausted reports whether the link takes no more values.
func (r *record) isExhausted() bool { return r.Wrong >= maxWrong || r.Unjudged >= maxUnjudged }

// Input is a value that a person has to enter.
type Input struct {
	Variable
	Secret   bool
	Optional bool
	Example  string // empty: there is none
	Value    string // what the account has now; empty for a secret
	// Generated says that grantd has made the value, which people only copy.
	Generated bool
}

// Form is what a person has entered.
type Form struct {
	// Attempt is that of the [View], and Browser is as for [Connect.Start]. Either tells that a form was sent twice.
	Attempt, Browser string
	Values           map[string]string // by the names of the inputs
}

// caller returns the form's browser. One without a mark gets it from the form, because a browser discards the answer
// to the first tap of two, with its cookie.
func (f Form) caller() caller {
	v := caller{browser: f.Browser}
	if !isSecret(v.browser) {
		v.browser = newSecret()
		if isSecret(f.Attempt) {
			v.browser = encoding.EncodeToString(hashOf("form browser", f.Attempt))
		}
	}
	values, _ := json.Marshal(f.Values) // Texts always encode.
	v.answer = hashOf("values", v.browser+string(values))
	return v
}

// Refusal says why entered values connect no account.
type Refusal struct {
	// Code is one of those of package model for values that a provider's API refuses, or
	// [RefusalMissing], [RefusalForm], [RefusalLogins], [RefusalHTTPS], [RefusalAway] or [RefusalMisconfigured].
	Code  string
	Names []string // the inputs that are wrong; nil: that is not known
	// Missing are the scopes that the values lack, although they work; nil: none is known.
	Missing []Scope
	// ProviderMessage is the provider's own explanation, see [model.Failure]. It is empty if there is none.
	ProviderMessage string
	// Cause is as in [Result]. It is set if the person can do nothing about it.
	Cause error
}

// Further codes of a [Refusal].
const (
	RefusalMissing = "missing"     // a value was not entered
	RefusalForm    = "form"        // a value cannot be right
	RefusalAway    = "unavailable" // the provider's API did not say whether the values work
	RefusalHTTPS   = "https"       // the server that the person has named was not reached by HTTPS
	// RefusalMisconfigured means that the provider refused the values, and probably refuses the operator's
	// own secret beside them. It is also the reason of the event.
	RefusalMisconfigured = "integration_misconfigured"
)

// Error returns the code.
func (r *Refusal) Error() string { return "the entered values are not accepted: " + r.Code }

// entersValues reports whether people connect accounts of the integration with values.
func (in linkIntegration) entersValues() bool { return in.Entry.ConnectBy.EntersValues() }

// checkAddress refuses links whose page could not ask for all that the provider's addresses need.
func (in linkIntegration) checkAddress(variables map[string]string) error {
	with, err := hosts.WithVariables(&in.Entry, variables)
	if err != nil {
		return err
	}
	if !in.entersValues() {
		if missing := hosts.MissingHosts(with); len(missing) > 0 {
			return invalid("integration " + in.ID + " needs url_variables." + missing[0] + ". It decides to which host secrets are sent, so neither a link nor a customer can set it")
		}
		return nil
	}
	if missing := hosts.MissingForValues(with); len(missing) > 0 {
		return invalid("the address of the provider's API needs " + strings.Join(missing, ", ") + "; set it in url_variables of integration " + in.ID)
	}
	return nil
}

// inputs returns the values for the link's page, with those that are generated.
func (c *Connect) inputs(ctx context.Context, r *record, in linkIntegration, has model.AccountView) ([]Input, error) {
	all := in.inputs(r, has)
	for i := range all {
		if !all[i].Generated {
			continue
		}
		made, err := c.provider.ExternalID(ctx, r.Integration, r.ref())
		if err != nil {
			return nil, err
		}
		all[i].Value = made.Reveal()
	}
	return all, nil
}

// inputs returns the values that the person must enter: all that neither the integration nor the
// link has.
func (in linkIntegration) inputs(r *record, has model.AccountView) (all []Input) {
	var set map[string]string
	_ = json.Unmarshal(in.Overrides["url_variables"], &set) // nil: there are none
	if has.Integration != r.Integration {
		has = model.AccountView{}
	}
	for _, input := range in.Entry.Inputs {
		if input.SetBy != "" || r.Variables[input.Name] != "" || set[input.Name] != "" || !input.Secret && hosts.VariableOf(&in.Entry, input.Name).OnlyIntegrationSets() {
			continue
		}
		next := Input{Variable: VariableOf(input.Name, &in.Entry), Secret: input.Secret, Optional: input.Optional, Example: input.Example, Generated: input.Generated}
		next.Title = input.Title
		if !input.Secret {
			next.Value = in.Entry.URLVariables[input.Name]
			if value := has.Variables[input.Name]; value != "" {
				next.Value = value
			} else if has.Credential.Username != "" && input.Name == "username" {
				next.Value = has.Credential.Username
			}
		}
		all = append(all, next)
	}
	return all
}

// Enter connects the account of a link with values that a person has entered. Errors are those of
// [Connect.Look] except [ErrUsed], and *[Refusal].
func (c *Connect) Enter(ctx context.Context, link string, f Form) (Result, error) {
	name := recordOf(link)
	leave, err := c.entering.enter(ctx, name)
	if err != nil {
		return Result{}, err
	}
	defer leave()
	v := f.caller()
	v.linkSecret = link
	r, in, err := c.open(ctx, link)
	if err == nil {
		r, err = c.takeValues(ctx, name, r, in, f, &v)
	}
	if err != nil && !errors.Is(err, ErrUsed) {
		return Result{}, err
	}
	out := c.result(ctx, name, r, v)
	if out.Outcome == OutcomeDone {
		out.Browser = model.NewSecret(v.browser)
	}
	return out, nil
}

// takeValues has the provider judge a form, and gives the account the values if they work. It sets how the attempt has
// finished, and returns the record as it is then.
func (c *Connect) takeValues(ctx context.Context, name string, r *record, in linkIntegration, f Form, v *caller) (*record, error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), finishTime)
	defer cancel()
	readings, err := c.entered(ctx, r, in, f)
	if err != nil {
		return nil, err
	}
	what, missing, err := c.firstThatWorks(ctx, name, in, readings, r.Scopes)
	if err != nil {
		refusal, known := errors.AsType[*Refusal](err)
		if !known {
			refusal = c.refused(ctx, name, r, in, err)
			refusal.Names = suspects(in, refusal.Code, &what)
			if names := withoutHTTPS(in, f, err); refusal.Code == RefusalAway && names != nil {
				refusal = &Refusal{Code: RefusalHTTPS, Names: names, Cause: err}
			}
		}
		return nil, refusal
	}
	if len(missing) > 0 {
		c.countRefusal(ctx, name, r.event(model.EventLinkFailed, model.CodeValuesLimited), ending{})
		return nil, &Refusal{Code: model.CodeValuesLimited, Missing: in.describeScopes(missing)}
	}
	c.nameAsProvider(ctx, &what)
	grant := intake.Grant{Import: what, SentAt: time.Now(), ReceivedAt: time.Now()}
	v.finished = c.admit(ctx, name, r, grant, confirmationOf(name, v.browser), nil)
	switch end := v.finished; end.outcome {
	case OutcomeDone:
		return c.recordEnding(ctx, name, r, &v.finished, func(r *record) (bool, []model.Event, error) {
			r.markUsed(end)
			r.Entered, r.EnteredValues = hashOf("browser", v.browser), v.answer
			return true, nil, nil // the account's own event reports it
		}), nil
	case OutcomeUsed: // Another node has taken a form meanwhile.
		r, _, err = c.load(name)
		return r, err
	case OutcomeOtherIdentity, OutcomeDuplicate, OutcomeChanged, OutcomeEnded:
		c.countRefusal(ctx, name, r.event(model.EventLinkFailed, string(end.outcome)), end)
	default:
		c.noteWithoutEvent(ctx, name, cmp.Or(end.reason, string(end.outcome)))
	}
	return r, nil
}

// entered returns the accounts that a form can mean, the most likely one first, or a *[Refusal].
func (c *Connect) entered(ctx context.Context, r *record, in linkIntegration, f Form) (all []model.Import, err error) {
	had, err := c.accounts.Account(ctx, r.ref())
	if err != nil && !errors.Is(err, model.ErrNotFound) {
		return nil, err
	}
	inputs, err := c.inputs(ctx, r, in, had)
	if err != nil {
		return nil, err
	}
	for i, reading := range pasted.Interpretations(&in.Entry, f.Values) {
		what, err := c.accountOf(r, in, had, inputs, reading)
		if err != nil && i == 0 {
			return nil, err
		}
		if err == nil && !slices.ContainsFunc(all, func(other model.Import) bool { return sameValues(&what, &other) }) {
			all = append(all, what)
		}
	}
	return all, nil
}

func sameValues(a, b *model.Import) bool {
	return model.Pack(a.Credential).Equal(model.Pack(b.Credential)) && maps.Equal(a.Variables, b.Variables)
}

// accountOf returns the account that one reading of a form makes, or a *[Refusal].
func (c *Connect) accountOf(r *record, in linkIntegration, had model.AccountView, inputs []Input, reading map[string]string) (what model.Import, err error) {
	values, missing, wrong := model.Values{}, &Refusal{Code: RefusalMissing}, &Refusal{Code: RefusalForm}
	for _, input := range inputs {
		fits := func(value string) bool {
			return hosts.CheckVariables(&in.Entry, map[string]string{input.Name: value}) == nil
		}
		value, sent := reading[input.Name]
		// A form from before the entry got a field lacks it.
		if input.Generated || !sent && in.Entry.URLVariables[input.Name] != "" {
			value = input.Value
		}
		if !input.Secret {
			var ok bool
			if value, ok = input.valueIn(value); !ok {
				wrong.Names = append(wrong.Names, input.Name)
				continue
			}
		}
		if empty := strings.TrimSpace(value) == ""; empty && !input.Optional {
			missing.Names = append(missing.Names, input.Name)
		} else if !empty && !input.Secret && hosts.VariableOf(&in.Entry, input.Name).InURL() && !fits(value) {
			wrong.Names = append(wrong.Names, input.Name)
		}
		values[input.Name] = model.NewSecret(value)
	}
	for _, refusal := range []*Refusal{missing, wrong} {
		if len(refusal.Names) > 0 {
			return what, refusal
		}
	}
	what = model.Import{
		Ref: r.ref(), DisplayName: r.DisplayName, User: r.User, Labels: r.Labels, Integration: r.Integration, Credential: values,
		AllowOtherIdentity: r.AllowOtherIdentity, Reauthorise: true,
	}
	if values.Check() != nil {
		return what, &Refusal{Code: RefusalForm}
	}
	what.Variables = maps.Clone(r.Variables)
	if had.Integration == r.Integration {
		what.Variables = hosts.ReconnectVariables(&in.Entry, had.Variables, r.Variables)
	}
	if err = normalize.Import(&in.Entry, &what, nil); err == nil {
		err = hosts.CheckVariables(&in.Entry, what.Variables)
	}
	if err != nil {
		c.log.Debug("entered values were refused", "account", r.ref().String(), "err", err)
		return what, &Refusal{Code: RefusalForm, Names: wrongInputs(in, err)}
	}
	return what, nil
}

// valueIn returns the value that a text names. The value that the form has suggested stays as it is.
func (input Input) valueIn(typed string) (value string, ok bool) {
	if typed == input.Value {
		return typed, true
	}
	return pasted.FieldOf(input.provider, input.Name).ValueIn(typed)
}

// suspects returns the inputs that most likely are the reason why the provider refused an account; nil:
// that is not known.
func suspects(in linkIntegration, code string, what *model.Import) (names []string) {
	switch code {
	case RefusalAway, RefusalMisconfigured, model.CodeNoToken:
		return nil
	case model.CodeNoSuchAccount:
		for _, input := range in.Entry.Inputs {
			if hosts.VariableOf(&in.Entry, input.Name).InURL() {
				names = append(names, input.Name)
			}
		}
		return names
	}
	return inputs.Of(&in.Entry).Mismatched(what)
}

// withoutHTTPS returns the inputs that name a server of the customer's own, if a failure suggests that this
// server lacks HTTPS. An address with http:// is tried with HTTPS first, because most servers have both.
func withoutHTTPS(in linkIntegration, f Form, why error) (names []string) {
	failure, ok := errors.AsType[*model.Failure](why)
	if !ok || failure.Sent {
		return nil
	}
	for _, input := range in.Entry.Inputs {
		_, after, inHost := hosts.VariableOf(&in.Entry, input.Name).Affixes()
		typed := strings.ToLower(f.Values[input.Name])
		endsHost := inHost && (after == "" || after[0] == ':')
		if endsHost && typed != "" && (failure.Code == model.CodeTLS || strings.Contains(typed, "http://")) {
			names = append(names, input.Name)
		}
	}
	return names
}

// wrongInputs returns the input that an error is about; nil: that is not known.
func wrongInputs(in linkIntegration, err error) []string {
	f, ok := errors.AsType[*model.FieldError](err)
	if !ok {
		return nil
	}
	name := f.Field[strings.LastIndexByte(f.Field, '.')+1:]
	if !slices.ContainsFunc(in.Entry.Inputs, func(input catalog.Input) bool { return input.Name == name }) {
		return nil
	}
	return []string{name}
}

// reasonNotVerified is the reason of the event if nothing more is known than that the provider has not judged the values.
const reasonNotVerified = "not_verified"

// refused notes that a provider's API did not accept the values, and says why.
func (c *Connect) refused(ctx context.Context, name string, r *record, in linkIntegration, why error) *Refusal {
	refusal := &Refusal{Code: RefusalAway, Cause: why}
	event := r.event(model.EventLinkFailed, reasonNotVerified)
	if f, ok := errors.AsType[*model.Failure](why); ok && !isWebPage(f) {
		event.Reason, event.ProviderMessage = clean(f.Code), f.Message
		switch {
		case f.Code == model.CodeValuesRefused && in.Broken && inputs.Of(&in.Entry).SendsOperatorValue():
			refusal.Code, event.Reason = RefusalMisconfigured, RefusalMisconfigured
		case f.Code == model.CodeNoToken:
			refusal.Code, refusal.ProviderMessage = f.Code, f.Message
		case slices.Contains([]string{model.CodeValuesRefused, model.CodeValuesLimited, model.CodeNoSuchAccount, model.CodeExternalIDIgnored}, f.Code):
			refusal = &Refusal{Code: f.Code, ProviderMessage: f.Message}
		}
	}
	end := ending{}
	if refusal.Code == RefusalAway {
		end.outcome = OutcomeTryAgain
	}
	c.countRefusal(ctx, name, event, end)
	return refusal
}

// isWebPage reports whether a firewall or a maintenance page has answered, which says nothing about the values.
func isWebPage(f *model.Failure) bool {
	isExplained := f.Status == http.StatusPaymentRequired || verdicts.CauseIn(f.Message) == verdicts.AddressNotAllowed
	return f.Code == model.CodeValuesLimited && f.Class == model.Transient && !isExplained
}

// countRefusal counts an attempt that has connected no account, and sends its event. end is zero if the provider has
// refused the values, and has [OutcomeTryAgain] if it has not judged them.
func (c *Connect) countRefusal(ctx context.Context, name string, event model.Event, end ending) {
	_, err := c.change(ctx, name, func(r *record) (bool, []model.Event, error) {
		if end.outcome == OutcomeTryAgain {
			r.Unjudged++
			return true, []model.Event{event}, nil
		}
		r.Wrong++
		if r.UsedAt.IsZero() {
			r.Refused, r.Duplicate = end.outcome, end.duplicate
		}
		return true, []model.Event{event}, nil
	})
	if err != nil {
		c.log.Warn("the refusal of entered values could not be stored", "account", event.Ref.String(), "err", err)
	}
}
