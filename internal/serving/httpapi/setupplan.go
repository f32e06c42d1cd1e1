package httpapi

import (
	"cmp"
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/integrations"
	"github.com/grantd/grantd/internal/registry/webhooks"
	"github.com/grantd/grantd/wire"
)

// planSetup answers POST /v1/setup:plan. The node compares, and not the caller, because only the node knows the
// stored secrets, the defaults, and how it cleans each field.
func (a *api) planSetup(req *request) error {
	if err := req.operatorOfEverything(); err != nil {
		return err
	}
	var in wire.NewSetupPlan
	if err := req.decodeBody(&in); err != nil {
		return err
	}
	if err := model.CheckName("set", in.Set); err != nil {
		return err
	}
	p := planner{req: req, preview: a.Registry.Integrations.Preview(), undeclared: map[string]wire.SetupObject{}, steps: []wire.SetupStep{}}
	p.reinstate, p.customers = in.Reinstate, map[customer]bool{}
	p.forecasts = map[string]func(*forecast) error{}
	for o := range req.storedSetup("") {
		p.undeclared[setupName(o)] = o
		if err := p.noteCustomer(o, in.Set); err != nil {
			return err
		}
	}
	slices.SortFunc(in.Objects, byDependency)
	for i, o := range in.Objects {
		if planners[o.Kind] == nil || i > 0 && byDependency(in.Objects[i-1], o) == 0 {
			return invalid("Field \"objects\" has %+.64q twice, or its kind is none of %s.", setupName(o), strings.Join(wire.SetupKinds(), ", "))
		}
		if err := p.declared(o); err != nil {
			return err
		}
	}
	for _, o := range slices.Backward(slices.SortedFunc(maps.Values(p.undeclared), byDependency)) {
		if err := p.leftOver(o, in); err != nil {
			return err
		}
	}
	if err := p.addEffects(); err != nil {
		return err
	}
	return req.json(http.StatusOK, wire.SetupPlan{Steps: p.steps})
}

// addEffects comes last, so that no step claims to leave what another one deletes.
func (p *planner) addEffects() error {
	pruned := map[string]bool{}
	for _, step := range p.steps {
		pruned[step.Kind+"/"+step.ID] = step.Action == wire.SetupDelete
	}
	for i, step := range p.steps {
		fill := p.forecasts[step.Kind+"/"+step.ID]
		if fill == nil || step.Action == wire.SetupUnchanged || step.Problem != "" {
			continue
		}
		f := forecast{req: p.req, isPruned: func(kind, id string) bool { return pruned[kind+"/"+id] }}
		if err := fill(&f); err != nil {
			return err
		}
		p.steps[i].Effects = f.effects
	}
	return nil
}

func byDependency(a, b wire.SetupObject) int {
	kinds := wire.SetupKinds()
	return cmp.Or(slices.Index(kinds, a.Kind)-slices.Index(kinds, b.Kind), strings.Compare(a.ID, b.ID))
}

// planner collects the steps of one plan.
type planner struct {
	req        *request
	preview    *integrations.Preview
	undeclared map[string]wire.SetupObject // the stored objects that have no step yet
	steps      []wire.SetupStep
	reinstate  []string          // see [wire.NewSetupPlan]
	customers  map[customer]bool // of whom the set manages a stored object
	// forecasts find the effects of the steps, by kind/id.
	forecasts map[string]func(*forecast) error
}

func (p *planner) expect(step *wire.SetupStep, fill func(*forecast) error) {
	p.forecasts[step.Kind+"/"+step.ID] = fill
}

func (p *planner) reinstates(step *wire.SetupStep) bool {
	return slices.Contains(p.reinstate, step.Kind+"/"+step.ID)
}

// planners check a body as its PUT does, and return what would be stored. They add changed secrets and
// endangered integrations to the step.
var planners = map[string]func(*planner, *wire.SetupStep, []byte) (declaration, error){
	wire.SetupProviders:    (*planner).provider,
	wire.SetupIntegrations: (*planner).integration,
	wire.SetupWebhooks:     (*planner).webhook,
	wire.SetupKeys:         (*planner).key,
}

func (p *planner) declared(o wire.SetupObject) (err error) {
	step, have := wire.SetupStep{Kind: o.Kind, ID: o.ID, Action: wire.SetupCreate}, declaration{}
	stored, exists := p.undeclared[setupName(o)]
	if exists {
		delete(p.undeclared, setupName(o))
		copyAlike(stored.Fields, &have)
		step.Action = wire.SetupUpdate
		if step.Set, err = p.req.a.Registry.Managed.ManagedBy(o.Kind, o.ID); err != nil {
			return err
		}
	}
	want, err := planners[o.Kind](p, &step, o.Fields)
	if !exists && !p.reinstates(&step) {
		checked := o
		if err == nil {
			checked.Fields = objectOf(want)
		}
		err = cmp.Or(p.checkCustomer(checked), err)
	}
	if err != nil {
		return p.add(step, adviseReinstating(o, err))
	}
	if step.Changes = append(differences(have, want), step.Changes...); exists && len(step.Changes) == 0 {
		step.Action, step.Endangers = wire.SetupUnchanged, nil
	}
	return p.add(step, nil)
}

func differences(have, want declaration) (changes []wire.SetupChange) {
	names := slices.AppendSeq(slices.Collect(maps.Keys(have)), maps.Keys(want))
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		if !sameValue(have[name], want[name]) {
			changes = append(changes, wire.SetupChange{Field: name, From: have[name], To: want[name]})
		}
	}
	return changes
}

// leftOver adds a step for a stored object that was not declared, if the set manages it.
func (p *planner) leftOver(o wire.SetupObject, in wire.NewSetupPlan) error {
	registry := p.req.a.Registry
	manager, err := registry.Managed.ManagedBy(o.Kind, o.ID)
	if err != nil || manager != in.Set {
		return err
	}
	step := wire.SetupStep{Kind: o.Kind, ID: o.ID, Set: in.Set, Action: wire.SetupDelete}
	switch {
	case !in.Prune:
		step.Action = wire.SetupLeftOver
	case o.Kind == wire.SetupIntegrations:
		p.preview.DeleteIntegration(o.ID)
		step.Endangers = []string{o.ID}
		p.expect(&step, func(f *forecast) error { return f.deleteIntegration(o.ID) })
	case o.Kind == wire.SetupProviders:
		step.Endangers, err = p.preview.DeleteProvider(o.ID)
	case o.Kind == wire.SetupKeys && o.ID == p.req.key.ID:
		err = errOwnKey()
	case o.Kind == wire.SetupKeys:
		if k, ok := registry.Keys.Key(o.ID); ok {
			p.expect(&step, func(f *forecast) error { return f.removeKey(k, in.KeepLinks) })
		}
	case o.Kind == wire.SetupWebhooks:
		if w, ok := registry.Webhooks.Webhook(webhooks.SplitWebhookID(o.ID)); ok {
			p.expect(&step, func(f *forecast) error { return f.deleteWebhook(w) })
		}
	}
	return p.add(step, err)
}

func errOwnKey() error {
	return invalid("This would lock out the API key that makes the plan, so the later steps would fail. Use another operator key.")
}

// add adds a step with the reason for which it would be refused. A failure of the node fails the whole plan.
func (p *planner) add(step wire.SetupStep, err error) error {
	if err != nil {
		refusal := problemOf(err)
		if refusal.kind.status >= http.StatusInternalServerError {
			return err
		}
		step.Problem = refusal.detail
	}
	p.steps = append(p.steps, step)
	return nil
}

func (p *planner) provider(step *wire.SetupStep, body []byte) (declaration, error) {
	fields, err := decodeProvider(body)
	if err == nil {
		step.Endangers, err = p.preview.PutProvider(step.ID, fields)
	}
	return fields, err
}

func (p *planner) integration(step *wire.SetupStep, body []byte) (declaration, error) {
	n, err := p.req.a.decodeIntegration(step.ID, body, p.preview.Provider)
	if err != nil {
		return nil, err
	}
	spec := specOf(n)
	endangers, err := p.preview.Put(step.ID, n.MCPURL, spec)
	if err != nil {
		return nil, err
	}
	if endangers {
		step.Endangers = []string{step.ID}
	}
	secrets, err := p.preview.ChangedSecrets(&p.req.ctx, step.ID, spec, model.NewSecret(n.ClientSecret.Reveal()))
	for _, name := range secrets {
		step.Changes = append(step.Changes, wire.SetupChange{Field: name})
	}
	if old, ok := p.req.a.Registry.Integrations.Integration(step.ID); ok {
		step.Version = strconv.Quote(strconv.FormatUint(old.Version, 10))
		if n.ClientCertificate == "" && !slices.Contains(secrets, "client_key") { // A certificate stays with its key.
			n.ClientCertificate = old.Certificate
		}
	}
	return declareIntegration(n), err
}

func (p *planner) webhook(step *wire.SetupStep, body []byte) (declaration, error) {
	a := p.req.a
	tenant, id := webhooks.SplitWebhookID(step.ID)
	spec, secret, err := p.req.newWebhook(cmp.Or(tenant, wire.All), id, body)
	if err != nil {
		return nil, err
	}
	old, exists := a.Registry.Webhooks.Webhook(tenant, id)
	if !spec.Reinstate && !p.reinstates(step) {
		if err := a.Registry.Webhooks.CheckWebhookSecret(&p.req.ctx, old, secret); err != nil {
			return nil, err
		}
	}
	keepsSecret := exists && (secret.IsZero() || a.Registry.Webhooks.SignsWith(&p.req.ctx, old, secret))
	if exists {
		p.expect(step, func(f *forecast) error { return f.changeWebhook(old, spec.Overlap, keepsSecret) })
	}
	switch {
	case secret.IsZero() && !exists:
		return nil, fieldError("secret", "is missing, and a new webhook needs one")
	case !keepsSecret:
		step.Changes = []wire.SetupChange{{Field: "secret"}}
	case spec.Overlap == 0 && len(old.Overlaps(time.Now())) > 0:
		step.Changes = endOfOverlap()
	}
	if err := a.Registry.Webhooks.CheckWebhook(id, spec, secret); err != nil {
		return nil, err
	}
	return declareWebhook(spec), a.checkDeliverable(p.req, spec, secret)
}

func endOfOverlap() []wire.SetupChange {
	return []wire.SetupChange{{Field: "overlap", To: json.RawMessage(`"0s"`)}}
}

func (p *planner) key(step *wire.SetupStep, body []byte) (declaration, error) {
	change, err := p.req.keyChange(step.ID, body)
	if err != nil {
		return nil, err
	}
	change.Reinstate = change.Reinstate || p.reinstates(step)
	next, err := p.req.a.Registry.Keys.PreviewKey(step.ID, change)
	if err != nil {
		return nil, err
	}
	old, exists := p.req.a.Registry.Keys.Key(step.ID)
	rotates := !exists || next.Rotations != old.Rotations
	if rotates {
		step.Changes = []wire.SetupChange{{Field: "key"}}
	} else if !next.PreviousUntil.Equal(old.PreviousUntil) {
		step.Changes = endOfOverlap()
	}
	if exists {
		p.expect(step, func(f *forecast) error { return f.changeKey(old, next) })
	}
	endsValue := change.Overlap == 0 && (rotates || p.req.key.ByPrevious)
	if step.ID == p.req.key.ID && (endsValue || !next.Everywhere() || !next.Can(wire.PermAdmin)) {
		return nil, errOwnKey()
	}
	return declareKey(next), nil
}
