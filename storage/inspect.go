package storage

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/atomicfs"

	"github.com/grantd/grantd/storage/pebblefile"
)

// Damage is a file of a store that is missing or cannot be read.
type Damage struct {
	// File is its name, and What the rest of a sentence about it.
	File, What string
}

func (d Damage) String() string { return d.File + " " + d.What }

const (
	isMissing = "is missing"
	isDamaged = "is damaged"
)

// damageError returns the error for a store with damaged files. It names the way out.
func damageError(fsys vfs.FS, dir string, found ...Damage) error {
	const named = 3
	var files []string
	for _, d := range found[:min(len(found), named)] {
		files = append(files, d.String())
	}
	if more := len(found) - named; more > 0 {
		files = append(files, fmt.Sprintf("and %d more", more))
	}
	return fmt.Errorf("%w: in %s, %s. Delete nothing. If other nodes have the data, replace this node. Otherwise try `grantd restore %s --data NEW` (add --kek if seal.kek is set): it copies what can be read to a new directory, unless the cluster's settings are lost, too, and then only a backup helps; see \"Salvage a damaged data directory\" in docs/operate/backup.md",
		ErrCorrupt, dir, strings.Join(files, "; "), fsys.PathDir(dir))
}

// inspection is what the logs and the manifest of a closed store show. It has to come before Pebble
// opens the store. Pebble takes damage in these files for their end, and a missing manifest for a new
// store, and then deletes all files that it does not know.
type inspection struct {
	dir      *pebblefile.Dir
	marks    marks // of the files that are in use
	manifest *pebblefile.Manifest
	// partial is true if the manifest may not name all files.
	partial bool
	// logs are the numbers of the logs whose content is not in tables, ascending.
	logs   []uint64
	damage []Damage
	// tail is set if the newest log cannot be read to its end.
	tail *tail
	// gone is how many synced bytes are missing at the ends of logs, and goneLog the first such log.
	gone    int64
	goneLog uint64
}

// tail is the end of a log, from the first byte that cannot be read.
type tail struct {
	num        uint64
	from, size int64
	// synced is true if some of it is known to have been synced. Otherwise it is a torn write.
	synced bool
}

// inspect reads the logs and the manifest, and looks whether the other files exist. It changes
// nothing. Its error is that of a file that exists and cannot be opened.
func inspect(fsys vfs.FS, dir string) (*inspection, error) {
	d, err := pebblefile.List(fsys, dir)
	if err != nil {
		return nil, err
	}
	in := &inspection{dir: d, manifest: pebblefile.ReadManifest(nil)}
	all := readMarks(d)
	if err := in.readManifest(all); err != nil {
		return nil, err
	}
	in.findFiles()
	return in, in.readLogs(all)
}

func (in *inspection) found(file, what string) { in.damage = append(in.damage, Damage{file, what}) }

// lose notes that the last n synced bytes of a log cannot be read.
func (in *inspection) lose(num uint64, n int64) {
	if n <= pebblefile.LogHeader {
		return // at most the trailer of a closed log
	}
	if in.gone == 0 || num < in.goneLog {
		in.goneLog = num
	}
	in.gone += n
}

// cutShort describes a file that is shorter than what was synced of it.
func cutShort(size int, synced int64) string {
	return fmt.Sprintf("is cut short: it has %d of the %d bytes that were written", size, synced)
}

// read returns what can be read of a file. If access is denied, nothing is known of its content.
func (in *inspection) read(name string) (data []byte, whole bool, err error) {
	data, err = in.dir.ReadFile(name)
	switch {
	case errors.Is(err, fs.ErrPermission):
		return nil, false, err
	case errors.Is(err, fs.ErrNotExist):
		in.found(name, isMissing)
	case err != nil:
		in.found(name, fmt.Sprintf("cannot be read after byte %d (%v)", len(data), err))
	}
	return data, err == nil, nil
}

func (in *inspection) readManifest(all marks) error {
	d := in.dir
	name, _ := atomicfs.ReadMarker(d.FS, d.Path, "manifest") // a marker that cannot be read names no file
	kind, num := pebblefile.ParseName(name)
	if kind != pebblefile.KindManifest {
		// A crash while a store is created leaves a manifest at most.
		logged := slices.ContainsFunc(all, func(m mark) bool { return m.kind == pebblefile.KindLog })
		if !logged && len(d.Numbers[pebblefile.KindLog])+len(d.Numbers[pebblefile.KindTable])+len(d.Numbers[pebblefile.KindBlob]) == 0 {
			return nil
		}
		in.partial = true
		in.found("marker.manifest.*", isMissing)
		manifests := d.Numbers[pebblefile.KindManifest]
		if len(manifests) == 0 {
			return nil
		}
		num = manifests[len(manifests)-1]
		name = pebblefile.KindManifest.Name(num)
	}
	data, whole, err := in.read(name)
	if err != nil {
		return err
	}
	m, synced := pebblefile.ReadManifest(data), all.of(pebblefile.KindManifest, num)
	in.manifest, in.marks = m, append(in.marks, mark{pebblefile.KindManifest, num, synced})
	switch {
	case !whole:
	case m.Err != nil:
		in.found(name, fmt.Sprintf("is not understood (%v)", m.Err))
	case int64(len(data)) < synced:
		in.found(name, cutShort(len(data), synced))
	case m.Synced || m.Intact < synced || len(m.Before) == 0:
		in.found(name, fmt.Sprintf("%s at byte %d", isDamaged, m.Intact))
	default:
		return nil
	}
	in.partial = true
	return nil
}

// findFiles looks for the files that the manifest names.
func (in *inspection) findFiles() {
	if in.partial {
		return // a lost edit may have deleted them
	}
	missing := map[string]bool{}
	for _, t := range in.manifest.Tables {
		if !in.dir.Has(pebblefile.KindTable, t.File) {
			missing[pebblefile.KindTable.Name(t.File)] = true
		}
	}
	for _, num := range in.manifest.Blobs {
		if !in.dir.Has(pebblefile.KindBlob, num) {
			missing[pebblefile.KindBlob.Name(num)] = true
		}
	}
	for _, name := range slices.Sorted(maps.Keys(missing)) {
		in.found(name, isMissing)
	}
}

func (in *inspection) readLogs(all marks) error {
	for _, m := range all {
		if m.kind == pebblefile.KindLog && m.num >= in.manifest.FirstLog && !in.partial && !in.dir.Has(m.kind, m.num) {
			in.found(m.kind.Name(m.num), isMissing)
			in.lose(m.num, m.length)
		}
	}
	logs := in.dir.Numbers[pebblefile.KindLog]
	first, _ := slices.BinarySearch(logs, in.manifest.FirstLog)
	in.logs = logs[first:]
	for i, num := range in.logs {
		name := pebblefile.KindLog.Name(num)
		data, whole, err := in.read(name)
		if err != nil {
			return err
		}
		r, synced := pebblefile.ReadLog(data, num), all.of(pebblefile.KindLog, num)
		in.marks = append(in.marks, mark{pebblefile.KindLog, num, min(synced, r.Intact)})
		t := &tail{num: num, from: r.Intact, size: max(r.End, synced) - r.Intact, synced: r.Synced || synced > r.Intact+pebblefile.LogHeader}
		newest := i == len(in.logs)-1
		in.lose(num, synced-r.End)
		if t.size <= pebblefile.LogHeader || !whole {
			continue
		}
		if newest {
			in.tail = t
		}
		switch {
		case !t.synced && newest: // a torn write; an older log was synced before the next one began
		case int64(len(data)) < synced:
			in.found(name, cutShort(len(data), synced))
		default:
			in.found(name, fmt.Sprintf("%s at byte %d of %d", isDamaged, t.from, t.from+t.size))
		}
	}
	in.marks = in.marks[:min(len(in.marks), maxMarks)]
	return nil
}
