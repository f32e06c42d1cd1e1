package index_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/grantd/grantd/internal/registry/index"
	"github.com/grantd/grantd/internal/registry/registrytest"
)

const prefix = "thing/"

// entryOf puts a record into a group for each of its letters.
func entryOf(_ string, value []byte) index.Entry {
	return index.Entry{Groups: strings.Split(string(value), ""), Weight: len(value)}
}

// source lets a test act during a scan, and replace records as a snapshot does.
type source struct {
	registrytest.KV
	scans    int
	scanning func() // It is called once, after the next scan has read a record.
	isSilent bool
}

func (s *source) Scan(prefix string, fn func(string, []byte, uint64) error) error {
	s.scans++
	return s.KV.Scan(prefix, func(key string, value []byte, rev uint64) error {
		if act := s.scanning; act != nil {
			s.scanning = nil
			act()
		}
		return fn(key, value, rev)
	})
}

func (s *source) OnChange(fn func([]string)) {
	s.KV.OnChange(func(keys []string) {
		if !s.isSilent {
			fn(keys)
		}
	})
}

// set writes a record, or deletes it if value is empty.
func (s *source) set(t *testing.T, key, value string) {
	t.Helper()
	_, rev, _ := s.Get(key)
	var err error
	if value == "" {
		err = s.Delete(t.Context(), key, rev)
	} else {
		_, err = s.Put(t.Context(), key, rev, []byte(value))
	}
	if err != nil {
		t.Error(err)
	}
}

func (s *source) takeSnapshot(change func()) {
	s.isSilent = true
	change()
	s.isSilent = false
	s.Notify(nil)
}

// compare checks a group against a plain scan.
func compare(t *testing.T, x *index.Index, s *source, group, after string) {
	t.Helper()
	var got, want []string
	errIndex := x.Scan(group, after, func(key string, _ []byte, _ uint64) error {
		got = append(got, key)
		return nil
	})
	var wantSize index.Size
	wantWeight := 0
	errScan := s.KV.Scan(prefix, func(key string, value []byte, _ uint64) error {
		wantWeight += len(value)
		if strings.Contains(string(value), group) {
			wantSize = index.Size{Records: wantSize.Records + 1, Weight: wantSize.Weight + len(value)}
			if key > prefix+after {
				want = append(want, key)
			}
		}
		return nil
	})
	size, errSize := x.Size(group)
	weight, errWeight := x.Weight()
	if err := errors.Join(errIndex, errScan, errSize, errWeight); err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(got, want) || size != wantSize || weight != wantWeight {
		t.Fatalf("group %s after %q has %v, %+v of %d; a scan finds %v, %+v of %d", group, after, got, size, weight, want, wantSize, wantWeight)
	}
}

func TestAnIndexEqualsAScan(t *testing.T) {
	for seed := range uint64(5) {
		random, s := rand.New(rand.NewPCG(seed, 0)), &source{}
		name := func() string { return fmt.Sprintf("%03d", random.IntN(200)) }
		write := func() {
			values := []string{"", "a", "a", "ab", "aa", "b", "bc"}
			s.set(t, []string{prefix, prefix, "other/"}[random.IntN(3)]+name(), values[random.IntN(len(values))])
		}
		x := index.New(s, prefix, entryOf)
		for range 600 {
			switch random.IntN(30) {
			case 0: // The node restarts.
				x = index.New(s, prefix, entryOf)
				s.scanning = write
			case 1:
				s.takeSnapshot(write)
			case 2:
				s.takeSnapshot(write)
				s.scanning = func() { s.takeSnapshot(write) }
			default:
				write()
			}
			compare(t, x, s, []string{"a", "b", "c"}[random.IntN(3)], []string{"", name()}[random.IntN(2)])
		}
	}
}

func TestRecordsAreScannedOnce(t *testing.T) {
	s := &source{}
	x := index.New(s, prefix, entryOf)
	for i := range 10 {
		s.set(t, fmt.Sprint(prefix, i), "a")
		compare(t, x, s, "a", "")
	}
	if s.scans != 1 {
		t.Errorf("%d scans", s.scans)
	}
}

func TestAWriteThatCannotBeReadIsNotMissed(t *testing.T) {
	s := &source{}
	var failure error
	s.BeforeGet = func(string) error { return failure }
	x := index.New(s, prefix, entryOf)
	x.Build()
	failure = errors.New("the group is not open")
	s.set(t, prefix+"1", "a")
	if err := x.Scan("a", "", func(string, []byte, uint64) error { return nil }); !errors.Is(err, failure) {
		t.Errorf("while the store fails: %v", err)
	}
	failure = nil
	compare(t, x, s, "a", "")
}

func TestEachWriterFindsItsRecord(t *testing.T) {
	s := &source{}
	x := index.New(&s.KV, prefix, entryOf)
	var writers sync.WaitGroup
	for _, group := range []string{"a", "b", "c", "d"} {
		writers.Go(func() {
			for i := range 100 {
				s.set(t, fmt.Sprint(prefix, group, i), group)
				if i%10 == 0 {
					s.Notify(nil)
				}
				if size, err := x.Size(group); size.Records != i+1 || err != nil {
					t.Errorf("group %s has %d of %d records: %v", group, size.Records, i+1, err)
				}
			}
		})
	}
	writers.Wait()
}

func TestAScanMayDeleteItsRecords(t *testing.T) {
	s := &source{}
	x := index.New(s, prefix, entryOf)
	for i := range 100 {
		s.set(t, fmt.Sprint(prefix, i), "a")
	}
	err := x.Scan("a", "", func(key string, _ []byte, rev uint64) error { return s.Delete(t.Context(), key, rev) })
	if weight, _ := x.Weight(); weight != 0 || err != nil {
		t.Errorf("%d records are left: %v", weight, err)
	}
}
