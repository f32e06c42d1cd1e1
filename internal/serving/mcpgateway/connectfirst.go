package mcpgateway

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire"
)

const (
	// stateConnecting is the requestState with which a modern client repeats a call after it has shown the
	// link. It needs no protection, because it only makes the call wait.
	stateConnecting = "grantd:connecting"
	// inputConnect names the elicitation among the inputRequests.
	inputConnect = "connect"
	// consentTimeout is how long a repeated call waits for the person. A client repeats the call as soon
	// as the person agrees to open the link, and by default gives up on a request after a minute.
	consentTimeout = 45 * time.Second
	// consentCheckInterval is how often such a call reads the account.
	consentCheckInterval = 500 * time.Millisecond
)

// title names a connection for the model and for the person.
func (c *connection) title() string {
	title := c.integration.ID
	if provider := connect.ProviderName(c.integration); provider != "" {
		title += " (" + provider + ")"
	}
	if c.hasSiblings && c.account != nil {
		title += ", account " + cmp.Or(c.account.DisplayName, c.ref.ID)
	}
	return title
}

func declaresURLElicitation(capabilities object) bool {
	return capabilities.child("elicitation").child("url") != nil
}

// elicits reports whether the client is sent links by URL elicitation.
func (x *exchange) elicits() bool {
	if x.modern {
		return !x.options.NoElicitation && declaresURLElicitation(x.message.Params.child("_meta").child(metaCapabilities))
	}
	return !x.options.NoElicitation && strings.HasSuffix(x.session, sessionElicits)
}

// whenConnected runs fn if the account of a connection works. Otherwise, and if fn finds that it no
// longer works, the answer asks the person to connect, or to wait for an incident.
func (x *exchange) whenConnected(ctx context.Context, c *connection, fn func(context.Context, *connection) (object, error)) (object, error) {
	repeated := x.message.Params.text("requestState") == stateConnecting
	if repeated {
		if action := x.message.Params.child("inputResponses").child(inputConnect).text("action"); action == "decline" || action == "cancel" {
			x.called.Outcome = wire.OutcomeFailed
			return errorResult("The user chose not to connect "+c.title()+", so the tool was not called.", c.problem()), nil
		}
		x.awaitConsent(ctx, c)
	}
	if c.connected() {
		x.called.setAccount(c) // It may have been connected during the wait.
		result, err := fn(ctx, c)
		if refusal, ok := errors.AsType[*model.NarrowRefusal](err); ok {
			return x.reportNarrowRefusal(ctx, c, refusal), nil
		}
		if !isNotConnected(err) {
			return result, err
		}
		x.reread(ctx, c)
	}
	x.called.Outcome = wire.OutcomeFailed
	if c.incident() != "" {
		return x.reportIncident(ctx, c), nil
	}
	return x.askToConnect(ctx, c, x.elicits() && !repeated)
}

// reread updates the account of a connection. An account that the key no longer reaches counts as
// missing. If the account cannot be read, it stays as it is.
func (x *exchange) reread(ctx context.Context, c *connection) {
	ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
	defer cancel()
	switch now, err := x.connectionAt(ctx, c.address); {
	case errors.Is(err, model.ErrNotFound), err == nil && now.account == nil:
		c.account = nil
	case err == nil && integrationName(now.integration) == integrationName(c.integration):
		c.account, c.integration = now.account, now.integration
	}
}

// awaitConsent returns when the account works, or after consentTimeout.
func (x *exchange) awaitConsent(ctx context.Context, c *connection) {
	ctx, stop := x.untilClosed(ctx)
	defer stop()
	ctx, cancel := context.WithTimeout(ctx, consentTimeout)
	defer cancel()
	missing := c.account == nil
	for !c.connected() && sleep(ctx, consentCheckInterval) {
		x.reread(ctx, c)
	}
	if missing && c.connected() && !c.direct && c.name != c.ownName() {
		x.nameConnections(ctx, []*connection{c}) // The new account claims the name of its integration.
	}
}

// problem returns the problem of a connection that does not work, without a link.
func (c *connection) problem() problem {
	p := problem{Code: wire.CodeNeedsReauth, Integration: c.integration.ID, Incident: c.incident()}
	switch {
	case c.account == nil:
		p.Code = wire.CodeNotFound
	case c.account.State == model.StateDisconnected:
		p.Code = wire.CodeDisconnected
	}
	return p
}

// link returns a link that connects the account of a connection. The error is [ErrNoLink] if an account
// of that name exists and the key does not reach it, because a consent would replace its credential.
func (x *exchange) link(ctx context.Context, c *connection, scopes ...string) (wire.Link, error) {
	ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
	defer cancel()
	switch account, err := x.g.Accounts.Account(ctx, c.ref); {
	case errors.Is(err, model.ErrNotFound):
	case err != nil:
		return wire.Link{}, err
	case !reaches(x.key, c.address, &account):
		return wire.Link{}, ErrNoLink
	}
	return x.caller.Link(ctx, c.ref, c.integration.ID, scopes...)
}

// askToConnect answers a call for a connection that does not work. Every client passes the text of a
// result on to the model, so that is the form unless elicit is set.
func (x *exchange) askToConnect(ctx context.Context, c *connection, elicit bool) (object, error) {
	p, state := c.problem(), c.title()+" is not connected."
	if p.Code == wire.CodeNeedsReauth {
		state = "The connection to " + c.title() + " no longer works (" + string(p.Code) + ")."
	}
	link, err := x.link(ctx, c)
	if err != nil {
		return errorResult(state+" "+x.whoCanConsent(c, err)+" Then repeat this call.", p), nil
	}
	p.Link = &link
	text := fmt.Sprintf("%s Ask the user to open this link, and repeat this call when they have connected:\n%s", state, link.URL.Reveal())
	if !elicit {
		return errorResult(text, p), nil
	}
	elicitation := fields{"mode": "url", "url": link.URL.Reveal(), "message": state + " Open this page to connect it."}
	if x.modern {
		return fields{
			"resultType": resultInputRequired, "requestState": stateConnecting,
			"inputRequests": fields{inputConnect: fields{"method": "elicitation/create", "params": elicitation}},
		}.object(), nil
	}
	elicitation["elicitationId"] = x.elicitationID(c)
	return nil, &rpcError{Code: codeURLElicitation, Message: text, Data: encode(fields{"elicitations": []fields{elicitation}})}
}

// reportIncident answers a call for an account that may come back by itself. It never elicits, because that
// would urge the person to reconnect.
func (x *exchange) reportIncident(ctx context.Context, c *connection) object {
	p := c.problem()
	text := "The connection to " + c.title() + " is refused at the moment (" + string(p.Code) + "). " + model.IncidentAdvice + " Repeat this call later."
	link, err := x.link(ctx, c)
	if err != nil {
		return errorResult(text, p)
	}
	p.Link = &link
	return errorResult(text+" If the user does not want to wait, they can open this link:\n"+link.URL.Reveal(), p)
}

// lacksConsent reports whether an error names scopes for which a link can ask.
func lacksConsent(err error) bool {
	refusal, ok := errors.AsType[*model.NarrowRefusal](err)
	return ok && len(refusal.Scopes) > 0
}

// reportNarrowRefusal answers a call for which an account that works yields no token.
func (x *exchange) reportNarrowRefusal(ctx context.Context, c *connection, r *model.NarrowRefusal) object {
	p := problem{Code: wire.CodeNarrowTokenRefused, Integration: c.integration.ID}
	text := c.title() + " has no token for this call (" + string(p.Code) + "): " + r.Reason + "."
	if !lacksConsent(r) {
		return errorResult(text, p)
	}
	link, err := x.link(ctx, c, r.Scopes...)
	if err != nil {
		return errorResult(text+" "+x.whoCanConsent(c, err), p)
	}
	p.Link = &link
	return errorResult(text+" Ask the user to open this link, and repeat this call when they have consented:\n"+link.URL.Reveal(), p)
}

// elicitationID identifies the elicitation that asks a legacy client to connect an account. The node that
// holds the client's stream of changes derives the same id when it announces the completion.
func (x *exchange) elicitationID(c *connection) string {
	var generation uint64
	if c.account != nil {
		generation = c.account.Credential.Generation
	}
	return hashOf(fmt.Sprint(x.session, "\x00", c.ref, "\x00", generation), 4*hashLength)
}
