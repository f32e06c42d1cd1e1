package dashboard

import (
	"strings"

	"github.com/grantd/grantd/wire"
)

// effectsOfDeleting returns the sentences that a confirmation adds about what else a deletion invalidates or leaves. Each
// begins with a space. A failure does not prevent the deletion.
func (v *visit) effectsOfDeleting(kind, id string) string {
	list, err := v.api().Effects(v.r.Context(), wire.PlannedChange{Kind: kind, ID: id, Action: wire.ChangeDelete})
	if err != nil {
		return " What else this ends or leaves is not known."
	}
	var text strings.Builder
	for _, e := range list.Effects {
		text.WriteString(" " + e.Text)
	}
	return text.String()
}
