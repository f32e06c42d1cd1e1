// Command zitadel is the example server of zitadel/oidc, with its own store and login page.
// Refresh tokens rotate. If an old one is replayed, it is refused, and its grant stays
// valid. The command adds clients, and a setting for the lifetime of access tokens.
// ../../README.md describes the settings.
package main

import (
	"log"
	"log/slog"
	"net/http"
	"os"

	"github.com/zitadel/oidc/v3/example/server/exampleop"
	"github.com/zitadel/oidc/v3/example/server/storage"

	"github.com/grantd/grantd/tests/support/servers/go/internal/serve"
)

func main() {
	if err := serve.Run(newHandler); err != nil {
		log.Fatal("zitadel: ", err)
	}
}

func newHandler(s serve.Settings) (http.Handler, error) {
	issuer := s.Issuer + "/"
	storage.RegisterClients(
		storage.WebClient(clientBasic, s.ClientSecret, s.RedirectURI),
		storage.WebClient(clientPost, s.ClientSecret, s.RedirectURI),
		storage.NativeClient(clientPublic, s.RedirectURI),
	)
	inner := storage.NewStorage(storage.NewUserStore(issuer))
	logger := slog.New(slog.NewTextHandler(os.Stderr, nil))
	return exampleop.SetupServer(issuer, newStore(inner, s.AccessTTL), logger, false), nil
}
