package httpapi

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"mime"
	"net/http"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/semaphore"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/oauth"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/internal/util/panics"
	"github.com/grantd/grantd/internal/util/workers"
	"github.com/grantd/grantd/wire"
)

const (
	// linesAtOnce is how many lines of an import are under way at most.
	linesAtOnce = 256
	// importRoom bounds the bytes of these lines. Short lines count as importRoom/linesAtOnce.
	importRoom = 8 << 20
	// maxHeldResults bounds the bytes of results that wait for the end of the body; see [mayBeHalfDuplex].
	maxHeldResults = 16 << 20
)

// importAccounts answers POST /v1/accounts:import with a result for each line, in order. Lines are
// imported and answered while the caller still sends. If the caller does not read the results,
// the body is not read either.
func (a *api) importAccounts(req *request) error {
	if err := req.need(wire.PermAccountsWrite); err != nil {
		return err
	}
	values, err := req.query("dry_run")
	if err != nil {
		return err
	}
	trial, err := clean.Bool(cmp.Or(values.Get("dry_run"), "false"))
	if err != nil {
		return invalid("Query parameter dry_run must be true or false.")
	}
	if err := checkLineType(req.r.Header); err != nil {
		return err
	}
	req.tried = trial
	c := http.NewResponseController(req)
	req.Header()["Content-Type"], req.Header()["Cache-Control"] = []string{wire.ImportType}, valueNoStore
	ctx, cancel := context.WithCancel(req.r.Context())
	defer cancel()
	m := &manyImports{
		req: req, trial: trial, room: semaphore.NewWeighted(importRoom), lines: make(chan *importLine, linesAtOnce), last: make(map[lineKey]*importLine),
		body: bufio.NewReaderSize(&slowBody{ReadCloser: importBody{req.r.Body, ctx.Err}, c: c}, 64<<10),
	}
	if req.r.Header.Get("Expect") != "" {
		_, _ = m.body.Peek(1) // The first read sends 100 Continue, but only if the answer has not begun.
	}
	m.work.Go(func() { m.read(ctx) })
	if err = m.write(&slowAnswer{ResponseWriter: req, c: c}); err == nil {
		m.work.Close()
		return nil
	}
	cancel()
	_ = c.SetReadDeadline(time.Now()) // cancels a read of the body
	for l := range m.lines {
		m.end(l)
	}
	m.work.Close()
	panic(http.ErrAbortHandler) // the caller has gone
}

// checkLineType accepts the media types of JSON lines, and a body without one.
func checkLineType(h http.Header) error {
	media, _, err := mime.ParseMediaType(h.Get("Content-Type"))
	known := slices.Contains([]string{"application/json", wire.ImportType, "application/ndjson", "application/jsonl"}, media)
	if h.Get("Content-Type") != "" && (err != nil || !known) {
		return &problem{kind: kindMediaType, detail: "The body has a JSON object on each line. Send it with the header Content-Type: " + wire.ImportType + "."}
	}
	return checkEncoding(h)
}

// importBody is a body that is not read any more when ended returns an error. A [slowBody] asks it after
// setting its own deadline, which may have replaced the one that stops the import.
type importBody struct {
	io.ReadCloser
	ended func() error
}

// Read implements io.Reader.
func (b importBody) Read(p []byte) (int, error) {
	if err := b.ended(); err != nil {
		return 0, err
	}
	return b.ReadCloser.Read(p)
}

// manyImports is one request to import accounts.
type manyImports struct {
	req   *request
	trial bool
	body  *bufio.Reader
	room  *semaphore.Weighted
	lines chan *importLine // in the order of the body
	work  workers.Pool

	mu sync.Mutex
	// last has the last line under way for each account and refresh token.
	last map[lineKey]*importLine
}

// lineKey is an account or a refresh token, whose lines are imported one after the other.
type lineKey struct {
	account      model.Ref
	refreshToken string
}

// importLine is one line on its way from the body to the answer.
type importLine struct {
	result wire.ImportResult // complete when done is closed
	done   chan struct{}
	size   int64
	keys   []lineKey // in manyImports.last
}

// read starts the import of each line, until the body ends or ctx is done.
func (m *manyImports) read(ctx context.Context) {
	defer close(m.lines)
	checked := time.Now()
	for number := 1; ; number++ {
		text, err := nextLine(m.body)
		if err == io.EOF || ctx.Err() != nil {
			return
		}
		if text = bytes.TrimSpace(text); err == nil && len(text) == 0 {
			continue
		}
		if time.Since(checked) > keyCheck {
			checked = time.Now()
			if _, valid := m.req.recognise(); !valid {
				err = keyNotValid()
			}
		}
		l := &importLine{result: wire.ImportResult{Line: number}, done: make(chan struct{}), size: min(max(int64(len(text)), importRoom/linesAtOnce), importRoom)}
		if m.room.Acquire(ctx, l.size) != nil {
			return
		}
		m.lines <- l
		if err != nil {
			l.refuse(err)
			close(l.done)
			if errors.Is(err, errLongLine) {
				continue
			}
			return
		}
		m.start(ctx, l, text)
	}
}

// errLongLine is a line that was read and dropped.
var errLongLine = &problem{kind: kindTooLarge, detail: "The line is larger than 1 MiB (1048576 bytes), the most that is accepted."}

// nextLine reads a line, which is valid until the next read. After any error but errLongLine, there is no other one.
func nextLine(r *bufio.Reader) (line []byte, err error) {
	long := false
	for {
		part, err := r.ReadSlice('\n')
		long = long || len(line)+len(part) > maxBody
		switch {
		case long:
			line = nil
		case err == nil && line == nil:
			line = part
		default:
			line = append(line, part...)
		}
		switch {
		case errors.Is(err, bufio.ErrBufferFull):
		case err != nil && err != io.EOF:
			return nil, &problem{kind: kindInvalid, detail: "The body broke off in this line, or before it. The lines before it have their results. Send the rest again, or everything.", cause: err}
		case long:
			return nil, errLongLine
		case err == io.EOF && len(line) > 0:
			return line, nil
		default:
			return line, err
		}
	}
}

// start reads a line and imports its account, after the lines before it that name the same account
// or refresh token.
func (m *manyImports) start(ctx context.Context, l *importLine, text []byte) {
	in, err := m.req.lineOfImport(text)
	l.result.Tenant, l.result.ID = in.Ref.Tenant, in.Ref.ID
	if err != nil {
		l.refuse(err)
		close(l.done)
		return
	}
	l.keys = []lineKey{{account: in.Ref}}
	if token := model.RefreshTokenOf(in.Credential); !token.IsZero() {
		l.keys = append(l.keys, lineKey{refreshToken: token.Reveal()})
	}
	before := m.queue(l)
	m.work.Go(func() {
		defer close(l.done)
		defer m.recovered(l)
		for _, b := range before {
			<-b.done
		}
		ctx, cancel := context.WithTimeout(ctx, m.req.a.timeout)
		defer cancel()
		got, err := m.req.importNewer(ctx, in, m.trial)
		if err != nil {
			l.refuse(err)
			return
		}
		l.result.Result, l.result.Reason, l.result.State = string(got.Result), string(got.Kept), string(got.Account.State)
		l.result.Warning = m.req.a.lineWarning(&in, &got, m.trial)
	})
}

// queue returns the lines that must finish before a line begins.
func (m *manyImports) queue(l *importLine) (before []*importLine) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, key := range l.keys {
		if b := m.last[key]; b != nil {
			before = append(before, b)
		}
		m.last[key] = l
	}
	return before
}

// recovered refuses a line whose import panicked. The other lines go on.
func (m *manyImports) recovered(l *importLine) {
	if v := recover(); v != nil {
		panics.Recovered(v)
		m.req.a.log.Error("import of a line panicked", slog.String("panic", fmt.Sprintf("%T", v)), slog.String("stack", string(debug.Stack())))
		l.refuse(&problem{kind: kindInternal, detail: detailInternal})
	}
}

func (l *importLine) refuse(err error) {
	p := problemOf(err).document()
	l.result.Result, l.result.Problem = wire.ImportRefused, &p
}

// end waits for a line and makes room for others.
func (m *manyImports) end(l *importLine) {
	<-l.done
	m.mu.Lock()
	for _, key := range l.keys {
		if m.last[key] == l {
			delete(m.last, key)
		}
	}
	m.mu.Unlock()
	m.room.Release(l.size)
}

// write answers with the results, in order. It passes them on when the next one is not there yet.
func (m *manyImports) write(w *slowAnswer) error {
	_ = w.c.SetWriteDeadline(time.Time{}) // each write sets its own
	// An import reads its body to the end, so it keeps the connection, which duplex.Wrap would close.
	_ = w.c.EnableFullDuplex()
	begin := sync.OnceFunc(func() { w.WriteHeader(http.StatusOK) })
	hold := mayBeHalfDuplex(m.req.r)
	var out bytes.Buffer
	flush := func() error {
		if hold && out.Len() < maxHeldResults {
			return nil
		}
		hold = false
		begin()
		if _, err := w.Write(out.Bytes()); err != nil {
			return err
		}
		out.Reset()
		return w.FlushError()
	}
	for {
		var l *importLine
		var more bool
		select {
		case l, more = <-m.lines:
		default:
			if err := flush(); err != nil {
				return err
			}
			l, more = <-m.lines
		}
		if !more {
			hold = false
			return flush()
		}
		select {
		case <-l.done:
		default:
			if err := flush(); err != nil {
				m.end(l)
				return err
			}
		}
		m.end(l)
		line, err := json.Marshal(l.result)
		if err != nil {
			return err
		}
		out.Write(append(line, '\n'))
		if out.Len() >= maxChunk {
			if err := flush(); err != nil {
				return err
			}
		}
	}
}

// lineOfImport reads and checks one line. If it fails, the import has the account's name as far as
// it is known.
func (req *request) lineOfImport(text []byte) (model.Import, error) {
	var in wire.NewAccount
	if err := decode(text, &in); err != nil {
		if p, ok := errors.AsType[*problem](err); ok { // a line has no lines
			p.detail = strings.Replace(p.detail, "line 1, column", "column", 1)
		}
		return model.Import{Ref: model.Ref{Tenant: in.Tenant, ID: in.ID}}, err
	}
	if in.ID == "" {
		return model.Import{Ref: model.Ref{Tenant: in.Tenant}}, fieldError("id", "is missing. Without it, the account would be made again by the next import")
	}
	if in.Replace {
		return model.Import{Ref: model.Ref{Tenant: in.Tenant, ID: in.ID}}, fieldError("replace", "is only for POST /v1/accounts")
	}
	out, err := req.importOf(in)
	if err != nil || !out.ExpiresAt.IsZero() {
		return out, err
	}
	if end := oauth.JWTExpiry(model.AccessTokenOf(out.Credential)); time.Until(end) < model.MaxLifetime {
		out.ExpiresAt = end
	}
	return out, out.Check(time.Now())
}
