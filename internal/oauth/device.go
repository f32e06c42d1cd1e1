package oauth

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
)

const grantDeviceCode = "urn:ietf:params:oauth:grant-type:device_code"

// Bounds of a device authorization.
const (
	defaultInterval = 5 * time.Second // RFC 8628 section 3.2
	maxInterval     = 5 * time.Minute
	maxDeviceLife   = 24 * time.Hour
)

// DeviceAuthorize begins a device authorization (RFC 8628 section 3.1). The error
// is always a *[model.Failure].
func (c *Client) DeviceAuthorize(ctx context.Context, reg Registration, scopes []string) (model.DeviceAuthorization, error) {
	find := c.complete
	if reg.Provider.DeviceAuthorizationURL == "" {
		find = c.fillFromMetadata // the catalogue seldom names it, and metadata do
	}
	if failure := find(ctx, &reg); failure != nil {
		return model.DeviceAuthorization{}, failure
	}
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	p := params{}
	p.set("client_id", reg.ClientID) // however the client proves itself: some servers look here only
	p.setScopes(reg.Provider, AuthorizationRequest{Scopes: scopes}.scopes(reg.Provider))
	answer, failure := c.sendSigned(ctx, call{
		endpoint: "device_authorization_url", url: reg.Provider.DeviceAuthorizationURL, reg: reg, params: p, resources: reg.Provider.Resources,
	}, c.send)
	if failure != nil {
		return model.DeviceAuthorization{}, failure
	}
	m := parse(answer.header, answer.body)
	if failure = classify(answer, m, reg.Provider, time.Now()); failure != nil {
		hideSecrets(failure, reg.ClientSecret)
		return model.DeviceAuthorization{}, failure
	}
	code, _ := m.fields.token("", "device_code")
	d := model.DeviceAuthorization{
		DeviceCode: model.NewSecret(code), UserCode: m.fields.shortText("user_code"),
		// Google has kept the name of an early draft.
		VerificationURI: cmp.Or(m.fields.shortText("verification_uri"), m.fields.shortText("verification_url")), VerificationURIComplete: m.fields.shortText("verification_uri_complete"),
		ExpiresIn: min(m.fields.lifetime("expires_in"), maxDeviceLife), Interval: min(m.fields.lifetime("interval"), maxInterval),
	}
	if d.Interval == 0 {
		d.Interval = defaultInterval
	}
	plain := strings.HasPrefix(reg.Provider.DeviceAuthorizationURL, "http://")
	if code == "" || d.UserCode == "" || d.ExpiresIn == 0 || strings.ContainsFunc(d.UserCode, notVSCHAR) ||
		!isEndpoint(d.VerificationURI, plain) || d.VerificationURIComplete != "" && !isEndpoint(d.VerificationURIComplete, plain) {
		return model.DeviceAuthorization{}, &model.Failure{Class: model.Unrecognised, Code: "no_device_code", Status: answer.status, Sent: true, Detail: answer.describe(m)}
	}
	return d, nil
}

// DevicePoll asks whether the person has decided (RFC 8628 section 3.4). The grant that it
// returns is as complete as that of [Client.Exchange]. The error is always a
// *[model.Failure]. It has one of the codes of package model if the person has
// not decided or has declined.
func (c *Client) DevicePoll(ctx context.Context, reg Registration, deviceCode model.Secret) (model.Grant, error) {
	if failure := c.complete(ctx, &reg); failure != nil {
		return model.Grant{}, failure
	}
	p := newParams(grantDeviceCode)
	p.add(reg.Provider.TokenParams)
	p.set("client_id", reg.ClientID)
	p.set("device_code", deviceCode.Reveal())
	g, err := c.token(ctx, reg, tokenRequest{params: p, identify: true, secrets: [2]model.Secret{deviceCode}})
	if err != nil {
		return model.Grant{}, classifyDeviceError(err)
	}
	return c.completeGrant(ctx, reg, g)
}

// classifyDeviceError gives the codes of RFC 8628 their classes, which they have only there.
func classifyDeviceError(err error) error {
	f, ok := errors.AsType[*model.Failure](err)
	if !ok {
		return err
	}
	switch f.Code {
	case model.DevicePending, model.DeviceSlowDown:
		f.Class = model.Transient
	case "authorization_declined": // Microsoft's error code for it
		f.Class, f.Code = model.Terminal, model.DeviceDenied
	case model.DeviceDenied, model.DeviceExpired:
		f.Class = model.Terminal
	default:
		if isFinalRefusal(f) {
			f.Class = model.Terminal
		}
	}
	return f
}

// errorCodeForm matches what looks like an OAuth error code, unlike a gateway's "Forbidden".
var errorCodeForm = regexp.MustCompile(`^[A-Za-z0-9]+(_[A-Za-z0-9]+)+$`)

// isFinalRefusal reports whether the server has answered a poll with an error code that has no class. Polling must
// stop then (RFC 8628 section 3.5).
func isFinalRefusal(f *model.Failure) bool {
	isJudged := slices.Contains([]int{http.StatusOK, http.StatusBadRequest, http.StatusUnauthorized, http.StatusForbidden}, f.Status)
	isUnread := slices.Contains([]string{codeLost, model.CodeProxy, model.CodeAnswerTooLong}, f.Code)
	isServersCode := errorCodeForm.MatchString(f.Code) && !isUnread && !strings.HasSuffix(f.Code, "_answer") // See [fallbackErrorCode].
	mayPass := f.Code == "server_error" || strings.Contains(strings.ToLower(f.Code), "pending")
	return f.Class == model.Unrecognised && isJudged && isServersCode && !mayPass
}
