// Package revocation revokes grants at their providers: those of disconnected accounts, those from before a move to
// another integration, and those of links that nobody confirmed.
//
// The revocations wait in their shard's store, so the next leader continues them.
// Each shard has a [Revoker], which runs while this node leads the shard. Two leaders may revoke the same grant, which
// does no harm. ../DESIGN.md has the reasons.
//
// These are the steps of one revocation:
//
//  1. revoker.go: its time has come, and try.go begins a try.
//  2. decide.go: it is skipped if it could revoke a grant that is in use. holders.go asks the other shards about that.
//     sametoken.go asks for the holders of the very tokens, if the provider revokes no others.
//     unidentified.go has it wait while the provider has yet to name a possible holder.
//     organisations.go then removes the account's organisations from the grant, by the rules of organisationuse.go.
//  3. livetoken.go: the provider is asked, after a refresh if it accepts only a live access token.
//  4. result.go: the result goes into the account's history, and the tokens are destroyed.
//
// deferred.go keeps a skipped revocation until the grant's last account is disconnected, and index.go finds it then.
// watch.go resumes one that was skipped for a link or an install.
// replaced.go and remembered.go do the same for grants that a reconnect has replaced or a link has refused.
// force.go ends these waits for a disconnect that spares nobody.
// discard.go adds the grants that no account has. ports.go has what the package needs from the actors.
//
// The scripts in testdata test the decisions, and script_test.go describes their commands.
package revocation
