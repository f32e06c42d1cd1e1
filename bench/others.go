package bench

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/url"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"

	"github.com/grantd/grantd/bench/worker"
	"github.com/grantd/grantd/wire"
)

// accountMark is replaced by the name of an account.
const accountMark = "{account}"

// prepareTimeout is how long another token manager may take to get its accounts.
const prepareTimeout = 5 * time.Minute

// The exit codes of a shell that could not start a program.
const cannotRun, notFound = 126, 127

// Other is another token manager.
type Other struct {
	// URL returns the token of an account, with http. It contains {account}. The answer can have any
	// form. Header is sent with each request, such as "Authorization: Bearer KEY".
	URL    string
	Header wire.Secret
	// Command prints the token of an account. It is run for each request, in a shell.
	Command string
	// Prepare gives the token manager its accounts, in a shell, before each scenario and before a
	// first request that checks it. The variable GRANTS names a file with a JSON object for each account:
	// account, access_token, refresh_token and expires_at, and on bad days tenant. TOKEN_URL, CLIENT_ID and
	// CLIENT_SECRET are for refreshes, with HTTP Basic.
	Prepare string
}

// Strategy returns the strategy that uses the token manager.
func (o Other) Strategy() (Strategy, error) {
	s := Strategy{Name: "other", Title: "another token manager", rival: true, foreign: true} // its URL or command can have a secret
	if (o.URL == "") == (o.Command == "") {
		return s, errors.New("bench: name a URL or a command of the other token manager")
	}
	if o.Prepare == "" {
		return s, errors.New("bench: the other token manager needs a command that prepares it: each scenario has new accounts, and a provider at a new address")
	}
	m := &otherManager{Other: o}
	if o.Header != "" {
		if line := o.Header.Reveal(); !strings.Contains(line, ":") || strings.ContainsAny(line, "\r\n") {
			return s, errors.New(`bench: write the header on one line, like "Authorization: Bearer KEY"`)
		}
		m.Header += "\r\n"
	}
	if o.URL != "" {
		u, err := url.Parse(o.URL)
		if err != nil || u.Scheme != "http" || u.Host == "" || u.User != nil || !strings.Contains(o.URL, accountMark) {
			return s, fmt.Errorf("bench: write the URL of the token manager like http://127.0.0.1:9000/token/%s, and a password as a header", accountMark)
		}
		m.addr, m.path = u.Host, strings.TrimPrefix(o.URL, "http://"+u.Host)
		if u.Port() == "" {
			m.addr += ":80"
		}
	}
	s.start = func(_ context.Context, e *environment) (manager, error) {
		running := *m
		running.env = e
		return &running, nil
	}
	return s, nil
}

// setUp is the scenario that fails unless a token manager returns a valid token that it was given. One that
// cannot would lose no grant in any other.
func setUp() Scenario {
	return Scenario{accounts: 1, left: accessTTL, run: func(ctx context.Context, t *trial) (*waits, error) {
		t.provider.release()
		c := t.manager.caller(0)
		defer c.close()
		token, err := c.ask(ctx, accountName(0), time.Now().Add(callerTimeout))
		switch {
		case err != nil:
		case token == "":
			err = errors.New("the answer has no access token")
		case !t.works(token, 0, time.Now()):
			err = errors.New("the provider does not accept the token in the answer; is it from an earlier run?")
		default:
			return newWaits(), nil
		}
		return nil, fmt.Errorf("bench: the token manager does not return the valid token of the account %s: %w", accountName(0), err)
	}}
}

// otherManager is another token manager, which runs already.
type otherManager struct {
	Other
	env        *environment
	addr, path string
}

func (m *otherManager) add(ctx context.Context, grants []worker.Grant) error {
	if len(grants) == 0 {
		return nil
	}
	var lines bytes.Buffer
	for _, g := range grants {
		if err := json.NewEncoder(&lines).Encode(g); err != nil {
			return err
		}
	}
	file := m.env.path("grants.jsonl")
	if err := os.WriteFile(file, lines.Bytes(), 0o600); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, prepareTimeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, "sh", "-c", m.Prepare)
	cmd.Env = append(os.Environ(), "GRANTS="+file, "TOKEN_URL="+m.env.provider.url+"/token", "CLIENT_ID="+clientID, "CLIENT_SECRET="+clientSecret)
	if out, complaint, err := m.env.output(cmd); err != nil {
		return fmt.Errorf("bench: the command that prepares the token manager: %w\n%s%s", err, out, complaint)
	}
	return nil
}

// output runs a command, and returns what it has printed. That goes into files: a pipe would stay open as long
// as a program that the command leaves running.
func (e *environment) output(cmd *exec.Cmd) (stdout, stderr []byte, err error) {
	var files [2]*os.File
	for i := range files {
		if files[i], err = os.CreateTemp(e.dir, "output"); err != nil {
			return nil, nil, err
		}
		defer func() { _, _ = files[i].Close(), os.Remove(files[i].Name()) }() // the folder is removed anyway
	}
	cmd.Stdout, cmd.Stderr = files[0], files[1]
	ended := cmd.Run()
	stdout, outErr := io.ReadAll(io.NewSectionReader(files[0], 0, maxAnswer))
	stderr, err = io.ReadAll(io.NewSectionReader(files[1], 0, maxAnswer))
	return stdout, stderr, errors.Join(ended, outErr, err)
}

func (m *otherManager) caller(int) caller {
	if m.URL != "" {
		return newHTTPCaller([]string{m.addr}, 0, m.path, m.Header, m.env.pause)
	}
	return commandCaller{m.env, m.Command}
}

func (*otherManager) refresher(context.Context, int, string) (process, error) {
	return nil, fmt.Errorf("%w: the processes of the token manager are not known", errOmitted)
}

func (*otherManager) end() error { return nil }

// commandCaller runs a command for each request.
type commandCaller struct {
	env     *environment
	command string
}

func (c commandCaller) ask(ctx context.Context, account string, deadline time.Time) (wire.Secret, error) {
	ctx, cancel := context.WithDeadline(ctx, deadline)
	defer cancel()
	cause := errors.New("the command does not end")
	for {
		cmd := exec.CommandContext(ctx, "sh", "-c", strings.ReplaceAll(c.command, accountMark, account))
		// A caller who hangs up also ends the programs that the shell has started.
		cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
		cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
		out, complaint, err := c.env.output(cmd)
		if err == nil {
			return tokenIn(out), nil
		}
		if ctx.Err() == nil {
			cause = fmt.Errorf("%w\n%s", err, complaint)
		}
		if code := cmd.ProcessState.ExitCode(); code == cannotRun || code == notFound {
			return "", cause
		}
		select {
		case <-ctx.Done():
			return "", fmt.Errorf("%w: %w", errLate, cause)
		case <-time.After(c.env.pause):
		}
	}
}

func (commandCaller) close() {}
