// Command get prints what the URL in its argument answers, and the SHA-256 of the
// certificate that the server has shown. It stands for all programs in Go that use
// net/http as it is.
package main

import (
	"crypto/sha256"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
)

func main() {
	res, err := http.Get(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Printf("%s\n%s\n%x\n", res.Proto, body, sha256.Sum256(res.TLS.PeerCertificates[0].Raw))
}
