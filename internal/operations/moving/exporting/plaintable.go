package exporting

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/operations/moving/accountfile"
	"github.com/grantd/grantd/wire"
)

// PlainTable writes accounts as another system can load them.
type PlainTable struct {
	Add   func(*wire.NewAccount) error
	Close func() error
}

// TableOf returns what writes a file of this name; nil: it cannot be written.
func TableOf(name string) func(io.Writer) PlainTable {
	switch strings.ToLower(filepath.Ext(name)) {
	case ".csv":
		return csvTable
	case ".jsonl", ".ndjson":
		return jsonTable
	}
	return nil
}

func jsonTable(w io.Writer) PlainTable {
	lines := json.NewEncoder(w)
	lines.SetEscapeHTML(false)
	return PlainTable{func(a *wire.NewAccount) error { return lines.Encode(a) }, func() error { return nil }}
}

// Columns are those that grantd import --file finds, except for secrets. It asks before it reads or ignores a user.
// New columns go last, because other systems read them by position.
var Columns = []string{
	"tenant", "id", "integration", "type", "access_token", "refresh_token", "expires_at", "scopes", "api_key", "username", "password", "user",
	"values", "variables", "facts", "secrets",
}

// RowOf returns what an account has in these columns. Its tenant and id have the names that they were
// imported with.
func RowOf(a *wire.NewAccount) []string {
	c, end := &a.Credentials, ""
	if c.ExpiresAt != nil {
		end = c.ExpiresAt.UTC().Format(time.RFC3339)
	}
	tenant, id := accountfile.OriginalNames(a.Tenant, a.ID, a.DisplayName, a.Facts)
	facts := maps.Clone(a.Facts)
	delete(facts, wire.FactImportedTenant)
	delete(facts, wire.FactImportedID)
	return []string{
		tenant, id, a.Integration, c.Type, c.AccessToken.Reveal(), c.RefreshToken.Reveal(), end, strings.Join(c.Scopes, " "),
		c.APIKey.Reveal(), c.Username, c.Password.Reveal(), a.User,
		objectOf(c.Values), objectOf(a.Variables), objectOf(facts), objectOf(c.Secrets),
	}
}

// objectOf returns a JSON object, or an empty text if there are no members.
func objectOf[T ~string](members map[string]T) string {
	if len(members) == 0 {
		return ""
	}
	var text strings.Builder
	object := json.NewEncoder(&text)
	object.SetEscapeHTML(false)
	_ = object.Encode(members) // A map of strings cannot fail.
	return strings.TrimSpace(text.String())
}

func csvTable(w io.Writer) PlainTable {
	rows := csv.NewWriter(w)
	_ = rows.Write(Columns) // Close returns the error
	return PlainTable{func(a *wire.NewAccount) error {
		if kind := a.Credentials.Type; kind == wire.TypeJWTBearer || kind == wire.TypeTokenExchange || kind == wire.TypeValuesExchange {
			return fmt.Errorf("%s/%s is of type %s, which no table can hold; write to a .jsonl file", a.Tenant, a.ID, kind)
		}
		return rows.Write(RowOf(a))
	}, func() error { rows.Flush(); return rows.Error() }}
}
