package service

import (
	"context"
	"fmt"

	"github.com/grantd/grantd/bench/program"
)

// MaxNginxToken is the length of a token that fits into a parameter of nginx's configuration.
const MaxNginxToken = 4000

// nginxConfig keeps connections open, and has buffers with which no answer of the benchmark goes to a file.
const nginxConfig = `
daemon off;
pid nginx.pid;
error_log stderr notice;
worker_processes auto;
events {}
http {
	access_log off;
	client_body_temp_path temp;
	proxy_temp_path temp;
	fastcgi_temp_path temp;
	uwsgi_temp_path temp;
	scgi_temp_path temp;
	upstream provider {
		server %s;
		keepalive %d;
		keepalive_requests 1000000;
	}
	server {
		listen %s reuseport;
		keepalive_requests 1000000;
		location / {
			proxy_pass https://provider;
			proxy_http_version 1.1;
			proxy_buffers 16 32k;
			proxy_set_header Connection "";
			proxy_set_header Authorization "Bearer %s";
		}
	}
}
`

// Nginx starts nginx as a proxy that adds a token to each request, and sends it with TLS to the address api. It
// ends with os.Interrupt. The error wraps [ErrMissing] if it is not installed.
func Nginx(ctx context.Context, f Folder, api, token string, idleConnections int) (addr string, p *program.Process, err error) {
	server, err := Find("nginx")
	if err != nil {
		return "", nil, err
	}
	if addr, err = FreeAddr(); err != nil {
		return "", nil, err
	}
	if err := f.Write("nginx.conf", fmt.Sprintf(nginxConfig, api, idleConnections, addr, token)); err != nil {
		return "", nil, err
	}
	p, err = f.Serve(ctx, "start worker process", server, "-p", string(f), "-c", f.Path("nginx.conf"))
	return addr, p, err
}
