package jobs

import (
	"errors"
	"math"

	"github.com/grantd/grantd/internal/registry/index"
)

// The records of deletions are kept for ever. A node reads those that are done once, when it builds these indexes.
const (
	groupRunning  = "running"
	groupEmptied  = "emptied"  // running deletions of which only the copies are left
	groupUnerased = "unerased" // deletions that are done, but whose copies are not erased
)

func newIndexes(source index.Source) map[string]*index.Index {
	all := make(map[string]*index.Index)
	for _, prefix := range []string{prefixRevocation, prefixDeletion, prefixUserDeletion, prefixDeletedUser} {
		all[prefix] = index.New(source, prefix, func(name string, value []byte) index.Entry {
			switch j, err := decodeJob(prefix+name, value); {
			case err != nil: // Whoever reads the groups reports it.
				return index.Entry{Groups: []string{groupRunning, groupEmptied, groupUnerased}}
			case j.isEmptied():
				return index.Entry{Groups: []string{groupRunning, groupEmptied}}
			case j.isRunning():
				return index.Entry{Groups: []string{groupRunning}}
			case j.isUnerased():
				return index.Entry{Groups: []string{groupUnerased}}
			}
			return index.Entry{}
		})
	}
	return all
}

func (j *Job) isRunning() bool { return j.Stage != StageDone }

func (j *Job) isEmptied() bool { return j.Emptied && j.Stage == StageRemoving }

func (j *Job) isUnerased() bool { return j.Deletes() && j.Stage == StageDone && j.Erasure.At.IsZero() }

// Running returns the jobs that are not done, in the order in which they were asked for.
func (st *Store) Running() ([]Job, error) { return st.byAge(groupRunning, (*Job).isRunning) }

// Emptied is [Store.Running] for the deletions of which only the copies are left.
func (st *Store) Emptied() ([]Job, error) { return st.byAge(groupEmptied, (*Job).isEmptied) }

// DisconnectingRevocations returns the mass revocations that have yet to reach some of their accounts.
func (st *Store) DisconnectingRevocations() ([]Job, error) {
	isDisconnecting := func(j *Job) bool { return j.Stage == StageDisconnecting }
	return st.find(groupRunning, isDisconnecting, math.MaxInt, prefixRevocation)
}

func (st *Store) byAge(group string, matches func(*Job) bool) ([]Job, error) {
	all, err := st.find(group, matches, math.MaxInt, prefixRevocation, prefixDeletion, prefixUserDeletion)
	sortByAge(all)
	return all, err
}

var errEnough = errors.New("enough jobs were found")

// find returns up to limit jobs of a group that still match.
func (st *Store) find(group string, matches func(*Job) bool, limit int, prefixes ...string) (found []Job, err error) {
	for _, prefix := range prefixes {
		failed := st.indexes[prefix].Scan(group, "", func(key string, value []byte, _ uint64) error {
			if len(found) == limit {
				return errEnough
			}
			j, err := decodeJob(key, value)
			if err == nil && matches(&j) {
				found = append(found, j)
			}
			return err
		})
		if !errors.Is(failed, errEnough) {
			err = errors.Join(err, failed)
		}
	}
	return found, err
}
