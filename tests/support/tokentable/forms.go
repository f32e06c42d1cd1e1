package tokentable

import (
	"archive/zip"
	"bytes"
	"encoding/csv"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"strings"
	"time"
)

// Form is the way in which a program writes a table.
type Form struct {
	Name string
	// Splits says that the form separates cells by | and has no quotes, so that a row whose token
	// contains that character cannot be read.
	Splits bool
	Write  func(Table) []byte
}

// Forms are the exports of psql, mysql, mongoexport and spreadsheets.
var Forms = []Form{
	{Name: `\copy of psql`, Write: func(t Table) []byte { return separated(t.texts(postgres), ',', false) }},
	{Name: "psql", Splits: true, Write: func(t Table) []byte { return aligned(t.texts(postgres), false) }},
	{Name: "psql --no-align", Splits: true, Write: func(t Table) []byte {
		return fmt.Appendf(joined(t.texts(postgres), "|"), "(%d rows)\n", len(t.Rows))
	}},
	{Name: "mysql", Splits: true, Write: func(t Table) []byte { return aligned(t.texts(mysqlTerminal), true) }},
	{Name: "mysql --batch", Write: func(t Table) []byte { return joined(t.texts(mysqlBatch), "\t") }},
	{Name: "mongoexport", Write: func(t Table) []byte { return append(bytes.Join(t.documents(), []byte("\n")), '\n') }},
	{Name: "mongoexport --jsonArray", Write: func(t Table) []byte { return fmt.Appendf(nil, "[%s]\n", bytes.Join(t.documents(), []byte(","))) }},
	{Name: "a spreadsheet, as CSV", Write: func(t Table) []byte {
		return append([]byte("\ufeff"), separated(t.texts(spreadsheet), ';', true)...)
	}},
	{Name: "a spreadsheet, as .xlsx", Write: workbook},
}

// dialect says how a program writes the values that are no texts. bytes is a format of package fmt.
type dialect struct{ null, zoned, local, bytes string }

var (
	postgres      = dialect{"", "2006-01-02 15:04:05-07", time.DateTime, `\x%x`}
	mysqlTerminal = dialect{"NULL", "2006-01-02 15:04:05.000000", time.DateTime, "0x%X"}
	mysqlBatch    = dialect{"NULL", "2006-01-02 15:04:05.000000", time.DateTime, "%s"}
	spreadsheet   = dialect{"", "2006-01-02 3:04:05 PM", "2006-01-02 3:04:05 PM", `\x%x`}
)

func (d dialect) text(cell any) string {
	switch v := cell.(type) {
	case nil:
		return d.null
	case time.Time:
		return v.UTC().Format(d.zoned)
	case localTime:
		return time.Time(v).UTC().Format(d.local)
	case []byte:
		return fmt.Sprintf(d.bytes, v)
	case document:
		return string(must(json.Marshal(v)))
	}
	return fmt.Sprint(cell)
}

// must is for writing to memory, which fails only if this package has a mistake.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// texts returns the header and the rows.
func (t Table) texts(d dialect) [][]string {
	rows := [][]string{t.Columns}
	for _, row := range t.Rows {
		var cells []string
		for _, cell := range row {
			cells = append(cells, d.text(cell))
		}
		rows = append(rows, cells)
	}
	return rows
}

func separated(rows [][]string, comma rune, crlf bool) []byte {
	var b bytes.Buffer
	w := csv.NewWriter(&b)
	w.Comma, w.UseCRLF = comma, crlf
	return must(&b, w.WriteAll(rows)).Bytes()
}

func joined(rows [][]string, separator string) (text []byte) {
	for _, row := range rows {
		text = fmt.Appendln(text, strings.Join(row, separator))
	}
	return text
}

// aligned draws a table as psql does, or with a box around it as mysql does.
func aligned(rows [][]string, boxed bool) []byte {
	widths := make([]int, len(rows[0]))
	for _, row := range rows {
		for i, cell := range row {
			widths[i] = max(widths[i], len(cell))
		}
	}
	var dashes, lines []string
	for _, width := range widths {
		dashes = append(dashes, strings.Repeat("-", width+2))
	}
	for _, row := range rows {
		var cells []string
		for i, cell := range row {
			cells = append(cells, fmt.Sprintf(" %-*s ", widths[i], cell))
		}
		lines = append(lines, strings.Join(cells, "|"))
	}
	rule, body := strings.Join(dashes, "+"), lines[1:]
	if boxed {
		return fmt.Appendf(nil, "+%[1]s+\n|%[2]s|\n+%[1]s+\n|%[3]s|\n+%[1]s+\n%[4]d rows in set (0.00 sec)\n", rule, lines[0], strings.Join(body, "|\n|"), len(body))
	}
	return fmt.Appendf(nil, "%s\n%s\n%s\n(%d rows)\n\n", lines[0], rule, strings.Join(body, "\n"), len(body))
}

// documents returns the rows in MongoDB's relaxed Extended JSON. Applications keep tokens there as texts.
func (t Table) documents() (all [][]byte) {
	for n, row := range t.Rows {
		text := fmt.Appendf(nil, `{"_id":{"$oid":"65f1c2d3e4a5b6c7d8%06x"}`, n)
		for i, cell := range row {
			switch v := cell.(type) {
			case time.Time:
				cell = document{"$date": v.UTC()}
			case localTime:
				cell = document{"$date": time.Time(v).UTC()}
			case []byte:
				cell = string(v)
			}
			text = fmt.Appendf(text, ",%q:%s", t.Columns[i], must(json.Marshal(cell)))
		}
		all = append(all, append(text, '}'))
	}
	return all
}

// workbook writes an Excel file, in which texts are shared and times are numbers of days.
func workbook(t Table) []byte {
	var sheet, texts bytes.Buffer
	shared := 0
	header := make([]any, len(t.Columns))
	for i, name := range t.Columns {
		header[i] = name
	}
	for n, row := range append([][]any{header}, t.Rows...) {
		fmt.Fprintf(&sheet, `<row r="%d">`, n+1)
		for i, cell := range row {
			if local, ok := cell.(localTime); ok {
				cell = time.Time(local)
			}
			place := fmt.Sprintf("%c%d", 'A'+i, n+1)
			switch v := cell.(type) {
			case nil:
			case int64:
				fmt.Fprintf(&sheet, `<c r="%s"><v>%d</v></c>`, place, v)
			case time.Time:
				const daysUntil1970 = 25569
				fmt.Fprintf(&sheet, `<c r="%s" s="1"><v>%v</v></c>`, place, daysUntil1970+float64(v.Unix())/86400)
			default:
				fmt.Fprintf(&sheet, `<c r="%s" t="s"><v>%d</v></c>`, place, shared)
				shared++
				texts.WriteString("<si><t>")
				must(&texts, xml.EscapeText(&texts, []byte(spreadsheet.text(cell)))).WriteString("</t></si>")
			}
		}
		sheet.WriteString("</row>")
	}
	const relations = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
	link := func(kind string) string {
		return fmt.Sprintf(`<Relationship Id="%[1]s" Type="%[2]s/%[1]s" Target="%[1]s.xml"/>`, kind, relations)
	}
	var b bytes.Buffer
	archive := zip.NewWriter(&b)
	for _, part := range [][2]string{
		{"xl/workbook.xml", `<workbook xmlns:r="` + relations + `"><sheets><sheet name="Tokens" r:id="worksheet"/></sheets></workbook>`},
		{"xl/_rels/workbook.xml.rels", "<Relationships>" + link("worksheet") + link("styles") + link("sharedStrings") + "</Relationships>"},
		{"xl/styles.xml", `<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="22"/></cellXfs></styleSheet>`},
		{"xl/sharedStrings.xml", "<sst>" + texts.String() + "</sst>"},
		{"xl/worksheet.xml", "<worksheet><sheetData>" + sheet.String() + "</sheetData></worksheet>"},
	} {
		must(must(archive.Create(part[0])).Write([]byte(part[1])))
	}
	return must(&b, archive.Close()).Bytes()
}
