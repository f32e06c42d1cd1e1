package node

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"testing"
	"testing/synctest"
	"time"
)

// TestWhoHasConnectedIsAnsweredBeforeTheServerEnds: when the listener closes, one client has
// connected and not sent its request yet, and another one never sends any.
func TestWhoHasConnectedIsAnsweredBeforeTheServerEnds(t *testing.T) {
	v := newConnTracker()
	s := &http.Server{ConnState: v.onConnState, ReadHeaderTimeout: time.Minute, Handler: http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, "answer")
	})}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	served := make(chan error, 1)
	go func() { served <- s.Serve(ln) }()
	began := time.Now()   // The grace period starts when a connection is accepted.
	var conns [2]net.Conn // the second one stays silent
	for i := range conns {
		if conns[i], err = net.Dial("tcp", ln.Addr().String()); err != nil {
			t.Fatal(err)
		}
		defer func() { _ = conns[i].Close() }()
	}
	tick := time.NewTicker(time.Millisecond)
	defer tick.Stop()
	for noted := 0; noted < len(conns); <-tick.C {
		v.mu.Lock()
		noted = len(v.conns)
		v.mu.Unlock()
	}
	if err := ln.Close(); err != nil {
		t.Fatal(err)
	}
	if err := <-served; !errors.Is(err, net.ErrClosed) {
		t.Fatal(err)
	}
	ended := make(chan time.Duration, 1)
	go func() {
		v.wait(context.Background(), 0)
		ended <- time.Since(began)
		_ = s.Shutdown(context.Background())
	}()
	if _, err := conns[0].Write([]byte("GET / HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n")); err != nil {
		t.Fatal(err)
	}
	if b, err := io.ReadAll(conns[0]); err != nil || len(b) < 6 || string(b[len(b)-6:]) != "answer" {
		t.Errorf("who had connected got %q, %v", b, err)
	}
	if took := <-ended; took < newConnGrace/2 || took > 10*newConnGrace {
		t.Errorf("one who stays silent was waited for for %v", took)
	}
}

func TestIdleConnectionsAreWaitedForNoLongerThanAsked(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		v := newConnTracker()
		one, two := &net.TCPConn{}, &net.TCPConn{}
		v.onConnState(one, http.StateIdle)
		v.onConnState(two, http.StateActive)
		time.AfterFunc(5*time.Second, func() { v.onConnState(two, http.StateIdle) })
		began := time.Now()
		v.wait(t.Context(), time.Second) // an answer is owed for longer than that
		if took := time.Since(began).Round(time.Second); took != 5*time.Second {
			t.Errorf("with a request under way it waited for %v", took)
		}
		began = time.Now()
		v.wait(t.Context(), 3*time.Second)
		if took := time.Since(began).Round(time.Second); took != 3*time.Second {
			t.Errorf("with idle connections it waited for %v", took)
		}
		v.onConnState(one, http.StateClosed)
		v.onConnState(two, http.StateHijacked)
		began = time.Now()
		v.wait(t.Context(), time.Hour)
		if took := time.Since(began); took > time.Second {
			t.Errorf("without a connection it waited for %v", took)
		}
	})
}

// A client's pool holds connections that it has used, and spare ones that it has opened and not
// needed yet. It may send its next request on either kind.
func TestConnectionsInAClientsPoolGetTimeForOneMoreRequest(t *testing.T) {
	t.Parallel()
	for _, state := range []http.ConnState{http.StateNew, http.StateIdle} {
		for _, linger := range []time.Duration{0, lingerFor} {
			synctest.Test(t, func(t *testing.T) {
				v := newConnTracker()
				v.onConnState(&net.TCPConn{}, state)
				<-time.After(2 * newConnGrace)
				began := time.Now()
				v.wait(t.Context(), linger)
				if took := time.Since(began); took != linger {
					t.Errorf("it waited %v for a connection that is %v, want %v", took, state, linger)
				}
			})
		}
	}
}
