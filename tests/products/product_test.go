package products

import (
	"net/url"

	"github.com/grantd/grantd/wire"
)

// A product is the driver of the life cycle for one entry of the catalogue.
//
// Its functions do what administrators and customers do at the product. A replay calls none of them,
// and takes their results from the recording. A step fails if a field that it needs is not set,
// unless Lacks has the step.
type product struct {
	Name  string // as its makers write it
	Entry string // the id in the catalogue, and the name of the recording

	// Install is a shell script. It runs once, in the empty folder that becomes site.Programs.
	Install string
	// Start runs the product at s.Addr, and returns its version.
	Start func(s *site) (version string)
	// Integrate registers an OAuth client, and returns what the operator enters besides the entry's
	// id. It is called for each integration, and is nil if the operator enters nothing.
	Integrate func(s *site, id string) wire.NewIntegration
	// AddPerson creates a user who has the password [password]. The name has only letters and digits.
	AddPerson func(s *site, person string)
	// Shows are the parts of the holder that grantd learns. The user's address is the name at acme.example.
	Shows holderParts

	// Consent takes a browser from the authorization URL to the redirect that leads back to grantd.
	// The person may be signed in already, and may have consented before.
	Consent func(b *visitor, person, address string)
	// Enter returns what a person types into grantd's form, with a new key if the product has keys.
	// A product has either Consent or Enter.
	Enter func(s *site, person string) url.Values

	// These are paths for the proxy, in which {person} is the person's name and {host} is site.Host.
	// A method and a JSON body are optional, as in `POST /notes {"text": "a"}`.
	Read      string // succeeds with the credential, and is refused without
	Forbidden string // needs a permission that the person lacks
	List      string // the first of several pages
	// ForbiddenLooksRevoked is set if Forbidden gets the answer that a deleted key gets.
	ForbiddenLooksRevoked bool
	// Next returns the path or URL of the page that follows a body. It is nil if the product sends
	// a Link header. It also runs in a replay.
	Next func(body string) string

	// Accepts reports whether the product accepts a credential that grantd has handed out.
	Accepts func(s *site, token wire.Token) bool
	// HasGrant reports whether the product lists a grant of the person. It is optional.
	HasGrant func(s *site, a account) bool
	// EndToken ends the account's access token or session, and leaves its grant or password valid.
	EndToken func(s *site, a account)
	// Shorten makes the grants or keys that follow short-lived. It is optional. Expire returns when
	// the account's grant, key or password has expired. They are called in the last step.
	Shorten func(s *site)
	Expire  func(s *site, a account)
	// Revoke withdraws the account's grant, deletes its key or changes its password.
	Revoke func(s *site, a account)
	// Vague is set if the product refuses a dead grant and a wrong client secret in the same words.
	// One refusal must then end nothing: grantd decides over minutes, by comparing accounts.
	Vague bool

	// Lacks says why the product cannot have a step, by the step's name.
	Lacks map[string]string
	// More has steps for this product alone.
	More []step
}

// holderParts says what an account shows of its holder. The default is the id and the name.
type holderParts struct{ NoName, Email bool }

// An account is a person's connection.
type account struct {
	Name        string // TENANT/ID
	Integration string
	Person      string
	Token       wire.Token // the first that grantd handed out
}

// password is that of all people and administrators.
const password = "Correct-horse-42"

func products() []product {
	return []product{
		// with OAuth
		gitea(), glewlwyd(), jupyterHub(), keycloak(),

		// with keys and passwords
		couchDB(),
		ghost(),
		meilisearch(),
		minIO(),
		vault(),
		wordPress(),
	}
}
