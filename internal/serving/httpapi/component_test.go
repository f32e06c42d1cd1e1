package httpapi_test

import (
	"bytes"
	"compress/gzip"
	"io"
	"net/http"
	"testing"

	"github.com/grantd/grantd/client/js"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
)

// TestComponentStaysSmall holds what docs/connect/component.md promises.
func TestComponentStaysSmall(t *testing.T) {
	w := apitest.NewWorld(t)
	get := func(header ...string) (*http.Response, []byte) {
		rec := w.Call("GET", "/connections.js", "", "", header...)
		return rec.Result(), rec.Body.Bytes()
	}
	plain, body := get()
	if !bytes.Equal(body, js.Connections) {
		t.Errorf("a caller that accepts no compression gets %d of %d bytes", len(body), len(js.Connections))
	}
	for _, accepted := range []string{"gzip, deflate, br, zstd", "gzip"} {
		var res *http.Response
		if res, body = get("Accept-Encoding", accepted); len(body) >= 27_000 || res.Header.Get("Vary") != "Accept-Encoding" {
			t.Errorf("%s: %d bytes, %v", accepted, len(body), res.Header)
		}
	}
	packed, err := gzip.NewReader(bytes.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	if module, err := io.ReadAll(packed); err != nil || !bytes.Equal(module, js.Connections) {
		t.Errorf("unpacked, it has %d of %d bytes: %v", len(module), len(js.Connections), err)
	}
	if res, _ := get("Accept-Encoding", "gzip", "If-None-Match", plain.Header.Get("ETag")); res.StatusCode != http.StatusNotModified {
		t.Errorf("a caller that has it gets %d", res.StatusCode)
	}
}
