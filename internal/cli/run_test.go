package cli

import (
	"context"
	"flag"
	"os"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/process"
)

func TestUsageErrorsExitWithTwoAndSayWhat(t *testing.T) {
	for _, tc := range []struct{ args, want string }{
		{"nonsense", `unknown command "nonsense"; see grantd --help`},
		{"accunts", `unknown command "accunts"; did you mean accounts?`},
		{"accounts lst", `unknown command "accounts lst"; did you mean accounts list?`},
		{"accounts list --tennant acme", "unknown flag --tennant; did you mean --tenant?"},
		{"link --tenant acme --ttl 30", `invalid value "30" for flag -ttl: not a duration; write it like 30s, 5m, 1h30m or 30d`},
		{"accounts list --tennant=hunter2", "unknown flag --tennant; did you mean --tenant?"},
		{"link", "--tenant is missing"},
		{"link --tenant acme", "--integration is missing"},
		{"link --tenant acme --integration demo --variable subdomain", "--variable: write name=value"},
		{"link --tenant acme --integration demo --ttl -1m", "--ttl -1m0s is negative"},
		{"link --tenant acme --integration demo --device --ttl 5m", "--ttl and --return-url are for links"},
		{"webhooks nonsense", `unknown command "webhooks nonsense"`},
		{"webhooks put app --url https://x --secret-stdin", "standard input holds no secret in its first line"},
		{"webhooks replay app --from soon", `--from "soon" is neither a time such as`},
		{"webhooks deliveries", "ID is missing"},
		{"archive", `unknown command "archive"`},
		{"accounts nonsense", `unknown command "accounts nonsense"`},
		{"--json accounts list", "--json comes before the command; write flags after it"},
		{"token", "TENANT/ID is missing"},
		{"token acme", `"acme" does not name an account; write tenant/id`},
		{"token a/b/c", `"a/b/c" does not name an account`},
		{"token a/b more", `unexpected argument "more"`},
		{"token a/b --nope", "unknown flag --nope"},
		{"tenants delete -Nq5", "unknown flag --Nq5; write -- before a name that begins with -"},
		{"token a/b --min-ttl soon", `invalid value "soon" for flag -min-ttl`},
		{"token a/b --min-ttl -1s", "--min-ttl -1s is negative"},
		{"refresh a/b --stale-generation -1", `invalid value "-1" for flag -stale-generation`},
		{"disconnect a/b --revoke perhaps", "--revoke is auto, always or never"},
		{"accounts list --limit -1", "--limit -1 is negative"},
		{"accounts list extra", `unexpected argument "extra"`},
		{"import acme", "--integration is missing"},
		{"import acme/", `"acme/" names neither a tenant nor an account`},
		{"import acme --integration demo --type magic", `--type "magic" is not one of oauth2, client_credentials, api_key, basic`},
		{"import acme --integration demo", "no token; set $GRANTD_REFRESH_TOKEN, $GRANTD_ACCESS_TOKEN or both"},
		{"import acme --integration demo --type api_key", "no API key of the provider; set $GRANTD_API_KEY"},
		{"import acme --integration demo --type basic --username u", "type basic needs --username and a password in $GRANTD_PASSWORD"},
		{"integrations put demo --mcp-url https://mcp.example.com/mcp --provider custom", "--mcp-url and --provider exclude each other"},
		{"integrations put demo --provider custom --client-id c --set pkce", "--set: write field=value"},
		{"integrations put demo --provider custom --client-id c --set scopes=x", "--set: scopes is not a field of the catalogue; use --scopes"},
		{"integrations put demo --provider custom --client-id c --set client_secret=hunter2", "--set: a client secret is never taken from the command line; put it into $GRANTD_CLIENT_SECRET"},
		{"integrations put demo --provider custom --client-id c --secret-stdin", "standard input holds no secret in its first line"},
		{"keys create --permissions admin", `--tenant is missing; write "*" for all`},
		{"keys create --tenant acme", "--permissions is missing; choose from tokens:read"},
		{"keys create --tenant acme --permissions rule", `permission "rule" is unknown; choose from tokens:read`},
		{"cluster remov n3", `unknown command "cluster remov"; did you mean cluster remove?`},
		{"cluster nonsense", `unexpected argument "nonsense"`},
		{"cluster remove", "NODE is missing"},
		{"seal rewrap", "give one of --to and --finish"},
		{"seal rewrap --to file://a --finish", "give one of --to and --finish"},
		{"cluster remove n3 n4", `unexpected argument "n4"`},
		{"cluster remove n3 --timeout -1s", "--timeout -1s must be more than 0"},
		{"cluster --addr nowhere/grants", `address "nowhere/grants" has no scheme; begin it with https://`},
		{"cluster --addr nowhere", `address "nowhere" has no port; write host:port or http(s)://host:port`},
		{"cluster --addr ftp://a:1", `address "ftp://a:1" is not valid`},
		{"cluster --addr grants.example.com:443", "no API key; set $GRANTD_KEY"},
	} {
		key := "k"
		if strings.HasPrefix(tc.want, "no API key;") {
			key = ""
		}
		got := runWith([]string{envAddr + "=127.0.0.1:1", envKey + "=" + key}, "", strings.Fields(tc.args)...)
		if strings.Contains(got.stderr, "hunter2") {
			t.Errorf("%s: %q shows a secret", tc.args, got.stderr)
		}
		if got.code != exitUsage || !strings.HasPrefix(got.stderr, "grantd: "+tc.want) || got.stdout != "" {
			t.Errorf("%s: exit %d, stdout %q, stderr %q; want 2 and %q", tc.args, got.code, got.stdout, got.stderr, tc.want)
		}
		if strings.Count(got.stderr, "\n") != 1 {
			t.Errorf("%s: more than one line: %q", tc.args, got.stderr)
		}
	}
}

// TestAnEmptyFlagWidensNothing: it is a variable of the shell that is not set.
func TestAnEmptyFlagWidensNothing(t *testing.T) {
	f := newFakeServer(t)
	for _, tc := range []struct{ args, flag, value string }{
		{"keys create --tenant acme --permissions tokens:read", "--accounts", ""},
		{"keys create --tenant acme --permissions tokens:read", "--accounts", " , "}, // "$A, $B"
		{"keys create --tenant acme --permissions tokens:read", "--integrations", ""},
		{"keys create --tenant acme --permissions tokens:read", "--ttl", ""},
		{"keys create --tenant acme --permissions proxy", "--mcp-tools", ""},
		{"keys mint --tenant acme", "--user", ""},
		{"webhooks put app --url https://app.example.com/hooks", "--tenant", ""},
		{"webhooks put app --url https://app.example.com/hooks", "--integrations", ""},
		{"webhooks replay app --from 2026-01-02T03:04:05Z", "--to", ""},
		{"link --tenant acme --integration demo", "--scopes", ""},
		{"accounts list", "--tenant", ""},
		{"events", "--account", ""},
		{"cluster remove n3 --yes", "--addr", ""},
		{"keys delete k1", "--key", ""},
	} {
		got := f.against("", append(strings.Fields(tc.args), tc.flag, tc.value)...)
		if got.code != exitUsage || !strings.HasPrefix(got.stderr, "grantd: "+tc.flag+" is empty; ") {
			t.Errorf("%s %s %q: exit %d, stderr %q", tc.args, tc.flag, tc.value, got.code, got.stderr)
		}
	}
	if asked := f.seen(); len(asked) > 0 {
		t.Errorf("the server was asked: %v", asked)
	}
	// A script that reads page after page begins with no position.
	if got := f.against("", "accounts", "list", "--cursor", ""); got.code != exitDone {
		t.Errorf("--cursor: exit %d, stderr %q", got.code, got.stderr)
	}
}

func TestNoCommandPrintsTheUsage(t *testing.T) {
	for _, args := range [][]string{nil, {"accounts"}} {
		got := runWith(nil, "", args...)
		if got.code != exitUsage || !strings.Contains(got.stderr, "usage: grantd") || got.stdout != "" {
			t.Errorf("%v: exit %d, stdout %q, stderr %q", args, got.code, got.stdout, got.stderr)
		}
	}
}

// TestHelpKnowsEveryFlag walks the table that parsing uses.
func TestHelpKnowsEveryFlag(t *testing.T) {
	var walk func(path []string, list []command)
	walk = func(path []string, list []command) {
		for _, c := range list {
			here := append(append([]string(nil), path...), c.name)
			for _, args := range [][]string{append(here, "--help"), append(here, "-h"), append([]string{"help"}, here...)} {
				got := runWith(nil, "", args...)
				if got.code != exitDone || got.stderr != "" || !strings.Contains(got.stdout, "usage: grantd "+strings.Join(here, " ")) {
					t.Errorf("%v: exit %d, stdout %q, stderr %q", args, got.code, got.stdout, got.stderr)
				}
				c.flagSet("", new(connection)).VisitAll(func(f *flag.Flag) {
					if !strings.Contains(got.stdout, "\n  --"+f.Name) {
						t.Errorf("%v: help does not know --%s", args, f.Name)
					}
				})
			}
			if c.short == "" || strings.HasSuffix(c.short, ".") || c.isGroup() && c.sub == nil {
				t.Errorf("%v: short %q, run %v, sub %d", here, c.short, !c.isGroup(), len(c.sub))
			}
			walk(here, c.sub)
		}
	}
	walk(nil, commands())
	golden(t, "help", runWith(nil, "", "help").stdout)
	golden(t, "help-token", runWith(nil, "", "help", "token").stdout)
}

func TestFlagsMayStandBehindArguments(t *testing.T) {
	f := newFakeServer(t)
	for _, args := range [][]string{{"token", "acme/1", "--json"}, {"token", "--json", "acme/1"}, {"token", "--json", "--", "acme/1"}} {
		if got := f.against("", args...); got.code != exitDone || !strings.Contains(got.stdout, `"access_token": "at-1"`) {
			t.Errorf("%v: exit %d, stdout %q, stderr %q", args, got.code, got.stdout, got.stderr)
		}
	}
	if got := f.against("", "token", "--", "--json"); got.code != exitUsage || !strings.Contains(got.stderr, `"--json" does not name an account`) {
		t.Errorf("exit %d, stderr %q", got.code, got.stderr)
	}
}

func TestFailuresExitWithOneAndOneLine(t *testing.T) {
	f := newFakeServer(t)
	nobody := process.FreeAddr(t)
	for name, tc := range map[string]struct {
		args []string
		want []string
	}{
		"try later":         {[]string{"token", "acme/later"}, []string{"provider_unavailable", "; try again in 5s"}},
		"internal":          {[]string{"token", "acme/broken"}, []string{"internal", "request id r-1"}},
		"problem":           {[]string{"token", "acme/dead"}, []string{"needs_reauth", "The grant is dead. Ask  [31mAda."}},
		"not found":         {[]string{"accounts", "show", "acme/no"}, []string{"not_found", "There is no such thing."}},
		"wrong key":         {[]string{"cluster", "--key", "wrong"}, []string{"unauthorized", "The API key is not valid."}},
		"last node":         {[]string{"cluster", "remove", "n1", "--yes"}, []string{"last_node", "Add a node first."}},
		"nobody listens":    {[]string{"cluster", "--addr", nobody}, []string{nobody, "is the node running, and is --addr right?"}},
		"no such file":      {[]string{"serve", "--config", "no/such.yaml"}, []string{"configuration file no/such.yaml does not exist"}},
		"broken input":      {[]string{"import"}, []string{"standard input: it must hold an account as a JSON object"}},
		"password to stdin": {[]string{"import", "--integration", "demo"}, []string{"standard input: it must hold an account as a JSON object"}},
	} {
		got := f.against("hunter2", tc.args...)
		if got.code != exitFailed || got.stdout != "" || strings.Count(got.stderr, "\n") != 1 || strings.Contains(got.stderr, "\x1b") {
			t.Errorf("%s: exit %d, stdout %q, stderr %q", name, got.code, got.stdout, got.stderr)
		}
		for _, want := range tc.want {
			if !strings.Contains(got.stderr, want) {
				t.Errorf("%s: no %q in %q", name, want, got.stderr)
			}
		}
		for _, secret := range []string{testKey, "wrong key", "hunter2"} {
			if strings.Contains(got.stderr, secret) {
				t.Errorf("%s: %q shows a secret", name, got.stderr)
			}
		}
	}
}

func TestAnInterruptIsAFailureOfOneLine(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	var stderr strings.Builder
	code := run(ctx, []string{"cluster", "--addr", "127.0.0.1:1", "--key", "k"}, Env{Stdin: strings.NewReader(""), Stdout: &strings.Builder{}, Stderr: &stderr})
	if code != exitFailed || stderr.String() != "grantd: interrupted\n" {
		t.Errorf("exit %d, stderr %q", code, stderr.String())
	}
}

func TestOutputs(t *testing.T) {
	f := newFakeServer(t)
	for name, args := range map[string]string{
		"accounts-list":       "accounts list",
		"scopes":              "scopes",
		"scopes-json":         "scopes --json",
		"accounts-list-json":  "accounts list --json",
		"accounts-limit-json": "accounts list --json --limit 3",
		"accounts-show":       "accounts show acme/1",
		"accounts-show-json":  "accounts show acme/1 --json",
		"accounts-history":    "accounts history acme/1",
		"link":                "link --tenant acme --integration demo",
		"link-json":           "link --tenant acme --integration demo --account 1 --scopes a,b --variable subdomain=acme --ttl 30m --json",
		"link-device-json":    "link --device --tenant acme --integration demo --json",
		"token":               "token acme/1",
		"token-json":          "token acme/1 --json",
		"token-key":           "token acme/key",
		"token-basic":         "token acme/basic",
		"refresh":             "refresh acme/1",
		"disconnect":          "disconnect acme/1 --yes",
		"integrations-list":   "integrations list",
		"integrations-show":   "integrations show demo",
		"providers-list":      "providers list",
		"providers-show":      "providers show github",
		"providers-put":       "providers put own --set extends=github --set name=Own",
		"providers-delete":    "providers delete own --yes",
		"keys-list":           "keys list",
		"keys-list-json":      "keys list --json",
		"keys-create":         "keys create --tenant acme --permissions tokens:read",
		"keys-delete":         "keys delete k1",
		"webhooks-list":       "webhooks list",
		"webhooks-put":        "webhooks put app --url https://app.example.com/hooks",
		"webhooks-rotate":     "webhooks rotate app --overlap 1h",
		"webhooks-delete":     "webhooks delete app --tenant acme",
		"webhooks-test":       "webhooks test app",
		"webhooks-deliveries": "webhooks deliveries app --state parked",
		"webhooks-replay":     "webhooks replay app --parked --json",
		"cluster":             "cluster",
		"cluster-shards":      "cluster --shards",
		"cluster-json":        "cluster --json",
		"cluster-remove":      "cluster remove n3 --yes",
		"seal-rewrap":         "seal rewrap --to file://new.json",
		"seal-finish":         "seal rewrap --finish --yes",
		"seal-finish-json":    "seal rewrap --finish --yes --json",
		"cluster-remove-json": "cluster remove n3 --json --yes",
		"seal-status":         "seal status",
		"takeover":            "takeover",
	} {
		got := f.against("", strings.Fields(args)...)
		if got.code != exitDone {
			t.Errorf("%s: exit %d, stderr %q", args, got.code, got.stderr)
		}
		golden(t, name, got.stdout)
	}
}

func TestStatusIsAProbe(t *testing.T) {
	f := newFakeServer(t)
	for name, args := range map[string]string{"status": "status", "status-json": "status --json"} {
		got := f.against("", strings.Fields(args)...)
		if got.code != exitNeedsPerson || got.stderr != "" {
			t.Errorf("%s: exit %d, stderr %q", args, got.code, got.stderr)
		}
		golden(t, name, got.stdout)
	}
}

func TestDisconnectSaysWhatBecomesOfTheGrant(t *testing.T) {
	f := newFakeServer(t)
	for flag, want := range map[string]string{"auto": "/v1/accounts/acme/1", "never": "/v1/accounts/acme/1?revoke=never", "always": "/v1/accounts/acme/1?revoke=always"} {
		if got := f.against("", "disconnect", "acme/1", "--yes", "--revoke", flag); got.code != exitDone || f.last(t).target != want {
			t.Errorf("--revoke %s: exit %d, asked for %s", flag, got.code, f.last(t).target)
		}
	}
}

func TestAccountsAreNamedAsTheyWereCopied(t *testing.T) {
	f := newFakeServer(t)
	for _, name := range []string{"acme/1", " acme / 1\u200b", `"acme/1"`, "'acme/1", "acme/'1"} {
		if got := f.against("", "accounts", "show", name); got.code != exitDone || f.last(t).target != "/v1/accounts/acme/1" {
			t.Errorf("%q: exit %d, stderr %q, asked for %s", name, got.code, got.stderr, f.last(t).target)
		}
	}
}

func TestAListEndsAtItsLimitAndSaysWhereToGoOn(t *testing.T) {
	f := newFakeServer(t)
	if got := f.against("", "accounts", "list", "--limit", "3"); strings.Count(got.stdout, "acme/") != 3 {
		t.Errorf("got %q", got.stdout)
	}
	if got := f.against("", "accounts", "list", "--cursor", "4", "--tenant", "acme"); strings.Count(got.stdout, "acme/") != 1 {
		t.Errorf("got %q", got.stdout)
	}
	if last := f.last(t); !strings.Contains(last.target, "tenant=acme") {
		t.Errorf("asked %s", last.target)
	}
}

func TestStaleGenerationIsSentOnlyIfGiven(t *testing.T) {
	f := newFakeServer(t)
	f.against("", "refresh", "acme/1")
	if body := f.last(t).body; strings.Contains(body, "stale_generation") {
		t.Errorf("sent %q", body)
	}
	f.against("", "refresh", "acme/1", "--stale-generation", "0")
	if body := f.last(t).body; !strings.Contains(body, `"stale_generation":0`) {
		t.Errorf("sent %q", body)
	}
}

func TestTheKeyOfDevIsFoundForThisMachineOnly(t *testing.T) {
	t.Chdir(t.TempDir())
	if _, _, err := ensureAdminKey("grantd-data/admin.key", testKey); err != nil {
		t.Fatal(err)
	}
	f := newFakeServer(t)
	if got := runWith(nil, "", "cluster", "--addr", f.URL); got.code != exitDone {
		t.Errorf("exit %d, stderr %q", got.code, got.stderr)
	}
	if got := runWith(nil, "", "cluster", "--addr", "https://grants.example.com"); got.code != exitUsage {
		t.Errorf("the key of this machine would have gone to another: exit %d, stderr %q", got.code, got.stderr)
	}
	if err := os.Chmod("grantd-data/admin.key", 0o644); err != nil {
		t.Fatal(err)
	}
	if got := runWith(nil, "", "cluster", "--addr", f.URL); got.code != exitFailed || !strings.Contains(got.stderr, "run: chmod 600 ") {
		t.Errorf("exit %d, stderr %q", got.code, got.stderr)
	}
}

func TestBaseURL(t *testing.T) {
	for addr, want := range map[string]string{
		"127.0.0.1:8420":                 "http://127.0.0.1:8420",
		"localhost:8420":                 "http://localhost:8420",
		"[::1]:8420":                     "http://[::1]:8420",
		"grants.example.com:443":         "https://grants.example.com:443",
		"10.0.0.1:8420":                  "https://10.0.0.1:8420",
		"http://10.0.0.1:8420":           "http://10.0.0.1:8420",
		"https://grants.example.com/g/":  "https://grants.example.com/g",
		`"127.0.0.1:8420"`:               "http://127.0.0.1:8420",
		"localhost:8420\u00a0":           "http://localhost:8420",
		"https://a.example/g/ui/":        "https://a.example/g",
		"https://a.example/ui/keys":      "https://a.example",
		"https://user:pw@example.com":    "",
		"https://grants.example.com?x=1": "",
		"grants.example.com":             "",
		"":                               "",
	} {
		u, err := baseURL(addr)
		if (err == nil) != (want != "") || err == nil && u.String() != want {
			t.Errorf("%q: got %v, %v; want %q", addr, u, err, want)
		}
		if err != nil && strings.Contains(err.Error(), "pw@") {
			t.Errorf("%q: the error shows the password: %v", addr, err)
		}
	}
}
