package health

import (
	"maps"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/activity/audit"
	"github.com/grantd/grantd/internal/activity/audit/retention"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/monitoring/apioutage"
)

// Report is what a node says about itself and the shards that it leads. The names in JSON are
// sent between nodes.
type Report struct {
	Node string `json:"node"`
	// Shards are those that the node leads and whose accounts it has counted.
	Shards   []uint16      `json:"shards"`
	Accounts []model.Count `json:"accounts"` // of these shards
	// Refreshes has how many refreshes of these shards are due in each minute from RefreshesFrom on,
	// the overdue ones in the first; empty: there were too many to count.
	Refreshes     []int     `json:"refreshes,omitempty"`
	RefreshesFrom time.Time `json:"refreshes_from,omitzero"`
	// RefreshErrors are the token requests of the last hour that brought no token, by class.
	RefreshErrors map[string]int `json:"refresh_errors,omitempty"`
	// RevocationsFailed has when the node last gave up a revocation, by integration, for a day.
	RevocationsFailed map[string]time.Time `json:"revocations_failed,omitempty"`
	// Providers has how the token requests of integrations have gone lately, and Receivers how the
	// deliveries to webhooks go.
	Providers map[string]model.ProviderHealth `json:"providers,omitempty"`
	Receivers map[string]model.ReceiverHealth `json:"receivers,omitempty"`
	// HeldBack has the integrations whose refreshes queue for the limit of a host.
	HeldBack map[string]model.HeldBack `json:"held_back,omitempty"`
	// Calls has how the calls that the node has proxied have gone lately, by integration.
	Calls map[string]apioutage.Observation `json:"calls,omitempty"`
	// Late is the largest delay of a scheduled refresh in the last minutes, as far as the node
	// itself is the cause.
	Late time.Duration `json:"late"`
	// Expired are the integrations at which such a delay has outlasted a token in the last minute.
	Expired []string `json:"expired,omitempty"`
	// RestAfter is the node's setting refresh.rest_after.
	RestAfter time.Duration `json:"rest_after,omitempty"`
	// Settings has digests of the settings that must be equal on all nodes; see package agreement.
	Settings map[string]string `json:"settings,omitempty"`
	// Parked is the sum of the parked deliveries in Receivers. Only nodes of 1.4.0 read it.
	Parked int `json:"parked"`
	// DiskFree and DiskSize are in bytes. DiskSize is 0 if the disk does not report them.
	DiskFree uint64 `json:"disk_free"`
	DiskSize uint64 `json:"disk_size"`
	// StoreBytes is the size of the store's files, which include the audit log. AuditLog is nil until the node has
	// measured that log.
	StoreBytes uint64              `json:"store_bytes,omitempty"`
	AuditLog   *retention.Forecast `json:"audit_log,omitempty"`
	// AuditOff is set if the node records nothing in the audit log.
	AuditOff bool `json:"audit_off,omitempty"`
	// AuditBlocks says whether the node's copies of the audit log still have blocks. It is zero while audit.pack is on.
	AuditBlocks audit.Blocks `json:"audit_blocks,omitempty"`
	// DamagedLogs are the paths of the write-ahead logs that have lost acknowledged writes.
	DamagedLogs []string `json:"damaged_logs,omitempty"`
	// Certificates has the expiry of each certificate by its setting, such as "http.tls".
	Certificates map[string]time.Time `json:"certificates,omitempty"`
	// Rotation says why tenants' keys cannot be replaced, and RotationSince since when; empty:
	// nothing is wrong.
	Rotation      string    `json:"rotation,omitempty"`
	RotationSince time.Time `json:"rotation_since,omitzero"`
	// KEK says why the key-encryption key does not open the data, and KEKSince since when; empty: it
	// does, so that the node can start again.
	KEK      string    `json:"kek,omitempty"`
	KEKSince time.Time `json:"kek_since,omitzero"`
	// KeysInData names the key files that the node takes from its data directory, and UnusedKeysInData the others there.
	KeysInData       []string `json:"keys_in_data,omitempty"`
	UnusedKeysInData []string `json:"unused_keys_in_data,omitempty"`
	// Proxy says why no request gets through the outgoing proxy, and ProxySince since when; empty:
	// nothing is wrong.
	Proxy      string    `json:"proxy,omitempty"`
	ProxySince time.Time `json:"proxy_since,omitzero"`
	// Purge says why erased data stays in the node's files, and PurgeSince since when; empty: nothing is wrong.
	Purge      string    `json:"purge,omitempty"`
	PurgeSince time.Time `json:"purge_since,omitzero"`
	// Backup says why the cluster is not backed up, and BackupSince since when; empty: nothing is
	// wrong, or another node makes the backups.
	Backup      string    `json:"backup,omitempty"`
	BackupSince time.Time `json:"backup_since,omitzero"`
	// BackupProbe is what the node has last read in the folder of the backups; see package schedule.
	BackupProbe string `json:"backup_probe,omitempty"`
	// Backups is the node's schedule for backups; nil: it has none.
	Backups *BackupSchedule `json:"backups,omitempty"`
}

// BackupSchedule says where a node stores backups when it is its turn, and when the last one was made.
type BackupSchedule struct {
	Address string        `json:"address"`
	Every   time.Duration `json:"every"`
	Keep    int           `json:"keep"`
	Last    time.Time     `json:"last,omitzero"` // zero: the node knows of none
	// KeepsDeleted is set if the bucket has versions, and no rule is known that deletes them.
	KeepsDeleted bool `json:"keeps_deleted,omitempty"`
	// BesideData is set if the address is a folder on the file system of the node's data.
	BesideData bool `json:"beside_data,omitempty"`
}

// Backups returns the schedule of the node that knows of the newest backup, or nil if no node has one.
func (f *Facts) Backups() (newest *BackupSchedule) {
	for _, r := range f.Reports {
		if r.Backups != nil && (newest == nil || r.Backups.Last.After(newest.Last)) {
			newest = r.Backups
		}
	}
	return newest
}

// LastBackup returns when the last backup was made, scheduled or not; zero: no node knows of one.
func (f *Facts) LastBackup() time.Time {
	if s := f.Backups(); s != nil && s.Last.After(f.RecordedBackup) {
		return s.Last
	}
	return f.RecordedBackup
}

// Tally has the numbers of accounts that are not disconnected.
type Tally struct {
	Active, NeedsReauth int
	Expiring            int // those of the active accounts whose credential expires soon
	Unusable            int // those of the active accounts that callers cannot use
	Resting             int // those of the active accounts that rest
}

// Total returns the number of accounts.
func (t Tally) Total() int { return t.Active + t.NeedsReauth }

// Tallies returns the accounts of each integration. The entry without a name has the sum.
func Tallies(reports []Report) map[string]Tally {
	all := map[string]Tally{"": {}}
	for _, r := range reports {
		for _, c := range r.Accounts {
			for _, name := range []string{c.Integration, ""} {
				t := all[name]
				switch c.State {
				case model.StateActive:
					t.Active += c.Accounts
					if c.Resting {
						t.Resting += c.Accounts
					}
					if c.Unusable != "" {
						t.Unusable += c.Accounts
					}
					if !c.CredentialExpiresAt.IsZero() {
						t.Expiring += c.Accounts
					}
				case model.StateNeedsReauth:
					t.NeedsReauth += c.Accounts
				default:
					continue
				}
				all[name] = t
			}
		}
	}
	return all
}

// Counted returns how many shards the reports cover. exact is false if two nodes report the
// same shard, because its leader has just changed.
func Counted(reports []Report) (shards int, exact bool) {
	seen, total := map[uint16]bool{}, 0
	for _, r := range reports {
		total += len(r.Shards)
		for _, id := range r.Shards {
			seen[id] = true
		}
	}
	return len(seen), len(seen) == total
}

// RefreshErrors returns how many token requests brought no token in the last hour, by class.
func (f *Facts) RefreshErrors() map[string]int {
	all := make(map[string]int)
	for _, r := range f.Reports {
		for class, n := range r.RefreshErrors {
			all[class] += n
		}
	}
	return all
}

// RefreshesByMinute returns how many refreshes are due in each minute of the next hour, the overdue
// ones in the first. It returns nothing if a node did not count them.
func (f *Facts) RefreshesByMinute() []int {
	all := make([]int, 60)
	for _, r := range f.Reports {
		if r.Refreshes == nil {
			return nil
		}
		passed := int(f.Now.Truncate(time.Minute).Sub(r.RefreshesFrom) / time.Minute)
		for i, n := range r.Refreshes {
			if minute := max(i-passed, 0); minute < len(all) {
				all[minute] += n
			}
		}
	}
	return all
}

// names returns the keys of a map in order, without the empty one.
func names[V any](m map[string]V) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(m)), func(name string) bool { return name == "" })
}
