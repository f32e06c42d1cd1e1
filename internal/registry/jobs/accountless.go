package jobs

import (
	"maps"

	"github.com/grantd/grantd/internal/model"
)

// CloseAccountless replaces a deletion's counts of grants without an account by those for its receipt. A grant that is
// still pending counts as unconfirmed, because a receipt does not change. A further call lowers no count, because the
// outcomes may have been erased since.
func (j *Job) CloseAccountless(counts map[string]int) {
	last := make(map[string]int)
	for name, n := range counts {
		if name == string(model.OtherPending) {
			name = string(model.OtherUnconfirmed)
		}
		last[name] += n
	}
	all := make(map[string]int)
	maps.Copy(all, j.OtherGrants)
	for name, n := range j.Accountless {
		all[name] -= n
		if j.AccountlessClosed {
			last[name] = max(last[name], n)
		}
	}
	for name, n := range last {
		all[name] += n
	}
	maps.DeleteFunc(all, func(_ string, n int) bool { return n <= 0 })
	j.OtherGrants = all
	j.Accountless = last
	j.AccountlessClosed = true
}
