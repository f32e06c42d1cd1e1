package node_test

import (
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
)

// Half of the grants are in a source twice, and a node fails at some moment of the import.
func TestABulkImportGivesEachRotatingTokenOneAccountThroughAFailover(t *testing.T) {
	t.Parallel()
	const grants, length = 40, 4 * time.Second
	for seed := range uint64(4) {
		synctest.Test(t, func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			moment := func() <-chan time.Time { return time.After(time.Duration(random.Int64N(int64(length)))) }
			c := nodetest.Start(t, nodetest.Options{})
			c.Fill(t.Context(), "n1", 1)
			c.Balance()
			nodes := []model.Accounts{c.Core("n1").Accounts(), c.Core("n3").Accounts()}
			refOf := func(grant, row int) model.Ref {
				return model.Ref{Tenant: fmt.Sprint("t", row), ID: fmt.Sprint("a", grant)}
			}
			var lines sync.WaitGroup
			for grant := range grants {
				in := c.Grant(refOf(grant, 0))
				for row := range 1 + grant%2 {
					line, due := in, moment()
					line.Ref = refOf(grant, row)
					lines.Go(func() {
						<-due
						if _, err := nodes[row].ImportNewer(t.Context(), line, false); err != nil && grant%2 == 0 {
							t.Errorf("seed %d: the only line of grant %d was refused: %v", seed, grant, err)
						}
					})
				}
			}
			<-moment()
			c.Kill("n2")
			lines.Wait()
			for grant := 1; grant < grants; grant += 2 {
				_, lacksFirst := nodes[0].Account(t.Context(), refOf(grant, 0))
				_, lacksSecond := nodes[0].Account(t.Context(), refOf(grant, 1))
				if lacksFirst == nil && lacksSecond == nil {
					t.Errorf("seed %d: two accounts have grant %d", seed, grant)
				}
			}
		})
	}
}
