package config

import (
	"crypto/x509"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/outgoing"
)

// Outgoing configures the connections that leave the cluster.
type Outgoing struct {
	// Allow lists the private, loopback and link-local addresses that providers and webhooks may
	// have; see [ParseAllow].
	Allow []string
	// Proxy and NoProxy override Variables; see [outgoing.NewProxy].
	Proxy     model.Secret
	NoProxy   []string
	Variables outgoing.Variables
}

// Options returns the settings as package outgoing takes them. It returns an error for settings that
// [Config.Validate] refuses.
func (o Outgoing) Options() (outgoing.Options, error) {
	proxy, err := outgoing.NewProxy(o.Proxy, o.NoProxy, o.Variables)
	if err != nil {
		return outgoing.Options{}, fmt.Errorf("outgoing.proxy: %w", err)
	}
	options := outgoing.Options{Proxy: proxy}
	for _, entry := range o.Allow {
		a, err := ParseAllow(entry)
		if err != nil {
			return outgoing.Options{}, fmt.Errorf("outgoing.allow: %w", err)
		}
		options.Allow = append(options.Allow, outgoing.Exception(a))
	}
	return options, nil
}

// VariableProblems names the variables that would apply, but cannot be used.
func (o Outgoing) VariableProblems() []string {
	if !o.Proxy.IsZero() {
		return nil
	}
	return o.Variables.Problems()
}

// ProxyFromEnviron returns the proxy's settings for commands that read no configuration file. ok is
// false if the environment overrides none of the usual variables.
func ProxyFromEnviron(environ []string) (o Outgoing, ok bool) {
	c, _, _ := Config{}.WithEnviron(environ, nil) // Problems with other settings do not concern these commands.
	o = c.Outgoing
	o.Allow = nil
	return o, !o.Proxy.IsZero() || len(o.NoProxy) > 0
}

func (k *checker) outgoing(o Outgoing) {
	for _, entry := range o.Allow {
		if _, err := ParseAllow(entry); err != nil {
			k.bad("outgoing.allow", "%v", err)
		}
	}
	if _, err := outgoing.NewProxy(o.Proxy, o.NoProxy, o.Variables); err != nil {
		k.bad("outgoing.proxy", "%v", err)
	}
	for _, problem := range o.VariableProblems() { // A node must not bypass the proxy that somebody meant it to use.
		k.bad("outgoing.proxy", "is not set, and the variable %s; to connect directly, set outgoing.proxy to off", problem)
	}
	if slices.ContainsFunc(o.NoProxy, func(entry string) bool { return strings.Contains(entry, "://") }) {
		k.bad("outgoing.no_proxy", "has a URL; write only its host, such as sso.example.com")
	}
}

// certFileWarnings reports an SSL_CERT_FILE that adds no authority, which crypto/x509 silently ignores.
func certFileWarnings(environ []string) []string {
	for _, variable := range environ {
		file, ok := strings.CutPrefix(variable, "SSL_CERT_FILE=")
		if !ok || file == "" {
			continue
		}
		content, err := os.ReadFile(file)
		if err != nil {
			return []string{"SSL_CERT_FILE adds no authority: " + err.Error()}
		}
		if !x509.NewCertPool().AppendCertsFromPEM(content) {
			return []string{"SSL_CERT_FILE adds no authority: " + file + " must have certificates in PEM, without a byte order mark or indentation"}
		}
	}
	return nil
}
