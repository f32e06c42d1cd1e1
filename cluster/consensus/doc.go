// Package consensus replicates the data of grantd with raft. There is one raft group
// (github.com/hashicorp/raft) for each shard of accounts, and one, [MetaGroup], for
// everything else. All groups of a node share its storage.DB.
//
// To change data, call [Group.Propose] with a storage.Batch on the node that leads the
// group. The batch becomes an entry of the group's log, is copied to the other
// replicas, and is applied by each of them once a majority has it on disk. Then Propose
// returns. A single node runs the same groups with one voter each. In a cluster, the
// caller opens and closes groups, and changes their members and leaders while they are
// in use.
//
// It promises:
//   - After Propose returned without an error, the batch is on the disks of a majority
//     and applied on this node. All replicas apply the same batches in the same order.
//   - Only batches of a leader are applied.
//   - [Host.Leadership] reports a new leadership only when the leader's state is
//     complete.
//   - If the outcome of a batch cannot be known after a fault, the error says so. It is
//     never reported as failed.
//   - Changing members or leaders loses no batch.
//
// Other packages decide what a batch contains (storage), which node holds which group
// (cluster/placement), and how messages travel between nodes (cluster/link). Types of
// the raft library are not part of the API, except in [Config].Transport.
//
// Where to look: a batch is proposed in group.go, waits in pending.go, is stored by
// logstore.go and applied by fsm.go. open.go, prepare.go and close.go open and close a
// group; members.go and transfer.go change its members and leader. lease.go decides
// whether a leader may answer reads. shard.go, kv.go and outbox.go are the views of a
// group for the rest of grantd.
//
// Further subjects:
//
//   - readlease.go lets a follower answer reads. readgrants.go makes a write wait for such followers, and
//     succession.go makes a new leader wait for the leases of its predecessor.
//   - promises.go and recover.go keep a node with a restored disk from voting until it has caught up.
//   - newvoters.go lets a replica vote for a member that it has not heard of yet.
//   - idle.go lets groups without work become idle.
//   - retention.go and earlytrim.go decide how long logs are kept, and snapshots.go how many snapshots are sent at once.
//
// DESIGN.md in this folder explains the decisions.
package consensus
