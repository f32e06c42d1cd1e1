package cli

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/cli/command/envvar"
)

// as runs a command with another API key.
func (p *pipeline) as(key, command string, code int, wants ...string) string {
	p.t.Helper()
	own := p.variables[envvar.Key]
	defer func() { p.variables[envvar.Key] = own }()
	p.variables[envvar.Key] = key
	return p.run(command, code, wants...)
}

func TestDeletingAPrunedKeyWithdrawsItsValue(t *testing.T) {
	p := newPipeline(t)
	p.run("apply -f FILE", 0)
	p.write("keys:")
	p.run("apply -f FILE --prune", 0, "4 to delete")
	p.run("keys delete worker --dry-run", 0, "Withdraws its values", "Nothing was changed")
	p.run("keys delete worker", 0)
	p.run("keys delete worker", 1, "not_found")
	p.write(appliedFile)
	p.run("apply -f FILE", 1, "withdrawn as of 20", "--reinstate keys/worker")
}

func TestApplyBringsNothingBackByAccident(t *testing.T) {
	p := newPipeline(t)
	p.run("apply -f FILE", 0)
	p.write("keys:")
	p.run("apply -f FILE --prune", 0, "4 to delete")
	p.write(appliedFile)
	p.run("apply -f FILE", 0, "4 to create")

	p.run("keys delete worker", 0)
	p.run("webhooks delete app --tenant acme", 0)
	p.run("apply -f FILE", 1, "withdrawn as of 20", "--reinstate keys/worker", "--reinstate webhooks/acme/app")
	p.run("apply -f FILE --reinstate keys/worker", 1, "--reinstate webhooks/acme/app")
	p.as(p.variables["WORKER"], "keys list", 1, "not valid")
	p.write(appliedFile, "max_rate", "reinstate: true, max_rate")
	p.run("apply -f FILE", 1, "each later run")
	p.write(appliedFile)
	p.run("apply -f FILE --reinstate keys/worker,webhooks/acme/app", 0, "2 to create")
	p.as(p.variables["WORKER"], "keys list", 0)

	receipt := filepath.Join(t.TempDir(), "receipt.json")
	p.run("tenants delete acme --yes --receipt "+receipt, 0)
	p.run("tenants verify "+receipt, 0, "acme", "remains until")
	p.run("tenants verify FILE", 1)
	p.write(appliedFile, "  crm:", "  crm~acme:")
	p.run("apply -f FILE --dry-run", 1, "webhooks/acme/app: its tenant acme was deleted at 20", "--reinstate integrations/crm~acme")
	p.write(appliedFile)
	p.run("apply -f FILE --reinstate webhooks/acme/app", 0, "1 to create")
	p.write(appliedFile, "  crm:", "  crm~acme:")
	p.run("apply -f FILE", 0, "1 to create")
}

func TestTraceEndsWhatAnOldValueHasLeft(t *testing.T) {
	t.Parallel()
	p := newPipeline(t)
	p.run("apply -f FILE", 0)
	value := regexp.MustCompile(`gk_\S+`).FindString
	leaked, present := p.variables["WORKER"], value(p.run("keys rotate worker", 0))
	const limits = " --tenant * --permissions admin --max-rate 1000 --ttl "
	middle := value(p.as(leaked, "keys put middle"+limits+"2h", 0))
	hidden := value(p.as(middle, "keys put hidden"+limits+"1h", 0))
	p.as(hidden, "keys delete middle", 0)
	p.as(hidden, "webhooks put copy --url http://127.0.0.1:1/copy --disabled", 0)
	p.as(leaked, "link --tenant demo --integration demo --account theirs", 0)
	p.as(leaked, "keys put wanted"+limits+"1h", 0)
	ours := p.as(present, "link --tenant demo --integration demo --account ours", 0)
	p.as(leaked, "keys rotate worker --overlap 0s", 1, "previous value")
	p.as(leaked, "keys put worker --ttl 2s", 1, "previous value")
	p.as(leaked, "keys put worker --permissions proxy", 1, "previous value")
	p.as(hidden, "keys delete worker", 1, "previous value")

	const trace = "keys trace worker --previous"
	p.run(trace, 0, "keys/hidden", "webhooks/copy", "demo/theirs", "works until")
	p.run(trace+" --end", 2, "--yes")
	p.run(trace+" --end --yes --keep keys/mistyped", 2, "nothing was ended")
	p.as(hidden, trace+" --end --yes", 2, "nothing was ended")
	p.run(trace+" --end --yes --keep keys/wanted", 0, "Ended keys/hidden", "Ended webhooks/copy", "Ended links/ln_")
	p.as(hidden, "keys list", 1, "not valid")
	p.run("keys show wanted", 0)
	if open := p.run("links list", 0, "demo/ours"); strings.Contains(open, "demo/theirs") {
		t.Errorf("the open links are %s", open)
	}
	p.run("keys trace worker --since 0s", 0, "from before this period: 1.")
	p.run("links cancel "+ours, 0, "is cancelled")
	p.run("keys trace admin --since 1h --end --yes", 0, "Ended keys/worker")
}

func TestCommandsSayWhatElseTheyEnd(t *testing.T) {
	t.Parallel()
	p := newPipeline(t)
	p.run("apply -f FILE", 0)
	worker := p.variables["WORKER"]
	p.as(worker, "link --tenant demo --integration demo --account mailed", 0)
	p.as(worker, "keys put child --tenant * --integrations demo --permissions proxy --max-rate 1 --ttl 1h", 0)
	p.run("keys put deputy --tenant * --permissions admin", 0)
	p.run("webhooks put twin --url http://127.0.0.1:1/twin --disabled", 0)
	for command, wants := range map[string][]string{
		"keys delete worker":                             {"Ends 1 open link", "come from it: child."},
		"keys retire worker":                             {"Leaves 1 open link", "Ends any minted keys"},
		"keys rotate worker --overlap 0s":                {"Ends 1 open link", "come from it: child."},
		"keys rotate worker":                             {"Nothing else"},
		"keys put worker --permissions proxy":            {"Ends any minted keys"},
		"admin-key rotate":                               {"replace the admin key again: deputy."},
		"integrations delete demo":                       {"Stops 1 open link", "name it: child."},
		"webhooks delete twin":                           {"same secret: acme/app."},
		"webhooks rotate app --tenant acme --overlap 0s": {"Nothing else"}, // It gets the secret that it has.
	} {
		p.run(command+" --dry-run", 0, append(wants, "Nothing was changed")...)
	}
	p.run("keys put own --tenant demo --permissions proxy", 0)
	p.run("tenants delete demo --dry-run", 0, "Ends 1 open link", "Deletes 1 API key: own.")
	p.run("tenants delete acme --dry-run", 0, "Deletes 1 webhook: app.")
	p.run("revoke --tenant demo --dry-run", 0, "Ends 1 open link", "also those of other tenants")
	for _, command := range []string{"revoke --tenant acme", "revoke --integration crm", "users delete demo ann"} {
		if out := p.run(command+" --dry-run", 0); strings.Contains(out, "open link") || strings.Contains(out, "Deletes") {
			t.Errorf("%s says %s", command, out)
		}
	}
	p.run("keys rotate worker", 0)
	p.run("keys put worker --overlap 0s --dry-run", 0, "Ends 1 open link")

	p.write(appliedFile, "  worker:", "  # worker:")
	p.run("apply -f FILE --prune --dry-run", 0, "delete keys/worker", "Ends 1 open link")
	p.run("apply -f FILE --prune --keep-links", 0, "retire keys/worker", "Leaves 1 open link")
	p.as(worker, "keys list", 1, "not valid")
	p.run("apply -f FILE --prune", 0, "0 to delete")
	p.run("links list", 0, "demo/mailed")
	p.run("keys trace worker", 0, "demo/mailed")
	p.run("keys delete worker", 0, "Ends 1 open link")
	if open := p.run("links list", 0); strings.Contains(open, "demo/mailed") {
		t.Errorf("the open links are %s", open)
	}
}

func TestRestoreEndsSecretsAgain(t *testing.T) {
	data, backups, restored := t.TempDir(), t.TempDir(), t.TempDir()
	p := newPipelineIn(t, data)
	p.run("apply -f FILE", 0)
	p.run("backup "+backups+"/old.grantd", 0)
	p.run("keys delete worker", 0)
	p.run("webhooks delete app --tenant acme", 0)
	restore := "restore " + backups + "/old.grantd --kek file://" + data + "/kek.json --data " + restored
	p.run(restore+"/a", 0, "values of that time: admin, worker.")
	p.run("backup "+backups+"/new.grantd", 0)
	p.run(restore+"/b", 0, "are withdrawn: worker.", "new secret: acme/app.", "values of that time: admin.")
}
