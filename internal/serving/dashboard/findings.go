package dashboard

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/wire"
)

// finding is something that needs a person, as pages show it.
type finding struct {
	Look  rating.Rating // Bad: callers are affected now; Warning: they will be, or only a part of the work is
	Title string
	Path  string // the page that shows what the finding is about; empty: the visitor may see none
	Cause string
	Since wire.Time // zero: not known, or Cause says it
	// Advice is what to do outside the dashboard, if no button resolves the finding.
	Advice string
	// Buttons are those that the visitor may use. The one that resolves the finding comes first.
	Buttons []button
}

// button leads to a page, or sends a form without fields.
type button struct {
	Name, Path string
	Post       bool
	Main       bool // it resolves the finding
}

// evidence is a finding of the API with what else is known about its subject.
type evidence struct {
	wire.Finding
	status wire.Status
	// The visitor's rights.
	operates, manages, links, writes bool
}

// wordings has a row for each check of package health. It phrases the check's findings, and chooses their buttons.
var wordings = map[string]func(evidence) finding{
	"held":          heldFinding,
	"resource_held": heldResourceFinding,
	"misconfigured": misconfiguredFinding,
	"client_secret": clientSecretFinding,
	"paused":        pausedFinding,
	"provider":      providerFinding,
	"calls":         callsFinding,
	"revocations":   revocationsFinding,
	"incident":      incidentFinding,
	"refreshes":     refreshesFinding, // See [visit.failingRefreshes].
	"slow_provider": slowProviderFinding,
	"late":          lateFinding,
	"needs_reauth":  reauthFinding,
	"credentials":   expiringFinding,
	"unusable":      unusableFinding,
	"webhooks":      webhookFinding,
	"ending":        retiringFinding,
	"entry":         entryFinding,
	"adoption":      handoverFinding("An adoption of %s accounts is not finished"),
	"hand_back":     handoverFinding("A hand-back of %s accounts is not finished"),

	// Commands resolve these, or work on a node's machine.
	"quiet":       clusterFinding(rating.Bad, "This restored cluster refreshes no tokens", showNodes),
	"quorum":      clusterFinding(rating.Bad, "The cluster has lost its quorum", showNodes),
	"node":        clusterFinding(rating.Bad, "The cluster cannot reach all of its nodes", showNodes),
	"unfit":       clusterFinding(rating.Bad, "A node is unfit", showNodes),
	"drained":     clusterFinding(rating.Warning, "A node is drained", showNodes),
	"zone":        clusterFinding(rating.Warning, "The cluster would not survive the loss of a zone", showNodes),
	"settings":    clusterFinding(rating.Warning, "The nodes differ in a setting", showNodes),
	"damage":      clusterFinding(rating.Bad, "A node has lost writes", showNodes),
	"version":     clusterFinding(rating.Bad, "A node runs an earlier version", showNodes),
	"disk":        clusterFinding(rating.Warning, "A disk is nearly full", showNodes),
	"certificate": clusterFinding(rating.Warning, "A certificate must be replaced", showNodes),
	"kek":         clusterFinding(rating.Warning, "A node would not survive a restart", showNodes),
	"backup":      clusterFinding(rating.Warning, "Backups fail", button{Name: "Show the backups", Path: "/ui/cluster#backups"}),
	"rotation":    clusterFinding(rating.Warning, "Sealing keys are not replaced", button{Name: "Show the sealing keys", Path: "/ui/cluster/keys"}),

	"audit_log_packed": clusterFinding(rating.Warning, "The audit log is not unpacked yet", showNodes),
	"audit_log_size":   clusterFinding(rating.Warning, "The audit log outgrows a disk", showNodes),
	"erasure":          clusterFinding(rating.Warning, "Erased data stays in files", showNodes),
	"outgoing_proxy":   clusterFinding(rating.Bad, "The outgoing proxy fails", showNodes),
}

var showNodes = button{Name: "Show the nodes", Path: "/ui/cluster#nodes"}

// findings phrases some findings of a status for the visitor.
func (v *visit) findings(st wire.Status, found []wire.Finding) []finding {
	all := make([]finding, len(found))
	for i, f := range found {
		all[i] = describeFinding(evidence{Finding: f, status: st, operates: v.operates(), manages: v.can(wire.PermAdmin), links: v.can(wire.PermLinksCreate), writes: v.can(wire.PermAccountsWrite)})
	}
	return all
}

func describeFinding(e evidence) finding {
	if wording, ok := wordings[e.Check]; ok {
		return wording(e)
	}
	return finding{Look: rating.Bad, Title: sentence(e.Text), Advice: e.Do} // from a node of a later version
}

// sentence makes a sentence of a finding's text. The text must not begin with an id, whose case matters.
func sentence(text string) string {
	if text == "" || strings.HasPrefix(text, "grantd") {
		return text + "."
	}
	return strings.ToUpper(text[:1]) + text[1:] + "."
}

// code returns a reason in brackets for the end of a sentence, or nothing if there is none.
func (e evidence) code() string {
	if e.Reason == "" {
		return ""
	}
	return " (" + e.Reason + ")"
}

func (e evidence) integrationPath() string {
	return "/ui/integrations/" + url.PathEscape(e.Integration)
}

// selection returns the query that selects the finding's accounts in one state.
func (e evidence) selection(state string) string {
	q := url.Values{"state": {state}}
	if e.Integration != "" {
		q.Set("integration", e.Integration)
	}
	return "?" + q.Encode()
}

// accounts returns the numbers of the finding's integration, or of all integrations if it names none.
func (e evidence) accounts() wire.IntegrationStatus {
	if e.Integration == "" {
		return sumOf(e.status)
	}
	return accountsOf(e.status, e.Integration)
}

// sumOf adds up the accounts of all integrations.
func sumOf(st wire.Status) (sum wire.IntegrationStatus) {
	for _, in := range st.Integrations {
		sum.Active, sum.NeedsReauth, sum.Expiring = sum.Active+in.Active, sum.NeedsReauth+in.NeedsReauth, sum.Expiring+in.Expiring
		sum.Resting += in.Resting
		sum.Unusable += in.Unusable
	}
	return sum
}

// affected says how many accounts a finding about a whole integration concerns.
func (e evidence) affected() string {
	return " This concerns " + plural(e.accounts().Active, "account") + "."
}

// integrationFinding gives a finding about an integration its buttons. The fixes are for operators.
func (e evidence) integrationFinding(f finding, fixes ...button) finding {
	f.Path = e.integrationPath()
	if e.operates {
		for _, fix := range fixes {
			fix.Path = f.Path + fix.Path
			f.Buttons = append(f.Buttons, fix)
		}
	}
	f.Buttons = append(f.Buttons, button{Name: "Show details", Path: f.Path})
	return f
}

func heldFinding(e evidence) finding {
	return e.integrationFinding(finding{
		Look: rating.Bad, Title: "The refreshes of " + e.Integration + " are held", Since: e.Since,
		Cause: "The provider refused one refresh token after the other. A copy of grantd's data or another program may have used them, or the provider has revoked the grants." + e.affected(),
	}, button{Name: "Release…", Path: "/release", Main: true})
}

func heldResourceFinding(e evidence) finding {
	return e.integrationFinding(finding{Look: rating.Bad, Title: "A resource of " + e.Integration + " is held", Cause: sentence(e.Text), Advice: e.Do})
}

func clientSecretFinding(e evidence) finding {
	return e.integrationFinding(finding{Look: rating.Warning, Title: "The client secret of " + e.Integration + " must be replaced", Cause: sentence(e.Text)},
		button{Name: "Replace the secret", Path: "/edit#secret", Main: true})
}

func misconfiguredFinding(e evidence) finding {
	if e.Condition == wire.MisconfiguredIssuer {
		return e.integrationFinding(finding{Look: rating.Bad, Title: e.Integration + " lacks its issuer's metadata", Since: e.Since, Cause: issuerFault(e.Reason) + e.affected()},
			button{Name: "Ask the issuer again", Path: "/issuer", Post: true, Main: true}, button{Name: "Correct the settings", Path: "/edit"})
	}
	if e.Condition == wire.MisconfiguredClient {
		return e.integrationFinding(finding{
			Look: rating.Bad, Title: e.Integration + " gets no tokens", Since: e.Since, Cause: "The provider refuses the client id or the client secret" + e.code() + "." + e.affected(),
		}, button{Name: "Replace the secret", Path: "/edit#secret", Main: true})
	}
	return e.integrationFinding(finding{
		Look: rating.Bad, Title: e.Integration + " does not work", Since: e.Since, Cause: "Its present settings are refused" + e.code() + "." + e.affected(),
	}, button{Name: "Correct the settings", Path: "/edit", Main: true})
}

func pausedFinding(e evidence) finding {
	return e.integrationFinding(finding{
		Look: rating.Warning, Title: e.Integration + " is paused", Since: e.Since, Cause: "An operator has paused it" + e.code() + ", so it gets no new tokens." + e.affected(),
	}, button{Name: "Resume", Path: "/resume", Post: true, Main: true})
}

func slowProviderFinding(e evidence) finding {
	return e.integrationFinding(finding{Look: rating.Warning, Title: "The refreshes of " + e.Integration + " wait for the provider", Cause: sentence(e.Text) + " " + sentence(e.Do)})
}

func lateFinding(e evidence) finding {
	if e.Integration == "" {
		return clusterFinding(rating.Bad, "Refreshes are late", showNodes)(e)
	}
	return e.integrationFinding(finding{Look: rating.Bad, Title: "The refreshes of " + e.Integration + " are late", Cause: sentence(e.Text) + " " + sentence(e.Do)})
}

// partialOutageTitle returns the title of a finding about a provider that fails only for some accounts, or "" for
// one that fails for all.
func partialOutageTitle(f wire.Finding) string {
	switch f.Condition {
	case "host":
		return "A host fails for some accounts of " + f.Integration
	case "tenant":
		return "Requests fail for one tenant of " + f.Integration
	}
	return ""
}

func providerFinding(e evidence) finding {
	if e.Condition == "hop" {
		return e.integrationFinding(finding{Look: rating.Bad, Title: "grantd does not reach the provider of " + e.Integration, Cause: sentence(e.Text), Advice: e.Do})
	}
	if title := partialOutageTitle(e.Finding); title != "" {
		return e.integrationFinding(finding{Look: rating.Warning, Title: title, Cause: sentence(e.Text) + " grantd tries again by itself."})
	}
	return e.integrationFinding(finding{
		Look: rating.Bad, Title: "The provider of " + e.Integration + " fails", Since: e.Since,
		Cause: "Requests to it do not succeed" + e.code() + ". grantd tries again by itself." + e.affected(),
	})
}

func callsFinding(e evidence) finding {
	return e.integrationFinding(finding{Look: rating.Bad, Title: "The API calls of " + e.Integration + " fail", Cause: sentence(e.Text), Advice: e.Do})
}

// incidentSelection returns the query that selects the accounts that were refused since an incident began.
func incidentSelection(id string) string {
	return "?" + url.Values{"state": {wire.StateNeedsReauth}, "incident": {id}}.Encode()
}

func incidentFinding(e evidence) finding {
	selection := incidentSelection(e.Incident)
	f := finding{Look: rating.Bad, Title: "The provider of " + e.Integration + " has refused credentials", Path: "/ui/accounts" + selection, Cause: sentence(e.Text) + " " + sentence(model.NoNeedToReconnect)}
	if e.Condition == "recovered" {
		f.Look, f.Title = rating.Warning, "A refused account of "+e.Integration+" works again"
	} else if e.writes {
		f.Buttons = []button{{Name: "Retry…", Path: "/ui/bulk/retry" + selection, Main: true}}
	}
	f.Buttons = append(f.Buttons, button{Name: "Show the accounts", Path: f.Path})
	return f
}

func retiringFinding(e evidence) finding {
	return e.integrationFinding(finding{Look: rating.Warning, Title: "The provider retires what " + e.Integration + " uses", Cause: e.Text + ".", Advice: e.Do})
}

func entryFinding(e evidence) finding {
	return e.integrationFinding(finding{Look: rating.Warning, Title: "The provider of " + e.Integration + " differs from its entry", Cause: e.Text + ".", Advice: e.Do})
}

// linkFinding gives a finding that connect links resolve its buttons. It concerns n accounts in one state.
func (e evidence) linkFinding(f finding, state string, n int) finding {
	f.Path = "/ui/accounts" + e.selection(state)
	if len(about(e.status, e.Integration, "paused")) > 0 {
		f.Cause += " No link can be made until the integration is resumed."
	} else if e.Condition == "incident" {
		f.Cause += " For the accounts in an incident " + model.NoNeedToReconnect + "."
	} else if e.links {
		f.Buttons = append(f.Buttons, button{Name: "Make " + plural(n, "link"), Path: "/ui/bulk/links" + e.selection(state), Main: true})
	}
	f.Buttons = append(f.Buttons, button{Name: "Show the accounts", Path: f.Path})
	return f
}

// accountsLabel is "accounts", after the integration's id if the finding names one.
func (e evidence) accountsLabel() string { return strings.TrimSpace(e.Integration + " accounts") }

func reauthFinding(e evidence) finding {
	n := e.accounts()
	all, verb := n.Active+n.NeedsReauth, "need"
	if n.NeedsReauth == 1 {
		verb = "needs"
	}
	f := finding{
		Look: rating.Bad, Since: e.Since,
		Title: fmt.Sprintf("%s of %s %s %s reauth (%s)", number(n.NeedsReauth), number(all), e.accountsLabel(), verb, share(n.NeedsReauth, all)),
	}
	switch e.Reason {
	case "":
		f.Cause = "Their credentials no longer work. Each account's page says why."
	case "invalid_grant":
		f.Cause = "The provider refuses their refresh tokens" + e.code() + ". It may have revoked the grants, or another program may have used the tokens."
	default:
		f.Cause = "Their credentials no longer work" + e.code() + "."
	}
	return e.linkFinding(f, wire.StateNeedsReauth, n.NeedsReauth)
}

// unusableFinding offers no links for failing calls, which a new consent often does not resolve.
func unusableFinding(e evidence) finding {
	f := finding{Look: rating.Warning, Title: "Callers cannot use some " + e.accountsLabel(), Cause: sentence(e.Text)}
	if e.Condition == "" || e.Condition == wire.UnusableCallsFailing {
		f.Path = "/ui/accounts" + e.selection(stateUnusable)
		f.Buttons = []button{{Name: "Show the accounts", Path: f.Path}}
		return f
	}
	return e.linkFinding(f, stateUnusable, e.accounts().Unusable)
}

func expiringFinding(e evidence) finding {
	n := e.accounts().Expiring
	title := fmt.Sprintf("The credentials of %s %s expire within 14 days", number(n), e.accountsLabel())
	if n == 1 {
		title = fmt.Sprintf("The credential of 1 %s expires within 14 days", strings.TrimSuffix(e.accountsLabel(), "s"))
	}
	return e.linkFinding(finding{Look: rating.Warning, Title: title, Cause: "grantd cannot renew such a credential, so the customer has to connect again."}, "expiring", n)
}

// withExpiring returns the findings of a status with one for each integration that has credentials which expire
// soon. The API reports those only from a certain share on, because its findings raise alerts.
func withExpiring(st wire.Status) []wire.Finding {
	all := slices.DeleteFunc(slices.Clone(st.Findings), func(f wire.Finding) bool { return f.Check == "credentials" })
	for _, in := range st.Integrations {
		if in.Expiring > 0 {
			all = append(all, wire.Finding{Check: "credentials", Integration: in.ID})
		}
	}
	return all
}

func handoverFinding(title string) func(evidence) finding {
	return func(e evidence) finding {
		path := "/ui/accounts" + e.selection(stateObserved)
		return finding{
			Look: rating.Bad, Title: fmt.Sprintf(title, e.Integration), Path: path, Cause: sentence(e.Text), Advice: e.Do,
			Buttons: []button{{Name: "Show the accounts", Path: path}},
		}
	}
}

// webhookFinding gives details and buttons only to those who may change webhooks.
func webhookFinding(e evidence) finding {
	i := slices.IndexFunc(e.status.Webhooks, func(w wire.WebhookStatus) bool { return w.ID == e.Webhook && w.Tenant == e.Tenant })
	if e.Webhook == "" || !e.manages {
		f := finding{Look: rating.Warning, Title: "Webhook deliveries do not arrive", Cause: sentence(e.Text)}
		if e.manages {
			f.Path, f.Buttons = "/ui/webhooks", []button{{Name: "Show the webhooks", Path: "/ui/webhooks"}}
		}
		return f
	}
	var now wire.WebhookStatus
	if i >= 0 {
		now = e.status.Webhooks[i]
	}
	name := "Webhook " + e.Webhook
	if e.Tenant != wire.All {
		name += " of " + e.Tenant
	}
	f := finding{Look: rating.Warning, Path: hookPath(e.Tenant, e.Webhook), Since: e.Since}
	test, send := button{Name: "Send a test", Path: f.Path + "/test", Post: true}, button{Name: "Send all now", Path: f.Path + "/send", Post: true, Main: true}
	f.Buttons = []button{send, test}
	switch e.Condition {
	case "disabled":
		f.Title, f.Cause = name+" is disabled", "grantd disabled it: "+e.Reason+"."
		f.Buttons = []button{{Name: "Correct the address", Path: f.Path + "/edit", Main: true}, {Name: "Delete…", Path: f.Path + "/delete", Post: true}}
	case "failing":
		f.Title = name + " has failed for " + strings.TrimSuffix(relative(min(time.Until(e.Since.Time), -time.Minute)), " ago")
		f.Cause = "Its receiver does not accept deliveries" + e.code() + ". " + deliveriesWait(now.Pending) + "."
	case "parked":
		f.Title, f.Cause = name+" has parked deliveries", "grantd has given up on "+number(now.Parked)+" of them, and sends them again only when you say so."
	default:
		f.Title, f.Cause = name+" is behind", "Deliveries have failed, and their next attempt may be hours away. "+deliveriesWait(now.Pending)+"."
	}
	return f
}

func deliveriesWait(n int) string {
	if n == 1 {
		return "1 delivery waits"
	}
	return number(n) + " deliveries wait"
}

func clusterFinding(look rating.Rating, title string, show button) func(evidence) finding {
	return func(e evidence) finding {
		f := finding{Look: look, Title: title, Cause: sentence(e.Text), Advice: e.Do}
		if e.operates {
			f.Path, f.Buttons = show.Path, []button{show}
		}
		return f
	}
}

// findingList is what the template "findings" renders.
type findingList struct {
	Findings []finding
	Token    string
}

// Findings prepares findings for their template, whose forms need the session's token.
func (f frame) Findings(all []finding) findingList { return findingList{all, f.Token} }

// urgentFirst puts the findings that affect callers now before the others, and otherwise keeps their order.
func urgentFirst(all []finding) {
	slices.SortStableFunc(all, func(a, b finding) int { return rating.Compare(b.Look, a.Look) })
}
