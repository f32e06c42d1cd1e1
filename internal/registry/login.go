package registry

import (
	"maps"
	"reflect"
)

// SameLogin reports whether an account's login is the same request with both versions of an integration.
// A secret that was stored again counts as another one.
func SameLogin(a, b *Integration) bool {
	p, q := &a.Entry, &b.Entry
	return a.Provider == b.Provider && a.ClientID == b.ClientID && a.secretVersion == b.secretVersion &&
		a.keys.clientVersion == b.keys.clientVersion && a.Certificate == b.Certificate &&
		p.ConnectBy == q.ConnectBy && p.TokenURL == q.TokenURL && p.MTLSTokenURL == q.MTLSTokenURL &&
		p.TokenAuthMethod == q.TokenAuthMethod && p.ClientCredential == q.ClientCredential && p.MutualTLS == q.MutualTLS &&
		p.TokenBodyFormat == q.TokenBodyFormat && p.TokenRequestMethod == q.TokenRequestMethod &&
		maps.Equal(p.URLVariables, q.URLVariables) && maps.Equal(p.TokenParams, q.TokenParams) &&
		maps.Equal(p.TokenHeaders, q.TokenHeaders) && reflect.DeepEqual(p.RequestSignature, q.RequestSignature)
}
