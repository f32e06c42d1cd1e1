package client

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
)

// maxKeptBody is the size of the largest body that is read into memory so that it can be sent again.
const maxKeptBody = 1 << 20

// keepSmallBody returns a request that can be repeated, if the body is known to be small. Some vendors'
// SDKs have the body in memory, but set no GetBody.
func keepSmallBody(req *http.Request) (*http.Request, error) {
	if req.Body == nil || req.GetBody != nil || req.ContentLength <= 0 || req.ContentLength > maxKeptBody {
		return req, nil
	}
	defer closeBody(req)
	body, err := io.ReadAll(io.LimitReader(req.Body, req.ContentLength+1)) // net/http reports a wrong length
	if err != nil {
		return nil, fmt.Errorf("grantd: reading the request's body: %w", err)
	}
	kept := req.Clone(req.Context())
	kept.Body = io.NopCloser(bytes.NewReader(body))
	kept.GetBody = func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(body)), nil }
	return kept, nil
}

// repeatable returns the request with a new body.
func repeatable(req *http.Request) (*http.Request, bool) {
	if req.Body == nil || req.Body == http.NoBody {
		return req, true
	}
	if req.GetBody == nil {
		return nil, false
	}
	body, err := req.GetBody()
	if err != nil {
		return nil, false
	}
	again := req.Clone(req.Context())
	again.Body = body
	return again, true
}

func closeBody(req *http.Request) {
	if req.Body != nil {
		_ = req.Body.Close()
	}
}

// peekError returns the error in an answer of grantd. The answer's body can still be read afterwards.
func peekError(res *http.Response) *Error {
	answer, _ := io.ReadAll(io.LimitReader(res.Body, maxDrain)) // a part of an answer becomes CodeUnexpected
	_ = res.Body.Close()
	res.Body = io.NopCloser(bytes.NewReader(answer))
	return FindError(errorOf(res, answer))
}
