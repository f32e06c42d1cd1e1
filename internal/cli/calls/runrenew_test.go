package calls

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/config"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/clitest"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/envvar"
	"github.com/grantd/grantd/internal/cli/localproxy"
	"github.com/grantd/grantd/wire"
)

// TestProgramWithAnSDK is the program that other tests start. It prints its credentials before and after a renewal.
func TestProgramWithAnSDK(t *testing.T) {
	if os.Getenv("IS_PROGRAM") == "" {
		return
	}
	c, err := config.LoadDefaultConfig(t.Context(), config.WithRetryMaxAttempts(1))
	if err != nil {
		t.Fatal(err)
	}
	for range 2 {
		got, err := c.Credentials.Retrieve(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		fmt.Printf("%s/%s/%s/%t ", got.AccessKeyID, got.SecretAccessKey, got.SessionToken, got.CanExpire)
		c.Credentials.(*aws.CredentialsCache).Invalidate()
	}
}

// environWithRole returns the environment of a person who has an identity of their own at AWS. In their grantd,
// acme/aws is a role that has a new token for each request with min_ttl. The fourth and later ones fail.
func environWithRole(t *testing.T) []string {
	var generation atomic.Int64
	mux := http.NewServeMux()
	mux.HandleFunc("GET /v1/accounts/acme/aws", func(w http.ResponseWriter, _ *http.Request) {
		clitest.Reply(w, http.StatusOK, wire.Account{Tenant: "acme", ID: "aws", Type: wire.TypeValuesExchange})
	})
	mux.HandleFunc("GET /v1/accounts/acme/gh", func(w http.ResponseWriter, _ *http.Request) {
		clitest.Reply(w, http.StatusOK, wire.Account{Tenant: "acme", ID: "gh", Type: wire.TypeOAuth2})
	})
	mux.HandleFunc("GET /v1/accounts/acme/aws/token", func(w http.ResponseWriter, r *http.Request) {
		if r.FormValue("min_ttl") != "" && generation.Add(1) > 3 {
			clitest.Reply(w, http.StatusConflict, wire.Problem{Status: http.StatusConflict, Code: wire.CodeConflict})
			return
		}
		clitest.Reply(w, http.StatusOK, map[string]any{
			"access_token": fmt.Sprintf(`{"AccessKeyId":"A%d","SecretAccessKey":"s","SessionToken":"t"}`, min(generation.Load(), 3)),
			"expires_at":   wire.At(time.Now().Add(time.Hour)),
		})
	})
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	own := clitest.WriteFile(t, filepath.Join(t.TempDir(), "own"), "[default]\naws_access_key_id = own\naws_secret_access_key = own\n")
	return []string{
		envvar.Addr + "=" + server.URL, envvar.Key + "=k", "IS_PROGRAM=1", "AWS_EC2_METADATA_DISABLED=true",
		"AWS_CONFIG_FILE=" + own, "AWS_SHARED_CREDENTIALS_FILE=" + own, "AWS_ACCESS_KEY=own", "AWS_SECRET_KEY=own",
	}
}

func TestAnSDKRenewsTheCredentialsOfARole(t *testing.T) {
	sdk := []string{"--", os.Args[0], "-test.run=^TestProgramWithAnSDK$"}
	for _, tc := range []struct{ flags, want string }{
		{"--account acme/aws", "A1/s/t/false A1/s/t/false "},
		{"--account acme/aws --renew-aws", "A2/s/t/true A3/s/t/true "},
	} {
		got := grantd.Run(environWithRole(t), "", append(strings.Fields("run "+tc.flags), sdk...)...)
		if !strings.HasPrefix(got.Stdout, tc.want) {
			t.Errorf("%s: %+v; want %q", tc.flags, got, tc.want)
		}
	}
}

func TestRenewalNeedsARole(t *testing.T) {
	got := grantd.Run(environWithRole(t), "", "run", "--account", "acme/gh", "--renew-aws", "--", os.Args[0], "-test.run=^$")
	if got.Code != command.ExitUsage || !strings.Contains(got.Stderr, "needs an account that is a role") {
		t.Errorf("got %+v", got)
	}
}

func TestRoleServerAnswersOnlyItsProgramAndOnlyWithinTheTTL(t *testing.T) {
	addr := strings.TrimPrefix(environWithRole(t)[0], envvar.Addr+"=")
	c, err := client.New(addr, "k", client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	s := &roleServer{options: localproxy.Options{Client: c, Failed: func(error) {}}, account: "acme/aws", password: "right"}
	for _, tc := range []struct {
		password string
		left     time.Duration
		want     string
	}{
		{"", time.Hour, "belongs to a program"},
		{"wrong", time.Hour, "belongs to a program"},
		{"right", 0, "--ttl"},
		{"right", time.Hour, `"A1"`},
		{"right", time.Hour, `"A2"`},
		{"right", time.Hour, `"A3"`},
		{"right", time.Hour, `"A3"`}, // the refresh fails
	} {
		s.expiresAt = time.Now().Add(tc.left)
		r := httptest.NewRequest(http.MethodGet, "/", nil)
		r.Header.Set("Authorization", tc.password)
		rec := httptest.NewRecorder()
		s.ServeHTTP(rec, r)
		if !strings.Contains(rec.Body.String(), tc.want) {
			t.Errorf("%+v: got %d %s", tc, rec.Code, rec.Body)
		}
	}
}
