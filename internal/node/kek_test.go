package node_test

import (
	"context"
	"errors"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/tink-crypto/tink-go/v2/tink"

	"github.com/grantd/grantd/cluster/placement"
	"github.com/grantd/grantd/envelope"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/internal/registry"
	"github.com/grantd/grantd/internal/registry/keysets"
)

// TestAClusterWithItsKeyInAKMS: only one node makes the key that the KMS wraps. The others, new
// ones and restarted ones, open it.
func TestAClusterWithItsKeyInAKMS(t *testing.T) {
	t.Parallel()
	nodetest.Long(t)
	synctest.Test(t, func(t *testing.T) {
		kms := envelope.Local{AEAD: nodetest.AEAD(t)}
		c := nodetest.Start(t, nodetest.Options{KEK: func() *envelope.KEK { return envelope.NewRemoteKEK(kms, "test://key") }})
		c.Fill(t.Context(), "n2", 1)
		c.Start("n4")
		c.Stop("n1")
		c.Start("n1")
		c.Settle()
		for _, at := range c.Names() {
			if _, err := c.Core(at).Accounts().Token(nodetest.Within(t, 10*time.Second), nodetest.Ref(0), 0); err != nil {
				t.Errorf("%s: %v", at, err)
			}
		}
		stranger := c.Config("n5", false)
		stranger.KEK = envelope.NewRemoteKEK(envelope.Local{AEAD: nodetest.AEAD(t)}, "test://other")
		if err := c.Open(nodetest.Within(t, time.Minute), stranger); !errors.Is(err, placement.ErrRefused) || !strings.Contains(err.Error(), "it is wrapped with test://key, and not with test://other") {
			t.Errorf("a node with another key: %v", err)
		}
	})
}

// TestAnOldKeyOpensNothingNewAfterAMove moves the data from its first key file to a KMS, one node
// after the other. The old key can be removed when all nodes have the new one. It does not open
// the keys that tenants get from then on.
func TestAnOldKeyOpensNothingNewAfterAMove(t *testing.T) {
	t.Parallel()
	nodetest.Long(t)
	path := "file://" + filepath.Join(t.TempDir(), "kek.json")
	synctest.Test(t, func(t *testing.T) {
		kms := envelope.Local{AEAD: nodetest.AEAD(t)}
		inFile := func() *envelope.KEK {
			kek, err := envelope.OpenKEK(path, true)
			if err != nil {
				t.Fatal(err)
			}
			return kek
		}
		inKMS := func() *envelope.KEK { return envelope.NewRemoteKEK(kms, "test://key") }
		configured := inFile
		c := nodetest.Start(t, nodetest.Options{KEK: func() *envelope.KEK { return configured() }})
		c.Fill(t.Context(), "n1", 1)
		accounts := []model.Ref{nodetest.Ref(0)}
		add := func(at, tenant string) {
			accounts = append(accounts, model.Ref{Tenant: tenant, ID: "a"})
			c.Must(c.Import(nodetest.Within(t, 10*time.Second), at, accounts[len(accounts)-1]))
		}
		if _, err := c.Core("n1").Rewrap(t.Context(), inKMS()); err != nil {
			t.Fatal(err)
		}
		configured = inKMS
		for i, at := range c.Names() {
			c.Stop(at)
			c.Start(at)
			c.Settle()
			add(at, "during-"+at)
			// A node can be ready before gossip has told it which nodes are alive, and which keys they have.
			c.Await(time.Minute, at+" to know the keys of the others", func() bool {
				_, err := c.Core(at).Rewrap(t.Context(), nil)
				all := i == 2
				if err == nil && !all {
					t.Fatalf("the move is finished after %d nodes have the new key", i+1)
				}
				return err == nil || !all && strings.Contains(err.Error(), "has not opened the data with the newest key yet")
			})
		}
		for _, at := range c.Names() {
			add(at, "after-"+at)
		}
		kv := c.Core("n1").Member.KV()
		if proof, err := registry.StoredSetting(kv, placement.SettingProof); err != nil || !errors.Is(inFile().Check(proof), envelope.ErrWrongKEK) {
			t.Errorf("a node of release 0.1 would start with the old key: %v", err)
		}
		old := envelope.New(inFile(), keysets.Store{KV: kv})
		for _, ref := range accounts {
			for _, at := range c.Names() {
				if _, err := c.Core(at).Accounts().Token(nodetest.Within(t, 10*time.Second), ref, 0); err != nil {
					t.Errorf("%v at %s: %v", ref, at, err)
				}
			}
			label := model.Label{Tenant: ref.Tenant, Account: "x", Field: model.FieldPassword}
			sealed, err := c.Core("n1").Sealer.Seal(t.Context(), label, model.NewSecret("secret"))
			if err != nil {
				t.Fatal(err)
			}
			if _, err = old.Open(t.Context(), label, sealed); (err == nil) == strings.HasPrefix(ref.Tenant, "after") {
				t.Errorf("the old key and the secrets of %s: %v", ref.Tenant, err)
			}
			c.Must(c.Core("n1").Sealer.Rotate(nodetest.Within(t, 10*time.Second), ref.Tenant, time.Now()))
			if _, err := envelope.New(inFile(), keysets.Store{KV: kv}).Open(t.Context(), label, sealed); !errors.Is(err, envelope.ErrWrongKEK) {
				t.Errorf("the old key and the secrets of %s, whose keys were replaced: %v", ref.Tenant, err)
			}
		}
	})
}

// service is a key in a KMS, with its versions, the newest first. It implements
// tink.AEADWithContext.
type service struct{ versions atomic.Pointer[[]tink.AEAD] }

func (s *service) set(versions ...tink.AEAD) { s.versions.Store(&versions) }

func (s *service) EncryptWithContext(_ context.Context, plaintext, data []byte) ([]byte, error) {
	return (*s.versions.Load())[0].Encrypt(plaintext, data)
}

func (s *service) DecryptWithContext(_ context.Context, ciphertext, data []byte) ([]byte, error) {
	for _, version := range *s.versions.Load() {
		if plaintext, err := version.Decrypt(ciphertext, data); err == nil {
			return plaintext, nil
		}
	}
	return nil, envelope.Refused(errors.New("not encrypted here"))
}

// TestAKMSRotatesItsKeyWhileNodesRun: after a rewrap to the same address, running nodes go on with
// the new version of the key, and need the old one no more when they start.
func TestAKMSRotatesItsKeyWhileNodesRun(t *testing.T) {
	t.Parallel()
	nodetest.Long(t)
	synctest.Test(t, func(t *testing.T) {
		old, newer, kms := nodetest.AEAD(t), nodetest.AEAD(t), &service{}
		kms.set(old)
		open := func() *envelope.KEK { return envelope.NewRemoteKEK(kms, "test://key") }
		c := nodetest.Start(t, nodetest.Options{KEK: open})
		c.Fill(t.Context(), "n1", 1)
		kms.set(newer, old)
		if keys, err := c.Core("n2").Rewrap(t.Context(), open()); err != nil || len(keys) != 1 {
			t.Fatalf("the data opens with %v, %v", keys, err)
		}
		kms.set(newer)
		time.Sleep(10 * time.Second) // the nodes tell each other what they have opened
		if _, err := c.Core("n1").Rewrap(t.Context(), nil); err != nil {
			t.Fatal(err)
		}
		for _, at := range c.Names() {
			c.Stop(at)
			c.Start(at)
			c.Settle()
			if _, err := c.Core(at).Accounts().Token(nodetest.Within(t, 10*time.Second), nodetest.Ref(0), 0); err != nil {
				t.Errorf("%s: %v", at, err)
			}
		}
	})
}

// TestAMoveWaitsForNodesThatAreAway: a node that has not started with the new key could not start at
// all after the end of the move.
func TestAMoveWaitsForNodesThatAreAway(t *testing.T) {
	t.Parallel()
	nodetest.Long(t)
	synctest.Test(t, func(t *testing.T) {
		keys := map[string]envelope.Local{"test://old": {AEAD: nodetest.AEAD(t)}, "test://new": {AEAD: nodetest.AEAD(t)}}
		configured := "test://old"
		open := func() *envelope.KEK { return envelope.NewRemoteKEK(keys[configured], configured) }
		c := nodetest.Start(t, nodetest.Options{KEK: open})
		c.Kill("n3")
		c.AwaitMetaLeader()
		configured = "test://new"
		if _, err := c.Core("n1").Rewrap(t.Context(), open()); err != nil {
			t.Fatal(err)
		}
		for _, at := range []string{"n1", "n2"} {
			c.Stop(at)
			c.Start(at)
			c.Settle()
		}
		time.Sleep(10 * time.Second) // the nodes tell each other what they have opened
		if _, err := c.Core("n1").Rewrap(t.Context(), nil); err == nil || !strings.Contains(err.Error(), "node n3 is away") {
			t.Errorf("finished without n3: %v", err)
		}
		configured = "test://old" // which the copy of n3 names
		c.Start("n3")
		c.Settle()
		configured = "test://new"
		c.Stop("n3")
		c.Start("n3")
		c.Settle()
		time.Sleep(10 * time.Second)
		if _, err := c.Core("n1").Rewrap(t.Context(), nil); err != nil {
			t.Error(err)
		}
	})
}
