package products

import (
	"maps"
	"net/url"
	"regexp"
	"strings"
	"time"
)

// keysLack adds to the reasons of a product those that all products with API keys share.
func keysLack(own map[string]string) map[string]string {
	all := map[string]string{
		stepHerd:       "a key is not refreshed",
		stepEndedToken: "a key has no token",
		stepDisconnect: "a key is the customer's, and grantd does not delete it",
	}
	maps.Copy(all, own)
	return all
}

// changingForm makes people change what they enter, until the end of the step.
func (r *run) changingForm(change func(url.Values)) {
	enter := r.product.Enter
	r.T.Cleanup(func() { r.product.Enter = enter })
	r.product.Enter = func(s *site, person string) url.Values {
		form := enter(s, person)
		change(form)
		return form
	}
}

// mistyped returns a step in which the last character of an input is wrong.
func mistyped(input string) step {
	return step{Name: "mistyped " + input, Run: func(r *run) {
		r.changingForm(func(form url.Values) {
			value, wrong := form.Get(input), "0"
			if strings.HasSuffix(value, wrong) {
				wrong = "1"
			}
			form.Set(input, value[:len(value)-1]+wrong)
		})
		a := account{Name: r.unique("tenant") + "/main", Integration: r.integrate(), Person: r.addPerson("ada")}
		r.follow(r.Visitor(), a).Find("(was not accepted)")
	}}
}

// expectCheck requires that cause makes grantd test the account's key, and that the test has a result.
func (r *run) expectCheck(a account, want string, cause func()) {
	r.T.Helper()
	before := r.show(a).LastCheck.At.Time
	r.Await("a new check would have another time", func() bool { return time.Since(before) > time.Millisecond })
	cause()
	r.Await("grantd has tested the key", func() bool { return r.show(a).LastCheck.At.After(before) })
	if got := r.show(a).LastCheck.Result; got != want {
		r.T.Fatalf("the check has the result %s, want %s", got, want)
	}
}

// report tells grantd that the product has refused the account's key.
func (r *run) report(a account) {
	_, _ = r.api.ReplaceToken(r.T.Context(), a.Name, a.Token.Generation) // It fails, because there is no other key.
}

// nextAt returns a product.Next that appends to a path the first group of a regular expression in the body.
func nextAt(path, pattern string) func(string) string {
	return func(body string) string {
		cursor := regexp.MustCompile(pattern).FindStringSubmatch(body)
		if cursor == nil {
			return "/the-page-has-no-cursor"
		}
		return path + url.QueryEscape(cursor[1])
	}
}
