package setup

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"path"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/grantd/grantd/envelope/kms"
	"github.com/grantd/grantd/internal/util/input/textfile"
)

// Node is a node of a new cluster.
type Node struct {
	Name string
	Host string // the name or the address at which the others reach it
}

// Cluster makes a folder for each node of a new cluster, with all that the node needs before its first
// start.
type Cluster struct {
	Dir string // of the nodes' folders
	// Shared has the authority and the keys of the cluster. It stays off the nodes.
	Shared *Certificates
	Nodes  []Node
	// MakeAdminKey makes the file of the admin key, unless it exists.
	MakeAdminKey func(path string) error

	At        string // the folder on each machine to which its files are copied
	DataDir   string
	PublicURL string // empty: to be filled in

	kmsKey string // the URI in kekURIFile; empty: the key-encryption key is kekFile
}

const (
	adminKey = "admin.key"
	kekFile  = "kek.json"
	confFile = "grantd.yaml"
	// kekURIFile is a shared file that the operator writes. It names a key in a KMS, which replaces kekFile.
	kekURIFile = "kek.uri"
)

// Create makes the shared files that are missing, and the folders of nodes that have none.
func (c *Cluster) Create() error {
	if err := c.readKMSKey(); err != nil {
		return err
	}
	if err := c.checkShared(); err != nil {
		return err
	}
	if err := c.Share(); err != nil {
		return err
	}
	for _, n := range c.Nodes {
		folder := filepath.Join(c.Dir, n.Name)
		if has, err := exists(filepath.Join(folder, confFile)); err != nil {
			return err
		} else if has {
			continue
		}
		if err := c.createNode(folder, n); err != nil {
			return err
		}
	}
	return nil
}

// readKMSKey sets kmsKey. It does not call the KMS, which only the nodes need to reach.
func (c *Cluster) readKMSKey() error {
	name := c.Shared.path(kekURIFile)
	text, err := textfile.ReadFile(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	c.kmsKey = strings.TrimSpace(string(text))
	if c.kmsKey == "" || strings.HasPrefix(c.kmsKey, "file:") {
		return fmt.Errorf("%w: %s must contain the URI of a key in a KMS; to use a key file, delete it, and put the key into %s", ErrUsage, name, c.Shared.path(kekFile))
	}
	if _, err := kms.OpenKEK(c.kmsKey, false); err != nil {
		return fmt.Errorf("%w: %s: %w", ErrUsage, name, err)
	}
	return nil
}

// sharedFiles returns the names of the files that all nodes get.
func (c *Cluster) sharedFiles() []string {
	if c.kmsKey != "" {
		return []string{adminKey, gossipKey, caCert}
	}
	return []string{kekFile, adminKey, gossipKey, caCert}
}

// checkShared refuses to make a shared key again after the folder of a node was written with it. Further
// nodes would get other keys than the cluster has, and one with another admin key would replace the cluster's.
func (c *Cluster) checkShared() error {
	folders, err := os.ReadDir(c.Dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for _, f := range folders {
		folder := filepath.Join(c.Dir, f.Name())
		if written, _ := exists(filepath.Join(folder, confFile)); !written {
			continue
		}
		var missing []string
		for _, name := range c.sharedFiles() {
			if has, err := exists(c.Shared.path(name)); err != nil {
				return err
			} else if !has {
				missing = append(missing, name)
			}
		}
		if len(missing) > 0 {
			return fmt.Errorf("%w: %s lacks %s, but %s shows that the cluster has its keys already; put the cluster's files back there, or name another --dir for a new cluster", ErrRefused, c.Shared.Dir, list(missing), folder)
		}
	}
	return nil
}

// Share makes the shared files that are missing: the authority, the keys, and the certificates of all
// nodes.
func (c *Cluster) Share() error {
	for _, n := range c.Nodes {
		if has, err := c.hasCertificate(n); err != nil {
			return err
		} else if has {
			continue
		}
		if err := c.Shared.Issue(RoleNode, []string{n.Name}); err != nil {
			return err
		}
	}
	return c.makeKeys()
}

// hasCertificate reports whether a node has its key and its certificate. An interrupted run can leave a key
// without a certificate. That key can be replaced, because no node's folder was written with it.
func (c *Cluster) hasCertificate(n Node) (bool, error) {
	if has, err := exists(c.Shared.path(n.Name + "-key.pem")); err != nil || !has {
		return false, err
	}
	if has, err := exists(c.Shared.path(n.Name + ".pem")); err != nil || has {
		return has, err
	}
	return exists(filepath.Join(c.Dir, n.Name, confFile))
}

// makeKeys makes the keys that are missing.
func (c *Cluster) makeKeys() error {
	if err := c.Shared.gossip(); err != nil {
		return err
	}
	if err := c.MakeAdminKey(c.Shared.path(adminKey)); err != nil || c.kmsKey != "" {
		return err
	}
	kek, err := filepath.Abs(c.Shared.path(kekFile))
	if err != nil {
		return err
	}
	_, err = kms.OpenKEK("file://"+kek, true)
	return err
}

func exists(path string) (bool, error) {
	_, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	return err == nil, err
}

// createNode writes the folder of a node. The configuration is last, so a folder that has one is whole.
func (c *Cluster) createNode(folder string, n Node) error {
	var files []file
	for _, name := range append(c.sharedFiles(), n.Name+".pem", n.Name+"-key.pem") {
		data, err := os.ReadFile(c.Shared.path(name))
		if err != nil {
			return err
		}
		files = append(files, file{name, data})
	}
	own := &Certificates{Dir: folder, Out: io.Discard}
	if err := own.write(append(files, file{confFile, []byte(c.configuration(n))})...); err != nil {
		return err
	}
	_, err := fmt.Fprintln(c.Shared.Out, folder)
	return err
}

// configuration returns the configuration of a node.
func (c *Cluster) configuration(n Node) string {
	at := func(name string) string { return strconv.Quote(path.Join(c.At, name)) }
	join := make([]string, len(c.Nodes))
	for i, o := range c.Nodes {
		join[i] = strconv.Quote(net.JoinHostPort(o.Host, gossipPort))
	}
	public := "  # public_url: https://grants.example.com   # where browsers reach any node, usually the load balancer"
	if c.PublicURL != "" {
		public = "  public_url: " + strconv.Quote(c.PublicURL)
	}
	return fmt.Sprintf(`# The configuration of node %[1]s. grantd serve --reference lists every setting.
node:
  name: %[1]s
  data_dir: %[2]s
http:
  listen: %[3]s   # plain HTTP, for the load balancer; for TLS set http.tls
%[4]s
cluster:
  gossip: %[5]s
  rpc: %[6]s
  join: [%[7]s]
  bootstrap_expect: %[8]d
  gossip_key: %[9]s
  tls: {ca: %[10]s, cert: %[11]s, key: %[12]s}
seal:
  kek: %[13]s
auth:
  admin_key_file: %[14]s
`, n.Name, strconv.Quote(c.DataDir), strconv.Quote(net.JoinHostPort(n.Host, apiPort)), public,
		strconv.Quote(net.JoinHostPort(n.Host, gossipPort)), strconv.Quote(net.JoinHostPort(n.Host, rpcPort)), strings.Join(join, ", "), len(c.Nodes),
		at(gossipKey), at(caCert), at(n.Name+".pem"), at(n.Name+"-key.pem"), strconv.Quote(cmp.Or(c.kmsKey, "file://"+path.Join(c.At, kekFile))), at(adminKey))
}

// Ports of each node.
const (
	apiPort    = "8420"
	gossipPort = "7946"
	rpcPort    = "7947"
)

// ParseNodes reads a number of nodes, which are called n1, n2 and so on, or a list such as
// n1=10.0.0.1,n2=10.0.0.2. A node without an address is reached by its name.
func ParseNodes(text string) ([]Node, error) {
	if count, err := strconv.Atoi(text); err == nil {
		if count < 1 || count > maxNodes {
			return nil, fmt.Errorf("%w: a cluster has 1 to %d nodes", ErrUsage, maxNodes)
		}
		nodes := make([]Node, count)
		for i := range nodes {
			name := "n" + strconv.Itoa(i+1)
			nodes[i] = Node{name, name}
		}
		return nodes, nil
	}
	var nodes []Node
	seen := map[string]bool{}
	for item := range strings.SplitSeq(text, ",") {
		name, host, ok := strings.Cut(strings.TrimSpace(item), "=")
		if !ok {
			host = name
		}
		if err := checkName(RoleNode, name); err != nil {
			return nil, err
		}
		if host == "" || strings.ContainsAny(host, "/ \"'\\") || strings.Count(host, ":") == 1 {
			return nil, fmt.Errorf("%w: %q is not the name or the address of a machine; leave out ports", ErrUsage, host)
		}
		host = strings.Trim(host, "[]")
		if seen[name] || seen[host+"/"] {
			return nil, fmt.Errorf("%w: %s is there twice", ErrUsage, item)
		}
		seen[name], seen[host+"/"] = true, true
		nodes = append(nodes, Node{name, host})
	}
	return nodes, nil
}

// maxNodes is how many nodes a cluster is made for.
const maxNodes = 99
