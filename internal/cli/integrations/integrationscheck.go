package integrations

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/flags"
	"github.com/grantd/grantd/internal/cli/command/output"
	"github.com/grantd/grantd/internal/operations/display/checktext"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

func integrationsCheck() command.Command {
	var (
		request     wire.NewIntegrationCheck
		yes, asJSON bool
		answersFile string
	)
	return command.Command{
		Name:  "check",
		Args:  []string{"ID"},
		Short: "compare an integration's catalogue entry with what the provider does for one account",
		Long: `The command first lists the requests that it will send, and asks you to confirm. It then calls
the provider's API and refreshes the account. It reports how long tokens are valid, whether
refresh tokens are replaced, which scopes were granted, and whose account it is at the provider.
It compares each result with the catalogue entry. For each difference it prints the command that
overrides the entry. It changes no setting itself.

It never sends a token that has been replaced or may have been used, and it revokes nothing. The
refresh is a real one, so prefer an account of your own to a customer's.

The exit status is 1 if a request failed, if the provider differs from the entry, or if nothing
could be compared, as when the account is not active. It is 0 if only some results are "not known".`,
		Flags: func(fs *pflag.FlagSet) {
			fs.StringVar(&request.Account, "account", "", "the account to use, as `tenant/id`")
			fs.StringVar(&request.Path, "path", "", "`path` below the API's base URL that is safe to GET, such as /v1/me (default: the request that the catalogue entry names in its field facts_request)")
			fs.BoolVar(&request.DryRun, "dry-run", false, "only list the requests; send nothing to the provider")
			fs.StringVar(&answersFile, "answers", "", "add the provider's answers to this `file`, without secrets, so that you can contribute them to the catalogue")
			flags.Yes(fs, &yes)
			flags.JSON(fs, &asJSON)
		},
		Call: func(ctx context.Context, in *command.Input, c *client.Client) error {
			if request.Account == "" {
				return command.Usagef("--account is missing; grantd accounts list --integration %s shows the accounts", output.Plain(in.Arg()))
			}
			if request.DryRun && answersFile != "" {
				return command.Usagef("--answers cannot be used with --dry-run, which gets no answers")
			}
			request.Account = clean.Account(request.Account)
			if err := command.CheckAccount(request.Account); err != nil {
				return err
			}
			if err := checkAnswersFile(answersFile); err != nil {
				return err
			}
			return runIntegrationCheck(ctx, in, c, request, answersFile, yes, asJSON)
		},
	}
}

func runIntegrationCheck(ctx context.Context, in *command.Input, c *client.Client, request wire.NewIntegrationCheck, answersFile string, yes, asJSON bool) error {
	dryRun := request
	dryRun.DryRun = true
	plan, err := c.CheckIntegration(ctx, in.Arg(), dryRun)
	if client.CodeOf(err) == wire.CodeNotFound {
		return whatIsMissing(ctx, in, c, request.Account, err)
	} else if err != nil {
		return err
	}
	// The check is limited to the announced steps, in case more become possible while the person is reading.
	for _, step := range plan.Steps {
		if step.Runs {
			request.Steps = append(request.Steps, step.Name)
		}
	}
	ends := request.DryRun || request.Steps == nil
	switch {
	case asJSON && ends:
		err = output.JSON(in.Stdout, plan)
	case asJSON:
		printCheckPlan(in.Stderr, plan)
	default:
		printCheckPlan(in.Stdout, plan)
	}
	switch {
	case err != nil:
		return err
	case request.Steps == nil:
		return errors.New("nothing can be checked with this account, so nothing was sent")
	case request.DryRun:
		return nil
	}
	if err := in.Confirm(yes, "Send these requests?"); err != nil {
		return err
	}
	check, err := c.CheckIntegration(ctx, in.Arg(), request)
	if err != nil {
		return err
	}
	if asJSON {
		err = output.JSON(in.Stdout, check)
	} else {
		printCheckFindings(in, plan, check)
	}
	return cmp.Or(err, writeAnswers(answersFile, check), checkOutcome(check))
}

// whatIsMissing says whether the integration or the account was not found.
func whatIsMissing(ctx context.Context, in *command.Input, c *client.Client, account string, notFound error) error {
	if _, err := c.Integration(ctx, in.Arg()); client.CodeOf(err) == wire.CodeNotFound {
		return fmt.Errorf("there is no integration %s; grantd integrations list shows all", output.Plain(in.Arg()))
	}
	if _, err := c.Account(ctx, account); client.CodeOf(err) == wire.CodeNotFound {
		return fmt.Errorf("there is no account %s; grantd accounts list --integration %s shows the accounts", output.Plain(account), output.Plain(in.Arg()))
	}
	return notFound
}

// checkOutcome returns the error that gives the command its exit status.
func checkOutcome(check wire.IntegrationCheck) error {
	count := map[string]int{}
	for _, f := range check.Findings {
		count[f.Result]++
	}
	switch {
	case len(check.Findings) == 0:
		return errors.New("the account has changed in the meantime, so nothing was sent")
	case count[wire.CheckFailed]+count[wire.CheckDiffers] > 0:
		return fmt.Errorf("the check did not pass (failed requests: %d, differences: %d)", count[wire.CheckFailed], count[wire.CheckDiffers])
	case count[wire.CheckAgrees] == 0:
		return errors.New("the check could not compare anything")
	}
	return nil
}

// checkLabel returns the name of a step, a topic or a result as people read it.
func checkLabel(name string) string { return checktext.Topic(output.Plain(name)) }

// printWrapped prints a text after a label. Further lines begin below the text.
func printWrapped(w io.Writer, label, text string) {
	const width = 100
	line, empty := label, true
	for word := range strings.FieldsSeq(output.Plain(text)) {
		if !empty && len(line)+1+len(word) > width {
			fmt.Fprintln(w, line)
			line = strings.Repeat(" ", len(label))
		}
		line, empty = line+" "+word, false
	}
	fmt.Fprintln(w, line)
}

func printCheckPlan(w io.Writer, plan wire.IntegrationCheck) {
	fmt.Fprintf(w, "Check of the integration %s (provider %s) with the account %s\n", output.Plain(plan.Integration), output.Plain(plan.Provider), output.Plain(plan.Account))
	printCheckSteps(w, "It sends:", plan.Steps, func(s wire.CheckStep) bool { return s.Runs })
	printCheckSteps(w, "It leaves out:", plan.Steps, func(s wire.CheckStep) bool { return !s.Runs })
	if slices.ContainsFunc(plan.Steps, func(s wire.CheckStep) bool { return s.Runs }) {
		fmt.Fprintln(w, "\nIt sends no token that has been used up, and it revokes nothing.")
	}
}

func printCheckSteps(w io.Writer, title string, steps []wire.CheckStep, keep func(wire.CheckStep) bool) {
	for _, step := range steps {
		if !keep(step) {
			continue
		}
		if title != "" {
			fmt.Fprintf(w, "\n%s\n", title)
			title = ""
		}
		printWrapped(w, fmt.Sprintf("  %-23s", checkLabel(step.Name)), step.Description)
	}
}

func printCheckFindings(in *command.Input, plan, check wire.IntegrationCheck) {
	w := in.Stdout
	printCheckSteps(w, "It had to leave out:", check.Steps, func(s wire.CheckStep) bool {
		return !s.Runs && slices.ContainsFunc(plan.Steps, func(announced wire.CheckStep) bool { return announced.Name == s.Name && announced.Runs })
	})
	for _, f := range check.Findings {
		fmt.Fprintf(w, "\n%s: %s\n", checkLabel(f.Topic), checkLabel(f.Result))
		printWrapped(w, "  entry:   ", cmp.Or(f.Entry, "says nothing"))
		printWrapped(w, "  observed:", f.Observed)
		if f.Note != "" {
			printWrapped(w, "  note:    ", f.Note)
		}
		if label := "override:"; f.Override != nil {
			if f.Result != wire.CheckDiffers {
				label = "if so:   "
			}
			fmt.Fprintf(w, "  %s %s\n", label, overrideCommand(in, check.Integration, f.Override))
		}
	}
	summary := checktext.Summarise(check.Findings)
	fmt.Fprintln(w)
	printWrapped(w, "Result:", summary.Title+". "+summary.Gaps)
	if len(check.Overrides) > 0 {
		fmt.Fprintf(w, "\nTo correct the differences, run:\n\n  %s\n", overrideCommand(in, check.Integration, check.Overrides))
	}
}

// overrideCommand returns the command that sets the fields, at the node that this command has asked.
func overrideCommand(in *command.Input, integration string, fields map[string]json.RawMessage) string {
	words := []string{"grantd integrations put", output.ShellQuote(integration)}
	if in.HasFlag["addr"] {
		words = append(words, "--addr", output.ShellQuote(in.Conn.Addr))
	}
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		value, _ := json.Marshal(fields[name]) // This only removes spaces from valid JSON.
		// --set takes a value that is not JSON as a text, so most texts need no quotes.
		if text := ""; json.Unmarshal(value, &text) == nil && text != "" && !json.Valid([]byte(text)) {
			value = []byte(text)
		}
		words = append(words, "--set", output.ShellQuote(name)+"="+output.ShellQuote(string(value)))
	}
	return output.Plain(strings.Join(words, " "))
}
