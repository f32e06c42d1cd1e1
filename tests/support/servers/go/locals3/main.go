// Command locals3 is an S3-compatible service by johannesboyne/gofakes3. It listens on this
// machine only, has the bucket "backups", and forgets everything when it ends. The header Ahead of
// a request sets by how much the service's clock is ahead of this machine's.
package main

import (
	"fmt"
	"net/http"
	"os"
	"sync/atomic"
	"time"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"

	"github.com/grantd/grantd/tests/support/servers/go/internal/serve"
)

func main() {
	err := serve.Run(func(serve.Settings) (http.Handler, error) {
		now := &clock{}
		objects := s3mem.New(s3mem.WithTimeSource(now))
		service := gofakes3.New(objects, gofakes3.WithTimeSource(now)).Server()
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if ahead, err := time.ParseDuration(r.Header.Get("Ahead")); err == nil {
				now.ahead.Store(int64(ahead))
			}
			w.Header().Set("Date", now.Now().Format(http.TimeFormat))
			service.ServeHTTP(w, r)
		}), objects.CreateBucket("backups")
	})
	if err != nil {
		fmt.Fprintln(os.Stderr, "locals3:", err)
		os.Exit(1)
	}
}

// clock implements gofakes3.TimeSource.
type clock struct{ ahead atomic.Int64 }

// Now implements gofakes3.TimeSource.
func (c *clock) Now() time.Time { return time.Now().Add(time.Duration(c.ahead.Load())).UTC() }

// Since implements gofakes3.TimeSource.
func (c *clock) Since(t time.Time) time.Duration { return c.Now().Sub(t) }
