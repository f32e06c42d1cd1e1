package httpapi_test

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
	"github.com/grantd/grantd/wire"
)

const (
	// signsWebhooks are the fields of an integration whose provider signs like GitHub, and dates its notices.
	signsWebhooks = `"signing_secret":"` + apitest.Canary + `",
		"webhook_signatures":[{"header":"Signature","algorithm":"hmac_sha256","text":"{body}"}],
		"webhook_messages":[
			{"when":{"body.type":"gone"},"notice":"gone","occurred_at":"body.at","accounts":[{"facts":{"team_id":"body.team"}}]},
			{"accounts":[{"facts":{"team_id":"body.team"}}]}]`
	verifyGitHub  = "/v1/integrations/github/verify-webhook"
	eventOfTeam   = `{"team":"T1"}`
	datedNotice   = `{"type":"gone","team":"T1","at":946684800}`
	undatedNotice = `{"type":"gone","team":"T1"}`
)

// signedWebhook returns the request that verifies a body for an integration with signsWebhooks.
func signedWebhook(body string) string {
	h := hmac.New(sha256.New, []byte(apitest.Canary))
	h.Write([]byte(body))
	return fmt.Sprintf(`{"body_base64":%q,"headers":{"signature":"%x"}}`, base64.StdEncoding.EncodeToString([]byte(body)), h.Sum(nil))
}

func withWebhooks(t *testing.T, more ...string) *apitest.World {
	t.Helper()
	w := withTeam(t, more...)
	if rec := w.Call("PUT", "/v1/integrations/github", apitest.AdminKey, `{"provider":"github","client_id":"c-github",`+signsWebhooks+`}`); rec.Code != http.StatusOK {
		t.Fatal(rec.Body)
	}
	return w
}

func verified(t *testing.T, w *apitest.World, key, message string) (v wire.VerifiedWebhook) {
	t.Helper()
	rec := w.Call("POST", verifyGitHub, key, signedWebhook(message))
	if err := json.Unmarshal(rec.Body.Bytes(), &v); err != nil || rec.Code != http.StatusOK {
		t.Fatal(rec.Code, rec.Body)
	}
	return v
}

func endedAccounts(w *apitest.World) (names []string) {
	for ref, r := range w.Records {
		if r.State == model.StateNeedsReauth {
			names = append(names, ref.String())
		}
	}
	slices.Sort(names)
	return names
}

// TestWebhookReachesOnlyWhatTheKeySees (I7).
func TestWebhookReachesOnlyWhatTheKeySees(t *testing.T) {
	inAnHour := fmt.Sprintf(`{"type":"gone","team":"T1","at":%d}`, time.Now().Add(time.Hour).Unix())
	for _, c := range []struct{ key, message, want, ended string }{
		{apitest.AdminKey, eventOfTeam, "acme/gh: globex/gh:", ""},
		{apitest.AdminKey, datedNotice, "acme/gh:revoked globex/gh:revoked", "acme/gh globex/gh"},
		{apitest.AdminKey, undatedNotice, "acme/gh:checking globex/gh:checking", ""},
		{apitest.AdminKey, inAnHour, "acme/gh:checking globex/gh:checking", ""},
		{apitest.AdminKey, `{"type":"gone","team":"","at":946684800}`, "", ""},
		{apitest.AdminKey, `{"type":"gone","team":"\u0000","at":946684800}`, "", ""},
		{apitest.GlobexKey, datedNotice, "globex/gh:revoked", "globex/gh"},
		{apitest.BoundKey, datedNotice, "acme/gh:revoked", "acme/gh"},
	} {
		w := withWebhooks(t)
		var got []string
		for _, a := range verified(t, w, c.key, c.message).Accounts {
			got = append(got, a.Account+":"+a.Result)
		}
		if ended := endedAccounts(w); strings.Join(got, " ") != c.want || strings.Join(ended, " ") != c.ended {
			t.Errorf("%s with %s: %v; ended %v", c.message, c.key, got, ended)
		}
	}
}

func TestBadWebhookIsRefusedAndChangesNothing(t *testing.T) {
	good := signedWebhook(datedNotice)
	w := withWebhooks(t)
	usersKey := w.Key(t, access.Key{Tenant: "acme", User: "bob", Permissions: []string{wire.PermAccountsWrite}})
	agentsKey := w.Key(t, access.Key{Tenant: "acme", Agent: "helper", Permissions: []string{wire.PermAccountsWrite}})
	for _, c := range []struct {
		path, key, body string
		code            wire.Code
		detail          string
	}{
		{verifyGitHub, "gk_no_key", good, wire.CodeUnauthorized, ""},
		{verifyGitHub, apitest.ReaderKey, good, wire.CodeForbidden, "accounts:write"},
		{verifyGitHub, usersKey, good, wire.CodeForbidden, "backend"},
		{verifyGitHub, agentsKey, good, wire.CodeForbidden, "backend"},
		{"/v1/integrations/none/verify-webhook", apitest.AdminKey, good, wire.CodeNotFound, ""},
		{"/v1/integrations/slack/verify-webhook", apitest.GithubKey, good, wire.CodeNotFound, ""},
		{"/v1/integrations/slack/verify-webhook", apitest.AdminKey, good, wire.CodeInvalidRequest, "no signing_secret"},
		{verifyGitHub, apitest.AdminKey, strings.Replace(good, `ture":"`, `ture":"0`, 1), wire.CodeInvalidSignature, "does not fit"},
		{verifyGitHub, apitest.AdminKey, strings.Replace(good, `"signature"`, `"other"`, 1), wire.CodeInvalidSignature, "no signature"},
		{verifyGitHub, apitest.AdminKey, strings.Replace(good, `"signature"`, `"Signature":"0","signature"`, 1), wire.CodeInvalidRequest, "headers"},
		{verifyGitHub, apitest.AdminKey, `{"body_base64":"{}","headers":{}}`, wire.CodeInvalidRequest, "Base64"},
		{verifyGitHub, apitest.AdminKey, `{"body_base64":""}`, wire.CodeInvalidRequest, "headers"},
		{verifyGitHub, apitest.AdminKey, "", wire.CodeInvalidRequest, ""},
		{verifyGitHub, apitest.AdminKey, signedWebhook(strings.Repeat(" ", wire.MaxProviderWebhook) + datedNotice), wire.CodeBodyTooLarge, "4 MiB"},
	} {
		answer := w.Call("POST", c.path, c.key, c.body).Body.String()
		isRight := strings.Contains(answer, `"code":"`+string(c.code)+`"`) && strings.Contains(answer, c.detail)
		if !isRight || strings.Contains(answer, apitest.Canary) || len(endedAccounts(w)) > 0 {
			t.Errorf("%s with %.100s: %s; ended %v", c.path, c.body, answer, endedAccounts(w))
		}
	}
	largest := eventOfTeam + strings.Repeat(" ", wire.MaxProviderWebhook-len(eventOfTeam))
	if got := verified(t, w, apitest.AdminKey, largest); len(got.Accounts) != 2 {
		t.Errorf("the largest body: %+v", got)
	}
}

func TestWebhookNamesABoundedNumberOfAccounts(t *testing.T) {
	ids := make([]string, 1000)
	for i := range ids {
		ids[i] = fmt.Sprint("a", i)
	}
	if got := verified(t, withWebhooks(t, ids...), apitest.AdminKey, eventOfTeam); len(got.Accounts) != 1000 || !got.Truncated {
		t.Errorf("%d accounts, truncated %v", len(got.Accounts), got.Truncated)
	}
}

func TestSigningSecretIsWriteOnly(t *testing.T) {
	w := withWebhooks(t)
	shown := w.Call("GET", "/v1/integrations/github", apitest.AdminKey, "").Body.String()
	setup := w.Call("GET", "/v1/setup", apitest.AdminKey, "").Body.String()
	if !strings.Contains(shown, `"signing_secret_set":true`) || !strings.Contains(setup, `"secrets":["signing_secret"]`) || strings.Contains(shown+setup, apitest.Canary) {
		t.Fatal(shown, setup)
	}
	if rec := w.Call("PUT", "/v1/integrations/github", apitest.AdminKey, shown); rec.Code != http.StatusOK {
		t.Fatal(rec.Body)
	}
	verified(t, w, apitest.AdminKey, eventOfTeam) // An answer that is sent back keeps the secret.
}

func basic(user, password string) string {
	return "Basic " + base64.StdEncoding.EncodeToString([]byte(user+":"+password))
}

const (
	pipedriveIntegration = `{"provider":"pipedrive","client_id":"pd","client_secret":"s"}`
	pipedriveNotice      = `{"client_id":"pd","company_id":1,"user_id":2}`
)

func TestDeleteAtTheCallbackRevealsNoIntegration(t *testing.T) {
	w := apitest.NewWorld(t)
	w.Call("PUT", "/v1/integrations/crm", apitest.AdminKey, pipedriveIntegration)
	send := func(path, authorization, body string) (int, string) {
		rec := w.Call("DELETE", path, "", body, "Authorization", authorization)
		return rec.Code, rec.Body.String()
	}
	_, refusal := send("/oauth/callback/none", basic("pd", "s"), pipedriveNotice)
	if !strings.Contains(refusal, `"invalid_signature"`) {
		t.Fatal(refusal)
	}
	for _, c := range [][2]string{
		{"/oauth/callback/crm", basic("pd", "wrong")}, {"/oauth/callback/crm", basic("pd", "")}, {"/oauth/callback/slack", basic("c-slack", "")},
		{"/callback", basic("pd", "wrong")}, {"/callback", basic("other", "s")}, {"/callback", "Bearer " + apitest.AdminKey},
	} {
		if _, answer := send(c[0], c[1], pipedriveNotice); answer != refusal {
			t.Errorf("%v: %s", c, answer)
		}
	}
	for _, path := range []string{"/callback", "/oauth/callback/crm"} {
		if status, answer := send(path, basic("pd", "s"), pipedriveNotice); status != http.StatusNoContent {
			t.Errorf("%s: %d %s", path, status, answer)
		}
		if _, answer := send(path, basic("pd", "s"), `{"client_id":"pd"}`); !strings.Contains(answer, "no uninstall notice") {
			t.Errorf("%s without a user: %s", path, answer)
		}
	}
}
