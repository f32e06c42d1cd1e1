package proxy

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	v4 "github.com/aws/aws-sdk-go-v2/aws/signer/v4"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/apiauth"
	"github.com/grantd/grantd/internal/registry/access"
)

var role = aws.Credentials{AccessKeyID: "ASIAhushACCESS", SecretAccessKey: "hushSecret/accessKey", SessionToken: "hushSession+hushSecond/hushThird=="}

func roleProxy(t *testing.T, handler http.HandlerFunc) *Proxy {
	t.Helper()
	token := fmt.Sprintf(`{"AccessKeyId":%q,"SecretAccessKey":%q,"SessionToken":%q,"Expiration":1.8e9}`, role.AccessKeyID, role.SecretAccessKey, role.SessionToken)
	return builtInProxy(t, "aws-login", model.Token{Kind: model.KindValuesExchange, Secret: model.NewSecret(token)}, handler)
}

// checksSignature signs again what has arrived. It answers with the region, the service and the URL.
func checksSignature(w http.ResponseWriter, r *http.Request) {
	given := r.Header.Get("Authorization")
	parts := strings.Split(given, "/")
	body, err := io.ReadAll(r.Body)
	at, noDate := time.Parse("20060102T150405Z", r.Header.Get("X-Amz-Date"))
	if len(parts) != 5 || err != nil || noDate != nil || r.Header.Get("X-Amz-Security-Token") != role.SessionToken {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	sum := sha256.Sum256(body)
	r.Header.Del("Accept-Encoding") // it is not signed
	err = v4.NewSigner(func(o *v4.SignerOptions) { o.DisableURIPathEscaping = parts[3] == "s3" }).SignHTTP(r.Context(), role, r, hex.EncodeToString(sum[:]), parts[3], parts[2], at)
	if err != nil || r.Header.Get("Authorization") != given {
		w.WriteHeader(http.StatusForbidden)
	}
	_, _ = fmt.Fprint(w, parts[2], " ", parts[3], " ", r.Host, r.RequestURI, " ", len(body))
}

func TestRequestsOfARoleAreSigned(t *testing.T) {
	p := roleProxy(t, checksSignature)
	for want, c := range map[string]call{
		"eu-west-1 ec2 ec2.eu-west-1.amazonaws.com/?Action=A&V=1 0": {method: "GET", path: "https://ec2.eu-west-1.amazonaws.com/?V=1&Action=A"},
		"us-east-1 iam iam.amazonaws.com/ 8":                        {method: "POST", body: "Action=A", streamed: true, header: []string{HeaderBaseURL, "https://iam.amazonaws.com"}},
		"us-east-1 s3 b.s3.amazonaws.com/a%2B%281%29 16777216":      {method: "PUT", path: "https:/b.s3.amazonaws.com/a+(1)", body: strings.Repeat("a", maxBufferedBody), header: []string{"Expect", "100-continue"}},
		"us-east-1 s3 b.s3.amazonaws.com/git-upload-pack 0":         {method: "POST", path: "https://b.s3.amazonaws.com/git-upload-pack", streamed: true},
		"us-east-1 sts sts.amazonaws.com/ 0":                        {method: "GET", path: "http://sts.amazonaws.com/", allow: []string{"GET https://sts.amazonaws.com/**"}},
		"us-west-2 ecr api.ecr.us-west-2.amazonaws.com/ 2": {method: "POST", path: "https://api.ecr.us-west-2.amazonaws.com/", body: "{}", header: []string{
			"X-Amz-Target", "A.B", "X-Amz-Date", "20000101T000000Z", "X-Amz-Security-Token", "own", "Authorization", "Bearer the-callers-key", "Cookie", "a=b",
		}},
	} {
		if answer, err := c.to(t, p); err != nil || answer.Code != http.StatusOK || answer.Body.String() != want {
			t.Errorf("%d %s, want %s: %v", answer.Code, answer.Body, want, err)
		}
	}
}

func TestRequestsOfARoleThatCannotBeSignedAreNotSent(t *testing.T) {
	p := roleProxy(t, func(_ http.ResponseWriter, r *http.Request) { t.Errorf("%s%s was sent", r.Host, r.URL) })
	p.OnResponse = func(string, int, time.Duration) { t.Error("it counts as a request to the API") }
	const bucket = "https://b.s3.amazonaws.com/a"
	for name, tc := range map[string]struct {
		call
		want error
	}{
		"no host":                {call{path: "a"}, model.ErrInvalid},
		"another host":           {call{path: "https://other.example/"}, model.ErrInvalid},
		"a customer's host":      {call{header: []string{HeaderBaseURL, "https://a1.execute-api.eu-west-1.amazonaws.com"}}, model.ErrInvalid},
		"another port":           {call{path: "https://sts.amazonaws.com:8443/"}, model.ErrInvalid},
		"a user":                 {call{path: "https://sts.amazonaws.com@other.example/"}, model.ErrInvalid},
		"without TLS":            {call{header: []string{HeaderBaseURL, "http://sts.amazonaws.com"}}, model.ErrInvalid},
		"a broken query":         {call{path: bucket + "?versionId=%zz"}, model.ErrInvalid},
		"a body in frames":       {call{path: bucket, header: []string{"X-Amz-Content-Sha256", "STREAMING-UNSIGNED-PAYLOAD-TRAILER"}}, model.ErrInvalid},
		"a long body":            {call{path: bucket, body: strings.Repeat("a", maxBufferedBody+1)}, ErrTooLarge},
		"a long stream":          {call{path: bucket, body: strings.Repeat("a", maxReplayBody+1), streamed: true}, ErrTooLarge},
		"a rule without a host":  {call{path: bucket, allow: []string{"/**"}}, access.ErrPolicy},
		"a rule for another one": {call{path: bucket, allow: []string{"https://c.s3.amazonaws.com/**"}}, access.ErrPolicy},
	} {
		tc.method = http.MethodPut
		if _, err := tc.to(t, p); !errors.Is(err, tc.want) {
			t.Errorf("%s: %v", name, err)
		}
	}
	if _, _, _, err := p.Header(t.Context(), model.Ref{}, model.Narrowing{}, nil); !errors.Is(err, apiauth.ErrNoHeader) {
		t.Errorf("a gateway gets a header: %v", err)
	}
}

func TestTheValuesOfARoleDoNotReachTheCaller(t *testing.T) {
	p := roleProxy(t, func(w http.ResponseWriter, r *http.Request) {
		token := r.Header.Get("X-Amz-Security-Token")
		w.Header().Set("X-Seen", token+r.Header.Get("Authorization"))
		if r.URL.Path == "/compressed" || r.Header.Get("Accept-Encoding") != "identity" {
			w.Header().Set("Content-Encoding", "br")
		}
		w.WriteHeader(http.StatusForbidden)
		_, _ = fmt.Fprintf(w, "<Code>SignatureDoesNotMatch</Code>%s %s % x %s", r.Header.Get("Authorization"), token, "token:"+token, strings.NewReplacer("=", `\u003d`, "+", "&#43;").Replace(token))
		if r.URL.Path == "/long" {
			_, _ = io.WriteString(w, strings.Repeat(" ", maxReplayBody))
		}
	})
	for path, kept := range map[string]bool{"plain": true, "compressed": false, "long": false} {
		answer, err := call{method: "GET", path: "https://b.s3.amazonaws.com/" + path, header: []string{"Accept-Encoding", "br"}}.to(t, p)
		all := fmt.Sprint(answer.Header(), answer.Body)
		if err != nil || answer.Code != http.StatusForbidden || strings.Contains(all, "hush") || strings.Contains(all, fmt.Sprintf("% x", "hush")) {
			t.Errorf("%s: %d %.500s, %v", path, answer.Code, all, err)
		}
		if strings.Contains(all, "SignatureDoesNotMatch") != kept || answer.Header().Get("Content-Length") != fmt.Sprint(answer.Body.Len()) {
			t.Errorf("%s: %.500s", path, all)
		}
	}
}

func TestRedirectsOfAWSLeadThroughTheProxy(t *testing.T) {
	p := roleProxy(t, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Location", r.Header.Get("X-To"))
		w.WriteHeader(http.StatusTemporaryRedirect)
	})
	const moved = "https://b.s3.eu-west-1.amazonaws.com/a"
	for to, want := range map[string]string{
		moved: front + "/" + moved, "/c": front + "/https://b.s3.amazonaws.com/c",
		moved + "?X-Amz-Signature=1": moved + "?X-Amz-Signature=1", "https://other.example/": "https://other.example/",
	} {
		answer, err := call{method: "GET", path: "https://b.s3.amazonaws.com/a", header: []string{"X-To", to}}.to(t, p)
		if got := answer.Header().Get("Location"); err != nil || got != want {
			t.Errorf("%s becomes %s: %v", to, got, err)
		}
	}
}
