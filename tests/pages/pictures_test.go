package pages

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/chromium"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// copyToManual copies a picture into the manual, if make pictures runs the test.
func copyToManual(t *testing.T, path, name string) {
	t.Helper()
	if manual := os.Getenv("GRANTD_PICTURES"); manual != "" {
		picture, err := os.ReadFile(path)
		rig.MustDo(t, err)
		rig.MustDo(t, os.WriteFile(filepath.Join(manual, name), picture, 0o644))
	}
}

// TestPicturesOfTheManual fills a node as a product would, and takes pictures of its dashboard.
// make pictures names the folder for them in GRANTD_PICTURES. If GRANTD_ALL_PICTURES names a second folder, that
// gets pictures of every page, in light and dark at 360 and 1440 pixels, and axe-core examines each of them.
func TestPicturesOfTheManual(t *testing.T) {
	t.Parallel()
	folder := os.Getenv("GRANTD_PICTURES")
	if folder == "" {
		t.Skip("make pictures runs this")
	}
	browser := chromium.Find(t)
	g := rig.StartGrantd(t)
	// The node's first look at all accounts, ten seconds after its start, tells it how many usually need reauth.
	// Only a later rise is a finding.
	firstLook := time.After(12 * time.Second)
	f := newFleet(t, g.URL, wire.Secret(g.Key), 3000)
	<-firstLook
	f.haveABadDay()
	g.Eventually(func() error {
		var st wire.Status
		if err := g.Call(t.Context(), http.MethodGet, "/v1/status", nil, &st); err != nil || len(st.Findings) >= 3 {
			return err
		}
		return fmt.Errorf("the findings are %+v", st.Findings)
	})

	var seen struct {
		Texts map[string]string
		Flaws []string
	}
	pages := map[string]string{"dashboard.png": "/ui/", "account.png": dashboardPages["account"], "tenant.png": dashboardPages["tenant"]}
	browser.Run(t, "pictures.mjs", map[string]any{
		"url": g.URL, "executable": browser.Executable, "key": g.Key, "pages": pages, "folder": folder, "all": dashboardPages, "folderOfAll": os.Getenv("GRANTD_ALL_PICTURES"),
	}, &seen)
	for _, flaw := range seen.Flaws {
		t.Error(flaw)
	}
	subjects := map[string]string{"dashboard.png": "xero accounts need reauth", "account.png": companyName(0), "tenant.png": companyName(0)}
	for file, subject := range subjects {
		if !strings.Contains(seen.Texts[file], subject) {
			t.Errorf("%s does not show %q:\n%s", file, subject, seen.Texts[file])
		}
	}
}
