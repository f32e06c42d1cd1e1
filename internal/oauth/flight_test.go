package oauth

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"os"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/util/outgoing"
)

// A connection may take until after the deadline. Nothing of the request may be
// written then, even if the context's timer has not run and the round tripper
// does not look.
func TestNothingIsWrittenAfterTheDeadline(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, tc := range []struct {
			name  string
			delay time.Duration
			late  bool
		}{{"in time", 9999 * time.Millisecond, false}, {"at the deadline", 10 * time.Second, true}, {"after it", 11 * time.Second, true}} {
			var conn recorded
			canceled := false
			rt := roundTrip(func(r *http.Request) (*http.Response, error) {
				trace := httptrace.ContextClientTrace(r.Context())
				trace.GetConn("p.example:443")
				time.Sleep(tc.delay) // virtual: the bubble's clock
				trace.GotConn(httptrace.GotConnInfo{Conn: &conn})
				canceled = r.Context().Err() != nil
				trace.WroteHeaders()
				_, err := io.Copy(&conn, r.Body)
				trace.WroteRequest(httptrace.WroteRequestInfo{Err: err})
				return nil, errors.Join(err, net.ErrClosed)
			})
			ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
			_, err := New(rt, Options{}).Refresh(ctx, registration("https://p.example"), model.NewSecret("r"), nil)
			cancel()
			f := failure(t, err)
			if (conn.written == "") != tc.late || canceled != tc.late || f.Sent == tc.late {
				t.Errorf("%s: wrote %q, canceled: %v, %v (sent: %v)", tc.name, conn.written, canceled, f, f.Sent)
			}
			if want := map[bool]model.Class{true: model.Transient, false: model.Ambiguous}[tc.late]; f.Class != want {
				t.Errorf("%s: %v, want %s", tc.name, f, want)
			}
		}
	})
}

// recorded is a connection that keeps what is written to it until it is closed.
type recorded struct {
	net.Conn
	written string
	closed  bool
}

func (c *recorded) Write(b []byte) (int, error) {
	if c.closed {
		return 0, net.ErrClosed
	}
	c.written += string(b)
	return len(b), nil
}

func (c *recorded) Close() error {
	c.closed = true
	return nil
}

func TestRequestEndsAtItsDeadlineAndWithItsContext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, life := range []time.Duration{time.Millisecond, 10 * time.Second} {
			ctx, cancel := context.WithTimeout(t.Context(), life)
			f, began := newRequestTracker(ctx), time.Now()
			<-f.ctx.Done()
			if took := time.Since(began); took != life || transportErrorCode(f, f.ctx.Err()) != codeTimeout {
				t.Errorf("of %v: it ended after %v, %s", life, took, transportErrorCode(f, f.ctx.Err()))
			}
			f.end()
			cancel()
		}
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
		f := newRequestTracker(ctx)
		cancel()
		synctest.Wait()
		if transportErrorCode(f, f.ctx.Err()) != codeCanceled {
			t.Errorf("given up: %v", context.Cause(f.ctx))
		}
		f.end()
	})
}

func TestOnlyAnUnsentRequestHasMissedItsDeadline(t *testing.T) {
	for want, isWritten := range map[string]bool{codeTooLate: false, codeTimeout: true} {
		f := newRequestTracker(t.Context())
		hooks := httptrace.ContextClientTrace(f.ctx)
		hooks.GetConn("p.example:443")
		if isWritten {
			hooks.WroteHeaders()
		}
		f.deadline = time.Now() // It is noticed before the context's timer fires.
		if got := transportErrorCode(f, f.checkDeadline()); got != want {
			t.Errorf("written: %v; got %s, want %s", isWritten, got, want)
		}
		f.end()
	}
}

// The provider has no part in these: whoever reads the history should look for the
// fault at home.
func TestFailuresOfTheOwnMachineAreNamed(t *testing.T) {
	for errno, want := range map[syscall.Errno]string{
		syscall.EMFILE: "too_many_open_files", syscall.ENFILE: "too_many_open_files",
		syscall.ENETUNREACH: "unreachable", syscall.EHOSTUNREACH: "unreachable",
	} {
		rt := roundTrip(func(r *http.Request) (*http.Response, error) {
			httptrace.ContextClientTrace(r.Context()).GetConn("p.example:443")
			return nil, &net.OpError{Op: "dial", Err: os.NewSyscallError("socket", errno)}
		})
		_, err := New(rt, Options{}).Refresh(t.Context(), registration("https://p.example"), model.NewSecret("r"), nil)
		wantFailure(t, err, model.Transient, want, false)
	}
}

// Once a request has been called unsent, a goroutine of the round tripper that
// is about to write it must find the flight stopped.
func TestWhatIsCalledUnsentIsNeverWritten(t *testing.T) {
	for range 2000 {
		ctx, cancel := context.WithCancel(t.Context())
		f := newRequestTracker(ctx)
		f.traced.Store(true)
		f.wrote.Store(true)
		var wrote bool
		var wg sync.WaitGroup
		wg.Go(func() { wrote = f.allowWrite() == nil })
		sent := f.sent()
		wg.Wait()
		if wrote != sent {
			t.Fatalf("written: %v, called sent: %v", wrote, sent)
		}
		cancel()
		f.end()
	}
}

func TestRoundTripperWithoutHooksCountsAsHavingSent(t *testing.T) {
	rt := roundTrip(func(r *http.Request) (*http.Response, error) {
		_, _ = io.Copy(io.Discard, r.Body)
		return nil, net.ErrClosed
	})
	_, err := New(rt, Options{}).Refresh(t.Context(), registration("https://p.example"), model.NewSecret("r"), nil)
	wantFailure(t, err, model.Ambiguous, "connection_lost", true)
	rt = func(*http.Request) (*http.Response, error) { return nil, net.ErrClosed }
	_, err = New(rt, Options{}).Refresh(t.Context(), registration("https://p.example"), model.NewSecret("r"), nil)
	wantFailure(t, err, model.Transient, "connection_lost", false)
}

// rawServer runs handle for each connection, in turn, until the test ends.
func rawServer(t *testing.T, handle func(n int, c net.Conn)) string {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	var wg sync.WaitGroup
	wg.Go(func() {
		for n := 1; ; n++ {
			c, err := ln.Accept()
			if err != nil {
				return
			}
			wg.Go(func() { defer c.Close(); handle(n, c) })
		}
	})
	t.Cleanup(func() { ln.Close(); wg.Wait() })
	return "http://" + ln.Addr().String()
}

// readRequest takes one request off a connection.
func readRequest(r *bufio.Reader) bool {
	req, err := http.ReadRequest(r)
	if err != nil {
		return false
	}
	_, err = io.Copy(io.Discard, req.Body)
	return err == nil
}

const rawToken = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 20\r\n\r\n" + `{"access_token":"a"}`

// net/http repeats requests that fail on a reused connection; a refresh must
// not be among them.
func TestRefreshIsNotRepeatedOnAReusedConnection(t *testing.T) {
	var requests atomic.Int32
	base := rawServer(t, func(_ int, c net.Conn) {
		r := bufio.NewReader(c)
		for readRequest(r) {
			if requests.Add(1) > 1 {
				return // hung up on after the request was read
			}
			_, _ = io.WriteString(c, rawToken)
		}
	})
	tr := outgoing.NewTransport(outgoing.Options{Allow: loopback})
	defer tr.CloseIdleConnections()
	client, ctx := New(tr, Options{}), deadlineIn(t, 20*time.Second)
	if _, err := client.Refresh(ctx, registration(base), model.NewSecret("r1"), nil); err != nil {
		t.Fatal(err)
	}
	_, err := client.Refresh(ctx, registration(base), model.NewSecret("r2"), nil)
	wantFailure(t, err, model.Ambiguous, "connection_lost", true)
	if n := requests.Load(); n != 2 {
		t.Errorf("the server read %d requests, want 2", n)
	}
}

// One packet, or one TLS record, each way: net/http sends the head by itself ahead
// of a body that it does not know.
func TestARepeatableRefreshIsWrittenInOnePiece(t *testing.T) {
	base := rawServer(t, func(_ int, c net.Conn) {
		if readRequest(bufio.NewReader(c)) {
			_, _ = io.WriteString(c, rawToken)
		}
	})
	tr := outgoing.NewTransport(outgoing.Options{Allow: loopback})
	defer tr.CloseIdleConnections()
	var writes atomic.Int32
	dial := tr.DialContext
	tr.DialContext = func(ctx context.Context, network, address string) (net.Conn, error) {
		c, err := dial(ctx, network, address)
		return counted{c, &writes}, err
	}
	reg := registration(base)
	reg.Provider.RefreshRotation = catalog.Static
	if _, err := New(tr, Options{}).Refresh(deadlineIn(t, 20*time.Second), reg, model.NewSecret("r"), nil); err != nil {
		t.Fatal(err)
	}
	if n := writes.Load(); n != 1 {
		t.Errorf("%d writes", n)
	}
}

// counted is a connection that counts what is written to it.
type counted struct {
	net.Conn
	writes *atomic.Int32
}

func (c counted) Write(b []byte) (int, error) {
	c.writes.Add(1)
	return c.Conn.Write(b)
}

// A pooled connection that the server closed meanwhile must not be mistaken
// for a request that was lost.
func TestPooledConnectionThatDiedIsNotAmbiguous(t *testing.T) {
	closed := make(chan struct{}, 1)
	base := rawServer(t, func(_ int, c net.Conn) {
		if readRequest(bufio.NewReader(c)) {
			_, _ = io.WriteString(c, rawToken)
			_ = c.Close()
			closed <- struct{}{}
		}
	})
	tr := outgoing.NewTransport(outgoing.Options{Allow: loopback, IdleTimeout: time.Minute})
	defer tr.CloseIdleConnections()
	client, ctx := New(tr, Options{}), deadlineIn(t, 20*time.Second)
	failed := 0
	for range 50 {
		_, err := client.Refresh(ctx, registration(base), model.NewSecret("r"), nil)
		if err == nil {
			<-closed
			continue
		}
		// The close and the write may cross; then it is unknown indeed.
		if f := failure(t, err); f.Sent != (f.Class == model.Ambiguous) {
			t.Fatalf("%v (sent: %v)", f, f.Sent)
		}
		failed++
	}
	if failed == 50 {
		t.Error("no request came through")
	}
}

func TestAnswersThatBreakOffAreJudgedByTheirStatus(t *testing.T) {
	for _, tc := range []struct {
		name, answer string
		class        model.Class
		code         string
	}{
		{"nothing", "", model.Ambiguous, "connection_lost"},
		{"garbage", "\x16\x03\x01hunter2\r\n\r\n", model.Ambiguous, "connection_lost"},
		{"head", "HTTP/1.1 200 OK\r\nContent-Le", model.Ambiguous, "connection_lost"},
		{"endless head", "HTTP/1.1 200 OK\r\nX: " + string(make([]byte, 200<<10)), model.Ambiguous, "connection_lost"},
		{"body of 200", "HTTP/1.1 200 OK\r\nContent-Length: 50\r\n\r\n{\"access_token\":\"a\"}", model.Ambiguous, "connection_lost"},
		{"body of 400", "HTTP/1.1 400 Bad\r\nContent-Length: 50\r\n\r\n{\"error\":\"invalid_grant\"}", model.Unrecognised, "connection_lost"},
		{"body of 503", "HTTP/1.1 503 Busy\r\nRetry-After: 5\r\nContent-Length: 50\r\n\r\n{", model.Transient, "connection_lost"},
		{"redirect to nowhere", "HTTP/1.1 302 Found\r\nLocation: http://127.0.0.1:1/hunter2\r\nContent-Length: 0\r\n\r\n", model.Misconfigured, "redirect"},
		{"redirect without an address", "HTTP/1.1 302 Found\r\nContent-Length: 0\r\n\r\n", model.Misconfigured, "redirect"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			base := rawServer(t, func(_ int, c net.Conn) {
				readRequest(bufio.NewReader(c))
				_, _ = io.WriteString(c, tc.answer)
			})
			tr := outgoing.NewTransport(outgoing.Options{Allow: loopback})
			defer tr.CloseIdleConnections()
			_, err := New(tr, Options{}).Refresh(deadlineIn(t, 20*time.Second), registration(base), model.NewSecret("r"), nil)
			f := wantFailure(t, err, tc.class, tc.code, true)
			if s := f.Error(); len(s) > 300 || containsAny(s, "hunter2", "\x16") {
				t.Errorf("%q shows content", s)
			}
		})
	}
}

func TestSlowAnswersEndWithTheContext(t *testing.T) {
	for _, head := range []string{"", "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n\r\n{"} {
		stop := make(chan struct{})
		base := rawServer(t, func(_ int, c net.Conn) {
			readRequest(bufio.NewReader(c))
			_, _ = io.WriteString(c, head)
			<-stop
		})
		tr := outgoing.NewTransport(outgoing.Options{Allow: loopback})
		_, err := New(tr, Options{Timeout: 100 * time.Millisecond}).Refresh(t.Context(), registration(base), model.NewSecret("r"), nil)
		close(stop)
		wantFailure(t, err, model.Ambiguous, "timeout", true)
		tr.CloseIdleConnections()
	}
}

// net/http tries again where a pooled connection had died and nothing was
// written. What the first attempt said must not count for the second.
func TestAttemptThatWroteNothingDoesNotCountAsSent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for name, second := range map[string]func(*http.Request, *httptrace.ClientTrace) error{
			"no new connection": func(*http.Request, *httptrace.ClientTrace) error { return net.ErrClosed },
			"too late": func(_ *http.Request, trace *httptrace.ClientTrace) error {
				trace.GotConn(httptrace.GotConnInfo{Conn: &recorded{}})
				time.Sleep(time.Minute) // virtual: the bubble's clock
				trace.WroteHeaders()
				return net.ErrClosed
			},
		} {
			rt := roundTrip(func(r *http.Request) (*http.Response, error) {
				trace := httptrace.ContextClientTrace(r.Context())
				trace.GetConn("p.example:443")
				trace.GotConn(httptrace.GotConnInfo{Reused: true})
				trace.WroteHeaders()
				_, err := io.ReadAll(r.Body)
				trace.WroteRequest(httptrace.WroteRequestInfo{Err: net.ErrClosed})
				trace.GetConn("p.example:443")
				return nil, errors.Join(err, second(r, trace))
			})
			_, err := New(rt, Options{}).Refresh(t.Context(), registration("https://p.example"), model.NewSecret("r"), nil)
			if f := failure(t, err); f.Sent || f.Class != model.Transient {
				t.Errorf("%s: %v (sent: %v)", name, f, f.Sent)
			}
		}
	})
}
