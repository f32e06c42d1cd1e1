package dashboard

import (
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/wire"
)

var clusterRoutes = routes{"GET /ui/cluster/keys": (*visit).sealingKeys}

// lag is how many log entries the slowest replica of a shard has still to apply.
func lag(s wire.Shard) (most uint64) {
	for _, n := range s.Behind {
		most = max(most, n)
	}
	return most
}

type clusterBody struct {
	wire.Cluster
	Held       map[string]int // replicas by node
	Leaderless int            // shards
	Status     status         // without findings
	// Findings are those about nodes, such as late refreshes.
	Findings   []finding
	Advice     []wire.Advice
	Backups    *wire.BackupSchedule // nil: no node reports a schedule
	LastBackup wire.Time            // scheduled or not
	SeesKeys   bool                 // the visitor may see the sealing keys and the backups
}

// Interval returns the time between two backups in words.
func (b clusterBody) Interval() string {
	return strings.TrimPrefix(relative(max(time.Duration(b.Backups.EverySeconds)*time.Second, time.Minute)), "in ")
}

// cluster answers GET /ui/cluster.
func (v *visit) cluster() error {
	c, err := v.api().Cluster(v.r.Context())
	if err != nil {
		return err
	}
	st, err := v.health()
	if err != nil {
		return err
	}
	b := clusterBody{Cluster: c, Held: map[string]int{}, Advice: st.Advice, Backups: st.Backups, LastBackup: st.LastBackupAt, SeesKeys: v.key.Everywhere()}
	for _, f := range v.findings(st, st.Findings) {
		if strings.HasPrefix(f.Path, "/ui/cluster") {
			b.Findings = append(b.Findings, f)
		}
	}
	st.Healthy = len(b.Findings) == 0
	if b.Status = ofAll(st); b.Status.Look == rating.Good {
		b.Status.Text = "Every shard has a leader, and refreshes are on time."
	}
	for _, s := range c.Shards {
		if s.Owner == "" {
			b.Leaderless++
		}
		for _, node := range s.Replicas {
			b.Held[node]++
		}
	}
	slices.SortStableFunc(b.Shards, func(a, b wire.Shard) int { return min(len(a.Owner), 1) - min(len(b.Owner), 1) }) // those without a leader first
	return v.show("cluster", "Cluster & backups", b)
}

// sealingKeysBody is a page of the sealing keys.
type sealingKeysBody struct {
	wire.SealKeyList
	Later bool // it is not the first page
}

// sealingKeys answers GET /ui/cluster/keys. It is a page of its own because every node has to count its sealed
// values for it, and the page of the nodes must also open while that fails.
func (v *visit) sealingKeys() error {
	list, err := v.api().SealKeys(v.r.Context(), "", v.value("cursor"), tenantsAtOnce)
	if err != nil {
		return err
	}
	tenants := make([]string, len(list.Keys))
	for i, k := range list.Keys {
		tenants[i] = k.Tenant
	}
	v.loadTenants(tenants)
	return v.show("sealingkeys", "Sealing keys", sealingKeysBody{list, v.value("cursor") != ""})
}
