package cli

import (
	"net/http"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/integrations"
	"github.com/grantd/grantd/wire"
)

func TestChangesThatCannotBeAreNotSent(t *testing.T) {
	f := grantd.NewFakeServer(t)
	for args, want := range map[string]string{
		"integrations put new":                                           "--provider is missing, or --mcp-url in its place: there is no integration new yet",
		"integrations put new --provider custom":                         "--client-id is missing",
		"integrations put demo --clear scops":                            "--clear: there is no field scops; did you mean scopes?",
		"integrations put demo --clear client_certificate":               "give --client-key-file without --client-certificate-file",
		"integrations put demo --clear client_key":                       "can be replaced, but not removed",
		"integrations put demo --set client_certificate=null":            "use --client-certificate-file",
		"integrations put demo --clear nonsense":                         "--clear: there is no field nonsense",
		"integrations put demo --clear token_ulr":                        "--clear: there is no field token_ulr; did you mean token_url?",
		"integrations rotate-secret demo":                                "no client secret; set $GRANTD_CLIENT_SECRET, or use --secret-stdin",
		"integrations put demo --client-key-file a --generate-key ES256": "--client-key-file and --generate-key exclude each other",
		"webhooks put new":                                               "--url is missing: there is no end point new yet",
	} {
		if got := f.Against("", strings.Fields(args)...); got.Code != command.ExitUsage || !strings.Contains(got.Stderr, want) {
			t.Errorf("%s: exit %d, stderr %q; want %q", args, got.Code, got.Stderr, want)
		}
	}
	if got := f.Against("new\n", "integrations", "rotate-secret", "none", "--secret-stdin"); got.Code != command.ExitFailed || !strings.Contains(got.Stderr, "there is no integration none") {
		t.Errorf("exit %d, stderr %q", got.Code, got.Stderr)
	}
	for _, c := range f.Seen() {
		if c.Method != http.MethodGet {
			t.Errorf("%s %s was sent", c.Method, c.Target)
		}
	}
}

// TestTwoOperatorsAtOnceLoseNothing: another one changes the integration between
// reading and writing.
func TestTwoOperatorsAtOnceLoseNothing(t *testing.T) {
	d := startDev(t, t.TempDir())
	defer d.stop()
	addr, _ := d.addresses()
	api, err := (&command.Connection{Addr: addr, Key: d.key}).Open(t.Context(), &command.Input{})
	if err != nil {
		t.Fatal(err)
	}
	first := true
	i, err := integrations.Edit(t.Context(), api, "demo", func(old *wire.Integration) (wire.NewIntegration, error) {
		if first {
			first = false
			if got := d.try("integrations", "put", "demo", "--addr", addr, "--scopes", "api"); got.Code != command.ExitDone {
				t.Errorf("the other: exit %d, stderr %q", got.Code, got.Stderr)
			}
		}
		n := old.Edit()
		n.DisplayName = "Acme"
		return n, nil
	})
	if err != nil || i.DisplayName != "Acme" || strings.Join(i.Scopes, " ") != "api" || !i.ClientSecretSet || len(i.ScopeDescriptions) != 2 || i.Settings["token_url"] == nil {
		t.Errorf("got %+v, %v", i, err)
	}
}

func TestPutWarnsOfAGrantThatMayNotLast(t *testing.T) {
	d := startDev(t, t.TempDir())
	addr, _ := d.addresses()
	got := d.try("integrations", "put", "books", "--provider", "xero", "--client-id", "c1", "--set", "token_auth_method=none", "--addr", addr)
	if got.Code != command.ExitDone || !strings.Contains(got.Stderr, "does not ask for offline_access") {
		t.Errorf("without scopes: %+v", got)
	}
	got = d.try("integrations", "put", "books", "--scopes", "accounting.contacts", "--addr", addr)
	if got.Code != command.ExitDone || strings.Contains(got.Stderr, "warning") {
		t.Errorf("with a scope: %+v", got)
	}
}
