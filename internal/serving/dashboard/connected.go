package dashboard

import (
	"cmp"
	"maps"
	"net/url"
	"regexp"
	"slices"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

// connectedBody is the content of the page on which a person arrives after connecting an account.
type connectedBody struct {
	Name     string // tenant/id
	Status   status
	Whose    whose
	Exists   bool
	Active   bool
	Waits    bool   // somebody may still finish connecting it
	Path     string // of this page
	Retry    string // the form that connects the account again
	TokenURL string
	// MayRead says whether the person may get the token, and MayAdminister whether they may make keys and webhooks.
	MayRead, MayAdminister bool
	// Token has the parts of the credential, if the person has just asked for it.
	Token   []tokenPart
	Expires wire.Time
}

type tokenPart struct{ Label, Value string }

// connected answers GET /ui/connected.
func (v *visit) connected() error { return v.showConnected(connectedBody{}) }

// reasonCode matches the reasons with which a link finishes. Other text in the address is not shown.
var reasonCode = regexp.MustCompile(`^[\w.-]{1,64}$`)

// showConnected says whether the account in the address is connected. The stored account decides
// that, because anybody can write the status in the address.
func (v *visit) showConnected(b connectedBody) error {
	ctx, api := v.r.Context(), v.api()
	b.Name = clean.Account(v.value("account"))
	a, err := api.Account(ctx, b.Name)
	if err != nil && client.CodeOf(err) != wire.CodeNotFound {
		return err
	}
	b.Exists, b.Active, b.Path, b.MayRead = err == nil, a.State == wire.StateActive, connectedPath(b.Name), v.can(wire.PermTokensRead)
	b.Whose = whoseAccount(a)
	b.MayAdminister = v.can(wire.PermAdmin)
	b.TokenURL = v.d.Address(v.r) + "/v1/accounts/" + url.PathEscape(a.Tenant) + "/" + url.PathEscape(a.ID) + "/token"
	outcome, reason := v.value("status"), v.value("reason")
	if outcome == outcomeEntered {
		b.Path += "&status=" + outcome
	}
	if id := v.value("device"); id != "" && !b.Active {
		device, err := api.Device(ctx, id)
		if err != nil {
			return err
		}
		outcome, reason = device.Status, device.Reason
		b.Path += "&device=" + url.QueryEscape(id)
	}
	attempt := wire.EventData{Account: b.Name, Integration: cmp.Or(v.value("integration"), a.Integration), User: a.User}
	if reasonCode.MatchString(reason) {
		attempt.Reason = reason
	}
	b.Status = connectedStatus(a, outcome)
	if b.Active {
		if in, err := api.Integration(ctx, a.Integration); err == nil && in.State == wire.IntegrationMisconfigured {
			b.Status = v.integrationStatus(ways["consent"], in, wire.Status{})
		} else if own := (accountFacts{Account: a, integration: in}).status(); own.Look != rating.Unknown {
			b.Status = b.Status.noBetterThan(own)
		}
	} else if a.State != wire.StateNeedsReauth {
		if attempt = v.recorded(attempt, outcome != ""); attempt.Reason != "" {
			b.Status = v.failureStatus("The account is not connected", attempt)
		}
	}
	b.Retry, b.Waits = retryPath(attempt), !b.Active && (outcome == "" || b.Status.Look == rating.Warning)
	if id := v.value("integration"); id != "" {
		b.Path += "&integration=" + url.QueryEscape(id)
	}
	v.subtitle = b.Name
	return v.show("connected", "Connect an account", b)
}

// recorded returns the account's last failed attempt as the events have it, or else the given one. If the outcome
// is known, only an event with the same reason counts. Otherwise only one with the integration's present settings does.
func (v *visit) recorded(attempt wire.EventData, outcomeKnown bool) wire.EventData {
	var last wire.Event
	for _, e := range v.lastFailures(attempt.Account).byIntegration {
		if e.Timestamp.After(last.Timestamp.Time) {
			last = e
		}
	}
	if last.Type == "" || outcomeKnown && last.Data.Reason != attempt.Reason {
		return attempt
	}
	if !outcomeKnown {
		if in, err := v.api().Integration(v.r.Context(), last.Data.Integration); err != nil || last.Timestamp.Before(in.UpdatedAt.Time) {
			return attempt
		}
	}
	return last.Data
}

// outcomeEntered is the status in the address after a person has entered credentials in the dashboard.
const outcomeEntered = "entered"

// connectedStatus says how an attempt to connect has finished. outcome is the status of its link or device code.
func connectedStatus(a wire.Account, outcome string) status {
	switch {
	case a.State == wire.StateActive && outcome == outcomeEntered && a.LastRefreshAt.IsZero():
		return status{Title: "The account is stored", Text: "It is not known yet whether the provider accepts its credentials."}
	case a.State == wire.StateActive:
		return status{Look: rating.Good, Title: "The account is connected", Text: "Your application can now ask grantd for its token."}
	case a.Incident != "":
		return status{Look: rating.Warning, Title: "The provider refuses the account", Text: inIncidentMessage}
	case a.State == wire.StateNeedsReauth:
		return status{Look: rating.Bad, Title: "The provider refuses the account", Text: causeOf(a.Reason)}
	case outcome == wire.DeviceDenied:
		return status{Look: rating.Bad, Title: "The account is not connected", Text: "The consent was declined at the provider."}
	case outcome == wire.DeviceFailed || outcome == wire.DeviceExpired:
		return status{Look: rating.Bad, Title: "The account is not connected", Text: "The attempt has " + outcome + "."}
	}
	return status{Look: rating.Warning, Title: "The account is not connected yet", Text: "Nobody has finished connecting it. If the provider showed an error of its own, check the client id and the callback URL that is registered there."}
}

// showToken answers POST /ui/connected. The token is only on the page that answers, and the audit log
// records that the person has taken it.
func (v *visit) showToken() error {
	t, err := v.api().Token(v.r.Context(), clean.Account(v.value("account")), 0)
	if err != nil {
		v.code, v.wrong = explain(err)
		return v.connected()
	}
	parts := []tokenPart{{"Access token", t.AccessToken.Reveal()}, {"API key", t.APIKey.Reveal()}, {"User name", t.Username}, {"Password", t.Password.Reveal()}}
	for _, name := range slices.Sorted(maps.Keys(t.Values)) {
		parts = append(parts, tokenPart{codeLabel(name), t.Values[name].Reveal()})
	}
	return v.showConnected(connectedBody{Token: slices.DeleteFunc(parts, func(p tokenPart) bool { return p.Value == "" }), Expires: t.ExpiresAt})
}
