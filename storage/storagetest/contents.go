package storagetest

import (
	"maps"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/grantd/grantd/storage/pebblefile"
)

// Contents returns what each file in a directory and below it holds, by its path. Tables and files of values are
// decompressed, with all that was deleted in them. Nothing may write to the directory meanwhile.
func Contents(t testing.TB, fs vfs.FS, dir string) map[string][]byte {
	t.Helper()
	d, err := pebblefile.List(fs, dir)
	if err != nil {
		t.Fatal(err)
	}
	blobs := d.Blobs(pebblefile.ReadManifest(nil))
	defer blobs.Close()
	all := make(map[string][]byte)
	for _, name := range d.Names {
		path := fs.PathJoin(dir, name)
		info, err := fs.Stat(path)
		switch kind, num := pebblefile.ParseName(name); {
		case err != nil:
		case info.IsDir():
			maps.Copy(all, Contents(t, fs, path))
		case kind == pebblefile.KindTable:
			_, err = d.ReadTable(t.Context(), pebblefile.Table{File: num}, blobs, func(w pebblefile.Write) error {
				all[path] = append(append(all[path], w.Key...), w.Value...)
				return nil
			})
		case kind == pebblefile.KindBlob:
			blobs.EachValue(t.Context(), num, func(value []byte) { all[path] = append(all[path], value...) })
		default:
			all[path], err = d.ReadFile(name)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return all
}
