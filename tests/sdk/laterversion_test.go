package sdk

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path"
	"regexp"
	"sync"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
)

// laterVersion forwards requests to a node, and changes the answers as a later version may: every object
// gets new fields, and every enumeration has a new value.
type laterVersion struct {
	*httptest.Server
	doc    *openapi3.T
	called sync.Map // its keys are the tags of operations
}

func startLaterVersion(t *testing.T, addr string) *laterVersion {
	t.Helper()
	doc, err := openapi3.NewLoader().LoadFromFile(document)
	must(t, err)
	node, err := url.Parse(addr)
	must(t, err)
	v := &laterVersion{doc: doc}
	proxy := httputil.NewSingleHostReverseProxy(node)
	proxy.ModifyResponse = v.change
	v.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// An import answers while it reads. Otherwise the server would close the request's body at that moment.
		if err := http.NewResponseController(w).EnableFullDuplex(); err != nil {
			t.Error(err)
		}
		proxy.ServeHTTP(w, r)
	}))
	t.Cleanup(v.Close)
	return v
}

var pathParameter = regexp.MustCompile(`\{\w+\}`)

func (v *laterVersion) operation(r *http.Request) *openapi3.Operation {
	for _, template := range v.doc.Paths.InMatchingOrder() {
		if ok, _ := path.Match(pathParameter.ReplaceAllString(template, "*"), r.URL.EscapedPath()); ok {
			return v.doc.Paths.Value(template).GetOperation(r.Method)
		}
	}
	return nil
}

func (v *laterVersion) change(res *http.Response) error {
	op := v.operation(res.Request)
	if op == nil {
		return fmt.Errorf("%s is not documented", res.Request.URL.Path)
	}
	v.called.Store(op.Tags[0], true)
	described := op.Responses.Status(res.StatusCode)
	if described == nil {
		return nil
	}
	media := described.Value.Content.Get(res.Header.Get("Content-Type"))
	if media == nil || media.Schema == nil || media.Schema.Value.Type.Is("string") {
		return nil
	}
	defer res.Body.Close()
	var answer any
	if err := json.NewDecoder(res.Body).Decode(&answer); err != nil {
		return err
	}
	body, err := json.Marshal(extend(answer, media.Schema))
	res.Body = io.NopCloser(bytes.NewReader(body))
	res.Header.Del("Content-Length")
	return err
}

func extend(value any, ref *openapi3.SchemaRef) any {
	if ref == nil {
		return value
	}
	s := ref.Value
	switch value := value.(type) {
	case string:
		if s.Enum != nil || s.Extensions["x-extensible-enum"] != nil {
			return "later_value"
		}
	case []any:
		for i, item := range value {
			value[i] = extend(item, s.Items)
		}
	case map[string]any:
		for _, part := range s.AllOf {
			extend(value, part)
		}
		for name, member := range value {
			value[name] = extend(member, s.Properties[name])
		}
		if len(s.Properties) > 0 {
			value["later_text"] = "a"
			value["later_null"] = nil
			value["later_list"] = []any{map[string]any{"a": 1}}
		}
	}
	return value
}

func (v *laterVersion) expectEveryGroup(t *testing.T) {
	t.Helper()
	for _, tag := range v.doc.Tags {
		if _, ok := v.called.Load(tag.Name); !ok && tag.Name != "Webhook receiver" {
			t.Errorf("no operation of the group %q was called", tag.Name)
		}
	}
}
