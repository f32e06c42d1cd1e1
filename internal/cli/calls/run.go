package calls

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"sync"
	"time"

	"github.com/spf13/pflag"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/flags"
	"github.com/grantd/grantd/internal/cli/command/memory"
	"github.com/grantd/grantd/internal/cli/localproxy"
)

// Exit statuses for programs that did not start, as of env and nice.
const (
	exitCannotRun = 126
	exitNoProgram = 127
)

func RunCommand() command.Command {
	var (
		conn     command.Connection
		accounts []string
		ttl      time.Duration
		renewAWS bool
	)
	return command.Command{
		Name:  "run",
		Args:  []string{"PROGRAM", "[ARGUMENT...]"},
		Short: "run a program whose requests to a provider's API get an account's credential",
		Long: `The command starts a local proxy, and sets HTTPS_PROXY and HTTP_PROXY so that the program uses
it. The proxy sends requests for an account's API through grantd, which adds the credential. It
forwards all other requests unchanged. Variables such as SSL_CERT_FILE make the program trust
the proxy's certificate. The program does not get the variables that begin with GRANTD_.

If the account is a role at AWS, the program gets temporary credentials in AWS_ACCESS_KEY_ID,
AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN, and AWS_PROFILE is removed. These credentials are
valid for 30 to 60 minutes. To obtain them, your grantd API key needs the permissions
tokens:read and proxy. With --renew-aws, the program instead gets a local address in
AWS_CONTAINER_CREDENTIALS_FULL_URI, from which AWS's SDKs fetch new credentials as they need them.

The command exits with the program's exit status. It exits with 127 if the program is not found,
and with 126 if it cannot be run.`,
		Flags: func(fs *pflag.FlagSet) {
			fs.Func("account", "`tenant/id` of the account whose API the program calls. Repeat the flag for accounts at other providers", func(s string) error {
				accounts = append(accounts, s)
				return command.CheckAccount(s)
			})
			flags.Duration(fs, &ttl, "ttl", 24*time.Hour, "length of `time` for which the program can call the API")
			fs.BoolVar(&renewAWS, "renew-aws", false, "let the program's AWS SDK renew the credentials of a role. The SDK then ignores the files in ~/.aws")
			conn.Register(fs)
		},
		Run: func(ctx context.Context, in *command.Input) error {
			if len(accounts) == 0 {
				return command.Usagef("--account is missing")
			}
			if ttl <= 0 {
				return command.Usagef("--ttl %v would expire at once", ttl)
			}
			program := exec.Command(in.Args[0], in.Args[1:]...)
			if program.Err != nil {
				return notStarted(in, program.Err)
			}
			program.Stdin = in.Stdin
			program.Stdout = in.Stdout
			program.Stderr = in.Stderr
			signals := make(chan os.Signal, 8)
			signal.Notify(signals, relayed()...)
			defer signal.Stop(signals) // not before the files of the proxy are gone
			options, role, err := proxyOptions(ctx, in, &conn, accounts, ttl)
			if err != nil {
				return err
			}
			if renewAWS {
				server, err := serveRole(options, role)
				if err != nil {
					return err
				}
				defer server.close()
				options.Environ = asRole(without(options.Environ, preferredToServer), server.variables)
			}
			proxy, err := localproxy.Open(options)
			if err != nil {
				return err
			}
			program.Env = proxy.Environ()
			if err = memory.Hide(); err == nil { // it has the API key
				err = runProgram(program, signals)
			}
			if err == nil && !proxy.Asked() && len(proxy.Accounts) > 0 {
				fmt.Fprintln(in.Stderr, "grantd: the program ended, and no request came to its proxy")
			}
			if closeErr := proxy.Close(); closeErr != nil {
				command.Report(in.Env, in.Path, closeErr)
			}
			if err != nil {
				return notStarted(in, err)
			}
			return command.ExitStatus(statusOf(program.ProcessState))
		},
	}
}

// proxyOptions returns the options of the proxy for the APIs of the accounts, and the name of the account that is a
// role at AWS, if there is one.
func proxyOptions(ctx context.Context, in *command.Input, conn *command.Connection, accounts []string, ttl time.Duration) (o localproxy.Options, roleOf string, err error) {
	base, key, err := conn.Resolve(ctx, in)
	if err != nil {
		return o, "", err
	}
	transport := http.DefaultTransport.(*http.Transport).Clone()
	transport.DisableCompression = true // the program gets answers as they are
	c, err := client.New(base, key, client.Options{UserAgent: command.UserAgent, HTTP: &http.Client{Transport: transport, Timeout: time.Minute}})
	if err != nil {
		return o, "", err
	}
	o = localproxy.Options{Client: c, Environ: in.Environ, Upstream: in.Upstream(), TTL: ttl, Failed: func(err error) { command.Report(in.Env, in.Path, command.Explain(in, err)) }}
	for _, name := range accounts {
		account, err := c.Account(ctx, name)
		var role []string
		if err == nil {
			role, err = roleVariables(ctx, c, account)
		}
		switch {
		case err != nil:
			return o, "", fmt.Errorf("%w (account %s)", err, name)
		case role == nil:
			o.Accounts = append(o.Accounts, account)
		case roleOf != "" && roleOf != account.Name():
			return o, "", fmt.Errorf("%s and %s both are roles at AWS; start one program for each", roleOf, account.Name())
		default:
			o.Environ, roleOf = asRole(o.Environ, role), account.Name()
		}
	}
	return o, roleOf, nil
}

// notStarted reports why a program did not start.
func notStarted(in *command.Input, err error) error {
	command.Report(in.Env, in.Path, err)
	if errors.Is(err, exec.ErrNotFound) || errors.Is(err, fs.ErrNotExist) {
		return command.ExitStatus(exitNoProgram)
	}
	return command.ExitStatus(exitCannotRun)
}

// runProgram runs a program until it exits, and passes signals on to it. An error means that
// it did not start.
func runProgram(program *exec.Cmd, signals <-chan os.Signal) error {
	if err := program.Start(); err != nil {
		return err
	}
	exited := make(chan struct{})
	var relay sync.WaitGroup
	relay.Go(func() {
		for {
			select {
			case s := <-signals:
				if !typed(s) {
					_ = program.Process.Signal(s) // it may have exited
				}
			case <-exited:
				return
			}
		}
	})
	_ = program.Wait() // the caller reads its ProcessState
	close(exited)
	relay.Wait()
	return nil
}
