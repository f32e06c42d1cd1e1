// Package nango is a server for tests that speaks a part of the API of Nango: lists with pages,
// credentials of single connections, limits, and failures in between. It has the side effects of
// Nango's server at commit 2f4c0af6: a request for a connection refreshes a token that expires soon,
// and deleting a connection revokes its grant at some providers.
package nango

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strconv"
	"sync"
	"testing"
)

// Key is the secret key of the environment.
const Key = "nango-key-for-tests"

// Connection is a connection, in the form of the API. Its credentials are only in the answer for it
// alone.
type Connection map[string]any

// Server is a running server.
type Server struct {
	*httptest.Server
	// Integrations are objects of the API by unique_key.
	Integrations map[string]map[string]any
	// Syncs are the states of syncs by integration.
	Syncs map[string][]string
	// DeleteOnce is a connection_id that disappears after the first page of a list.
	DeleteOnce string
	// ProviderURL is the authorization server of all connections, with the endpoints /token and /revoke.
	ProviderURL string

	mu          sync.Mutex
	connections []Connection // newest first
	requests    int
	fetched     []string
}

// Start starts a server with connections, which get ids from 1 on, and stops it when the test ends.
func Start(t testing.TB, connections ...Connection) *Server {
	s := &Server{Integrations: map[string]map[string]any{}, Syncs: map[string][]string{}}
	for i, c := range connections {
		one := Connection{"id": i + 1, "created": "2026-06-03T14:53:22.051Z", "metadata": nil, "tags": map[string]string{}, "errors": []any{}, "connection_config": map[string]any{}}
		maps.Copy(one, c)
		s.connections = append(s.connections, one)
		key := fmt.Sprint(one["provider_config_key"])
		s.Integrations[key] = map[string]any{"unique_key": key, "provider": one["provider"]}
	}
	slices.Reverse(s.connections)
	mux := http.NewServeMux()
	mux.HandleFunc("GET /connections", s.list)
	mux.HandleFunc("GET /connections/{id}", s.connection)
	mux.HandleFunc("GET /integrations/{key}", s.integration)
	mux.HandleFunc("DELETE /connections/{id}", s.deleteConnection)
	mux.HandleFunc("DELETE /integrations/{key}", s.deleteIntegration)
	mux.HandleFunc("GET /sync/status", s.syncs)
	s.Server = httptest.NewServer(s.guard(mux))
	t.Cleanup(s.Close)
	return s
}

// Fetched returns the ids of the connections that were asked for since the last call.
func (s *Server) Fetched() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	ids := s.fetched
	s.fetched = nil
	return ids
}

func answer(w http.ResponseWriter, status int, v any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(v)
}

func refuse(w http.ResponseWriter, status int, code, message string) {
	answer(w, status, map[string]any{"error": map[string]string{"code": code, "message": message}})
}

// guard checks the key. Now and then the server is busy, or a gateway in front of it fails.
func (s *Server) guard(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.requests++
		switch {
		case r.Header.Get("Authorization") != "Bearer "+Key:
			refuse(w, http.StatusUnauthorized, "unknown_user_account", "The API key is unknown")
		case s.requests == 2:
			w.Header().Set("Retry-After", "0")
			refuse(w, http.StatusTooManyRequests, "too_many_request", "")
		case s.requests == 4:
			http.Error(w, "<html>Bad gateway</html>", http.StatusBadGateway)
		default:
			next.ServeHTTP(w, r)
		}
	})
}

// known refuses parameters that the API does not have.
func known(w http.ResponseWriter, r *http.Request, names ...string) bool {
	for name := range r.URL.Query() {
		if !slices.Contains(names, name) {
			refuse(w, http.StatusBadRequest, "invalid_query_params", "")
			return false
		}
	}
	return true
}

func (s *Server) list(w http.ResponseWriter, r *http.Request) {
	limit, _ := strconv.Atoi(r.FormValue("limit"))
	page, _ := strconv.Atoi(r.FormValue("page"))
	if !known(w, r, "connectionId", "search", "endUserId", "endUserOrganizationId", "integrationId", "tags", "limit", "page") {
		return
	}
	if limit < 1 || limit > 2000 {
		refuse(w, http.StatusBadRequest, "invalid_query_params", "")
		return
	}
	from := min(page*limit, len(s.connections))
	list := []Connection{}
	for _, c := range s.connections[from:min(from+limit, len(s.connections))] {
		c = maps.Clone(c)
		delete(c, "credentials")
		delete(c, "connection_config")
		list = append(list, c)
	}
	answer(w, http.StatusOK, map[string]any{"connections": list})
	s.connections = slices.DeleteFunc(s.connections, func(c Connection) bool { return c["connection_id"] == s.DeleteOnce })
}

// validID matches the ids that Nango accepts in a path. Its database can have others.
var validID = regexp.MustCompile(`^[ !"$'+-;=@-\]_a-~]+$`)

// find returns the position of the connection that a request names, or -1.
func (s *Server) find(r *http.Request) int {
	return slices.IndexFunc(s.connections, func(c Connection) bool {
		return c["connection_id"] == r.PathValue("id") && c["provider_config_key"] == r.FormValue("provider_config_key")
	})
}

// connection answers with credentials. A test gives those of a connection that cannot be refreshed the
// type "exhausted", and those that Nango cannot decrypt the type "damaged".
func (s *Server) connection(w http.ResponseWriter, r *http.Request) {
	if !known(w, r, "provider_config_key", "refresh_token", "force_refresh", "refresh_github_app_jwt_token") {
		return
	}
	if !validID.MatchString(r.PathValue("id")) {
		refuse(w, http.StatusBadRequest, "invalid_uri_params", "")
		return
	}
	i := s.find(r)
	if i < 0 {
		refuse(w, http.StatusNotFound, "not_found", "Failed to find connection")
		return
	}
	s.fetched = append(s.fetched, r.PathValue("id"))
	if err := s.refreshIfDue(s.connections[i]); err != nil {
		refuse(w, http.StatusBadRequest, "invalid_credentials", "The external API returned an error when trying to refresh the access token.")
		return
	}
	c := maps.Clone(s.connections[i])
	credentials, _ := c["credentials"].(map[string]any)
	if credentials["type"] == "exhausted" {
		refuse(w, http.StatusFailedDependency, "invalid_credentials", "The refresh limit has been reached for this connection.")
		return
	}
	if credentials["type"] == "damaged" {
		refuse(w, http.StatusInternalServerError, "server_error", "Failed to get connection")
		return
	}
	if r.FormValue("refresh_token") != "true" {
		credentials = maps.Clone(credentials)
		delete(credentials, "refresh_token")
		c["credentials"] = credentials
	}
	answer(w, http.StatusOK, c)
}

func (s *Server) integration(w http.ResponseWriter, r *http.Request) {
	i, ok := s.Integrations[r.PathValue("key")]
	if !ok {
		refuse(w, http.StatusNotFound, "not_found", "Integration does not exist")
		return
	}
	if r.FormValue("include") != "credentials" {
		i = maps.Clone(i)
		delete(i, "credentials")
	}
	answer(w, http.StatusOK, map[string]any{"data": i})
}

func (s *Server) syncs(w http.ResponseWriter, r *http.Request) {
	if r.FormValue("syncs") != "*" {
		refuse(w, http.StatusBadRequest, "invalid_query_params", "")
		return
	}
	list := []map[string]string{}
	for _, status := range s.Syncs[r.FormValue("provider_config_key")] {
		list = append(list, map[string]string{"name": "contacts", "status": status})
	}
	answer(w, http.StatusOK, map[string]any{"syncs": list})
}
