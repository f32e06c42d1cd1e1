package released

import (
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/released/history"
	"github.com/grantd/grantd/tests/support/process"
)

// publicPackages are the packages that other programs import.
var publicPackages = []string{"client", "wire", "wire/deadline", "wire/exchange", "wire/rpcpb"}

// releasedChanges are incompatible changes that a later release has already made. To take one back
// would break the programs that were written since.
var releasedChanges = []string{
	"rpcpb: ActorsClient.Snapshot: added",            // in 0.2
	"wire: Session: old is comparable, new is not",   // in 0.3
	"client: Options: old is comparable, new is not", // in 0.4
}

// TestReleasedPackagesAreStillCompatible checks that the public packages export everything that they
// did in each release, with the same types and the same values of constants.
func TestReleasedPackagesAreStillCompatible(t *testing.T) {
	process.Need(t, "git")
	var paths []string
	for _, name := range publicPackages {
		must(t, process.DependsOn(filepath.Join("../..", name)))
		paths = append(paths, "github.com/grantd/grantd/"+name)
	}
	apidiff := filepath.Join(t.TempDir(), "apidiff")
	must(t, process.Build("apidiff", ".", apidiff))
	releases := history.Releases()
	for _, version := range versions(t) {
		t.Run(version, func(t *testing.T) {
			i := slices.IndexFunc(releases, func(r string) bool { return strings.HasPrefix(r, version) })
			if i < 0 {
				t.Fatal("package history does not list this release")
			}
			cmd := exec.CommandContext(t.Context(), apidiff, append([]string{history.Sources(t, "../..", releases[i]), "../.."}, paths...)...)
			cmd.Stderr = t.Output()
			out, err := cmd.Output()
			must(t, err)
			for change := range strings.Lines(string(out)) {
				if change = strings.TrimSpace(change); !slices.Contains(releasedChanges, change) {
					t.Error(change)
				}
			}
		})
	}
}
