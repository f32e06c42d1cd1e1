package connect

import (
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"strings"
)

// secretBytes is the number of random bytes in a link, a state, a browser's mark and a PKCE
// verifier.
const secretBytes = 32

var encoding = base64.RawURLEncoding

// newSecret returns a random text that is safe in a URL and a cookie.
func newSecret() string {
	var b [secretBytes]byte
	_, _ = rand.Read(b[:]) // never fails: crypto/rand terminates the process instead
	return encoding.EncodeToString(b[:])
}

// isSecret reports whether newSecret can have returned the text.
func isSecret(s string) bool {
	b, err := encoding.Strict().DecodeString(s)
	return err == nil && len(b) == secretBytes
}

// hashOf returns the hash of a secret, which is stored in its place. The purpose makes the
// hash of a link differ from that of a state.
func hashOf(purpose, secret string) []byte {
	sum := sha256.Sum256([]byte("grantd " + purpose + " 1\x00" + secret))
	return sum[:]
}

// matches compares a secret with a stored hash in constant time.
func matches(hash []byte, purpose, secret string) bool {
	return subtle.ConstantTimeCompare(hash, hashOf(purpose, secret)) == 1
}

// A state consists of the flow's secret and the name of the link's record. The name is a
// hash: it finds the record and reveals nothing.
func joinState(secret, record string) string { return secret + "." + record }

func splitState(state string) (secret, record string, ok bool) {
	secret, record, ok = strings.Cut(state, ".")
	return secret, record, ok && isSecret(secret) && isSecret(record)
}

// stateOf derives the secret of a flow's state. So the flow's browser, and nobody else, can find it again from the link.
func stateOf(browser, seed string) string {
	return encoding.EncodeToString(hashOf("flow state", browser+"\x00"+seed))
}

// recordOf returns the name of a link's record.
func recordOf(link string) string { return encoding.EncodeToString(hashOf("link", link)) }

// nonceOf binds an id_token to the flow and the browser. It is not stored, because it can
// be computed from the secrets of both.
func nonceOf(secret, browser string) string {
	return encoding.EncodeToString(hashOf("nonce", secret+"\x00"+browser))
}
