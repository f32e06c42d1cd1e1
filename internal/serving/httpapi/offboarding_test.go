package httpapi_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
)

func TestDeletingAUserSparesASuccessor(t *testing.T) {
	const ann = "/v1/tenants/acme/users/ann"
	for _, c := range []struct {
		entry model.ConnectionKind
		state model.State
		path  string
		want  int
	}{
		{model.ConnectionHolderChanged, model.StateActive, ann, http.StatusConflict},
		{model.ConnectionHolderChanged, model.StateNeedsReauth, ann + "?again=true", http.StatusConflict},
		{model.ConnectionHolderChanged, model.StateActive, ann + "?include_taken_over=maybe", http.StatusBadRequest},
		{model.ConnectionHolderChanged, model.StateActive, ann + "?include_taken_over=true", http.StatusAccepted},
		{model.ConnectionHolderChanged, model.StateDisconnected, ann, http.StatusAccepted},
		{model.ConnectionReconnected, model.StateActive, ann, http.StatusAccepted},
		{model.ConnectionHolderChanged, model.StateActive, "/v1/tenants/acme/users/bob", http.StatusAccepted},
		{model.ConnectionHolderChanged, model.StateActive, "/v1/tenants/acme", http.StatusAccepted},
	} {
		w := apitest.NewWorld(t)
		r := w.Records[model.Ref{Tenant: "acme", ID: "gh"}]
		r.User, r.State, r.Connections.NextLine = "ann", c.state, 3
		r.Connections.Add(c.entry, time.Now())
		rec := w.Call("DELETE", c.path, apitest.AdminKey, "")
		if rec.Code != c.want {
			t.Errorf("%+v: %d %s", c, rec.Code, rec.Body)
		}
		switch path, _, _ := strings.Cut(c.path, "?"); c.want {
		case http.StatusConflict:
			_, err := w.Registry.Jobs.UserDeletion("acme", "ann")
			if text := rec.Body.String(); err == nil || !strings.Contains(text, `"reason":"taken_over"`) || !strings.Contains(text, "acme/gh") {
				t.Errorf("%+v: the deletion has begun, or is refused with %s", c, text)
			}
		case http.StatusAccepted:
			if rec := w.Call("DELETE", path, apitest.AdminKey, ""); rec.Code != c.want {
				t.Errorf("%+v, while the deletion is under way: %d %s", c, rec.Code, rec.Body)
			}
		}
	}
}
