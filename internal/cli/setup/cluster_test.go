package setup

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestNewNodesGetTheKeyThatTheSharedFolderNames(t *testing.T) {
	const uri = "aws-kms://arn:aws:kms:eu-west-1:111122223333:alias/grantd"
	for name, row := range map[string]struct {
		text            string
		beginsWithAFile bool
		err             error
	}{
		"a new cluster":          {text: uri + "\n"},
		"saved on Windows":       {text: "\uFEFF" + uri + "\r\n"},
		"after a move to a KMS":  {text: uri, beginsWithAFile: true},
		"no URI":                 {text: "\n", err: ErrUsage},
		"a URI without a key":    {text: "aws-kms://grantd", err: ErrUsage},
		"a file of this machine": {text: "file://kek.json", err: ErrUsage},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			shared := filepath.Join(dir, "shared")
			create := func(nodes string) error {
				c := Cluster{Dir: dir, At: "/etc/grantd", Shared: NewCertificates(shared, io.Discard)}
				c.MakeAdminKey = func(path string) error { return os.WriteFile(path, []byte("key"), 0o600) }
				c.Nodes, _ = ParseNodes(nodes)
				return c.Create()
			}
			check := func(node, want string, wantsFile bool) {
				t.Helper()
				config, err := os.ReadFile(filepath.Join(dir, node, confFile))
				if hasFile, _ := exists(filepath.Join(dir, node, kekFile)); !strings.Contains(string(config), `kek: "`+want+`"`) || hasFile != wantsFile {
					t.Errorf("%s has a key file: %v, and the configuration\n%s%v", node, hasFile, config, err)
				}
			}
			err := os.Mkdir(shared, 0o700)
			if row.beginsWithAFile {
				err = errors.Join(err, create("1"))
				check("n1", "file:///etc/grantd/kek.json", true)
			}
			if err = errors.Join(err, os.WriteFile(filepath.Join(shared, "kek.uri"), []byte(row.text), 0o600)); err != nil {
				t.Fatal(err)
			}
			if err := errors.Join(create("2"), create("3")); !errors.Is(err, row.err) {
				t.Fatalf("got %v, want %v", err, row.err)
			}
			if hasFile, _ := exists(filepath.Join(shared, kekFile)); hasFile != row.beginsWithAFile {
				t.Errorf("the shared folder has a key file: %v", hasFile)
			}
			if row.err != nil {
				return
			}
			check("n2", uri, false)
			check("n3", uri, false)
			if err := errors.Join(os.Remove(filepath.Join(shared, "kek.uri")), os.RemoveAll(filepath.Join(shared, kekFile))); err != nil {
				t.Fatal(err)
			}
			if err := create("4"); !errors.Is(err, ErrRefused) {
				t.Errorf("without any key: %v", err)
			}
		})
	}
}
