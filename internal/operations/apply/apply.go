package apply

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/util/time/retry"
	"github.com/grantd/grantd/wire"
)

// ErrEndangers refuses a plan after which connected accounts may stop working.
var ErrEndangers = errors.New("the changes endanger connected accounts, so nothing was changed")

// Behind a load balancer, a request can reach a node that does not have the previous write yet.
const (
	catchUpTries = 7
	catchUpWait  = 20 * time.Millisecond
)

// Apply takes the steps in order, and stops at the first that fails. It takes none if one endangers accounts,
// unless that is allowed. It returns the node's warnings about the steps that it took.
func (p *Plan) Apply(ctx context.Context, api *client.Client, mayEndanger bool) (warnings []string, err error) {
	for _, s := range p.Steps {
		switch {
		case s.Accounts == 0:
		case s.Kind == wire.SetupIntegrations && s.Action == wire.SetupDelete:
			return nil, fmt.Errorf("%s cannot be deleted while accounts are connected, so nothing was changed; first end them with grantd disconnect", s.Name())
		case !mayEndanger:
			return nil, ErrEndangers
		}
	}
	for _, s := range p.Steps {
		said, err := s.take(ctx, api, p.Set, mayEndanger)
		for _, w := range said {
			warnings = append(warnings, s.Name()+": "+w)
		}
		if err != nil {
			return warnings, fmt.Errorf("stopped at %s; the steps before it are done, and the next run continues there: %w", s.Name(), err)
		}
	}
	return warnings, nil
}

func isNotFound(err error) bool { return client.CodeOf(err) == wire.CodeNotFound }

func (s Step) take(ctx context.Context, api *client.Client, set string, mayEndanger bool) (warnings []string, err error) {
	if s.Action == wire.SetupDelete {
		if err = s.delete(ctx, api); isNotFound(err) {
			return nil, nil
		}
		return nil, err
	}
	if s.put {
		warnings, err = s.store(ctx, api, mayEndanger)
		if refusal, ok := errors.AsType[*client.Error](err); ok {
			refusal.Detail = s.object.redact(refusal.Detail)
		}
	}
	if err != nil || s.Set == set {
		return warnings, err
	}
	return warnings, retry.Do(ctx, catchUpTries, catchUpWait, isNotFound, func() error {
		return api.Manage(ctx, wire.ManagedObject{Kind: s.Kind, ID: s.ID, Set: set})
	})
}

func (s Step) store(ctx context.Context, api *client.Client, mayEndanger bool) (warnings []string, err error) {
	switch s.Kind {
	case wire.SetupProviders:
		_, err = send(s.object, func(fields map[string]json.RawMessage) (wire.Provider, error) {
			return api.PutProvider(ctx, s.ID, fields)
		})
		return nil, err
	case wire.SetupIntegrations:
		stored, err := send(s.object, func(n wire.NewIntegration) (wire.Integration, error) {
			if !slices.ContainsFunc(s.Changes, func(c wire.SetupChange) bool { return c.Field == "client_key" }) {
				n.ClientKey = "" // A generated key would be generated again.
			}
			n.Version, n.EndangerAccounts = s.Version, mayEndanger
			return api.PutIntegration(ctx, s.ID, n)
		})
		if stored.State == wire.IntegrationMisconfigured {
			warnings = []string{"it is stored, but misconfigured: " + s.object.redact(stored.Reason)}
		}
		return append(warnings, stored.Warnings...), err
	case wire.SetupWebhooks:
		stored, err := send(s.object, func(n wire.NewWebhook) (wire.WebhookWithSecret, error) {
			n.Tenant, n.Reinstate = HookOf(s.ID).Tenant, s.reinstate
			return api.PutWebhook(ctx, HookOf(s.ID).ID, n)
		})
		return stored.Warnings, err
	}
	stored, err := send(s.object, func(d wire.KeyDeclaration) (wire.CreatedKey, error) {
		d.Reinstate = s.reinstate
		return api.PutKey(ctx, s.ID, d)
	})
	return stored.Warnings, err
}

// send calls put with the fields of an object.
func send[Body, Answer any](o *object, put func(Body) (Answer, error)) (answer Answer, err error) {
	var body Body
	text, err := json.Marshal(o.fields)
	if err = cmp.Or(err, json.Unmarshal(text, &body)); err != nil {
		return answer, err
	}
	return put(body)
}

func (s Step) delete(ctx context.Context, api *client.Client) error {
	switch s.Kind {
	case wire.SetupProviders:
		return api.DeleteProvider(ctx, s.ID)
	case wire.SetupIntegrations:
		return api.DeleteIntegration(ctx, s.ID)
	case wire.SetupWebhooks:
		return api.PruneWebhook(ctx, HookOf(s.ID))
	case wire.SetupKeys:
		if s.Retires {
			_, err := api.RetireKey(ctx, s.ID)
			return err
		}
		return api.PruneKey(ctx, s.ID)
	}
	return errors.New("this version of grantd does not know that kind of object")
}

// HookOf returns the webhook with a name of the form ID or TENANT/ID.
func HookOf(name string) client.Hook {
	if tenant, id, ok := strings.Cut(name, "/"); ok {
		return client.Hook{Tenant: tenant, ID: id}
	}
	return client.Hook{ID: name}
}
