package scenarios

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/grantd/grantd/wire"
)

// succeeds reports whether a request gets the API's answer of success.
func succeeds(t testing.TB, through http.RoundTripper, address string) bool {
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, address, nil)
	if err != nil {
		t.Fatal(err)
	}
	res, err := through.RoundTrip(req)
	if err != nil {
		return false
	}
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	return err == nil && strings.Contains(string(body), `"ok":true`)
}

// entered returns values as a customer would enter them for these inputs.
func entered(names ...string) wire.Credentials {
	c := wire.Credentials{Type: wire.TypeValues, Values: map[string]wire.Secret{}}
	for _, name := range names {
		c.Values[name] = wire.Secret("entered-" + name)
	}
	return c
}
