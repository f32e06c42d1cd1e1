package moving

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/cli/clitest"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/envvar"
	servers "github.com/grantd/grantd/tests/support/database"
)

const importedFromPostgres = `CREATE TABLE connections (customer text, provider text, credentials jsonb, notes text);
INSERT INTO connections VALUES ('acme', 'crm', '{"refresh_token": "rt-1"}', 'x'), ('bad', 'crm', '{"refresh_token": "rt-2"}', 'x'), (NULL, 'crm', '{"refresh_token": "rt-3"}', 'x');`

func TestImportFromPostgres(t *testing.T) {
	s := servers.Postgres(t, importedFromPostgres)
	f := grantd.NewFakeServer(t)
	const query = "SELECT * FROM connections ORDER BY customer"
	rejects := filepath.Join(t.TempDir(), "bad.csv")
	environ := []string{envvar.Addr + "=" + f.URL, envvar.Key + "=" + clitest.Key, "DATABASE_URL=" + s.URL}
	got := grantd.Run(environ, "", "import", "--from-postgres", "env:DATABASE_URL", "--query", query, "--errors", rejects)
	clitest.Golden(t, "import-postgres", got.Stdout+"---\n"+strings.ReplaceAll(got.Stderr, rejects, "bad.csv"))
	text, err := os.ReadFile(rejects)
	if want := "customer,provider,credentials,notes,grantd_error\n" +
		`bad,crm,"{""refresh_token"": ""rt-2""}",x,column credentials.refresh_token was imported for another account.` + "\n" +
		`,crm,"{""refresh_token"": ""rt-3""}",x,column customer is empty` + "\n"; err != nil || string(text) != want {
		t.Errorf("rejects: got %s, %v", text, err)
	}

	path := filepath.Join(t.TempDir(), "address")
	if err := os.WriteFile(path, []byte(s.URL+"\r\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if got := f.Against("", "import", "--from-postgres", "file:"+path); got.Code != command.ExitUsage || !strings.Contains(got.Stderr, "  public.connections: customer, provider, credentials, notes\ngrantd: --query is missing, such as --query 'SELECT * FROM public.connections'") {
		t.Errorf("without a query: exit %d, %s", got.Code, got.Stderr)
	}

	var stdout, stderr bytes.Buffer
	code := grantd.RunIn(t.Context(), []string{"import", "--from-postgres", "postgres://grantd@" + s.Addr + "/postgres", "--query", query, "--dry-run"}, command.Env{
		Stdin: strings.NewReader(""), Stdout: &stdout, Stderr: &stderr, Environ: environ, StdinTerminal: true,
		ReadPassword: func() (string, error) { return servers.Password, nil },
	})
	if code != command.ExitFailed || !strings.HasPrefix(stderr.String(), "password of the database: \n") || !strings.Contains(stdout.String(), "acme/crm") {
		t.Errorf("with a typed password: exit %d, %s%s", code, stdout.String(), stderr.String())
	}
}

func TestFlagsOfOtherSourcesThatDoNotFit(t *testing.T) {
	f := grantd.NewFakeServer(t)
	for want, args := range map[string][]string{
		"--query goes with --from-postgres or --from-mysql":   {"--file", "-", "--query", "SELECT 1"},
		"--from-mysql is a second source":                     {"--from-postgres", "env:A", "--from-mysql", "env:B"},
		"--from-postgres is a second source":                  {"--from-postgres", "env:A", "--file", "-"},
		"--encoding and --sheet go with --file":               {"--from-postgres", "env:A", "--sheet", "x"},
		`"acme" is one account, and --from-postgres has many`: {"acme", "--from-postgres", "env:A"},
		"$ABSENT is empty":                                    {"--from-postgres", "env:ABSENT"},
		"open /absent: no such file or directory":             {"--from-mysql", "file:/absent"},
		"the address of the database cannot be read":          {"--from-mysql", "w-rd"},
		"an account has no field tenat; did you mean tenant?": {"--file", "-", "--map", "tenat=x"},
	} {
		if got := f.Against("x", append([]string{"import"}, args...)...); got.Code == command.ExitDone || !strings.Contains(got.Stderr, want) || strings.Contains(got.Stderr, "w-rd") {
			t.Errorf("%q: exit %d, stderr %q", args, got.Code, got.Stderr)
		}
	}
}
