package config

import (
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/grantd/grantd/internal/util/input/textfile"
)

// CheckFiles checks the files that the configuration names, for `serve --check`:
// certificates must load, not everybody may read key files, and the data folder must be a
// folder. It changes nothing. Files that the first start creates may
// be missing. The problems are returned at once, as [Problems].
func (c Config) CheckFiles() error {
	var k checker
	if c.HTTP.TLS.Enabled() {
		if _, err := textfile.LoadKeyPair(c.HTTP.TLS.Cert, c.HTTP.TLS.Key); err != nil {
			k.bad("http.tls", "%v", err)
		}
	}
	if c.Cluster.Enabled() {
		if _, err := textfile.LoadKeyPair(c.Cluster.TLS.Cert, c.Cluster.TLS.Key); err != nil {
			k.bad("cluster.tls", "%v", err)
		}
		if _, err := os.Stat(c.Cluster.TLS.CA); err != nil {
			k.bad("cluster.tls.ca", "%v", err)
		}
	}
	for _, f := range c.secretFiles() {
		k.secretFile(f)
	}
	if _, err := c.SignIn.ClientSecret(); err != nil {
		k.bad("signin.client_secret_file", "%v", err)
	}
	if c.Cluster.GossipKey != "" {
		if _, err := GossipKeys(c.Cluster.GossipKey); err != nil {
			k.bad("cluster.gossip_key", "%v", err)
		}
	}
	if info, err := os.Stat(c.Node.DataDir); err == nil && !info.IsDir() {
		k.bad("node.data_dir", "%s is a file; name a folder", c.Node.DataDir)
	} else if err != nil && !errors.Is(err, fs.ErrNotExist) {
		k.bad("node.data_dir", "%v", err)
	}
	return k.problems.orNil()
}

// secretFile is a file with a secret, and the key of the configuration that names it.
type secretFile struct {
	key, path string
	optional  bool // the first start makes it, or another check finds that it is missing
}

func (c Config) secretFiles() (all []secretFile) {
	add := func(key, path string, optional bool) {
		if path != "" {
			all = append(all, secretFile{key, path, optional})
		}
	}
	for _, k := range c.keyFiles() {
		add(k.setting, k.path, true)
	}
	add("cluster.gossip_key", c.Cluster.GossipKey, true)
	add("signin.client_secret_file", c.SignIn.ClientSecretFile, true)
	add("backup.credentials", c.Backup.Credentials, false)
	return all
}

// fileWarnings names the files with secrets that more users can read than this process and its group.
func (c Config) fileWarnings() (all []string) {
	for _, f := range c.secretFiles() {
		switch info, err := os.Stat(f.path); {
		case err != nil, textfile.CheckSecret(f.path, info) != nil: // the start is refused, and says why
		case textfile.ForOthers(info):
			all = append(all, fmt.Sprintf("%s: every user who can reach %s can read it (mode %04o)", f.key, f.path, info.Mode().Perm()))
		case textfile.ForOtherGroup(info):
			all = append(all, fmt.Sprintf("%s: the group of %s can read it (mode %04o), and this process is not in that group", f.key, f.path, info.Mode().Perm()))
		}
	}
	return all
}

func (k *checker) secretFile(f secretFile) {
	key, path := f.key, f.path
	info, err := os.Stat(path)
	switch {
	case f.optional && errors.Is(err, fs.ErrNotExist):
		return
	case err != nil:
		k.bad(key, "%v", err)
		return
	case !info.Mode().IsRegular():
		k.bad(key, "%s is not a file", path)
		return
	}
	if err := textfile.CheckSecret(path, info); err != nil {
		k.bad(key, "%v", err)
	}
	opened, err := os.Open(path)
	if err != nil {
		k.bad(key, "%v", err)
		return
	}
	if err := opened.Close(); err != nil {
		k.bad(key, "%v", err)
	}
}
