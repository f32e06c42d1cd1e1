package config

import (
	"fmt"
	"net"
	"net/netip"
	"net/url"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// Validate returns the errors in the values at once, as [Problems]. It reads no files;
// [Config.CheckFiles] does.
func (c Config) Validate() error { return c.check().orNil() }

// checker collects problems.
type checker struct{ problems Problems }

func (k *checker) bad(key, format string, args ...any) {
	k.problems = append(k.problems, Problem{Key: key, Text: fmt.Sprintf(format, args...)})
}

func (c Config) check() Problems {
	var k checker
	for _, key := range c.keys() {
		if err := key.check(); err != nil {
			k.bad(key.path, "%v", err)
		}
	}
	if c.Node.Name != "" {
		if err := model.CheckName("the node's name", c.Node.Name); err != nil {
			k.bad("node.name", "%v", err)
		}
	}
	if c.Node.DataDir == "" {
		k.bad("node.data_dir", "is empty; name the folder of the store, such as ./data")
	}
	k.http(c.HTTP)
	k.cluster(c.Cluster)
	k.kek(c.Seal.KEK)
	k.signIn(c.SignIn, c.HTTP.Public(c.HTTP.Listen))
	k.oneOf("log.level", c.Log.Level, "debug", "info", "warn", "error")
	k.oneOf("log.format", c.Log.Format, "text", "json")
	k.refresh(c.Refresh)
	k.outgoing(c.Outgoing)
	if c.Audit.Keep > 0 && c.Audit.Keep < time.Hour {
		k.bad("audit.keep", "%v is less than 1h; write 0 to record nothing", c.Audit.Keep)
	}
	if c.Audit.MaxSize > 0 && c.Audit.MaxSize < 1<<20 {
		k.bad("audit.max_size", "%d bytes are less than 1MiB; write the size with its unit, such as 3GiB", c.Audit.MaxSize)
	}
	k.backup(c.Backup)
	k.traces(c.Traces)
	return k.problems
}

func (k *checker) backup(b Backup) {
	rest, isBucket := strings.CutPrefix(b.Address, "s3://")
	if isPlace := isBucket || filepath.IsAbs(b.Address); b.Address != "" && (!isPlace || strings.Trim(rest, "/") == "") {
		k.bad("backup.address", "%q is not the address of a bucket or a folder; write it like s3://BUCKET/PREFIX or /var/backups/grantd", shorten(b.Address))
	}
	if u, err := url.Parse(b.Endpoint); b.Endpoint != "" && (err != nil || u.Host == "" || u.User != nil || u.Scheme != "https" && u.Scheme != "http") {
		k.bad("backup.endpoint", "%q is not the URL of a service; write it like https://s3.example.com", shorten(b.Endpoint))
	}
}

func (k *checker) traces(t Traces) {
	const key, want = "traces.endpoint", "write it like http://127.0.0.1:4318"
	switch u, err := url.Parse(t.Endpoint); {
	case t.Endpoint == "":
	case err != nil || u.Host == "" || u.Scheme != "https" && u.Scheme != "http":
		k.bad(key, "%q is not the URL of a collector; %s", shorten(t.Endpoint), want)
	case u.User != nil || u.RawQuery != "" || u.Fragment != "":
		k.bad(key, "must not hold a user, a password or a query; %s, and set OTEL_EXPORTER_OTLP_HEADERS in the environment", want)
	}
}

func (k *checker) http(h HTTP) {
	k.address("http.listen", h.Listen, true)
	k.publicURL(h.PublicURL)
	if (h.TLS.Cert == "") != (h.TLS.Key == "") {
		k.bad("http.tls", "has only one of cert and key; give both, or none for plain HTTP")
	}
	if _, err := h.Proxies(); err != nil {
		k.bad("http.trusted_proxies", "%v", err)
	}
	// A short timeout alone must not also require a shorter drain.
	if h.Drain > Default().HTTP.Drain && 2*h.Drain > h.ShutdownTimeout {
		k.bad("http.shutdown_timeout", "%v leaves too little time after http.drain, %v; make it at least twice as long", h.ShutdownTimeout, h.Drain)
	}
}

// publicURL accepts an absolute URL without anything after its path. Some URLs cannot
// be used for links. They only cause a warning, because everything else works.
func (k *checker) publicURL(s string) {
	if s == "" {
		return
	}
	const key, want = "http.public_url", "write it like https://grants.example.com"
	u, err := url.Parse(s)
	switch {
	case err != nil || u.Host == "" || (u.Scheme != "https" && u.Scheme != "http"):
		k.bad(key, "%q is not an http or https URL; %s", shorten(s), want)
	case u.User != nil:
		k.bad(key, "must not hold a user or password; %s", want)
	case u.RawQuery != "" || u.ForceQuery || u.Fragment != "":
		k.bad(key, "must end before ? and #; %s", want)
	case strings.HasSuffix(u.Path, "/"):
		k.bad(key, "must not end in a slash; %s", want)
	}
}

// zoneName matches every value of a Kubernetes label.
var zoneName = regexp.MustCompile(`^[A-Za-z0-9._-]{0,63}$`)

func (k *checker) cluster(c Cluster) {
	k.reachable("cluster.gossip", c.Gossip, c.Enabled())
	k.reachable("cluster.rpc", c.RPC, c.Enabled())
	if c.Enabled() && c.GossipKey == "" && !c.PlaintextGossip {
		k.bad("cluster.gossip_key", "is not set, so anybody who reaches the gossip port could crash nodes; name the file gossip.key, which grantd cluster init makes, or set cluster.plaintext_gossip if the other nodes run without a key")
	}
	for _, a := range c.Join {
		k.address("cluster.join", a, true)
	}
	if !zoneName.MatchString(c.Zone) {
		k.bad("cluster.zone", "%q is not the name of a zone; use at most 63 letters, digits, dots, dashes and underscores, such as eu-west-1a", shorten(c.Zone))
	}
	if set := count(c.TLS.CA, c.TLS.Cert, c.TLS.Key); set != 0 && set != 3 {
		k.bad("cluster.tls", "has only some of ca, cert and key; nodes prove themselves to each other with all three")
	}
	if !c.Enabled() && (c.BootstrapExpect > 1 || len(c.Join) > 0) {
		k.bad("cluster.tls", "is not set, and nodes prove themselves to each other by certificates; set ca, cert and key (scripts/certs makes them), or leave out cluster.join and cluster.bootstrap_expect for a node alone")
	}
}

// reachable checks an address that other nodes connect to.
func (k *checker) reachable(key, s string, required bool) {
	if s == "" && required {
		k.bad(key, "is not set; write the address at which other nodes reach this one, such as 10.0.0.1:7946")
		return
	}
	k.address(key, s, false)
	_, port, err := net.SplitHostPort(s)
	if err != nil {
		return
	}
	if everywhere(s) {
		k.bad(key, "%q says nothing to other nodes; name the address of this machine at which they reach it", shorten(s))
	} else if port == "0" {
		k.bad(key, "%q has no fixed port; other nodes must find it", shorten(s))
	}
}

// kek checks the form of the URI. Whether the build supports the service, and whether
// it answers, is checked when the node starts.
func (k *checker) kek(uri string) {
	const key = "seal.kek"
	scheme, rest, ok := strings.Cut(uri, "://")
	known := []string{"file", "aws-kms", "gcp-kms", "hcvault"}
	switch {
	case uri == "":
		// Complete sets the path in the data folder.
	case !ok:
		k.bad(key, "%q is not a URI; a key file is written file://PATH", shorten(uri))
	case !slices.Contains(known, scheme):
		k.bad(key, "scheme %q is not known; use one of %s", shorten(scheme), strings.Join(known, ", "))
	case rest == "":
		k.bad(key, "names nothing after %s://", scheme)
	}
}

func (k *checker) refresh(r Refresh) {
	k.order("refresh.margin_min", r.MarginMin, "refresh.margin_max", r.MarginMax)
	if r.ShortLifetime < 2*r.MarginMax {
		k.bad("refresh.short_lifetime", "%v must be at least twice refresh.margin_max (%v), or short-lived tokens would be refreshed all the time", r.ShortLifetime, r.MarginMax)
	}
	k.order("refresh.backoff_min", r.BackoffMin, "refresh.backoff_max", r.BackoffMax)
}

// address checks host:port. An empty host means all addresses.
func (k *checker) address(key, s string, required bool) {
	if s == "" && !required {
		return
	}
	const want = "write host:port, such as 127.0.0.1:8420"
	host, port, err := net.SplitHostPort(s)
	if err != nil {
		k.bad(key, "%q is not an address; %s", shorten(s), want)
		return
	}
	if _, err := strconv.ParseUint(port, 10, 16); err != nil {
		k.bad(key, "%q has no port between 0 and 65535; %s", shorten(s), want)
	}
	if strings.ContainsAny(host, "/@ ") {
		k.bad(key, "%q has no host that could be; %s", shorten(s), want)
	}
}

func (k *checker) oneOf(key, s string, words ...string) {
	if !slices.Contains(words, s) {
		k.bad(key, "%q is not one of %s", shorten(s), strings.Join(words, ", "))
	}
}

func (k *checker) order(key string, small time.Duration, otherKey string, large time.Duration) {
	if small > large {
		k.bad(key, "%v is more than %s (%v)", small, otherKey, large)
	}
}

func count(ss ...string) (set int) {
	for _, s := range ss {
		if s != "" {
			set++
		}
	}
	return set
}

// Warnings returns notes about values that work but are probably mistakes.
func (c Config) Warnings() []string {
	var w []string
	if host, _, err := net.SplitHostPort(c.HTTP.Listen); err == nil && !c.HTTP.TLS.Enabled() && !loopback(host) {
		w = append(w, "http.listen: tokens and API keys cross the network in plain HTTP; set http.tls, or put a TLS proxy in front that alone can reach "+c.HTTP.Listen)
	}
	if public := c.HTTP.Public(c.HTTP.Listen); exposed(public) {
		w = append(w, "http.public_url: links that people follow are refused, for they would begin with "+public+", and over plain HTTP others could read them; write the https URL at which browsers reach any node, such as https://grants.example.com")
	} else if c.HTTP.PublicURL == "" && (c.Cluster.Enabled() || everywhere(c.HTTP.Listen)) {
		w = append(w, "http.public_url: is not set, so links that people follow begin with this node's own address, "+c.HTTP.Listen+"; write where browsers reach any node, such as https://grants.example.com")
	}
	switch {
	case c.Cluster.Enabled() && c.Cluster.GossipKey == "":
		w = append(w, "cluster.gossip_key: is not set; anyone who reaches "+c.Cluster.Gossip+" can read the gossip and make nodes look dead")
	case !c.Cluster.Enabled() && (c.Cluster.Gossip != "" || c.Cluster.RPC != ""):
		w = append(w, "cluster.gossip, cluster.rpc: not used, for cluster.tls is not set; this node is alone")
	}
	if c.Cluster.Enabled() && c.Cluster.BootstrapExpect == 1 && len(c.Cluster.Join) > 0 {
		w = append(w, "cluster.bootstrap_expect: is 1, so if this node is new and sees none of cluster.join when it starts, it founds a cluster of its own; set the number of nodes that found the cluster, or founded it")
	}
	for _, entry := range c.Outgoing.Allow {
		if a, err := ParseAllow(entry); err == nil && a.Prefix.IsValid() && a.Prefix.Bits() == 0 {
			w = append(w, "outgoing.allow: "+entry+" allows every address, so a provider's URL can reach services inside your network")
		}
	}
	return append(w, c.SignIn.Warnings()...)
}

// exposed reports whether a public URL uses plain HTTP over a network. Package connect
// creates no links with such a URL.
func exposed(public string) bool {
	u, err := url.Parse(public)
	return err == nil && u.Scheme == "http" && !loopback(u.Hostname())
}

func loopback(host string) bool {
	if strings.EqualFold(host, "localhost") {
		return true
	}
	a, err := netip.ParseAddr(host)
	return err == nil && a.IsLoopback()
}

// everywhere reports whether a listener uses all addresses of the machine.
func everywhere(listen string) bool {
	host, _, err := net.SplitHostPort(listen)
	if err != nil {
		return false
	}
	a, err := netip.ParseAddr(host)
	return host == "" || err == nil && a.IsUnspecified()
}
