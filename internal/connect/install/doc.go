// Package install takes installs that start at the provider, such as in a marketplace, and keeps their grants without
// a tenant until a link claims them. Package connect has the claim.
//
// It promises:
//
//   - A code is recorded before it is sent to the provider, and is sent at most once.
//   - A stored grant belongs to an install that expires, or to the one link that has taken the install.
//   - An install is bound to a cookie of the installing browser, of which only a hash is stored.
//   - The callback address is public. A request without a code stores nothing, and codes are limited in rate and number.
//   - The grant of an expired install is revoked only if that uninstalls nothing and harms no account. Otherwise
//     it is recorded as possibly valid (dropped.go).
//
// Where to look: receive.go judges a request to the callback address, with the help of signature.go and state.go, and
// limits.go admits its code. exchange.go exchanges the code and stores the grant. record.go has the stored form and its
// steps, and sealed.go its secrets. store.go has what links and operators do with installs, and sweep.go expires them.
// visit.go spares a connected shop the consent, and identify.go keeps grants whose holder the provider has not named yet.
package install
