package cli

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/clitest"
	"github.com/grantd/grantd/internal/cli/command"
)

// parser is grantd with commands that only record their input.
type parser struct {
	in    *command.Input // nil if no command has run
	flags *pflag.FlagSet
	clitest.Result
}

func parse(args ...string) *parser {
	p := new(parser)
	var stdout, stderr strings.Builder
	env := command.Env{Stdout: &stdout, Stderr: &stderr, Environ: []string{"GRANTD_ADDR=127.0.0.1:1", "GRANTD_KEY=k"}}
	p.Code = command.Run(context.Background(), p.recording(root()), args, env)
	p.Stdout, p.Stderr = stdout.String(), stderr.String()
	return p
}

func (p *parser) recording(c command.Command) command.Command {
	record := func(_ context.Context, in *command.Input) error {
		cmd, _, err := in.Root.Find(strings.Fields(in.Path)[1:])
		p.in, p.flags = in, cmd.Flags()
		return err
	}
	if c.Call != nil {
		c.Call = func(ctx context.Context, in *command.Input, _ *client.Client) error { return record(ctx, in) }
	} else if c.Run != nil {
		c.Run = record
	}
	for i, s := range c.Sub {
		c.Sub[i] = p.recording(s)
	}
	return c
}

// eachCommand visits all commands below the root.
func eachCommand(visit func(path []string, cmd *cobra.Command)) {
	var walk func(*cobra.Command)
	walk = func(parent *cobra.Command) {
		for _, cmd := range parent.Commands() {
			if cmd.IsAvailableCommand() {
				visit(slices.Clip(strings.Fields(cmd.CommandPath())[1:]), cmd)
				walk(cmd)
			}
		}
	}
	walk(parse("version").in.Root)
}

func TestEveryCommandHasHelp(t *testing.T) {
	eachCommand(func(path []string, cmd *cobra.Command) {
		if cmd.Short == "" || strings.HasSuffix(cmd.Short, ".") {
			t.Errorf("%v has the summary %q", path, cmd.Short)
		}
		asked := [][]string{append(path, "--help"), append(path, "-h"), append([]string{"help"}, path...)}
		if cmd.HasSubCommands() {
			asked = append(asked, append(path, "help"))
		}
		for _, args := range asked {
			got := parse(args...)
			printsUsage := strings.Contains(got.Stdout, "Usage:\n  "+cmd.CommandPath()+" ")
			if got.Code != command.ExitDone || got.in != nil || !printsUsage {
				t.Errorf("%v: %+v", args, got.Result)
			}
		}
	})
	clitest.Golden(t, "help", parse("help").Stdout)
	clitest.Golden(t, "help-token", parse("help", "token").Stdout)
}

func TestAnEmptyArgumentIsRefused(t *testing.T) {
	for _, line := range [][]string{{"tenants", "delete", ""}, {"retry", "", "--integration", "crm"}, {"keys", "delete", " "}, {"backup", ""}, {"tenants", "rename", "", "Acme"}} {
		if got := parse(line...); got.Code != command.ExitUsage || !strings.Contains(got.Stderr, " is empty") {
			t.Errorf("%q: %+v", line, got.Result)
		}
	}
}

func TestAnEmptyArgumentWithAMeaningIsAccepted(t *testing.T) {
	for _, line := range []string{"accounts rename a/b", "tenants rename a", "installation rename", "call a/b"} {
		if got := parse(append(strings.Fields(line), "")...); got.Code != command.ExitDone {
			t.Errorf("%s: %+v", line, got.Result)
		}
	}
}

func TestEveryFlagRefusesOneDashAndEmptyText(t *testing.T) {
	eachCommand(func(path []string, cmd *cobra.Command) {
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			refuses := func(want string, args ...string) {
				got := parse(append(path, args...)...)
				if got.Code != command.ExitUsage || !strings.HasPrefix(got.Stderr, "grantd: "+want) {
					t.Errorf("%v %q: %+v", path, args, got.Result)
				}
			}
			refuses("-"+f.Name+" needs two dashes", "-"+f.Name, "x")
			if f.NoOptDefVal == "" {
				refuses("--"+f.Name+" has no value before --help", "--"+f.Name, "--help")
				refuses("--"+f.Name+" has no value before --help", "--"+f.Name, "--help=true")
			}
			mayBeEmpty := f.Name == "cursor" || f.Name == "after" || f.Name == "name" && cmd.CommandPath() == "grantd accounts edit"
			if f.Value.Type() == "string" && !mayBeEmpty {
				refuses("--"+f.Name+" is empty", "--"+f.Name, "")
			}
		})
	})
}

// The flags of all commands are registered at once, and each registration sets its variable.
func TestNoCommandChangesTheDefaultOfAnother(t *testing.T) {
	eachCommand(func(path []string, cmd *cobra.Command) {
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			if f.Value.String() != f.DefValue {
				t.Errorf("%v: --%s is %q, but its default is %q", path, f.Name, f.Value, f.DefValue)
			}
		})
	})
}

func TestWordsThatAreNoFlagsOfGrantd(t *testing.T) {
	for _, tc := range []struct{ line, args, flag, value string }{
		{line: "run --account a/b curl -fsS --help -key -- -x", args: "curl -fsS --help -key -- -x"},
		{line: "run --account a/b -- -program -h", args: "-program -h"},
		{line: "run --ttl -1h help", args: "help", flag: "ttl", value: "-1h0m0s"},
		{line: "tenants delete -- -json", args: "-json"},
		{line: "backup -- verify", args: "verify"},
		{line: "backup -", args: "-"},
		{line: "accounts list --tenant -json", flag: "tenant", value: "-json"},
		{line: "accounts list --tenant -- --json", flag: "json", value: "true"},
		{line: "accounts list --tenant a --tenant b", flag: "tenant", value: "b"},
		{line: "restore --data report monday", args: "monday", flag: "data", value: "report"},
		{line: "apply -f -file -f=-x"},
	} {
		got := parse(strings.Fields(tc.line)...)
		if got.in == nil || strings.Join(got.in.Args, " ") != tc.args {
			t.Errorf("%s: %+v, input %+v", tc.line, got.Result, got.in)
		} else if tc.flag != "" && got.flags.Lookup(tc.flag).Value.String() != tc.value {
			t.Errorf("%s: --%s is %q", tc.line, tc.flag, got.flags.Lookup(tc.flag).Value)
		}
	}
}

func TestTheFlagVersionPrintsTheSameAsTheCommand(t *testing.T) {
	want := grantd.Run(nil, "", "version")
	for _, flag := range []string{"--version", "-v"} {
		if got := parse(flag).Result; got != want {
			t.Errorf("%s: got %+v, want %+v", flag, got, want)
		}
	}
}

// Cobra reads the texts as Markdown, which can drop characters such as * and <.
func TestManualPagesHaveEveryWordOfTheHelp(t *testing.T) {
	folder := t.TempDir()
	if got := grantd.Run(nil, "", "man", folder); got.Code != command.ExitDone {
		t.Fatalf("%+v", got)
	}
	withoutRoff := strings.NewReplacer(`\\`, `\`, `\&`, "", `\fB`, "", `\fR`, "", `\fP`, "")
	eachCommand(func(path []string, cmd *cobra.Command) {
		roff, err := os.ReadFile(filepath.Join(folder, "grantd-"+strings.Join(path, "-")+".1"))
		if err != nil {
			t.Fatal(err)
		}
		page, help := withoutRoff.Replace(string(roff)), cmd.UseLine()+" "+cmd.Long
		cmd.Flags().VisitAll(func(f *pflag.Flag) { help += " --" + f.Name + " " + f.Usage })
		for word := range strings.FieldsSeq(strings.ReplaceAll(help, "`", "")) {
			if !strings.Contains(page, word) {
				t.Errorf("the page of %v lacks %q", path, word)
			}
		}
	})
}
