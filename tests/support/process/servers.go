package process

import (
	"errors"
	"os"
	"path/filepath"
)

// ServersDir returns the path of tests/support/servers from any folder of the module.
func ServersDir() (string, error) {
	root, err := checkout()
	return filepath.Join(root, "tests", "support", "servers"), err
}

// checkout returns the top of the checkout from any folder in it.
func checkout() (string, error) {
	dir, err := os.Getwd()
	if err != nil {
		return "", err
	}
	for {
		servers := filepath.Join(dir, "tests", "support", "servers")
		if _, err := os.Stat(filepath.Join(servers, "README.md")); err == nil {
			return dir, nil
		}
		parent := filepath.Dir(dir)
		if parent == dir {
			return "", errors.New("no folder above has tests/support/servers: run the test inside grantd's checkout")
		}
		dir = parent
	}
}
