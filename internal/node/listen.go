package node

import (
	"errors"
	"net"
	"strings"
)

// ListenError reports an address of the configuration at which the node cannot listen.
type ListenError struct {
	Key  string // "cluster.rpc"
	Addr string // the value of that key
	Err  error
}

// Error returns the key and the reason.
func (e *ListenError) Error() string { return e.Key + ": " + e.Err.Error() }

// Unwrap returns the reason.
func (e *ListenError) Unwrap() error { return e.Err }

func listenTCP(key, addr string) (net.Listener, error) {
	ln, err := net.Listen("tcp", addr)
	if err == nil && lacksIPv6(ln, addr) {
		_ = ln.Close()
		ln, err = net.Listen("tcp6", addr)
	}
	if err != nil {
		return nil, &ListenError{key, addr, err}
	}
	return ln, nil
}

// lacksIPv6 reports whether a listener for [::] has only IPv4, although the machine has IPv6. Package net
// makes such a listener on a machine that lacks even 127.0.0.1.
func lacksIPv6(ln net.Listener, addr string) bool {
	if !strings.HasPrefix(addr, "[::]:") || !strings.HasPrefix(ln.Addr().String(), "0.0.0.0:") {
		return false
	}
	probe, err := net.Listen("tcp6", "[::1]:0")
	return err == nil && probe.Close() == nil
}

// probeGossip checks whether the node can listen for gossip. memberlist listens later, and
// then gives the reason for a failure only as text.
func probeGossip(addr string) error {
	const key = "cluster.gossip"
	ln, err := listenTCP(key, addr)
	if err != nil {
		return err
	}
	packets, err := net.ListenPacket("udp", addr)
	if err != nil {
		return errors.Join(&ListenError{key, addr, err}, ln.Close())
	}
	return errors.Join(packets.Close(), ln.Close())
}
