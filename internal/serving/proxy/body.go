package proxy

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// maxReplayBody is the longest body that is kept in memory, to send it a second time.
const maxReplayBody = 1 << 20

// maxBufferedBody is the longest body that is read before it is sent, because the credential depends on it.
// [Limits] do not count a body of unknown length, so that one can only have maxReplayBody.
const maxBufferedBody = 16 << 20

var errTooLarge = fmt.Errorf("%w: grantd must read all of it to add this account's credential, so it can have %d MiB, or %d MiB without Content-Length", ErrTooLarge, maxBufferedBody>>20, maxReplayBody>>20)

// takeBody prepares the body of the caller's request for sending.
func (f *forward) takeBody(r *http.Request) error {
	if err := f.guardMethodField(r); err != nil {
		return err
	}
	if !f.target.scheme.NeedsBody(r.Header) {
		return f.body.bufferForReplay(r)
	}
	whole, err := readWhole(r)
	if f.body.guard.hasRefused() {
		return errMethodField
	}
	if err != nil {
		return err
	}
	f.body.set(r, whole)
	return nil
}

func isCompressed(h http.Header) bool {
	encoding := h.Get("Content-Encoding")
	return encoding != "" && !strings.EqualFold(encoding, "identity")
}

// readWhole reads all of a request's body.
func readWhole(r *http.Request) ([]byte, error) {
	switch {
	case r.ContentLength == 0:
		return nil, nil
	case r.ContentLength > maxBufferedBody:
		return nil, errTooLarge
	}
	most := max(r.ContentLength, maxReplayBody)
	whole, err := io.ReadAll(io.LimitReader(r.Body, most+1))
	if err != nil {
		return nil, fmt.Errorf("%w: the body was not received completely", model.ErrInvalid)
	}
	if int64(len(whole)) > most {
		return nil, errTooLarge
	}
	return whole, nil
}

// body is what is kept of a caller's body.
type body struct {
	none     bool              // there is no body
	buffered []byte            // all of it, read before the request is sent; nil: it was not
	recorder *bodyRecorder     // if the length is not known
	guard    *methodFieldGuard // may be nil
}

// bufferForReplay reads the body if it is known to be short. If its length is not known, it is kept
// while it is sent.
func (b *body) bufferForReplay(r *http.Request) error {
	switch {
	case r.ContentLength == 0:
		b.none = true
	case r.ContentLength > maxReplayBody || r.Header.Get("Upgrade") != "":
	case r.ContentLength < 0:
		b.recorder = &bodyRecorder{source: r.Body, kept: []byte{}}
		r.Body, r.GetBody = io.NopCloser(&bodyReader{recorder: b.recorder}), b.recorder.replay
	default:
		r.Header.Del("Expect") // the body is here
		read := bytes.NewBuffer(make([]byte, 0, r.ContentLength))
		if _, err := read.ReadFrom(r.Body); err != nil {
			return err
		}
		b.buffered = read.Bytes()
	}
	return nil
}

// set keeps a body that is sent in place of the request's own.
func (b *body) set(r *http.Request, whole []byte) {
	r.Header.Del("Expect")
	r.ContentLength, r.TransferEncoding, r.Trailer = int64(len(whole)), nil, nil
	if b.none = len(whole) == 0; !b.none {
		b.buffered = whole
	}
}

// kept returns the whole body, or nil if it is not in memory.
func (b *body) kept() []byte {
	if b.buffered == nil && b.recorder != nil && b.recorder.whole.Load() {
		return b.recorder.kept
	}
	return b.buffered
}

// rewind reports whether the request can be sent again, and has the body ready for it.
func (b *body) rewind() bool {
	b.buffered = b.kept()
	return b.none || b.buffered != nil
}

// restTimeout bounds the wait for the rest of a body that the API has refused early. The caller of a bidirectional
// stream sends no more until it has an answer.
const restTimeout = 2 * time.Second

// awaitRest reads what the caller has not yet sent of a body of unknown length, so that [body.rewind] can succeed.
func (b *body) awaitRest(ctx context.Context) {
	if b.recorder == nil || b.recorder.whole.Load() || b.recorder.long.Load() {
		return
	}
	done := make(chan struct{})
	go func() { // Like the transport's reader, it exits when the caller's body is closed.
		defer close(done)
		_, _ = io.CopyN(io.Discard, &bodyReader{recorder: b.recorder}, maxReplayBody+1)
	}()
	select {
	case <-done:
	case <-time.After(restTimeout):
	case <-ctx.Done():
	}
}

// release stops the reading of the caller's body, which is not allowed once the handler has returned.
func (b *body) release() {
	if b.recorder != nil {
		b.recorder.released.Store(true)
	}
}

// setBody gives a request a body that is in memory. If body is nil, the request keeps its own.
func setBody(req *http.Request, body []byte) {
	if body != nil {
		req.Body = io.NopCloser(bytes.NewReader(body))
		req.GetBody = func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(body)), nil }
	}
}

var errNotKept = fmt.Errorf("the request must be sent again, but grantd keeps only %d MiB of a body", maxReplayBody>>20)

// bodyRecorder keeps what is read of a body, unless that becomes too long.
type bodyRecorder struct {
	source   io.Reader
	released atomic.Bool // source must not be read any more
	long     atomic.Bool // kept was dropped
	whole    atomic.Bool // kept has all of the body, and does not change any more

	mu   sync.Mutex // lets one attempt read at a time
	kept []byte
	read int64 // bytes of source
	err  error // with which source has finished
}

// replay returns the body from its beginning, even if the caller is still sending it. The transport asks for
// that when it repeats a request, such as one that an HTTP/2 server has not processed before its GOAWAY.
func (t *bodyRecorder) replay() (io.ReadCloser, error) {
	if t.long.Load() {
		return nil, errNotKept
	}
	return io.NopCloser(&bodyReader{recorder: t}), nil
}

// readAt reads the next bytes for an attempt that has got offset bytes so far.
func (t *bodyRecorder) readAt(p []byte, offset int64) (n int, err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	switch {
	case offset < int64(len(t.kept)):
		return copy(p, t.kept[offset:]), nil
	case offset < t.read:
		return 0, errNotKept
	case t.err != nil:
		return 0, t.err
	case t.released.Load():
		return 0, http.ErrBodyReadAfterClose
	}
	n, t.err = t.source.Read(p)
	t.read += int64(n)
	if t.read > maxReplayBody {
		t.kept = nil
		t.long.Store(true)
	} else {
		t.kept = append(t.kept, p[:n]...)
		t.whole.Store(errors.Is(t.err, io.EOF))
	}
	return n, t.err
}

// bodyReader is the body of one attempt to send a request.
type bodyReader struct {
	recorder *bodyRecorder
	offset   int64
}

// Read implements io.Reader.
func (r *bodyReader) Read(p []byte) (int, error) {
	n, err := r.recorder.readAt(p, r.offset)
	r.offset += int64(n)
	return n, err
}
