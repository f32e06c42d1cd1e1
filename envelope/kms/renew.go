package kms

import (
	"context"
	"strings"
	"time"

	"github.com/hashicorp/vault/api"
	"github.com/tink-crypto/tink-go/v2/core/registry"

	"github.com/grantd/grantd/internal/util/time/retry"
)

// The pauses before the token is looked up again, which also finds a token that has replaced it in its file.
const firstLookupPause, lastLookupPause = 10 * time.Second, time.Hour

// RenewToken renews the Vault token for the key of a URI until ctx is cancelled. It calls failed when Vault begins to
// refuse the token, or cannot be reached. For other keys it returns at once: their credentials renew themselves.
func RenewToken(ctx context.Context, uri string, failed func(error)) {
	if _, err := registry.GetKMSClient(uri); err == nil || !strings.HasPrefix(uri, "hcvault://") { // as in OpenKEK
		return
	}
	wasFailing := false
	for pauses := retry.Doubling(firstLookupPause, lastLookupPause); ; {
		expires, err := watchToken(ctx, uri)
		if err != nil && !wasFailing && ctx.Err() == nil {
			failed(inOneLine(err))
		}
		wasFailing = err != nil
		if expires {
			pauses.Reset()
		}
		if !retry.Sleep(ctx, pauses.NextBackOff()) {
			return
		}
	}
}

// watchToken renews the present token, and returns shortly before it expires all the same. It returns false at once
// for a token that never expires.
func watchToken(ctx context.Context, uri string) (expires bool, _ error) {
	client, err := vaultClient(ctx, uri)
	if err != nil {
		return false, err
	}
	token, err := client.Auth().Token().LookupSelfWithContext(ctx)
	if err != nil {
		return false, err
	}
	ttl, err := token.TokenTTL()
	if err != nil || ttl < time.Second {
		return false, err
	}
	renewable, err := token.TokenIsRenewable()
	if err != nil {
		return false, err
	}
	auth := &api.SecretAuth{ClientToken: client.Token(), Renewable: renewable, LeaseDuration: int(ttl.Seconds())}
	watcher, err := client.NewLifetimeWatcher(&api.LifetimeWatcherInput{Secret: &api.Secret{Auth: auth}})
	if err != nil {
		return false, err
	}
	defer context.AfterFunc(ctx, watcher.Stop)()
	watcher.Start()
	return true, <-watcher.DoneCh()
}
