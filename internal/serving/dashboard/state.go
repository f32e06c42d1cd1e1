package dashboard

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/internal/operations/display/statustext"
	"github.com/grantd/grantd/internal/util/time/instant"
	"github.com/grantd/grantd/wire"
)

// A page says that something works only if that was seen. What a finding is about says so, too,
// on each page that shows it.

// status says how something is, and what to do.
type status struct {
	Look        rating.Rating // Unknown also stands for what is switched off.
	Mark        string        // the state in a word or two, for lists
	Title, Text string
	// Fix is the page on which an operator can remove the cause; empty: there is none.
	Fix, FixName string
	// AskIssuer is set if asking the issuer again may remove the cause.
	AskIssuer bool
	// Untried is set for an integration that has no accounts, and that the provider has never accepted.
	Untried bool
}

// summarise returns the first of the worst parts, of which there must be one.
func summarise(parts ...status) status {
	return slices.MaxFunc(parts, func(a, b status) int { return rating.Compare(a.Look, b.Look) })
}

// noBetterThan adds a part to a status that keeps its title. A part that is worse gives its look, and adds its text.
func (s status) noBetterThan(part status) status {
	if rating.Compare(part.Look, s.Look) > 0 {
		s.Look = part.Look
		s.Text = strings.TrimSpace(s.Text + " " + part.Text)
	}
	return s
}

// issuerFault says in words why an issuer's metadata could not be used when its integration was saved.
func issuerFault(reason string) string {
	return "When the integration was saved, grantd got no usable metadata (" + reason + "). " +
		"Check the issuer's address, that the issuer runs, and that the setting outgoing.allow lets grantd reach it."
}

// findingPath returns the page that shows what a finding is about.
func findingPath(f wire.Finding) string {
	switch {
	case f.Webhook != "":
		return hookPath(f.Tenant, f.Webhook)
	case f.Check == "webhooks":
		return "/ui/webhooks"
	case f.Check == "needs_reauth":
		q := url.Values{"state": {wire.StateNeedsReauth}}
		if f.Integration != "" {
			q.Set("integration", f.Integration)
		}
		return "/ui/accounts?" + q.Encode()
	case f.Integration != "":
		return "/ui/integrations/" + url.PathEscape(f.Integration)
	}
	return "/ui/cluster"
}

// about returns the findings about an integration; empty: about all accounts.
func about(st wire.Status, integration string, checks ...string) []wire.Finding {
	return slices.DeleteFunc(slices.Clone(st.Findings), func(f wire.Finding) bool {
		return f.Integration != integration || !slices.Contains(checks, f.Check)
	})
}

// ofWebhook says how an endpoint is. How deliveries go is only known if there were some.
func ofWebhook(w wire.Webhook, st wire.Status) status {
	now := deliveryCounts(w, st)
	s := ofReceiver(now)
	switch {
	case !w.Enabled && w.Reason != "":
		s = status{Look: rating.Bad, Title: "Disabled", Text: "grantd disabled it: " + w.Reason + ". Correct the URL and enable it, or delete it."}
	case !w.Enabled:
		s = status{Title: "Disabled", Text: "It gets nothing."}
	case s.Look == rating.Good && w.UpdatedAt.After(instant.Max(now.DeliveredAt.Time, now.TestedAt.Time)):
		s = status{Title: "Enabled", Text: "Nothing was sent since it was changed. Send a test to see whether it works."}
	}
	if now.Pending > 0 {
		s.Title += fmt.Sprintf(", %d waiting", now.Pending)
	}
	if now.Parked > 0 {
		s.Title += fmt.Sprintf(", %d parked", now.Parked)
	}
	return s
}

// ofReceiver says how the messages to an enabled webhook go.
func ofReceiver(now wire.WebhookStatus) status {
	isTestLast := now.TestedAt.After(now.DeliveredAt.Time)
	switch {
	case !now.FailingSince.IsZero():
		return status{Look: rating.Bad, Title: "Failing since " + sinceWhen(now.FailingSince), Text: now.Reason}
	case isTestLast && now.TestFailure != "":
		return status{Look: rating.Bad, Title: "The last test failed", Text: "That was at " + sinceWhen(now.TestedAt) + " (" + now.TestFailure + "), and nothing has arrived since."}
	case now.Parked > 0:
		return status{Look: rating.Warning, Title: "Enabled", Text: "Parked deliveries are sent again only when you say so."}
	case isTestLast:
		return status{Look: rating.Good, Title: "Working", Text: "A test message arrived at " + sinceWhen(now.TestedAt) + "."}
	case !now.DeliveredAt.IsZero():
		return status{Look: rating.Good, Title: "Working", Text: "The last delivery arrived at " + sinceWhen(now.DeliveredAt) + "."}
	}
	return status{Title: "Enabled", Text: "Nothing was sent lately. Send a test to see whether it works."}
}

// sinceWhen names a time of the last hours by the clock, and others with their day.
func sinceWhen(t wire.Time) string {
	if time.Since(t.Time) < 12*time.Hour {
		return t.UTC().Format("15:04 UTC")
	}
	return t.UTC().Format("2 Jan, 15:04 UTC")
}

// ofAll says whether all is well with a cluster and some further parts. Its Title is empty if there are findings.
func ofAll(st wire.Status, parts ...status) status {
	all := summarise(append([]status{completeness(st)}, parts...)...)
	switch {
	case !st.Healthy:
		return status{}
	case all.Look != rating.Good:
		return status{Look: all.Look, Title: "Nothing is found, but not all is known", Text: all.Text}
	}
	return status{Look: rating.Good, Title: "All is well", Text: "grantd has found nothing that needs you."}
}

// completeness is good if every node has reported, and all accounts were counted.
func completeness(st wire.Status) status {
	if unknown := statustext.Unknown(st); unknown != "" {
		return status{Look: rating.Unknown, Text: sentence(unknown)}
	}
	return status{Look: rating.Good}
}
