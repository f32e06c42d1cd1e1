package node_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/grantd/grantd/cluster/member"
	"github.com/grantd/grantd/cluster/placement"
	"github.com/grantd/grantd/envelope"
	"github.com/grantd/grantd/internal/backup/bucket"
	"github.com/grantd/grantd/internal/fencing"
	"github.com/grantd/grantd/internal/node"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/storage/storagetest"
	"github.com/grantd/grantd/tests/support/s3"
)

// markEvery is a minute for users.
const markEvery = 6 * time.Second

// meeting is a bucket at which the nodes of several tests meet their copies. A process is known by the
// region that it names.
type meeting struct {
	*s3.Server
	mu      sync.Mutex
	regions map[string]*copies
}

func newMeeting(t *testing.T) *meeting {
	t.Helper()
	m := &meeting{Server: s3.Start(t), regions: map[string]*copies{}}
	m.Misbehave(func(r *http.Request) (int, string) {
		scope := strings.Split(r.Header.Get("Authorization"), "/") // key, date, region, …
		if len(scope) < 3 {
			return 0, ""
		}
		m.mu.Lock()
		c := m.regions[scope[2]]
		m.mu.Unlock()
		return c.answer(scope[2], r)
	})
	return m
}

// enter returns a region for a new process.
func (m *meeting) enter(c *copies) string {
	m.mu.Lock()
	defer m.mu.Unlock()
	region := fmt.Sprint("process-", len(m.regions))
	m.regions[region] = c
	return region
}

// copies are processes over copies of one node's data, which meet only at a bucket.
type copies struct {
	*nodetest.Cluster
	kek     *envelope.KEK
	t       *testing.T
	service *meeting
	account string // file with the credentials
	prefix  string

	mu     sync.Mutex
	region map[string]string // of the newest process at each host
	away   map[string]bool   // regions whose requests do not arrive
	fault  s3.Fault          // for the others
}

func newCopies(t *testing.T, service *meeting, prefix string) *copies {
	t.Helper()
	kek := nodetest.KEK(t)
	c := &copies{
		kek:     kek,
		Cluster: nodetest.New(t, nodetest.Options{Expect: 1, KEK: func() *envelope.KEK { return kek }}), t: t, service: service, prefix: prefix,
		account: filepath.Join(t.TempDir(), "s3"), region: map[string]string{}, away: map[string]bool{},
	}
	var lines []string
	for _, v := range service.Environ() {
		if name, value, _ := strings.Cut(v, "="); strings.HasPrefix(name, "AWS_ACCESS") || strings.HasPrefix(name, "AWS_SECRET") {
			lines = append(lines, name+" = "+value)
		}
	}
	if err := os.WriteFile(c.account, []byte(strings.Join(lines, "\n")), 0o600); err != nil {
		t.Fatal(err)
	}
	return c
}

// answer is what the bucket answers to a process before it looks at the request.
func (c *copies) answer(region string, r *http.Request) (status int, code string) {
	c.mu.Lock()
	away, fault := c.away[region], c.fault
	c.mu.Unlock()
	switch {
	case away:
		return s3.Away, ""
	case fault != nil:
		return fault(r)
	}
	return 0, ""
}

// open starts a process of node n1 at a host, with the disk that is there. sent counts what it sends to
// the provider.
func (c *copies) open(host string) (sent *atomic.Int64, err error) {
	c.t.Helper()
	return c.openWith(host, host)
}

// openWith says which files the process finds: a copy of a whole disk has the same.
func (c *copies) openWith(host, files string) (sent *atomic.Int64, err error) {
	c.t.Helper()
	sent = new(atomic.Int64)
	cfg := c.Config(host, true)
	cfg.Name, cfg.DirID, cfg.PublicURL = "n1", files, "http://"+host
	cfg.Transport = tallied{cfg.Transport, sent}
	c.meetAtBucket(host, &cfg)
	return sent, c.OpenAt(within(c.t, time.Minute), host, cfg)
}

// meetAtBucket lets the next process at a host use the bucket.
func (c *copies) meetAtBucket(host string, cfg *node.CoreConfig) {
	c.t.Helper()
	region := c.service.enter(c)
	c.mu.Lock()
	c.region[host] = region
	c.mu.Unlock()
	at, err := bucket.Parse("s3://" + s3.Bucket + "/" + c.prefix)
	if err != nil {
		c.t.Fatal(err)
	}
	cfg.MarkInterval = markEvery
	if cfg.Bucket, err = bucket.Open(c.t.Context(), bucket.Config{Address: at, Endpoint: c.service.URL, Region: region, Credentials: c.account}); err != nil {
		c.t.Fatal(err)
	}
}

// runs starts a process that must go on.
func (c *copies) runs(host string) {
	c.t.Helper()
	if _, err := c.open(host); err != nil {
		c.t.Fatalf("%s: %v", host, err)
	}
}

// refused starts a process that must end before it asks the provider.
func (c *copies) refused(host string) {
	c.t.Helper()
	sent, err := c.open(host)
	if !errors.Is(err, fencing.ErrStaleCopy) || sent.Load() > 0 {
		c.t.Errorf("%s ends with %v, after %d requests to the provider", host, err, sent.Load())
	}
}

// kill ends a process as a power failure does: nothing that it sends arrives from then on.
func (c *copies) kill(host string) {
	c.t.Helper()
	c.mu.Lock()
	c.away[c.region[host]] = true
	c.mu.Unlock()
	c.Kill(host)
}

// misbehave sets what the bucket does.
func (c *copies) misbehave(f s3.Fault) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.fault = f
}

// marked waits until a process has left so many marks. A mark is stored when the process sends its next
// request about marks.
func (c *copies) marked(host string, times int32) {
	c.t.Helper()
	c.mu.Lock()
	region := c.region[host]
	c.mu.Unlock()
	var sent, stored atomic.Int32
	c.misbehave(func(r *http.Request) (int, string) {
		if strings.Contains(r.URL.Path, "/marks/") && strings.Contains(r.Header.Get("Authorization"), "/"+region+"/") {
			stored.Store(sent.Load())
			if r.Method == http.MethodPut {
				sent.Add(1)
			}
		}
		return 0, ""
	})
	defer c.misbehave(nil)
	c.Await(time.Minute, "marks of "+host, func() bool { return stored.Load() >= times })
}

// ends waits until a process has given up, and checks why.
func (c *copies) ends(host string) {
	c.t.Helper()
	c.Await(time.Minute, host+" gives up", func() bool { return c.Ended(host) != nil })
	if err := c.Ended(host); !errors.Is(err, fencing.ErrStaleCopy) || !c.Core(host).Quiet() {
		c.t.Errorf("%s ends with %v; quiet is %v", host, err, c.Core(host).Quiet())
	}
}

// goesOn checks that a process has not given up after more marks, and refreshes.
func (c *copies) goesOn(host string) {
	c.t.Helper()
	c.marked(host, 1)
	if err := c.Ended(host); err != nil || c.Core(host).Quiet() {
		c.t.Errorf("%s ends with %v; quiet is %v", host, err, c.Core(host).Quiet())
	}
	refreshAll(c.t, c.Cluster, host, 2)
}

func (c *copies) copy(from, to string) *storagetest.Disk {
	d := c.CopyDisk(from)
	c.PutBack(to, d)
	return d
}

// TestOneCopyOfASingleNodeGoesOn: copies of its data meet at the bucket of the backups.
func TestOneCopyOfASingleNodeGoesOn(t *testing.T) {
	t.Parallel()
	long(t)
	service := newMeeting(t)
	for name, test := range map[string]func(c *copies){
		"a copy is started beside the node": func(c *copies) {
			for range 2 {
				c.copy("n1", "copy")
				c.refused("copy")
				c.refused("copy") // its supervisor starts it again
				c.goesOn("n1")
				c.Stop("n1")
				c.runs("n1")
			}
		},
		"a machine is cloned": func(c *copies) { // its files look as before
			c.copy("n1", "clone")
			if _, err := c.openWith("clone", "n1"); err != nil {
				c.t.Fatal(err)
			}
			c.ends("clone")
			c.goesOn("n1")
		},
		"the node crashes beside its clone": func(c *copies) {
			c.copy("n1", "clone")
			if _, err := c.openWith("clone", "n1"); err != nil {
				c.t.Fatal(err)
			}
			c.marked("n1", 1)
			c.kill("n1")
			c.runs("n1")
			c.ends("clone")
			c.goesOn("n1")
		},
		"a snapshot is put back after a crash": func(c *copies) {
			old := c.CopyDisk("n1")
			c.marked("n1", 2)
			c.kill("n1")
			c.PutBack("n1", old)
			c.refused("n1")
			c.misbehave(func(*http.Request) (int, string) { return s3.Away, "" })
			c.refused("n1") // it has noted that itself
		},
		"the old place of a node that has moved is started": func(c *copies) {
			snapshot := c.CopyDisk("n1")
			c.Stop("n1")
			last := c.CopyDisk("n1")
			c.copy("n1", "moved")
			c.runs("moved")
			for _, disk := range []*storagetest.Disk{snapshot, last} {
				c.PutBack("n1", disk)
				c.refused("n1")
				c.goesOn("moved")
			}
		},
		"two copies are started at once": func(c *copies) {
			c.Stop("n1")
			c.copy("n1", "a")
			c.copy("n1", "b")
			var both sync.WaitGroup
			var refused atomic.Int32
			for _, host := range []string{"a", "b"} {
				both.Go(func() {
					if _, err := c.open(host); err != nil {
						refused.Add(1)
					}
				})
			}
			both.Wait()
			c.Await(time.Minute, "one of them gives up", func() bool {
				return int(refused.Load())+len(c.gaveUp("a", "b")) == 1
			})
			for _, host := range c.Names() {
				if c.Ended(host) == nil {
					c.goesOn(host)
				}
			}
		},
		"the bucket is away": func(c *copies) {
			old := c.CopyDisk("n1")
			c.marked("n1", 2)
			c.misbehave(func(*http.Request) (int, string) { return s3.Away, "" })
			c.PutBack("copy", old)
			c.runs("copy") // it cannot know
			refreshAll(c.t, c.Cluster, "n1", 1)
			c.kill("n1")
			began := time.Now()
			c.runs("n1")
			if took := time.Since(began); took > 20*time.Second {
				c.t.Errorf("the start took %v", took)
			}
			c.misbehave(nil)
			c.ends("copy")
			c.goesOn("n1")
		},
		"something else has written the mark": func(c *copies) {
			for _, key := range c.service.Keys(c.t, c.prefix+"/marks/") {
				c.service.Do(c.t, http.MethodPut, "/"+key, []byte(`{"document":{"trail":{"starts":[{"id":"x","n":9}]}}}`))
			}
			c.Stop("n1")
			c.runs("n1")
			c.goesOn("n1")
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newCopies(t, service, strings.ReplaceAll(name, " ", "-"))
			c.runs("n1")
			c.Fill(t.Context(), "n1", 2)
			c.marked("n1", 1)
			test(c)
		})
	}
}

// TestTheClockOfTheBucketIsBehind: no decision depends on it.
func TestTheClockOfTheBucketIsBehind(t *testing.T) {
	t.Parallel()
	long(t)
	c := newCopies(t, newMeeting(t), "clock")
	c.service.Advance(-8 * time.Hour)
	c.runs("n1")
	c.Fill(t.Context(), "n1", 2)
	c.marked("n1", 1)
	old := c.CopyDisk("n1")
	c.goesOn("n1")
	c.Stop("n1")
	c.runs("n1")
	c.goesOn("n1")
	c.PutBack("copy", old)
	c.refused("copy")
}

// gaveUp returns which of the hosts have a process that has given up.
func (c *copies) gaveUp(hosts ...string) (all []string) {
	for _, host := range hosts {
		if c.Ended(host) != nil {
			all = append(all, host)
		}
	}
	return all
}

// TestANodeNeverLosesAgainstItsOwnMark: it is killed at any moment around the write of its mark, and
// starts again at once.
func TestANodeNeverLosesAgainstItsOwnMark(t *testing.T) {
	slow(t)
	t.Parallel()
	c := newCopies(t, newMeeting(t), "crashes")
	c.runs("n1")
	c.Fill(t.Context(), "n1", 2)
	for _, arrives := range []bool{false, true, true, false} {
		writing, killed := make(chan struct{}), make(chan struct{})
		var once sync.Once
		c.misbehave(func(r *http.Request) (status int, code string) {
			if r.Method == http.MethodPut {
				once.Do(func() {
					close(writing)
					<-killed
					if !arrives {
						status = s3.Away
					}
				})
			}
			return status, code
		})
		<-writing
		c.kill("n1")
		close(killed)
		began := time.Now()
		c.runs("n1")
		t.Logf("the start took %v", time.Since(began))
		refreshAll(t, c.Cluster, "n1", 2)
	}
	c.misbehave(nil)
	c.goesOn("n1")
}

// TestNodesWithOnePrefixLeaveEachOtherAlone, although each cluster should have its own.
func TestNodesWithOnePrefixLeaveEachOtherAlone(t *testing.T) {
	slow(t)
	t.Parallel()
	service := newMeeting(t)
	one := newCopies(t, service, "common")
	one.runs("n1")
	one.Fill(t.Context(), "n1", 2)
	one.marked("n1", 2)
	other := newCopies(t, service, "common")
	other.runs("n1")
	other.Fill(t.Context(), "n1", 2)
	other.goesOn("n1")
	if keys := service.Keys(t, "common/marks/"); len(keys) != 2 {
		t.Errorf("marks: %q", keys)
	}
	if err := one.Ended("n1"); err != nil {
		t.Error(err)
	}
	refreshAll(t, one.Cluster, "n1", 2)
}

// TestTheLaterOfTwoTakeoversWins: one backup was restored twice, and the two clusters meet only at the
// bucket.
func TestTheLaterOfTwoTakeoversWins(t *testing.T) {
	t.Parallel()
	long(t)
	service := newMeeting(t)
	for name, alone := range map[string]bool{"nodes without a cluster": true, "clusters": false} {
		for _, equal := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s, equal turns %v", name, equal), func(t *testing.T) {
				c := newCopies(t, service, fmt.Sprintf("takeovers-%v-%v", alone, equal))
				c.runs("n1")
				c.Fill(t.Context(), "n1", 2)
				if equal { // a clock was far ahead at an earlier takeover
					ahead := placement.Turn{Format: 1, Number: uint64(time.Now().Add(time.Hour).UnixMilli())}
					c.setTurn("n1", ahead)
				}
				b := backUp(t, c.Cluster, "n1")
				c.Stop("n1")
				part(c.Cluster, "x", "y")
				for _, host := range []string{"x", "y"} {
					restore(t, c.Cluster, host, b, c.kek)
					cfg := c.Config(host, alone)
					c.meetAtBucket(host, &cfg)
					if err := c.OpenAt(within(t, time.Minute), host, cfg); err != nil {
						t.Fatal(err)
					}
				}
				takeOver(t, c.Cluster, "x")
				c.Await(time.Minute, "the note", func() bool { return len(service.Keys(t, c.prefix+"/takeover.json")) > 0 })
				takeOver(t, c.Cluster, "y")
				first, second := c.turn("x"), c.turn("y")
				if (first.Number == second.Number) != equal {
					t.Fatalf("turns: %+v, %+v", first, second)
				}
				c.Await(time.Minute, "the first one gives up", func() bool { return c.Ended("x") != nil })
				if err := c.Ended("x"); !errors.Is(err, member.ErrSucceeded) || !c.Core("x").Quiet() {
					t.Errorf("it ends with %v", err)
				}
				c.Stop("y")
				cfg := c.Config("y", alone)
				c.meetAtBucket("y", &cfg)
				if err := c.OpenAt(within(t, time.Minute), "y", cfg); err != nil || c.Core("y").Quiet() {
					t.Errorf("the second one starts again: %v", err)
				}
			})
		}
	}
}

func (c *copies) turn(host string) placement.Turn {
	c.t.Helper()
	turn, err := placement.TurnOf(c.Core(host).Member.KV())
	if err != nil {
		c.t.Fatal(err)
	}
	return turn
}

func (c *copies) setTurn(host string, turn placement.Turn) {
	c.t.Helper()
	err := placement.ChangeSetting(c.t.Context(), c.Core(host).Member.WriteThrough(), placement.SettingTurn, func([]byte) ([]byte, error) { return json.Marshal(turn) })
	if err != nil {
		c.t.Fatal(err)
	}
}
