package localnode

import (
	"net"
	"net/http"
	"path/filepath"
	"time"

	"github.com/grantd/grantd/internal/cli/command/envvar"
	"github.com/grantd/grantd/internal/operations/config"
)

// ServiceFolder is the working directory of the service that the packages install.
const ServiceFolder = "/var/lib/grantd"

// Service is the node that runs as a service on this machine.
type Service struct {
	Listen   string // the URL at which it listens
	URL      string // the URL for which its certificate is, or listen
	AdminKey string // the file
	cert     string // the file of its certificate; empty without TLS
}

// ReadService reads the configuration of the service. In a container, a part of it is in the environment.
// The result is nil if there is none, or if this user cannot read it.
func ReadService(file string, environ []string) *Service {
	if file == "" {
		return nil
	}
	// The proxy variables of this process say nothing about the service, so they must not invalidate its configuration.
	c, _, err := config.Load(file, append([]string{"GRANTD_OUTGOING_PROXY=off"}, environ...), envvar.All())
	if err != nil {
		return nil
	}
	if !filepath.IsAbs(c.Node.DataDir) { // Load has looked for the keys from this process's folder.
		c.Node.DataDir = filepath.Join(ServiceFolder, c.Node.DataDir)
		c = c.FindKeys(config.KeyFolder)
	}
	host, port, err := net.SplitHostPort(c.HTTP.Listen)
	if err != nil {
		return nil
	}
	if ip := net.ParseIP(host); host == "" || ip.IsUnspecified() {
		host = "127.0.0.1"
	}
	s := &Service{Listen: Scheme(c.HTTP) + net.JoinHostPort(host, port), AdminKey: c.Auth.AdminKeyFile}
	s.URL = s.Listen
	if c.HTTP.TLS.Enabled() {
		s.URL = c.HTTP.Public(net.JoinHostPort(host, port))
		if s.cert = c.HTTP.TLS.Cert; !filepath.IsAbs(s.cert) {
			s.cert = filepath.Join(ServiceFolder, s.cert)
		}
	}
	if !filepath.IsAbs(s.AdminKey) {
		s.AdminKey = filepath.Join(ServiceFolder, s.AdminKey)
	}
	return s
}

// DirectClient returns a client for the listener of a service with TLS, whose certificate is for another name.
// The service's public URL may lead to another node, or nowhere from this machine. The result is nil
// without TLS, or if this user cannot read the certificate.
func (s *Service) DirectClient() *http.Client {
	if s.cert == "" {
		return nil
	}
	pinned, err := PinnedTo(s.cert)
	if err != nil {
		return nil
	}
	return &http.Client{Timeout: time.Minute, Transport: &http.Transport{TLSClientConfig: pinned}}
}

// Scheme returns "https://" or "http://" for a node with this configuration.
func Scheme(c config.HTTP) string {
	if c.TLS.Enabled() {
		return "https://"
	}
	return "http://"
}
