package protocol

import (
	"reflect"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

func narrowSuccess(rec *model.Account) Answer {
	ans := Answer{Attempt: "a1", Ref: rec.Ref, Generation: 8, At: t0, RefreshToken: model.Sealed("new refresh")}
	ans.Narrow = &NarrowAnswer{Narrowing: "scope=a"}
	ans.Narrow.Keep(&rec.Credential, model.Sealed("resealed"))
	return ans
}

func withAssumedExpiry() model.Account {
	rec := inFlight()
	rec.Credential.TokenType = "Bearer"
	rec.Credential.ExpiryAssumed = true
	rec.Credential.LearnedLifetime = time.Hour
	return rec
}

func TestNarrowAnswerLeavesTheDefaultTokenAsItIs(t *testing.T) {
	rec := withAssumedExpiry()
	want := rec.Credential
	want.Generation, want.RefreshGeneration = 8, 8
	want.AccessToken, want.RefreshToken = model.Sealed("resealed"), model.Sealed("new refresh")
	want.LastRefreshAt = t0
	want.Carried = &model.CarriedToken{Generation: 7, IssuedAt: rec.Credential.LastRefreshAt}
	if got := mustSettle(t, rec, narrowSuccess(&rec), given()).After.Credential; !reflect.DeepEqual(got, want) {
		t.Errorf("got  %+v\nwant %+v", got, want)
	}
}

func TestNarrowAnswerHasTheReleasedEntry(t *testing.T) {
	const released = `{"attempt":"a1","ref":{"Tenant":"acme","ID":"crm"},"generation":8,"at":"2026-11-24T12:00:00Z",` +
		`"access_token":"cmVzZWFsZWQ=","refresh_token":"bmV3IHJlZnJlc2g=","token_type":"Bearer",` +
		`"expires_at":"2026-11-24T12:01:00Z","expiry_assumed":true,"narrowing":"scope=a"}`
	ans := narrowSuccess(new(withAssumedExpiry()))
	if got, err := ans.Entry(); err != nil || string(got) != released {
		t.Errorf("it is written as %s, %v", got, err)
	}
	if got, err := ParseAnswer([]byte(released)); err != nil || !reflect.DeepEqual(got, ans) {
		t.Errorf("it is read as %+v, %v", got, err)
	}
}

func TestNarrowAnswerAfterADisconnectRevokesTheDefaultToken(t *testing.T) {
	rec := withAssumedExpiry()
	ans := narrowSuccess(&rec)
	disconnect := NewDraft(&rec, given().Planner, "n1")
	disconnect.Disconnect(model.RevokeAuto, "")
	d := NewDraft(&disconnect.After, given().Planner, "n1")
	if !d.RevokeLate(&ans, nil) {
		t.Fatal("nothing is revoked")
	}
	got := d.Revoke[0].Account.Credential
	if string(got.AccessToken) != "resealed" || !got.ExpiresAt.Equal(rec.Credential.ExpiresAt) {
		t.Errorf("the revocation has %+v", got)
	}
}
