package cli

import (
	"fmt"
	"net/url"
	"strings"

	"github.com/grantd/grantd/internal/cli/localproxy"
	"github.com/grantd/grantd/internal/config"
)

// useProxy makes all libraries in this process follow the settings for the outgoing proxy.
func (e Env) useProxy(settings config.Outgoing) error {
	options, err := settings.Options()
	if err != nil || e.setenv == nil {
		return err
	}
	return options.Proxy.Export(e.setenv)
}

// explainProxy adds advice to a failure to connect to the proxy. The variables are checked only now,
// so that a wrong one does not stop the commands that need no proxy.
func (e Env) explainProxy(err error) error {
	settings, _ := config.ProxyFromEnviron(e.Environ)
	if wrong := settings.Variables.Check(); wrong != nil && settings.Proxy.IsZero() {
		return fmt.Errorf("the proxy was not reached; %w", wrong) // err may quote a part of the password.
	}
	return fmt.Errorf("%w; does the proxy run that HTTPS_PROXY, HTTP_PROXY or GRANTD_OUTGOING_PROXY names?", err)
}

// upstream chooses the proxy for the requests that grantd run passes on.
func (e Env) upstream() func(*url.URL) (*url.URL, error) {
	settings, _ := config.ProxyFromEnviron(e.Environ)
	if settings.Proxy.IsZero() {
		noProxy := "NO_PROXY=" + strings.Join(settings.NoProxy, ",") // The first one that is not empty counts.
		return localproxy.UserProxy(append([]string{noProxy}, e.Environ...))
	}
	options, err := settings.Options()
	return func(to *url.URL) (*url.URL, error) { return options.Proxy.Via(to), err }
}
