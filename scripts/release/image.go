package main

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"
	"golang.org/x/crypto/x509roots/fallback/bundle"
)

// containerUser is the user and the group of the program in a container. Images without users call
// it nonroot.
const containerUser = 65532

// images writes a container image for each architecture, in the form that `docker load` reads, and one
// for all of them, as a layout of the Open Container Initiative in a tar file.
func (r *release) images(programs []program) error {
	system, err := r.systemFiles()
	if err != nil {
		return err
	}
	var all []mutate.IndexAddendum
	for _, p := range programs {
		if p.os != "linux" {
			continue
		}
		image, err := r.image(p, system)
		if err != nil {
			return err
		}
		if err := r.saveImage(r.path(p, "_image.tar"), image); err != nil {
			return err
		}
		all = append(all, mutate.IndexAddendum{Add: image, Descriptor: v1.Descriptor{Platform: &v1.Platform{OS: p.os, Architecture: p.arch}}})
	}
	if len(all) == 0 {
		return nil
	}
	folder := filepath.Join(r.work, "layout")
	index := mutate.AppendManifests(mutate.IndexMediaType(empty.Index, types.OCIImageIndex), all...)
	if _, err := layout.Write(folder, index); err != nil {
		return err
	}
	f, err := os.Create(filepath.Join(r.out, "grantd_"+r.version+"_images.tar"))
	if err != nil {
		return err
	}
	t := newTarFile(f, r.at)
	t.tree("", folder)
	return errors.Join(t.close(), f.Close())
}

// saveImage writes an image for `docker load`. It has the tag of its version, and latest, which the Compose
// files and the chart in a clone ask for. The library would write two tags in a random order, so the second
// one is added to its manifest here.
func (r *release) saveImage(path string, image v1.Image) error {
	tag, err := name.NewTag("grantd:" + r.version)
	if err != nil {
		return err
	}
	var saved, tagged bytes.Buffer
	if err := tarball.Write(tag, image, &saved); err != nil {
		return err
	}
	t := newTarFile(&tagged, r.at)
	for files := tar.NewReader(&saved); ; {
		h, err := files.Next()
		if errors.Is(err, io.EOF) {
			return errors.Join(t.close(), write(path, tagged.String()))
		} else if err != nil {
			return err
		}
		content, err := io.ReadAll(files)
		if err != nil {
			return err
		}
		if h.Name == "manifest.json" {
			content = bytes.Replace(content, []byte(`"RepoTags":[`), []byte(`"RepoTags":["grantd:latest",`), 1)
		}
		t.add(*h, content)
	}
}

// image returns the image for one architecture. It has no shell and no other program.
func (r *release) image(p program, system v1.Layer) (v1.Image, error) {
	content, err := r.layer(func(t *tarFile) {
		t.folder("usr", 0o755, 0)
		t.folder("usr/bin", 0o755, 0)
		t.file("usr/bin/grantd", p.path, 0o755)
		t.folder("usr/share", 0o755, 0)
		t.folder("usr/share/doc", 0o755, 0)
		t.folder("usr/share/doc/grantd", 0o755, 0)
		t.file("usr/share/doc/grantd/LICENSE", "LICENSE", 0o644)
		t.file("usr/share/doc/grantd/NOTICES.txt", r.notices(p), 0o644)
	})
	if err != nil {
		return nil, err
	}
	image, err := mutate.AppendLayers(mutate.ConfigMediaType(mutate.MediaType(empty.Image, types.OCIManifestSchema1), types.OCIConfigJSON), system, content)
	if err != nil {
		return nil, err
	}
	file, err := image.ConfigFile()
	if err != nil {
		return nil, err
	}
	file = file.DeepCopy()
	file.OS, file.Architecture, file.Created = p.os, p.arch, v1.Time{Time: r.at}
	for i := range file.History {
		file.History[i].Created = v1.Time{Time: r.at}
	}
	file.Config = v1.Config{
		User:         fmt.Sprintf("%d:%d", containerUser, containerUser),
		Entrypoint:   []string{"/usr/bin/grantd"},
		Cmd:          []string{"serve", "--config", "/etc/grantd/grantd.yaml"},
		Env:          []string{"PATH=/usr/bin"},
		WorkingDir:   "/var/lib/grantd",
		Volumes:      map[string]struct{}{"/var/lib/grantd": {}},
		ExposedPorts: map[string]struct{}{"8420/tcp": {}},
		StopSignal:   "SIGTERM",
		Healthcheck: &v1.HealthConfig{
			Test: []string{"CMD", "/usr/bin/grantd", "status", "--ready"}, Interval: 15 * time.Second, Timeout: 5 * time.Second, StartPeriod: time.Minute, Retries: 3,
		},
		Labels: map[string]string{"org.opencontainers.image.title": "grantd", "org.opencontainers.image.version": r.version, "org.opencontainers.image.licenses": "Apache-2.0"},
	}
	return mutate.ConfigFile(image, file)
}

func (r *release) layer(fill func(*tarFile)) (v1.Layer, error) {
	var b bytes.Buffer
	t := newTarFile(&b, r.at)
	fill(t)
	if err := t.close(); err != nil {
		return nil, err
	}
	return tarball.LayerFromOpener(func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(b.Bytes())), nil }, tarball.WithMediaType(types.OCILayer), tarball.WithCompressedCaching)
}

// systemFiles returns the layer with what a program expects of a system: authorities for TLS, time
// zones, names of users, a folder for its data and its configuration.
func (r *release) systemFiles() (v1.Layer, error) {
	var roots bytes.Buffer
	for root := range bundle.Roots() {
		if root.Constraint != nil {
			continue // it is trusted for some certificates only, which a file cannot say
		}
		if err := pem.Encode(&roots, &pem.Block{Type: "CERTIFICATE", Bytes: root.Certificate}); err != nil {
			return nil, err
		}
	}
	goroot, err := output(nil, "go", "env", "GOROOT")
	if err != nil {
		return nil, err
	}
	zones, err := zip.OpenReader(filepath.Join(goroot, "lib", "time", "zoneinfo.zip"))
	if err != nil {
		return nil, err
	}
	defer func() { _ = zones.Close() }()
	return r.layer(func(t *tarFile) {
		t.folder("etc", 0o755, 0)
		t.text("etc/passwd", fmt.Sprintf("root:x:0:0:root:/:/sbin/nologin\ngrantd:x:%d:%[1]d:grantd:/var/lib/grantd:/sbin/nologin\n", containerUser))
		t.text("etc/group", fmt.Sprintf("root:x:0:\ngrantd:x:%d:\n", containerUser))
		t.folder("etc/grantd", 0o755, 0)
		t.file("etc/grantd/grantd.yaml", "deploy/package/container.yaml", 0o644)
		t.folder("etc/ssl", 0o755, 0)
		t.folder("etc/ssl/certs", 0o755, 0)
		t.text("etc/ssl/certs/ca-certificates.crt", roots.String())
		t.folder("tmp", 0o1777, 0)
		t.folder("usr", 0o755, 0)
		t.folder("usr/share", 0o755, 0)
		t.folder("usr/share/zoneinfo", 0o755, 0)
		for _, f := range zones.File {
			t.zipped("usr/share/zoneinfo/", f)
		}
		t.folder("var", 0o755, 0)
		t.folder("var/lib", 0o755, 0)
		t.folder("var/lib/grantd", 0o700, containerUser)
	})
}
