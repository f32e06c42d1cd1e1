package command

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/command/localnode"
)

// configureCobra changes cobra's global settings once, because tests run commands concurrently.
var configureCobra = sync.OnceFunc(func() {
	cobra.EnableCommandSorting = false // The help lists commands in the order of their declaration.
	cobra.AddTemplateFunc("plainSwitches", func(usages string) string {
		const values = "[=true|false]"
		return strings.ReplaceAll(usages, values, strings.Repeat(" ", len(values)))
	})
})

// Command declares a group of commands (Sub), a command that can be run, or both.
type Command struct {
	Name  string
	Args  []string // names of the arguments; "[NAME]" may be left out, "[NAME...]" is all that follows, "NAME..." one or more
	Short string   // one line, for lists
	Long  string   // more, for the command's own help; may be empty
	// MayBeEmpty names the argument or flag, such as "NAME" or "--name", for which an empty value has a meaning.
	MayBeEmpty string
	Flags      func(*pflag.FlagSet)
	Run        func(ctx context.Context, in *Input) error
	// Call is in place of Run for a command that asks a node. It has the flags --addr and --key.
	Call func(ctx context.Context, in *Input, api *client.Client) error
	Sub  []Command
	// Heading is set if the command begins a section in the list of commands.
	Heading string
	// Version is what the flag --version prints. Only the root has one.
	Version string
	// ConfiguresNode is true if the command prints the warnings about a node's configuration itself.
	ConfiguresNode bool
}

// With returns c with more subcommands, which other packages implement.
func (c Command) With(more ...Command) Command {
	c.Sub = slices.Concat(c.Sub, more)
	return c
}

// IsGroup reports whether the command only has others.
func (c Command) IsGroup() bool { return c.Run == nil && c.Call == nil }

// tree returns cobra's commands for the root c, ready to run the command line in env.
func (c Command) tree(env Env, line []string) *cobra.Command {
	configureCobra()
	root := c.build(env, line)
	root.SilenceErrors = true // Report prints them
	root.SilenceUsage = true
	root.CompletionOptions.DisableDefaultCmd = true
	root.SetFlagErrorFunc(flagError)
	root.SetUsageTemplate(strings.ReplaceAll(root.UsageTemplate(), ".FlagUsages", ".FlagUsagesWrapped 110 | plainSwitches"))
	root.SetVersionTemplate("{{.Version}}")
	root.InitDefaultVersionFlag()
	return root
}

func (c Command) build(env Env, line []string) *cobra.Command {
	cmd := &cobra.Command{
		Use:               strings.Join(append([]string{c.Name, "[flags]"}, c.Args...), " "),
		Short:             c.Short,
		Long:              c.description(),
		Version:           c.Version,
		Args:              cobra.ArbitraryArgs, // checked after they are cleaned
		ValidArgsFunction: c.completeArgs,
	}
	c.addSubcommands(cmd, env, line)
	if c.IsGroup() {
		return cmd
	}
	in := &Input{Env: env, HasFlag: map[string]bool{}, given: line}
	if c.Flags != nil {
		c.Flags(cmd.Flags())
	}
	if c.Call != nil {
		in.Conn.Register(cmd.Flags())
	}
	if c.takesRest() {
		cmd.Flags().SetInterspersed(false)
		cmd.Annotations = map[string]string{runsProgram: "true"}
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error { return c.run(cmd, in, args) }
	return cmd
}

// runsProgram is the annotation of a command whose own flags end at its first argument.
const runsProgram = "runs-program"

// description returns Short as a sentence, and then Long.
func (c Command) description() string {
	if c.Short == "" {
		return c.Long
	}
	return strings.TrimSpace(strings.ToUpper(c.Short[:1]) + c.Short[1:] + ".\n\n" + c.Long)
}

func (c Command) addSubcommands(cmd *cobra.Command, env Env, line []string) {
	heading := ""
	for _, s := range c.Sub {
		if s.Heading != "" {
			heading = s.Heading
			cmd.AddGroup(&cobra.Group{ID: heading, Title: heading + ":"})
		}
		sub := s.build(env, line)
		sub.GroupID = heading
		cmd.AddCommand(sub)
	}
	if cmd.HasSubCommands() {
		cmd.SetHelpCommand(helpCommand(heading))
		cmd.InitDefaultHelpCmd()
	}
}

// helpCommand differs from cobra's in two ways. It fails for an unknown command, and it also works
// below the root, so that "grantd backup help" writes no file of that name.
func helpCommand(heading string) *cobra.Command {
	return &cobra.Command{
		Use:     "help [COMMAND]",
		Short:   "describe a command",
		GroupID: heading,

		ValidArgsFunction: completeTopics,
		RunE: func(help *cobra.Command, args []string) error {
			cmd, rest, err := help.Parent().Find(args)
			if err != nil {
				return err
			}
			if len(rest) > 0 && !cmd.Runnable() {
				return checkSubcommand(cmd, rest[0])
			}
			cmd.InitDefaultHelpFlag()
			return cmd.Help()
		},
	}
}

// run checks the flags and arguments that cobra has parsed, and runs the command.
func (c Command) run(cmd *cobra.Command, in *Input, args []string) error {
	in.Root = cmd.Root()
	in.Path = cmd.CommandPath()
	in.Args = c.cleanArgs(args)
	cmd.Flags().Visit(func(f *pflag.Flag) { in.HasFlag[f.Name] = true })
	if err := cmp.Or(c.cleanFlags(cmd.Flags()), c.checkArgs(in.Args)); err != nil {
		return err
	}
	if c.takesRest() { // Another program's arguments may be in any encoding.
		in.given = in.given[:len(in.given)-len(args)]
	}
	in.service = sync.OnceValue(func() *localnode.Service { return localnode.ReadService(in.ServiceConfig, in.Environ) })
	err := c.do(cmd.Context(), in)
	if in.Remote {
		err = Explain(in, err)
	}
	in.reportOmissions()
	return err
}

// do calls Run, or Call with a client.
func (c Command) do(ctx context.Context, in *Input) error {
	if err := in.useProxyOfEnviron(!c.ConfiguresNode); err != nil {
		return err
	}
	if c.Call == nil {
		return c.Run(ctx, in)
	}
	api, err := in.Conn.Open(ctx, in)
	if err != nil {
		return err
	}
	in.announcer = announcer(ctx, in.Stderr, api)
	return c.Call(ctx, in, api)
}
