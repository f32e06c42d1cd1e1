package behaviour

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/bench/strict/stricttest"
	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

// seenAccount is an account as the application sees it, with what the provider knows about its token.
type seenAccount struct {
	wire.Account
	grant stricttest.Grant // zero: the account gives no token
	token wire.Secret
}

func (a seenAccount) isActive() bool { return a.State == wire.StateActive }

func (a seenAccount) isGone() bool { return a.State == "" || a.State == wire.StateDisconnected }

// isNamed reports whether grantd can find the account by its holder. After an import, that takes a while.
func (a seenAccount) isNamed() bool { return a.Holder != nil || len(a.Organisations) > 0 }

// knowsPerson reports whether grantd can tell the account's person from another.
func (a seenAccount) knowsPerson() bool { return a.isNamed() || a.Identity == wire.IdentityKnown }

func (a seenAccount) works() bool { return a.grant.Name != "" && a.grant.Invalidated == "" }

// judge compares the accounts before and after the steps of a script. It knows what the application has asked for,
// and nothing of how grantd decides.
type judge struct {
	p *player

	mu       sync.Mutex
	accounts map[string]seenAccount // at the last check
	steps    []int                  // since the last check
	broken   string
	// aimedAt has the accounts that a step has tried to connect since the last check, and takesOthers those for which
	// the application has allowed another person in such a step.
	aimedAt, takesOthers map[string]bool
	// mayConnect has the accounts of aimedAt that need no further confirmation.
	mayConnect map[string]bool
	answers    []answer // since the last check
	// consentOf has the person or shop of each step's consent, and owners all those that each account has had.
	consentOf map[int]string
	owners    map[string][]string
	beganAt   map[int]time.Time
	// installedIn and installedAt have the step and the time at which an install has last arrived.
	installedIn map[string]int
	installedAt map[string]time.Time
	// isClaimed has the installs that were claimed before the last check, and nowClaimed the later ones.
	isClaimed  map[string]bool
	nowClaimed []string
	// askedForMore has the tenants that have asked for the further scope.
	askedForMore map[string]bool
	// isUnclear has the steps in which grantd could not know whose tokens were invalidated, or in which order.
	isUnclear map[int]bool
	// isOnlyUnnamed has those in which only the identity requests have failed, which grantd can repeat.
	isOnlyUnnamed map[int]bool
	// wasHeld has the grants that an account has had.
	wasHeld map[string]bool
	// lostTo has, for each account that has lost its grant, the code of the consent that invalidated it.
	lostTo map[string]string
	lostAt map[string]time.Time
	// lastVerified has the person of each account's last consent that was not reported as unverified.
	lastVerified map[string]string
	// installsOf has the installs that are about an account of each tenant.
	installsOf map[string][]string
	isPaused   bool
	sawProbe   atomic.Bool
}

func newJudge(p *player) *judge {
	return &judge{
		p: p, accounts: map[string]seenAccount{}, aimedAt: map[string]bool{}, takesOthers: map[string]bool{}, askedForMore: map[string]bool{},
		isUnclear: map[int]bool{}, wasHeld: map[string]bool{}, lostTo: map[string]string{}, installsOf: map[string][]string{},
		lastVerified: map[string]string{}, mayConnect: map[string]bool{}, consentOf: map[int]string{}, owners: map[string][]string{},
		beganAt: map[int]time.Time{}, installedIn: map[string]int{}, installedAt: map[string]time.Time{}, isClaimed: map[string]bool{},
		isOnlyUnnamed: map[int]bool{}, lostAt: map[string]time.Time{},
	}
}

func (j *judge) report(format string, args ...any) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.broken = cmp.Or(j.broken, fmt.Sprintf(format, args...))
}

func (j *judge) exists(account string) bool {
	_, err := j.p.backend(0).Account(j.p.t.Context(), account)
	return err == nil
}

func (j *judge) begin(i int) {
	s := j.p.steps[i]
	if slices.Contains([]string{"link", "claim", "exchange", "device", "import", "import-token"}, s.kind) {
		j.aimAt(s, !s.confirms)
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	j.steps, j.beganAt[i] = append(j.steps, i), time.Now()
	for _, i := range j.steps {
		j.isUnclear[i] = len(j.steps) > 1 && !j.areOrderedTwins() || j.p.market.IdentityFails() || j.isPaused
		j.isOnlyUnnamed[i] = len(j.steps) == 1 && !j.isPaused
	}
	j.isPaused = j.isPaused || s.kind == "pause"
}

// areOrderedTwins reports whether two overlapping steps are the same plain link, and grantd can know their order.
func (j *judge) areOrderedTwins() bool {
	first, second := j.p.steps[j.steps[0]], j.p.steps[j.steps[1]]
	isOrdered := j.p.mode == stricttest.Shops || first.late == stricttest.IdentityAnswer
	first.overlaps, first.late = false, ""
	return len(j.steps) == 2 && isOrdered && first == second && first == scriptStep{kind: "link", person: first.person, account: first.account}
}

func (j *judge) aimAt(s scriptStep, mayConnect bool) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.aimedAt[s.account] = true
	j.mayConnect[s.account] = j.mayConnect[s.account] || mayConnect
	j.takesOthers[s.account] = j.takesOthers[s.account] || s.allowsOthers || s.kind == "import"
	j.askedForMore[s.tenant()] = j.askedForMore[s.tenant()] || s.addsScope
}

func (j *judge) installed(i int, id string) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.installedIn[id], j.installedAt[id] = i, time.Now()
	delete(j.isClaimed, id)
	j.nowClaimed = slices.DeleteFunc(j.nowClaimed, func(other string) bool { return other == id })
	for tenant, ids := range j.installsOf { // A further visit has the same id.
		j.installsOf[tenant] = slices.DeleteFunc(ids, func(other string) bool { return other == id })
	}
	for _, a := range j.accounts {
		if j.p.invalidatesEarlierTokens() && a.works() && a.grant.Owner == j.p.steps[i].person && j.isClear(i, a) {
			j.installsOf[a.Tenant] = append(j.installsOf[a.Tenant], id)
		}
	}
}

// deleted checks that no install still names the holder of a deleted tenant's account (I12).
func (j *judge) deleted(tenant string) {
	j.mu.Lock()
	ids := j.installsOf[tenant]
	j.mu.Unlock()
	for _, id := range ids {
		if _, err := j.p.backend(0).Install(j.p.t.Context(), id); err == nil {
			j.report("an install of %s's account is still shown after the tenant's deletion", tenant)
		}
	}
}

// isClear reports whether grantd could tell that the consent of a step concerns an account.
func (j *judge) isClear(step int, a seenAccount) bool {
	return !j.isUnclear[step] && a.isNamed()
}

func stepOf(code string) int {
	i, _ := strconv.Atoi(code[strings.LastIndexByte(code, '.')+1:])
	return i
}

func (j *judge) look() map[string]seenAccount {
	ctx, api := j.p.t.Context(), j.p.backend(0)
	all := map[string]seenAccount{}
	for _, name := range accountNames {
		a, err := api.Account(ctx, name)
		if client.CodeOf(err) == wire.CodeNotFound {
			continue
		}
		j.p.must(err)
		token, _ := api.Token(ctx, name, 0)
		all[name] = seenAccount{a, j.p.market.GrantOf(token.AccessToken.Reveal() + token.APIKey.Reveal() + token.Values["api_key"].Reveal()), token.AccessToken}
	}
	return all
}

// check returns a promise that the steps since the last check have broken, or "". A pause lasts for one further
// check, and grantd has a few minutes for what it does in the background.
func (j *judge) check() (broken string) {
	if last := j.p.steps[j.steps[len(j.steps)-1]]; j.isPaused && last.kind != "pause" {
		j.resume()
	}
	var now map[string]seenAccount
	for _, pause := range []time.Duration{4 * time.Second, 70 * time.Second, 4 * time.Minute} {
		time.Sleep(pause)
		now = j.look()
		if !j.p.isSpecial() {
			j.checkPromptly(now)
		}
		if broken = j.compare(now); broken == "" {
			break
		}
	}
	for name, a := range now {
		j.wasHeld[a.grant.Name] = true
		if j.aimedAt[name] && !a.works() && !a.isGone() || j.aimedAt[name] && len(j.steps) > 1 { // It may have had anybody's grant for a moment.
			j.owners[name] = append(j.owners[name], personNames...)
		} else if a.grant.Owner != "" {
			j.owners[name] = append(j.owners[name], a.grant.Owner)
		}
		if a.works() && a.isNamed() && j.lastReason(name) != "identity_unknown" {
			j.lastVerified[name] = a.grant.Owner
		}
		if had := j.accounts[name]; had.works() && a.State == wire.StateNeedsReauth && had.isNamed() {
			j.lostTo[name], j.lostAt[name] = j.present(had.grant).ReplacedBy, time.Now()
		} else if a.State != wire.StateNeedsReauth {
			delete(j.lostTo, name)
		}
	}
	for _, install := range j.nowClaimed {
		j.isClaimed[install] = true
	}
	maps.DeleteFunc(j.lostTo, func(name, _ string) bool { return now[name].isGone() })
	j.accounts, j.steps = now, nil
	j.answers, j.nowClaimed = nil, nil
	clear(j.mayConnect)
	clear(j.aimedAt)
	clear(j.takesOthers)
	return cmp.Or(j.broken, broken)
}

func (j *judge) resume() {
	j.p.traffic.isPaused.Store(false)
	_, err := j.p.backend(0).ResumeIntegration(j.p.t.Context(), "market")
	j.p.must(err)
	j.isPaused = false
}

// present returns a grant as it is now.
func (j *judge) present(g stricttest.Grant) stricttest.Grant { return j.p.market.Grant(g.Name) }

func (j *judge) compare(now map[string]seenAccount) string {
	if j.p.isSpecial() {
		return j.checkUseOfTokens(now)
	}
	for _, name := range accountNames {
		a, had := now[name], j.accounts[name]
		if broken := cmp.Or(j.checkToken(had, a), j.checkAccess(name, had, a), j.checkLoss(name, had, now), j.checkSettings(name, had, a), j.checkUntouched(name, had, a)); broken != "" {
			return name + " " + broken
		}
		if loser := j.robbedBy(name, a); loser != "" {
			return fmt.Sprintf("%s has taken the person of %s although transfers are forbidden", name, loser)
		}
	}
	return cmp.Or(j.checkAnswers(now), j.checkReinstall(now), j.checkHeldPlace(now), j.checkUseOfTokens(now))
}

// checkUseOfTokens has the promises that hold at every provider, and after any fault.
func (j *judge) checkUseOfTokens(now map[string]seenAccount) string {
	if slices.ContainsFunc(j.p.steps, func(s scriptStep) bool { return s.has("same-tokens") }) { // The provider itself shares them out.
		return ""
	}
	holders := map[string]string{}
	for name, a := range now {
		if other := holders[a.grant.Name]; other != "" && a.works() && j.p.mode != stricttest.OneToken {
			return fmt.Sprintf("%s and %s share a refresh token (I3)", other, name)
		}
		holders[a.grant.Name] = name
	}
	j.noteProbes()
	return strings.Join(j.p.market.Violations(j.sawProbe.Load() || j.mayHaveLostRefusal()), "; ")
}

// mayHaveLostRefusal reports whether a kill has interrupted a refresh, perhaps after the provider had refused it.
func (j *judge) mayHaveLostRefusal() bool {
	wasRetried := func(name string) bool { return j.historyHas(name, "an interrupted refresh is presented once more") }
	return len(j.p.market.Violations(false)) > 0 && slices.ContainsFunc(accountNames, wasRetried)
}

// noteProbes records whether the failures have looked like an incident, in which refused tokens are tried again.
func (j *judge) noteProbes() {
	if j.sawProbe.Load() || len(j.p.market.Violations(false)) == 0 {
		return
	}
	for _, name := range accountNames {
		if j.historyHas(name, "probe of an incident") {
			j.sawProbe.Store(true)
		}
	}
}

func (j *judge) historyHas(name, detail string) bool {
	h, _ := j.p.backend(0).History(j.p.t.Context(), name, "", 100)
	for _, line := range h.History {
		if strings.Contains(line.Detail, detail) {
			return true
		}
	}
	return false
}

// robbedBy returns the account whose person another one has just taken against the integration's setting, or "".
func (j *judge) robbedBy(name string, a seenAccount) string {
	isNew := a.works() && j.accounts[name].grant.Owner != a.grant.Owner && j.accounts[name].State != wire.StateNeedsReauth
	if !j.p.forbidsTransfers() || !j.p.invalidatesEarlierTokens() || !isNew || len(j.steps) > 1 || j.hasStep("import") {
		return ""
	}
	for other, had := range j.accounts {
		isOfOtherTenant := path.Dir(other) != path.Dir(name)
		isBeyondRepair := isOfOtherTenant && strings.Contains(a.grant.Scope, "write") && !strings.Contains(had.grant.Scope, "write")
		if isBeyondRepair && j.p.onTransfer == "" { // The default refuses only what saves an account.
			continue
		}
		if other != name && had.works() && had.isNamed() && had.grant.Owner == a.grant.Owner {
			return other
		}
	}
	return ""
}

// checkToken finds an active account whose token grantd could know to be invalid.
func (j *judge) checkToken(had, a seenAccount) string {
	g := a.grant
	switch {
	case g.Invalidated == "", !a.isNamed():
	case g.Invalidated == stricttest.ByConsent && j.p.steps[stepOf(g.ReplacedBy)].kind == "import": // That consent was not grantd's.
	case g.Invalidated == stricttest.ByConsent && j.wasNeverIdentified(stepOf(g.ReplacedBy)):
	case g.Invalidated == stricttest.ByConsent && j.hidesLoss(stepOf(g.ReplacedBy), a):
	case g.Invalidated == stricttest.ByUninstall && j.hidesUninstall(had, a):
	case g.Invalidated != stricttest.ByRevocation && j.isPaused: // The provider cannot be asked.
	case g.Invalidated == stricttest.ByUninstall && j.isUninstallUnclear():
	case j.historyHas(a.Tenant+"/"+a.ID, "has no outcome"): // Its refresh token is in doubt, and must rest.
	default:
		return fmt.Sprintf("is active with a token that %s has invalidated", g.Invalidated)
	}
	return ""
}

// hidesLoss reports whether the answer of a step was lost, and nothing else shows that it concerns an account.
func (j *judge) hidesLoss(step int, a seenAccount) bool {
	s := j.p.steps[step]
	return s.losesAnswer && (j.isUnclear[step] || j.p.mode != stricttest.Shops && s.account != nameOf(a.Account))
}

// hidesUninstall reports whether an uninstall had no notice. A grant that has waited for long is checked all the same.
func (j *judge) hidesUninstall(had, a seenAccount) bool {
	isStale := !j.wasHeld[a.grant.Name] && had.grant.Name != a.grant.Name && j.beganAt[j.steps[0]].Sub(j.beganAt[stepOf(a.grant.Code)]) > 10*time.Minute
	return !isStale && slices.ContainsFunc(j.p.steps, func(s scriptStep) bool { return s.isSilent && s.person == a.grant.Owner })
}

// wasNeverIdentified reports whether the provider has invalidated the grant of a step while it was on its way.
func (j *judge) wasNeverIdentified(step int) bool {
	for ; step < len(j.p.steps)-1 && j.p.steps[step].overlaps; step++ {
		if next := j.p.steps[step+1]; next.kind == "import" || next.kind == "uninstall" || next.losesAnswer {
			return true
		}
	}
	return false
}

// isUninstallUnclear reports whether a notice may have come while its check was impossible.
func (j *judge) isUninstallUnclear() bool {
	for i, s := range j.p.steps {
		if s.kind == "uninstall" && (j.isUnclear[i] || j.hasStep("identity-fails") && j.p.mode == stricttest.OneToken) {
			return true
		}
	}
	return false
}

// checkAccess finds an account that has got access which the application has not asked for.
func (j *judge) checkAccess(name string, had, a seenAccount) string {
	isEndedOnTheWay := len(j.steps) == 2 && j.wasRemoved(name) && j.p.steps[j.steps[1]].kind != "disconnect"
	hasOtherOwner := had.grant.Name != "" && a.grant.Name != "" && had.grant.Owner != a.grant.Owner
	hasMoreScopes := strings.Contains(a.grant.Scope, "write") && !strings.Contains(had.grant.Scope, "write")
	switch {
	case had.isGone() && a.isActive() && !j.mayConnect[name]:
		return "has come back although nobody connected it (I12)"
	case isEndedOnTheWay && a.isActive():
		return "is active after a deletion or a mass revocation that began during its consent (I12)"
	case hasOtherOwner && had.knowsPerson() && !j.takesOthers[name] && !j.wasRemoved(name) && !j.isReturnOfHolder(name, a) && !j.mayBeUnverified(name, had):
		return fmt.Sprintf("was %s's, and has %s's tokens", had.grant.Owner, a.grant.Owner)
	case hasMoreScopes && j.p.invalidatesEarlierTokens() && !j.askedForMore[a.Tenant] && !j.aimedAt[name]:
		return "has got a scope that only another tenant has asked for"
	}
	return ""
}

// mayBeUnverified reports whether the application was told of an unverified person, and the request may have lacked a
// scope that the identity request needs.
func (j *judge) mayBeUnverified(name string, had seenAccount) bool {
	return len(had.RequestedScopes) > 1 && len(j.steps) > 1 && j.lastReason(name) == "identity_unknown"
}

// isReturnOfHolder reports whether an account is back with the person who had it before an unverified consent.
func (j *judge) isReturnOfHolder(name string, a seenAccount) bool {
	return j.lastVerified[name] == a.grant.Owner
}

// wasRemoved reports whether the application has disconnected or deleted an account since the last check.
func (j *judge) wasRemoved(name string) bool {
	return slices.ContainsFunc(j.steps, func(i int) bool {
		s := j.p.steps[i]
		return s.kind == "revoke-all" || s.kind == "disconnect" && s.account == name || s.kind == "delete" && strings.HasPrefix(name, s.tenant()+"/")
	})
}

// checkLoss finds a working account that has paid for another step.
func (j *judge) checkLoss(name string, had seenAccount, now map[string]seenAccount) string {
	a, earlier := now[name], j.present(had.grant)
	isHandedOver := (j.takesOthers[name] || !had.knowsPerson()) && !a.works() && j.hasStep("uninstall") && j.isUnclear[j.steps[0]] // to a grant that is gone
	if !had.works() || j.wasRemoved(name) || isHandedOver {
		return ""
	}
	isTransferred := slices.ContainsFunc(accountNames, func(other string) bool { return other != name && now[other].grant.Name == earlier.Name })
	if earlier.Invalidated == stricttest.ByRevocation && !a.works() {
		return "has lost its grant by a revocation"
	}
	if earlier.Invalidated == "" && !a.works() && !isTransferred && len(j.steps) == 1 {
		return "has given up a grant that is still valid"
	}
	step := j.steps[0]
	if earlier.Invalidated == stricttest.ByConsent {
		step = stepOf(earlier.ReplacedBy)
	} else if !isTransferred || a.works() || j.p.mode == stricttest.OneToken {
		return ""
	}
	s := j.p.steps[step]
	isWider := s.addsScope || j.askedForMore[s.tenant()]
	switch {
	case s.kind == "import", s.losesAnswer, !j.isClear(step, had):
	case s.kind == "install" && j.p.mode == stricttest.Shops:
		return "has lost its token because the merchant opened the app"
	case a.works():
	case s.kind == "claim" && s.confirms && step == j.steps[0] && !isWider:
		return "has lost its grant before the claim was confirmed"
	case s.kind == "install", s.account == name:
		return "has not got the tokens that replaced its own"
	case j.p.forbidsTransfers() && !j.hasStep("import") && (!isWider || j.p.mode == stricttest.Shops && s.kind != "device"):
		return "has lost its grant although transfers are forbidden"
	case a.isActive() && j.historyHas(name, "has no outcome"): // Its refresh token is in doubt, and must rest.
	case j.lastReason(name) != "grant_replaced":
		return fmt.Sprintf("has lost its grant, and its last event has the reason %q", j.lastReason(name))
	}
	return ""
}

func (j *judge) lastReason(name string) (reason string) {
	list, err := j.p.backend(0).Events(j.p.t.Context(), client.EventFilter{After: "start", Account: name}, 0, 1000)
	j.p.must(err)
	for _, e := range list.Events {
		if strings.HasPrefix(e.Type, "integrated_account:") {
			reason = e.Data.Reason
		}
	}
	return reason
}

// finish lets all open links expire. No valid grant may then be left over while the account that it has broken waits.
func (j *judge) finish() string {
	if j.p.is(wayOut) { // Revocations fail there.
		return j.broken
	}
	j.resume()
	j.p.deleteInstalls()
	time.Sleep(12 * time.Minute)
	j.steps = []int{len(j.p.steps) - 1}
	now := j.look()
	if broken := j.compare(now); broken != "" {
		return "in the end: " + broken
	}
	for _, g := range j.p.market.Grants() {
		s := j.p.steps[stepOf(g.Code)]
		isUnused := g.Invalidated == "" && !j.wasHeld[g.Name] && s.kind != "import" && !s.losesAnswer && !j.isUnclear[stepOf(g.Code)]
		if isUnused && j.p.mode == stricttest.Independent && !j.hasOtherGrant(g) {
			return fmt.Sprintf("in the end: the grant of step %d is neither used nor revoked", stepOf(g.Code))
		}
		for name, code := range j.lostTo {
			isLeftOver := g.Code == code && g.Invalidated != stricttest.ByUninstall && g.Invalidated != stricttest.ByConsent && !j.wasHeld[g.Name]
			mayRepair := s.kind != "import" && !s.losesAnswer && !strings.Contains(g.Scope, "write") && (!j.isUnclear[stepOf(code)] || j.isOnlyUnnamed[stepOf(code)]) && !j.hasStep("revoke-all")
			if isLeftOver && mayRepair && now[name].State == wire.StateNeedsReauth {
				return fmt.Sprintf("in the end: %s needs a reconnect because of step %d, whose grant no account has got", name, stepOf(code))
			}
		}
	}
	return j.broken
}

// hasOtherGrant reports whether the owner of a grant has another one, which may keep it from being revoked (I9).
func (j *judge) hasOtherGrant(g stricttest.Grant) bool {
	return slices.ContainsFunc(j.p.market.Grants(), func(other stricttest.Grant) bool { return other.Owner == g.Owner && other.Name != g.Name })
}

func (j *judge) hasStep(kind string) bool {
	return slices.ContainsFunc(j.p.steps, isKind(kind))
}
