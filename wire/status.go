package wire

// Status is the status of the cluster.
//
// It is the answer of GET /v1/status: whether something needs a person. A key that does not see all
// tenants gets only what concerns its own accounts.
type Status struct {
	// True if nothing needs an operator.
	Healthy bool `json:"healthy"`
	// One line with the most urgent finding, or saying that all is well.
	Verdict string `json:"verdict"`
	// What needs an operator, the most urgent first.
	Findings []Finding `json:"findings"`
	// Failed revocations that raise no alert: those that have only just begun to fail, and those that a running node has
	// given up in the last day. They do not affect `healthy`. The field is absent if there are none, or if the key's
	// scope is limited.
	Warnings []Finding `json:"warnings,omitempty"`
	// Risks in how the installation is set up. They do not affect `healthy`. The field is absent if there are none,
	// or if the key's scope is limited.
	Advice []Advice `json:"advice,omitempty"`
	// When the last backup was made, by the schedule or on request. The field is absent if no node knows of one, or if
	// the key's scope is limited.
	LastBackupAt Time `json:"last_backup_at,omitzero"`
	// Sentences about settings that could save work, and about API keys that miss accounts. They do not affect
	// `healthy`, and only keys with the permission `admin` get them.
	Suggestions []string `json:"suggestions,omitempty"`
	// The number of accounts of each integration, without disconnected ones.
	Integrations []IntegrationStatus `json:"integrations"`
	// For each integration, when the provider first issued a token to its OAuth client. An integration is left
	// out if its client has not been used since it last changed, or if grantd has no request with which to check its keys.
	AcceptedAt map[string]Time `json:"accepted_at,omitempty"`
	// The state of each webhook that has recent or waiting deliveries. Only keys with the permission `admin`
	// get this field.
	Webhooks []WebhookStatus `json:"webhooks,omitempty"`
	// For each integration with accounts in `needs_reauth`, their highest share in each of the last 24 hours,
	// ending with the current hour. Only keys for all tenants get this field.
	NeedsReauthByHour map[string][]float64 `json:"needs_reauth_by_hour,omitzero" minimum:"0" maximum:"1"`
	// The number of refreshes that are due in each minute of the next hour. The first minute includes overdue
	// ones. The field is absent if the key's scope is limited, or if there are too many to count.
	RefreshesByMinute []int `json:"refreshes_by_minute,omitempty" minimum:"0"`
	// The number of failed token requests in the last hour, by class of failure. The field is absent if there
	// were none, or if the key's scope is limited.
	RefreshErrors map[string]int  `json:"refresh_errors,omitempty" minimum:"1"`
	Backups       *BackupSchedule `json:"backups,omitempty"`   // only for operator keys, if backups are scheduled
	AuditLog      *AuditLogSize   `json:"audit_log,omitempty"` // only if the key's scope is not limited
	// The number of shards. The field is absent if the key's scope is limited.
	Shards int `json:"shards,omitempty" minimum:"1"`
	// The number of shards whose accounts were counted. The field is absent if that number is 0, or if the
	// key's scope is limited.
	ShardsCounted int `json:"shards_counted,omitempty" minimum:"1"`
	// Nodes that are running but did not report.
	Silent []string `json:"silent,omitempty"`
	// True if the key sees more accounts than were counted.
	More bool `json:"more,omitempty"`
	// True if findings or accounts may be missing, because a node did not report or not all accounts were
	// counted. `healthy` then covers only the rest.
	Incomplete bool `json:"incomplete,omitempty"`
}

// Finding is something that needs an operator.
type Finding struct {
	// The kind of finding, such as `quorum`, `misconfigured` or `backup`. Later versions can add kinds.
	Check string `json:"check"`
	// What is wrong, in one line.
	Text string `json:"text"`
	// What to do next.
	Do string `json:"do"`
	// The integration that the finding concerns.
	Integration string `json:"integration,omitempty"`
	// The webhook that the finding concerns.
	Webhook string `json:"webhook,omitempty"`
	// That webhook's tenant, or `*` if it is for all tenants. With the condition `tenant`, it is the tenant
	// whose requests fail.
	Tenant string `json:"tenant,omitempty"`
	// When the problem began, if that is known.
	Since Time `json:"since,omitzero"`
	// What the provider, the webhook's receiver or the operator gave as the cause, such as `invalid_client`.
	Reason string `json:"reason,omitempty"`
	// Tells the findings of one kind apart. For `webhooks` it is `disabled`, `failing`, `delayed` or `parked`.
	// For `provider` it is `host` if only the accounts at one host are affected, and `tenant` if only one
	// tenant's requests are seen to fail. For `incident` it is `recovered` if a refused account works again.
	// For `needs_reauth` it is `incident` while accounts are in one. For `misconfigured` it is the
	// integration's `condition`.
	Condition string `json:"condition,omitempty"`
	// The id of the incident that the finding is about.
	Incident string `json:"incident,omitempty"`
}

// Advice is a risk in how the installation is set up.
type Advice struct {
	// The kind of risk, such as `backup_versions`. Later versions can add kinds.
	Check string `json:"check"`
	// What the risk is, in one line.
	Text string `json:"text"`
	// How to remove it.
	Do string `json:"do"`
}

// BackupSchedule holds the backups that the cluster makes by itself. Only operator keys get this, and only
// if a node reports a schedule.
type BackupSchedule struct {
	// The bucket or folder, as in the setting `backup.address`.
	Address string `json:"address"`
	// The time between two backups.
	EverySeconds int64 `json:"every_seconds"`
	// How many backups are kept.
	Keep int `json:"keep"`
	// When the last complete backup was made. It is null if no node knows of one.
	LastAt Time `json:"last_at"`
}

// AuditLogSize is the disk space of the audit log on the node where it takes the most. Nodes measure it once a minute,
// and it is absent until the first of them has done so.
type AuditLogSize struct {
	Node string `json:"node"`
	// The estimated size in the node's files.
	Bytes int64 `json:"bytes" minimum:"0"`
	// The sustained rate at which the log grows. It is absent in the log's first hours, and while the log is turned off.
	BytesPerDay *int64 `json:"bytes_per_day,omitempty" minimum:"0"`
	// The size that the log reaches at that rate, with the settings `audit.keep` and `audit.max_size`.
	ProjectedBytes *int64 `json:"projected_bytes,omitempty" minimum:"0"`
}

// IntegrationStatus holds the numbers of an integration's accounts.
type IntegrationStatus struct {
	ID          string `json:"id"`
	Active      int    `json:"active" minimum:"0"`
	NeedsReauth int    `json:"needs_reauth" minimum:"0"`
	// How many of the active accounts have a credential that expires within 14 days. It is absent if there are
	// none.
	Expiring int `json:"expiring,omitempty" minimum:"0"`
	// How many of the active accounts callers cannot use. It is absent if there are none.
	Unusable int `json:"unusable,omitempty" minimum:"0"`
	// How many of the active accounts rest. It is absent if there are none.
	Resting int `json:"resting,omitempty" minimum:"0"`
}

// WebhookStatus describes how the deliveries to one webhook are going.
type WebhookStatus struct {
	ID string `json:"id"`
	// The webhook's tenant, or `*` if it is for all tenants.
	Tenant  string `json:"tenant"`
	Pending int    `json:"pending" minimum:"0"`
	Parked  int    `json:"parked" minimum:"0"`
	// When deliveries began to fail. It is absent if they succeed.
	FailingSince Time `json:"failing_since,omitzero"`
	// Why the last attempt failed, such as HTTP 502.
	Reason string `json:"reason,omitempty"`
	// When the receiver last accepted a delivery, if the nodes remember one.
	DeliveredAt Time `json:"delivered_at,omitzero"`
	// When the last test message was sent to the present URL, if the nodes remember one.
	TestedAt Time `json:"tested_at,omitzero"`
	// Why that test failed. It is absent if the receiver accepted the message.
	TestFailure string `json:"test_failure,omitempty"`
}
