package quirks

import (
	"sync"
	"testing"

	"github.com/grantd/grantd/tests/quirks/ways"
)

const waysFolder = "testdata/ways"

// loadWays returns the providers' files that can be read. TestEveryWay reports the others.
func loadWays(t *testing.T) (files []*ways.File, broken map[string]error) {
	paths, err := ways.Files(waysFolder)
	if err != nil {
		t.Fatal(err)
	}
	broken = map[string]error{}
	for _, path := range paths {
		if file, err := ways.Load(path); err != nil {
			broken[ways.IDOf(path)] = err
		} else {
			files = append(files, file)
		}
	}
	return files, broken
}

// TestEveryWay takes a real node through each row of the table. Its subtests are named PROVIDER/WAY/SCENE.
func TestEveryWay(t *testing.T) {
	files, broken := loadWays(t)
	for id, err := range broken {
		t.Run(id, func(t *testing.T) { t.Error(err) })
	}
	labs := newLabs(t, 12)
	// Rows mostly wait, so more of them run at once than t.Parallel allows on a small machine.
	var providers sync.WaitGroup
	for _, file := range files {
		providers.Go(func() {
			t.Run(file.ID, func(t *testing.T) { playFile(t, labs, file) })
		})
	}
	providers.Wait()
}

// TestWaysOfOneProvider is the sample of TestEveryWay that make test runs. It also reads all other files.
func TestWaysOfOneProvider(t *testing.T) {
	_, broken := loadWays(t)
	for id, err := range broken {
		t.Errorf("%s: %v", id, err)
	}
	file, err := ways.Load(waysFolder + "/shopify.yaml")
	if err != nil {
		t.Fatal(err)
	}
	playFile(t, newLabs(t, 2), file)
}

func playFile(t *testing.T, labs *labs, file *ways.File) {
	var rows sync.WaitGroup
	for _, way := range file.Ways {
		if way.NotSupported != "" {
			continue
		}
		rows.Go(func() {
			t.Run(way.ID, func(t *testing.T) {
				for _, s := range scenesOf(way) {
					t.Run(s.name, func(t *testing.T) {
						if s.slow && testing.Short() {
							t.Skip("the node waits for seconds")
						}
						if err := labs.play(t, way, s); err != nil {
							t.Error(err)
						}
					})
				}
			})
		})
	}
	rows.Wait()
}

// entriesWithWays returns the ids of the entries that the table has a row for.
func entriesWithWays(t *testing.T) map[string]bool {
	files, _ := loadWays(t)
	entries := map[string]bool{}
	for _, file := range files {
		for _, way := range file.Ways {
			entries[way.Entry] = true
		}
	}
	return entries
}
