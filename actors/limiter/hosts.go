package limiter

import (
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// An account's variables may send its requests to a host of its own: a server that the customer runs, a
// subdomain of the provider, or a region. Each such host has a circuit of its own while it fails, so that
// accounts at other hosts are not paused.
//
// Failures at a server outside the provider's domain never count for the integration. Failures at the
// provider's subdomains also count for the integration, but pause it only if many different hosts fail in
// a row, because then the provider itself is down.

// maxFailingHosts bounds the circuits of one integration. If more hosts fail, the circuit with the
// oldest failure is dropped. The accounts of that host still back off by themselves.
const maxFailingHosts = 1024

// hostCircuit is the circuit of a host that has failed since its last success.
type hostCircuit struct {
	circuit
	// shared is set once the failures have affected more than one customer.
	shared bool
	first  model.Ref // the account that failed first
}

// refusal says why no request to the host may queue now, or returns nil. h is nil for a host that works.
func (h *hostCircuit) refusal(name string, r Request, now time.Time, p Policy) *model.Unavailable {
	if h == nil {
		return nil
	}
	if until := h.pauseEnd(r); now.Before(until) {
		return h.mark(hostPaused(name, until.Sub(now)), r, now, p)
	}
	if h.awaitsProbe(r) {
		return h.mark(hostPaused(name, time.Second), r, now, p)
	}
	return nil
}

// failingHost returns the circuit of the account's own host, or nil if it has none or that host works.
func (s *state) failingHost(in *registry.Integration, rec *model.Account) (name string, h *hostCircuit) {
	if len(s.hosts) == 0 || rec == nil || len(rec.Variables) == 0 {
		return "", nil
	}
	name = in.Entry.HostOf(rec.Variables).Name
	return name, s.hosts[name]
}

func hostPaused(name string, wait time.Duration) *model.Unavailable {
	return &model.Unavailable{Err: model.ErrProviderUnavailable, Reason: "requests to " + name + " are paused after failures", RetryAfter: wait}
}

// updateHostCircuit updates the circuit of the host that answered a request, or failed to. It returns what the
// finding means for the circuit of the whole integration.
func (s *state) updateHostCircuit(f finding, now time.Time, p Policy) finding {
	switch f.verdict {
	case unused, refused, firewall, refusesKeys:
		return f
	case healthy:
		if h := s.hosts[f.host.Name]; h != nil {
			h.endEarlyProbes()
			delete(s.hosts, f.host.Name)
		}
		return f
	case failing, down, limited:
	}
	h := s.hosts[f.host.Name]
	if h == nil || now.Sub(h.provider.Failed) > providerHealthTTL && !now.Before(h.openUntil) {
		h = s.addHost(f.host.Name, f.account)
	}
	h.shared = h.shared || s.twoCustomers(f.account, h.first, now)
	s.recordFailure(&h.circuit, f, now, p, true)
	if f.host.OutsideProvider {
		return finding{}
	}
	if len(s.failedHosts) < p.BreakerFailures && !slices.Contains(s.failedHosts, f.host.Name) {
		s.failedHosts = append(s.failedHosts, f.host.Name)
	}
	if f.verdict == down {
		f.verdict = failing // The host that failed is not the one that all customers share.
	}
	return f
}

// addHost gives a host a closed circuit.
func (s *state) addHost(name string, first model.Ref) *hostCircuit {
	if s.hosts == nil {
		s.hosts = make(map[string]*hostCircuit)
	}
	if delete(s.hosts, name); len(s.hosts) >= maxFailingHosts {
		oldest := ""
		for other, h := range s.hosts {
			if oldest == "" || h.provider.Failed.Before(s.hosts[oldest].provider.Failed) {
				oldest = other
			}
		}
		delete(s.hosts, oldest)
	}
	h := &hostCircuit{first: first}
	s.hosts[name] = h
	return h
}

// sharedHostOutage returns the longest current outage of a host that several customers use. The outage
// of one customer's host is left out, because only that customer's accounts are concerned, and they show it.
func (s *state) sharedHostOutage(now time.Time) (outage model.ProviderHealth, found bool) {
	for name, h := range s.hosts {
		current := now.Sub(latest(h.provider.Failed, h.openUntil)) < providerHealthTTL
		if h.shared && current && (!found || h.provider.FailingSince.Before(outage.FailingSince)) {
			outage, found = h.provider, true
			outage.Host = name
		}
	}
	return outage, found
}
