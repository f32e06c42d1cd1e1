package worker

import (
	"net/http"
	"net/http/httputil"
	"net/url"
)

// IdleConnections is how many connections to the API a proxy keeps. It exceeds the number of callers.
const IdleConnections = 128

// reverseProxy returns the handler of [Proxy].
func (c Config) reverseProxy() (http.Handler, error) {
	api, err := url.Parse(c.API)
	if err != nil {
		return nil, err
	}
	authorization := "Bearer " + c.AccessToken.Reveal()
	return &httputil.ReverseProxy{
		Transport: &http.Transport{MaxIdleConnsPerHost: IdleConnections},
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(api)
			r.Out.Header.Set("Authorization", authorization)
		},
	}, nil
}
