package install

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"net/url"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

func TestEachAcceptedSecretVerifiesAQuery(t *testing.T) {
	accepted := []model.Secret{model.NewSecret("present"), model.NewSecret("previous")}
	for secret, want := range map[string]string{"present": "", "previous": "", "other": "bad_signature", "": "bad_signature"} {
		query := url.Values{"shop": {"acme.myshopify.com"}, "timestamp": {"1000"}}
		mac := hmac.New(sha256.New, []byte(secret))
		mac.Write([]byte(query.Encode()))
		query.Set("hmac", hex.EncodeToString(mac.Sum(nil)))
		if got := checkSignature(query, accepted, time.Unix(1000, 0)); got != want {
			t.Errorf("signed with %q: got the reason %q, want %q", secret, got, want)
		}
		if checkSignature(query, nil, time.Unix(1000, 0)) == "" {
			t.Errorf("signed with %q: accepted without a secret", secret)
		}
	}
}
