package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/grantd/grantd/bench/program"
)

// The operations for which a [Cost] is stated.
const (
	PerRefresh = "refresh"
	PerRead    = "read"
)

// Cost is what all processes of a strategy used while the callers of a scenario asked, divided by the
// number of operations. The provider and the callers are not included.
type Cost struct {
	// Per is [PerRead] in scenarios whose tokens need no refresh. Otherwise it is [PerRefresh], and the cost
	// includes the scenario's reads.
	Per             string  `json:"per"`
	CPUMicroseconds float64 `json:"cpu_us"`
	// WrittenBytes is nil if the system does not count writes.
	WrittenBytes *float64 `json:"written_bytes,omitempty"`
}

// refreshCost is the scenario that measures a refresh. Each account is asked for once, when all strategies
// consider its token due, so all of them refresh at the same rate.
func refreshCost() Scenario {
	const (
		accounts = 10_000
		spread   = 40 * time.Second
		early    = 5 * time.Second
	)
	return Scenario{
		Name: "refresh-cost", Title: "10,000 tokens expire within 40 seconds, one caller for each", OptIn: true,
		accounts: accounts, importWindow: 25 * time.Second, left: early, spread: spread, faults: answersAfter(answerTime),
		run: func(ctx context.Context, t *trial) (*waits, error) {
			requests := make([]request, accounts)
			for i := range requests {
				requests[i] = request{at: spread * time.Duration(i) / accounts, account: i}
			}
			return t.measure(ctx, requests, maxCallers)
		},
	}
}

// readCost is the scenario that measures a read, at the same rate for all strategies.
func readCost() Scenario {
	return Scenario{
		Name: "read-cost", Title: "valid tokens of 1,000 accounts, 4,000 callers a second", OptIn: true,
		accounts: freshAccounts, left: accessTTL, noHalfway: true,
		run: func(ctx context.Context, t *trial) (*waits, error) {
			t.saturate(ctx, warmUp)
			return t.measure(ctx, steady(4000, 2*freshTime, freshAccounts), freshCallers)
		},
	}
}

// meter measures the processes of a strategy. One goroutine uses it at a time, except for add.
type meter struct {
	mu        sync.Mutex
	processes []*program.Process // also those that have exited

	baseline program.Usage
	err      error // of reading the baseline
}

// add includes a process that has started, with its descendants.
func (m *meter) add(p *program.Process) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.processes = append(m.processes, p)
}

// reset begins the measurement, or begins it again.
func (m *meter) reset() { m.baseline, m.err = m.total() }

func (m *meter) total() (program.Usage, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	var sum program.Usage
	if len(m.processes) == 0 {
		return sum, errors.New("the processes are not known")
	}
	for _, p := range m.processes {
		u, err := p.Usage()
		if err != nil {
			return sum, err
		}
		sum = sum.Add(u)
	}
	return sum, nil
}

// memoryPeak is the most resident memory, in bytes, of all programs together and of a single one.
type memoryPeak struct{ sum, largest uint64 }

// peakMemory returns the most memory that all processes have until a time.
func (m *meter) peakMemory(ctx context.Context, until time.Time) uint64 {
	ctx, cancel := context.WithDeadline(ctx, until)
	defer cancel()
	return m.watchMemory(ctx).sum
}

// watchMemory samples the memory once a second, and for the last time when ctx ends.
func (m *meter) watchMemory(ctx context.Context) (peak memoryPeak) {
	var trees []program.Tree // found only once, because that reads all of /proc
	m.mu.Lock()
	for _, p := range m.processes {
		trees = append(trees, p.Tree())
	}
	m.mu.Unlock()
	for {
		var sum uint64
		for _, tree := range trees {
			resident := tree.Memory()
			sum += resident
			peak.largest = max(peak.largest, resident)
		}
		peak.sum = max(peak.sum, sum)
		if ctx.Err() != nil {
			return peak
		}
		sleepUntil(ctx, time.Now().Add(time.Second))
	}
}

// cost returns the cost since the last reset, for processes that write to the file system of dir. The note says
// what is missing or inexact.
func (m *meter) cost(per string, operations int, dir string) (cost *Cost, note string) {
	now, err := m.total()
	if err = cmp.Or(m.err, err); err != nil {
		return nil, "the cost is not measured: " + err.Error()
	}
	if operations == 0 {
		return nil, "the cost is not measured: there was no " + per
	}
	cpu := now.CPU - m.baseline.CPU
	cost = &Cost{Per: per, CPUMicroseconds: float64(cpu.Microseconds()) / float64(operations)}
	unit, err := writeUnit(dir)
	if err != nil {
		return cost, "the bytes written are not measured: " + err.Error()
	}
	cost.WrittenBytes = new(float64(now.WrittenBytes-m.baseline.WrittenBytes) / float64(operations))
	if unit >= probeBytes/2 {
		note = "the bytes written are an upper bound: this system can count a small write to a cached file as a large one"
	}
	return cost, note
}

// probeBytes is the size of the file with which writeUnit tests the system. It is several pages of any size.
const probeBytes = 256 << 10

// writeUnit returns how many bytes the system counts if one byte of a file in dir changes. That is usually a
// page. A file system with large folios counts the whole folio, although it may write only a part.
func writeUnit(dir string) (int64, error) {
	runtime.LockOSThread() // the counter is that of the thread
	defer runtime.UnlockOSThread()
	counted := func() int64 {
		n, _ := strconv.ParseInt(procField("thread-self/io", "write_bytes"), 10, 64) // 0: there is no counter
		return n
	}
	file, err := os.CreateTemp(dir, "probe")
	if err != nil {
		return 0, err
	}
	defer func() { _ = errors.Join(file.Close(), os.Remove(file.Name())) }() // the folder is removed anyway
	_, err = file.Write(make([]byte, probeBytes))
	if err = errors.Join(err, file.Sync()); err != nil {
		return 0, err
	}
	before := counted()
	if _, err := file.WriteAt([]byte{1}, 0); err != nil {
		return 0, err
	}
	unit := counted() - before
	if unit == 0 {
		return 0, errors.New("the system counts no writes to the temporary folder; set TMPDIR to a folder on a disk")
	}
	return unit, nil
}

// combineCosts applies a statistic to each figure. A figure is left out unless all runs have it.
func combineCosts(runs []Result, statistic func([]float64) float64) *Cost {
	var cpu, written []float64
	for _, r := range runs {
		if r.Cost == nil {
			return nil
		}
		cpu = append(cpu, r.Cost.CPUMicroseconds)
		if r.Cost.WrittenBytes != nil {
			written = append(written, *r.Cost.WrittenBytes)
		}
	}
	cost := &Cost{Per: runs[0].Cost.Per, CPUMicroseconds: statistic(cpu)}
	if len(written) == len(runs) {
		cost.WrittenBytes = new(statistic(written))
	}
	return cost
}

// costUnit returns the operation for which the table states costs; empty: it has none.
func (t Table) costUnit() string {
	for _, r := range t.Results {
		if r.Cost != nil {
			return r.Cost.Per
		}
	}
	return ""
}

// costHeader returns the further columns of a text table that has costs.
func (t Table) costHeader() string {
	if t.costUnit() == "" {
		return ""
	}
	return fmt.Sprintf("\tCPU/%[1]s\tWRITTEN/%[1]s", strings.ToUpper(t.costUnit()))
}

// costCells returns a result's cells in those columns.
func (t Table) costCells(r Result) string {
	switch {
	case t.costUnit() == "":
		return ""
	case r.Cost == nil:
		return "\t-\t-"
	case r.Cost.WrittenBytes == nil:
		return fmt.Sprintf("\t%.0f µs\t-", r.Cost.CPUMicroseconds)
	}
	return fmt.Sprintf("\t%.0f µs\t%.0f B", r.Cost.CPUMicroseconds, *r.Cost.WrittenBytes)
}

// costNotes returns each note about the costs once, with the strategies that it concerns.
func (t Table) costNotes() []string {
	var notes []string
	strategies := make(map[string][]string)
	for _, r := range t.Results {
		if r.CostNote == "" {
			continue
		}
		if strategies[r.CostNote] == nil {
			notes = append(notes, r.CostNote)
		}
		strategies[r.CostNote] = append(strategies[r.CostNote], r.Strategy)
	}
	for i, note := range notes {
		notes[i] = "for " + strings.Join(strategies[note], ", ") + ", " + note
	}
	return notes
}
