package httpapi

import (
	"cmp"
	"errors"
	"net/http"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/registry/apikeys"
	"github.com/grantd/grantd/internal/registry/webhooks"
	"github.com/grantd/grantd/wire"
)

// listEffects answers POST /v1/effects. It is a route of its own, because an older node could ignore a parameter for
// a dry run, and make the change.
func (a *api) listEffects(req *request) error {
	if err := req.need(wire.PermAdmin); err != nil {
		return err
	}
	var in wire.PlannedChange
	if err := req.decodeBody(&in); err != nil {
		return err
	}
	if len(in.Fields) == 0 {
		in.Fields = []byte("{}")
	}
	f := forecast{req: req, effects: []wire.Effect{}}
	var err error
	switch {
	case in.Kind == wire.SetupKeys && in.ID == apikeys.AdminKeyID:
		err = f.changeOfAdminKey(in)
	case in.Kind == wire.SetupKeys:
		err = f.changeOfKey(in)
	case in.Kind == wire.SetupWebhooks:
		err = f.changeOfWebhook(in)
	case in.Kind == wire.SetupIntegrations:
		err = f.changeOfIntegration(in)
	default:
		err = fieldError("kind", "must be keys, webhooks or integrations")
	}
	if err != nil {
		return err
	}
	return req.json(http.StatusOK, wire.EffectList{Effects: f.effects})
}

func errNoSuchAction() error { return fieldError("action", "is not possible for this object") }

// plannedOverlap reads the overlap of a change, and the new secret if the change is that of a webhook.
func plannedOverlap(c wire.PlannedChange) (time.Duration, model.Secret, error) {
	var in struct {
		Overlap string      `json:"overlap" clean:"text"`
		Secret  wire.Secret `json:"secret" clean:"token"`
	}
	if _, err := decodeOpen(c.Fields, &in); err != nil {
		return 0, model.Secret{}, err
	}
	overlap, err := overlapOf(in.Overlap)
	return overlap, model.NewSecret(in.Secret.Reveal()), err
}

func (f *forecast) changeOfAdminKey(c wire.PlannedChange) error {
	overlap, _, err := plannedOverlap(c)
	if err = cmp.Or(f.req.operatorOfEverything(), err); err != nil {
		return err
	}
	if c.Action != wire.ChangeRotate {
		return errNoSuchAction()
	}
	return f.rotateAdminKey(overlap)
}

func (f *forecast) changeOfKey(c wire.PlannedChange) error {
	req := f.req
	keys := req.a.Registry.Keys
	old, exists := keys.Key(c.ID)
	isVisible := exists && req.key.Covers(old)
	var (
		change apikeys.Change
		next   *access.Key
		err    error
	)
	switch {
	case c.Action == wire.ChangeUpdate:
		change, err = req.keyChange(c.ID, c.Fields)
		change.Fresh = apikeys.NewKeyText(c.ID)
	case !isVisible && c.Action == wire.ChangeDelete:
		return f.deletePrunedKey(c.ID)
	case !isVisible:
		return notFound()
	case c.Action == wire.ChangeDelete, c.Action == wire.ChangeRetire:
		if err := keys.CheckMayReplace(req.key.Makes(), c.ID); err != nil {
			return err
		}
		return f.removeKey(old, c.Action == wire.ChangeRetire)
	case c.Action == wire.ChangeRotate:
		var in wire.KeyRotation
		if err = decode(c.Fields, &in); err == nil {
			change, _, err = req.keyRotation(c.ID, in)
		}
	default:
		return errNoSuchAction()
	}
	if err == nil {
		next, err = keys.PreviewKey(c.ID, change)
	}
	if err != nil || !exists {
		return err
	}
	return f.changeKey(old, next)
}

func (f *forecast) deletePrunedKey(id string) error {
	err := f.req.a.Registry.Keys.CheckWithdrawPruned(f.req.key, id)
	if errors.Is(err, model.ErrNotFound) {
		return notFound()
	}
	if err == nil {
		text := "The key is pruned already. Withdraws its values, except those that another key has."
		f.effects = append(f.effects, wire.Effect{Kind: wire.TracedKeys, Ends: true, Count: 1, IDs: []string{id}, Text: text})
	}
	return err
}

func (f *forecast) changeOfWebhook(c wire.PlannedChange) error {
	req := f.req
	asked, id := webhooks.SplitWebhookID(c.ID)
	tenant, err := req.webhookTenant(asked)
	if err != nil {
		return err
	}
	w, ok := req.a.Registry.Webhooks.Webhook(tenant, id)
	if !ok || !req.seesWebhook(w) {
		return notFound()
	}
	overlap, secret, err := plannedOverlap(c)
	switch {
	case err != nil:
		return err
	case c.Action == wire.ChangeDelete:
		return f.deleteWebhook(w)
	case c.Action != wire.ChangeRotate && c.Action != wire.ChangeUpdate:
		return errNoSuchAction()
	}
	keepsSecret := req.a.Registry.Webhooks.SignsWith(&req.ctx, w, secret)
	if secret.IsZero() {
		keepsSecret = c.Action == wire.ChangeUpdate
	}
	return f.changeWebhook(w, overlap, keepsSecret)
}

func (f *forecast) changeOfIntegration(c wire.PlannedChange) error {
	if err := f.req.operator(); err != nil {
		return err
	}
	if _, ok := f.req.a.Registry.Integrations.Integration(c.ID); !ok || !f.req.key.SeesIntegration(c.ID) {
		return notFound()
	}
	if c.Action != wire.ChangeDelete {
		return errNoSuchAction()
	}
	return f.deleteIntegration(c.ID)
}
