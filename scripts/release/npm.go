package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

const typeScriptClient = "client/typescript"

// npm writes the tarball of the package @grantd/client.
func (r *release) npm() error {
	if _, err := os.Stat(filepath.Join(typeScriptClient, "node_modules")); err != nil {
		return fmt.Errorf("the compiler is missing; run npm ci in %s: %w", typeScriptClient, err)
	}
	folder := filepath.Join(r.work, "npm")
	if _, err := output(nil, "node", filepath.Join(typeScriptClient, "scripts/build.js"), filepath.Join(folder, "dist")); err != nil {
		return err
	}
	for _, path := range []string{"LICENSE", filepath.Join(typeScriptClient, "README.md")} {
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		if err := write(filepath.Join(folder, filepath.Base(path)), string(text)); err != nil {
			return err
		}
	}
	manifest, err := npmManifest()
	if err != nil {
		return err
	}
	if err := write(filepath.Join(folder, "package.json"), manifest); err != nil {
		return err
	}
	return r.packTree("grantd-client-"+r.version+".tgz", "package", folder)
}

// npmManifest returns package.json without what only the package's developers need.
func npmManifest() (string, error) {
	text, err := os.ReadFile(filepath.Join(typeScriptClient, "package.json"))
	if err != nil {
		return "", err
	}
	var members map[string]json.RawMessage // which keeps the order of the conditions in exports
	if err := json.Unmarshal(text, &members); err != nil {
		return "", err
	}
	delete(members, "scripts")
	delete(members, "devDependencies")
	var manifest strings.Builder
	encoder := json.NewEncoder(&manifest)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	err = encoder.Encode(members)
	return manifest.String(), err
}
