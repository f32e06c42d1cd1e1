package sdk

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os/exec"
	"testing"

	"github.com/grantd/grantd/tests/support/balancer"
	"github.com/grantd/grantd/tests/support/rig"
)

// Both programs print a token and the second page of a list.
const (
	pythonBelowAPath = `
import requests
from grantd import Grantd
account = Grantd().account("acme/crm")
auth = account.requests_auth(proxy=True)
first = requests.get(f"{account.proxy_url}/items", auth=auth)
print(account.token().api_key.reveal(), requests.get(first.links["next"]["url"], auth=auth).text)`

	typeScriptBelowAPath = `
import { Grantd } from '@grantd/client'
const account = new Grantd().account('acme/crm')
const first = await account.proxy('/items')
const second = await account.proxy(first.headers.get('Link').match(/<(.*)>/)[1])
console.log((await account.token()).api_key.reveal(), await second.text())`
)

// TestClientsWorkBelowAPath has a reverse proxy that removes the path, and serves nothing outside it.
func TestClientsWorkBelowAPath(t *testing.T) {
	t.Parallel()
	mux := http.NewServeMux()
	front, api := httptest.NewServer(mux), httptest.NewServer(balancer.API())
	t.Cleanup(front.Close)
	t.Cleanup(api.Close)
	public := front.URL + "/grants"
	g := rig.StartBuild(t, grantd(t), "GRANTD_HTTP_PUBLIC_URL="+public)
	to, err := url.Parse(g.URL)
	must(t, err)
	mux.Handle("/grants/", http.StripPrefix("/grants", httputil.NewSingleHostReverseProxy(to)))
	balancer.AddAccount(g, api.URL)

	for _, cmd := range []*exec.Cmd{python(t, ".", "-c", pythonBelowAPath), node(t, tsClient, "--input-type=module", "--eval", typeScriptBelowAPath)} {
		cmd.Env = append(cmd.Environ(), "GRANTD_ADDR="+public+"/", "GRANTD_KEY="+g.Key)
		if out := run(t, cmd); out != balancer.APIKey+` ["second"]`+"\n" {
			t.Errorf("%s prints %s", cmd.Path, out)
		}
	}
}
