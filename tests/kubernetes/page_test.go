package kubernetes

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/tests/support/s3"
	"github.com/grantd/grantd/wire"
)

const (
	upgrade = "helm upgrade grantd deploy/helm --reuse-values "
	rollout = "kubectl rollout status statefulset/grantd"
)

// withLog adds the log of the setup job to the output of a command that fails.
func withLog(command string) string { return command + " || { kubectl logs job/grantd-setup; false; }" }

func onlyLong(t *testing.T) {
	t.Helper()
	if os.Getenv("KUBERNETES_LONG") == "" {
		t.Skip("this takes minutes; make soak runs it")
	}
}

// TestOnePodWithIPv6AndTLS is short enough for every run. Its namespace has a quota, as all here do.
func TestOnePodWithIPv6AndTLS(t *testing.T) {
	o := newOperator(t, startKubernetes(t), "ipv6")
	o.run("kubectl create secret tls api --cert " + quote(o.k.api.path("server.pem")) + " --key " + quote(o.k.api.path("server-key.pem")))
	o.run("helm install grantd deploy/helm --values values.yaml --set replicas=1,tls.secretName=api; " + rollout)
	if out := o.run("kubectl exec grantd-0 -- grantd cluster"); !strings.Contains(out, "[fd00::") || !strings.HasPrefix(o.url(), "https://") {
		t.Errorf("the pod answers at %s, and says:\n%s", o.url(), out)
	}
	o.refused(withLog(upgrade+"--set names.grantd-0=another"), "keep the value names.grantd-0=grantd-0")

	const secret = "kubectl get secret grantd-cluster -o jsonpath={.data}"
	before := o.run(secret)
	for _, block := range o.page["Change the admin key"] {
		o.refused("set +e +o pipefail\n"+block, "keys/admin.key") // as pasted into a shell, where the folder is missing
	}
	if o.run(secret) != before {
		t.Error("the secret has changed although no admin key was made")
	}

	o.follow("Install", 1)
	o.run("kubectl delete secret grantd-cluster")
	o.refused(withLog(upgrade), "this is not a first installation")
	o.follow("When the secret is lost", 0)

	o.uninstall()
	o.k.api.claim(o.namespace, "data-grantd-1")
	const again = " grantd deploy/helm --values values.yaml --set replicas=1,existingSecret=grantd-cluster"
	o.refused(withLog("helm install"+again), "with replicas=2", "kubectl -n ipv6 delete pvc data-grantd-1")
	o.run("kubectl delete pvc data-grantd-1; helm upgrade --install" + again)
}

// TestEveryCommandOfThePage follows docs/operate/kubernetes.md through the life of a release, and makes the
// mistakes that the chart must refuse.
func TestEveryCommandOfThePage(t *testing.T) {
	onlyLong(t)
	k, ran := startKubernetes(t), &sync.Map{}
	lives := map[string][]func(*operator){
		"changes":  {(*operator).scale, (*operator).growVolumes, (*operator).changeAdminKey, (*operator).loseVolume, (*operator).loseSecret, (*operator).loseName},
		"restores": {(*operator).restoreFile, (*operator).switchToTLS, (*operator).restoreBucket},
	}
	var completed atomic.Int64
	t.Cleanup(func() { // after the parallel subtests
		for heading, blocks := range pageBlocks(t, "sh kubernetes") {
			for _, block := range blocks {
				if _, ok := ran.Load(block); !ok && completed.Load() == int64(len(lives)) {
					t.Errorf("this block under %q was not run:\n%s", heading, block)
				}
			}
		}
	})
	for namespace, steps := range lives {
		t.Run(namespace, func(t *testing.T) {
			t.Parallel()
			o := newOperator(t, k, namespace)
			o.ran = ran
			o.follow("Install", 0)
			o.follow("Install", 1)
			o.connect()
			for _, step := range steps {
				step(o)
				o.checkTokens()
			}
			completed.Add(1)
		})
	}
}

func (o *operator) scale() {
	const section = "Add and remove nodes"
	o.undisturbed(func() {
		o.follow(section, 0)
		o.checkMembers("grantd-0", "grantd-1", "grantd-2", "grantd-3", "grantd-4")
		o.undisturbed(func() {
			steps := "grantd cluster remove grantd-4 --yes; kubectl -n " + o.namespace + " exec grantd-0 -- grantd cluster remove grantd-3 --yes"
			o.refused(withLog(upgrade+"--set replicas=3"), steps)
			o.refused(withLog("helm rollback grantd 1"), steps)
			o.run("helm rollback grantd 2") // Helm has left the refused rollback pending
		}, "grantd-3", "grantd-4")
		o.follow(section, 1)
		o.checkMembers("grantd-0", "grantd-1", "grantd-2")
		o.follow(section, 2)
		o.checkMembers("grantd-0", "grantd-1", "grantd-2", "grantd-3b")
	}, "grantd-0", "grantd-1", "grantd-2")
}

func (o *operator) growVolumes() {
	o.undisturbed(func() { o.follow("Grow the volumes", 0) }, "grantd-0", "grantd-1", "grantd-2", "grantd-3")
	sizes := o.run("kubectl get pvc -o jsonpath={..spec.resources.requests.storage}; kubectl get statefulset grantd -o jsonpath=' {..requests.storage}'")
	if sizes != "20Gi 20Gi 20Gi 20Gi 20Gi" {
		o.t.Errorf("the claims and their template have %s", sizes)
	}
}

func (o *operator) changeAdminKey() {
	answers := func(key wire.Secret, code wire.Code) {
		o.t.Helper()
		o.ask("the answer to a key is "+string(code), key, func(ctx context.Context, api *client.Client) error {
			if _, err := api.Cluster(ctx); client.CodeOf(err) != code || code == "" && err != nil {
				return errors.Join(errors.New("it is another"), err)
			}
			return nil
		})
	}
	worksInPods := func() {
		o.eventually("a command in a pod", func() error { _, err := o.try("kubectl exec grantd-2 -- grantd cluster"); return err })
	}
	first := o.adminKey()
	o.refused("kubectl exec grantd-0 -- grantd admin-key rotate", "--print")
	o.undisturbed(func() { o.follow("Change the admin key", 0) }, "grantd-0", "grantd-1", "grantd-2")
	second := o.adminKey()
	if second == first {
		o.t.Fatal("the key is the same")
	}
	answers(first, "")
	o.run(`GRANTD_KEY="$(cat keys/admin.key)" grantd keys delete admin-previous --yes`) // as when the overlap ends
	answers(first, wire.CodeUnauthorized)
	answers(second, "")
	worksInPods()

	o.follow("Change the admin key", 1)
	answers(second, wire.CodeUnauthorized)
	worksInPods()
}

func (o *operator) loseVolume() {
	o.undisturbed(func() { o.follow("When a volume is lost", 0) }, "grantd-0", "grantd-2", "grantd-3")
	o.checkMembers("grantd-0", "grantd-1b", "grantd-2", "grantd-3b")
}

// loseName upgrades without the name that a pod's node has.
func (o *operator) loseName() {
	const without = "helm upgrade grantd deploy/helm --values values.yaml --set replicas=4,persistence.size=20Gi,names.grantd-3=grantd-3b"
	o.refused(withLog(without), "keep the value names.grantd-1=grantd-1b")

	// The job cannot ask a cluster that is down. Then the pod gets the certificate of its first node again.
	o.run(`grantd certs node grantd-1 --dir keys
kubectl patch secret grantd-cluster -p "{\"data\": {\"grantd-1.pem\": \"$(base64 -w0 keys/grantd-1.pem)\", \"grantd-1-key.pem\": \"$(base64 -w0 keys/grantd-1-key.pem)\"}}"
rm keys/grantd-1*
kubectl delete pod grantd-1`)
	o.logs("grantd-1", "is of node grantd-1b, and this node is called grantd-1 ")
	o.run(upgrade + "--set names.grantd-1=grantd-1b; " + rollout)
	o.checkMembers("grantd-0", "grantd-1b", "grantd-2", "grantd-3b")
}

func (o *operator) loseSecret() {
	o.run("kubectl delete secret grantd-cluster")
	o.refused(withLog(upgrade), "the secret grantd-cluster does not exist, but this is not a first installation")
	o.refused("kubectl get secret grantd-cluster", "not found")
	o.follow("When the secret is lost", 0)
	o.run("kubectl delete pod grantd-2; kubectl wait --for=create pod/grantd-2 --timeout=5m; kubectl wait --for=condition=Ready pod/grantd-2 --timeout=5m")
	o.checkMembers("grantd-0", "grantd-1b", "grantd-2", "grantd-3b")
}

const restoring = "Back up and restore"

// uninstall ends all pods of the namespace.
func (o *operator) uninstall() {
	o.run("helm uninstall grantd; kubectl wait --for=delete pod -l app.kubernetes.io/name=grantd --timeout=5m")
}

func (o *operator) restoreFile() {
	o.follow(restoring, 0)
	o.refused(upgrade+"--set restore.from=upload", "a restore never replaces data")
	o.uninstall()
	o.enter("ipv6-restored")
	o.refused(withLog("helm install grantd deploy/helm --values values.yaml --set restore.from=upload"), "a restore needs the key-encryption key")
	o.run("helm uninstall grantd")
	o.follow(restoring, 1)
	o.follow(restoring, 2)
	o.checkMembers("grantd-0", "grantd-1", "grantd-2")
	o.checkTokens()
	if out := o.follow(restoring, 4); !strings.Contains(out, "This cluster refreshes now") {
		o.t.Errorf("the takeover says:\n%s", out)
	}
	o.follow(restoring, 5)
	o.addAccount()
}

func (o *operator) switchToTLS() {
	// The certificate names none of the addresses at which commands and the job reach the nodes.
	o.run("cp " + quote(o.k.api.path("server.pem")) + " api.pem; cp " + quote(o.k.api.path("server-key.pem")) + " api-key.pem")
	o.follow("TLS", 0)
	if url := o.url(); !strings.HasPrefix(url, "https://[fd00:") {
		o.t.Errorf("a pod answers at %s", url)
	}
	o.refused(withLog(upgrade+"--set replicas=2"), "grantd cluster remove grantd-2 --yes")
}

func (o *operator) restoreBucket() {
	environ := s3.Start(o.t).Environ()
	must(o.t, os.WriteFile(o.path("bucket.env"), []byte(strings.Join(environ, "\n")+"\n"), 0o600))
	const secret = "kubectl create secret generic bucket --from-env-file bucket.env\n"
	o.run(secret + "echo 'envFrom: [{secretRef: {name: bucket}}]' >> values.yaml\n" + upgrade + "--values values.yaml\n" + rollout)
	o.run("kubectl exec grantd-0 -- grantd backup s3://backups/grantd")
	o.uninstall()
	o.enter("from-bucket")
	o.run(secret)
	o.follow(restoring, 1)
	o.follow(restoring, 3)
	o.checkMembers("grantd-0", "grantd-1", "grantd-2")
}

// TestUpgradeFromTheReleasedChart installs chart 0.1.0, and upgrades with its values. RELEASED=FILE is the
// program of its pods; by default they have this version's.
func TestUpgradeFromTheReleasedChart(t *testing.T) {
	onlyLong(t)
	o := newOperator(t, startKubernetes(t), "released")
	o.unpackReleased()
	o.run("kubectl delete quota all") // the job of that chart has no resources
	o.run("sed -i '/minReadySeconds/d; /^ingress:/d; /publicOnly/d' values.yaml; helm install grantd released/deploy/helm --values values.yaml --set image.tag=released; " + rollout)
	o.follow("Install", 1)
	o.connect()
	for _, tag := range []string{"released", "new"} {
		o.run(upgrade + "--set image.tag=" + tag + "; " + rollout)
		o.checkMembers("grantd-0", "grantd-1", "grantd-2")
		o.checkTokens()
	}
}

// unpackReleased writes chart 0.1.0 into released/deploy/helm.
func (o *operator) unpackReleased() {
	o.t.Helper()
	archive := exec.Command(process.Need(o.t, "git"), "archive", "--prefix=released/", "--output", o.path("released.tar"), "3514e79", "deploy")
	archive.Dir = "../.."
	if out, err := archive.CombinedOutput(); err != nil {
		o.t.Skipf("this clone lacks the released chart: %s", out)
	}
	o.run("tar -xf released.tar")
}

// TestFewerPodsWithAnExistingSecret lowers replicas where the job has no rights in Kubernetes.
func TestFewerPodsWithAnExistingSecret(t *testing.T) {
	onlyLong(t)
	o := newOperator(t, startKubernetes(t), "own-secret")
	o.run(`grantd cluster init --nodes grantd-0,grantd-1 --dir made; mv made/shared keys
kubectl create secret generic own --from-file keys
helm install grantd deploy/helm --values values.yaml --set existingSecret=own,replicas=2
` + rollout)
	o.refused(withLog(upgrade+"--set replicas=1"), "grantd cluster remove grantd-1 --yes")
	o.run("kubectl delete statefulset grantd --cascade=orphan")
	o.refused(withLog(upgrade+"--set replicas=1"), "kubectl -n own-secret exec grantd-0 -- grantd cluster remove grantd-1 --yes")
	o.run(upgrade + "--set replicas=2; " + rollout)
	o.undisturbed(func() {
		o.run("kubectl exec grantd-0 -- grantd cluster remove grantd-1 --yes; " + upgrade + "--set replicas=1")
	}, "grantd-0")
}
