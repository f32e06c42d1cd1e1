package exchange_test

import (
	"errors"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// TestNoCodeIsSentTwiceAfterAKill kills the shard's leader at each step. The account is then complete or absent.
func TestNoCodeIsSentTwiceAfterAKill(t *testing.T) {
	const stepAnswered = "answered"
	for name, nodes := range map[string][]string{"alone": alone, "cluster": threeNodes} {
		for _, step := range []string{stepDiscovery, stepExchange, stepIssued, stepDescribe, stepAnswered} {
			t.Run(name+"/"+step, func(t *testing.T) {
				inRig(t, nodes, func(r *rig) {
					e := withCode("ada-1")
					e.User = "u1"
					held := r.provider.hold(step)
					answer := r.begin(r.at, e)
					if step == stepAnswered {
						r.wantResult(<-answer, model.ExchangeCreated)
					} else {
						<-held.reached
						defer func() { <-answer }()
					}
					sent, _, _ := r.provider.counts()
					r.cluster.Kill(r.leader())
					close(held.open)
					if len(nodes) == 1 {
						r.startAlone() // It need not wait for the claim of its former process.
					} else {
						time.Sleep(time.Minute + time.Second)
					}

					if step == stepAnswered {
						r.wantResult(r.send(e), model.ExchangeUnchanged)
					} else {
						r.wantFailure(r.send(e), "code_used")
						if _, err := r.account(); !errors.Is(err, model.ErrNotFound) {
							r.Fatalf("the account: %v", err)
						}
					}
					r.wantExchanges(sent)
					e.Code = model.NewSecret("ada-2")
					if o := r.send(e); o.err != nil || o.Account.User != "u1" {
						r.Fatalf("a new code: %v, with the user %q", o.err, o.Account.User)
					}
					r.wantNewestTokens("ada")
				})
			})
		}
	}
}

func TestAGrantReachesTheNextLeader(t *testing.T) {
	inRig(t, threeNodes, func(r *rig) {
		former := r.leader()
		exchanging := r.provider.hold(stepIssued)
		answer := r.begin(former, r.pageLoad("acme"))
		<-exchanging.reached
		r.cluster.Cut(former, "")
		r.cluster.Cut("", former)
		r.cluster.Await(20*time.Second, "another leader", func() bool { return r.leader() != former && r.leader() != "" })
		time.Sleep(3 * time.Second)

		// A second exchange would end the tokens that the former leader is about to store.
		r.wantError(r.send(r.pageLoad("acme")), model.ErrProviderUnavailable)
		close(exchanging.open)
		r.cluster.Heal(former, "")
		r.cluster.Heal("", former)
		r.wantResult(<-answer, model.ExchangeCreated)
		r.cluster.Balance() // The meta group may not have recovered from the partition yet.
		r.cluster.AwaitMetaLeader()
		r.wantResult(r.send(r.pageLoad("acme")), model.ExchangeUnchanged)
		r.wantExchanges(1)
		r.wantNewestTokens("acme")
	})
}
