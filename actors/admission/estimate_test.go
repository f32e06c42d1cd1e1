package admission_test

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/grantd/grantd/actors/health"
	"github.com/grantd/grantd/internal/model"
)

// job is callers who arrive evenly, and what has become of them.
type job struct {
	tenant           string
	tenants, callers int
	over, provider   time.Duration

	served, late, refused atomic.Int64
}

func (j *job) run(n *node) {
	in, _ := n.Integration("crm")
	var callers sync.WaitGroup
	for i := range j.callers {
		callers.Go(func() {
			arrived := time.Now()
			r := health.Request{Work: model.WorkRefresh, Integration: in, Account: client(fmt.Sprint(j.tenant, i%j.tenants)), Urgency: requested}
			err := n.controller.Call(n.t.Context(), r, func() error {
				wait(j.provider)
				return nil
			})
			switch {
			case err != nil:
				j.refused.Add(1)
			case time.Since(arrived) > model.RefreshWaitTimeout:
				j.late.Add(1)
			default:
				j.served.Add(1)
			}
		})
		wait(j.over / time.Duration(j.callers))
	}
	callers.Wait()
}

func (j *job) String() string {
	return fmt.Sprintf("%d tenants, provider %v: %d served, %d late, %d refused", j.tenants, j.provider, j.served.Load(), j.late.Load(), j.refused.Load())
}

// forProviders runs a test with fast and slow providers. The job has as many callers as can be served in a period.
func forProviders(t *testing.T, period time.Duration, test func(*testing.T, *node, *job)) {
	const ms = time.Millisecond
	for provider, places := range map[time.Duration]int{20 * ms: 2, 300 * ms: 32, 1000 * ms: 32, 3000 * ms: 256, 8000 * ms: 256} {
		for _, tenants := range []int{1, 20, 100_000} {
			onNode(t, func(t *testing.T, n *node) {
				n.controller.Policy.Concurrency = places
				test(t, n, &job{tenants: tenants, provider: provider, callers: places * int(period/provider)})
			})
		}
	}
}

func TestCallersWhoCanBeServedInTimeAreNotRefused(t *testing.T) {
	forProviders(t, 8*time.Second, func(t *testing.T, n *node, j *job) {
		j.callers, j.over = j.callers*3/4, 2*time.Second
		j.run(n)
		j.run(n) // Now the lane knows the provider.
		if j.late.Load()+j.refused.Load() > 0 {
			t.Error(j)
		}
	})
}

func TestExcessCallersAreRefusedAndThePlacesStayInUse(t *testing.T) {
	const period = 32 * time.Second
	forProviders(t, period, func(t *testing.T, n *node, j *job) {
		(&job{tenants: 1, callers: 1, provider: j.provider}).run(n)
		capacity := int64(j.callers)
		j.callers, j.over = 3*j.callers, period
		j.run(n)
		if j.served.Load() < capacity*8/10 || j.late.Load() > capacity/5 {
			t.Errorf("%v; the capacity is %d", j, capacity)
		}
	})
}

func TestOneTenantsBacklogDoesNotHaveAnotherRefused(t *testing.T) {
	for _, provider := range []time.Duration{200 * time.Millisecond, 3 * time.Second} {
		onNode(t, func(t *testing.T, n *node) {
			n.controller.Policy.Concurrency = 16
			big := &job{tenant: "big", tenants: 1, callers: 4000, over: 20 * time.Second, provider: provider}
			small := &job{tenant: "small", tenants: 1, callers: 10, over: big.over, provider: provider}
			var both sync.WaitGroup
			both.Go(func() { big.run(n) })
			small.run(n)
			both.Wait()
			if big.refused.Load() == 0 || small.served.Load() != 10 {
				t.Errorf("%v; beside it %v", big, small)
			}
		})
	}
}

func TestForcedRefreshesJoinOnlyAShortQueue(t *testing.T) {
	for provider, want := range map[time.Duration]error{20 * time.Millisecond: nil, 3 * time.Second: model.ErrOverloaded} {
		onNode(t, func(t *testing.T, n *node) {
			(&job{tenants: 1, callers: 1, provider: provider}).run(n)
			n.queueUp(384, requested)
			forced := n.enter(client("a"), health.Urgency{Urgent: true, WaitsBriefly: true})
			if err := forced.Check(); !errors.Is(err, want) {
				t.Errorf("provider %v: a forced refresh gets %v, want %v", provider, err, want)
			}
			if err := n.enter(client("a"), requested).Check(); err != nil {
				t.Errorf("provider %v: a caller without a token gets %v", provider, err)
			}
		})
	}
}
