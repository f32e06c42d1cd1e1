package calls

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"time"

	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/localproxy"
	"github.com/grantd/grantd/internal/util/panics/httppanics"
)

// roleServer gives a program the current credentials of a role, by the protocol of the container credential provider
// of AWS's SDKs. Unlike credential_process, that protocol does not put the grantd API key within the program's reach.
type roleServer struct {
	options   localproxy.Options
	account   string
	password  string
	expiresAt time.Time
	server    *http.Server
	variables []string // for the program
}

// withoutOtherSources disables the sources of credentials that an SDK prefers to the server, or falls back to.
// The program would otherwise act as another identity.
var withoutOtherSources = []string{
	"AWS_CONFIG_FILE=" + os.DevNull,
	"AWS_SHARED_CREDENTIALS_FILE=" + os.DevNull,
	"AWS_CREDENTIAL_FILE=" + os.DevNull,
	"BOTO_CONFIG=" + os.DevNull,
	"AWS_EC2_METADATA_DISABLED=true",
}

// preferredToServer has the variables that an SDK prefers to those of the server, besides [otherIdentity].
var preferredToServer = []string{"AWS_ACCESS_KEY", "AWS_SECRET_KEY", "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI", "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE"}

// serveRole starts the server for an account. Close it.
func serveRole(o localproxy.Options, account string) (*roleServer, error) {
	if account == "" {
		return nil, command.Usagef("--renew-aws needs an account that is a role at AWS")
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	s := &roleServer{options: o, account: account, password: rand.Text(), expiresAt: time.Now().Add(o.TTL)}
	s.variables = append([]string{
		"AWS_CONTAINER_CREDENTIALS_FULL_URI=http://" + ln.Addr().String() + "/",
		"AWS_CONTAINER_AUTHORIZATION_TOKEN=" + s.password,
	}, withoutOtherSources...)
	s.server = &http.Server{Handler: httppanics.Watch(s), ReadHeaderTimeout: time.Minute}
	go func() { _ = s.server.Serve(ln) }() // until close
	return s, nil
}

func (s *roleServer) close() { _ = s.server.Close() }

// ServeHTTP implements http.Handler.
func (s *roleServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if subtle.ConstantTimeCompare([]byte(r.Header.Get("Authorization")), []byte(s.password)) != 1 {
		http.Error(w, "This address belongs to a program that grantd run has started.", http.StatusUnauthorized)
		return
	}
	credentials, err := s.credentials(r.Context())
	if r.Context().Err() != nil {
		return // nobody waits for the answer any more
	}
	if err != nil {
		s.options.Failed(fmt.Errorf("%w (account %s)", err, s.account))
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(credentials)
}

func (s *roleServer) credentials(ctx context.Context) (map[string]string, error) {
	if !time.Now().Before(s.expiresAt) {
		return nil, fmt.Errorf("the --ttl of %v has passed", s.options.TTL)
	}
	t, err := s.options.Client.Token(ctx, s.account, roleTTL)
	if err != nil { // During an outage of AWS's token service, the current credentials are still of use.
		t, err = s.options.Client.Token(ctx, s.account, 0)
	}
	if err != nil {
		return nil, err
	}
	role, isRole := valuesOfRole(t)
	if !isRole {
		return nil, errors.New("the account is no longer a role at AWS")
	}
	return map[string]string{
		"AccessKeyId":     role.AccessKeyID.Reveal(),
		"SecretAccessKey": role.SecretAccessKey.Reveal(),
		"Token":           role.SessionToken.Reveal(),
		"Expiration":      t.ExpiresAt.UTC().Format(time.RFC3339),
	}, nil
}
