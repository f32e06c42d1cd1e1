package behaviour

import (
	"bytes"
	"cmp"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

// job is a mass revocation or a deletion that a step has started.
type job struct {
	scriptStep
	step int
	id   string // of a mass revocation
	// isJudged is set once the document of the finished job has been read.
	isJudged bool
}

func (p *player) revokeAll(i int, s scriptStep) {
	started, err := p.backend(i).StartRevocation(p.t.Context(), wire.NewRevocation{Tenant: s.tenant(), Integration: "market", Again: new(true)})
	if err == nil {
		p.follow(&job{scriptStep: s, step: i, id: started.ID})
	}
}

func (p *player) deleteTenant(i int, s scriptStep) {
	p.judge.noteProbes() // The deletion erases the histories that show them.
	_, err := p.backend(i).DeleteTenantWith(p.t.Context(), s.tenant(), client.DeleteOptions{Again: true})
	p.replied(i, replyOf(err))
	if err == nil && p.follow(&job{scriptStep: s, step: i}) {
		p.judge.deleted(s.tenant())
	}
}

func (p *player) deleteUser(i int, s scriptStep) {
	everything := client.DeleteOptions{Again: true, IncludeTakenOver: p.accepts("include_taken_over")}
	_, err := p.backend(i).DeleteUserWith(p.t.Context(), s.tenant(), s.trait("user"), everything)
	p.replied(i, replyOf(err))
	if !p.is(wayOut) && p.service() == "" {
		p.must(err)
	} else if err == nil {
		p.follow(&job{scriptStep: s, step: i})
	}
}

// accepts reports whether the installation knows a parameter or a field, which the previous release may not.
func (p *player) accepts(name string) bool {
	compared, ok := p.grantd.(*recorder)
	if !ok {
		return true
	}
	_, document := p.send(compared.Remote, "GET /openapi.json") // The recorder would compare the two documents.
	return bytes.Contains(document, []byte(`"`+name+`"`))
}

// follow hands a job to the judge, and waits a while for it. On the way out, later steps meet a job that is delayed.
func (p *player) follow(j *job) (isDone bool) {
	push(&p.exit.mu, &p.exit.jobs, j)
	seconds := 300
	if p.is(wayOut) {
		seconds = 20
	}
	for range seconds {
		p.grantd.Sleep(time.Second)
		if p.stageOf(j) == wire.StageDone {
			return true
		}
	}
	return false
}

// stageOf returns the stage of a job, or the error with which grantd answers.
func (p *player) stageOf(j *job) string {
	ctx, api := p.t.Context(), p.backend(j.step)
	switch j.kind {
	case "revoke-all":
		r, err := api.Revocation(ctx, j.id)
		return cmp.Or(r.Stage, replyOf(err))
	case "delete":
		d, err := api.TenantDeletion(ctx, j.tenant())
		return cmp.Or(d.Stage, replyOf(err))
	}
	d, err := api.UserDeletion(ctx, j.tenant(), j.trait("user"))
	return cmp.Or(d.Stage, replyOf(err))
}
