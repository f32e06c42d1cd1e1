package s3

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	v4 "github.com/aws/aws-sdk-go-v2/aws/signer/v4"
)

const (
	accessKey = "test"
	secretKey = "secret-of-the-test"
)

// refusal returns the error code with which a service refuses a request; "": it does not. The
// rules are those of several services: whatever passes here passes at each of them.
func refusal(r *http.Request) (status int, code string) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return http.StatusBadRequest, "IncompleteBody"
	}
	r.Body = io.NopCloser(bytes.NewReader(body))
	if !signed(r) {
		return http.StatusForbidden, "SignatureDoesNotMatch"
	}
	sum := sha256.Sum256(body)
	if hash := r.Header.Get("X-Amz-Content-Sha256"); hash != "UNSIGNED-PAYLOAD" && hash != hex.EncodeToString(sum[:]) {
		return http.StatusBadRequest, "XAmzContentSHA256Mismatch"
	}
	if r.Method == http.MethodPut && !checksummed(r.Header) { // in buckets with Object Lock and a default retention
		return http.StatusBadRequest, "InvalidRequest"
	}
	return 0, ""
}

// signed reports whether the signature is right for the request as it arrives behind Google's
// front end, which adds to Accept-Encoding.
func signed(r *http.Request) bool {
	given := r.Header.Get("Authorization")
	fields := make(map[string]string)
	for field := range strings.SplitSeq(strings.TrimPrefix(given, "AWS4-HMAC-SHA256 "), ",") {
		name, value, _ := strings.Cut(strings.TrimSpace(field), "=")
		fields[name] = value
	}
	scope := strings.Split(fields["Credential"], "/") // key, date, region, service, aws4_request
	at, err := time.Parse("20060102T150405Z", r.Header.Get("X-Amz-Date"))
	if len(scope) != 5 || err != nil {
		return false
	}
	again := &http.Request{
		Method: r.Method, Host: r.Host, Header: make(http.Header),
		URL: &url.URL{Scheme: "http", Host: r.Host, Path: r.URL.Path, RawPath: r.URL.RawPath, RawQuery: r.URL.RawQuery},
	}
	names := strings.Split(fields["SignedHeaders"], ";")
	for _, name := range names {
		if values := r.Header.Values(name); len(values) > 0 {
			again.Header[http.CanonicalHeaderKey(name)] = slices.Clone(values)
		}
	}
	if slices.Contains(names, "accept-encoding") {
		again.Header.Set("Accept-Encoding", r.Header.Get("Accept-Encoding")+",gzip(gfe)")
	}
	if slices.Contains(names, "content-length") {
		again.ContentLength = r.ContentLength
	}
	err = v4.NewSigner().SignHTTP(context.Background(), aws.Credentials{AccessKeyID: accessKey, SecretAccessKey: secretKey}, again,
		r.Header.Get("X-Amz-Content-Sha256"), scope[3], scope[2], at, func(o *v4.SignerOptions) { o.DisableURIPathEscaping = true })
	return err == nil && again.Header.Get("Authorization") == given
}

func checksummed(h http.Header) bool {
	for name := range h {
		if name == "Content-Md5" || strings.HasPrefix(name, "X-Amz-Checksum-") {
			return true
		}
	}
	return false
}
