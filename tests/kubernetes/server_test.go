package kubernetes

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"math/big"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/process"
)

// apiServer is an API server of Kubernetes, with etcd, on loopback.
type apiServer struct {
	t                 testing.TB
	dir, port, config string
	http              *http.Client
}

// adminToken is that of an administrator, on this server only.
const adminToken = "administrator-of-this-test"

func startServer(t testing.TB) *apiServer {
	t.Helper()
	for _, program := range []string{"etcd", "kube-apiserver", "kubectl", "helm"} {
		process.Need(t, program)
	}
	s := &apiServer{t: t, dir: t.TempDir(), port: strings.TrimPrefix(process.FreeAddr(t), "127.0.0.1:")}
	s.certify()
	s.write("tokens.csv", adminToken+",admin,1,system:masters\n")
	store := "http://" + process.FreeAddr(t)
	s.start(exec.Command("etcd", "--data-dir", s.path("etcd"), "--listen-client-urls", store, "--advertise-client-urls", store, "--listen-peer-urls", "http://"+process.FreeAddr(t), "--logger", "zap"), "serving client traffic")
	s.start(exec.Command("kube-apiserver", "--etcd-servers", store, "--bind-address", "127.0.0.1", "--advertise-address", "127.0.0.1", "--endpoint-reconciler-type", "none", "--secure-port", s.port, "--service-cluster-ip-range", "10.96.0.0/16",
		"--tls-cert-file", s.path("server.pem"), "--tls-private-key-file", s.path("server-key.pem"), "--client-ca-file", s.path("server.pem"), "--cert-dir", s.path("certs"),
		"--service-account-issuer", "https://127.0.0.1", "--service-account-key-file", s.path("server-key.pem"), "--service-account-signing-key-file", s.path("server-key.pem"),
		"--token-auth-file", s.path("tokens.csv"), "--kubelet-preferred-address-types", "InternalIP", "--authorization-mode", "RBAC", "--disable-admission-plugins", "ServiceAccount",
		"--feature-gates", "PodTopologyLabelsAdmission=true"), "Serving securely on")
	s.config = s.path("kubeconfig")
	s.write("kubeconfig", fmt.Sprintf(`{apiVersion: v1, kind: Config, current-context: c,
clusters: [{name: c, cluster: {server: "https://127.0.0.1:%s", certificate-authority: %q}}],
users: [{name: u, user: {token: %s}}], contexts: [{name: c, context: {cluster: c, user: u}}]}`, s.port, s.path("server.pem"), adminToken))
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	s.run(exec.CommandContext(ctx, "kubectl", "--kubeconfig", s.config, "wait", "--for=create", "--timeout=5m", "namespace/default"), "")
	return s
}

func (s *apiServer) path(name string) string { return filepath.Join(s.dir, name) }

func (s *apiServer) write(name, text string) {
	s.t.Helper()
	if err := os.WriteFile(s.path(name), []byte(text), 0o600); err != nil {
		s.t.Fatal(err)
	}
}

// certify makes a certificate for the server, which also signs the tokens of service accounts.
func (s *apiServer) certify() {
	s.t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		s.t.Fatal(err)
	}
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "kubernetes of a test"}, IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour), IsCA: true, BasicConstraintsValid: true,
		KeyUsage: x509.KeyUsageDigitalSignature | x509.KeyUsageCertSign, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}
	cert, err := x509.CreateCertificate(rand.Reader, template, template, &key.PublicKey, key)
	if err != nil {
		s.t.Fatal(err)
	}
	secret, err := x509.MarshalECPrivateKey(key)
	if err != nil {
		s.t.Fatal(err)
	}
	parsed, err := x509.ParseCertificate(cert)
	must(s.t, err)
	roots := x509.NewCertPool()
	roots.AddCert(parsed)
	s.http = &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, ForceAttemptHTTP2: true}}
	s.write("server.pem", string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: cert})))
	s.write("server-key.pem", string(pem.EncodeToMemory(&pem.Block{Type: "EC PRIVATE KEY", Bytes: secret})))
}

// start starts a program that runs until the test ends, and waits for a line of its log.
func (s *apiServer) start(cmd *exec.Cmd, ready string) {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.t.Context(), patience)
	defer cancel()
	p, err := process.Start(ctx, cmd, func(line string) (string, bool) { return line, strings.Contains(line, ready) })
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { _ = p.Stop(syscall.SIGKILL) }) // its data are thrown away
}

// run runs a command with this input, and returns what it prints.
func (s *apiServer) run(cmd *exec.Cmd, in string) string {
	s.t.Helper()
	var problems strings.Builder
	cmd.Stdin, cmd.Stderr = strings.NewReader(in), &problems
	out, err := cmd.Output()
	if err != nil {
		s.t.Fatalf("%s: %v\n%s", strings.Join(cmd.Args, " "), err, problems.String())
	}
	return string(out)
}

func (s *apiServer) kubectl(in string, args ...string) string {
	s.t.Helper()
	return s.run(exec.CommandContext(s.t.Context(), "kubectl", append([]string{"--kubeconfig", s.config}, args...)...), in)
}
