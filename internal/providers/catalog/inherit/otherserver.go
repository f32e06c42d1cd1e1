package inherit

import (
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/factrules"
	"github.com/grantd/grantd/internal/providers/catalog/hosts"
	"github.com/grantd/grantd/internal/providers/catalog/placeholder"
	"github.com/grantd/grantd/internal/providers/catalog/profilerules"
	"github.com/grantd/grantd/internal/providers/catalog/urltext"
)

// Stored settings apply to the entry of the running version. The rules in this file keep settings for another
// server, such as GitHub Enterprise, safe and working when that entry gains an endpoint.

// dropForeignEndpoints removes the inherited endpoints that do not belong to the server which the settings name.
// The entry's server must get neither that server's tokens nor the client's secret.
func (l Layer) dropForeignEndpoints() {
	if l.Below.TokenURL == "" || l.Entry.TokenURL == l.Below.TokenURL && l.Entry.AuthorizationURL == l.Below.AuthorizationURL {
		return
	}
	drop := func(name string, endpoint *string, foreign bool) {
		if foreign && !l.Given(name) {
			*endpoint = ""
		}
	}
	site := hosts.FilledSite(l.Entry, l.Entry.TokenURL)
	moved := site != hosts.FilledSite(l.Entry, l.Below.TokenURL)
	former := urltext.Site(l.Below.TokenURL)
	leftFixedSite := former != urltext.Site(l.Entry.TokenURL) && !strings.Contains(former, "{")
	leftBehind := func(endpoint string) bool { return leftFixedSite && urltext.Site(endpoint) == former }
	isForeign := func(endpoint string) bool {
		if l.Below.Origin != catalog.Builtin && l.Below.Extends == "" { // The operator has written each endpoint.
			return leftBehind(endpoint)
		}
		chosen := hosts.FilledSite(l.Entry, endpoint) != hosts.FilledSite(l.Below, endpoint) // by a variable among the settings
		atOtherSite := moved && !chosen && hosts.FilledSite(l.Entry, endpoint) != site
		return atOtherSite || l.needsReplacedVariable(endpoint) || l.runsBelowAPath()
	}
	// If people still consent at the entry's server, then the token endpoint only relays its tokens.
	sameConsent := l.Entry.AuthorizationURL == l.Below.AuthorizationURL && l.Entry.DeviceAuthorizationURL == l.Below.DeviceAuthorizationURL
	drop("userinfo_url", &l.Entry.UserinfoURL, isForeign(l.Entry.UserinfoURL) && !(sameConsent && hosts.TokenEndpointIsElsewhere(l.Entry)))
	drop("introspection_url", &l.Entry.IntrospectionURL, isForeign(l.Entry.IntrospectionURL))
	drop("git_url", &l.Entry.GitURL, l.needsReplacedVariable(l.Entry.GitURL))
	atOtherHost := moved || urltext.Authority(l.Entry.TokenURL) != urltext.Authority(l.Below.TokenURL) // such as a sandbox
	if factrules.Of(l.Below).RequestServesOnlyProfile() && !l.Given("facts_request") && (atOtherHost || isForeign(l.Entry.FactsRequest.Address())) {
		l.Entry.FactsRequest = nil
	}

	if moved && l.Entry.JWTBearerGrant != nil && !l.Given("jwt_bearer_grant") { // Another server has other names.
		grant := *l.Entry.JWTBearerGrant
		if grant.Audience != "{"+catalog.ClientIDPlaceholder+"}" {
			grant.Audience = ""
		}
		grant.Audiences = nil
		l.Entry.JWTBearerGrant = &grant
	}

	// Without this endpoint a grant would outlive its account, so it goes only if it is certainly the entry's.
	drop("revocation_url", &l.Entry.RevocationURL, leftBehind(l.Entry.RevocationURL) || moved && l.staysAtDefaultSite(l.Entry.RevocationURL))

	// Administrators approve the client where people consent.
	drop("approval_url", &l.Entry.ApprovalURL, urltext.Authority(l.Entry.AuthorizationURL) != urltext.Authority(l.Below.AuthorizationURL))

	// A failed push fails the consent, and another path on the same host may be another server.
	drop("pushed_authorization_request_url", &l.Entry.PushedAuthorizationRequestURL, l.Below.Origin == catalog.Builtin)
}

// staysAtDefaultSite reports whether the default of a variable keeps an endpoint at the entry's site, such as
// gitlab.com, although people now consent at another site.
func (l Layer) staysAtDefaultSite(endpoint string) bool {
	_, missing := placeholder.Fill(urltext.Authority(endpoint), l.Below.URLVariables, "")
	staysBehind := missing == "" && hosts.FilledSite(l.Entry, endpoint) == hosts.FilledSite(l.Below, l.Below.TokenURL)
	return staysBehind && hosts.FilledSite(l.Entry, l.Entry.AuthorizationURL) != hosts.FilledSite(l.Below, l.Below.AuthorizationURL)
}

// runsBelowAPath reports whether the settings put a path before those of a server that customers run. Another
// program may answer at the root of its host.
func (l Layer) runsBelowAPath() bool {
	path, isSelfHosted := strings.CutPrefix(l.Below.AuthorizationURL, "https://{host}")
	root, hasPath := strings.CutSuffix(l.Entry.AuthorizationURL, path)
	return isSelfHosted && hasPath && strings.Count(root, "/") > len("//")
}

// needsReplacedVariable reports whether an endpoint has a variable without a value that the settings have removed
// from the authorization and token endpoints. Nobody would expect to be asked for it.
func (l Layer) needsReplacedVariable(endpoint string) bool {
	_, missing := placeholder.Fill(endpoint, l.Entry.URLVariables, "")
	return missing != "" && strings.Contains(l.Below.TokenURL, missing) && !strings.Contains(l.Entry.TokenURL+l.Entry.AuthorizationURL, missing)
}

// fitUserinfoSubject adapts the inherited path of the holder's id to a removed or replaced userinfo endpoint. The
// replacement may answer like the entry's or by the standard, and accounts may know their holder by its sub.
func (l Layer) fitUserinfoSubject() {
	if l.Entry.UserinfoSubjectField == "" || l.Given("userinfo_subject_field") || l.Entry.UserinfoURL == l.Below.UserinfoURL {
		return
	}
	switch parts := profilerules.SubjectParts(l.Entry.UserinfoSubjectField); {
	case l.Entry.UserinfoURL == "":
		l.Entry.UserinfoSubjectField = ""
	case len(parts) == 1 && !slices.Contains(parts[0], "sub"):
		l.Entry.UserinfoSubjectField += "|sub"
		l.Entry.FormerSubjectFields = append(l.Entry.FormerSubjectFields, "sub")
	}
}
