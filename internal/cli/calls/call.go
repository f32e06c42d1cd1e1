package calls

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"

	"github.com/spf13/pflag"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/wire"
)

// apiCall is a call of a provider's API.
type apiCall struct {
	method   string
	fields   map[string]json.RawMessage
	header   http.Header
	data     string
	paginate bool
}

func CallCommand() command.Command {
	var o = apiCall{header: http.Header{}, fields: map[string]json.RawMessage{}}
	return command.Command{
		Name:       "call",
		Args:       []string{"TENANT/ID", "PATH"},
		MayBeEmpty: "PATH",
		Short:      "call the API of an account's provider, and print its answer",
		Long: `PATH is relative to the base URL of the provider's API, such as /contacts?limit=10. To reach
another address of the same provider, give a complete URL. grantd adds the account's credential
to the request. If the answer is a redirect, or its status is 400 or higher, the command prints
the answer and fails. It names the address of a redirect, and does not follow it.`,
		Flags: func(fs *pflag.FlagSet) {
			fs.StringVar(&o.method, "method", "", "HTTP `method` (default GET, or POST with a body)")
			fs.Func("field", "add `name=value` to a JSON body, or to the query with --method GET. A value that is valid JSON keeps its type. Can be repeated", o.addField)
			fs.Func("data", "send this `text` as the body, or read the body from standard input if it is -", o.setData) // not a StringVar, which loses blanks at its ends
			fs.Func("header", "add a header, written as `name:value`. Can be repeated", o.addHeader)
			fs.BoolVar(&o.paginate, "paginate", false, "follow the Link header of each answer, and print all pages")
		},
		Call: func(ctx context.Context, in *command.Input, c *client.Client) error {
			req, err := o.request(ctx, in)
			if err != nil {
				return err
			}
			return o.print(in, c.Proxy(in.Arg()), req)
		},
	}
}

func (o *apiCall) setData(s string) error {
	if s == "" {
		return errors.New("give it a value, or leave it out")
	}
	o.data = s
	return nil
}

func (o *apiCall) addField(s string) error {
	name, value, ok := strings.Cut(s, "=")
	if !ok || name == "" {
		return errors.New("write it like name=value")
	}
	o.fields[name] = json.RawMessage(value)
	if !json.Valid(o.fields[name]) {
		o.fields[name] = wire.AppendString(nil, value)
	}
	return nil
}

func (o *apiCall) addHeader(s string) error {
	name, value, ok := strings.Cut(s, ":")
	if !ok || strings.TrimSpace(name) == "" {
		return errors.New("write it like Accept:text/csv")
	}
	o.header.Add(strings.TrimSpace(name), strings.TrimSpace(value))
	return nil
}

// request returns the first request.
func (o *apiCall) request(ctx context.Context, in *command.Input) (*http.Request, error) {
	path := in.Args[1]
	whole := strings.HasPrefix(path, "https://") || strings.HasPrefix(path, "http://")
	if !whole {
		path = "/" + strings.TrimPrefix(path, "/")
	}
	to, err := url.Parse(path)
	if err != nil || to.Host != "" && !whole {
		return nil, command.Usagef("PATH %q is not a path, such as /contacts?limit=10", in.Args[1])
	}
	body, err := o.body(in, to)
	if err != nil {
		return nil, err
	}
	method := strings.ToUpper(o.method)
	if method == "" && body != nil {
		method = http.MethodPost
	}
	req, err := http.NewRequestWithContext(ctx, method, "", body)
	if err != nil {
		return nil, command.Usagef("--method: %v", err)
	}
	req.URL, req.Header = to, o.header.Clone()
	if body != nil && req.Header.Get("Content-Type") == "" {
		req.Header.Set("Content-Type", "application/json")
	}
	return req, nil
}

// body returns the body, or adds the fields to the query of a GET; nil: there is none.
func (o *apiCall) body(in *command.Input, to *url.URL) (io.Reader, error) {
	switch {
	case o.data != "" && len(o.fields) > 0:
		return nil, command.Usagef("--data and --field are two ways to give a body; use one")
	case o.data == "-":
		return in.Stdin, nil
	case o.data != "":
		return strings.NewReader(o.data), nil
	case len(o.fields) == 0:
		return nil, nil
	case strings.EqualFold(o.method, http.MethodGet):
		query := to.Query()
		for name, value := range o.fields {
			text := string(value)
			_ = json.Unmarshal(value, &text) // other values than texts stay as they are
			query.Set(name, text)
		}
		to.RawQuery = query.Encode()
		return nil, nil
	}
	b, err := json.Marshal(o.fields)
	return bytes.NewReader(b), err
}

// print sends the request, and prints the answer and the pages after it.
func (o *apiCall) print(in *command.Input, api http.RoundTripper, req *http.Request) error {
	for p := (pages{in.Arg(), map[string]bool{}}); ; {
		res, err := api.RoundTrip(req)
		if err != nil {
			return err
		}
		printed, err := io.Copy(in.Stdout, res.Body)
		_ = res.Body.Close()
		switch {
		case err != nil:
			return fmt.Errorf("the answer broke off: %w", err)
		case res.StatusCode >= http.StatusBadRequest:
			return fmt.Errorf("the API answered %s", res.Status)
		case res.StatusCode >= http.StatusMultipleChoices && res.StatusCode != http.StatusNotModified:
			return redirectError(res)
		case printed == 0:
			fmt.Fprintf(in.Stderr, "The API answered %s, without a body.\n", res.Status)
		}
		if !o.paginate {
			return nil
		}
		to, err := p.next(req.URL, res.Header)
		if err != nil {
			return fmt.Errorf("the next page has no address: %w", err)
		}
		if to == nil {
			return nil
		}
		req = req.Clone(req.Context())
		req.URL = to
	}
}

func redirectError(res *http.Response) error {
	to := res.Header.Get("Location")
	if to == "" {
		return fmt.Errorf("the API answered %s, and named no address", res.Status)
	}
	return fmt.Errorf("the API answered %s; the redirect to %q was not followed", res.Status, to)
}
