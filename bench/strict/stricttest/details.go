package stricttest

import (
	"maps"
	"time"
)

// Details say how one consent differs from the usual ones of a [Market].
type Details struct {
	// A consent affects only the grants with the same Client and Series. The empty Client is [MarketClient].
	Client, Series string
	// Fields are added to the answers with the tokens and with their owner. Those in Omits are then removed.
	Fields map[string]any
	Omits  []string
	// Lifetime is that of the first access token; 0: the provider's.
	Lifetime time.Duration
	// SubjectVaries gives each access token its own "sub".
	SubjectVaries bool
	// IsRefused makes the code invalid. IsReusable lets it bring several grants, like a session token.
	IsRefused, IsReusable bool
	// RepeatsTokens answers with the tokens of an earlier consent of the owner, if they are still valid.
	RepeatsTokens bool
	// RefusesOnceInvalid answers the revocation of the invalid grant with invalid_client, as Stripe does.
	RefusesOnceInvalid bool
	// IsNotFoundOnceInvalid answers that revocation with 404 and no known error.
	IsNotFoundOnceInvalid bool
	// HasFurtherSecret adds the field "user_token" to the tokens.
	HasFurtherSecret bool
}

// Customize sets the details of the consent with a code.
func (m *Market) Customize(code string, d Details) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.details[code] = d
}

func (m *Market) detailsOf(code string) Details {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.details[code]
}

func (d Details) competesWith(other Details) bool {
	return d.Client == other.Client && d.Series == other.Series
}

func (d Details) edit(answer map[string]any) map[string]any {
	maps.Copy(answer, d.Fields)
	for _, name := range d.Omits {
		delete(answer, name)
	}
	return answer
}
