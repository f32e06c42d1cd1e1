package kms

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/tink-crypto/tink-go/v2/core/registry"
	"google.golang.org/api/option"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"github.com/grantd/grantd/envelope"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/tests/support/kms"
)

// keysets keeps wrapped keysets in memory.
type keysets map[string][]byte

func (k keysets) Load(_ context.Context, tenant string) ([]byte, error) {
	if k[tenant] == nil {
		return nil, model.ErrNotFound
	}
	return k[tenant], nil
}

func (k keysets) Create(_ context.Context, tenant string, wrapped []byte) ([]byte, error) {
	k[tenant] = wrapped
	return wrapped, nil
}

func (k keysets) Current(context.Context) error { return nil }

func (k keysets) Replace(context.Context, string, []byte, []byte) error { return errors.ErrUnsupported }

// opens returns a KEK as a node has it that starts with stored data.
func opens(t *testing.T, stored []byte, open func() (*envelope.KEK, error)) *envelope.KEK {
	t.Helper()
	kek, err := open()
	if err == nil {
		err = kek.Open(t.Context(), stored)
	}
	if err != nil {
		t.Fatal(err)
	}
	return kek
}

// TestEachServiceWrapsTheData: new data in one key of the service moves to another one, and a
// node with either key opens it.
func TestEachServiceWrapsTheData(t *testing.T) {
	for name, start := range map[string]func(t *testing.T) (first, second func() (*envelope.KEK, error)){
		"AWS KMS": func(t *testing.T) (first, second func() (*envelope.KEK, error)) {
			s := kms.StartAWS(t)
			kms.Setenv(t, s.Environ())
			return byURI(s.Create(t)), byURI(s.Create(t))
		},
		"Google Cloud KMS": func(t *testing.T) (first, second func() (*envelope.KEK, error)) {
			s := kms.StartGoogle(t)
			kms.Setenv(t, kms.Offline())
			s.Create("a")
			s.Create("b")
			return google(s, "a"), google(s, "b")
		},
		"Vault": func(t *testing.T) (first, second func() (*envelope.KEK, error)) {
			s := kms.StartVault(t)
			kms.Setenv(t, s.Environ())
			s.Create("a")
			s.Create("b")
			return byURI(s.URI("a")), byURI(s.URI("b"))
		},
	} {
		t.Run(name, func(t *testing.T) {
			first, second := start(t)
			kek, err := first()
			if err != nil {
				t.Fatal(err)
			}
			stored, err := kek.Create(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			kek, tenants := opens(t, stored, first), keysets{}
			label := model.Label{Tenant: "acme", Account: "ada", Field: model.FieldRefreshToken}
			sealed, err := envelope.New(kek, tenants).Seal(t.Context(), label, model.NewSecret("secret"))
			if err != nil {
				t.Fatal(err)
			}
			to, err := second()
			if err != nil {
				t.Fatal(err)
			}
			if stored, err = kek.Rewrap(t.Context(), stored, to); err != nil {
				t.Fatal(err)
			}
			for i, open := range []func() (*envelope.KEK, error){first, second} {
				got, err := envelope.New(opens(t, stored, open), tenants).Open(t.Context(), label, sealed)
				if err != nil || got.Reveal() != "secret" {
					t.Errorf("key %d: %v", i, err)
				}
			}
		})
	}
}

func byURI(uri string) func() (*envelope.KEK, error) {
	return func() (*envelope.KEK, error) { return OpenKEK(uri, false) }
}

// google returns a key in a server without TLS. The service has no variable for its address.
func google(s *kms.Google, name string) func() (*envelope.KEK, error) {
	open := func(ctx context.Context, uri string) (registry.KMSClient, error) {
		return newGoogleClient(ctx, uri,
			option.WithEndpoint(s.Addr), option.WithoutAuthentication(), option.WithGRPCDialOption(grpc.WithTransportCredentials(insecure.NewCredentials())),
		)
	}
	return func() (*envelope.KEK, error) { return envelope.NewRemoteKEK(key{s.URI(name), open}, s.URI(name)), nil }
}

func TestRefusalsOfAServiceAreOneLineWithItsReason(t *testing.T) {
	s := kms.StartVault(t)
	kms.Setenv(t, s.Environ())
	s.Create("a")
	kek, err := OpenKEK(s.URI("a"), false)
	if err != nil {
		t.Fatal(err)
	}
	stored, err := kek.Create(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	s.Create("a") // in its place
	s.Create("c")
	for what, c := range map[string]struct {
		key, token, want string
		lasts            bool
	}{
		"no such key":            {"b", "hvs.test", "encryption key not found", false},
		"a token that is old":    {"a", "old", "permission denied", false},
		"another key":            {"c", "hvs.test", "set seal.kek to the key that wraps it", true},
		"a new key in its place": {"a", "hvs.test", s.URI("a") + " works, but does not decrypt what it encrypted before", true},
	} {
		t.Run(what, func(t *testing.T) {
			t.Setenv("VAULT_TOKEN", c.token)
			kek, err := OpenKEK(s.URI(c.key), false)
			if err != nil {
				t.Fatal(err)
			}
			err = kek.Open(t.Context(), stored)
			if err == nil || !strings.Contains(err.Error(), c.want) || strings.Contains(err.Error(), "\n") || errors.Is(err, envelope.ErrWrongKEK) != c.lasts {
				t.Error(err)
			}
		})
	}
}

func TestTheVaultTokenGoesOnlyToItsServer(t *testing.T) {
	t.Setenv("VAULT_ADDR", "https://vault:8200")
	for uri, want := range map[string]bool{
		"hcvault://vault:8200/transit/keys/a": true, "hcvault://own:8200/transit/keys/a": true, "file://kek.json": true,
		"hcvault://other:8200/transit/keys/a": false, "hcvault://vault/transit/keys/a": false,
	} {
		if got := MaySend("hcvault://own:8200/transit/keys/b", uri); got != want {
			t.Errorf("%s: %v", uri, got)
		}
	}
}

func TestURIsThatNameNoKeyAreRefused(t *testing.T) {
	for _, uri := range []string{
		"", "kek.json", "azure-kms://key", "aws-kms://x", "aws-kms://arn:aws:kms:evil.example/:1:key/x", "aws-kms://arn:aws:s3:eu-west-2:1:key/x",
		"gcp-kms://projects/p", "gcp-kms://projects/p/locations/l/keyRings/r/cryptoKeys/k\n", "hcvault://vault:8200", "hcvault://vault:8200/transit/x",
		"hcvault://user:secret@vault/transit/keys/x", "hcvault://vault/transit/keys/x?y",
	} {
		if _, err := OpenKEK(uri, true); !errors.Is(err, envelope.ErrBadKEK) || strings.Contains(err.Error(), "\n") {
			t.Errorf("%q: %v", uri, err)
		}
	}
}
