package catalog

import (
	"crypto/x509"
	"encoding/pem"
	"strings"
)

// maxCACertificates is the limit of ca_certificates in bytes. It has room for about 15 certificates.
const maxCACertificates = 32 << 10

// UsesMTLSEndpoints reports whether the client uses the provider's separate endpoints for mutual TLS
// (RFC 8705 section 5), if there are any.
func (p *Provider) UsesMTLSEndpoints() bool { return p.MutualTLS || p.TokenAuthMethod.MutualTLS() }

// PresentsCertificate reports whether an integration's client certificate is meant for TLS. If the
// client signs assertions, the certificate by default only names their key.
func (p *Provider) PresentsCertificate(hasClientSecret bool) bool {
	signsByDefault := p.TokenAuthMethod == "" && !hasClientSecret && !p.ConnectBy.EntersValues()
	signs := p.TokenAuthMethod == PrivateKeyJWT || signsByDefault
	return p.MutualTLS || !signs
}

func checkCACertificates(wrong *problems, text string) {
	const field = "ca_certificates"
	blocks := strings.Count(text, "-----BEGIN")
	switch {
	case text == "":
	case len(text) > maxCACertificates:
		wrong.add(field, "has more than %d bytes; give only the private authority, because the public ones stay trusted", maxCACertificates)
	case strings.Contains(text, "PRIVATE KEY"):
		wrong.add(field, "holds a private key; give only the authority's certificate")
	case blocks == 0:
		wrong.add(field, "must be the content of a PEM file, with the line -----BEGIN CERTIFICATE-----; openssl x509 -inform der converts a binary file")
	case countCertificates(text) != blocks:
		wrong.add(field, "has a block that is incomplete or is not a certificate")
	}
}

// countCertificates returns how many certificates crypto/x509 can read from a text in PEM.
func countCertificates(text string) (n int) {
	for block, rest := pem.Decode([]byte(text)); block != nil; block, rest = pem.Decode(rest) {
		if _, err := x509.ParseCertificate(block.Bytes); err == nil && block.Type == "CERTIFICATE" && len(block.Headers) == 0 {
			n++
		}
	}
	return n
}
