package cluster

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/grantd/grantd/tests/support/process"
)

// pod runs a node in a container. Its files and its environment are those that a kubelet makes.
type pod struct {
	*node
	called string // the name of the pod; its node may have another one
	chart  *chart
	box    *container
	// secret is a folder with the entries of the chart's secret.
	secret string
}

// command returns the command of the pod's container.
func (p *pod) command(...string) *exec.Cmd {
	p.c.t.Helper()
	p.mount()
	return p.box.command(append(p.env(), process.FollowEveryReport), p.Binary, p.chart.container.Args...)
}

func (p *pod) env() (env []string) {
	var pairs []string
	for _, v := range p.chart.container.Env {
		value := strings.NewReplacer(pairs...).Replace(v.Value)
		switch v.ValueFrom.FieldRef.FieldPath {
		case "status.podIP":
			value = p.host
		case "metadata.name":
			value = p.called
		}
		env, pairs = append(env, v.Name+"="+value), append(pairs, "$("+v.Name+")", value)
	}
	return env
}

// exec runs a command in the pod, as kubectl exec does.
func (p *pod) exec(args ...string) error {
	if out, err := p.box.command(p.env(), p.Binary, args...).CombinedOutput(); err != nil {
		return fmt.Errorf("grantd %s: %w\n%s", strings.Join(args, " "), err, out)
	}
	return nil
}

// mount makes the files of the pod's volumes, and gives the data to the group of fsGroup.
func (p *pod) mount() {
	t := p.c.t
	t.Helper()
	must(t, os.WriteFile(p.box.path("/etc/grantd/grantd.yaml"), []byte(p.chart.config), 0o644))
	p.project()
	must(t, filepath.WalkDir(p.box.path("/var/lib/grantd"), func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := d.Info()
		if err != nil {
			return err
		}
		mode := info.Mode() | 0o660
		if d.IsDir() {
			mode |= 0o110 | fs.ModeSetgid
		}
		return errors.Join(os.Lchown(path, -1, imageUser), os.Chmod(path, mode))
	}))
}

// project puts the entries of the secret into the pod. They change together, with the link ..data.
func (p *pod) project() {
	t := p.c.t
	t.Helper()
	folder := p.box.path("/etc/grantd/cluster")
	version := "..version-" + strconv.FormatInt(time.Now().UnixNano(), 36)
	must(t, os.MkdirAll(filepath.Join(folder, version), 0o755))
	for _, source := range p.chart.cluster.Sources {
		for _, item := range source.Secret.Items {
			text, err := os.ReadFile(filepath.Join(p.secret, item.Key))
			if source.Secret.Optional && errors.Is(err, fs.ErrNotExist) {
				continue
			}
			must(t, err)
			file := filepath.Join(folder, version, item.Path)
			must(t, os.WriteFile(file, text, 0o600))
			must(t, errors.Join(os.Chown(file, 0, imageUser), os.Chmod(file, p.chart.cluster.DefaultMode)))
			if err := os.Symlink("..data/"+item.Path, filepath.Join(folder, item.Path)); !errors.Is(err, fs.ErrExist) {
				must(t, err)
			}
		}
	}
	last, _ := os.Readlink(filepath.Join(folder, "..data"))
	fresh := filepath.Join(folder, "..data_tmp")
	must(t, os.Symlink(version, fresh))
	must(t, os.Rename(fresh, filepath.Join(folder, "..data")))
	if last != "" {
		must(t, os.RemoveAll(filepath.Join(folder, last)))
	}
}
