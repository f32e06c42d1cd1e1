package balancer

import (
	"net"
	"net/netip"
	"sync"
	"testing"

	"golang.org/x/net/dns/dnsmessage"

	"github.com/grantd/grantd/tests/support/rig"
)

// NameServer is the DNS of a container engine or of Kubernetes: it knows the nodes by their names.
type NameServer struct {
	Addr netip.AddrPort
	mu   sync.Mutex
	at   map[string][]string // addresses by name
}

// StartNameServer answers at the UDP address addr until t ends.
func StartNameServer(t *testing.T, addr string) *NameServer {
	t.Helper()
	conn, err := net.ListenPacket("udp", addr)
	rig.MustDo(t, err)
	s := &NameServer{Addr: netip.MustParseAddrPort(conn.LocalAddr().String()), at: map[string][]string{}}
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		s.serve(conn)
	}()
	t.Cleanup(func() {
		_ = conn.Close()
		<-ended
	})
	return s
}

// Set gives a name these IPv4 addresses.
func (s *NameServer) Set(name string, addrs ...string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.at[name+"."] = addrs
}

func (s *NameServer) serve(conn net.PacketConn) {
	buffer := make([]byte, 4096)
	for {
		n, from, err := conn.ReadFrom(buffer)
		if err != nil {
			return
		}
		if answer, err := s.answer(buffer[:n]); err == nil {
			_, _ = conn.WriteTo(answer, from)
		}
	}
}

func (s *NameServer) answer(query []byte) ([]byte, error) {
	var p dnsmessage.Parser
	header, err := p.Start(query)
	if err != nil {
		return nil, err
	}
	question, err := p.Question()
	if err != nil {
		return nil, err
	}
	s.mu.Lock()
	addrs, known := s.at[question.Name.String()]
	s.mu.Unlock()
	m := dnsmessage.Message{Header: dnsmessage.Header{ID: header.ID, Response: true, RecursionAvailable: true}, Questions: []dnsmessage.Question{question}}
	if !known {
		m.RCode = dnsmessage.RCodeNameError
	} else if question.Type == dnsmessage.TypeA {
		for _, addr := range addrs {
			m.Answers = append(m.Answers, dnsmessage.Resource{
				Header: dnsmessage.ResourceHeader{Name: question.Name, Class: question.Class}, Body: &dnsmessage.AResource{A: netip.MustParseAddr(addr).As4()},
			})
		}
	}
	return m.Pack()
}
