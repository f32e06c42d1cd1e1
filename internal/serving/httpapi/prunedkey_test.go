package httpapi_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
)

const declaredKey = `{"tenant":"acme","permissions":["proxy"],"key":"q7Zk2mXw9RtB4vLp8NcY3hJd6FsG1aUe"}`

func worldWithPrunedKey(t *testing.T) *apitest.World {
	w := newUsersWorld(t).World
	keyFrom(t, w, "PUT", "/v1/keys/worker", apitest.AdminKey, declaredKey)
	for _, want := range []int{http.StatusNoContent, http.StatusNotFound} {
		if rec := w.Call("DELETE", "/v1/keys/worker?prune=true", apitest.AdminKey, ""); rec.Code != want {
			t.Fatalf("pruning: got %d, want %d: %s", rec.Code, want, rec.Body)
		}
	}
	return w
}

func TestWhoCanWithdrawTheValueOfAPrunedKey(t *testing.T) {
	for caller, want := range map[string]int{
		`{"tenant":"*","permissions":["admin"]}`:                            http.StatusNoContent,
		`{"tenant":"acme","permissions":["admin"]}`:                         http.StatusNoContent,
		`{"tenant":"globex","permissions":["admin"]}`:                       http.StatusNotFound,
		`{"tenant":"acme","permissions":["admin"],"integrations":["mail"]}`: http.StatusNotFound,
		`{"tenant":"acme","permissions":["proxy"]}`:                         http.StatusForbidden,
	} {
		w := worldWithPrunedKey(t)
		key := keyFrom(t, w, "POST", "/v1/keys", apitest.AdminKey, caller)
		if rec := w.Call("DELETE", "/v1/keys/worker", key, ""); rec.Code != want {
			t.Errorf("%s: got %d, want %d: %s", caller, rec.Code, want, rec.Body)
		}
		again := w.Call("PUT", "/v1/keys/worker", apitest.AdminKey, declaredKey)
		if isWithdrawn := again.Code == http.StatusConflict; isWithdrawn != (want == http.StatusNoContent) {
			t.Errorf("%s: declaring the key again gives %d", caller, again.Code)
		}
	}
}

func TestDeletingAPrunedKeyNamesTheKeyThatHasItsValue(t *testing.T) {
	w := worldWithPrunedKey(t)
	tenantsAdmin := keyFrom(t, w, "POST", "/v1/keys", apitest.AdminKey, `{"tenant":"acme","permissions":["admin"]}`)
	keyFrom(t, w, "PUT", "/v1/keys/renamed", apitest.AdminKey, strings.Replace(declaredKey, "acme", "globex", 1))
	for caller, seesKey := range map[string]bool{apitest.AdminKey: true, tenantsAdmin: false} {
		rec := w.Call("DELETE", "/v1/keys/worker", caller, "")
		if rec.Code != http.StatusBadRequest || strings.Contains(rec.Body.String(), "renamed") != seesKey {
			t.Errorf("got %d: %s", rec.Code, rec.Body)
		}
	}
}
