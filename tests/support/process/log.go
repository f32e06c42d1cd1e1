package process

import (
	"slices"
	"strings"
	"sync"
)

// Log collects the output of programs. It is safe for concurrent use.
type Log struct {
	mu   sync.Mutex
	text strings.Builder
}

// Write never fails.
func (l *Log) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(p)
}

// String returns everything that was printed.
func (l *Log) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

// Count returns the number of lines after a mark that contain all the words.
func (l *Log) Count(from int, words ...string) (n int) {
	for line := range strings.Lines(l.String()[from:]) {
		if !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(line, w) }) {
			n++
		}
	}
	return n
}

// Mark returns the current end of the log.
func (l *Log) Mark() int {
	return len(l.String())
}
