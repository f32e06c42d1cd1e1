package pebblefile

import (
	"bytes"
	"context"
	"encoding/binary"
	"maps"
	"slices"

	"github.com/cockroachdb/pebble/v2/sstable"
	"github.com/cockroachdb/pebble/v2/sstable/blob"
	"github.com/cockroachdb/pebble/v2/sstable/block"
	"github.com/cockroachdb/pebble/v2/sstable/colblk"
)

// handle says where a table has put a large value. Only the manifest says which blob file a
// reference means.
type handle struct {
	blob.HandleSuffix
	reference uint64
	length    int
}

// Blobs reads the values in the blob files of a store. It is not safe for concurrent use.
type Blobs struct {
	dir     *Dir
	byID    map[uint64]uint64
	open    map[uint64]*blobFile // nil: it cannot be opened
	damaged map[uint64]bool
}

// maxOpenBlobs bounds the open files. A table refers to about a hundred at most.
const maxOpenBlobs = 256

// Blobs returns the blob files, which the manifest names. It must be closed.
func (d *Dir) Blobs(m *Manifest) *Blobs {
	return &Blobs{dir: d, byID: m.Blobs, open: map[uint64]*blobFile{}, damaged: map[uint64]bool{}}
}

// Damaged returns the numbers of the files of which a value could not be read.
func (b *Blobs) Damaged() []uint64 { return slices.Sorted(maps.Keys(b.damaged)) }

// Close closes the files.
func (b *Blobs) Close() {
	for _, f := range b.open {
		if f != nil {
			_ = f.reader.Close() // it was only read
		}
	}
	clear(b.open)
}

// EachValue calls fn with each value in a file that can be read, whether or not a table refers to it.
func (b *Blobs) EachValue(ctx context.Context, num uint64, fn func(value []byte)) {
	f := b.file(ctx, num)
	if f == nil {
		return
	}
	for at := range len(f.offsets) - 1 {
		f.load(ctx, at)
		for row := range f.count {
			fn(f.values.At(row))
		}
	}
}

// filesOf returns the number of the blob file for each reference of a table.
func (b *Blobs) filesOf(ctx context.Context, r *sstable.Reader, t Table) map[uint64]uint64 {
	if t.Lo == nil {
		return b.match(ctx, r, t)
	}
	files := map[uint64]uint64{}
	for reference, id := range t.Blobs {
		num, ok := b.byID[id]
		if !ok {
			num = id // its edit is lost. The two are the same until the file is rewritten
		}
		files[uint64(reference)] = num
	}
	return files
}

// match finds the blob files of a table that the manifest does not describe. A reference means a file
// if it is the only one that has a value of the right length for each of the reference's handles.
func (b *Blobs) match(ctx context.Context, r *sstable.Reader, t Table) map[uint64]uint64 {
	candidates := map[uint64][]uint64{}
	_, _ = eachPoint(ctx, r, t, func(_ Write, h *handle) error { // the caller meets the same errors
		if h == nil {
			return nil
		}
		left, seen := candidates[h.reference]
		if !seen {
			left = slices.Clone(b.dir.Numbers[KindBlob])
		}
		candidates[h.reference] = slices.DeleteFunc(left, func(num uint64) bool {
			_, ok := b.file(ctx, num).value(ctx, *h)
			return !ok
		})
		return nil
	})
	files := map[uint64]uint64{}
	for reference, left := range candidates {
		if len(left) == 1 {
			files[reference] = left[0]
		}
	}
	return files
}

// read returns a value of the file with a number; 0: the file is not known. The value is valid until
// the next call.
func (b *Blobs) read(ctx context.Context, num uint64, h handle) ([]byte, bool) {
	if num == 0 {
		return nil, false
	}
	value, ok := b.file(ctx, num).value(ctx, h)
	if !ok {
		b.damaged[num] = true
	}
	return value, ok
}

func (b *Blobs) file(ctx context.Context, num uint64) *blobFile {
	f, ok := b.open[num]
	if !ok {
		if len(b.open) >= maxOpenBlobs {
			b.Close()
		}
		f = b.dir.openBlob(ctx, num)
		b.open[num] = f
	}
	return f
}

// blobFile is an open blob file. Pebble's own fetcher does not check that a handle is within the
// file, which match needs.
type blobFile struct {
	reader *blob.FileReader
	// offsets has the offset of each block, and the end of the last one. In a file that was rewritten,
	// moved has for each earlier block its present one, and in the upper half its first value there.
	offsets, moved []uint64

	loaded int // the block in values; -1: none
	values colblk.RawBytes
	count  int
}

// CheckBlobFooter reads the footer of a blob file. It does not close the file.
func CheckBlobFooter(f sstable.ReadableFile) error {
	r, err := sstable.NewSimpleReadable(f)
	if err == nil {
		_, err = blob.NewFileReader(context.Background(), r, blob.FileReaderOptions{}) // it holds nothing but f
	}
	return err
}

// openBlob returns nil if the file cannot be read.
func (d *Dir) openBlob(ctx context.Context, num uint64) *blobFile {
	file, err := d.open(KindBlob, num)
	if err != nil {
		return nil
	}
	r, err := blob.NewFileReader(ctx, file, blob.FileReaderOptions{})
	if err != nil {
		_ = file.Close()
		return nil
	}
	index, err := r.ReadIndexBlock(ctx, block.NoReadEnv, nil)
	if err != nil {
		_ = r.Close()
		return nil
	}
	defer index.Release()
	const header = 4 // the number of moved blocks
	var columns colblk.BlockDecoder
	columns.Init(index.BlockData(), header)
	column := func(i, rows int) []uint64 {
		numbers := colblk.DecodeColumn(&columns, i, rows, colblk.DataTypeUint, colblk.DecodeUnsafeUints)
		all := make([]uint64, rows)
		for row := range all {
			all[row] = numbers.At(row)
		}
		return all
	}
	moved := int(binary.LittleEndian.Uint32(index.BlockData()))
	return &blobFile{reader: r, moved: column(0, moved), offsets: column(1, columns.Rows()+1), loaded: -1}
}

// value returns the value of a handle, if the file has one of its length there.
func (f *blobFile) value(ctx context.Context, h handle) ([]byte, bool) {
	if f == nil {
		return nil, false
	}
	at, row := int(h.BlockID), int(h.ValueID)
	if len(f.moved) > 0 {
		if at >= len(f.moved) {
			return nil, false
		}
		at, row = int(uint32(f.moved[at])), row+int(f.moved[at]>>32)
	}
	if at+1 >= len(f.offsets) {
		return nil, false
	}
	if at != f.loaded {
		f.load(ctx, at)
	}
	if row >= f.count {
		return nil, false
	}
	value := f.values.At(row)
	return value, len(value) == h.length
}

// load reads a block. If that fails, the block has no values.
func (f *blobFile) load(ctx context.Context, at int) {
	f.loaded, f.count = at, 0
	place := block.Handle{Offset: f.offsets[at], Length: f.offsets[at+1] - f.offsets[at] - block.TrailerLen}
	content, err := f.reader.ReadValueBlock(ctx, block.NoReadEnv, nil, place)
	if err != nil {
		return
	}
	defer content.Release()
	var columns colblk.BlockDecoder
	columns.Init(bytes.Clone(content.BlockData()), 0)
	f.values, f.count = columns.RawBytes(0), columns.Rows()
}
