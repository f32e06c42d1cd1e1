package main

import (
	"compress/gzip"
	"errors"
	"os"
	"path/filepath"
	"strings"
)

// chart writes the Helm chart.
func (r *release) chart() error {
	folder := filepath.Join(r.work, "chart")
	if err := copyTree("deploy/helm", folder, strings.NewReplacer()); err != nil {
		return err
	}
	return r.packTree("grantd-"+r.version+".tgz", "grantd", folder)
}

// compose writes the files for Docker Compose, with the balancer's, which they refer to. The folder keeps the
// name compose, because Compose calls the volumes after it.
func (r *release) compose() error {
	folder := filepath.Join(r.work, "deploy")
	for _, name := range []string{"balancer", "compose"} {
		if err := copyTree(filepath.Join("deploy", name), filepath.Join(folder, name), strings.NewReplacer("grantd:latest", "grantd:"+r.version)); err != nil {
			return err
		}
	}
	return r.packTree("grantd_"+r.version+"_compose.tar.gz", "deploy", folder)
}

// copyTree copies the files below a folder through edit. It copies only
// files that Git tracks: the instructions for Compose have people make keys in that folder.
func copyTree(from, to string, edit *strings.Replacer) error {
	files, err := output(nil, "git", "-C", from, "ls-files")
	if err != nil {
		return err
	}
	for name := range strings.SplitSeq(files, "\n") {
		text, failed := os.ReadFile(filepath.Join(from, name))
		err = errors.Join(err, failed, write(filepath.Join(to, name), edit.Replace(string(text))))
	}
	return err
}

// packTree writes a compressed tar file of the release, which has a folder under a name.
func (r *release) packTree(file, name, folder string) error {
	f, err := os.Create(filepath.Join(r.out, file))
	if err != nil {
		return err
	}
	packed := gzip.NewWriter(f)
	t := newTarFile(packed, r.at)
	t.tree(name, folder)
	return errors.Join(t.close(), packed.Close(), f.Close())
}
