// Package serve has the common parts of the authorization servers in this module. It reads
// the settings from the environment, and ends a server when the process that started it
// ends. The servers themselves decide what they answer.
package serve

import (
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"strconv"
	"time"
)

// Settings are the settings from the environment that ../README.md describes.
type Settings struct {
	Listen       string // host:port; port 0: any free port
	Issuer       string // the server's own address, without a trailing slash
	RedirectURI  string // of every client
	ClientSecret string // of every confidential client
	AccessTTL    time.Duration
	ClientJWKS   string // public keys of a client that signs; empty: there is no such client
}

// FromEnv reads the settings.
func FromEnv() (Settings, error) {
	listen := env("LISTEN", "127.0.0.1:19101")
	seconds, err := strconv.Atoi(env("ACCESS_TOKEN_SECONDS", "5"))
	if err != nil || seconds < 1 {
		return Settings{}, fmt.Errorf("ACCESS_TOKEN_SECONDS is %q; give whole seconds, at least 1", os.Getenv("ACCESS_TOKEN_SECONDS"))
	}
	return Settings{
		Listen:       listen,
		Issuer:       env("ISSUER", "http://"+listen),
		RedirectURI:  env("REDIRECT_URI", "http://127.0.0.1:19999/callback"),
		ClientSecret: env("CLIENT_SECRET", "known-to-everybody-0123456789abcdef"),
		AccessTTL:    time.Duration(seconds) * time.Second,
		ClientJWKS:   os.Getenv("CLIENT_JWKS"),
	}, nil
}

func env(name, otherwise string) string {
	if v := os.Getenv(name); v != "" {
		return v
	}
	return otherwise
}

// Run creates a handler from the settings and serves it until standard input ends. It
// prints "listening ADDR" when it accepts requests.
func Run(newHandler func(Settings) (http.Handler, error)) error {
	settings, err := FromEnv()
	if err != nil {
		return err
	}
	handler, err := newHandler(settings)
	if err != nil {
		return err
	}
	ln, err := net.Listen("tcp", settings.Listen)
	if err != nil {
		return err
	}
	srv := &http.Server{Handler: handler, ReadHeaderTimeout: 10 * time.Second}
	stopped := make(chan error, 1)
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		stopped <- srv.Close() // not Shutdown, which waits for connections that were never used
	}()
	fmt.Println("listening", ln.Addr())
	if err := srv.Serve(ln); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return <-stopped
}
