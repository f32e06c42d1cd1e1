package wire

// States of a node.
const (
	NodeAlive   = "alive"
	NodeSuspect = "suspect"
	NodeDead    = "dead"
	NodeJoining = "joining"
	NodeLeaving = "leaving"
	// NodeRemoved occurs only in a NodeRemoval.
	NodeRemoved = "removed"
)

// Why a node is unfit to lead and to serve.
const (
	UnfitDrained   = "drained"
	UnfitDisk      = "disk"
	UnfitClock     = "clock"
	UnfitPeers     = "peers"
	UnfitProviders = "providers"
)

// Cluster holds the nodes and the shards of the cluster.
type Cluster struct {
	Nodes  []Node  `json:"nodes"`
	Shards []Shard `json:"shards"`
}

// Node is a node of the cluster.
type Node struct {
	ID    string `json:"id"`
	Addr  string `json:"addr"`
	State string `json:"state" values:"NodeAlive..NodeLeaving"`
	// The number of shards that the node leads.
	ShardsOwned int `json:"shards_owned" minimum:"0"`
	// The node's version of grantd. It is empty if the version is not known.
	Version string `json:"version"`
	// The number of raft groups that the node cannot lead yet, because its disk is a copy or was restored from
	// a snapshot.
	CatchingUp int `json:"catching_up,omitempty" minimum:"1"`
	// The node's availability zone, if it names one.
	Zone string `json:"zone,omitempty"`
	// True if an operator has drained the node.
	Drained bool `json:"drained,omitempty"`
	// Why the node is unfit to lead and to serve: it is drained, its disk is slow, its clock is wrong, or it
	// cannot reach other nodes or providers. A node that is fit does not have this field.
	Unfit string `json:"unfit,omitempty" values:"UnfitDrained..UnfitProviders"`
	// True if the node is set aside because it is unfit. It then leads no shards, is not ready, and forwards
	// requests to other nodes. An unfit node stays in service while the cluster cannot spare it.
	SetAside bool `json:"set_aside,omitempty"`
}

// NodeRemoval is the progress of a node's removal.
//
// It is the answer of DELETE /v1/cluster/nodes/{id}.
type NodeRemoval struct {
	ID    string `json:"id"`
	State string `json:"state" values:"NodeLeaving.."`
	// The number of shards that the node still stores.
	ShardsLeft int `json:"shards_left" minimum:"0"`
}

// Takeover is the result of a takeover.
//
// It is the answer of POST /v1/takeover.
type Takeover struct {
	// True if the cluster was already contacting providers, so that nothing has changed.
	Already bool `json:"already"`
	// The nodes of the original cluster that did not answer. They must never be started again.
	Silent []string `json:"silent"`
	// Nodes of the original cluster that are running although this cluster has taken over. Stop them, because
	// their refreshes invalidate this cluster's tokens.
	Running []string `json:"running,omitempty"`
	// Those of the silent nodes that turned out to be running, and were told to exit.
	Ended []string `json:"ended,omitempty"`
	// True if this cluster will tell nodes of the original cluster to exit when they start again, provided
	// that it can reach them. A single node cannot do that.
	Called bool `json:"called"`
}

// Shard is a shard and the nodes that store it.
type Shard struct {
	// The shard's number, counted from 0.
	ID int `json:"id" minimum:"0"`
	// The id of the node that leads the shard. It is empty while the shard has no leader.
	Owner string `json:"owner"`
	// The leader's raft term.
	Term     uint64   `json:"term" minimum:"0"`
	Replicas []string `json:"replicas"`
	// For each replica that lags, the number of log entries that it has yet to apply. Nodes that did not
	// answer are left out.
	Behind map[string]uint64 `json:"behind,omitempty" minimum:"1"`
}
