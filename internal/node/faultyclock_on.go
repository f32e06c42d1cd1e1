//go:build failpoints

package node

import (
	"os"
	"path/filepath"
	"time"
)

// faultyClock returns a wall clock that is ahead by the duration in the file "clock" of the folder that
// GRANTD_TEST_CONTROL names. It returns nil if there is no such folder.
func faultyClock() func() time.Time {
	folder := os.Getenv("GRANTD_TEST_CONTROL")
	if folder == "" {
		return nil
	}
	return func() time.Time {
		told, _ := os.ReadFile(filepath.Join(folder, "clock")) // Without the file, the clock is right.
		ahead, _ := time.ParseDuration(string(told))
		return time.Now().Add(ahead)
	}
}
