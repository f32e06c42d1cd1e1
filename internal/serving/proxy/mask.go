package proxy

import (
	"compress/gzip"
	"errors"
	"io"
	"net/http"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/apiauth"
)

// sendMasked sends the request with the entry's api_headers. In the answer it hides what the mask lists, the
// client secret if a header has carried it, and the credential if [forward.masksCredential] says so.
func (p *Proxy) sendMasked(req *http.Request, f *forward, mask apiauth.Mask) (*http.Response, error) {
	if headers := f.target.appHeaders; headers != nil {
		req = req.Clone(req.Context()) // A repeat of the request may go to another host.
		mask = append(mask, headers.AddTo(req)...)
	}
	masksCredential := f.masksCredential()
	if len(mask) == 0 && !masksCredential {
		return p.transmit(req, f)
	}
	if masksCredential {
		req.Header.Del("Range") // A caller could fetch the credential in parts that are too short to be found.
	}
	req.Header.Set("Accept-Encoding", "identity")
	res, err := p.transmit(req, f)
	if err != nil {
		return nil, err
	}
	mask.Header(res.Header)
	if masksCredential {
		res.Header.Del("Accept-Ranges")
	}
	if res.StatusCode == http.StatusSwitchingProtocols || res.ContentLength == 0 || req.Method == http.MethodHead {
		return res, nil
	}
	plain, err := uncompressed(res)
	if err != nil {
		_ = res.Body.Close()
		return nil, unreachable(req.Context(), err)
	}
	if masksCredential && !f.redactsError(res) { // [forward.clean] removes it from the header.
		mask = append(mask, f.credentialMask()...)
	}
	res.Body = readCloser{mask.Stream(plain), res.Body}
	return res, nil
}

// masksCredential reports whether the caller may not read the credential, and the API may repeat it in any answer.
// The answer to a composed request goes to a language model, so that is assumed of every API there.
func (f *forward) masksCredential() bool {
	return f.isConfined && (f.isComposed || apiauth.UsesParameters(f.target.scheme) || f.target.tokenParameter() != "")
}

func (f *forward) credentialMask() (mask apiauth.Mask) {
	if f.isComposed {
		for _, secret := range f.target.scheme.Secrets(f.token) {
			mask = append(mask, apiauth.NewMask(model.NewSecret(secret))...)
		}
		return mask
	}
	if apiauth.UsesParameters(f.target.scheme) {
		return apiauth.ParameterMask(f.target.scheme, f.token)
	}
	return apiauth.NewMask(f.token.Secret)
}

// tokenParameter returns the parameter in which the API also takes the token, or "". Such an API may add the token to
// its links although the request had it in a header.
func (t *target) tokenParameter() string {
	if rule := t.provider.TokenProof; rule != nil {
		return rule.TokenParameter
	}
	return ""
}

var errUnsearchable = errors.New("the answer has a compression that was not asked for, and may repeat a secret")

// uncompressed returns the body of an answer without compression, and corrects the answer's header.
func uncompressed(res *http.Response) (io.Reader, error) {
	if !isCompressed(res.Header) {
		return res.Body, nil
	}
	if !strings.EqualFold(res.Header.Get("Content-Encoding"), "gzip") {
		return nil, errUnsearchable
	}
	res.Header.Del("Content-Encoding")
	res.Header.Del("Content-Length")
	res.ContentLength = -1
	return gzip.NewReader(res.Body)
}

type readCloser struct {
	io.Reader
	io.Closer
}
