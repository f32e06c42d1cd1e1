package apicredential

import (
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/inputs"
	"github.com/grantd/grantd/internal/providers/catalog/internal/syntax"
	"github.com/grantd/grantd/internal/providers/catalog/placeholder"
)

// Place is a part of requests to a provider's API that carries credentials, or a fixed
// value. Exactly one of Header, Parameter and Member is set.
type Place struct {
	Header    string // the name of a header
	Parameter string // the name of a parameter of the query
	Member    string // the name of a member of the JSON object in the body
	// parts are the value: texts, and between them the names of values.
	parts   []string
	encoded bool // HTTP Basic: user and password are encoded together
}

// Value returns the value of the header or the parameter for a credential that is one value.
func (c Place) Value(credential string) string {
	return c.fill(func(string) string { return credential })
}

// Fill returns the value of the header, the parameter or the member, with the given values in place of
// their names. See [inputs.Form.TemplateValues].
func (c Place) Fill(values model.Values) string {
	return c.fill(func(name string) string { return values[name].Reveal() })
}

// IsFixed reports whether the value has no names in braces, and so no credential. An example is the
// version of an API.
func (c Place) IsFixed() bool { return len(c.parts) == 1 }

// Uses reports whether the value has the given name in braces.
func (c Place) Uses(name string) bool {
	for i := 1; i < len(c.parts); i += 2 {
		if c.parts[i] == name {
			return true
		}
	}
	return false
}

// LabelsBefore returns the texts that precede the value of an input in a request, if it is the first value there.
func (c Place) LabelsBefore(input string) []string {
	if len(c.parts) <= 1 || c.encoded {
		return nil
	}
	if first := c.parts[1]; first != input && first != placeholder.TokenName {
		return nil
	}
	return []string{c.Header + c.Parameter + c.Member, strings.TrimSpace(c.parts[0])}
}

// IsBasic reports whether the value is one of HTTP Basic.
func (c Place) IsBasic() bool { return c.encoded || strings.HasPrefix(c.parts[0], "Basic ") }

func (c Place) fill(of func(name string) string) string {
	var b strings.Builder
	for i, part := range c.parts {
		if i%2 == 1 {
			part = of(part)
		}
		b.WriteString(part)
	}
	if c.encoded {
		return "Basic " + base64.StdEncoding.EncodeToString([]byte(b.String()))
	}
	return b.String()
}

// ParseClient reads the fields client_credential and revocation_credential. They have the
// form of api_credential, and are headers. {client_secret} can be in place of {token}.
func ParseClient(s string) (Place, error) {
	c, err := ParseToken(strings.Replace(s, "{client_secret}", placeholder.Token, 1))
	if err != nil || c.Header == "" || strings.EqualFold(c.Header, "Cookie") {
		return c, errors.New(`must be a header with {client_secret} or {token} in its value, such as "Authorization: Client {client_secret}"`)
	}
	return c, nil
}

// Parse reads the field api_credential. Each line is a header, a parameter, or a
// member of the body:
//
//	Authorization: Bearer {token}
//	X-Shopify-Access-Token: {token}
//	Authorization: Basic {token}:
//	Cookie: session={token}
//	?access_token={token}
//	$.key={token}
//
// Names in braces are token, or those of inputs. A line without them has a fixed value. The
// text after Basic is encoded as HTTP Basic requires if it has a colon or {token}. [catalog.NoCredential] has no places.
func Parse(s string) ([]Place, error) {
	if s == catalog.NoCredential {
		return nil, nil
	}
	var all []Place
	carries := false
	for line := range strings.SplitSeq(s, "\n") {
		c, err := ParseLine(strings.TrimSpace(line))
		if err != nil {
			return nil, err
		}
		all, carries = append(all, c), carries || len(c.parts) > 1
	}
	if !carries || len(all) > inputs.Max {
		return nil, errAPICredential
	}
	return all, nil
}

// ParseToken reads an api_credential of one line with {token}.
func ParseToken(s string) (Place, error) {
	c, err := ParseLine(s)
	if err == nil && !strings.Contains(s, placeholder.Token) {
		err = errAPICredential
	}
	return c, err
}

var errAPICredential = errors.New(`must be a header or a parameter with {token} in its value, such as "X-Api-Key: {token}" or "?api_key={token}", or a member of the JSON body, such as "$.key={token}"`)

// ParseLine reads one line of api_credential, which may have a fixed value.
func ParseLine(s string) (c Place, err error) {
	name, value, ok := strings.Cut(s, ":")
	c.Header = name
	if parameter, isQuery := strings.CutPrefix(s, "?"); isQuery {
		name, value, ok = strings.Cut(parameter, "=")
		c.Header, c.Parameter = "", name
	} else if member, inBody := strings.CutPrefix(s, "$."); inBody {
		name, value, ok = strings.Cut(member, "=")
		c.Header, c.Member = "", name
	}
	value = strings.TrimLeft(value, " ")
	if text, basic := strings.CutPrefix(value, "Basic "); basic && c.Header != "" && (strings.Contains(text, ":") || strings.Contains(text, placeholder.Token)) {
		value, c.encoded = text, true
	}
	end := 0
	for _, at := range placeholder.Pattern.FindAllStringSubmatchIndex(value, -1) {
		c.parts = append(c.parts, value[end:at[0]], value[at[2]:at[3]])
		end = at[1]
	}
	c.parts = append(c.parts, value[end:])
	if !ok || value == "" || !syntax.Word.MatchString(name) || strings.ContainsFunc(placeholder.Pattern.ReplaceAllString(value, ""), unprintable) {
		return Place{}, errAPICredential
	}
	if c.Member != "" && (strings.Contains(c.Member, ".") || len(c.parts) == 1) {
		return Place{}, errors.New("can have only members at the top of the body, each with a name in braces in its value")
	}
	if slices.Contains(syntax.ReservedHeaders(), strings.ToLower(c.Header)) && !strings.EqualFold(c.Header, "Authorization") && !strings.EqualFold(c.Header, "Cookie") {
		return Place{}, fmt.Errorf("must not use the header %s", c.Header)
	}
	return c, nil
}

func unprintable(r rune) bool { return r < ' ' || r > '~' || r == '{' || r == '}' }

// InBody reports whether one of the places is in the body of a request.
func InBody(places []Place) bool {
	return slices.ContainsFunc(places, func(place Place) bool { return place.Member != "" })
}
