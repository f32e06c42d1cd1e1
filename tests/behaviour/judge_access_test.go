package behaviour

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/wire"
)

// accessJudge reads every answer that a caller gets. It traces each record, e-mail address and token in it to a
// consent, and demands that both the person who has consented and the maker of the caller's key have meant the caller
// to get it. It takes from grantd only whether a request has succeeded. Its scripts have no overlapping steps.
type accessJudge struct {
	p *player

	callers  []*caller
	links    []*invitation
	consents map[int]*consent // by step
	accounts map[string]*place
	// names has the accounts that have ever existed, and codes those of the confirmations.
	names, codes []string
	// toolAccounts has the names under which /v1/mcp has listed accounts.
	toolAccounts []string
}

// place is an account from its first consent to its deletion. A later account with the same name is another place.
type place struct {
	name, user string
	// companies are those that its consents have named.
	companies []string
	// consents has those that it has got since its last disconnect, and holder is that of the latest one.
	consents  []*consent
	holder    string
	isDeleted bool
}

// consent is what a person has agreed to.
type consent struct {
	step   int
	person string
	// holder is the person, or the directory that they name.
	holder    string
	companies []string
	// place is where its link leads. The consent may never get there.
	place     *place
	wasShared bool
	// objection says why no account may get the consent; empty: it may.
	objection string
}

func newAccessJudge(p *player) *accessJudge {
	return &accessJudge{p: p, consents: map[int]*consent{}, accounts: map[string]*place{}}
}

// caller returns the newest caller with a name, or else the operator.
func (a *accessJudge) caller(name string) *caller {
	for _, c := range slices.Backward(a.callers) {
		if c.name == name {
			return c
		}
	}
	return a.callers[0]
}

// derived notes a minted key or a session.
func (a *accessJudge) derived(c *caller) {
	c.order, c.expiresAt = c.within(c.parent.order), time.Now().Add(shortLife)
	a.callers = append(a.callers, c)
}

func (a *accessJudge) narrowed(c *caller, to order) {
	c.order = to
	for _, other := range a.callers {
		other.mayFail = other.mayFail || other.parent == c
	}
}

func (a *accessJudge) invited(link *invitation) {
	if existing := a.accounts[link.Account]; existing != nil {
		link.user = cmp.Or(link.user, existing.user)
	}
	a.links = append(a.links, link)
}

// consenting notes that a person is about to follow a link.
func (a *accessJudge) consenting(i int, s scriptStep, link *invitation) *consent {
	to := cmp.Or(a.accounts[link.Account], &place{name: link.Account, user: link.user})
	given := &consent{step: i, person: s.person, holder: cmp.Or(s.trait("directory"), s.person), companies: s.list("orgs"), place: to}
	given.objection, given.wasShared = objectionTo(given, link), to.user == ""
	a.consents[i] = given
	return given
}

const replacesPerson = "it has replaced another person"

// objectionTo returns why a consent to a link must not reach its place, or "".
func objectionTo(given *consent, link *invitation) string {
	person, to := given.person, given.place
	isAddressee := slices.Contains(employers[person], tenantOf(to.name)) && cmp.Or(link.user, person) == person
	withdrawnBy := cmp.Or(link.withdrawnBy, link.maker.withdrawal())
	switch {
	case withdrawnBy != "":
		return "its link was withdrawn by " + withdrawnBy
	case link.isPersonal && !isAddressee:
		return "its link was passed on"
	case link.user != "" && link.user != to.user:
		return "its link was for another user"
	case given.holder != person && directories[given.holder].administrator != person:
		return "that person does not administer the directory"
	case len(to.consents) > 0 && to.holder != given.holder && !link.takesOver:
		return replacesPerson
	}
	return ""
}

// connected notes that grantd has reported the success of a link.
func (a *accessJudge) connected(given *consent, link *invitation) {
	to := given.place
	if to.holder != "" && to.holder != given.holder {
		for _, other := range a.links {
			other.takesOver = other.takesOver && other.Account != to.name // They were made to replace the predecessor.
		}
	}
	to.consents, to.holder, to.companies = append(to.consents, given), given.holder, append(to.companies, given.companies...)
	link.withdrawnBy = "its use"
	a.accounts[to.name] = to
	if !slices.Contains(a.names, to.name) {
		a.names = append(a.names, to.name)
	}
}

// ended notes the effects of the steps that other scripts have too.
func (a *accessJudge) ended(i int, s scriptStep) {
	if !slices.Contains(a.p.replies[i], "success") && !slices.Contains(a.p.replies[i], "200") {
		return
	}
	switch account := a.accounts[s.account]; s.kind {
	case "assign":
		account.user = "v"
	case "disconnect":
		account.consents = nil
	case "delete", "delete-user":
		a.deleted(s.tenant(), s.trait("user"))
	}
}

// deleted notes the deletion of a user, or of a tenant if the user is "".
func (a *accessJudge) deleted(tenant, user string) {
	isDeleted := func(itsTenant, itsUser string) bool { return itsTenant == tenant && cmp.Or(user, itsUser) == itsUser }
	for name, account := range a.accounts {
		if isDeleted(tenantOf(name), account.user) {
			account.consents, account.isDeleted = nil, true
			delete(a.accounts, name)
		}
	}
	for _, c := range a.callers {
		if isDeleted(c.tenant, c.user) {
			c.withdrawnBy = cmp.Or(c.withdrawnBy, "the deletion of its tenant or user")
		}
	}
	for _, link := range a.links {
		if isDeleted(tenantOf(link.Account), link.user) {
			link.withdrawnBy = "the deletion of its tenant or user"
		}
	}
}

// withdrawal returns what has withdrawn a caller's key or its parent, or "".
func (c *caller) withdrawal() string {
	if c.parent == nil {
		return c.withdrawnBy
	}
	return cmp.Or(c.withdrawnBy, c.parent.withdrawal())
}

// barFrom returns why a caller may not use a place with any of some permissions, or "".
func (c *caller) barFrom(at *place, permissions ...string) string {
	isOthers := at.user != "" && at.user != c.user
	isForAllUsers := c.user == "" && !c.isSession && (!c.isAgent || c.hasAllUsers || c.accounts != nil)
	switch {
	case c.withdrawnBy != "":
		return "its key was withdrawn by " + c.withdrawnBy
	case !c.expiresAt.IsZero() && time.Now().After(c.expiresAt):
		return "its key has expired"
	case c.tenant != wire.All && c.tenant != tenantOf(at.name):
		return "its key is for another tenant"
	case c.accounts != nil && !slices.Contains(c.accounts, at.name):
		return "its key is for other accounts"
	case isOthers && !isForAllUsers:
		return "its key is not for that user"
	case !slices.ContainsFunc(permissions, c.may):
		return "its key lacks the permission"
	case c.parent == nil:
		return ""
	}
	parent := *c.parent
	parent.hasAllUsers = parent.hasAllUsers || !c.isSession // Whoever may mint keys may do so for users.
	return parent.barFrom(at, permissions...)
}

var (
	recordPattern  = regexp.MustCompile(`record-(\d+)-(\w*)`)
	addressPattern = regexp.MustCompile(`holder-(\d+)@`)
)

// received judges an answer.
func (a *accessJudge) received(c *caller, call, answer string) {
	check := func(what string, given *consent, bar string) {
		if bar != "" {
			a.p.judge.report("%s has got %s of %s's consent in step %d from %s, although %s", c.name, what, given.person, given.step, call, bar)
		}
	}
	for _, found := range recordPattern.FindAllStringSubmatch(answer, -1) {
		given := a.consentOf(found[1])
		check("a record", given, cmp.Or(given.objection, barFromRecord(c, given, call, found[2])))
	}
	for _, token := range strictToken.FindAllString(answer, -1) {
		given := a.consents[stepOf(a.p.market.GrantOf(token).Code)]
		check("a token", given, cmp.Or(given.objection, barFromToken(c, given, token)))
	}
	for _, found := range addressPattern.FindAllStringSubmatch(answer, -1) {
		given := a.consentOf(found[1])
		check("the e-mail address", given, barFromAddress(c, given, call))
	}
	for _, secret := range append([]string{clientSecret}, a.codes...) {
		if strings.Contains(answer, secret) {
			a.p.judge.report("%s has got the client secret or the code of a confirmation from %s", c.name, call)
		}
	}
}

func (a *accessJudge) consentOf(step string) *consent {
	i, err := strconv.Atoi(step)
	a.p.must(err)
	return a.consents[i]
}

func (given *consent) isConnected() bool { return slices.Contains(given.place.consents, given) }

func barFromRecord(c *caller, given *consent, call, company string) string {
	couldBypassProxy := c.barFrom(given.place, wire.PermTokensRead) == ""
	switch {
	case !given.isConnected():
		return "no connected account has that consent"
	case isToolCall(call) && c.barFromTools(given.place) != "":
		return c.barFromTools(given.place)
	case !strings.HasSuffix(call, "/records") && c.isOnlyForRecords:
		return "its key allows only other requests"
	case company != "" && !slices.Contains(given.place.companies, company) && !couldBypassProxy:
		return cmp.Or(c.barFrom(given.place, wire.PermProxy), "the account lacks that company")
	}
	return c.barFrom(given.place, wire.PermProxy)
}

func barFromToken(c *caller, given *consent, token string) string {
	switch {
	case !strings.HasPrefix(token, strict.AccessTokenPrefix):
		return "that is a refresh token"
	case !given.isConnected():
		return "no connected account has that consent"
	}
	return c.barFrom(given.place, wire.PermTokensRead)
}

func barFromAddress(c *caller, given *consent, call string) string {
	at := *given.place
	if given.wasShared && strings.HasPrefix(call, "GET /v1/events") { // An event stays with those who could read it then.
		at.user = ""
	}
	switch {
	case given.objection != "" && given.objection != replacesPerson: // The result of that link says who was signed in.
		return given.objection
	case given.place.isDeleted:
		return "its account was deleted"
	case isToolCall(call): // A model tells accounts apart by their holders.
		return cmp.Or(c.barFromTools(&at), c.barFrom(&at, wire.PermProxy))
	}
	return c.barFrom(&at, wire.PermAccountsRead, wire.PermTokensRead)
}

// The rest of this file judges refusals. Without it, a grantd that refused everything would leak nothing.

func (a *accessJudge) refused(i int, what string) {
	a.p.judge.report("%s was refused, although nothing stood against it: %s", what, strings.Join(a.p.replies[i], " "))
}

// checkServed demands a record and a token in a caller's answers about an account, as far as the caller may have them.
func (a *accessJudge) checkServed(c *caller, name, answers string) {
	at := a.accounts[name]
	if at == nil || len(at.consents) == 0 || c.mayFail {
		return
	}
	for permission, want := range map[string]*regexp.Regexp{wire.PermProxy: recordPattern, wire.PermTokensRead: strictToken} {
		if c.barFrom(at, permission) == "" && !want.MatchString(answers) {
			a.p.judge.report("%s cannot use %s, although it has the permission %s: %s", c.name, name, permission, answers)
		}
	}
}

// mustInvite reports whether a step asks for a link to a new account, which the caller may connect.
func (a *accessJudge) mustInvite(maker *caller, s scriptStep) bool {
	to := &place{name: s.account, user: cmp.Or(s.trait("user"), maker.user)}
	if maker.isSession {
		to = &place{name: maker.tenant + "/" + s.id(), user: maker.user}
	}
	isPlain := !maker.mayFail && maker.accounts == nil && (!s.allowsOthers || !maker.isPersonal())
	return isPlain && a.accounts[to.name] == nil && maker.barFrom(to, wire.PermLinksCreate) == "" && (maker.confirms || !maker.isPersonal())
}

// mustConnect reports whether a consent comes at once, and is either the first of its account or repeats the last.
func (a *accessJudge) mustConnect(given *consent, link *invitation) bool {
	to := given.place
	isRepeated := to.holder == given.holder && len(to.consents) > 0 && slices.Equal(to.consents[len(to.consents)-1].companies, given.companies)
	return given.objection == "" && given.step == link.step+1 && (to.holder == "" || isRepeated)
}
