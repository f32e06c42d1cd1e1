package kms

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/process"
)

// AWS is a running nsmithuk/local-kms.
type AWS struct{ url string }

// awsStart bounds the start of the server, which may have to be compiled.
const awsStart = 5 * time.Minute

// StartAWS runs a server until t ends.
func StartAWS(t testing.TB) *AWS {
	t.Helper()
	dir, err := process.ServersDir()
	if err == nil {
		err = process.DependsOn(dir)
	}
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("go", "run", "./localkms")
	cmd.Dir = filepath.Join(dir, "go")
	cmd.Env = append(cmd.Environ(), "LISTEN=127.0.0.1:0")
	ctx, cancel := context.WithTimeout(t.Context(), awsStart)
	defer cancel()
	running, err := process.Start(ctx, cmd, func(line string) (string, bool) { return strings.CutPrefix(line, "listening ") })
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := running.Stop(); err != nil {
			t.Errorf("localkms: %v\n%s", err, running.Output())
		}
	})
	return &AWS{"http://" + running.Ready}
}

// Create makes a new key and returns its URI.
func (a *AWS) Create(t testing.TB) (uri string) {
	t.Helper()
	return "aws-kms://" + a.do(t, "CreateKey", "{}")
}

// Alias names a key, or another key from now on, and returns the URI of the alias.
func (a *AWS) Alias(t testing.TB, action, name, key string) (uri string) {
	t.Helper()
	arn := strings.TrimPrefix(key, "aws-kms://")
	a.do(t, action, `{"AliasName": "alias/`+name+`", "TargetKeyId": "`+arn+`"}`)
	return "aws-kms://" + arn[:strings.LastIndex(arn, ":")+1] + "alias/" + name
}

// Disable makes the service refuse a key.
func (a *AWS) Disable(t testing.TB, uri string) {
	t.Helper()
	a.do(t, "DisableKey", `{"KeyId": "`+strings.TrimPrefix(uri, "aws-kms://")+`"}`)
}

// Environ returns the variables with which AWS's clients use the server.
func (a *AWS) Environ() []string {
	return append(Offline(), "AWS_ENDPOINT_URL_KMS="+a.url, "AWS_ACCESS_KEY_ID=test", "AWS_SECRET_ACCESS_KEY=test")
}

// do sends a request of an administrator. It returns the ARN of the key in the answer.
func (a *AWS) do(t testing.TB, action, body string) string {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, a.url, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Content-Type", "application/x-amz-json-1.1")
	req.Header.Set("X-Amz-Target", "TrentService."+action)
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	var answer struct{ KeyMetadata struct{ Arn string } }
	if err := json.NewDecoder(resp.Body).Decode(&answer); resp.StatusCode != http.StatusOK || err != nil && !errors.Is(err, io.EOF) {
		t.Fatalf("%s: %s, %v", action, resp.Status, err)
	}
	return answer.KeyMetadata.Arn
}
