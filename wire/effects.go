package wire

import (
	"encoding/json"
	"log/slog"
)

// The actions of a [PlannedChange].
const (
	ChangeDelete = "delete"
	ChangeRetire = "retire"
	ChangeRotate = "rotate"
	ChangeUpdate = "update"
)

// PlannedChange describes a request that has not been sent yet.
//
// It is the body of POST /v1/effects.
type PlannedChange struct {
	// `keys`, `webhooks` or `integrations`.
	Kind string `json:"kind" clean:"word"`
	// The object's id. For the webhook of a tenant, it is `TENANT/ID`.
	ID string `json:"id" clean:"-"`
	// What the request does. `update` is the object's PUT. Only keys can be retired, the admin key can only be
	// rotated, and integrations can only be deleted.
	Action string `json:"action" clean:"word" values:"ChangeDelete.."`
	// The body of the request, for `rotate` and `update`.
	Fields json.RawMessage `json:"fields,omitempty" clean:"-"`
}

// LogValue omits the fields.
func (c PlannedChange) LogValue() slog.Value {
	return slog.StringValue(c.Action + " " + c.Kind + "/" + c.ID)
}

// EffectList says what a change would end or leave, besides its own object.
//
// It is the answer of POST /v1/effects.
type EffectList struct {
	// The effects. The list is empty if the change concerns nothing else.
	Effects []Effect `json:"effects"`
}

// The kinds of an [Effect], besides those of a [TracedObject] and integrations.
const (
	EffectSessions   = "sessions"
	EffectDeliveries = "deliveries"
	EffectInstalls   = "installs"
)

// Effect is a group of objects that a change ends, or that it leaves although they depend on its object.
type Effect struct {
	// `links`, `keys`, `webhooks`, `integrations`, `deliveries`, `installs`, or `sessions`, which includes minted
	// keys. Later versions can add kinds.
	Kind string `json:"kind"`
	// Whether the objects end. Otherwise they stay.
	Ends bool `json:"ends"`
	// How many objects there are. Links, installs and deliveries are counted up to 1000. It is absent for
	// sessions, which grantd does not store.
	Count int `json:"count,omitempty"`
	// True if there may be more objects than `count`, because a node did not answer in time.
	Incomplete bool `json:"incomplete,omitempty"`
	// The ids of up to 100 of the objects.
	IDs []string `json:"ids,omitempty"`
	// A description for people, with what they can do.
	Text string `json:"text"`
}
