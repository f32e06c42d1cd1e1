// Command 012c538 is a program as others wrote it against grantd 1.0.0. It declares and rotates an API key,
// and plans a set-up. It is not changed when grantd is: it must compile and run as it is.
package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

func main() {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	api, err := client.New(os.Getenv("GRANTD_ADDR"), wire.Secret(os.Getenv("GRANTD_KEY")), client.Options{})
	if err == nil {
		err = errors.Join(rotateAndRollBack(ctx, api), prune(ctx, api))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// rotateAndRollBack declares a key, rotates it, and declares its first value again during the overlap.
func rotateAndRollBack(ctx context.Context, api *client.Client) error {
	declared := wire.KeyDeclaration{
		NewKey: wire.NewKey{Tenant: wire.All, Permissions: []string{wire.PermTokensRead}},
		Secret: wire.Secret(rand.Text() + rand.Text() + "1a2b3c"),
	}
	if _, err := api.PutKey(ctx, "worker", declared); err != nil {
		return err
	}
	rotated, err := api.RotateKey(ctx, "worker", wire.KeyRotation{Overlap: "1h"})
	if err != nil {
		return err
	}
	if rotated.Secret == "" || rotated.Previous == nil {
		return errors.New("the rotation has no new value, or no previous one")
	}
	_, err = api.PutKey(ctx, "worker", declared)
	return err
}

// prune lets a set manage the key, and deletes it as a plan without objects says.
func prune(ctx context.Context, api *client.Client) error {
	if err := api.Manage(ctx, wire.ManagedObject{Kind: wire.SetupKeys, ID: "worker", Set: "app"}); err != nil {
		return err
	}
	plan, err := api.PlanSetup(ctx, wire.NewSetupPlan{Set: "app", Objects: []wire.SetupObject{}, Prune: true})
	if err != nil {
		return err
	}
	if len(plan.Steps) != 1 || plan.Steps[0].Action != wire.SetupDelete {
		return fmt.Errorf("the plan has the steps %+v", plan.Steps)
	}
	return api.DeleteKey(ctx, plan.Steps[0].ID)
}
