package proxy

import (
	"net/http"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

func TestAnMCPSessionStaysWithItsHolder(t *testing.T) {
	const header, serversID = "Mcp-Session-Id", "s~1"
	p := builtInProxy(t, "github", bodyKey, func(w http.ResponseWriter, r *http.Request) {
		if id := r.Header.Get(header); id == "" {
			w.Header().Set(header, serversID)
		} else if id != serversID {
			t.Errorf("the server got the session %q", id)
		}
	})
	log := &model.ConnectionLog{}
	p.Accounts.(*withToken).account.RemoteConnections = log
	var sessions []string
	valid := 0 // the index of the first session that still works
	for i, entry := range []model.ConnectionEntry{
		{Kind: model.ConnectionConnected}, {Kind: model.ConnectionReconnected}, {Kind: model.ConnectionHolderChanged},
		{Kind: model.ConnectionReconnected}, {Kind: model.ConnectionDisconnected}, {Kind: model.ConnectionHolderChanged},
	} {
		entry.At = time.Unix(int64(1_800_000_000+i), 0)
		log.Entries = append(log.Entries, entry)
		p.ForgetAll()
		if entry.Kind == model.ConnectionHolderChanged || entry.Kind == model.ConnectionDisconnected {
			valid = i
		}
		opened, err := call{method: "POST", path: "mcp"}.to(t, p)
		id := opened.Header().Get(header)
		if err != nil || i == 0 && id != serversID {
			t.Fatalf("the session is %q: %v", id, err)
		}
		sessions = append(sessions, id)
		for n, id := range sessions {
			want := http.StatusOK
			if n < valid {
				want = http.StatusNotFound
			}
			if answer, err := (call{method: "POST", path: "mcp", header: []string{header, id}}).to(t, p); err != nil || answer.Code != want {
				t.Errorf("after entry %d, session %d gets %d, want %d: %v", i, n, answer.Code, want, err)
			}
		}
	}
}
