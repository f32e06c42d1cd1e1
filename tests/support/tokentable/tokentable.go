// Package tokentable makes tables of OAuth tokens for tests of imports. A [Schema] lays grants out as a
// real framework stores them, and a [Form] writes the table as a real program exports it.
package tokentable

import (
	"fmt"
	"math/rand/v2"
	"time"
)

// Grant is what one row means. Its times are written in whole seconds.
type Grant struct {
	Tenant, AccessToken string
	RefreshToken        string // may be empty
	IssuedAt, ExpiresAt time.Time
	Scopes              []string
}

// Table is the table of a database.
type Table struct {
	Columns []string
	Rows    [][]any
}

// A cell is nil for NULL, a string, an int64, a []byte, a time.Time for a time with a zone, or has one of
// these types.
type (
	localTime time.Time      // a time in UTC, in a column without a zone
	document  map[string]any // a column with JSON
)

// Grants invents n grants. Their tokens have the shapes that real providers use, and some grants have no
// refresh token.
func Grants(r *rand.Rand, n int, now time.Time) []Grant {
	const (
		hex    = "0123456789abcdef"
		base62 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"
	)
	text := func(alphabet string, length int) string {
		s := make([]byte, length)
		for i := range s {
			s[i] = alphabet[r.IntN(len(alphabet))]
		}
		return string(s)
	}
	shapes := []func() string{
		func() string { return "1//0" + text(base62+"-_", 99) },                   // Google
		func() string { return "xoxe-1-" + text(base62, 140) },                    // Slack
		func() string { return "Atzr|" + text(base62+"-_", 300) },                 // Amazon
		func() string { return "1000." + text(hex, 32) + "." + text(hex, 32) },    // Zoho
		func() string { return "M.C5_BAY.0.U.-" + text(base62+"!*", 200) + "$" },  // Microsoft
		func() string { return "v^1.1#i^1#r^1#t^" + text(base62+"+/", 79) + "=" }, // eBay
		func() string { return text(hex, 64) },
		func() string { return text(base62+"+/", 43) + "=" },
		func() string {
			return text(hex, 8) + "-" + text(hex, 4) + "-" + text(hex, 4) + "-" + text(hex, 4) + "-" + text(hex, 12)
		},
	}
	scopes := []string{"api", "profile", "read:org", "crm.objects.contacts.read", "https://www.googleapis.com/auth/drive"}
	grants := make([]Grant, n)
	for i := range grants {
		token := shapes[r.IntN(len(shapes))]
		issued := now.Add(-time.Duration(r.IntN(1800)) * time.Second).Truncate(time.Second).UTC()
		g := Grant{Tenant: fmt.Sprintf("t%d", i+1), AccessToken: token(), IssuedAt: issued, ExpiresAt: issued.Add(time.Duration(1+r.IntN(48)) * time.Hour)}
		if r.IntN(6) > 0 {
			g.RefreshToken = token()
		}
		for _, at := range r.Perm(len(scopes))[:1+r.IntN(3)] {
			g.Scopes = append(g.Scopes, scopes[at])
		}
		grants[i] = g
	}
	return grants
}
