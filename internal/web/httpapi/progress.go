package httpapi

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/internal/input/clean"
)

// progressEvery is the time between two interim answers.
const progressEvery = 600 * time.Millisecond

// wantsProgress reports whether the caller has asked for interim answers. Other callers get none, because some
// clients and proxies take an interim answer for the final one.
func (req *request) wantsProgress() bool {
	preferences := clean.List(strings.ToLower(strings.Join(req.r.Header.Values("Prefer"), ",")))
	return req.r.ProtoAtLeast(1, 1) && slices.Contains(preferences, "processing")
}

// withProgress runs work, and meanwhile sends interim answers with the percentage that work has last reported.
// It lifts the deadlines of the connection for that time. work must not touch the answer.
func (req *request) withProgress(work func(report func(percent int))) {
	c := http.NewResponseController(req)
	_ = c.SetReadDeadline(time.Time{})
	var percent atomic.Int64
	var sender sync.WaitGroup
	done := make(chan struct{})
	defer sender.Wait()
	defer close(done)
	sender.Go(func() {
		for tick := time.Tick(progressEvery); ; {
			select {
			case <-done:
				return
			case <-tick:
			}
			_ = c.SetWriteDeadline(time.Now().Add(writeTimeout))
			req.Header().Set("Progress", fmt.Sprintf("%d/100", percent.Load()))
			req.WriteHeader(http.StatusProcessing)
			req.Header().Del("Progress")
		}
	})
	work(func(p int) { percent.Store(int64(p)) })
}
