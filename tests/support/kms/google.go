package kms

import (
	"context"
	"errors"
	"hash/crc32"
	"net"
	"net/http"
	"testing"

	"cloud.google.com/go/kms/apiv1/kmspb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/types/known/wrapperspb"
)

// Google is Google Cloud KMS, without TLS and credentials.
type Google struct {
	kmspb.UnimplementedKeyManagementServiceServer
	keys
	Addr string
}

// StartGoogle runs a server until t ends.
func StartGoogle(t testing.TB) *Google {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	g, server := &Google{Addr: ln.Addr().String()}, grpc.NewServer()
	kmspb.RegisterKeyManagementServiceServer(server, g)
	served := make(chan error, 1)
	go func() { served <- server.Serve(ln) }()
	t.Cleanup(func() {
		server.Stop()
		if err := <-served; err != nil {
			t.Error(err)
		}
	})
	return g
}

// URI returns the URI of a key.
func (g *Google) URI(key string) string { return "gcp-kms://" + googleName(key) }

func googleName(key string) string {
	return "projects/test/locations/global/keyRings/grantd/cryptoKeys/" + key
}

// Create makes a new key. It replaces one of the same name.
func (g *Google) Create(key string) { g.keys.Create(googleName(key)) }

// Rotate gives a key a new version. Older ones still decrypt.
func (g *Google) Rotate(key string) { g.keys.Rotate(googleName(key)) }

// Retire leaves only the newest version of a key.
func (g *Google) Retire(key string) { g.keys.Retire(googleName(key)) }

// statusOf returns the answer of the service for an error.
func statusOf(err error) error {
	code := codes.InvalidArgument
	if fault, ok := errors.AsType[Fault](err); ok {
		code = map[Fault]codes.Code{http.StatusTooManyRequests: codes.ResourceExhausted, http.StatusInternalServerError: codes.Internal, http.StatusServiceUnavailable: codes.Unavailable}[fault]
	}
	return status.Error(code, err.Error())
}

// Encrypt implements kmspb.KeyManagementServiceServer.
func (g *Google) Encrypt(_ context.Context, r *kmspb.EncryptRequest) (*kmspb.EncryptResponse, error) {
	c, err := g.encrypt(r.GetName(), r.GetPlaintext(), r.GetAdditionalAuthenticatedData())
	if err != nil {
		return nil, statusOf(err)
	}
	return &kmspb.EncryptResponse{
		Name: r.GetName() + "/cryptoKeyVersions/1", Ciphertext: c, CiphertextCrc32C: sum(c),
		VerifiedPlaintextCrc32C:                   r.GetPlaintextCrc32C().GetValue() == sum(r.GetPlaintext()).GetValue(),
		VerifiedAdditionalAuthenticatedDataCrc32C: r.GetAdditionalAuthenticatedDataCrc32C().GetValue() == sum(r.GetAdditionalAuthenticatedData()).GetValue(),
	}, nil
}

// Decrypt implements kmspb.KeyManagementServiceServer.
func (g *Google) Decrypt(_ context.Context, r *kmspb.DecryptRequest) (*kmspb.DecryptResponse, error) {
	p, err := g.decrypt(r.GetName(), r.GetCiphertext(), r.GetAdditionalAuthenticatedData())
	if err != nil {
		return nil, statusOf(err)
	}
	return &kmspb.DecryptResponse{Plaintext: p, PlaintextCrc32C: sum(p)}, nil
}

func sum(b []byte) *wrapperspb.Int64Value {
	return wrapperspb.Int64(int64(crc32.Checksum(b, crc32.MakeTable(crc32.Castagnoli))))
}
