package outgoing

import (
	"cmp"
	"net/url"
	"strings"

	"golang.org/x/net/http/httpproxy"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/input/clean"
)

// Variables are the proxy variables of an environment.
type Variables struct {
	https, http, all model.Secret
	noProxy          string
}

// ReadVariables finds the variables in an environment that has the form of os.Environ. As in
// net/http, a name in upper case wins over the same name in lower case.
func ReadVariables(environ []string) Variables {
	values := make(map[string]string)
	for _, variable := range environ {
		name, value, _ := strings.Cut(variable, "=")
		values[name] = value
	}
	get := func(name string) string { return clean.Bare(cmp.Or(values[name], values[strings.ToLower(name)])) }
	return Variables{
		https:   model.NewSecret(get("HTTPS_PROXY")),
		http:    model.NewSecret(get("HTTP_PROXY")),
		all:     model.NewSecret(get("ALL_PROXY")),
		noProxy: get("NO_PROXY"),
	}
}

// ForPrograms chooses the proxy for another program's requests. Unlike a [Proxy], it follows ALL_PROXY,
// and adds no exceptions of grantd's own. noProxy replaces NO_PROXY unless it is empty.
func (v Variables) ForPrograms(noProxy []string) func(*url.URL) (*url.URL, error) {
	all := parseVariable(v.all)
	config := Proxy{https: cmp.Or(parseVariable(v.https), all), http: cmp.Or(parseVariable(v.http), all)}.config()
	config.NoProxy = cmp.Or(strings.Join(noProxy, ","), v.noProxy)
	return config.ProxyFunc()
}

// Problems names the variables that lead to no proxy. It does not quote them, because they may hold a password.
func (v Variables) Problems() (problems []string) {
	check := func(name string, value model.Secret) {
		if !value.IsZero() && parseVariable(value) == nil {
			problems = append(problems, name+" "+errProxyURL.Error())
		}
	}
	check("HTTPS_PROXY", v.https)
	check("HTTP_PROXY", v.http)
	return problems
}

// parseVariable returns the proxy that net/http would use, or nil if the value cannot lead to one.
func parseVariable(value model.Secret) *url.URL {
	config := httpproxy.Config{HTTPSProxy: value.Reveal()}
	u, _ := config.ProxyFunc()(&url.URL{Scheme: "https", Host: "example.com"})
	if u == nil || u.Hostname()+u.Port() == "" {
		return nil
	}
	// Package httpproxy puts http:// before a URL that it cannot parse, and so takes its scheme for the host.
	schemeAsHost := strings.HasSuffix(u.Host, ":") && strings.HasPrefix(u.Path, "//")
	// An unescaped /, ? or # in a password makes what is before it pass for the host.
	userAsHost := strings.Contains(u.Path+u.RawQuery+u.Fragment, "@")
	if schemeAsHost || userAsHost {
		return nil
	}
	via, err := withPort(u)
	if err != nil {
		return nil
	}
	if defaultPorts[via.Scheme] == "" {
		via.Scheme = "http" // as net/http treats a scheme that it does not know
	}
	return via
}
