// Package connect makes connect links and handles the authorizations that start from them.
// A person opens a link, consents at the provider and returns. Then the account exists or,
// if it existed before, has new credentials.
//
// It promises: links and states have 256 random bits, are stored as hashes, expire, and
// work once; a state belongs to one browser; a code is exchanged at most once, with the
// PKCE verifier of its own flow; an answer is refused if it names another issuer, repeats a
// parameter or belongs to another browser; people are redirected only to the provider and
// to origins that the integration allows. All state is in the replicated store, so that any
// node can continue when another one fails. Every record expires and is then swept.
//
// Some providers know no consent, but API keys or passwords. The person enters them on the link's
// page, and they are stored after the provider's API has accepted them.
//
// A link can demand that the application confirms who has followed it. Its record then holds the grant,
// sealed, until the confirmation. A grant that is not confirmed is revoked.
//
// People who cannot follow a link authorise on another device (RFC 8628). One node asks the
// provider whether they have decided.
//
// Other packages have the rest: httpapi has HTTP, cookies and pages; oauth speaks the
// protocol, behind [Provider]; intake decides what happens to a grant; actors store the accounts.
//
// Where to look: create.go makes a link, start.go shows it and sends the person to the
// provider, callback.go judges the answer, complete.go exchanges the code, and admit.go
// hands the grant to package intake. standing.go chooses the page from the link's present state, result.go fills it
// in, and again.go lets the person start again. record.go has the stored form of a link, room.go limits how many there are,
// sweep.go removes old ones. enter.go takes values that people enter, address.go reads the hosts among
// them, and login.go has the provider judge them. install.go is for apps that customers install.
// rounds.go sends a person back for the consent page if a refresh token was withheld.
// ended.go invalidates a link with its key or by a revocation, and list.go lists and cancels links.
// held.go keeps a grant until confirm.go stores or drops it.
// claiminstall.go claims an install that has started at the provider.
// choice.go lets the person choose an organisation. holder.go names and preselects the account that is reconnected.
// options.go has the settings for all that, and status.go says what has become of a link.
// approval.go lets a person who cannot consent ask their administrator.
// device.go and poll.go are for authorizations on other devices.
// integration.go has what links derive from an integration.
package connect
