package proxy

import "context"

type keyCheckKey struct{}

// WithKeyCheck returns a context whose requests call check each time that they have got a token. If it returns an
// error, the request is not sent. So an API key that was deleted during the wait cannot use the token (I12).
//
// [Call.Key] cannot serve for this, because the MCP gateway keeps a key across its rotations, and closes the sessions
// of deleted keys.
func WithKeyCheck(ctx context.Context, check func() error) context.Context {
	return context.WithValue(ctx, keyCheckKey{}, check)
}

func checkKey(ctx context.Context) error {
	if check, ok := ctx.Value(keyCheckKey{}).(func() error); ok {
		return check()
	}
	return nil
}
