package install

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// maxClockSkew is how far the time of a signed query may be from this node's.
const maxClockSkew = 90 * time.Second

const reasonSignatureExpired = "signature_expired"

// asURLSearchParams turns Go's encoding of a query into JavaScript's, which is what is signed.
var asURLSearchParams = strings.NewReplacer("%2A", "*", "~", "%7E")

// checkSignature returns the reason why a query has no valid signature of the kind query_hmac_sha256, or "".
func checkSignature(query url.Values, secrets []model.Secret, now time.Time) (reason string) {
	signed := maps.Clone(query)
	signed.Del("hmac")
	signed.Del("signature")
	isSigned := func(text string) bool {
		sent, err := hex.DecodeString(query.Get("hmac"))
		return err == nil && slices.ContainsFunc(secrets, func(secret model.Secret) bool {
			mac := hmac.New(sha256.New, []byte(secret.Reveal()))
			mac.Write([]byte(text))
			return hmac.Equal(sent, mac.Sum(nil))
		})
	}
	// Versions of Shopify's library differ in how they encode a space.
	if text := asURLSearchParams.Replace(signed.Encode()); !isSigned(text) && !isSigned(strings.ReplaceAll(text, "+", "%20")) {
		return "bad_signature"
	}
	seconds, err := strconv.ParseInt(query.Get("timestamp"), 10, 64)
	if err != nil || now.Sub(time.Unix(seconds, 0)).Abs() > maxClockSkew {
		return reasonSignatureExpired
	}
	return ""
}

// A person may click the link in a frame long after the provider has signed its query. The link therefore has grantd's
// own signature too, which lasts longer.

// extensionParam has the time until which grantd accepts the query, a dot and the signature.
const extensionParam = "grantd-until"

func extend(query url.Values, secret model.Secret, until time.Time) string {
	seconds := strconv.FormatInt(until.Unix(), 10)
	mac := hmac.New(sha256.New, []byte(secret.Reveal()))
	mac.Write(hashOf("extension", query.Get("hmac"), seconds))
	return seconds + "." + encoding.EncodeToString(mac.Sum(nil))
}

func isExtended(query url.Values, extension string, secrets []model.Secret, now time.Time) bool {
	text, _, _ := strings.Cut(extension, ".")
	seconds, err := strconv.ParseInt(text, 10, 64)
	until := time.Unix(seconds, 0)
	return err == nil && now.Before(until) && slices.ContainsFunc(secrets, func(secret model.Secret) bool {
		return hmac.Equal([]byte(extension), []byte(extend(query, secret, until)))
	})
}
