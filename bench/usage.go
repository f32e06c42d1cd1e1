package bench

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"runtime"
	"strconv"
	"strings"
)

// Machine is where a benchmark ran. Only Linux tells the processor's name and the memory.
type Machine struct {
	System     string  `json:"system"`
	Processors int     `json:"processors"`
	Processor  string  `json:"processor,omitempty"`
	MemoryGiB  float64 `json:"memory_gib,omitempty"`
}

func thisMachine() Machine {
	kib, _ := strconv.ParseFloat(strings.TrimSuffix(procField("meminfo", "MemTotal"), " kB"), 64) // 0: not known
	return Machine{runtime.GOOS + "/" + runtime.GOARCH, runtime.NumCPU(), procField("cpuinfo", "model name"), kib / (1 << 20)}
}

// procField returns a value of a file in Linux's /proc; empty: there is none.
func procField(file, name string) string {
	text, _ := os.ReadFile("/proc/" + file) // other systems lack it
	for line := range strings.Lines(string(text)) {
		if key, value, _ := strings.Cut(line, ":"); strings.TrimSpace(key) == name {
			return strings.TrimSpace(value)
		}
	}
	return ""
}

// usage has the sums of the nodes' metrics, by name with labels.
type usage map[string]float64

// writtenBytes is in a usage what the nodes have written to disks. Only Linux tells that.
const writtenBytes = "written_bytes"

// usage reads the metrics of all nodes.
func (m *nodeManager) usage(ctx context.Context) (usage, error) {
	ctx, cancel := context.WithTimeout(ctx, readyTimeout)
	defer cancel()
	sums := usage{}
	add := func(name, value string) {
		if v, err := strconv.ParseFloat(value, 64); err == nil {
			sums[name] += v
		}
	}
	for _, n := range m.nodes {
		text, err := fetch(ctx, http.MethodGet, "http://"+n.addr+"/metrics", nil)
		if err != nil {
			return nil, fmt.Errorf("%w; the log of %s ends:\n%s", err, n.Name, n.Process().Output())
		}
		for line := range strings.Lines(string(text)) {
			name, value, _ := strings.Cut(strings.TrimSpace(line), " ")
			add(name, value)
		}
		add(writtenBytes, procField(strconv.Itoa(n.Process().PID())+"/io", "write_bytes"))
	}
	return sums, nil
}
