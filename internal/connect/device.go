package connect

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/connect/records"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog/hosts"
)

// A device authorization (RFC 8628) is for people who cannot follow a link to the provider.
// They enter a code at an address of the provider, on any device. Device authorizations are
// stored among the links, with the same bounds. The leading node asks the provider about
// them, see [Connect.Poll].

const (
	// MaxDevices and MaxTenantDevices are how many device authorizations can wait at once,
	// in all and for one tenant. Each one costs a request to the provider every few
	// seconds.
	MaxDevices       = 1000
	MaxTenantDevices = 100

	// devicePrefix begins the names of device authorizations. The names of links are
	// hashes, which have no dot.
	devicePrefix = "device."
	// keepDevice is how long the result of a finished device authorization is kept.
	keepDevice = 15 * time.Minute
)

// device is the part of a record that only device authorizations have.
type device struct {
	Code     model.Sealed  `json:"code"`     // device_code; nil: it has finished
	Number   uint64        `json:"number"`   // in the code's label
	Interval time.Duration `json:"interval"` // between polls; the provider can raise it
	Step     step          `json:"step,omitempty"`
	Reason   string        `json:"reason,omitempty"` // of stepDenied, stepFailed and stepExpired
}

// label returns the label of the sealed device code.
func (d *device) label(tenant, record string) model.Label {
	return model.Label{Tenant: tenant, Account: record, Field: model.FieldDeviceCode, Generation: d.Number}
}

// DeviceStatus is the progress of a device authorization.
type DeviceStatus string

// The statuses.
const (
	DevicePending DeviceStatus = "pending" // the person has not decided
	DeviceSuccess DeviceStatus = "success" // the account is stored
	DeviceDenied  DeviceStatus = "denied"
	DeviceFailed  DeviceStatus = "failed"
	DeviceExpired DeviceStatus = "expired" // the person did not come in time
)

func (d *device) status() DeviceStatus {
	switch d.Step {
	case stepDone:
		return DeviceSuccess
	case stepDenied:
		return DeviceDenied
	case stepExpired:
		return DeviceExpired
	case stepFailed:
		return DeviceFailed
	default:
		return DevicePending
	}
}

// Device is the present state of a device authorization.
type Device struct {
	ID          string // for [Connect.LookDevice]
	Ref         model.Ref
	Account     model.Ref // Ref, or the duplicate that the authorization has found
	User        string
	Integration string
	ExpiresAt   time.Time
	Interval    time.Duration // between questions to the provider
	Status      DeviceStatus
	Reason      string // why it finished without success
	// The person enters UserCode at VerificationURI. If the provider has
	// VerificationURIComplete, that contains the code already. All three are returned once,
	// and not stored.
	UserCode                model.Secret
	VerificationURI         string
	VerificationURIComplete model.Secret
}

func (r *record) device(id string) Device {
	return Device{
		ID: id, Ref: r.ref(), Account: r.refOr(r.Duplicate), User: r.User, Integration: r.Integration, ExpiresAt: r.ExpiresAt, Interval: r.Device.Interval, Status: r.Device.status(), Reason: r.Device.Reason,
	}
}

// CreateDevice begins a device authorization. It ignores the link's return URL and time to
// live: the provider decides how long the code is valid. Errors are those of
// [Connect.Create]; model.ErrProviderUnavailable if the provider does not answer;
// model.ErrMisconfigured if it refuses the client.
func (c *Connect) CreateDevice(ctx context.Context, n NewLink) (Device, error) {
	if n.ConfirmURL != "" {
		return Device{}, invalid("a device authorization cannot be confirmed, because no browser returns from it; use a link, or an API key without confirm_url")
	}
	if n.ChooseAccount || n.ChooseOrganisation || len(n.AuthorizationParams) > 0 {
		return Device{}, invalid("a device authorization has no page of grantd and no authorization request, so choose_account, choose_organisation and authorization_params need a link")
	}
	in, ok := c.integration(n.Integration)
	if !ok {
		return Device{}, model.ErrNotFound
	}
	if err := in.Pause.Err(); err != nil {
		return Device{}, err
	}
	if in.Entry.DeviceAuthorizationURL == "" && in.Entry.Issuer == "" {
		return Device{}, missingEndpoint("device_authorization_url", in)
	}
	n.ReturnURL, n.TTL = "", 0
	r, err := c.newRecord(ctx, n, in, nil) // Its request has no authorization parameters.
	if err != nil {
		return Device{}, err
	}
	with, err := hosts.WithVariables(&in.Entry, r.Variables)
	if err != nil {
		return Device{}, fmt.Errorf("%w: %w", model.ErrMisconfigured, err)
	}
	if missing := hosts.MissingVariables(with); len(missing) > 0 {
		return Device{}, invalid("variables: the provider's address needs " + strings.Join(missing, ", ") + ", and the person cannot enter them on another device")
	}
	if err := c.checkDeviceRoom(n.Ref.Tenant); err != nil {
		return Device{}, err
	}
	if err := c.checkRoom(r); err != nil {
		return Device{}, err
	}
	c.intake.DisconnectLeaked(ctx, r.ref())
	if err := c.intake.AwaitRevocations(ctx, r.ref(), r.Integration); err != nil {
		return Device{}, err
	}
	reported, err := c.provider.AuthorizeDevice(ctx, r.authorization())
	if err != nil {
		return Device{}, refused(err)
	}
	return c.storeDevice(ctx, r, reported)
}

// storeDevice stores the record, which the leading node then finds and polls for.
func (c *Connect) storeDevice(ctx context.Context, r *record, reported model.DeviceAuthorization) (Device, error) {
	id, now := newSecret(), time.Now().UTC()
	name := devicePrefix + id
	r.ExpiresAt = now.Add(reported.ExpiresIn)
	r.KeepUntil = r.ExpiresAt.Add(keepDevice)
	r.Device = &device{Number: uint64(now.UnixNano()), Interval: reported.Interval}
	err := records.Retry(ctx, func() (err error) {
		r.Device.Code, err = c.sealer.Seal(ctx, r.Device.label(r.Tenant, name), reported.DeviceCode)
		return err
	})
	if err == nil {
		err = records.Retry(ctx, func() error {
			err := c.links.Store(ctx, name, 0, r)
			if _, _, missing := c.load(name); errors.Is(err, model.ErrConflict) && missing == nil {
				return nil // an earlier write succeeded after all: no other record has this id
			}
			return err
		})
	}
	if err != nil {
		return Device{}, err
	}
	d := r.device(id)
	d.UserCode, d.VerificationURI = model.NewSecret(reported.UserCode), reported.VerificationURI
	d.VerificationURIComplete = model.NewSecret(reported.VerificationURIComplete)
	return d, nil
}

// LookDevice returns the state of a device authorization. ErrNoLink: there is none, or no
// longer.
func (c *Connect) LookDevice(id string) (Device, error) {
	if !isSecret(id) {
		return Device{}, ErrNoLink
	}
	r, _, err := c.load(devicePrefix + id)
	if err != nil {
		return Device{}, err
	}
	return r.device(id), nil
}

// authorization returns the request to the provider for a device authorization.
func (r *record) authorization() model.AuthorizationRequest {
	return model.AuthorizationRequest{Tenant: r.Tenant, Integration: r.Integration, Variables: r.Variables, Scopes: r.Scopes, Reconnects: r.Reconnects, HadScopes: r.HadScopes}
}

// checkDeviceRoom refuses a further device authorization if too many wait.
func (c *Connect) checkDeviceRoom(tenant string) error {
	all, own, err := c.count(groupDevices, tenant)
	if err != nil || all < MaxDevices && own < MaxTenantDevices {
		return err
	}
	reason := "too many device authorizations are waiting"
	if own >= MaxTenantDevices {
		reason = fmt.Sprintf("%d device authorizations of this tenant are waiting, the most that are allowed", own)
	}
	return &model.Unavailable{Err: model.ErrOverloaded, RetryAfter: time.Minute, Reason: reason}
}

// refused converts the provider's refusal into an error for the caller.
func refused(err error) error {
	f, ok := errors.AsType[*model.Failure](err)
	switch {
	case !ok:
		return err
	case f.Class == model.Transient || f.Class == model.Ambiguous:
		return &model.Unavailable{Err: model.ErrProviderUnavailable, Reason: f.Code, RetryAfter: f.RetryAfter}
	case f.Class == model.Misconfigured && f.Sent:
		return &model.Unavailable{Err: model.ErrMisconfigured, Reason: f.Code}
	}
	return invalid("the provider refused to begin a device authorization: " + f.Code + ": " + f.Detail)
}
