package rig

import (
	"encoding/json"
	"net/http"
	"time"

	"github.com/grantd/grantd/wire"
)

func TokenURL(u string) map[string]json.RawMessage {
	return map[string]json.RawMessage{"token_url": wire.AppendString(nil, u)}
}

// AnswerTokens is a provider's token end point. The client and the refresh token decide
// whether it returns tokens or an error.
func AnswerTokens(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	refuse := func(status int, code string) {
		w.WriteHeader(status)
		_ = json.NewEncoder(w).Encode(map[string]string{"error": code})
	}
	client, _, _ := r.BasicAuth()
	switch token := r.PostFormValue("refresh_token"); {
	case client != "known":
		refuse(http.StatusUnauthorized, "invalid_client")
	case token == "dead":
		refuse(http.StatusBadRequest, "invalid_grant")
	default:
		_ = json.NewEncoder(w).Encode(map[string]any{"access_token": "another-access-token", "refresh_token": "good", "token_type": "Bearer", "expires_in": 3600})
	}
}

const ConformanceTTL = time.Minute
