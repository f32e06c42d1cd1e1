package oauth

import (
	"net/http"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/outgoing"
)

// transport is the round tripper for requests of the client.
func (c *Client) transport(reg Registration) (http.RoundTripper, *model.Failure) {
	if reg.Certificate == nil || !reg.authMethod().MutualTLS() {
		return c.rt, nil
	}
	base, ok := c.rt.(*outgoing.Transport)
	if !ok {
		return nil, misconfigured("no_mutual_tls", "this node's transport has no client certificates")
	}
	return base.With(outgoing.Certificates{Client: reg.Certificate.TLS}), nil
}

// CloseIdleConnections closes unused connections, if the transport has such a method.
func (c *Client) CloseIdleConnections() {
	if closer, ok := c.rt.(interface{ CloseIdleConnections() }); ok {
		closer.CloseIdleConnections()
	}
}
