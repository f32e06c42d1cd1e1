package accountfile

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/input/clean"
)

// record is a row of a table, or an entry in JSON.
type record struct {
	number int      // from 1: of its first line, of the row in a spreadsheet, or of the entry
	cells  []string // valid until the next record is read
	raw    []byte   // the entry in JSON, also valid until then
	damage string   // why it cannot be read; empty: it can
	open   bool     // the text ends here, without the end of a line
	entry  *Entry   // of a stream; nil: there is none
	wide   []string // the cells as the table has them, if there are more than in its header
}

// cell returns the text at a position. It is empty if the cell has only blanks, or a word for "empty".
func (r record) cell(at int) string {
	if at < 0 || at >= len(r.cells) {
		return ""
	}
	if s := strings.TrimSpace(r.cells[at]); s == "" || absent[s] {
		return ""
	}
	return r.cells[at]
}

// records reads the records of a file, one after another.
type records interface {
	// next returns io.EOF after the last record. Any other error ends the file.
	next() (record, error)
	// names returns the names of the columns. There may be more after each record.
	names() []string
}

// table reads rows of text with separators between their cells.
//
// Package encoding/csv reads on to the end of the file where a quote is not closed, and cannot go on
// after that. Here such a row is at most [maxRecord] long, and the next line is a new row.
type table struct {
	r      *bufio.Reader
	comma  byte
	end    byte // of a line: \n, or \r as old programs for the Mac write it
	line   int  // of the next record
	cells  []string
	header []string
}

// newTable returns a table whose rows have at most size bytes.
func newTable(r io.Reader, size int, comma, end byte) *table {
	return &table{r: bufio.NewReaderSize(r, size), comma: comma, end: end, line: 1}
}

func (t *table) names() []string { return t.header }

// errCut is the error of [table.split] if the text ends before the record does.
var errCut = errors.New("the record goes on")

// next returns the next row, also if it is empty.
func (t *table) next() (record, error) {
	text, err := t.ahead(1)
	for {
		if len(text) == 0 {
			return record{}, err
		}
		n, damage := t.split(text, err == io.EOF)
		if n == 0 && err == nil {
			text, err = t.ahead(2 * len(text))
			continue
		}
		if n == 0 && err != io.EOF && !errors.Is(err, bufio.ErrBufferFull) {
			return record{}, err
		}
		now := record{number: t.line, cells: t.cells, damage: damage}
		if n == 0 || damage != "" { // only its first line is lost
			if now.damage == "" {
				now.damage = "has a quote that opens a cell and is not closed"
			}
			if n = 1 + bytes.IndexByte(text, t.end); n == 0 && err == io.EOF {
				n = len(text)
			}
			if n == 0 {
				return t.skipLine(now)
			}
			now.cells = strings.Split(strings.TrimRight(string(text[:n]), "\r\n"), string(t.comma)) // to be mended
		}
		now.open = text[n-1] != t.end && err == io.EOF
		t.line += bytes.Count(text[:n], []byte{t.end})
		_, err = t.r.Discard(n)
		return now, err
	}
}

// ahead returns the text that follows, which has at least n bytes if err is nil.
func (t *table) ahead(n int) (text []byte, err error) {
	if n > t.r.Buffered() {
		text, err = t.r.Peek(n)
	}
	if err == nil {
		return t.r.Peek(t.r.Buffered())
	}
	return text, err
}

// skipLine skips a line that has no end in the buffer.
func (t *table) skipLine(now record) (record, error) {
	t.line++
	now.cells, now.damage = nil, "is longer than 1 MiB"
	for {
		_, err := t.r.ReadSlice(t.end)
		if err == nil || err == io.EOF {
			return now, nil
		}
		if !errors.Is(err, bufio.ErrBufferFull) {
			return now, err
		}
	}
}

// split takes the first record off a text, and returns its length; 0: it does not end there. last
// says that nothing follows the text.
func (t *table) split(text []byte, last bool) (n int, damage string) {
	t.cells = t.cells[:0]
	n = 1 + bytes.IndexByte(text, t.end)
	if n == 0 && !last {
		return 0, ""
	}
	if n == 0 {
		n = len(text)
	}
	if line := text[:n]; bytes.IndexByte(line, '"') < 0 {
		for row := strings.TrimRight(string(line), "\r\n"); ; {
			at := strings.IndexByte(row, t.comma)
			if at < 0 {
				t.cells = append(t.cells, row)
				return n, ""
			}
			t.cells = append(t.cells, row[:at])
			row = row[at+1:]
		}
	}
	for at := 0; ; at++ {
		cell, end, damage, err := t.cell(text[at:], last)
		if err != nil {
			return 0, ""
		}
		if damage != "" {
			return n, damage
		}
		t.cells = append(t.cells, cell)
		if at += end; at == len(text) || text[at] != t.comma {
			return at + t.lineEnd(text[at:]), ""
		}
	}
}

// lineEnd returns the length of the end of a line at the beginning of text.
func (t *table) lineEnd(text []byte) int {
	if bytes.HasPrefix(text, []byte("\r\n")) && t.end == '\n' {
		return 2
	}
	return min(len(text), 1)
}

// ends reports whether a cell ends at the beginning of text.
func (t *table) ends(text []byte) bool {
	return len(text) == 0 || text[0] == t.comma || text[0] == t.end || bytes.HasPrefix(text, []byte("\r\n"))
}

// blanks returns how many blanks text begins with.
func (t *table) blanks(text []byte) int {
	return len(text) - len(bytes.TrimLeft(text, strings.ReplaceAll(" \t", string(t.comma), "")))
}

// cell returns the first cell of a text, and where it ends.
func (t *table) cell(text []byte, last bool) (cell string, end int, damage string, err error) {
	open := t.blanks(text)
	if open == len(text) && !last {
		return "", 0, "", errCut
	}
	if open == len(text) || text[open] != '"' {
		end = bytes.IndexFunc(text, func(r rune) bool { return r == rune(t.comma) || r == rune(t.end) })
		switch {
		case end < 0 && !last:
			return "", 0, "", errCut
		case end < 0:
			end = len(text)
		}
		if end > 0 && end < len(text) && text[end] == '\n' && text[end-1] == '\r' {
			end--
		}
		return string(text[:end]), end, "", nil
	}
	open++
	for at := open; ; {
		quote := bytes.IndexByte(text[at:], '"')
		if quote < 0 {
			return "", 0, "", errCut
		}
		at += quote + 1
		after := at + t.blanks(text[at:])
		switch {
		case after >= len(text)-1 && !last: // \r may be followed by \n
			return "", 0, "", errCut
		case at < len(text) && text[at] == '"':
			at++
		case t.ends(text[after:]):
			return strings.ReplaceAll(string(text[open:at-1]), `""`, `"`), after, "", nil
		case text[at-2] == '\\' && at-2 >= open: // as MySQL and some programs write it
		default:
			return "", 0, "has text behind the closing quote of a cell; write a quote that belongs to the text twice", nil
		}
	}
}

var (
	// rule is a line of a table that a database's shell has drawn, or of Markdown.
	rule = regexp.MustCompile("^(?:[-+|=:\\s]+|```.*)$")
	// counted is the last line of such a table.
	counted = regexp.MustCompile(`^\(?\d+ rows?\b.*$`)
)

// isData reports whether a row has something to say, besides names of columns.
func isData(cells, header []string) bool {
	filled, text := 0, ""
	for _, cell := range cells {
		if cell != "" && strings.TrimSpace(cell) != "" {
			filled++
			text = cell
		}
	}
	if filled == 0 || filled == 1 && counted.MatchString(strings.TrimSpace(text)) {
		return false
	}
	if slices.EqualFunc(cells, header, sameText) { // as in files that were put together
		return false
	}
	for _, cell := range cells {
		if cell != "" && !rule.MatchString(cell) {
			return true
		}
	}
	return false
}

func sameText(a, b string) bool { return strings.EqualFold(clean.Text(a), clean.Text(b)) }
