package httpapi

import (
	"encoding/base64"
	"errors"
	"iter"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/apiauth"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/internal/util/time/duration"
)

const (
	defaultLimit = 100
	maxLimit     = 1000
	maxMinTTL    = 24 * time.Hour
)

var (
	listParameters  = []string{"label", "scope", "repository"}
	tokenParameters = []string{"min_ttl", "details", "dpop_method", "dpop_url", "dpop_nonce"}
)

// query reads the request's query string strictly: it accepts only known names, and each of them
// only once, unless it is one of listParameters.
func (req *request) query(allowed ...string) (url.Values, error) {
	if req.r.URL.RawQuery == "" {
		return nil, nil
	}
	values, err := url.ParseQuery(req.r.URL.RawQuery)
	if err != nil {
		return nil, invalid("The query string is not well-formed. Percent-encode its values.")
	}
	for name, v := range values {
		if !slices.Contains(allowed, name) {
			if len(allowed) == 0 {
				return nil, invalid("Unknown query parameter %+.64q. This call takes none; send the fields in its body.", name)
			}
			if req.r.Method == http.MethodPost {
				return nil, invalid("Unknown query parameter %+.64q. Allowed here: %s; send other fields in the body.", name, strings.Join(allowed, ", "))
			}
			return nil, invalid("Unknown query parameter %+.64q. Allowed here: %s.", name, strings.Join(allowed, ", "))
		}
		if len(v) > 1 && !slices.Contains(listParameters, name) {
			return nil, invalid("Query parameter %+.64q is repeated: %d times. Send it once.", name, len(v))
		}
		if name == "user" { // it is compared exactly, and an empty one would select the accounts of all users
			if f, ok := errors.AsType[*model.FieldError](model.CheckUser(v[0])); ok {
				return nil, invalid("Query parameter user %s.", f.Text)
			}
			continue
		}
		v[0] = clean.Text(v[0])
		switch name {
		case "tenant":
			v[0] = clean.Name(v[0])
		case "account":
			v[0] = clean.Account(v[0])
		case "integration":
			v[0] = req.integrationCalled(clean.Name(v[0]))
		}
	}
	return values, nil
}

// limitOf reads limit, from 1 to 1000. The default is 100.
func limitOf(q url.Values) (int, error) { return limitWithin(q, defaultLimit, maxLimit) }

func limitWithin(q url.Values, usual, most int) (int, error) {
	s := q.Get("limit")
	if s == "" {
		return usual, nil
	}
	n, err := strconv.Atoi(s)
	if err != nil || n < 1 || n > most {
		return 0, invalid("Query parameter limit must be a number from 1 to %d.", most)
	}
	return n, nil
}

// encodeCursor returns the cursor that continues a list after last. Callers can read it,
// which is fine because they have seen last. Lists of accounts may end at a hidden one, see
// accountCursor.
func encodeCursor(last string) string { return base64.RawURLEncoding.EncodeToString([]byte(last)) }

// decodeCursor reads a cursor of encodeCursor; empty: from the start. The result must still
// be checked, because callers can send any text.
func decodeCursor(q url.Values) (string, error) {
	s := q.Get("cursor")
	if s == "" {
		return "", nil
	}
	b, err := base64.RawURLEncoding.Strict().DecodeString(s)
	if err != nil || len(b) == 0 || len(b) > 2*model.MaxNameLen+1 {
		return "", badCursor()
	}
	return string(b), nil
}

func badCursor() *problem {
	return invalid("Query parameter cursor is not a next_cursor of this list. Take next_cursor of the page before, with the same filters, or leave it out.")
}

// tokenQuery is the query of a request for a token.
type tokenQuery struct {
	minTTL  time.Duration
	details bool
	proof   apiauth.Proof // the request for which the caller wants a DPoP proof; zero: none

	narrowing model.Narrowing
	stale     uint64 // the generation of a refused narrow token
}

// tokenQuery reads the query of a token request. min_ttl is a duration such as 30s or 5m,
// or whole seconds, from 0 to 24 hours.
func (req *request) tokenQuery() (q tokenQuery, err error) {
	const prefix = "min_ttl="
	raw := req.r.URL.RawQuery
	if raw == "" {
		return q, nil
	}
	value, found := strings.CutPrefix(raw, prefix)
	if !found || strings.ContainsAny(value, "&%+;") { // the usual form needs no map
		return req.tokenQueryInFull()
	}
	q.minTTL, err = parseMinTTL(value)
	return q, err
}

func (req *request) tokenQueryInFull() (q tokenQuery, err error) {
	values, err := req.query(tokenParameters...)
	if err != nil {
		return q, err
	}
	return tokenQueryOf(values)
}

func tokenQueryOf(values url.Values) (q tokenQuery, err error) {
	if values.Has("min_ttl") {
		if q.minTTL, err = parseMinTTL(values.Get("min_ttl")); err != nil {
			return q, err
		}
	}
	if q.details, err = flagOf(values, "details"); err != nil {
		return q, err
	}
	q.proof = apiauth.Proof{Method: values.Get("dpop_method"), URL: values.Get("dpop_url"), Nonce: values.Get("dpop_nonce")}
	return q, checkProof(q.proof)
}

// flagOf reads a query parameter that is true or false, and false if it is absent.
func flagOf(values url.Values, name string) (bool, error) {
	if !values.Has(name) {
		return false, nil
	}
	set, err := clean.Bool(values.Get(name))
	if err != nil {
		return false, invalid("Query parameter %s must be true or false.", name)
	}
	return set, nil
}

func parseMinTTL(s string) (time.Duration, error) {
	d, err := duration.Parse(s)
	if err != nil {
		seconds, numberErr := strconv.ParseUint(s, 10, 32)
		if numberErr != nil {
			return 0, invalid("Query parameter min_ttl must be a duration such as 30s or 5m, or a whole number of seconds.")
		}
		d = time.Duration(seconds) * time.Second
	}
	if d < 0 || d > maxMinTTL {
		return 0, invalid("Query parameter min_ttl must lie between 0s and %s.", maxMinTTL)
	}
	return d, nil
}

// sortedList is a list in order of its names.
type sortedList[T any] struct {
	after  func(name string) iter.Seq[T] // may leave out the items up to that name
	name   func(T) string
	isName func(string) bool
	shows  func(T) bool // nil: all items
}

// isID reports whether a text can be the id of an object. Integrations allow the most.
func isID(text string) bool { return model.CheckIntegration("cursor", text) == nil }

// page returns one page of a slice that is in order of its ids.
func page[T any](q url.Values, all []T, id func(T) string) (items []T, next string, err error) {
	return sortedList[T]{after: func(string) iter.Seq[T] { return slices.Values(all) }, name: id, isName: isID}.page(q)
}

// page reads only the page that a query asks for.
func (l sortedList[T]) page(q url.Values) (items []T, next string, err error) {
	limit, err := limitOf(q)
	if err != nil {
		return nil, "", err
	}
	after, err := decodeCursor(q)
	if err != nil {
		return nil, "", err
	}
	if after != "" && !l.isName(after) {
		return nil, "", badCursor()
	}
	items = []T{}
	for item := range l.after(after) {
		if l.name(item) <= after || l.shows != nil && !l.shows(item) {
			continue
		}
		if len(items) == limit {
			return items, encodeCursor(l.name(items[limit-1])), nil
		}
		items = append(items, item)
	}
	return items, "", nil
}
