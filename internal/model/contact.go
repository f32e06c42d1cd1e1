package model

import "time"

// Contact says how requests to one provider, or messages to one receiver, have gone. The zero
// value means that nothing is known. Nodes send it to each other as JSON.
type Contact struct {
	// FailingSince is when the first request failed after the last success; zero: none has.
	FailingSince time.Time `json:"failing_since,omitzero"`
	Failed       time.Time `json:"failed,omitzero"` // the newest failure
	Worked       time.Time `json:"worked,omitzero"` // the newest success
	// Reason is why the newest request failed, such as "HTTP 502".
	Reason string `json:"reason,omitempty"`
}

// Fail notes a failure.
func (c *Contact) Fail(reason string, now time.Time) {
	if c.FailingSince.IsZero() {
		c.FailingSince = now
	}
	c.Failed, c.Reason = now, reason
}

// Succeed notes a success.
func (c *Contact) Succeed(now time.Time) { *c = Contact{Worked: now} }

// Last returns the time of the newest request.
func (c *Contact) Last() time.Time {
	if c.Failed.After(c.Worked) {
		return c.Failed
	}
	return c.Worked
}

// recoveredAfter is how long after a failure a success elsewhere shows that the other side works
// again. Requests that fail are repeated within this time, so that a node which alone cannot
// reach the other side is still noticed.
const recoveredAfter = time.Minute

// MergeContacts returns what several nodes, or several groups, know together.
func MergeContacts(all []Contact) (sum Contact) {
	for _, c := range all {
		if c.Worked.After(sum.Worked) {
			sum.Worked = c.Worked
		}
	}
	for _, c := range all {
		if c.FailingSince.IsZero() || sum.Worked.Sub(c.Failed) > recoveredAfter {
			continue
		}
		if sum.FailingSince.IsZero() || c.FailingSince.Before(sum.FailingSince) {
			sum.FailingSince = c.FailingSince
		}
		if c.Failed.After(sum.Failed) {
			sum.Failed, sum.Reason = c.Failed, c.Reason
		}
	}
	return sum
}

// ProviderHealth says how the token requests of an integration go.
type ProviderHealth struct {
	Contact
	// Refused is how many requests of callers got no token since FailingSince.
	Refused int `json:"refused,omitempty"`
	// Host is set if only the accounts at this host fail, and not the whole integration.
	Host string `json:"host,omitempty"`
	// Tenant is set if only the accounts of this tenant fail, as far as is known.
	Tenant string `json:"tenant,omitempty"`
	// OnlyTenantSeen is set if all failures are of one tenant, even if the node knows no other tenant.
	OnlyTenantSeen string `json:"only_tenant_seen,omitempty"`
}

// add keeps a host or a tenant only if all nodes that see failures name the same one.
func (p *ProviderHealth) add(other *ProviderHealth) {
	p.Refused += other.Refused
	switch {
	case other.FailingSince.IsZero():
	case p.FailingSince.IsZero():
		p.Host = other.Host
		p.Tenant = other.Tenant
		p.OnlyTenantSeen = other.OnlyTenantSeen
		p.FailingSince = other.FailingSince
	case p.Host != other.Host || p.Tenant != other.Tenant:
		p.Host, p.Tenant = "", ""
	}
	if !other.FailingSince.IsZero() && p.OnlyTenantSeen != other.OnlyTenantSeen {
		p.OnlyTenantSeen = ""
	}
}

func (p *ProviderHealth) contact() *Contact { return &p.Contact }

// ReceiverHealth says how the deliveries to a webhook go.
type ReceiverHealth struct {
	Pending int     `json:"pending,omitempty"`
	Parked  int     `json:"parked,omitempty"`
	Contact Contact `json:"contact,omitzero"`
	// DelayedSince is the first attempt of a delivery that has failed and whose next attempt is not
	// soon; zero: there is none. Other deliveries may have waited longer.
	DelayedSince time.Time `json:"delayed_since,omitzero"`
	// Test has only the last test message. It is apart from Contact, because a failed test must raise no alert.
	Test Contact `json:"test,omitzero"`
}

func (r *ReceiverHealth) add(other *ReceiverHealth) {
	r.Pending += other.Pending
	r.Parked += other.Parked
	if other.Test.Last().After(r.Test.Last()) {
		r.Test = other.Test
	}
	if since := other.DelayedSince; !since.IsZero() && (r.DelayedSince.IsZero() || since.Before(r.DelayedSince)) {
		r.DelayedSince = since
	}
}

func (r *ReceiverHealth) contact() *Contact { return &r.Contact }

// JoinByID returns what several nodes, or several groups, know together of each provider or
// receiver.
func JoinByID[T any, P interface {
	*T
	add(*T)
	contact() *Contact
}](parts []map[string]T) map[string]T {
	all := make(map[string]T)
	contacts := make(map[string][]Contact)
	for _, part := range parts {
		for id, one := range part {
			sum := all[id]
			P(&sum).add(&one)
			all[id] = sum
			contacts[id] = append(contacts[id], *P(&one).contact())
		}
	}
	for id, sum := range all {
		*P(&sum).contact() = MergeContacts(contacts[id])
		all[id] = sum
	}
	return all
}
