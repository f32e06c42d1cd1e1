package cluster

import (
	"errors"
	"io"
	"io/fs"
	"os/exec"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"github.com/grantd/grantd/tests/support/process"
)

// chart is what a kubelet reads of the objects that the Helm chart renders.
type chart struct {
	config    string // grantd.yaml
	replicas  int
	container podContainer
	cluster   projected // the volume with the keys and certificates
}

type podContainer struct {
	Args []string
	Env  []struct {
		Name, Value string
		ValueFrom   struct {
			FieldRef struct {
				FieldPath string `yaml:"fieldPath"`
			} `yaml:"fieldRef"`
		} `yaml:"valueFrom"`
	}
	ReadinessProbe struct {
		HTTPGet struct {
			Path string
		} `yaml:"httpGet"`
		PeriodSeconds int `yaml:"periodSeconds"`
	} `yaml:"readinessProbe"`
}

type projected struct {
	DefaultMode fs.FileMode `yaml:"defaultMode"`
	Sources     []struct {
		Secret struct {
			Optional bool
			Items    []struct{ Key, Path string }
		}
	}
}

// render renders the chart with values.
func render(t *testing.T, values string) *chart {
	t.Helper()
	must(t, process.DependsOn("../../deploy/helm"))
	cmd := exec.CommandContext(t.Context(), process.Need(t, "helm"), "template", "grantd", "../../deploy/helm", "--values", "-")
	cmd.Stdin = strings.NewReader(values)
	out, err := cmd.Output()
	must(t, err)
	c := &chart{}
	for objects := yaml.NewDecoder(strings.NewReader(string(out))); ; {
		var o struct {
			Kind string
			Data map[string]string
			Spec struct {
				Replicas int
				Template struct {
					Spec struct {
						Containers []podContainer
						Volumes    []struct {
							Name      string
							Projected projected
						}
					}
				}
			}
		}
		err := objects.Decode(&o)
		if errors.Is(err, io.EOF) {
			return c
		}
		must(t, err)
		switch o.Kind {
		case "ConfigMap":
			c.config = o.Data["grantd.yaml"]
		case "StatefulSet":
			pod := o.Spec.Template.Spec
			c.replicas, c.container = o.Spec.Replicas, pod.Containers[0]
			for _, v := range pod.Volumes {
				if v.Name == "cluster" {
					c.cluster = v.Projected
				}
			}
		}
	}
}
