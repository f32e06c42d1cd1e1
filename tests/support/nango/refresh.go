package nango

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"
)

// refreshMargin is how long before its expiry Nango refreshes a token.
const refreshMargin = 15 * time.Minute

// revokedOnDeletion are the providers at which Nango revokes the grant of a connection that is deleted.
var revokedOnDeletion = []string{"hubspot", "intercom", "linear"}

// refreshIfDue refreshes a connection whose access token expires soon.
func (s *Server) refreshIfDue(c Connection) error {
	credentials, _ := c["credentials"].(map[string]any)
	expiry, err := time.Parse(time.RFC3339, fmt.Sprint(credentials["expires_at"]))
	if token, _ := credentials["refresh_token"].(string); err != nil || token == "" || time.Until(expiry) > refreshMargin {
		return nil
	}
	answer, err := s.askProvider(c, "/token", url.Values{"grant_type": {"refresh_token"}, "refresh_token": {fmt.Sprint(credentials["refresh_token"])}})
	if err != nil {
		return err
	}
	lifetime, _ := answer["expires_in"].(float64)
	credentials = maps.Clone(credentials)
	credentials["access_token"], credentials["refresh_token"], credentials["raw"] = answer["access_token"], answer["refresh_token"], answer
	credentials["expires_at"] = time.Now().Add(time.Duration(lifetime) * time.Second).UTC().Format("2006-01-02T15:04:05.000Z")
	c["credentials"] = credentials
	return nil
}

// askProvider sends a form to the provider with the OAuth client of the connection's integration.
func (s *Server) askProvider(c Connection, path string, form url.Values) (answer map[string]any, err error) {
	client, _ := s.Integrations[fmt.Sprint(c["provider_config_key"])]["credentials"].(map[string]any)
	req, err := http.NewRequest(http.MethodPost, s.ProviderURL+path, strings.NewReader(form.Encode()))
	if err != nil {
		return nil, err
	}
	req.Close = true
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	req.SetBasicAuth(fmt.Sprint(client["client_id"]), fmt.Sprint(client["client_secret"]))
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		return nil, err
	}
	defer res.Body.Close()
	if res.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("the provider answers %d", res.StatusCode)
	}
	_ = json.NewDecoder(res.Body).Decode(&answer) // a revocation has no body
	return answer, nil
}

// deleteConnection deletes a connection, and at some providers revokes its grant first.
func (s *Server) deleteConnection(w http.ResponseWriter, r *http.Request) {
	i := s.find(r)
	if i < 0 {
		refuse(w, http.StatusBadRequest, "unknown_connection", "")
		return
	}
	if c := s.connections[i]; slices.Contains(revokedOnDeletion, fmt.Sprint(c["provider"])) {
		credentials, _ := c["credentials"].(map[string]any)
		_, _ = s.askProvider(c, "/revoke", url.Values{"token": {fmt.Sprint(credentials["refresh_token"])}}) // a failure does not prevent the deletion
	}
	s.connections = slices.Delete(s.connections, i, i+1)
	answer(w, http.StatusOK, map[string]bool{"success": true})
}

// deleteIntegration deletes an integration with its connections, and revokes nothing.
func (s *Server) deleteIntegration(w http.ResponseWriter, r *http.Request) {
	key := r.PathValue("key")
	delete(s.Integrations, key)
	s.connections = slices.DeleteFunc(s.connections, func(c Connection) bool { return c["provider_config_key"] == key })
	answer(w, http.StatusOK, map[string]bool{"success": true})
}
