package scenarios

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"sync"
)

// books is a provider at which each code and each key says whose it is: a person, a company, the scopes that are
// granted, and a serial number, with dots between them.
type books struct {
	mu        sync.Mutex
	exchanges map[string]int
	revoked   map[string]bool
}

func (b *books) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	b.mu.Lock()
	defer b.mu.Unlock()
	_, bearer, _ := strings.Cut(r.Header.Get("Authorization"), "Bearer ")
	credential := r.PostFormValue("code") + r.PostFormValue("refresh_token") + r.PostFormValue("token") + bearer
	parts := strings.Split(credential, ".")
	switch {
	case credential == "down":
		w.Header().Set("Content-Type", "text/html")
		_, _ = fmt.Fprint(w, "<html><body>We are back soon.</body></html>")
		return
	case r.URL.Path == "/revoke":
		b.revoked[credential] = true
		return
	case len(parts) != 4 || b.revoked[credential]:
		http.Error(w, `{"error":"invalid_grant"}`, http.StatusUnauthorized)
		return
	case r.PostForm.Has("code"):
		b.exchanges[credential]++
	}
	var companies []map[string]string
	for id := range strings.SplitSeq(parts[1], "+") {
		companies = append(companies, map[string]string{"id": id, "name": "Company " + id})
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(map[string]any{
		"access_token": credential, "refresh_token": credential, "token_type": "Bearer", "expires_in": 86400, "scope": strings.ReplaceAll(parts[2], "+", " "),
		"sub": parts[0], "email": parts[0] + "@acme.example", "member": parts[0] + " of " + parts[1], "company": companies[0], "companies": companies,
	})
}

const booksEndpoints = `"name": "Books", "authorization_url": "https://books.test/authorize", "token_url": "https://books.test/token",
	"revocation_url": "https://books.test/revoke", "revocation_takes": "refresh_token"`

// booksSettings are the ways in which people connect accounts there.
var booksSettings = map[string]string{
	// A person has another id in each company.
	"workspace": booksEndpoints + `, "subject_field": "member", "holder_email": "answer.email",
		"organisation_id": "answer.company.id", "organisation_name": "answer.company.name"`,
	"choice": booksEndpoints + `, "holder_id": "request.sub", "holder_email": "request.email", "organisation_id": "element.id", "organisation_name": "element.name",
		"facts_request": {"url": "https://books.test/me", "list_path": "companies", "fields": {"company": "id"}}`,
	"key": `"name": "Books", "connect_by": "values", "inputs": [{"name": "api_key", "title": "API key", "secret": true}], "api_base_url": "https://books.test",
		"holder_id": "request.sub", "holder_email": "request.email", "facts_request": {"url": "https://books.test/me", "fields": {"person": "sub"}}`,
}
