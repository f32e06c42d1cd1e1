package oauth

import (
	"context"
	"net/http"
)

// Reach sends HEAD / to an origin, without any credential, and returns the status of the answer.
// It follows no redirect. In a quiet cluster the error is model.ErrQuiet.
func (c *Client) Reach(ctx context.Context, origin string) (status int, err error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodHead, origin+"/", nil)
	if err != nil {
		return 0, err
	}
	req.Header.Set("User-Agent", c.userAgent)
	req.Close = true
	res, err := c.roundTrip(c.rt, req)
	if err != nil {
		return 0, err
	}
	_ = res.Body.Close()
	return res.StatusCode, nil
}
