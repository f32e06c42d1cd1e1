package apitest

import (
	"context"
	"time"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/connect/install"
	"github.com/grantd/grantd/internal/integration"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/web/httpapi"
)

// InstallID is the id of the world's one unclaimed install.
const InstallID = "in_1"

// fakeInstalls has one install. Only the integration "marketplace" starts others.
type fakeInstalls struct{}

// Installs returns the fake parts for installs.
func Installs() httpapi.Installs {
	return httpapi.Installs{Receiver: fakeInstalls{}, Store: fakeInstalls{}, Claims: fakeInstalls{}, Waiting: fakeInstalls{}}
}

func (fakeInstalls) NoteUninstall(context.Context, string) {}

func (fakeInstalls) RememberNotice(context.Context, *integration.Integration, []model.Query, time.Time) {
}

func (fakeInstalls) Receive(_ context.Context, r install.Request) (install.Result, bool) {
	return install.Result{Outcome: install.OutcomeRedirect, Location: "https://idp.example/auth"}, r.Integration == "marketplace"
}

func (fakeInstalls) Get(_ context.Context, id string, sees func(string) bool) (install.Summary, error) {
	if id != InstallID || !sees("github") {
		return install.Summary{}, connect.ErrNoInstall
	}
	profile := model.Profile{Holder: model.Holder{ID: "7"}, Organisations: []model.Organisation{{ID: "7", Name: "octo-org"}}}
	return install.Summary{ID: id, Integration: "github", Profile: profile, CreatedAt: time.Now(), ExpiresAt: time.Now().Add(time.Hour)}, nil
}

func (f fakeInstalls) List(ctx context.Context, after string, _ int, sees func(string) bool) ([]install.Summary, error) {
	if after >= InstallID || !sees("github") {
		return nil, nil
	}
	one, err := f.Get(ctx, InstallID, sees)
	return []install.Summary{one}, err
}

func (f fakeInstalls) Delete(ctx context.Context, id string, sees func(string) bool) error {
	_, err := f.Get(ctx, id, sees)
	return err
}

func (fakeInstalls) ClaimsInstall(string) bool { return false }

func (fakeInstalls) LookAtClaim(context.Context, string, string) (connect.View, error) {
	return connect.View{}, connect.ErrNoLink
}

func (fakeInstalls) ClaimInstall(context.Context, string, string, string) (connect.Started, error) {
	return connect.Started{}, connect.ErrNoLink
}
