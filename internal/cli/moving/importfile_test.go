package moving

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/cli/clitest"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/operations/moving/importing"
)

const importedTable = `customer;provider;refresh_token;notes
acme;crm;rt-1;x
bad;crm;rt-2;x
;crm;rt-3;x
older;crm;rt-4;x
acme;crm;rt-1;x
`

func accountsFile(t *testing.T, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "accounts.csv")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestImportOfAFile(t *testing.T) {
	f := grantd.NewFakeServer(t)
	path := accountsFile(t, importedTable)
	rejects := filepath.Join(t.TempDir(), "bad.csv")
	got := f.Against("", "import", "--file", path, "--errors", rejects)
	clitest.Golden(t, "import-file", got.Stdout)
	clitest.Golden(t, "import-file-stderr", strings.ReplaceAll(got.Stderr, rejects, "bad.csv"))
	if got.Code != command.ExitFailed || f.Seen()[0].Target != "/v1/accounts:import" {
		t.Errorf("exit %d, asked %s", got.Code, f.Seen()[0].Target)
	}
	text, err := os.ReadFile(rejects)
	info, _ := os.Stat(rejects)
	if want := "customer;provider;refresh_token;notes;grantd_error\nbad;crm;rt-2;x;column refresh_token was imported for another account.\n;crm;rt-3;x;column customer is empty\n"; err != nil || string(text) != want || info.Mode().Perm() != 0o600 {
		t.Errorf("rejects: got %s, mode %v, %v", text, info.Mode(), err)
	}

	mended := strings.NewReplacer("bad", "good", "\n;crm", "\nnew;crm").Replace(string(text))
	if got := f.Against(mended, "import", "--file", "-", "--dry-run", "--json"); got.Code != command.ExitDone || f.Last(t).Target != "/v1/accounts:import?dry_run=true" || !strings.Contains(got.Stderr, "Not used: the columns notes.") {
		t.Errorf("exit %d, stderr %q, asked %s", got.Code, got.Stderr, f.Last(t).Target)
	} else if want := `{"line":2,"tenant":"good","id":"crm","result":"created","state":"active"}` + "\n"; !strings.HasPrefix(got.Stdout, want) {
		t.Errorf("got %s", got.Stdout)
	}
}

func TestImportOfOneCustomersFile(t *testing.T) {
	f := grantd.NewFakeServer(t)
	path := accountsFile(t, `{"token": "at-1", "refresh_token": "rt-1", "account": "", "expiry": "2031-01-02T10:30:00.482913Z"}`)
	if got := f.Against("", "import", "--file", path, "--integration", "crm"); !strings.Contains(got.Stderr, "add the argument TENANT or TENANT/ID") {
		t.Errorf("without a tenant: exit %d, stderr %q", got.Code, got.Stderr)
	}
	got := f.Against("", "import", "acme/mail", "--file", path, "--integration", "crm")
	if got.Code != command.ExitDone || !strings.Contains(got.Stdout, "acme/mail  created") {
		t.Errorf("exit %d, stdout %q, stderr %q", got.Code, got.Stdout, got.Stderr)
	}
}

func TestAnImportThatBreaksOffSaysHowFarItCame(t *testing.T) {
	got := grantd.NewFakeServer(t).Against("", "import", "--file", accountsFile(t, "tenant,refresh_token\na,rt-1\nbreaks,rt-2\nb,rt-3\n"), "--integration", "crm")
	if got.Code != command.ExitFailed || !strings.Contains(got.Stderr, "1 of 3 rows are done. Run the command again for the others: it changes nothing twice") {
		t.Errorf("exit %d, stderr %q", got.Code, got.Stderr)
	}
}

func TestManyRejectsDoNotWaitForTheServer(t *testing.T) {
	rows := "tenant,refresh_token\na,rt-1\n" + strings.Repeat(",rt\n", importing.MaxWaiting+10) + "b,rt-2\n"
	got := grantd.NewFakeServer(t).Against(rows, "import", "--file", "-", "--integration", "crm")
	if want := "10010 times: column tenant is empty"; got.Code != command.ExitFailed || !strings.Contains(got.Stderr, want) || strings.Count(got.Stdout, "\n") != importing.MaxWaiting+13 {
		t.Errorf("exit %d, %d lines, stderr %q", got.Code, strings.Count(got.Stdout, "\n"), got.Stderr)
	}
}

func TestFlagsOfImportThatDoNotFit(t *testing.T) {
	f := grantd.NewFakeServer(t)
	path := accountsFile(t, importedTable)
	for want, args := range map[string][]string{
		"--dry-run goes with --file":                           {"acme", "--dry-run", "--integration", "crm"},
		"is a file, but the argument names a tenant":           {"--file", path, path},
		`"acme/" names neither a tenant nor an account`:        {"--file", path, "acme/"},
		"--username and --expires-in are of one account":       {"--file", path, "--expires-in", "60"},
		"--errors names the file that is imported":             {"--file", path, "--errors", path},
		`--time-zone "Mars/Base" is not known here`:            {"--file", path, "--time-zone", "Mars/Base"},
		`--date-order "year" is neither day nor month`:         {"--file", path, "--date-order", "year"},
		"it is none of no-refresh-token, odd-tokens":           {"--file", path, "--accept", "all"},
		"--verify-path goes with --verify":                     {"--file", path, "--verify-path", "/me"},
		"write it like tenant=org_id":                          {"--file", path, "--map", "tenant"},
		`--map tenant=org: there is no such column; there are`: {"--file", path, "--map", "tenant=org"},
	} {
		if got := f.Against("", append([]string{"import"}, args...)...); got.Code == command.ExitDone || !strings.Contains(got.Stderr, want) {
			t.Errorf("%q: exit %d, stderr %q", args, got.Code, got.Stderr)
		}
	}
	if len(f.Seen()) > 0 {
		t.Errorf("the server was asked: %v", f.Seen())
	}
}
