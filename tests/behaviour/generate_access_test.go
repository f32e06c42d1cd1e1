package behaviour

import (
	"cmp"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/grantd/grantd/bench/strict/stricttest"
)

// threeNodes is the variant of the scripts that a cluster plays, whatever the flag -nodes says.
const threeNodes = "three-nodes"

var (
	// accessSteps are the kinds that [player.doAccess] plays.
	accessSteps = []string{
		"key", "key", "key", "key", "mint", "mint", "session", "session", "narrow-key", "rotate-key", "delete-key",
		"invite", "invite", "invite", "invite", "invite", "invite", "follow", "pass-code", "stream", "stream", "stop", "stop", "start",
	}
	stepsAroundAccess = []string{"disconnect", "delete", "delete-user", "assign", "refresh", "restart", "wait"}

	permissionSets = []string{
		"proxy", "proxy", "proxy+accounts:read", "tokens:read+proxy", "tokens:read", "accounts:read", "proxy+links:create", "proxy+links:create",
		"proxy+links:create+accounts:read+keys:mint", "tokens:read+proxy+links:create+accounts:read+keys:mint",
	}
)

// accessOf returns a script that [accessJudge] judges. Its integration has no option that grantd has a default for.
func accessOf(seed uint64) script {
	names := slices.Sorted(maps.Keys(services))
	g := generator{r: rand.New(rand.NewPCG(seed, 5))}
	round, service := seed/uint64(len(names)), seed%uint64(len(names))
	g.script = script{mode: stricttest.Independent, variants: []string{names[service]}, hasTinyCaches: g.oneIn(3)}
	if g.is("repositories") {
		g.mode = keyForms
	}
	kinds := slices.Concat(accessSteps, stepsAroundAccess)
	if (round+service)%3 == 0 {
		g.variants = append(g.variants, threeNodes)
	} else {
		kinds = slices.DeleteFunc(kinds, func(kind string) bool { return kind == "stop" || kind == "start" })
	}
	if !g.is("listings") {
		kinds = slices.DeleteFunc(kinds, func(kind string) bool { return kind == "pass-code" })
	}
	if g.is("directories") { // The provider could not tell to which consent the app's new token belongs.
		kinds = slices.DeleteFunc(kinds, func(kind string) bool { return kind == "refresh" })
	}
	if g.hasCompanies() { // Only a key that cannot read tokens is kept from other companies.
		g.steps = append(g.steps, scriptStep{kind: "key", account: accountNames[0], traits: "name=key0 may=proxy all-tenants"})
	}
	g.addAccess("invite")
	for length := 20 + g.r.IntN(20); len(g.steps) < length; {
		g.addAccess(g.oneOf(kinds...))
	}
	if g.is(threeNodes) {
		g.addAccess("start")
	}
	return g.script
}

func (g *generator) addAccess(kind string) {
	s := scriptStep{kind: kind}
	if !isKind("follow", "stream", "stop", "start", "restart", "wait", "rotate-key", "delete-key")(s) {
		s.account = g.oneOf(accountNames...)
	}
	switch kind {
	case "key", "mint", "session":
		g.drawOrder(&s)
	case "narrow-key", "rotate-key", "delete-key":
		s.traits = "name=" + g.earlier("key").trait("name")
	case "invite":
		g.drawInvitation(&s)
	case "follow":
		s = g.followerOf(g.earlier("invite"))
		s.back = g.r.IntN(2)
	case "pass-code":
		g.drawInvitation(&s)
		s.person, s.confirms = g.employee(s.tenant()), false
	case "delete-user":
		s.traits = "user=" + g.employee(s.tenant())
	}
	g.steps = append(g.steps, s)
	if kind == "invite" && !g.oneIn(5) {
		g.steps = append(g.steps, g.followerOf(s))
	}
}

// earlier draws one of the steps so far of some kinds. It returns a step that names the operator if there is none.
func (g *generator) earlier(kinds ...string) scriptStep {
	steps := slices.DeleteFunc(slices.Clone(g.steps), func(s scriptStep) bool { return !isKind(kinds...)(s) })
	if len(steps) == 0 {
		return scriptStep{account: g.oneOf(accountNames...), traits: "name=" + operator}
	}
	return steps[g.r.IntN(len(steps))]
}

func (g *generator) employee(tenant string) string {
	staff := slices.DeleteFunc(slices.Sorted(maps.Keys(employers)), func(person string) bool { return !slices.Contains(employers[person], tenant) })
	return g.oneOf(staff...)
}

// sometimes returns a trait in one of n cases.
func (g *generator) sometimes(n int, trait string) string {
	if g.oneIn(n) {
		return " " + trait
	}
	return ""
}

// delegate leaves a step to the caller of an earlier one, mostly within that caller's tenant.
func (g *generator) delegate(s *scriptStep, to scriptStep) {
	s.traits += " by=" + to.trait("name")
	if s.tenant() != to.tenant() && !g.oneIn(6) {
		s.account = to.account
	}
}

func (g *generator) drawOrder(s *scriptStep) {
	s.traits = "name=" + s.kind + g.oneOf("1", "2", "3")
	if s.kind != "key" && g.oneIn(2) {
		g.delegate(s, g.earlier("key"))
	}
	s.traits += g.sometimes(2, "user="+g.employee(s.tenant())) + g.sometimes(6, "limited-key")
	s.confirms = g.oneIn(2)
	if s.kind == "session" {
		if !s.confirms {
			s.traits += g.sometimes(1+g.r.IntN(2), "component")
		}
		return
	}
	permissions := g.oneOf(permissionSets...)
	if s.kind == "mint" {
		permissions = strings.TrimSuffix(permissions, "+keys:mint")
	}
	s.traits += " may=" + permissions + g.sometimes(2, "agent")
	if !strings.Contains(permissions, "tokens:read") && strings.Contains(permissions, "proxy") {
		s.traits += g.sometimes(5, "only-records")
		isOperatorsMint := s.kind == "mint" && cmp.Or(s.trait("by"), operator) == operator
		if !isOperatorsMint && len(g.steps)%3 > 0 { // A further draw would change the scripts of all seeds.
			s.traits += " api-tools"
		}
	}
	if s.has("agent") && !s.has("user") && !s.has("limited-key") {
		s.traits += g.sometimes(3, "all-users")
	}
	if s.kind == "key" && !s.has("user") {
		s.traits += g.sometimes(4, "all-tenants")
	}
}

func (g *generator) drawInvitation(s *scriptStep) {
	if g.oneIn(2) {
		g.delegate(s, g.earlier("key", "mint", "session", "session"))
	} else {
		s.traits = g.sometimes(2, "user="+g.employee(s.tenant()))
	}
	s.confirms, s.allowsOthers = g.oneIn(4), g.oneIn(4)
	if g.hasCompanies() {
		s.traits += g.sometimes(3, "choose_organisation")
	}
}

// followerOf returns a step in which a link reaches somebody, who mostly works at its tenant.
func (g *generator) followerOf(invite scriptStep) scriptStep {
	s := scriptStep{kind: "follow", person: g.employee(invite.tenant())}
	if g.oneIn(5) {
		s.person = g.oneOf(slices.Sorted(maps.Keys(employers))...)
	}
	if g.hasCompanies() {
		s.traits = "orgs=" + g.oneOf("x", "x", "y", "y", "z", "x+y")
	}
	if g.is("directories") {
		s.traits = "directory=" + g.oneOf(employers[s.person]...)
	}
	return s
}
