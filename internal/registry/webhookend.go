package registry

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/events/delivery"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
)

// DeleteWebhook deletes a webhook and withdraws its secrets, or fails with model.ErrNotFound.
func (r *Registry) DeleteWebhook(ctx context.Context, tenant, id string) error {
	return r.endWebhook(ctx, tenant, id, func(*Webhook) []webhookSecret { return nil })
}

// PruneWebhook is [Registry.DeleteWebhook] for a webhook whose present secret may be declared again.
func (r *Registry) PruneWebhook(ctx context.Context, tenant, id string) error {
	return r.endWebhook(ctx, tenant, id, (*Webhook).withoutOldSecrets)
}

func (r *Registry) endWebhook(ctx context.Context, tenant, id string, spared func(*Webhook) []webhookSecret) error {
	name := delivery.EndpointID(tenant, id)
	return r.removeAfter(ctx, prefixWebhook+name, func(value []byte) error {
		if old, err := decodeWebhook(name, value, 0); err == nil { // A damaged webhook can be deleted too.
			return r.withdrawSecrets(ctx, old, spared(old), false)
		}
		return nil
	})
}

func (w *Webhook) withoutOldSecrets() []webhookSecret {
	return slices.DeleteFunc(slices.Clone(w.secrets), func(s webhookSecret) bool { return !s.Until.IsZero() })
}

// signingPeriod is a secret, and when it stops signing. The end is zero for the present secret.
type signingPeriod struct {
	secret model.Secret
	end    time.Time
	origin access.Origin
}

// openSecrets opens secrets of a webhook. It leaves out those that do not open, so that they can be replaced.
// After a rollback a secret is in the list twice, and its newer period counts.
func (r *Registry) openSecrets(ctx context.Context, w *Webhook, secrets []webhookSecret) (map[secretHash]signingPeriod, error) {
	all := make(map[secretHash]signingPeriod)
	for _, s := range slices.Backward(secrets) {
		secret, err := r.sealer.Open(ctx, w.secretLabel(s.Version), s.Sealed)
		if err == nil {
			all[hashOf(secret)] = signingPeriod{secret, s.Until, s.Origin}
		} else if !errors.Is(err, model.ErrSealed) {
			return nil, err
		}
	}
	return all, nil
}

// withdrawSecrets records the end of each secret of old that is not the present one among next.
//
// An application may give all its webhooks one secret, which deleting one of them must not withdraw. So a
// secret that another webhook has is withdrawn only if it may have leaked, which an overlap of zero says.
func (r *Registry) withdrawSecrets(ctx context.Context, old *Webhook, next []webhookSecret, leaked bool) error {
	before, err := r.openSecrets(ctx, old, old.secrets)
	if err != nil {
		return err
	}
	after, err := r.openSecrets(ctx, old, next)
	if err != nil {
		return err
	}
	for hash, was := range before {
		end := time.Now().UTC()
		if period, stays := after[hash]; stays {
			end = period.end
		} else if !was.end.IsZero() && was.end.Before(end) {
			end = was.end
		}
		sharesIt := func(w *Webhook) bool { return w.Name() != old.Name() && r.SignsWith(ctx, w, was.secret) }
		if end.IsZero() || !leaked && slices.ContainsFunc(r.Webhooks(), sharesIt) {
			continue
		}
		if err := r.withdraw(ctx, hash, withdrawal{At: end, Pool: poolOf(old.Tenant, "webhook")}); err != nil {
			return err
		}
	}
	return nil
}

// CheckWebhookSecret returns an [ErrWithdrawn] if a secret is withdrawn, unless it still signs for the webhook old,
// which is nil for a new webhook.
func (r *Registry) CheckWebhookSecret(ctx context.Context, old *Webhook, secret model.Secret) error {
	if secret.IsZero() {
		return nil
	}
	if old != nil {
		periods, err := r.openSecrets(ctx, old, old.secrets)
		if err != nil {
			return err
		}
		if period, has := periods[hashOf(secret)]; has {
			if period.end.IsZero() || time.Now().Before(period.end) {
				return nil
			}
			return withdrawnAt(period.end)
		}
	}
	return r.checkNotWithdrawn(hashOf(secret))
}

// editSigned is [Registry.editWebhook] for changes that can replace or end secrets. given is the secret that the
// caller has sent, if any.
func (r *Registry) editSigned(ctx context.Context, tenant, id string, given model.Secret, c WebhookChange, fn func(old *Webhook) (*Webhook, error)) (w *Webhook, err error) {
	edit := func() error {
		w, err = r.editWebhook(ctx, tenant, id, func(old *Webhook) (*Webhook, error) {
			next, err := fn(old)
			if err == nil && !c.Reinstate {
				err = r.CheckWebhookSecret(ctx, old, given)
			}
			if err != nil {
				return nil, err
			}
			next.urlOrigin = c.Origin
			if old == nil {
				return next, nil
			}
			if next.URL == old.URL {
				next.urlOrigin = old.urlOrigin
			}
			return next, r.withdrawSecrets(ctx, old, next.secrets, c.Overlap == 0)
		})
		return err
	}
	if old, ok := r.Webhook(tenant, id); given.IsZero() || ok && r.SignsWith(ctx, old, given) {
		err = edit() // Keeping a secret that was withdrawn at another webhook does not reinstate it.
	} else {
		err = r.reinstating(ctx, hashOf(given), edit)
	}
	return w, err
}
