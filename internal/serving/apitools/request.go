package apitools

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"golang.org/x/net/http/httpguts"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/proxy"
)

const (
	// callTimeout bounds a whole call. bodyTimeout bounds the wait for the body of its answer, which may be a stream.
	callTimeout = 5 * time.Minute
	bodyTimeout = 20 * time.Second
	// maxHeadBytes bounds the path, the query and the headers of a request together.
	maxHeadBytes = 32 << 10
)

// Request is a call of a tool whose arguments have a valid form.
type Request struct {
	// Account is the name that the model has given.
	Account string
	Method  string

	path, query string
	header      http.Header
	body        []byte
}

type arguments struct {
	Account string                     `json:"account"`
	Method  string                     `json:"method"`
	Path    string                     `json:"path"`
	Query   map[string]json.RawMessage `json:"query"`
	Headers map[string]string          `json:"headers"`
	Body    json.RawMessage            `json:"body"`
}

// Parse reads the arguments of a call. The error tells the model what to correct. Even then, the request has the
// account that the model has named, and the method if the tool has it.
func (t *Tool) Parse(raw json.RawMessage) (r Request, err error) {
	var in arguments
	d := json.NewDecoder(bytes.NewReader(raw))
	d.DisallowUnknownFields() // A filter or a body under a wrong name would otherwise be dropped unseen.
	decodeErr := d.Decode(&in)
	r.Account = in.Account
	method := strings.ToUpper(in.Method)
	if t == Read {
		method = cmp.Or(method, http.MethodGet)
	}
	if slices.Contains(t.methods, method) {
		r.Method = method
	}
	switch {
	case decodeErr != nil:
		return r, errors.New("the only arguments are the strings account, method and path, the object query, the object headers with strings as its values, and body")
	case r.Method == "":
		return r, fmt.Errorf("the method of %s must be one of %s", t.Name, strings.Join(t.methods, ", "))
	case in.Account == "" || in.Path == "":
		return r, errors.New("account and path are required")
	}
	if err := cmp.Or(r.setTarget(in.Path, in.Query), r.setHeader(in.Headers)); err != nil {
		return r, err
	}
	r.setBody(in.Body)
	switch {
	case t == Read && len(r.body) > 0:
		return r, fmt.Errorf("%s sends no body", t.Name)
	case r.headBytes() > maxHeadBytes:
		return r, fmt.Errorf("path, query and headers must have at most %d KiB together", maxHeadBytes>>10)
	}
	return r, nil
}

func (r *Request) headBytes() int {
	size := len(r.path) + len(r.query)
	for name, values := range r.header {
		size += len(name) + len(values[0])
	}
	return size
}

// setTarget keeps the query of the path as it is, because APIs sign the URLs of next pages.
func (r *Request) setTarget(target string, parameters map[string]json.RawMessage) error {
	if strings.Contains(target, "#") {
		return errors.New("path must not have a fragment; write # as %23")
	}
	path, query, _ := strings.Cut(escapeInvalid(target), "?")
	added := url.Values{}
	for name, raw := range parameters {
		var values []json.RawMessage
		if json.Unmarshal(raw, &values) != nil {
			values = []json.RawMessage{raw}
		}
		for _, value := range values {
			text, isString := asString(value)
			if !isString && bytes.ContainsAny(value, "{[") {
				return errors.New("each value in query must be a string, a number, a boolean or a list of those")
			}
			added.Add(name, text)
		}
	}
	if query != "" && len(added) > 0 {
		query += "&"
	}
	r.path = strings.TrimPrefix(path, "/")
	r.query = query + strings.ReplaceAll(added.Encode(), "+", "%20") // Not all APIs read + as a space.
	return nil
}

// asString returns the text of a JSON string, and any other value as it is written.
func asString(value json.RawMessage) (text string, isString bool) {
	if json.Unmarshal(value, &text) != nil {
		return string(value), false
	}
	return text, true
}

// escapeInvalid escapes the bytes that no URL can have, and leaves existing escapes as they are.
func escapeInvalid(target string) string {
	var escaped strings.Builder
	for _, b := range []byte(target) {
		if b <= ' ' || b > '~' || strings.IndexByte("\"<>\\^`{|}", b) >= 0 {
			fmt.Fprintf(&escaped, "%%%02X", b)
		} else {
			escaped.WriteByte(b)
		}
	}
	return escaped.String()
}

// transportHeaders say how a message travels. With a range or an encoding, an answer could evade the mask.
var transportHeaders = []string{
	"Accept-Charset", "Accept-Encoding", "Connection", "Content-Encoding", "Content-Length", "Expect", "Forwarded", "Host", "Keep-Alive",
	"Proxy-Authorization", "Proxy-Connection", "Range", "Te", "Trailer", "Transfer-Encoding", "Upgrade",
}

func (r *Request) setHeader(given map[string]string) error {
	r.header = http.Header{"Accept": {"application/json, */*;q=0.8"}}
	for _, name := range slices.Sorted(maps.Keys(given)) {
		// Some servers read _ as -.
		canonical := http.CanonicalHeaderKey(strings.ReplaceAll(name, "_", "-"))
		switch {
		case !httpguts.ValidHeaderFieldName(name) || !httpguts.ValidHeaderFieldValue(given[name]):
			return fmt.Errorf("the header %.64q has an invalid name or value", name)
		case proxy.IsOwnHeader(canonical) || slices.Contains(transportHeaders, canonical):
			return fmt.Errorf("the header %.64s cannot be set; leave it out", canonical)
		}
		r.header.Set(name, given[name])
	}
	return nil
}

func (r *Request) setBody(given json.RawMessage) {
	text, _ := asString(given)
	if text == "" {
		return
	}
	r.body = []byte(text)
	switch {
	case r.header.Get("Content-Type") != "":
	case json.Valid(r.body):
		r.header.Set("Content-Type", "application/json")
	default:
		r.header.Set("Content-Type", "text/plain; charset=utf-8")
	}
}

// Proxy sends a request to the API of an account, if the policy of the call's key allows that. A proxy.Proxy is one.
type Proxy interface {
	Do(r *http.Request, c proxy.Call) (*http.Response, error)
}

// Send sends the request for a key that sees the account. The errors are those of the proxy.
func (r Request) Send(ctx context.Context, p Proxy, key *access.Key, account model.Ref) (*Answer, error) {
	if !key.HasAPITools() {
		return nil, fmt.Errorf("%w: it lacks api_tools or allow", access.ErrPolicy)
	}
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	out, err := http.NewRequestWithContext(ctx, r.Method, "/", bytes.NewReader(r.body))
	if err != nil {
		return nil, err
	}
	out.URL.RawQuery = r.query
	out.Header = r.header
	res, err := p.Do(out, proxy.Call{Key: key.ForAPITools(), Ref: account, Path: r.path, ProxyBaseURL: pathMarker})
	if err != nil {
		return nil, err
	}
	defer res.Body.Close()
	defer time.AfterFunc(bodyTimeout, cancel).Stop()
	return readAnswer(res), nil
}
