package launch

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/grantd/grantd/bench/service"
)

// Config is the configuration of a node. An empty string leaves a setting at grantd's default.
// Nothing is validated, so that tests can make an operator's mistakes.
type Config struct {
	Name, DataDir string
	Addresses
	KEK, AdminKeyFile string // paths
	Shards            int    // 0 for the default
	// Settings has any further keys, such as "log.format". A value is a string or a []string.
	Settings map[string]any

	// Alone makes a single node, which gets neither the fields below nor addresses for other nodes.
	Alone                    bool
	Join                     []string
	Expect                   int
	CA, Cert, Key, GossipKey string // paths
}

// Addresses are where a node listens for HTTP, for gossip and for RPC.
type Addresses struct{ Listen, Gossip, RPC string }

// AtHost returns grantd's usual ports at a host.
func AtHost(host string) Addresses {
	return Addresses{Listen: host + ":8420", Gossip: host + ":7946", RPC: host + ":7947"}
}

// AtFreePorts returns unused ports of loopback for a number of nodes.
func AtFreePorts(nodes int) (all []Addresses, err error) {
	all = make([]Addresses, nodes)
	for i := range all {
		for _, addr := range []*string{&all[i].Listen, &all[i].Gossip, &all[i].RPC} {
			if *addr, err = service.FreeAddr(); err != nil {
				return nil, err
			}
		}
	}
	return all, nil
}

// Names returns n1, n2 and so on.
func Names(count int) []string {
	names := make([]string, count)
	for i := range names {
		names[i] = fmt.Sprint("n", i+1)
	}
	return names
}

// NewConfig returns the configuration of a node that knows no others yet. Its data is in dir/NAME, and it shares
// dir/certs, dir/admin.key and dir/kek.json with them. The first node creates kek.json if that is missing.
func NewConfig(dir, name string, at Addresses) Config {
	c := Config{
		Name:         name,
		DataDir:      filepath.Join(dir, name),
		Addresses:    at,
		KEK:          filepath.Join(dir, "kek.json"),
		AdminKeyFile: filepath.Join(dir, adminKeyFile),
		GossipKey:    filepath.Join(dir, "certs", "gossip.key"),
	}
	c.UseCertificate(filepath.Join(dir, "certs"), name)
	return c
}

// NewConfigs is like [NewConfig], for nodes that found a cluster together. at has their addresses, in the same order.
func NewConfigs(dir string, names []string, at []Addresses) []Config {
	configs := make([]Config, len(names))
	for i, name := range names {
		configs[i] = NewConfig(dir, name, at[i])
		configs[i].Expect = len(names)
		for _, member := range at {
			configs[i].Join = append(configs[i].Join, member.Gossip)
		}
	}
	return configs
}

// UseCertificate selects the authority of a folder that [Certs] has written, and the certificate for a name.
func (c *Config) UseCertificate(dir, name string) {
	c.CA = filepath.Join(dir, "ca.pem")
	c.Cert = filepath.Join(dir, name+".pem")
	c.Key = filepath.Join(dir, name+"-key.pem")
}

// values returns everything that is set, by its key.
func (c *Config) values() map[string]any {
	values := map[string]any{"node.name": c.Name, "node.data_dir": c.DataDir, "http.listen": c.Listen, "auth.admin_key_file": c.AdminKeyFile}
	if c.KEK != "" {
		values["seal.kek"] = "file://" + c.KEK
	}
	if c.Shards != 0 {
		values["cluster.shards"] = c.Shards
	}
	if !c.Alone {
		maps.Copy(values, map[string]any{
			"cluster.gossip":           c.Gossip,
			"cluster.rpc":              c.RPC,
			"cluster.join":             c.Join,
			"cluster.bootstrap_expect": c.Expect,
			"cluster.gossip_key":       c.GossipKey,
			"cluster.tls.ca":           c.CA,
			"cluster.tls.cert":         c.Cert,
			"cluster.tls.key":          c.Key,
		})
	}
	maps.Copy(values, c.Settings)
	maps.DeleteFunc(values, func(_ string, value any) bool { return value == "" })
	return values
}

// YAML returns the configuration as a file, to which further sections may be appended.
func (c *Config) YAML() string {
	file := map[string]any{}
	for key, value := range c.values() {
		setNested(file, key, value)
	}
	text, _ := yaml.Marshal(file) // Strings, numbers and lists of them never fail.
	return string(text)
}

func setNested(section map[string]any, key string, value any) {
	name, rest, isNested := strings.Cut(key, ".")
	if !isNested {
		section[name] = value
		return
	}
	inner, exists := section[name].(map[string]any)
	if !exists {
		inner = map[string]any{}
		section[name] = inner
	}
	setNested(inner, rest, value)
}

// Environ returns the configuration as environment variables.
func (c *Config) Environ() []string {
	var environ []string
	for key, value := range c.values() {
		if list, ok := value.([]string); ok {
			value = strings.Join(list, ",")
		}
		environ = append(environ, fmt.Sprintf("GRANTD_%s=%v", strings.ToUpper(strings.ReplaceAll(key, ".", "_")), value))
	}
	slices.Sort(environ)
	return environ
}

// CleanEnviron returns this process's environment without grantd's variables, which would override a configuration.
func CleanEnviron() []string {
	return slices.DeleteFunc(os.Environ(), func(v string) bool { return strings.HasPrefix(v, "GRANTD_") })
}
