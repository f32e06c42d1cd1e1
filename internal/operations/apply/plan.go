package apply

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

// pageSize is the most items that the API lists at once.
const pageSize = 1000

// Plan is what makes an installation equal to the files.
type Plan struct {
	Installation string `json:"installation"`
	Set          string `json:"set"`
	Steps        []Step `json:"steps"`
}

// Step concerns one object.
type Step struct {
	wire.SetupStep
	// Accounts is the number of connected accounts that the step endangers.
	Accounts int `json:"accounts,omitempty"`

	// Retires is set if the step deletes a key by retiring it.
	Retires bool `json:"retires,omitempty"`

	object    *object // nil if the files do not have it
	put       bool    // more differs than the set that manages it
	reinstate bool    // it may get a withdrawn secret
}

// Name returns the object's kind and id.
func (s Step) Name() string { return s.Kind + "/" + s.ID }

// Acts reports whether the step changes something.
func (s Step) Acts() bool { return s.Action != wire.SetupUnchanged && s.Action != wire.SetupLeftOver }

// Adopts reports whether the step only lets the set manage an object that is equal to its declaration.
func (s Step) Adopts() bool { return s.Action == wire.SetupUnchanged && s.Set == "" }

// Differs reports whether any step changes something.
func (p *Plan) Differs() bool { return slices.ContainsFunc(p.Steps, Step.Acts) }

// Options are the fields of [wire.NewSetupPlan] that do not come from the files.
type Options struct {
	Prune, KeepLinks bool
	Reinstate        []string
}

// Plan compares the files with an installation, and changes nothing.
// If the node would refuse some objects, the error is [Problems].
func (f *Files) Plan(ctx context.Context, api *client.Client, opt Options) (*Plan, error) {
	for _, name := range opt.Reinstate {
		if f.objects[name] == nil {
			return nil, fmt.Errorf("%s cannot be reinstated, because the files do not have it", name)
		}
	}
	installation, err := api.Installation(ctx)
	if isNotFound(err) {
		return nil, fmt.Errorf("the node may be of a version that cannot apply files: %w", err)
	}
	if err = cmp.Or(err, f.checkTargets(installation.Name)); err != nil { // No secret has been sent yet.
		return nil, err
	}
	asked := wire.NewSetupPlan{Set: f.set, Prune: opt.Prune, KeepLinks: opt.KeepLinks, Reinstate: opt.Reinstate, Objects: []wire.SetupObject{}}
	for _, o := range f.objects {
		fields, err := json.Marshal(o.fields)
		if err != nil {
			return nil, err
		}
		asked.Objects = append(asked.Objects, wire.SetupObject{Kind: o.kind, ID: o.id, Fields: fields})
	}
	answer, err := api.PlanSetup(ctx, asked)
	if err != nil {
		return nil, err
	}
	plan := &Plan{Installation: installation.Name, Set: f.set, Steps: []Step{}}
	var problems Problems
	for _, planned := range answer.Steps {
		s := f.step(planned)
		s.reinstate = slices.Contains(opt.Reinstate, s.Name())
		s.Retires = opt.KeepLinks && s.Kind == wire.SetupKeys && s.Action == wire.SetupDelete
		switch {
		case s.Action == wire.SetupCreate && s.object != nil && len(s.object.lacking) > 0:
			for _, name := range slices.Sorted(maps.Keys(s.object.lacking)) {
				problems.add(Place{s.object.at.File, s.object.lines[name]}, "%s is new, so it has no stored %s to keep; give %s a value", s.Name(), name, s.object.lacking[name])
			}
		case s.Problem != "" && s.object != nil:
			problems.add(s.object.placeOf(s.Problem), "%s: %s", s.Name(), s.object.redact(s.Problem))
		case s.Problem != "":
			problems = append(problems, s.Name()+" cannot be deleted: "+s.Problem)
		default:
			if s.Accounts, err = countAccounts(ctx, api, s.Endangers); err != nil {
				return nil, fmt.Errorf("count the accounts that %s affects: %w", s.Name(), err)
			}
		}
		plan.Steps = append(plan.Steps, s)
	}
	if len(problems) > 0 {
		return nil, problems.err()
	}
	return plan, nil
}

func (f *Files) checkTargets(installation string) error {
	var problems Problems
	is := "is " + installation
	if installation == "" {
		is = "has no name; name it with grantd installation rename, or grantd dev --installation"
	}
	for _, t := range f.targets {
		if !slices.Contains(t.names, installation) {
			problems.add(t.at, "the file is for %s, but this installation %s", strings.Join(t.names, " or "), is)
		}
	}
	return problems.err()
}

// step hides referenced values, and adds the change of the set that manages an existing object.
func (f *Files) step(planned wire.SetupStep) Step {
	s := Step{SetupStep: planned}
	if s.object = f.objects[s.Name()]; s.object == nil {
		return s
	}
	s.put = s.Acts()
	for i, c := range s.Changes {
		if len(s.object.referenced[c.Field]) > 0 {
			s.Changes[i] = wire.SetupChange{Field: c.Field}
		}
	}
	if s.Set != "" && s.Set != f.set {
		c := wire.SetupChange{Field: fieldSet, From: wire.AppendString(nil, s.Set), To: wire.AppendString(nil, f.set)}
		s.Action, s.Changes = wire.SetupUpdate, append(s.Changes, c)
	}
	return s
}

var word = regexp.MustCompile(`[\w-]+`)

// placeOf returns the line of the first field that a message names, if the object has that field, and otherwise
// the object's first line.
func (o *object) placeOf(message string) Place {
	known := kindFields(o.kind)
	for _, name := range word.FindAllString(message, -1) {
		if line, ok := o.lines[name]; ok || known[name] != nil {
			return Place{o.at.File, cmp.Or(line, o.at.Line)}
		}
	}
	return o.at
}

func countAccounts(ctx context.Context, api *client.Client, integrations []string) (count int, err error) {
	for _, id := range integrations {
		for a, err := range api.AllAccounts(ctx, client.AccountFilter{Integration: id, Limit: pageSize}) {
			if err != nil {
				return 0, err
			}
			if a.Integration == id && a.State != wire.StateDisconnected { // The list includes tenants' own integrations.
				count++
			}
		}
	}
	return count, nil
}
