package fieldgen

// form says what a text must look like.
type form struct {
	label     string // names the form on the reference page
	pattern   string // for the JSON schema
	minLength int
	maxLength int    // 0: the pattern limits the length, or nothing does
	except    string // a value that the pattern matches but that is not allowed
	format    string // for the OpenAPI document
	// reader is the type with which package catalog decodes the text, if that is not string.
	reader string
	// enforced says that package validate checks a field which is one such text by its tag alone.
	enforced bool
}

const (
	maxText = 512
	maxURL  = 2048

	idPattern   = `^[a-z0-9]+(-[a-z0-9]+)*$`
	wordPattern = `^[A-Za-z0-9._-]{1,64}$`
	variable    = `[a-z][a-z0-9_]{0,63}`
	path        = `[A-Za-z0-9_-]+(\.[A-Za-z0-9_-]+)*`
	pathOrFact  = `(` + path + `|\{[a-z][a-z0-9_]*\})`
	profilePart = `((answer|userinfo|introspection|request|element)\.` + path + `|\{[a-z][a-z0-9_]*\}(\.[a-z0-9-]+)*)`
	urlStart    = `https://|http://(localhost|127\.|\[::1\])`
	hostPart    = `[A-Za-z0-9]([A-Za-z0-9.-]{0,251}[A-Za-z0-9])?`
	apiArea     = `[a-z0-9-]+(\.[a-z0-9-]+)+(/[A-Za-z0-9._-]+)*`
)

// subjectPattern matches parts that are separated by spaces, each with alternatives separated by |.
func subjectPattern(source string) string {
	part := source + `(\|` + source + `)*`
	return `^` + part + `( ` + part + `)*$`
}

// forms are the values of the tags "form" and "keys".
var forms = map[string]form{
	"text":      {label: "text", maxLength: maxText},
	"line":      {label: "text", minLength: 1, maxLength: maxText},
	"regexp":    {label: "regular expression", minLength: 1, maxLength: maxText},
	"json":      {label: "JSON text", minLength: 2, maxLength: maxText},
	"separator": {label: "character", maxLength: 1, reader: "separator"},
	"date":      {label: "date", pattern: `^[0-9]{4}-[0-9]{2}-[0-9]{2}$`, format: "date"},
	"source":    {label: "source", pattern: `^\S.* \(\d{4}-\d{2}-\d{2}\)$`, maxLength: maxText},
	"id":        {label: "id", pattern: idPattern, maxLength: maxText},
	"own_id":    {label: "id", pattern: idPattern, maxLength: maxText, except: "custom"},
	"category":  {label: "word", pattern: idPattern, maxLength: 64},

	"url":      {label: "URL", pattern: `^(` + urlStart + `)[^\s#]*$`, maxLength: maxURL, reader: "address"},
	"page_url": {label: "URL", pattern: `^(` + urlStart + `)[^\s#]*(#/[^\s#]*)?$`, maxLength: maxURL, reader: "address"},
	"api_url":  {label: "URL", pattern: `^(` + urlStart + `|\{` + variable + `\})[^\s#]*$`, maxLength: maxURL, reader: "address"},
	"uri":      {label: "URI", pattern: `^[A-Za-z][A-Za-z0-9+.-]*:[^\s#]*$`, maxLength: maxText, format: "uri"},
	"url_path": {label: "URL path", pattern: `^/`, maxLength: maxText},
	"areas":    {label: "text", pattern: `^ *` + apiArea + `( +` + apiArea + `)* *$`},

	"variable":         {label: "name", pattern: `^` + variable + `$`},
	"input":            {label: "name", pattern: `^` + variable + `$`, except: "token"},
	"variable_default": {label: "text", pattern: `^(` + hostPart + `(/[A-Za-z0-9._~-]+)*|[A-Za-z0-9_./-]*(\{` + variable + `\}[A-Za-z0-9_./-]*)+)?$`},
	"variable_value":   {label: "text", pattern: `^(` + hostPart + `|[A-Za-z0-9_-]{1,64}(/[A-Za-z0-9_-]{1,64}){0,7})$`},

	"path":             {label: "path", pattern: `^` + path + `$`, maxLength: maxText, enforced: true},
	"subject":          {label: "text", pattern: subjectPattern(pathOrFact), maxLength: maxText},
	"userinfo_subject": {label: "text", pattern: subjectPattern(path), maxLength: maxText},
	"profile_source":   {label: "text", pattern: `^` + profilePart + `( ` + profilePart + `)*$`, maxLength: maxText},
	"parameter":        {label: "parameter name", pattern: wordPattern, enforced: true},
	"error_code":       {label: "error code", pattern: wordPattern},
	"identifier":       {label: "text", pattern: `^[A-Za-z0-9._:-]{1,128}$`},
	"claim":            {label: "text", pattern: `^[^\s]*$`, maxLength: maxText},
	"scope":            {label: "scope", pattern: `^[!#-\[\]-~]{1,512}$`},
	"status":           {label: "HTTP status code", pattern: `^[45][0-9]{2}$`},
	"header":           {label: "header name", pattern: `^[A-Za-z0-9-]{1,64}$`},
	"header_value":     {label: "text", pattern: `^[ -~]*$`, minLength: 1, maxLength: maxText},
	"grouped_regexp":   {label: "regular expression", pattern: `\(`, maxLength: maxText},

	"certificates":          {label: "text", maxLength: 32 << 10, reader: "pemText"},
	"api_credential":        {label: "text, or list of texts", pattern: `^none$|\{[a-z][a-z0-9_]*\}`, maxLength: maxURL, reader: "lines"},
	"client_credential":     {label: "header", pattern: `^[A-Za-z0-9-]{1,64}:.*\{client_secret\}`, maxLength: maxText},
	"revocation_credential": {label: "header", pattern: `^[A-Za-z0-9-]{1,64}:.*\{(token|client_secret)\}`, maxLength: maxText},
}
