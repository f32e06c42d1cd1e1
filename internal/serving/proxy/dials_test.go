package proxy

import (
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// slowDials is a transport with a [dialer], in virtual time. Its API answers after a given time.
type slowDials struct {
	dialer    *dialer
	transport *http.Transport
	count     atomic.Int32
}

// newSlowDials returns a transport whose dials take as long as dialTime says. They are numbered from 1.
func newSlowDials(t *testing.T, answerTime time.Duration, dialTime func(number int32) time.Duration) *slowDials {
	api := httptest.NewTestServer(t, http.HandlerFunc(func(http.ResponseWriter, *http.Request) { <-time.After(answerTime) }))
	connect := api.Client().Transport.(*http.Transport).DialContext
	s := &slowDials{}
	s.dialer = &dialer{spare: make(map[string]int), connect: func(ctx context.Context, network, address string) (net.Conn, error) {
		select {
		case <-time.After(dialTime(s.count.Add(1))):
			return connect(ctx, network, address)
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}}
	s.transport = &http.Transport{DialContext: s.dialer.dial, MaxIdleConnsPerHost: maxIdleConnsPerHost}
	t.Cleanup(func() {
		s.transport.CloseIdleConnections()
		synctest.Wait()
		if len(s.dialer.spare) > 0 {
			t.Errorf("without connections and requests, the dialer still counts %v", s.dialer.spare)
		}
	})
	return s
}

func (s *slowDials) get(ctx context.Context) error {
	var conn connRequest
	req, err := http.NewRequestWithContext(conn.start(ctx), http.MethodGet, "http://api.example/", nil)
	if err != nil {
		return err
	}
	res, err := s.transport.RoundTrip(req)
	conn.stopWaiting()
	if err != nil {
		return err
	}
	_, _ = io.Copy(io.Discard, res.Body)
	return res.Body.Close()
}

// load lets each of several callers send its requests, one after the other.
func (s *slowDials) load(t *testing.T, callers, requests int) {
	var all sync.WaitGroup
	for range callers {
		all.Go(func() {
			for range requests {
				if err := s.get(t.Context()); err != nil {
					t.Error(err)
				}
			}
		})
	}
	all.Wait()
}

func TestBusyCallersDoNotDialForEachRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const callers = 16
		s := newSlowDials(t, time.Millisecond, func(number int32) time.Duration { return time.Duration(number) * 50 * time.Millisecond })
		s.load(t, callers, 100)
		if dials := s.count.Load(); dials > 2*callers {
			t.Errorf("%d callers made %d dials", callers, dials)
		}
	})
}

func TestLongRequestsDialAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSlowDials(t, time.Hour, func(int32) time.Duration { return time.Second })
		began := time.Now()
		s.load(t, 300, 1)
		if took := time.Since(began); took != time.Hour+time.Second {
			t.Errorf("the requests took %v", took)
		}
	})
}

func TestADialThatHangsDelaysTheNextRequestOnlyBriefly(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSlowDials(t, 0, func(number int32) time.Duration { return map[int32]time.Duration{1: time.Hour}[number] })
		impatient, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if err := s.get(impatient); err == nil {
			t.Fatal("a request was answered without a connection")
		}
		synctest.Wait()
		began := time.Now()
		s.load(t, 1, 1)
		if took := time.Since(began); took != spareDialWait {
			t.Errorf("the next request took %v", took)
		}
	})
}
