package authserver

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/json"
	"encoding/pem"
	"math/big"
	"net"
	"testing"
	"time"
)

// The ids of the clients with a certificate (RFC 8705). An authority that the server trusts
// signed the first certificate; the second is self-signed.
const (
	Certified  = "test-tls"
	SelfSigned = "test-self-signed"
)

// Pair is a key with its certificate, in PEM.
type Pair struct{ Key, Certificate string }

// Certificates are the certificates of a server that requires certificates, and of its
// clients.
type Certificates struct {
	Server  Pair // for 127.0.0.1, 0.0.0.0 and localhost, self-signed
	Clients map[string]Pair

	authority string
}

// NewCertificates creates all of them. Besides the two clients there is "stranger",
// whose certificate is not trusted.
func NewCertificates(t testing.TB) *Certificates {
	t.Helper()
	ca := newPair(t, "test authority", nil)
	return &Certificates{
		Server: newPair(t, "127.0.0.1", nil).pair, authority: ca.pair.Certificate,
		Clients: map[string]Pair{
			Certified: newPair(t, Certified, ca).pair, SelfSigned: newPair(t, SelfSigned, nil).pair, "stranger": newPair(t, Certified, nil).pair,
		},
	}
}

// settings returns the certificates in the form for the server.
func (c *Certificates) settings() string {
	if c == nil {
		return ""
	}
	b, _ := json.Marshal(map[string]string{ // marshalling strings cannot fail
		"key": c.Server.Key, "cert": c.Server.Certificate, "ca": c.authority, "selfSigned": c.Clients[SelfSigned].Certificate,
	})
	return string(b)
}

// issuer is a pair that can sign.
type issuer struct {
	pair Pair
	key  *ecdsa.PrivateKey
	cert *x509.Certificate
}

// newPair creates a key and a certificate, which by signs. If by is nil, the certificate is
// self-signed.
func newPair(t testing.TB, name string, by *issuer) *issuer {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	must(err)
	template := &x509.Certificate{
		SerialNumber: big.NewInt(time.Now().UnixNano()), Subject: pkix.Name{CommonName: name},
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour),
		IsCA: by == nil, BasicConstraintsValid: true, IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1), net.IPv4zero}, DNSNames: []string{"localhost"},
	}
	made := &issuer{key: key, cert: template}
	if by == nil {
		by = made
	}
	der, err := x509.CreateCertificate(rand.Reader, template, by.cert, key.Public(), by.key)
	must(err)
	made.cert, err = x509.ParseCertificate(der)
	must(err)
	inner, err := x509.MarshalPKCS8PrivateKey(key)
	must(err)
	made.pair = Pair{
		Key:         string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: inner})),
		Certificate: string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})),
	}
	return made
}
