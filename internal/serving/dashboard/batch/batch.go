package batch

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/sha256"
	"encoding/hex"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// MaxAccounts is the largest number of accounts in one batch.
const MaxAccounts = 10_000

// State says whether a batch is being worked on.
type State string

// The states of a batch.
const (
	Storing State = "storing" // Its list of accounts is being stored, and nothing has been done yet.
	Running State = "running"
	Stopped State = "stopped" // It can be resumed.
	Done    State = "done"
)

// Batch describes a batch, without its accounts.
type Batch struct {
	ID string `json:"-"`
	// Action names what is done with each account, and Selection says in words how the accounts were
	// chosen. This package does not interpret them.
	Action    string `json:"action"`
	Selection string `json:"selection"`
	// KeyID is the id of the API key whose limit of stored accounts the batch counts against.
	KeyID string `json:"key"`
	// Total is the number of accounts in the batch, and Finished the number of those with an outcome.
	Total    int `json:"total"`
	Finished int `json:"finished"`
	// Dropped is the number of accounts that were confirmed, but were no longer selected at the start.
	Dropped int   `json:"dropped,omitempty"`
	State   State `json:"state"`
	// Reason says why the batch has stopped. It is empty if a person has stopped it.
	Reason string `json:"reason,omitempty"`
	// Worker identifies the goroutine that may work on the batch.
	Worker    string    `json:"worker"`
	CreatedAt time.Time `json:"created_at"`
	UpdatedAt time.Time `json:"updated_at"`
}

// Interrupted reports whether the node that worked on the batch has made no progress for so long
// that it has probably exited.
func (b Batch) Interrupted() bool {
	return (b.State == Running || b.State == Storing) && time.Since(b.UpdatedAt) > interruptedAfter
}

// Active reports whether the batch is making progress.
func (b Batch) Active() bool { return (b.State == Running || b.State == Storing) && !b.Interrupted() }

// Resumable reports whether the batch waits for [Runner.Resume].
func (b Batch) Resumable() bool { return b.State == Stopped || b.State == Running && b.Interrupted() }

// Outcome says what became of an account. It is empty until the account has had its turn.
type Outcome string

// The outcomes.
const (
	Succeeded Outcome = "succeeded"
	Skipped   Outcome = "skipped" // The account had changed since it was selected, and was left alone.
	Failed    Outcome = "failed"
	Pending   Outcome = "pending" // The work was scheduled, and the batch has not waited for its completion.
)

// Item is an account in a batch.
type Item struct {
	Account string `json:"account"` // tenant/id
	// Generation and CreatedAt are those that the account had when it was selected.
	Generation uint64    `json:"generation"`
	CreatedAt  time.Time `json:"created_at"`
	// ConnectedUntil is a time after which the account had not been connected when it was selected. It is zero in a
	// batch of release 1.4.0.
	ConnectedUntil time.Time `json:"connected_until,omitzero"`
	Result
}

// Result is the result of the work on one account.
type Result struct {
	Outcome Outcome `json:"outcome,omitempty"`
	// Note says why the account was skipped or has failed.
	Note string `json:"note,omitempty"`
	// Integration is that of a disconnected account.
	Integration string `json:"integration,omitempty"`
	// Link is the connect link that was made for the account, if any.
	Link model.Secret `json:"-"`
}

// Work does the action of a batch with one account. It is called concurrently. It is called again for
// an account whose result was lost in an interruption, so it must be safe to repeat. An error stops
// the batch, leaves the account without an outcome, and is shown to the person.
type Work func(context.Context, Item) (Result, error)

// Owner is a secret that only one session of the dashboard has. It is not stored.
type Owner string

func (o Owner) derive(purpose string) []byte {
	sum := sha256.Sum256([]byte("grantd batch " + purpose + "\x00" + string(o)))
	return sum[:]
}

// name identifies the owner in the keys of records.
func (o Owner) name() string { return hex.EncodeToString(o.derive("name")[:16]) }

// cipher encrypts the owner's links. The cluster's sealing keys are not used, because grantd
// otherwise stores only hashes of links, and so a backup cannot reveal one.
func (o Owner) cipher() (cipher.AEAD, error) {
	block, err := aes.NewCipher(o.derive("links"))
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}
