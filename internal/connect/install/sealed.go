package install

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"golang.org/x/time/rate"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/connect/records"
	"github.com/grantd/grantd/internal/model"
)

// details is the part of a [connect.Install] that stays when its tokens go. It exists only to be sealed.
type details struct {
	Variables        map[string]string `json:"variables,omitempty"`
	ReceivedAt       time.Time         `json:"received_at"`
	ReturnURL        string            `json:"return_url,omitempty"`
	TokenType        string            `json:"token_type,omitempty"`
	Scopes           []string          `json:"scopes"`
	ExpiresIn        time.Duration     `json:"expires_in,omitempty"`
	RefreshExpiresIn time.Duration     `json:"refresh_expires_in,omitempty"`
	Facts            map[string]string `json:"facts,omitempty"`
	Profile          model.Profile     `json:"profile"`
	SecondGrantID    []byte            `json:"second_grant_id,omitempty"`
	// Subjects has the subject and then its aliases. They and PersonIDs are hashed once the tenant is known.
	Subjects         []subject  `json:"subjects"`
	Renames          bool       `json:"renames,omitempty"`
	PersonIDs        []personID `json:"person_ids,omitempty"`
	PersonIncomplete bool       `json:"person_incomplete,omitempty"`
	PersonUnanswered bool       `json:"person_unanswered,omitempty"`
	// User is that of the record's Target. IsCopy is set if an account or a link has the tokens.
	User   string `json:"user,omitempty"`
	IsCopy bool   `json:"is_copy,omitempty"`
}

type subject struct {
	Issuer string `json:"issuer"`
	User   string `json:"user"`
}

type personID struct {
	Source model.IDSource `json:"source"`
	Field  string         `json:"field,omitempty"`
	Value  string         `json:"value"`
}

// tokens are the secrets of a grant. They exist only to be sealed.
type tokens struct {
	Access  []byte            `json:"access,omitempty"`
	Refresh []byte            `json:"refresh,omitempty"`
	Further map[string]string `json:"further,omitempty"`
}

// stored is an install with what only a grant in stepIdentifying has.
type stored struct {
	connect.Install
	user   string
	isCopy bool
}

func labelOf(id string, field model.Field) model.Label {
	return model.Label{Tenant: model.SystemTenant, Account: id, Field: field}
}

// seal puts what an install has brought into its record.
func (s *Store) seal(ctx context.Context, id string, r *record, install *stored) (err error) {
	g := &install.Grant
	d := details{
		User: install.user, IsCopy: install.isCopy,
		Variables: install.Variables, ReceivedAt: install.ReceivedAt, ReturnURL: install.ReturnURL,
		TokenType: g.TokenType, Scopes: g.Scopes, ExpiresIn: g.ExpiresIn, RefreshExpiresIn: g.RefreshExpiresIn,
		Facts: g.Facts, Profile: *g.Profile, SecondGrantID: g.SecondID,
		Subjects: []subject{subject(g.Subject)}, Renames: g.Renames, PersonIncomplete: g.PersonIncomplete, PersonUnanswered: g.PersonUnanswered,
	}
	for _, alias := range g.Aliases {
		d.Subjects = append(d.Subjects, subject(alias))
	}
	for _, person := range g.PersonIDs {
		d.PersonIDs = append(d.PersonIDs, personID(person))
	}
	r.GrantID = g.ID
	r.PersonIncomplete = g.PersonIncomplete
	if r.Details, err = s.sealJSON(ctx, labelOf(id, model.FieldInstall), d); err != nil {
		return err
	}
	if install.Spent {
		return nil
	}
	t := tokens{Access: []byte(g.AccessToken.Reveal()), Refresh: []byte(g.RefreshToken.Reveal()), Further: g.Secrets.Reveal()}
	r.Tokens, err = s.sealJSON(ctx, labelOf(id, model.FieldInstallTokens), t)
	return err
}

// unseal is the reverse of seal.
func (s *Store) unseal(ctx context.Context, id string, r *record) (stored, error) {
	var d details
	if err := s.openJSON(ctx, labelOf(id, model.FieldInstall), r.Details, &d); err != nil {
		return stored{}, err
	}
	var t tokens
	if len(r.Tokens) > 0 {
		if err := s.openJSON(ctx, labelOf(id, model.FieldInstallTokens), r.Tokens, &t); err != nil {
			return stored{}, err
		}
	}
	g := model.Grant{
		AccessToken: model.NewSecret(string(t.Access)), RefreshToken: model.NewSecret(string(t.Refresh)), Secrets: model.FurtherSecretsOf(t.Further),
		TokenType: d.TokenType, Scopes: d.Scopes, ExpiresIn: d.ExpiresIn, RefreshExpiresIn: d.RefreshExpiresIn,
		Facts: d.Facts, Profile: &d.Profile, ID: r.GrantID, SecondID: d.SecondGrantID,
		Subject: model.Subject(d.Subjects[0]), Renames: d.Renames, PersonIncomplete: d.PersonIncomplete, PersonUnanswered: d.PersonUnanswered,
	}
	for _, alias := range d.Subjects[1:] {
		g.Aliases = append(g.Aliases, model.Subject(alias))
	}
	for _, person := range d.PersonIDs {
		g.PersonIDs = append(g.PersonIDs, model.PersonID(person))
	}
	takenBy, _ := model.ParseRef(r.TakenBy) // Without one, it is the zero Ref.
	install := connect.Install{
		ID: id, Integration: r.Integration, Variables: d.Variables, Grant: g, SentAt: r.SentAt, ReceivedAt: d.ReceivedAt, ReturnURL: d.ReturnURL,
		Spent: len(r.Tokens) == 0, TakenBy: takenBy,
	}
	return stored{Install: install, user: d.User, isCopy: d.IsCopy}, nil
}

func (s *Store) sealJSON(ctx context.Context, label model.Label, value any) (model.Sealed, error) {
	plain, err := json.Marshal(value)
	if err != nil {
		return nil, err
	}
	return s.cfg.Sealer.Seal(ctx, label, model.NewSecret(string(plain)))
}

func (s *Store) openJSON(ctx context.Context, label model.Label, sealed model.Sealed, into any) error {
	plain, err := s.cfg.Sealer.Open(ctx, label, sealed)
	if err != nil {
		return err
	}
	if json.Unmarshal([]byte(plain.Reveal()), into) != nil { // The error could quote a secret.
		return fmt.Errorf("%w: an install cannot be decoded", model.ErrSealed)
	}
	return nil
}

// Reseal seals the installs with the present key of model.SystemTenant, if present has its id. pace limits how many
// are written in a second. left is how many could not be written now.
func (s *Store) Reseal(ctx context.Context, present map[string]uint32, pace *rate.Limiter) (left int, err error) {
	return s.records.Reseal(ctx, records.Resealing{Sealer: s.cfg.Sealer, Present: present, Pace: pace}, (*record).secrets)
}

func (r *record) secrets(id string) []records.Secret {
	return []records.Secret{
		{Label: labelOf(id, model.FieldInstall), Sealed: &r.Details},
		{Label: labelOf(id, model.FieldInstallTokens), Sealed: &r.Tokens},
	}
}
