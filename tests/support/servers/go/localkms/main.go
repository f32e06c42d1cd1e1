// Command localkms is AWS KMS by nsmithuk/local-kms. It listens on this machine only, and
// forgets its keys when it ends.
package main

import (
	"fmt"
	"net/http"
	"os"

	"github.com/nsmithuk/local-kms/src"
	"github.com/nsmithuk/local-kms/src/config"
	"github.com/nsmithuk/local-kms/src/data"

	"github.com/grantd/grantd/tests/support/servers/go/internal/serve"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "localkms:", err)
		os.Exit(1)
	}
}

func run() error {
	dir, err := os.MkdirTemp("", "localkms-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	config.AWSAccountId, config.AWSRegion = "111122223333", "eu-west-2"
	keys := data.NewDatabase(dir)
	defer keys.Close()
	return serve.Run(func(serve.Settings) (http.Handler, error) {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { src.HandleRequest(w, r, keys) }), nil
	})
}
