package httpapi_test

import (
	"fmt"
	"testing"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
)

func TestARefreshTokenShowsThatOfflineAccessWasGranted(t *testing.T) {
	t.Parallel()
	for refreshToken, want := range map[string]string{"sealed": "[write]", "": "[write offline_access]"} {
		w := apitest.NewWorld(t)
		record := w.Records[model.Ref{Tenant: "acme", ID: "gh"}]
		record.Scopes = model.Scopes{Requested: []string{"read", "write", "offline_access"}, Granted: []string{"read"}}
		record.Credential.RefreshToken = model.Sealed(refreshToken)
		if got := fmt.Sprint(body(t, w.Call("GET", apitest.AcmeGitHub, apitest.AdminKey, ""))["missing_scopes"]); got != want {
			t.Errorf("with the refresh token %q, %s is missing, want %s", refreshToken, got, want)
		}
	}
}
