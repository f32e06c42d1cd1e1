package client

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/url"
	"time"

	"github.com/grantd/grantd/wire"
)

// AuditFilter selects entries of the audit log. Zero fields do not limit them, but for Since, whose
// default is a day ago.
type AuditFilter struct {
	Since, Until time.Time
	Tenant       string
	User         string
	Account      string // tenant/id, or its id alone
	Key          string // the id of an API key, or wire.PersonPrefix and the name of a person
	Action       string // one of wire.AuditActions
}

func (f AuditFilter) query() url.Values {
	q := url.Values{"tenant": {f.Tenant}, "user": {f.User}, "account": {f.Account}, "key": {f.Key}, "action": {f.Action}}
	for name, at := range map[string]time.Time{"since": f.Since, "until": f.Until} {
		if !at.IsZero() {
			q.Set(name, at.UTC().Format(time.RFC3339Nano))
		}
	}
	return q
}

// AuditSearch asks for a page of the audit log.
type AuditSearch struct {
	AuditFilter
	// Callers also counts all matching entries by their caller, for which the whole period is read.
	Callers bool
	Cursor  string
	Limit   int // 0: 100
}

// SearchAudit returns the newest entries of the audit log that match. The page says whether a part of
// the log could not be read.
func (c *Client) SearchAudit(ctx context.Context, s AuditSearch) (wire.AuditPage, error) {
	q := s.query()
	maps.Copy(q, pageQuery(s.Cursor, s.Limit))
	if s.Callers {
		q.Set("callers", "true")
	}
	return call[wire.AuditPage](ctx, c, "GET", "/v1/audit/entries", q, nil)
}

// ExportAudit writes the audit log to w: a JSON object on each line, see [wire.AuditEntry], and a
// signature on the last. It returns an error if the answer ended before that.
func (c *Client) ExportAudit(ctx context.Context, f AuditFilter, w io.Writer) error {
	from, err := c.download(ctx, "GET", "/v1/audit", f.query(), nil)
	if err != nil {
		return err
	}
	defer func() { _ = from.Close() }()
	var last lastLine
	if _, err := io.Copy(io.MultiWriter(w, &last), from); err != nil {
		return fmt.Errorf("grantd: the audit log broke off: %w", err)
	}
	if !bytes.HasPrefix(last.text, []byte(`{"end":`)) {
		return errors.New("grantd: the audit log broke off before its last line")
	}
	return nil
}

// lastLine keeps the beginning of the last line that was written to it.
type lastLine struct {
	text  []byte
	ended bool // the line has ended, and another begins with the next byte
}

// Write implements io.Writer.
func (l *lastLine) Write(p []byte) (int, error) {
	for _, c := range p {
		if l.ended {
			l.text, l.ended = l.text[:0], false
		}
		if l.ended = c == '\n'; !l.ended && len(l.text) < 16 {
			l.text = append(l.text, c)
		}
	}
	return len(p), nil
}

// VerifyAudit checks every copy of the audit log.
func (c *Client) VerifyAudit(ctx context.Context) (wire.AuditVerification, error) {
	patient := *c
	patient.http = withTimeout(c.http, func(time.Duration) time.Duration { return 0 })
	return call[wire.AuditVerification](ctx, &patient, "POST", "/v1/audit/verify", nil, nil)
}
