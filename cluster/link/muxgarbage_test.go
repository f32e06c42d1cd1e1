package link

import (
	"bytes"
	"crypto/tls"
	"encoding/binary"
	"errors"
	"io"
	"strings"
	"testing"

	"github.com/hashicorp/raft"
	"golang.org/x/time/rate"
)

// brokenMux opens a mux to n1 as a broken node would. Its identity is valid, and it can send
// anything.
func brokenMux(t *testing.T, id *Identity, addr string) *tls.Conn {
	t.Helper()
	raw := call(t, addr)
	c := tls.Client(raw, id.clientTLS("n1", ProtocolMux))
	var hello [1]byte
	if _, err := io.ReadFull(c, hello[:]); err != nil || hello[0] != answerOpen {
		t.Fatal(hello, err)
	}
	t.Cleanup(func() { _ = raw.Close() })
	return c
}

// frameOf returns a frame with any body.
func frameOf(kind byte, group uint16, id uint32, body ...byte) []byte {
	return closeFrame(append(openFrame(nil), body...), 0, frame{kind: kind, group: group, id: id})
}

// readFrame reads one frame.
func readFrame(c io.Reader) (f frame, body []byte, err error) {
	head := make([]byte, frameHead)
	if _, err := io.ReadFull(c, head); err != nil {
		return f, nil, err
	}
	f = parseFrame(head)
	body = make([]byte, f.length)
	_, err = io.ReadFull(c, body)
	return f, body, err
}

// TestBrokenMessageIsRefusedAndOthersAreNot: raft never sees broken messages, the log reports
// them, and other messages on the mux go on.
func TestBrokenMessageIsRefusedAndOthersAreNot(t *testing.T) {
	n, ca := loopback(t), authority(t)
	n1 := n.start("n1", nodePEM(t, "n1", ca), nil)
	defer n1.stop(t)
	n1.peers.SetLimit(rate.Inf)
	tr := openGroup(t, n1, 7)
	defer answering(tr, func(c raft.RPC) (any, error) {
		// The name comes from the certificate, whatever the message claims.
		if v, ok := c.Command.(*raft.RequestVoteRequest); !ok || string(v.ID) != "n2" || string(v.Addr) != "n2" {
			t.Errorf("raft got %+v", c.Command)
		}
		return &raft.RequestVoteResponse{Term: 3}, nil
	})()
	c := brokenMux(t, identityOf(t, nodePEM(t, "n2", ca)), n1.addr)
	entries := func(e ...*raft.Log) []byte {
		return appendCommand(nil, 7, 1, &raft.AppendEntriesRequest{Term: 1, PrevLogEntry: 4, Entries: e})
	}
	for what, a := range map[string]struct {
		data []byte
		kind byte
		why  string
	}{
		"unknown kind":         {frameOf(9, 7, 1, 3), answerRefused, "kind 9 is not known"},
		"snapshot":             {frameOf(kindInstallSnapshot, 7, 1, 3), answerRefused, "kind 2 is not known"},
		"garbage":              {frameOf(kindAppendEntries, 7, 1, bytes.Repeat([]byte{0xff}, 5000)...), answerRefused, "fields do not fit"},
		"nothing":              {frameOf(kindRequestVote, 7, 1), answerRefused, "fields do not fit"},
		"foreign group":        {appendCommand(nil, 8, 1, &raft.RequestVoteRequest{}), answerNoGroup, "group 8 is not open"},
		"entries with a gap":   {entries(&raft.Log{Index: 9}), answerRefused, "entry 9 instead of 5"},
		"entry of an old kind": {entries(&raft.Log{Index: 5, Type: raft.LogAddPeerDeprecated}), answerRefused, "entry of kind 2"},
		"unknown entry":        {entries(&raft.Log{Index: 5, Type: 77}), answerRefused, "fields do not fit"},
		"members of nobody":    {entries(&raft.Log{Index: 5, Type: raft.LogConfiguration, Data: []byte{0xc1}}), answerRefused, "list of members"},
	} {
		sound := appendCommand(nil, 7, 2, &raft.RequestVoteRequest{RPCHeader: header("n3"), Term: 1})
		if _, err := c.Write(append(a.data, sound...)); err != nil {
			t.Fatalf("%s: %v", what, err)
		}
		for range 2 {
			switch f, body, err := readFrame(c); {
			case err != nil:
				t.Fatalf("%s: %v", what, err)
			case f.id == 2 && f.kind == answerRaft:
			case f.id != 1 || f.kind != a.kind || a.kind == answerRefused && !strings.Contains(string(body), a.why):
				t.Errorf("%s: answer %+v, %.100q", what, f, body)
			}
		}
		n1.log.await(t, "level=WARN", "raft message refused", "peer=node/n2", a.why)
	}
}

// TestBrokenFrameEndsItsConnectionOnly: the length that a frame claims takes no memory, and
// the port does not wait for ever for the rest of a frame.
func TestBrokenFrameEndsItsConnectionOnly(t *testing.T) {
	t.Parallel()
	n, ca := loopback(t), authority(t)
	n1 := n.start("n1", nodePEM(t, "n1", ca), impatient)
	defer n1.stop(t)
	defer answering(openGroup(t, n1, 7), agree)()
	id := identityOf(t, nodePEM(t, "n2", ca))
	sound := brokenMux(t, id, n1.addr)
	for what, a := range map[string]struct {
		data []byte
		why  string
	}{
		"a claim":      {append(binary.BigEndian.AppendUint32(nil, 1<<31), make([]byte, frameHead)...), "a frame of 2147483648 bytes"},
		"too large":    {frameOf(kindAppendEntries, 7, 1, make([]byte, maxFrame+1)...), "a frame of 262145 bytes"},
		"half a frame": {frameOf(kindAppendEntries, 7, 1, make([]byte, 1000)...)[:500], "i/o timeout"},
	} {
		c := brokenMux(t, id, n1.addr)
		_, _ = c.Write(a.data)
		isShut(t, what, c)
		n1.log.await(t, "level=WARN", "raft connection closed", "peer=node/n2", "remote="+c.LocalAddr().String(), a.why)
	}
	if _, err := sound.Write(appendCommand(nil, 7, 5, &raft.RequestVoteRequest{Term: 1})); err != nil {
		t.Fatal(err)
	}
	if f, _, err := readFrame(sound); err != nil || f.id != 5 || f.kind != answerRaft {
		t.Errorf("answer %+v, %v", f, err)
	}
}

// TestNodeThatDoesNotReadIsDisconnected: the node sends requests and does not read the
// answers.
func TestNodeThatDoesNotReadIsDisconnected(t *testing.T) {
	n, ca := loopback(t), authority(t)
	n1 := n.start("n1", nodePEM(t, "n1", ca), impatient)
	defer n1.stop(t)
	c := brokenMux(t, identityOf(t, nodePEM(t, "n2", ca)), n1.addr)
	asks := bytes.Repeat(frameOf(9, 7, 1), 1000)
	for {
		if _, err := c.Write(asks); isLate(err) {
			t.Fatal("it may go on")
		} else if err != nil {
			return
		}
	}
}

// TestBrokenAnswerEndsItsCall sends several kinds of broken answers. An answer out of order
// ends its pipeline.
func TestBrokenAnswerEndsItsCall(t *testing.T) {
	t.Parallel()
	n, ca := loopback(t), authority(t)
	n1 := n.start("n1", nodePEM(t, "n1", ca), impatient)
	defer n1.stop(t)
	granted := appendReply(nil, 1, raft.RPCResponse{Response: &raft.AppendEntriesResponse{Term: 1, Success: true}})
	for what, answer := range map[string]func(id uint32) []byte{
		"too long":      func(id uint32) []byte { return frameOf(answerRaft, 0, id, make([]byte, maxAnswer+1)...) },
		"garbage":       func(uint32) []byte { return bytes.Repeat([]byte{0xc1}, 100) },
		"cut":           func(uint32) []byte { return granted[:len(granted)-1] },
		"another shape": func(id uint32) []byte { return frameOf(answerRaft, 0, id, 0, 3) },
		"to nothing":    func(id uint32) []byte { return frameOf(answerRaft, 0, id+1000, granted[frameHead:]...) },
		"out of turn":   func(id uint32) []byte { return frameOf(answerRaft, 0, id+1, granted[frameHead:]...) },
		"no hello":      nil,
	} {
		ln := n.listen()
		n.place("n2", ln.Addr().String())
		done := make(chan struct{})
		go func() {
			defer close(done)
			raw, err := ln.Accept()
			if err != nil {
				return
			}
			defer raw.Close()
			s := tls.Server(raw, identityOf(t, nodePEM(t, "n2", ca)).serverTLS())
			if answer == nil {
				_, _ = s.Write([]byte{77})
				return
			}
			_, _ = s.Write([]byte{answerOpen})
			f, _, _ := readFrame(s)
			_, _, _ = readFrame(s)
			_, _ = s.Write(answer(f.id))
			_, _ = io.Copy(io.Discard, s)
		}()
		tr := openGroup(t, n1, 7)
		p, err := tr.AppendEntriesPipeline("n2", "n2")
		if answer == nil {
			if !errors.Is(err, ErrBadMessage) {
				t.Errorf("%s: %v", what, err)
			}
		} else if err != nil {
			t.Fatal(err)
		} else {
			for range inFlight {
				if _, err := p.AppendEntries(following(10), new(raft.AppendEntriesResponse)); err != nil {
					t.Errorf("%s: %v", what, err)
				}
			}
			if f := <-p.Consumer(); f.Error() == nil {
				t.Errorf("%s: taken for an answer", what)
			}
			for err == nil { // it ends a moment after that answer, or at the next message
				_, err = p.AppendEntries(following(10), new(raft.AppendEntriesResponse))
			}
		}
		_ = ln.Close()
		l := &n1.dialersTo("n2").entries
		l.mu.Lock()
		if l.open != nil {
			l.open.end(io.EOF)
		}
		l.mu.Unlock()
		<-done
		_ = tr.Close()
	}
}
