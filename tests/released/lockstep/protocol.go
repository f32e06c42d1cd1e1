// Package lockstep runs a node of any version of grantd in virtual time, in a process of its own.
//
// The test and the node each have a testing/synctest bubble, and take turns over two pipes. A bubble's clock stands
// still while it reads a pipe, and each message carries the sender's time. So the two clocks agree, and the load of
// the machine changes nothing that either side can see.
//
// A release is built with its own copy of this package. Keep the messages compatible with the previous release.
package lockstep

import (
	"bytes"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"
)

type kind string

const (
	kindRequest kind = "request" // to the node's API, or from the node to a provider
	kindSleep   kind = "sleep"
	kindRestart kind = "restart"
	kindReply   kind = "reply" // to any of the others. The reply to a restart has the admin key as its body.
)

type message struct {
	Kind     kind
	At       time.Time
	Duration time.Duration

	Method, URL string
	Status      int
	Header      http.Header
	Body        []byte
}

// pipe is one side of the connection.
type pipe struct {
	in  *json.Decoder
	out *json.Encoder
}

func newPipe(in io.Reader, out io.Writer) pipe {
	return pipe{json.NewDecoder(in), json.NewEncoder(out)}
}

func (p pipe) send(m message) error {
	m.At = time.Now()
	return p.out.Encode(m)
}

// receive returns the next message, and advances the clock to the sender's time.
func (p pipe) receive() (m message, err error) {
	err = p.in.Decode(&m)
	time.Sleep(time.Until(m.At))
	return m, err
}

// transport makes a request by a function that returns the reply to a message.
type transport func(message) message

func (ask transport) RoundTrip(r *http.Request) (*http.Response, error) {
	m := message{Kind: kindRequest, Method: r.Method, URL: r.URL.String(), Header: r.Header}
	if r.Body != nil {
		defer r.Body.Close()
		var err error
		if m.Body, err = io.ReadAll(r.Body); err != nil {
			return nil, err
		}
	}
	reply := ask(m)
	return &http.Response{
		StatusCode: reply.Status, Header: reply.Header, Request: r,
		Body: io.NopCloser(bytes.NewReader(reply.Body)), ContentLength: int64(len(reply.Body)),
	}, nil
}

// replyTo returns a handler's reply to a request.
func replyTo(m message, h http.Handler) message {
	r := httptest.NewRequest(m.Method, m.URL, bytes.NewReader(m.Body))
	r.RequestURI = r.URL.RequestURI()
	maps.Copy(r.Header, m.Header)
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	return message{Kind: kindReply, Status: w.Code, Header: w.Result().Header, Body: w.Body.Bytes()}
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
