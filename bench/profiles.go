package bench

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"time"

	"golang.org/x/sync/errgroup"
)

// maxProfileSeconds is the longest profile that a node records.
const maxProfileSeconds = 25

var unsafeInFileName = regexp.MustCompile(`[^\w.]+`)

// saveProfiles saves each node's processor profile of a phase that begins now, and then its heap profile.
func (t *trial) saveProfiles(ctx context.Context, phase string, length time.Duration) error {
	m, hasNodes := t.manager.(*nodeManager)
	if !hasNodes || t.fleetConfig.Profiles == "" {
		return nil
	}
	seconds := min(max(1, int(length.Seconds())), maxProfileSeconds)
	var all errgroup.Group
	for _, n := range m.nodes {
		name := fmt.Sprintf("%s-%d-%s-%s-run%d-%s", t.scenario.Name, len(t.accounts), t.strategy.Name, phase, t.runNumber, n.Name)
		file := filepath.Join(t.fleetConfig.Profiles, unsafeInFileName.ReplaceAllString(name, "-"))
		all.Go(func() error {
			if err := m.saveProfile(ctx, n, "profile?seconds="+strconv.Itoa(seconds), file+".cpu.pprof"); err != nil {
				return err
			}
			return m.saveProfile(ctx, n, "heap", file+".heap.pprof")
		})
	}
	return all.Wait()
}

func (m *nodeManager) saveProfile(ctx context.Context, n *nodeProcess, profile, file string) error {
	ctx, cancel := context.WithTimeout(ctx, readyTimeout)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, n.URL+"/v1/debug/pprof/"+profile, nil)
	if err != nil {
		return err
	}
	req.Close = true
	req.Header.Set("Authorization", "Bearer "+m.key.Reveal())
	answer, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		return fmt.Errorf("bench: get a profile of %s: %w", n.Name, statusError(answer.StatusCode))
	}
	data, err := io.ReadAll(answer.Body)
	if err != nil {
		return err
	}
	return os.WriteFile(file, data, 0o666)
}
