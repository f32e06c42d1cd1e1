// Package kms has the key services whose keys can be the key-encryption key: AWS KMS, Google
// Cloud KMS, and the transit engine of HashiCorp Vault and OpenBao. It uses Tink's clients.
//
// Each request takes its credentials from where the tools of the service look for them, and
// finishes within [timeout]. No connection is kept.
package kms

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	awshttp "github.com/aws/aws-sdk-go-v2/aws/transport/http"
	"github.com/aws/aws-sdk-go-v2/config"
	aws "github.com/aws/aws-sdk-go-v2/service/kms"
	"github.com/hashicorp/vault/api"
	"github.com/tink-crypto/tink-go-awskms/v3/integration/awskms"
	"github.com/tink-crypto/tink-go-hcvault/v2/integration/hcvault"
	"github.com/tink-crypto/tink-go/v2/core/registry"
	"github.com/tink-crypto/tink-go/v2/tink"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/grantd/grantd/envelope"
	"github.com/grantd/grantd/internal/util/input/textfile"
	"github.com/grantd/grantd/internal/util/outgoing"
)

// OpenKEK is [envelope.OpenKEK] with the services of this package. It does not call them. A
// client that the build registered with Tink comes first.
func OpenKEK(uri string, create bool) (*envelope.KEK, error) {
	scheme, _, _ := strings.Cut(uri, "://")
	s, ok := services[scheme]
	if _, err := registry.GetKMSClient(uri); !ok || err == nil {
		return envelope.OpenKEK(uri, create)
	}
	if !s.uri.MatchString(uri) {
		return nil, fmt.Errorf("%w: %q names no key; write it like %s", envelope.ErrBadKEK, uri, s.example)
	}
	return envelope.NewRemoteKEK(key{uri, s.open}, uri), nil
}

// service is a KMS that is built in.
type service struct {
	uri     *regexp.Regexp
	example string
	open    opener
}

// opener returns the client for a key. The client is used only until ctx is cancelled.
type opener func(ctx context.Context, uri string) (registry.KMSClient, error)

// services are the KMS by the scheme of their URIs. hcvault is HashiCorp Vault, and OpenBao.
var services = map[string]service{
	"aws-kms": {regexp.MustCompile(`^aws-kms://arn:[a-z0-9-]+:kms:[a-z0-9-]+:[0-9]+:(key|alias)/[a-zA-Z0-9/_-]+$`), "aws-kms://arn:aws:kms:REGION:ACCOUNT:key/ID", openAWS},
	"gcp-kms": {regexp.MustCompile(`^gcp-kms://projects/[\w.:-]+/locations/[\w.-]+/keyRings/[\w.-]+/cryptoKeys/[\w.-]+$`), "gcp-kms://projects/PROJECT/locations/PLACE/keyRings/RING/cryptoKeys/KEY", openGoogle},
	"hcvault": {regexp.MustCompile(`^hcvault://[\w.:\[\]-]+/([\w.%-]+/)+keys/[\w.%-]+$`), "hcvault://HOST:PORT/transit/keys/KEY", openVault},
}

// timeout bounds one request to a KMS.
const timeout = 10 * time.Second

// key is a key in a KMS. It keeps no connection and no credentials: a node uses it when it
// starts, and seldom later.
type key struct {
	uri  string
	open opener
}

// EncryptWithContext implements tink.AEADWithContext.
func (k key) EncryptWithContext(ctx context.Context, plaintext, data []byte) ([]byte, error) {
	return k.use(ctx, func(ctx context.Context, a tink.AEADWithContext) ([]byte, error) {
		return a.EncryptWithContext(ctx, plaintext, data)
	})
}

// DecryptWithContext implements tink.AEADWithContext.
func (k key) DecryptWithContext(ctx context.Context, ciphertext, data []byte) ([]byte, error) {
	return k.use(ctx, func(ctx context.Context, a tink.AEADWithContext) ([]byte, error) {
		plaintext, err := a.DecryptWithContext(ctx, ciphertext, data)
		if refusesCiphertext(err) {
			err = envelope.Refused(err)
		}
		return plaintext, err
	})
}

// refusesCiphertext reports whether a service has read the request and does not decrypt it. Vault
// and Google answer the same if there is no such key.
func refusesCiphertext(err error) bool {
	if e, ok := errors.AsType[interface {
		error
		ErrorCode() string
	}](err); ok { // of AWS
		return e.ErrorCode() == "InvalidCiphertextException" || e.ErrorCode() == "IncorrectKeyException"
	}
	if e, ok := errors.AsType[*api.ResponseError](err); ok { // of Vault, which in some versions answers 500 to a foreign ciphertext
		return e.StatusCode == http.StatusBadRequest || strings.Contains(strings.Join(e.Errors, " "), "message authentication failed")
	}
	return status.Code(err) == codes.InvalidArgument
}

// plain is a client without contexts, which ends with that of its opener.
type plain struct{ tink.AEAD }

// EncryptWithContext implements tink.AEADWithContext.
func (p plain) EncryptWithContext(_ context.Context, plaintext, data []byte) ([]byte, error) {
	return p.Encrypt(plaintext, data)
}

// DecryptWithContext implements tink.AEADWithContext.
func (p plain) DecryptWithContext(_ context.Context, ciphertext, data []byte) ([]byte, error) {
	return p.Decrypt(ciphertext, data)
}

func (k key) use(ctx context.Context, fn func(context.Context, tink.AEADWithContext) ([]byte, error)) (result []byte, err error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	client, err := k.open(ctx, k.uri)
	if err != nil {
		return nil, inOneLine(err)
	}
	if c, ok := client.(io.Closer); ok {
		defer func() { _ = c.Close() }()
	}
	a, err := client.GetAEAD(k.uri)
	if err != nil {
		return nil, inOneLine(err)
	}
	with, ok := a.(tink.AEADWithContext)
	if !ok {
		with = plain{a}
	}
	result, err = fn(ctx, with)
	scheme, _, _ := strings.Cut(k.uri, "://")
	return result, inOneLine(outgoing.Explain(err, rootVariables[scheme]...))
}

// rootVariables replace the system's authorities for the service with a scheme.
var rootVariables = map[string][]string{
	"aws-kms": {"AWS_CA_BUNDLE"},
	"hcvault": {api.EnvVaultCACert, api.EnvVaultCAPath},
}

// lineError is an error of a KMS in one line.
type lineError struct{ error }

// Error returns the text without line breaks.
func (e lineError) Error() string { return strings.Join(strings.Fields(e.error.Error()), " ") }

// Unwrap returns the original error.
func (e lineError) Unwrap() error { return e.error }

func inOneLine(err error) error {
	if err == nil {
		return nil
	}
	return lineError{err}
}

func openAWS(ctx context.Context, uri string) (registry.KMSClient, error) {
	region := strings.Split(uri, ":")[4] // as in services
	httpClient := awshttp.NewBuildableClient().WithTransportOptions(outgoing.NameProxyRefusals)
	c, err := config.LoadDefaultConfig(ctx, config.WithRegion(region), config.WithHTTPClient(httpClient))
	if err != nil {
		return nil, err
	}
	client := aws.NewFromConfig(c)
	if strings.Contains(uri, ":alias/") {
		return awskms.NewClientWithOptions(ctx, uri, awskms.WithKMS(byAlias{client}))
	}
	return awskms.NewClientWithOptions(ctx, uri, awskms.WithKMS(client))
}

// byAlias encrypts with the key that an alias names now. It also decrypts what the key before has
// encrypted: rotation by hand moves an alias to a new key.
type byAlias struct{ *aws.Client }

// Decrypt implements awskms.KMSAPI.
func (b byAlias) Decrypt(ctx context.Context, in *aws.DecryptInput, options ...func(*aws.Options)) (*aws.DecryptOutput, error) {
	out, err := b.Client.Decrypt(ctx, in, options...)
	if refusesCiphertext(err) {
		anyKey := *in
		anyKey.KeyId = nil // AWS finds the key that has encrypted it
		return b.Client.Decrypt(ctx, &anyKey, options...)
	}
	return out, err
}

func openVault(ctx context.Context, uri string) (registry.KMSClient, error) {
	client, err := vaultClient(ctx, uri)
	if err != nil {
		return nil, err
	}
	return hcvault.NewClientWithAEADOptions(uri, client.Logical())
}

// vaultClient returns a client for the server of a key, whose requests end with ctx.
func vaultClient(ctx context.Context, uri string) (*api.Client, error) {
	at, err := url.Parse(uri)
	if err != nil {
		return nil, err
	}
	c := api.DefaultConfig() // with VAULT_CACERT and the like
	if c.Error != nil {
		return nil, c.Error
	}
	c.Address, c.Timeout, c.MaxRetries = "https://"+at.Host, timeout, 0
	if transport, ok := c.HttpClient.Transport.(*http.Transport); ok {
		outgoing.NameProxyRefusals(transport)
		transport.DisableKeepAlives = true
	}
	c.HttpClient.Timeout = timeout // until replaces the context that has c.Timeout.
	c.HttpClient.Transport = until{ctx, c.HttpClient.Transport}
	client, err := api.NewClient(c)
	if err != nil {
		return nil, err
	}
	if client.Token() == "" {
		token, err := vaultToken()
		if err != nil {
			return nil, err
		}
		client.SetToken(token)
	}
	return client, nil
}

// MaySend reports whether a node may use the key of a URI that a caller of its API has named.
// Its Vault token goes only to the server of VAULT_ADDR, or of the configured key.
func MaySend(configured, uri string) bool {
	to, err := url.Parse(uri)
	if err != nil || to.Scheme != "hcvault" {
		return true
	}
	for _, known := range []string{configured, os.Getenv(api.EnvVaultAddress)} {
		if u, err := url.Parse(known); err == nil && u.Host == to.Host {
			return true
		}
	}
	return false
}

// vaultToken returns the token that "vault login" or Vault Agent has written, or "".
func vaultToken() (string, error) {
	home, err := os.UserHomeDir()
	if err != nil {
		return "", nil
	}
	token, err := textfile.ReadFile(filepath.Join(home, ".vault-token"))
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	return strings.TrimSpace(string(token)), err
}

// until sends requests that end with a context.
type until struct {
	ctx  context.Context
	next http.RoundTripper
}

// RoundTrip implements http.RoundTripper.
func (u until) RoundTrip(req *http.Request) (*http.Response, error) {
	return u.next.RoundTrip(req.WithContext(u.ctx))
}
