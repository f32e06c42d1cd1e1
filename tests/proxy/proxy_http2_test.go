package proxy

import (
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/health"
	"google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/reflection"
	"google.golang.org/grpc/reflection/grpc_reflection_v1"
	"google.golang.org/grpc/status"

	"github.com/grantd/grantd/tests/support/authserver"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// startProxiedTLS is like StartProxied, but callers reach grantd, and grantd reaches the
// API, over TLS with HTTP/2. It returns the certificates that callers trust.
func startProxiedTLS(t *testing.T, handler http.Handler) (*rig.Proxied, *x509.CertPool) {
	t.Helper()
	server, dir := authserver.NewCertificates(t).Server, t.TempDir()
	cert, key := filepath.Join(dir, "cert.pem"), filepath.Join(dir, "key.pem")
	rig.MustDo(t, os.WriteFile(cert, []byte(server.Certificate), 0o600))
	rig.MustDo(t, os.WriteFile(key, []byte(server.Key), 0o600))
	p := rig.StartProxied(t, nil, "GRANTD_HTTP_TLS_CERT="+cert, "GRANTD_HTTP_TLS_KEY="+key, "SSL_CERT_FILE="+cert)

	pair, err := tls.LoadX509KeyPair(cert, key)
	rig.MustDo(t, err)
	p.API = httptest.NewUnstartedServer(handler)
	p.API.EnableHTTP2, p.API.TLS = true, &tls.Config{Certificates: []tls.Certificate{pair}}
	p.API.StartTLS()
	t.Cleanup(p.API.Close)

	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(server.Certificate))
	p.URL = strings.Replace(p.URL, "http://", "https://", 1)
	p.HTTP.Transport = &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, ForceAttemptHTTP2: true}
	return p, roots
}

func TestProxySpeaksHTTP2(t *testing.T) {
	t.Parallel()
	var events eventStream
	p, _ := startProxiedTLS(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.ProtoMajor != 2 {
			w.WriteHeader(http.StatusHTTPVersionNotSupported)
			return
		}
		switch r.URL.Path {
		case "/v1/upload":
			sum := sha256.New()
			n, err := io.Copy(sum, r.Body)
			_, _ = fmt.Fprintf(w, "%d %x %v", n, sum.Sum(nil), err)
		case "/v1/headers":
			for i := range 100_000 {
				w.Header().Set(fmt.Sprint("X-", i), "x")
			}
		case "/v1/hang-up":
			panic(http.ErrAbortHandler)
		case "/v1/events":
			events.ServeHTTP(w, r)
		}
	}))
	p.Account("crm", nil, wire.Credentials{})

	const size = 16 << 20
	sum := sha256.New()
	body := io.TeeReader(io.LimitReader(rand.NewChaCha8([32]byte{}), size), sum)
	res, got := p.Ask(p.Request("POST", "crm", "/upload", body))
	if want := fmt.Sprintf("%d %x <nil>", size, sum.Sum(nil)); res.ProtoMajor != 2 || got != want {
		t.Errorf("HTTP/%d, status %d: the API got %s, want %s", res.ProtoMajor, res.StatusCode, got, want)
	}

	for _, path := range []string{"/headers", "/hang-up"} {
		if res, _ := p.Ask(p.Request("GET", "crm", path, nil)); res.StatusCode != http.StatusBadGateway || res.Header.Get("Grantd-Error") != string(wire.CodeAPIUnreachable) {
			t.Errorf("%s: %d %v", path, res.StatusCode, res.Header)
		}
	}

	events.heard(p, "/events")
}

// gRPC needs HTTP/2, streams both ways, and trailers.
func TestProxyPassesOnGRPC(t *testing.T) {
	t.Parallel()
	served := grpc.NewServer()
	grpc_health_v1.RegisterHealthServer(served, health.NewServer())
	reflection.Register(served)
	p, roots := startProxiedTLS(t, served)
	p.Account("crm", map[string]any{"api_base_url": p.API.URL}, wire.Credentials{})

	conn, err := grpc.NewClient(strings.TrimPrefix(p.URL, "https://"), grpc.WithTransportCredentials(credentials.NewClientTLSFromCert(roots, "")))
	rig.MustDo(t, err)
	defer conn.Close()
	ctx := metadata.AppendToOutgoingContext(t.Context(), "authorization", "Bearer "+p.Key)
	const below = "/v1/proxy/acme/crm"
	var health grpc_health_v1.HealthCheckResponse
	err = conn.Invoke(ctx, below+grpc_health_v1.Health_Check_FullMethodName, &grpc_health_v1.HealthCheckRequest{}, &health)
	if err != nil || health.GetStatus() != grpc_health_v1.HealthCheckResponse_SERVING {
		t.Errorf("a call is answered %v, %v", &health, err)
	}
	err = conn.Invoke(ctx, below+grpc_health_v1.Health_Check_FullMethodName, &grpc_health_v1.HealthCheckRequest{Service: "other"}, &health)
	if status.Code(err) != codes.NotFound {
		t.Errorf("a call that fails is answered %v", err)
	}

	stream, err := conn.NewStream(ctx, &grpc.StreamDesc{ClientStreams: true, ServerStreams: true}, below+grpc_reflection_v1.ServerReflection_ServerReflectionInfo_FullMethodName)
	rig.MustDo(t, err)
	for range 3 { // each answer comes before the next question
		var services grpc_reflection_v1.ServerReflectionResponse
		rig.MustDo(t, stream.SendMsg(&grpc_reflection_v1.ServerReflectionRequest{MessageRequest: &grpc_reflection_v1.ServerReflectionRequest_ListServices{}}))
		if err := stream.RecvMsg(&services); err != nil || len(services.GetListServicesResponse().GetService()) != 3 {
			t.Fatalf("the stream brings %v, %v", &services, err)
		}
	}
	rig.MustDo(t, stream.CloseSend())
	if err := stream.RecvMsg(new(grpc_reflection_v1.ServerReflectionResponse)); !errors.Is(err, io.EOF) {
		t.Errorf("the stream ends with %v", err)
	}
}
