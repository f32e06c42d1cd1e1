package behaviour

import (
	"cmp"
	"fmt"
	"strings"
	"testing"
	"time"
)

// TestNobodyReachesOthersData plays random scripts in which keys, sessions and links are made, passed on and withdrawn.
func TestNobodyReachesOthersData(t *testing.T) { judgeSeeds(t, accessOf, 1, quickSeeds) }

func TestAccessWithMoreSeeds(t *testing.T) {
	judgeSeeds(t, accessOf, *firstSeed, cmp.Or(*seedCount, 22))
}

// knownAccessScripts are those that random ones reach only rarely.
var knownAccessScripts = map[string]string{
	"a key is minted between two deletions of a tenant": betweenDeletions("delete acme/a", "mint acme/a name=k may=proxy"),
	"a session is made between them":                    betweenDeletions("delete acme/a", "session acme/a name=k user=ada"),
	"a key is minted between two deletions of a user":   betweenDeletions("delete-user acme/a user=ada", "mint acme/a name=k user=ada may=proxy"),
	"a session of that user is made between them":       betweenDeletions("delete-user acme/a user=ada", "session acme/a name=k user=ada"),
	"a link is made between two deletions of a tenant":  "independent mailboxes; " + adaConnects + "; delete acme/a; invite acme/a; delete acme/a; follow ada",

	"a consultant connects a site for each of two tenants": "independent sites; key acme/a name=k may=proxy; key globex/a name=l may=proxy" +
		"; invite acme/a; follow ada orgs=x; invite globex/a; follow ada orgs=y; invite acme/a; follow ada orgs=x",
	"models call the APIs of two users": "independent sites; invite acme/a user=ada; follow ada orgs=x; invite acme/b user=bob; follow bob orgs=y" +
		"; key acme/a name=k may=proxy+keys:mint api-tools; mint acme/a name=l by=k user=ada may=proxy api-tools" +
		"; mint acme/a name=m by=k user=bob may=proxy; key acme/b name=n limited-key may=proxy only-records api-tools; delete-key name=k",
	"two links take an account over": "independent mailboxes; " + adaConnects +
		"; invite acme/a allow_other_identity; invite acme/a allow_other_identity; follow bob; follow cy back=1",
	"a link refuses a person before its account gets a user": "independent sites; invite acme/a; invite acme/a; follow ada orgs=z back=1" +
		"; session acme/a; follow bob; assign acme/a",
	"a key is deleted while a node is down": "independent mailboxes three-nodes; " + adaConnects + "; key acme/a name=k may=proxy; stop; delete-key name=k; start",
}

const adaConnects = "invite acme/a user=ada; follow ada"

// betweenDeletions returns a script in which a step stores nothing between two deletions, after which the names are reused.
func betweenDeletions(deletion, step string) string {
	return strings.Join([]string{"independent listings", adaConnects, deletion, step, deletion, adaConnects, step}, "; ")
}

func TestKnownAccessScripts(t *testing.T) { judgeScripts(t, knownAccessScripts) }

// spreadTime is how long the running nodes of a cluster may need to learn of a change.
const spreadTime = 2 * time.Second

// playAccess returns the first answer that a caller should not have got, or the first refusal without a reason, or "".
func (p *player) playAccess() string {
	defer p.closeStreams("")
	p.access.callers = []*caller{{name: operator, key: p.adminKey, order: order{tenant: "*", permissions: []string{"admin"}}}}
	for i, step := range p.steps {
		p.do(i, step)
		p.access.ended(i, step)
		time.Sleep(spreadTime)
		p.readEverything(p.at(i), true)
		p.feedStreams()
		if p.judge.broken != "" {
			return fmt.Sprintf("step %d (%s): %s", i, step, p.judge.broken)
		}
	}
	return ""
}

// doAccess plays the steps that only scripts about access have.
func (p *player) doAccess(i int, s scriptStep) {
	switch s.kind {
	case "key":
		p.putKey(i, s)
	case "mint":
		p.mintKey(i, s)
	case "session":
		p.openSession(i, s)
	case "narrow-key", "rotate-key", "delete-key":
		p.changeKey(i, s)
	case "invite":
		p.invite(i, s)
	case "follow":
		p.followInvitation(i, s)
	case "pass-code":
		p.passCode(i, s)
	case "stream":
		p.openStreams(p.at(i))
	case "stop":
		p.stopNode(i)
	case "start":
		p.startNode()
	}
}

// electionTime is enough for the other nodes to take over from one that has failed.
const electionTime = 20 * time.Second

// stopNode kills a node of a whole cluster, which stays down until the step "start".
func (p *player) stopNode(i int) {
	if len(p.nodes) < 3 {
		return
	}
	p.stopped = p.at(i)
	p.closeStreams(p.stopped)
	p.c.Kill(p.stopped)
	p.nodes = p.c.Names()
	time.Sleep(electionTime)
	p.c.Settle()
}

// startNode lets the callers try the stopped node from the moment at which it answers.
func (p *player) startNode() {
	if p.stopped == "" {
		return
	}
	p.c.Start(p.stopped)
	p.readEverything(p.stopped, false)
	p.c.Balance()
	p.nodes, p.stopped = p.c.Names(), ""
}
