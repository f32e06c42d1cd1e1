package dashboard

import (
	"net/url"

	"github.com/grantd/grantd/wire"
)

// deleteIntegration answers /ui/integrations/{id}/delete. It asks first.
func (v *visit) deleteIntegration() error {
	in, err := v.integrationToChange()
	if err != nil {
		return err
	}
	if !v.isConfirmed(url.Values{"created": {stamp(in.CreatedAt)}, "revision": {in.Version}}) {
		text := "Its settings and secrets are deleted for good. That is refused while one of its accounts is connected." +
			v.effectsOfDeleting(wire.SetupIntegrations, in.ID)
		return v.ask("Delete the integration "+in.ID+"?", text, "Delete", integrationPath(in.ID))
	}
	if err := v.api().DeleteIntegration(v.r.Context(), in.ID); err != nil {
		v.refuse(err)
		return v.integration()
	}
	return v.back("/ui/integrations", "integration-deleted")
}
