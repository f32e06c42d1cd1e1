package cli

import "github.com/grantd/grantd/internal/config"

// useProxy makes all libraries in this process follow the settings for the outgoing proxy.
func (e Env) useProxy(settings config.Outgoing) error {
	options, err := settings.Options()
	if err != nil || e.setenv == nil {
		return err
	}
	return options.Proxy.Export(e.setenv)
}
