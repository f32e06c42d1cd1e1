package rpc

import (
	"testing"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire/rpcpb"
)

func TestANodeReportsWhetherAnAccountHasARefreshToken(t *testing.T) {
	withToken := func(token string) *rpcpb.Account {
		rec := model.Account{Kind: model.KindOAuth2, Credential: model.SealedCredential{RefreshToken: model.Sealed(token)}}
		return toAccount(model.AccountView{Account: rec})
	}
	for want, sent := range map[model.RemoteRefreshToken]*rpcpb.Account{
		model.RefreshTokenHeld:       withToken("sealed"),
		model.RefreshTokenAsRecorded: withToken(""),
		model.RefreshTokenUnreported: {Kind: string(model.KindOAuth2)},
	} {
		got := fromAccount(sent)
		forwarded := fromAccount(toAccount(got))
		if got.RemoteRefreshToken != want || forwarded.RemoteRefreshToken != want {
			t.Errorf("got %d, and %d through a further node, want %d", got.RemoteRefreshToken, forwarded.RemoteRefreshToken, want)
		}
	}
}
