package command

import (
	"net/url"

	"github.com/grantd/grantd/internal/operations/config"
)

// UseProxy makes all libraries in this process follow the settings for the outgoing proxy.
func (e Env) UseProxy(settings config.Outgoing) error {
	options, err := settings.Options()
	if err != nil || e.setenv == nil {
		return err
	}
	return options.Proxy.Export(e.setenv)
}

// useProxyOfEnviron is UseProxy for the environment alone. It leaves the variables as they are if
// none is overridden or ignored, because the programs that a command starts inherit them.
func (in *Input) useProxyOfEnviron(warn bool) error {
	settings, overridden := config.ProxyFromEnviron(in.Environ)
	problems := settings.VariableProblems()
	if !overridden && len(problems) == 0 {
		return nil
	}
	if warn {
		for _, problem := range problems {
			in.Warn([]string{problem + ". This command ignores the variable."})
		}
	}
	return in.UseProxy(settings)
}

// Upstream chooses the proxy for the requests that grantd run passes on.
func (e Env) Upstream() func(*url.URL) (*url.URL, error) {
	settings, _ := config.ProxyFromEnviron(e.Environ)
	if settings.Proxy.IsZero() {
		return settings.Variables.ForPrograms(settings.NoProxy)
	}
	options, err := settings.Options()
	return func(to *url.URL) (*url.URL, error) { return options.Proxy.Via(to), err }
}
