package httpapi

import (
	"bytes"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"strings"
	"testing"

	"github.com/grantd/grantd/docs"
)

func getFromManual(address string) (*httptest.ResponseRecorder, error) {
	a, answer, r := &api{manual: docs.Files}, httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, address, nil)
	r.SetPathValue("path", strings.TrimPrefix(address, "/docs/"))
	return answer, a.manualPage(&request{ResponseWriter: answer, a: a, r: r})
}

func TestManualAnswersEveryReleasedAddress(t *testing.T) {
	list, err := os.ReadFile("testdata/released-manual.txt")
	if err != nil {
		t.Fatal(err)
	}
	for address := range strings.FieldsSeq(string(list)) {
		first, err := getFromManual(address)
		if err != nil {
			t.Errorf("%s: %v", address, err)
			continue
		}
		home := address
		if first.Code == http.StatusMovedPermanently {
			home = first.Header().Get("Location")
		}
		page, err := getFromManual(home)
		if err != nil || page.Code != http.StatusOK || path.Base(home) != path.Base(address) || !bytes.Equal(first.Body.Bytes(), page.Body.Bytes()) {
			t.Errorf("%s leads to %s, which answers %d, %v, or has other content", address, home, page.Code, err)
		}
	}
}

// A second file of the same name, such as an embedded pointer page, would take over a released address.
func TestManualHasEachNameOnce(t *testing.T) {
	seen := map[string]string{}
	err := fs.WalkDir(docs.Files, ".", func(file string, _ fs.DirEntry, err error) error {
		name := path.Base(file)
		if other, twice := seen[name]; twice && name != manualIndexFile {
			t.Errorf("%s and %s have the same name", other, file)
		}
		seen[name] = file
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestManualRedirectsOnlyTheExactNameOfAFile(t *testing.T) {
	for _, name := range []string{"none.md", "*.md", "[a-z]ackup.md", "use/backup.md", "../backup.md", "/backup.md", "backup", "operate"} {
		if answer, err := getFromManual("/docs/" + name); err == nil {
			t.Errorf("%s: %d, Location %q", name, answer.Code, answer.Header().Get("Location"))
		}
	}
}
