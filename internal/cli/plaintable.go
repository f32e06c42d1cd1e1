package cli

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/moving/accountfile"
	"github.com/grantd/grantd/wire"
)

// plainTable writes accounts as another system can load them.
type plainTable struct {
	add   func(*wire.NewAccount) error
	close func() error
}

// tableOf returns what writes a file of this name; nil: it cannot be written.
func tableOf(name string) func(io.Writer) plainTable {
	switch strings.ToLower(filepath.Ext(name)) {
	case ".csv":
		return csvTable
	case ".jsonl", ".ndjson":
		return jsonTable
	}
	return nil
}

func jsonTable(w io.Writer) plainTable {
	lines := json.NewEncoder(w)
	lines.SetEscapeHTML(false)
	return plainTable{func(a *wire.NewAccount) error { return lines.Encode(a) }, func() error { return nil }}
}

// columns are those that grantd import --file finds.
var columns = []string{"tenant", "id", "integration", "type", "access_token", "refresh_token", "expires_at", "scopes", "api_key", "username", "password"}

// rowOf returns what an account has in these columns. Its tenant and id have the names that they were
// imported with.
func rowOf(a *wire.NewAccount) []string {
	c, end := &a.Credentials, ""
	if c.ExpiresAt != nil {
		end = c.ExpiresAt.UTC().Format(time.RFC3339)
	}
	tenant, id := accountfile.OriginalNames(a.Tenant, a.ID, a.DisplayName, a.Facts)
	return []string{
		tenant, id, a.Integration, c.Type, c.AccessToken.Reveal(), c.RefreshToken.Reveal(), end, strings.Join(c.Scopes, " "),
		c.APIKey.Reveal(), c.Username, c.Password.Reveal(),
	}
}

func csvTable(w io.Writer) plainTable {
	rows := csv.NewWriter(w)
	_ = rows.Write(columns) // close returns the error
	return plainTable{func(a *wire.NewAccount) error {
		if kind := a.Credentials.Type; kind == wire.TypeJWTBearer || kind == wire.TypeTokenExchange || kind == wire.TypeValuesExchange {
			return fmt.Errorf("%s/%s is of type %s, which no table can hold; write to a .jsonl file", a.Tenant, a.ID, kind)
		}
		return rows.Write(rowOf(a))
	}, func() error { rows.Flush(); return rows.Error() }}
}
