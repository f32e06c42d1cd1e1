package lockstep

import (
	"errors"
	"io"
	"net/http"
	"os"
	"regexp"
	"testing"
	"testing/synctest"
	"time"
)

// Local is the node inside its process.
type Local struct {
	AdminKey string
	// Restart starts the node and returns its API. If the node runs, Restart kills it first.
	Restart func() http.Handler
}

// Main is the main function of the node's process. It exits when its standard input is closed.
func Main(prepare func(t *testing.T, providers http.RoundTripper) Local) {
	test := newPipe(os.Stdin, os.Stdout)
	os.Stdout = os.Stderr // Package testing prints its failures there.
	run := func(t *testing.T) {
		s := server{t: t, test: test, outgoing: make(chan outgoingRequest)}
		s.serve(prepare(t, transport(s.askProvider)))
	}
	// Only a test can have a bubble.
	testing.Main(regexp.MatchString, []testing.InternalTest{{Name: "Node", F: func(t *testing.T) { synctest.Test(t, run) }}}, nil, nil)
}

type server struct {
	t        *testing.T
	test     pipe
	outgoing chan outgoingRequest
}

type outgoingRequest struct {
	message
	reply chan message
}

func (s server) askProvider(m message) message {
	reply := make(chan message)
	s.outgoing <- outgoingRequest{m, reply}
	return <-reply
}

func (s server) serve(local Local) {
	var api http.Handler
	execute := func(m message) message {
		switch m.Kind {
		case kindRestart:
			api = local.Restart()
			return message{Kind: kindReply, Body: []byte(local.AdminKey)}
		case kindSleep:
			time.Sleep(m.Duration)
			return message{Kind: kindReply}
		}
		return replyTo(m, api)
	}
	for !s.t.Failed() {
		m, err := s.test.receive()
		if errors.Is(err, io.EOF) {
			os.Exit(0) // The node has nothing to save.
		}
		must(s.t, err)
		done := make(chan message, 1)
		go func() {
			defer close(done) // also after t.Fatal
			done <- execute(m)
		}()
		must(s.t, s.test.send(s.forwardUntil(done)))
	}
}

// forwardUntil passes the node's requests to the test until there is a reply, and the node only waits for time.
func (s server) forwardUntil(done <-chan message) message {
	for {
		synctest.Wait()
		select {
		case r := <-s.outgoing:
			s.forward(r)
			continue
		default:
		}
		select {
		case r := <-s.outgoing:
			s.forward(r)
		case reply := <-done:
			synctest.Wait()
			return reply
		}
	}
}

func (s server) forward(r outgoingRequest) {
	synctest.Wait()
	must(s.t, s.test.send(r.message))
	reply, err := s.test.receive()
	must(s.t, err)
	r.reply <- reply
}
