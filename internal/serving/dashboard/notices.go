package dashboard

import "net/http"

// notices say what was done, on the page after a change.
var notices = map[string]string{
	"renamed":                "The name is saved.",
	"refreshed":              "The account has a new token.",
	"described":              "grantd has asked the provider whose this account is.",
	"integration-saved":      "The integration is saved.",
	"integration-deleted":    "The integration is deleted.",
	"resumed":                "The pause has ended. grantd refreshes the integration's accounts again.",
	"released":               "The refreshes are released.",
	"webhook-saved":          "The webhook is saved. Send a test to see whether it works.",
	"webhook-saved-disabled": "The webhook is saved. It is still disabled.",
	"secret":                 "The new secret is in use.",
	"branding":               "Customers see the new look from now on.",
	"replayed":               "The deliveries are on their way again.",
	"more":                   "The first deliveries are on their way again. Some are left: send them when these have arrived.",
	"nothing":                "There was nothing to send again.",
	"enabled":                "The webhook is enabled. Send a test to see whether it works.",
	"disabled":               "The webhook is disabled. It gets nothing.",
	"webhook":                "The webhook is deleted.",
	"key":                    "The key is deleted. It stops working at once.",
}

// The address of the page after a change names its notice, and a cookie lets the page show it once. So a reload, Back
// or a bookmark does not repeat what may no longer be true.
const (
	noticeCookie   = "grantd-notice"
	noticeLifetime = 60 // seconds
)

// back redirects to a page after a change. done names a text of [notices], or is empty.
func (v *visit) back(path, done string) error {
	if done != "" {
		path += "?done=" + done
		v.d.formScope(v.r).set(v.w, noticeCookie, done, noticeLifetime, http.SameSiteStrictMode)
	}
	v.d.redirect(v.w, path)
	return nil
}

// takeNotice returns the notice that the address names, unless the browser has shown it before.
func (v *visit) takeNotice() (text string) {
	done := v.value("done")
	for _, scope := range v.d.sessionScopes() {
		if c, err := v.r.Cookie(scope.name(noticeCookie)); err == nil && c.Value == done {
			scope.set(v.w, noticeCookie, "", -1, http.SameSiteStrictMode)
			text = notices[done]
		}
	}
	return text
}
