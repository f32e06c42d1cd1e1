package launch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"
)

const pollInterval = 20 * time.Millisecond

// ErrExited means that there is no point in waiting, because the process no longer runs.
var ErrExited = errors.New("its process has ended")

// Until calls try until it succeeds or returns [ErrExited], or ctx ends. Its error is the last one of try, after what.
func Until(ctx context.Context, what string, try func() error) error {
	tick := time.NewTicker(pollInterval)
	defer tick.Stop()
	for {
		err := try()
		if err == nil {
			return nil
		}
		if errors.Is(err, ErrExited) || ctx.Err() != nil {
			return fmt.Errorf("%s: %w", what, err)
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return fmt.Errorf("%s: %w", what, err)
		}
	}
}

// AwaitOK is like [Until] for a URL that must answer with status 200 while its process is running.
// A nil client keeps no connection open.
func AwaitOK(ctx context.Context, what string, client *http.Client, url string, running func() bool) error {
	return Until(ctx, what, func() error {
		if !running() {
			return ErrExited
		}
		return probe(ctx, client, url)
	})
}

func probe(ctx context.Context, client *http.Client, url string) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	req.Close = client == nil
	res, err := cmp.Or(client, http.DefaultClient).Do(req)
	if err != nil {
		return err
	}
	defer res.Body.Close()
	if _, err := io.Copy(io.Discard, res.Body); err != nil {
		return err
	}
	if res.StatusCode != http.StatusOK {
		return fmt.Errorf("%s answers %s", req.URL.Path, res.Status)
	}
	return nil
}
