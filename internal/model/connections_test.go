package model

import (
	"bytes"
	"reflect"
	"slices"
	"testing"
	"time"
)

func minute(n int) time.Time { return time.Date(2027, 1, 1, 0, n, 0, 5e6, time.UTC) }

func TestEntriesPushOutOnlyTheirOwnKind(t *testing.T) {
	for _, frequent := range storedConnectionKinds {
		var c Connections
		var want []ConnectionEntry
		for _, kind := range storedConnectionKinds {
			c.Add(kind, minute(0))
			if kind != frequent {
				want = append(want, ConnectionEntry{minute(0), kind})
			}
		}
		copied, before := c, bytes.Clone(c.Entries)
		for n := 1; n <= 100; n++ {
			c.Add(frequent, minute(n))
		}
		want = append(want, ConnectionEntry{minute(98), frequent}, ConnectionEntry{minute(99), frequent}, ConnectionEntry{minute(100), frequent})
		slices.Reverse(want)
		if got := c.unpack(); !slices.Equal(got, want) {
			t.Errorf("after many entries %s, the log has %v", frequent, got)
		}
		if !bytes.Equal(copied.Entries, before) {
			t.Error("a copy has changed")
		}
	}
}

func TestStoredEntriesKeepTheirForm(t *testing.T) {
	var c Connections
	var want []byte
	for number, kind := range []ConnectionKind{"connected", "reconnected", "imported", "holder_changed", "disconnected", "connected_or_imported"} {
		c.Add(kind, time.UnixMilli(0x010203040506))
		want = append(want, byte(number), 1, 2, 3, 4, 5, 6)
	}
	if !bytes.Equal(c.Entries, want) {
		t.Errorf("got %x, want %x", c.Entries, want)
	}
}

func TestAnEntryOfALaterVersionIsKept(t *testing.T) {
	later := []byte{200, 1, 2, 3, 4, 5, 6}
	c := Connections{Entries: later}
	c.Add(ConnectionImported, minute(1))
	if got := c.unpack(); !bytes.HasPrefix(c.Entries, later) || !slices.Equal(got, []ConnectionEntry{{minute(1), ConnectionImported}}) {
		t.Errorf("%x is stored, and %v shown", c.Entries, got)
	}
}

func TestALogClaimsOnlyWhatIsKnown(t *testing.T) {
	for name, c := range map[string]struct {
		stored Connections
		want   *ConnectionLog
	}{
		"only an earlier version has written": {},
		"this version has written all lines":  {Connections{NextLine: 9}, &ConnectionLog{Complete: true}},
		"it has a gap":                        {Connections{NextLine: 9, GapUntil: minute(1)}, &ConnectionLog{CompleteSince: minute(1)}},
		"an earlier version has written last": {Connections{NextLine: 8, GapUntil: minute(1)}, &ConnectionLog{}},
	} {
		v := AccountView{Account: Account{HistoryNext: 9, Connections: c.stored}}
		if got := v.ConnectionLog(); !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}

func TestALogHasTheLastConnectAndDisconnect(t *testing.T) {
	entries := []ConnectionEntry{
		{minute(4), ConnectionDisconnected}, {minute(3), ConnectionImported}, {minute(2), ConnectionDisconnected}, {minute(1), ConnectionConnected},
	}
	for _, c := range []struct {
		log                     *ConnectionLog
		connected, disconnected time.Time
	}{
		{log: nil},
		{log: &ConnectionLog{Entries: entries[3:]}, connected: minute(1)},
		{&ConnectionLog{Entries: entries[1:]}, minute(3), minute(2)},
		{&ConnectionLog{Entries: entries}, minute(3), minute(4)},
	} {
		if !c.log.ConnectedAt().Equal(c.connected) || !c.log.DisconnectedAt().Equal(c.disconnected) {
			t.Errorf("%+v: connected at %v, disconnected at %v", c.log, c.log.ConnectedAt(), c.log.DisconnectedAt())
		}
	}
}
