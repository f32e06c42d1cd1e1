package products

import (
	"crypto/rand"
	"net/url"
	"strings"

	"github.com/grantd/grantd/tests/support/httpbrowser"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

func minIO() product {
	const secretPrefix = "secret/of+" // The key's id follows.
	idOf := func(token wire.Token) string { return strings.TrimPrefix(token.APIKey.Reveal(), secretPrefix) }
	const anonymous = "the API of S3 does not say whose key it is"
	return product{
		Name:    "MinIO",
		Entry:   "s3-key",
		Install: `micromamba create -qy -p "$PWD/env" -c conda-forge minio-server=` + minIOVersion + ".14.49.07 minio-client=2025.08.13.08.35.41",
		Start:   startMinIO,
		AddPerson: func(s *site, person string) {
			mustMC(s, "admin user add site "+person+" "+password)
			mustMC(s, "admin policy attach site reports --user "+person)
		},
		Enter: func(s *site, person string) url.Values {
			id := rand.Text()[:20]
			mustMC(s, "admin user svcacct add site "+person+" --access-key "+id+" --secret-key "+secretPrefix+id)
			return url.Values{"host": {s.URL + "/reports"}, "region": {"eu-west-1"}, "access_key_id": {id}, "secret_access_key": {secretPrefix + id}}
		},
		Read:      "/reports/a.csv",
		Forbidden: "PUT /another-bucket",
		List:      "/reports?list-type=2&max-keys=1",
		Next:      nextAt("/reports?list-type=2&max-keys=1&continuation-token=", `<NextContinuationToken>([^<]+)`),
		Accepts: func(s *site, token wire.Token) bool {
			return runMC(s, idOf(token)+":"+token.APIKey.Reveal(), "cat site/reports/a.csv") == nil
		},
		Revoke: func(s *site, a account) { mustMC(s, "admin user svcacct rm site "+idOf(a.Token)) },
		Lacks: keysLack(map[string]string{
			stepIdentity:      anonymous,
			stepAnotherPerson: anonymous,
			stepExpiry:        "it makes no keys that expire soon enough for a test",
		}),
		More: []step{
			mistyped("access_key_id"),
			mistyped("secret_access_key"),
			{Name: "key that may list no buckets", Run: takesAKeyWithoutPolicy},
			{Name: "signatures", Run: signsForS3},
		},
	}
}

const (
	minIOVersion = "2025.01.20"
	minIOPolicy  = `{"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": ["s3:*"], "Resource": ["arn:aws:s3:::reports*"]}]}`
)

func startMinIO(s *site) string {
	s.Serve("/minio/health/cluster", "env", "MINIO_ROOT_USER=root", "MINIO_ROOT_PASSWORD="+password, "MINIO_SITE_REGION=eu-west-1", "MINIO_BROWSER=off", "MINIO_UPDATE=off",
		s.Programs+"/env/bin/minio", "server", "--address", s.Addr, s.Folder.Path("data"))
	s.Write("policy.json", minIOPolicy)
	s.Write("a.csv", "a")
	s.Write("b.csv", "b")
	mustMC(s, "admin policy create site reports policy.json")
	mustMC(s, "mb --region eu-west-1 site/reports")
	mustMC(s, "cp a.csv b.csv site/reports")
	return minIOVersion
}

// runMC runs MinIO's client, in whose commands the server has the name "site". key is ID:SECRET.
func runMC(s *site, key, command string) error {
	mc := []string{"env", "MC_UPDATE=off", "MC_HOST_site=http://" + key + "@" + s.Addr, s.Programs + "/env/bin/mc", "--config-dir=mc"}
	return s.Folder.Run(append(mc, strings.Fields(command)...)...)
}

// mustMC runs a command as the administrator.
func mustMC(s *site, command string) {
	s.T.Helper()
	rig.MustDo(s.T, runMC(s, "root:"+password, command))
}

func takesAKeyWithoutPolicy(r *run) {
	a := r.newAccount()
	r.do("take the policy from "+a.Person, func() { mustMC(r.site, "admin policy detach site reports --user "+a.Person) })
	r.expectCheck(a, wire.CheckAccepted, func() { r.report(a) })
}

func signsForS3(r *run) {
	for _, name := range []string{"c.csv", "2026/a%20b+(1)=%C3%BC~*.csv", "a%2Bb%25&c"} {
		r.mustCall(r.first, "PUT /reports/"+name+" text of a file")
		r.mustCall(r.first, "/reports/"+name).Find("^(text of a file)$")
	}
	r.mustCall(r.first, "POST /reports/parts?uploads").Find("(<UploadId>)")
	r.mustCall(r.first, "/reports?prefix=2026%2Fa+b&list-type=2").Find("(<KeyCount>1<)")
	r.mustCall(r.first, "DELETE /reports/c.csv")
	r.call(r.first, "/reports/c.csv").Find("(NoSuchKey)")
	r.do("upload 16 MiB through the proxy", func() {
		unrecorded := bearer(r.node.Key) + "\n" + driverHeader + ": 1"
		send(r.T, httpbrowser.New(r.node.HTTP.Transport), unrecorded, "PUT", r.proxyURL(r.first)+"/reports/large", strings.Repeat("a", 16<<20)).ok()
	})
}
