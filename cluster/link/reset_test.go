package link

import (
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

type lingerRecorder struct {
	net.Conn
	seconds chan int
}

func (r lingerRecorder) SetLinger(seconds int) error {
	r.seconds <- seconds
	return nil
}

func TestSilentMuxIsReset(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ours, _ := net.Pipe()
		raw := lingerRecorder{ours, make(chan int, 1)}
		mux := newMuxConn(&conn{raw: raw}, time.Second)
		time.Sleep(time.Millisecond)
		if err := mux.send(&request{end: func(error) {}}, 0, &raft.AppendEntriesRequest{Term: 1}, false); err != nil {
			t.Fatal(err)
		}
		<-mux.over
		if len(raw.seconds) == 0 || <-raw.seconds != 0 {
			t.Error("the connection was closed without a reset")
		}
	})
}
