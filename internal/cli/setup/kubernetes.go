package setup

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
)

// PodSecret is a secret of the Kubernetes cluster in which this process runs. Its entries are the files
// of a folder.
type PodSecret struct {
	name string
	api  *kubeAPI
	now  secretObject // as it was read; without metadata if there is none
}

// secretObject is the part of a Secret that is used here. Data is in base64 in JSON.
type secretObject struct {
	APIVersion string            `json:"apiVersion"`
	Kind       string            `json:"kind"`
	Metadata   map[string]any    `json:"metadata"`
	Data       map[string][]byte `json:"data"`
}

// OpenPodSecret returns a secret by its name. getenv and account are those of the pod; an empty account
// means the usual folder.
func OpenPodSecret(name string, getenv func(string) string, account string) (*PodSecret, error) {
	api, err := openKubeAPI(getenv, account)
	if err != nil {
		return nil, err
	}
	return &PodSecret{name: name, api: api}, nil
}

// Fill makes the keys of a new installation, and makes or renews the certificates of the nodes. Their
// files are called after the pods, which are the hosts of the nodes. It changes nothing, and returns
// ErrRefused, if the secret lacks a key of an existing installation, or if the nodes of c would leave out
// a member of the cluster.
func (s *PodSecret) Fill(ctx context.Context, c *Cluster, r Release) error {
	defer s.api.client.CloseIdleConnections()
	if err := s.load(ctx, c.Shared.Dir); err != nil {
		return err
	}
	found, err := r.find(ctx, s.api)
	if err != nil {
		return err
	}
	if err := s.checkKeys(r, found); err != nil {
		return err
	}
	if found.exists() {
		if err := CheckNodes(ctx, r.members(s.now.Data[adminKey]), found.changeTo(s.api.namespace, c.Nodes), c.Shared.Out); err != nil {
			return err
		}
	}
	if s.has(caCert) && !s.has(caKey) {
		// The secret was rebuilt from the files of a pod, which never has the authority's key.
		if err := c.Shared.NewAuthority(); err != nil {
			return err
		}
	}
	for _, n := range c.Nodes {
		if err := c.Shared.renew(n); err != nil {
			return err
		}
	}
	if !found.exists() {
		if err := c.makeKeys(); err != nil {
			return err
		}
	}
	return s.store(ctx, c.Shared.Dir)
}

func (s *PodSecret) has(entry string) bool { return len(s.now.Data[entry]) > 0 }

// checkKeys refuses a secret that lacks a key on which existing data or running nodes depend.
func (s *PodSecret) checkKeys(r Release, found installation) error {
	if r.Restores && !r.KMS && !s.has(kekFile) {
		return fmt.Errorf("%w: a restore needs the key-encryption key of the old cluster; create the secret %s with its %s first", ErrRefused, s.name, kekFile)
	}
	missing := slices.DeleteFunc([]string{kekFile, adminKey, gossipKey, caCert}, func(entry string) bool {
		return s.has(entry) || entry == kekFile && r.KMS
	})
	if !found.exists() || len(missing) == 0 {
		return nil
	}
	problem := "lacks " + list(missing)
	if s.now.Metadata == nil {
		problem = "does not exist"
	}
	var advice string
	switch {
	case slices.Contains(missing, kekFile):
		advice = "A new key-encryption key would not open its data. " +
			"Put the secret back from your copy, and restart no pod until then, because running pods may still have the keys. " +
			"To begin again without any data, uninstall the release and delete its volume claims"
	case slices.Equal(missing, []string{adminKey}):
		advice = `The data do not depend on the admin key. Put it back from your copy, or write a new one as "Change the admin key" in docs/operate/kubernetes.md says`
	default:
		advice = "Nodes with a new gossip key or authority could not talk to those that run. " +
			"Put the secret back from your copy, and restart no pod until then"
	}
	return fmt.Errorf("%w: the secret %s %s, but this is not a first installation: there is %s. %s", ErrRefused, s.name, problem, found.evidence, advice)
}

// load writes the entries of the secret into a folder. A secret that does not exist has none.
func (s *PodSecret) load(ctx context.Context, folder string) error {
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return err
	}
	if err := s.api.call(ctx, http.MethodGet, coreGroup, "secrets/"+s.name, nil, &s.now); err != nil && !errors.Is(err, errNoObject) {
		return err
	}
	for name, data := range s.now.Data {
		if err := os.WriteFile(filepath.Join(folder, filepath.Base(name)), data, 0o600); err != nil {
			return err
		}
	}
	return nil
}

// store puts the files of a folder into the secret, unless it has them already. It fails if the secret
// has changed since load.
func (s *PodSecret) store(ctx context.Context, folder string) error {
	files, err := os.ReadDir(folder)
	if err != nil {
		return err
	}
	data := map[string][]byte{}
	for _, f := range files {
		if data[f.Name()], err = os.ReadFile(filepath.Join(folder, f.Name())); err != nil {
			return err
		}
	}
	if maps.EqualFunc(data, s.now.Data, bytes.Equal) {
		return nil
	}
	next := secretObject{APIVersion: "v1", Kind: "Secret", Metadata: s.now.Metadata, Data: data}
	if next.Metadata == nil {
		next.Metadata = map[string]any{"name": s.name}
		return s.api.call(ctx, http.MethodPost, coreGroup, "secrets", next, nil)
	}
	return s.api.call(ctx, http.MethodPut, coreGroup, "secrets/"+s.name, next, nil)
}
