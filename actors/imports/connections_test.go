package imports

import (
	"math/rand/v2"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/internal/model"
)

// life is an account that random changes happen to. It notes by itself which entries they should make.
type life struct {
	t       *testing.T
	rng     *rand.Rand
	rec     model.Account
	history []model.NumberedLine    // newest first
	want    []model.ConnectionEntry // newest first, and never trimmed
	// person is whom the account knows as its holder, and token the refresh token of its last import.
	person string
	token  model.Secret
	// isOld is set while a version without the log writes.
	isOld bool
}

// keptLines is short, so that lives outlast their history.
const keptLines = 12

var byIDToken = sources{model.SourceIDToken}

func newLife(t *testing.T, seed uint64) *life {
	return &life{t: t, rng: rand.New(rand.NewPCG(seed, 1)), rec: model.Account{Ref: model.Ref{Tenant: "acme", ID: "crm"}}}
}

func (l *life) begin(what model.Import) *Import {
	return importInto(new(l.rec), byIDToken.entry(), what)
}

func (l *life) draft() Past { return l.begin(model.Import{Integration: l.rec.Integration}).Past }

func (l *life) commit(p Past, kinds ...model.ConnectionKind) {
	p.History = l.history
	p.RecordOwnToken()
	p.Finish()
	if l.isOld {
		p.After.Connections = l.rec.Connections
	}
	for i, line := range p.Lines {
		l.history = slices.Insert(l.history, 0, model.NumberedLine{Number: l.rec.HistoryNext + uint64(i), Line: line})
	}
	l.history = l.history[:min(len(l.history), keptLines)]
	for _, kind := range kinds {
		l.want = slices.Insert(l.want, 0, model.ConnectionEntry{At: p.Now, Kind: kind})
	}
	l.rec = p.After
}

func (l *life) bring(im *Import, kinds ...model.ConnectionKind) {
	if im.ChangesConnection() {
		if err := im.ChangeConnection(); err != nil {
			l.t.Fatal(err)
		}
		l.commit(im.Past)
		im.Past = l.draft()
	}
	if _, err := im.Apply(); err != nil {
		l.t.Fatal(err)
	}
	l.commit(im.Past, kinds...)
}

// consent connects the account, or moves it.
func (l *life) consent(person string, moves bool) {
	g := byIDToken.grant(person)
	what := byIDToken.consentOf(g, "first", "")
	what.AllowOtherIdentity = true
	kinds := []model.ConnectionKind{model.ConnectionConnected}
	if l.rec.State != "" {
		kinds[0], what.Integration = model.ConnectionReconnected, l.rec.Integration
	}
	if moves && l.rec.State != "" {
		what.Integration, what.MoveFrom = model.NewID(), l.rec.Integration
	}
	startsAnew := moves && l.rec.State == model.StateDisconnected
	if l.person != "" && l.person != person && !startsAnew {
		kinds = append(kinds, model.ConnectionHolderChanged)
	}
	l.bring(l.begin(what), kinds...)
	l.person, l.token = person, g.RefreshToken
}

func (l *life) importOf(refreshToken model.Secret) *Import {
	what := model.Import{Ref: l.rec.Ref, Integration: l.rec.Integration, Credential: model.OAuthGrant{RefreshToken: refreshToken}}
	if l.rec.State == "" {
		what.Integration = "first"
	}
	return l.begin(what)
}

func (l *life) refresh(ans protocol.Answer) {
	p := l.draft()
	p.Claim("boot", 1)
	l.commit(p)
	ans.Attempt, ans.Generation, ans.At = l.rec.Claim.Attempt, l.rec.Claim.Generation+1, time.Now()
	p = l.draft()
	p.Settle(&ans, protocol.Circumstances{})
	l.commit(p)
}

func (l *life) step() {
	time.Sleep(time.Minute)
	isConnected := l.rec.State == model.StateActive || l.rec.State == model.StateNeedsReauth
	switch n := l.rng.IntN(16); {
	case n < 3:
		l.consent([]string{"ada", "bob"}[l.rng.IntN(2)], n == 0)
	case n == 3 || l.rec.State == "":
		l.person, l.token = "", model.NewSecret(model.NewID())
		l.bring(l.importOf(l.token), model.ConnectionImported)
	case !isConnected:
	case n == 4: // The token is the account's own, or spent, or refused.
		l.bring(l.importOf(l.token))
	case n == 5:
		p := l.draft()
		p.Disconnect(model.RevokeNever, "")
		l.commit(p, model.ConnectionDisconnected)
	case n == 6:
		l.refresh(protocol.Answer{Failure: &model.Failure{Class: model.Terminal, Code: "invalid_grant", Status: 400, Sent: true}})
	default: // For a refused account, this is a retry that reactivates it.
		l.refresh(protocol.Answer{AccessToken: model.Sealed("access"), RefreshToken: model.Sealed(model.NewID()), ExpiresAt: time.Now().Add(time.Hour)})
	}
}

func (l *life) log() *model.ConnectionLog {
	return (&model.AccountView{Account: l.rec}).ConnectionLog()
}

// lastOfEachKind returns what a log keeps of those entries that are later than a time.
func lastOfEachKind(entries []model.ConnectionEntry, after time.Time) (kept []model.ConnectionEntry) {
	counts := map[model.ConnectionKind]int{}
	for _, e := range entries {
		if counts[e.Kind]++; counts[e.Kind] <= model.ConnectionsPerKind && e.At.After(after) {
			kept = append(kept, e)
		}
	}
	return kept
}

func TestTheConnectionLogHasWhatHappened(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for seed := range uint64(40) {
			l := newLife(t, seed)
			for step := range 80 {
				l.step()
				if got, want := l.log(), lastOfEachKind(l.want, time.Time{}); !got.Complete || !slices.Equal(got.Entries, want) {
					t.Fatalf("seed %d, step %d:\n got %v\nwant %v", seed, step, *got, want)
				}
			}
		}
	})
}

// isEntryFor allows for a line of an earlier version that does not say who has brought a credential.
func isEntryFor(got, happened model.ConnectionEntry) bool {
	isConnect := happened.Kind != model.ConnectionDisconnected && happened.Kind != model.ConnectionHolderChanged
	return got == happened || got.At.Equal(happened.At) && got.Kind == model.ConnectionConnectedOrImported && isConnect
}

func TestTheConnectionLogSaysWhatEarlierVersionsMayHaveLeftOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for seed := range uint64(200) {
			l := newLife(t, seed)
			l.isOld = seed%2 == 0
			for step := range 80 {
				l.step()
				if mismatch := l.mismatch(); mismatch != "" {
					t.Fatalf("seed %d, step %d: %s:\n got %v\nwant %v", seed, step, mismatch, *l.log(), l.want)
				}
				l.isOld = l.isOld != (l.rng.IntN(10) == 0)
			}
		}
	})
}

func (l *life) mismatch() string {
	log := l.log()
	if log == nil {
		return ""
	}
	for _, got := range log.Entries {
		if !slices.ContainsFunc(l.want, func(e model.ConnectionEntry) bool { return isEntryFor(got, e) }) {
			return "an entry is invented"
		}
	}
	if !log.Complete && log.CompleteSince.IsZero() {
		if !l.rec.ConnectionsAreBehind() {
			return "the log does not say since when it is complete"
		}
		return ""
	}
	for _, happened := range lastOfEachKind(l.want, log.CompleteSince) {
		if !slices.ContainsFunc(log.Entries, func(e model.ConnectionEntry) bool { return isEntryFor(e, happened) }) {
			return "an entry is missing"
		}
	}
	return ""
}

func TestTheConnectionLogBeginsWithWhatTheHistoryStillHas(t *testing.T) {
	const either, reconnected, imported, disconnected = "connected_or_imported", "reconnected", "imported", "disconnected"
	for name, c := range map[string]struct {
		lines    []model.What // of an earlier version, a minute apart, each with a new generation
		first    uint64       // the number of the oldest
		want     []model.ConnectionKind
		gapUntil int // index of a line; -1: the log is complete
	}{
		"never reconnected":     {[]model.What{"created", "refreshed", "disconnected"}, 0, []model.ConnectionKind{disconnected, either}, -1},
		"reconnected":           {[]model.What{"created", "reauthorised", "refreshed"}, 0, []model.ConnectionKind{reconnected, either}, 1},
		"only refreshes remain": {[]model.What{"refreshed", "refreshed"}, 300, nil, 0},
		"an import remains":     {[]model.What{"refreshed", "imported", "refreshed"}, 300, []model.ConnectionKind{imported}, 1},
		"it may be ignored":     {[]model.What{"imported", "refreshed"}, 300, nil, 0},
		"another holder":        {[]model.What{"refreshed", "identity_changed"}, 300, []model.ConnectionKind{"holder_changed"}, 0},
		"from a backup":         {[]model.What{"created", "restored"}, 0, []model.ConnectionKind{either}, 1},
	} {
		l, start := newLife(t, 0), time.Now().Add(-time.Hour)
		at := func(i int) time.Time { return start.Add(time.Duration(i) * time.Minute) }
		for i, what := range c.lines {
			line := model.Line{At: at(i), What: what, Generation: uint64(i + 1)}
			l.history = slices.Insert(l.history, 0, model.NumberedLine{Number: c.first + uint64(i), Line: line})
		}
		l.rec.CreatedAt, l.rec.HistoryNext = start, c.first+uint64(len(c.lines))
		l.commit(l.draft())
		log := l.log()
		var got []model.ConnectionKind
		for _, e := range log.Entries {
			got = append(got, e.Kind)
		}
		if !slices.Equal(got, c.want) || log.Complete != (c.gapUntil < 0) || !log.Complete && !log.CompleteSince.Equal(at(c.gapUntil)) {
			t.Errorf("%s: got %+v", name, *log)
		}
	}
}

func TestTheConnectionLogInRareCases(t *testing.T) {
	for name, c := range map[string]struct {
		change     func(*life)
		isComplete bool
	}{
		"grantd exchanges the token": {func(l *life) {
			l.consent("ada", false)
			im := l.importOf(model.NewSecret("exchanged"))
			im.Exchanged = l.token
			l.bring(im)
		}, true},
		"an import turns out to be another person's": {func(l *life) {
			l.consent("ada", false)
			l.bring(l.importOf(model.NewSecret("of bob")), model.ConnectionImported)
			p := l.draft()
			p.LearnPerson(new(byIDToken.grant("bob")), false)
			l.commit(p, model.ConnectionHolderChanged)
		}, true},
		"the provider names nobody": {func(l *life) {
			l.consent("ada", false)
			what := sources{}.consentOf(sources{}.grant("bob"), l.rec.Integration, "")
			what.AllowOtherIdentity = true
			l.bring(l.begin(what), model.ConnectionReconnected)
		}, true},
		"the account comes from an export": {func(l *life) {
			im := l.importOf(model.NewSecret("exported"))
			im.What.Exported = &model.Exported{CreatedAt: time.Now().Add(-time.Hour)}
			l.bring(im, model.ConnectionImported)
		}, false},
		"the history cannot be read": {func(l *life) {
			l.isOld = true
			l.consent("ada", false)
			l.isOld, l.history, l.want = false, nil, nil
			l.commit(l.draft())
		}, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			l := newLife(t, 0)
			c.change(l)
			if got := l.log(); !slices.Equal(got.Entries, l.want) || got.Complete != c.isComplete || got.Complete != got.CompleteSince.IsZero() {
				t.Errorf("%s: got %+v, want %v", name, *got, l.want)
			}
		})
	}
}
