package httpapi_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"testing/iotest"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
	"github.com/grantd/grantd/wire"
)

// aLine returns a line of an import.
func aLine(tenant, id string) string {
	return `{"tenant":"` + tenant + `","id":"` + id + `","integration":"github","credentials":{"type":"oauth2","refresh_token":"r-` + id + `"}}`
}

// TestEachLineOfAnImportIsAnswered: a bad line stops no other.
func TestEachLineOfAnImportIsAnswered(t *testing.T) {
	w, c := apitest.NewWorld(t), newContract(t)
	lines := []struct{ text, want string }{
		{aLine("acme", "one"), "created"},
		{"", ""},
		{`{"tenant":"acme","id":"cut`, "ends in the middle"},
		{`{"tenant":"acme","id":"x","integration":"github","credentials":{"type":"oauth2","access_token":7}}`, `"credentials.access_token" must be a string`},
		{`{"tenant":"acme","id":"x",}`, "breaks at column"},
		{strings.Repeat(" ", 3<<20), "larger than 1 MiB"},
		{strings.Replace(aLine("acme", "x"), `"id":"x",`, "", 1), `"id" is missing`},
		{strings.Replace(aLine("acme", "x"), "github", "gitlab", 1), "There is no integration"},
		{aLine("acme", "gh"), "kept age_unknown active"},
		{aLine("globex", "two"), "created"},
		{" " + aLine("acme", "one") + "\r", "kept age_unknown active"}, // after the first line has ended
	}
	var body strings.Builder
	for _, l := range lines {
		body.WriteString(l.text + "\n")
	}
	for _, query := range []string{"?dry_run=true", ""} {
		rec := w.Call("POST", "/v1/accounts:import"+query, apitest.AdminKey, strings.TrimSuffix(body.String(), "\n"))
		results := json.NewDecoder(rec.Body)
		for i, l := range lines {
			if l.want == "" {
				continue
			}
			var raw json.RawMessage
			var r wire.ImportResult
			if err := results.Decode(&raw); err != nil {
				t.Fatal(err)
			}
			if err := json.Unmarshal(raw, &r); err != nil {
				t.Fatal(err)
			}
			visit(t, "a result", c.doc.Components.Schemas["ImportResult"].Value, raw)
			got := strings.TrimSpace(r.Result + " " + r.Reason + " " + r.State)
			if r.Problem != nil {
				got = r.Problem.Detail
			}
			want := l.want
			if i == len(lines)-1 && query != "" { // a trial compares with what is stored
				want = "created"
			}
			if r.Line != i+1 || !strings.Contains(got, want) {
				t.Errorf("%q: %s, want %q for line %d", query, raw, want, i+1)
			}
		}
		if results.More() {
			t.Error("there are more results than lines")
		}
		if _, stored := w.Records[model.Ref{Tenant: "acme", ID: "one"}]; stored != (query == "") {
			t.Errorf("%q: the account is stored: %v", query, stored)
		}
	}
	if n := len(w.Audit.Recorded); n != 3 { // two accounts, and the request
		t.Errorf("%d entries in the audit log: %+v", n, w.Audit.Recorded)
	}
}

func TestImportIsInTheScopeOfItsKey(t *testing.T) {
	w := apitest.NewWorld(t)
	if rec := w.Call("POST", "/v1/accounts:import", apitest.ReaderKey, aLine("acme", "one")); rec.Code != http.StatusForbidden {
		t.Errorf("without the permission: %d %s", rec.Code, rec.Body)
	}
	rec := w.Call("POST", "/v1/accounts:import", apitest.AcmeKey, aLine("globex", "one")+"\n"+aLine("acme", "two"))
	if got := rec.Body.String(); strings.Count(got, `"not_found"`) != 1 || strings.Count(got, `"created"`) != 1 {
		t.Errorf("got %s", got)
	}
}

// importing is an import whose body the test writes.
type importing struct {
	body *io.PipeWriter
	res  *http.Response
}

func beginImport(w *apitest.World, t *testing.T, first string) importing {
	t.Helper()
	from, to := io.Pipe()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://grantd.test/v1/accounts:import", from)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+apitest.AdminKey)
	client := serveWorld(w, t)
	var writer sync.WaitGroup
	writer.Go(func() { _, _ = io.WriteString(to, first+"\n") })
	res, err := client.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	// The answer can begin before that write. A second writer would wait for the pipe's mutex, which stalls a bubble.
	writer.Wait()
	return importing{to, res}
}

func TestResultsComeWhileTheBodyIsSent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		i := beginImport(apitest.NewWorld(t), t, aLine("acme", "a0"))
		results := json.NewDecoder(i.res.Body)
		for n := range 5 {
			var r wire.ImportResult
			if err := results.Decode(&r); err != nil || r.Line != n+1 || r.Result != wire.ImportCreated {
				t.Fatalf("%+v, %v", r, err)
			}
			if _, err := io.WriteString(i.body, aLine("acme", fmt.Sprint("a", n+1))+"\n"); err != nil {
				t.Fatal(err)
			}
		}
		_ = i.body.Close()
		if rest, err := io.ReadAll(i.res.Body); err != nil || bytes.Count(rest, []byte("\n")) != 1 {
			t.Errorf("after the end of the body: %v, %s", err, rest)
		}
	})
}

// curl waits like this before it sends a file of more than 1 MiB.
func TestImportOfACallerWhoWaitsFor100Continue(t *testing.T) {
	server := httptest.NewServer(apitest.NewWorld(t).Handler)
	defer server.Close()
	server.Client().Transport.(*http.Transport).ExpectContinueTimeout = time.Hour
	for n := range 20 { // The answer could begin before or after the first read.
		req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, server.URL+"/v1/accounts:import", strings.NewReader(aLine("acme", fmt.Sprint("a", n))))
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Authorization", "Bearer "+apitest.AdminKey)
		req.Header.Set("Expect", "100-continue")
		res, err := server.Client().Do(req)
		if err != nil {
			t.Fatal(err)
		}
		results, err := io.ReadAll(res.Body)
		_ = res.Body.Close()
		if err != nil || !bytes.Contains(results, []byte(`"created"`)) {
			t.Fatalf("%v, %s", err, results)
		}
	}
}

func TestResultsWaitForTheBodyBehindNginx(t *testing.T) {
	for _, tc := range []struct {
		header, value string
		length        int64
		waits         bool
	}{
		{"Accept", "*/*", 1000, false},
		{"X-Forwarded-For", "192.0.2.7", 1000, true},
		{"X-Forwarded-For", "192.0.2.7", -1, false},
		{"Grantd-Duplex", "half", -1, true},
	} {
		synctest.Test(t, func(t *testing.T) {
			from, to := io.Pipe()
			r, rec := httptest.NewRequest(http.MethodPost, "/v1/accounts:import", from), httptest.NewRecorder()
			r.Header.Set("Authorization", "Bearer "+apitest.AdminKey)
			r.Header.Set(tc.header, tc.value)
			r.ContentLength = tc.length
			go apitest.NewWorld(t).Handler.ServeHTTP(rec, r)
			_, _ = io.WriteString(to, aLine("acme", "one")+"\n")
			synctest.Wait()
			waited := !rec.Flushed
			_ = to.Close()
			synctest.Wait()
			if waited != tc.waits || !strings.Contains(rec.Body.String(), `"created"`) {
				t.Errorf("%+v: waited %v for %s", tc, waited, rec.Body)
			}
		})
	}
}

func TestBodyOfAnImportBreaksOff(t *testing.T) {
	w := apitest.NewWorld(t)
	body := io.MultiReader(strings.NewReader(aLine("acme", "one")+"\n"+aLine("acme", "two")[:50]), iotest.ErrReader(io.ErrUnexpectedEOF))
	r := httptest.NewRequest(http.MethodPost, "/v1/accounts:import", body)
	r.Header.Set("Authorization", "Bearer "+apitest.AdminKey)
	rec := httptest.NewRecorder()
	w.Handler.ServeHTTP(rec, r)
	first, last, _ := strings.Cut(rec.Body.String(), "\n")
	if !strings.Contains(first, `"result":"created"`) || !strings.Contains(last, `"line":2,`) || !strings.Contains(last, "broke off") {
		t.Errorf("got %s", rec.Body)
	}
}

// TestCallerWhoDoesNotReadHoldsTheImport: otherwise the results would fill the memory.
func TestCallerWhoDoesNotReadHoldsTheImport(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		i := beginImport(apitest.NewWorld(t), t, aLine("acme", "a"))
		sent := 0
		ended := make(chan struct{})
		go func() {
			defer close(ended)
			for range 100_000 {
				if _, err := io.WriteString(i.body, "{}\n"); err != nil {
					return
				}
				sent++
			}
		}()
		synctest.Wait()
		before := sent
		if before == 100_000 {
			t.Error("all lines were taken")
		}
		_ = i.res.Body.Close() // the caller goes
		<-ended
	})
}
