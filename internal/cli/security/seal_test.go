package security

import (
	"bytes"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/cli/clitest"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/envvar"
	"github.com/grantd/grantd/wire"
)

func TestSealStatusNamesNodesThatDoNotAnswer(t *testing.T) {
	got := grantd.NewFakeServer(t).Against("", "seal", "status")
	if got.Code != command.ExitDone || strings.Count(got.Stderr, "no answer from n2;") != 1 {
		t.Errorf("exit %d, stderr %q", got.Code, got.Stderr)
	}
}

func TestRotationIsAwaited(t *testing.T) {
	f := grantd.NewFakeServer(t)
	got := f.Against("", "seal", "rotate")
	if want := "7 values are sealed with new keys. Old keys are destroyed when no node needs them.\n"; got.Code != command.ExitDone || got.Stdout != want {
		t.Errorf("exit %d, stdout %q, stderr %q", got.Code, got.Stdout, got.Stderr)
	}
	if first := f.Seen()[0]; first.Method != "POST" || first.Body != `{"tenant":"*"}` {
		t.Errorf("asked %+v", first)
	}
	if n := len(f.Seen()); n != 1+2*3 {
		t.Errorf("%d requests", n)
	}
	f.Against("", "seal", "rotate", "--tenant", "acme", "--no-wait")
	if last := f.Last(t); last.Body != `{"tenant":"acme"}` {
		t.Errorf("asked %+v", last)
	}
}

func TestAnInterruptedRotationGoesOn(t *testing.T) {
	got := grantd.NewFakeServer(t).Interrupted(t, "seal", "rotate")
	if got.Code != command.ExitFailed || got.Stdout != "" || !strings.HasPrefix(got.Stderr, "The rotation goes on: ") || !strings.HasSuffix(got.Stderr, "\ngrantd: interrupted\n") {
		t.Errorf("exit %d, stdout %q, stderr %q", got.Code, got.Stdout, got.Stderr)
	}
}

func TestRotationShowsItsProgressOnATerminal(t *testing.T) {
	f := grantd.NewFakeServer(t)
	var stdout, stderr bytes.Buffer
	code := grantd.RunIn(t.Context(), []string{"seal", "rotate"}, command.Env{
		Stdin: strings.NewReader(""), Stdout: &stdout, Stderr: &stderr, StderrTerminal: true, Environ: []string{envvar.Addr + "=" + f.URL, envvar.Key + "=" + clitest.Key},
	})
	if code != command.ExitDone || !strings.Contains(stderr.String(), "seal     [") || !strings.HasSuffix(stderr.String(), "\r\x1b[K") {
		t.Errorf("exit %d, stderr %q", code, stderr.String())
	}
}

// TestRewrapSaysWhatIsLeftToDo for each kind of key, also when the data opens with it already.
func TestRewrapSaysWhatIsLeftToDo(t *testing.T) {
	const kms, file, old = "aws-kms://a", "file:///new.json", "file:///old.json"
	for _, c := range []struct {
		keys          []string
		says, saysNot string
	}{
		{[]string{kms, old}, "restart them one after the other", "key file"},
		{[]string{file, old}, "The key file is on n1.", "already"},
		{[]string{kms}, "In a minute, run: grantd seal rewrap --finish", "Set seal.kek"},
		{[]string{file}, "opens with " + file + " already", "--finish"},
	} {
		var out bytes.Buffer
		in := &command.Input{Env: command.Env{Stdout: &out}}
		if err := printRewrapped(in, wire.Rewrap{To: c.keys[0]}, wire.Rewrapped{Node: "n1", Keys: c.keys}); err != nil {
			t.Fatal(err)
		}
		if got := out.String(); !strings.Contains(got, c.says) || strings.Contains(got, c.saysNot) {
			t.Errorf("%v: %s", c.keys, got)
		}
	}
}
