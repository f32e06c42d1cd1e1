package bench

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/wire"
)

const (
	// again is the pause of a caller that got no token.
	again = 20 * time.Millisecond
	// maxAnswer bounds an answer.
	maxAnswer = 1 << 20
)

// httpCaller asks over one connection at a time. If a process does not accept it, the caller goes to the
// next one, as a load balancer does.
type httpCaller struct {
	addrs  []string
	path   string        // has an [accountMark]
	header wire.Secret   // further lines of each request, with their ends
	pause  time.Duration // after an answer without a token
	conn   net.Conn
	from   *bufio.Reader
	// unwatch is set while conn is closed at the end of the context of its first request.
	unwatch func() bool
}

// newHTTPCaller returns a caller that is connected, as one with a pool of connections is.
func newHTTPCaller(addrs []string, first int, path string, header wire.Secret, pause time.Duration) *httpCaller {
	first %= len(addrs)
	c := &httpCaller{addrs: slices.Concat(addrs[first:], addrs[:first]), path: path, header: header, pause: pause}
	_ = c.connect(time.Now().Add(callerTimeout)) // the first request tries again
	return c
}

// ask implements caller.
func (c *httpCaller) ask(ctx context.Context, account string, deadline time.Time) (wire.Secret, error) {
	var cause error
	for {
		status, body, err := c.once(ctx, account, deadline)
		wait := again
		switch {
		case err != nil:
			c.close()
			c.addrs = append(c.addrs[1:], c.addrs[0])
		case status == http.StatusOK:
			return tokenIn(body), nil
		case status >= 300 && status < 500 && status != http.StatusTooManyRequests:
			return "", statusError(status)
		default:
			err, wait = statusError(status), c.pause
		}
		if cause == nil || time.Now().Before(deadline) { // the deadline cuts the last try short
			cause = err
		}
		select {
		case <-ctx.Done():
			return "", ctx.Err()
		case <-time.After(min(wait, time.Until(deadline))):
		}
		if !time.Now().Before(deadline) {
			c.close()
			return "", fmt.Errorf("%w: %w", errLate, cause)
		}
	}
}

// askOnce implements singleCaller.
func (c *httpCaller) askOnce(ctx context.Context, account string, deadline time.Time) (wire.Secret, error) {
	status, body, err := c.once(ctx, account, deadline)
	if err != nil {
		c.close()
		return "", err
	}
	if status != http.StatusOK {
		return "", statusError(status)
	}
	return tokenIn(body), nil
}

// statusError is the status of an answer without a token.
type statusError int

func (s statusError) Error() string {
	return fmt.Sprintf("the answer is %d %s", int(s), http.StatusText(int(s)))
}

func (c *httpCaller) connect(deadline time.Time) (err error) {
	if c.conn, err = (&net.Dialer{Deadline: deadline}).Dial("tcp", c.addrs[0]); err == nil {
		c.from = bufio.NewReader(c.conn)
	}
	return err
}

func (c *httpCaller) once(ctx context.Context, account string, deadline time.Time) (status int, body []byte, err error) {
	status, err = c.exchange(ctx, account, deadline, func(from io.Reader) (err error) {
		body, err = io.ReadAll(io.LimitReader(from, maxAnswer))
		return err
	})
	return status, body, err
}

// exchange sends one request, and gives the body of the answer to read.
func (c *httpCaller) exchange(ctx context.Context, account string, deadline time.Time, read func(io.Reader) error) (status int, err error) {
	if c.conn == nil {
		if err = c.connect(deadline); err != nil {
			return 0, err
		}
	}
	if conn := c.conn; c.unwatch == nil { // not for each request, which would be measured
		c.unwatch = context.AfterFunc(ctx, func() { _ = conn.Close() })
	}
	if err = c.conn.SetDeadline(deadline); err == nil {
		_, err = io.WriteString(c.conn, "GET "+strings.ReplaceAll(c.path, accountMark, account)+" HTTP/1.1\r\nHost: "+c.addrs[0]+"\r\n"+c.header.Reveal()+"\r\n")
	}
	if err != nil {
		return 0, err
	}
	answer, err := http.ReadResponse(c.from, nil)
	if err != nil {
		return 0, err
	}
	defer func() { _ = answer.Body.Close() }()
	err = read(answer.Body)
	if answer.Close {
		c.close()
	}
	return answer.StatusCode, err
}

// close hangs up.
func (c *httpCaller) close() {
	if c.unwatch != nil {
		c.unwatch()
		c.unwatch = nil
	}
	if c.conn != nil {
		_ = c.conn.Close()
		c.conn = nil
	}
}

// fetch sends a request that is not measured, and returns the answer if its status is 200.
func fetch(ctx context.Context, method, url string, body io.Reader) ([]byte, error) {
	req, err := http.NewRequestWithContext(ctx, method, url, body)
	if err != nil {
		return nil, err
	}
	req.Close = true
	answer, err := http.DefaultClient.Do(req)
	if err != nil {
		return nil, err
	}
	defer func() { _ = answer.Body.Close() }()
	text, err := io.ReadAll(io.LimitReader(answer.Body, maxAnswer))
	if err == nil && answer.StatusCode != http.StatusOK {
		err = fmt.Errorf("bench: %s %s: %s: %s", method, url, answer.Status, text)
	}
	return text, err
}

// tokenIn returns the first access token of the provider in an answer of any form; empty: there is none.
// So reading costs the same for all strategies.
func tokenIn(answer []byte) wire.Secret {
	for {
		at := bytes.Index(answer, []byte(strict.AccessTokenPrefix))
		if at < 0 || len(answer) < at+strict.AccessTokenLen {
			return ""
		}
		if head := answer[at : at+strict.AccessTokenLen]; !slices.ContainsFunc(head, endsToken) {
			end := min(at+strict.PaddedLen(head), len(answer))
			return wire.Secret(answer[at:end])
		}
		answer = answer[at+1:] // a log can have the beginning of a token
	}
}

// endsToken reports whether a byte is outside of base64url.
func endsToken(b byte) bool {
	return (b < 'a' || b > 'z') && (b < 'A' || b > 'Z') && (b < '0' || b > '9') && b != '-' && b != '_'
}
