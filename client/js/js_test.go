package js

import (
	"regexp"
	"testing"
)

// Bundlers take the first argument of such a URL for a file of the package. Turbopack fails if there is none.
func TestComponentNamesNoFileForBundlers(t *testing.T) {
	if found := regexp.MustCompile(`new URL\(.*import\.meta\.url`).Find(Connections); found != nil {
		t.Errorf("the component has %s", found)
	}
}
