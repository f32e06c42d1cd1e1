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

// Every order of up to five steps, and then one deletion. A digit declares that value, p prunes and d deletes.
func TestOneDeletionWithdrawsEveryPrunedValue(t *testing.T) {
	w := newUsersWorld(t).World
	orders := []string{"1"}
	for i := 0; len(orders[i]) < 5; i++ {
		next := "pd"
		if strings.ContainsAny(orders[i][len(orders[i])-1:], "pd") {
			next = "123pd"
		}
		for _, step := range next {
			orders = append(orders, orders[i]+string(step))
		}
	}
	for _, order := range orders {
		path := "/v1/keys/k" + order
		declare := func(value rune) int {
			body := strings.Replace(declaredKey, "q7Zk", order+"x"+string(value)+"q7Zk", 1)
			return w.Call("PUT", path, apitest.AdminKey, body).Code
		}
		for _, step := range order + "d" {
			switch step {
			case 'p':
				w.Call("DELETE", path+"?prune=true", apitest.AdminKey, "")
			case 'd':
				w.Call("DELETE", path, apitest.AdminKey, "")
			default:
				declare(step)
			}
		}
		if code := w.Call("DELETE", path, apitest.AdminKey, "").Code; code != http.StatusNotFound {
			t.Errorf("%s: a second deletion gives %d", order, code)
		}
		for _, value := range "123" {
			code := declare(value)
			if isWithdrawn := code == http.StatusConflict; isWithdrawn != strings.ContainsRune(order, value) {
				t.Errorf("%s: declaring value %c gives %d", order, value, code)
			}
		}
	}
}

func TestDeletionSparesPrunedValuesThatAreInUseOrHidden(t *testing.T) {
	for _, last := range []string{"?prune=true", ""} {
		w := newUsersWorld(t).World
		tenantsAdmin := keyFrom(t, w, "POST", "/v1/keys", apitest.AdminKey, `{"tenant":"acme","permissions":["admin"]}`)
		own := strings.Replace(declaredKey, "q7Zk", "own1", 1)
		inUse := strings.Replace(declaredKey, "q7Zk", "used", 1)
		hidden := strings.Replace(declaredKey, "acme", "globex", 1)
		must := func(want int, method, path, key, body string) {
			t.Helper()
			if rec := w.Call(method, "/v1/keys/"+path, key, body); rec.Code != want {
				t.Fatalf("%s %s: got %d, want %d: %s", method, path, rec.Code, want, rec.Body)
			}
		}
		for _, body := range []string{own, inUse, hidden} {
			keyFrom(t, w, "PUT", "/v1/keys/worker", apitest.AdminKey, body)
			must(http.StatusNoContent, "DELETE", "worker?prune=true", apitest.AdminKey, "")
		}
		keyFrom(t, w, "PUT", "/v1/keys/renamed", apitest.AdminKey, inUse)
		keyFrom(t, w, "PUT", "/v1/keys/worker", apitest.AdminKey, strings.Replace(declaredKey, "q7Zk", "last", 1))
		if last != "" {
			must(http.StatusNoContent, "DELETE", "worker"+last, apitest.AdminKey, "")
		}

		must(http.StatusNoContent, "DELETE", "worker", tenantsAdmin, "")

		must(http.StatusConflict, "PUT", "a", apitest.AdminKey, own)
		must(http.StatusNoContent, "DELETE", "renamed?prune=true", apitest.AdminKey, "")
		keyFrom(t, w, "PUT", "/v1/keys/b", apitest.AdminKey, inUse)
		keyFrom(t, w, "PUT", "/v1/keys/c", apitest.AdminKey, hidden)
	}
}
