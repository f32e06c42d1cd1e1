package behaviour

import (
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/node/nodetest"
)

// TestAWaitingGrantThatCannotBeTested plays each script with each reason for which grantd cannot test a grant.
func TestAWaitingGrantThatCannotBeTested(t *testing.T) {
	nodetest.Long(t)
	t.Parallel()
	const (
		besideBob   = "independent; link bob acme/a; link ada acme/a confirm_url allow_other_identity LIFETIME; "
		isRefused   = "OBSTACLE; confirm => answer link_expired, acme/a bob"
		replacesBob = "OBSTACLE; confirm => acme/a grant=2"
		addsScope   = "independent; link ada acme/a confirm_url further-scope LIFETIME; wait for=10s; "
	)
	scripts := map[string]string{
		"a webhook names the person": besideBob + "uninstall ada; " + isRefused,
		"a webhook names the shop":   "shops; install ada LIFETIME; uninstall ada; link bob acme/a; claim acme/a confirm_url allow_other_identity; " + isRefused,
		"the webhook came long ago": "independent long-claims; link bob acme/a; install ada LIFETIME; uninstall ada; wait for=70m; " +
			"claim acme/a confirm_url allow_other_identity; " + isRefused,
		"the application names the person": besideBob + "uninstall ada silent; report-uninstall ada acme/a; " + isRefused,
		"it has further scopes":            addsScope + "uninstall ada; link ada acme/a; OBSTACLE; confirm => answer link_expired, acme/a ada grant=2",
		"the person has consented again": "independent; link ada acme/a confirm_url LIFETIME; uninstall ada silent; wait for=10s; link ada acme/a; " +
			"OBSTACLE; confirm => answer success, acme/a ada grant=2",

		"valid without a notice":              besideBob + replacesBob,
		"valid after another person's notice": addsScope + "uninstall bob; link ada acme/a; OBSTACLE; confirm => acme/a grant=1",
		"valid after another tenant's notice": besideBob + "report-uninstall ada globex/a; " + replacesBob,
		"valid after a limited key's notice":  besideBob + "report-uninstall ada acme/b limited-key; " + replacesBob,
		"valid after a late notice":           besideBob + "report-uninstall ada acme/a for=1h; " + replacesBob,
		"valid after a reinstall":             strings.Replace(besideBob, ";", "; uninstall ada;", 1) + replacesBob,
		"valid with further scopes":           addsScope + "link ada acme/a; OBSTACLE; confirm => acme/a grant=1",
		"valid after a refresh of the account": "independent; link ada acme/a; wait for=1m; link ada acme/a confirm_url LIFETIME; wait for=1m; " +
			"refresh acme/a; uninstall bob; OBSTACLE; confirm => acme/a grant=2",
	}
	for obstacle, with := range map[string]*strings.Replacer{
		"outage": strings.NewReplacer("LIFETIME", "", "OBSTACLE", "wait for=6m; identity-fails"),
		"pause":  strings.NewReplacer("LIFETIME", "", "OBSTACLE", "wait for=6m; pause"),
		"expiry": strings.NewReplacer("LIFETIME", "lifetime=1m", "OBSTACLE", "wait for=6m"),
	} {
		for name, text := range scripts {
			t.Run(obstacle+"/"+name, func(t *testing.T) {
				t.Parallel()
				if broken := playInBubble(t, parseScript(t, with.Replace(text)), 1); broken != "" {
					t.Error(broken)
				}
			})
		}
	}
}
