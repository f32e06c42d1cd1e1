// Package selfsigned makes certificates that are their own authority, and servers that use them.
package selfsigned

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
)

// Certificate is a certificate with its key.
type Certificate struct {
	TLS         *tls.Certificate
	PEM, KeyPEM string
}

// New returns a certificate for a client's name or a server's IP address or domain.
func New(t testing.TB, name string) Certificate {
	t.Helper()
	return Until(t, name, time.Now().Add(time.Hour))
}

// Until is like [New], but the certificate is valid for the two hours before expiry.
func Until(t testing.TB, name string, expiry time.Time) Certificate {
	t.Helper()
	must := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	must(err)
	template := &x509.Certificate{Subject: pkix.Name{CommonName: name}, NotBefore: expiry.Add(-2 * time.Hour), NotAfter: expiry}
	if ip := net.ParseIP(name); ip != nil {
		template.IPAddresses = []net.IP{ip}
	} else if strings.Contains(name, ".") {
		template.DNSNames = []string{name}
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	must(err)
	keyDER, err := x509.MarshalPKCS8PrivateKey(key)
	must(err)
	return Certificate{
		TLS:    &tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key},
		PEM:    string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})),
		KeyPEM: string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: keyDER})),
	}
}

// Serve runs a server for HTTP/1.1 and HTTP/2 with the certificate until the test ends.
func (c Certificate) Serve(t testing.TB, clients tls.ClientAuthType, handler http.HandlerFunc) *httptest.Server {
	s := httptest.NewUnstartedServer(handler)
	s.TLS = &tls.Config{MinVersion: tls.VersionTLS12, Certificates: []tls.Certificate{*c.TLS}, ClientAuth: clients, NextProtos: []string{"h2", "http/1.1"}}
	s.Config.ErrorLog = log.New(io.Discard, "", 0) // Tests make handshakes fail.
	s.StartTLS()
	t.Cleanup(s.Close)
	return s
}
