package stores_test

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/registry/apikeys"
	"github.com/grantd/grantd/internal/registry/leak"
	"github.com/grantd/grantd/internal/registry/registrytest"
	"github.com/grantd/grantd/internal/registry/stores"
	"github.com/grantd/grantd/internal/registry/stores/storestest"
	"github.com/grantd/grantd/internal/registry/webhooks"
	"github.com/grantd/grantd/internal/registry/withdrawn"
	"github.com/grantd/grantd/wire"
)

// operator changes keys and webhooks by short steps, in which a letter stands for a secret.
type operator struct {
	t *testing.T
	r *stores.Set
}

func secretNamed(letter string) model.Secret {
	return model.NewSecret("9f86d081884c7d659a2feaa0c55ad015" + letter)
}

// do takes one step with an object of a kind:
//
//	ID=SECRET [0s] [reinstate] [by:SECRET]
//	delete ID, prune ID, wait
func (o operator) do(kind, step string) (err error) {
	time.Sleep(time.Second)
	ctx, words := o.t.Context(), strings.Fields(step)
	c := webhooks.Change{Overlap: time.Hour, Reinstate: slices.Contains(words, "reinstate")}
	if slices.Contains(words, "0s") {
		c.Overlap = 0
	}
	if _, letter, ok := strings.Cut(step, "by:"); ok {
		c.Origin = o.caller(letter).Makes()
	}
	id, letter, _ := strings.Cut(words[0], "=")
	switch kind + " " + id {
	case kind + " wait":
		time.Sleep(2 * time.Hour)
	case "key delete":
		err = o.r.Keys.DeleteKey(ctx, words[1])
	case "key prune":
		err = o.r.Keys.PruneKey(ctx, words[1])
	case "webhook delete":
		err = o.r.Webhooks.DeleteWebhook(ctx, "", words[1])
	case "webhook prune":
		err = o.r.Webhooks.PruneWebhook(ctx, "", words[1])
	case "key admin":
		_, err = o.r.Keys.RotateAdmin(ctx, secretNamed(letter), c.Overlap, c.Origin)
	case "key file":
		err = o.r.Keys.PutAdmin(ctx, apikeys.AdminKey{Text: secretNamed(letter), Alone: true}, []string{wire.PermAdmin})
	case "key " + id:
		_, _, err = o.r.Keys.PutKey(ctx, id, apikeys.Change{
			Text: secretNamed(letter), Overlap: c.Overlap, Reinstate: c.Reinstate, Origin: c.Origin,
			Spec: func(*access.Key) (access.Key, error) {
				return access.Key{Tenant: wire.All, Permissions: []string{wire.PermAdmin}}, nil
			},
		})
	default:
		spec := storestest.WebhookSpec()
		spec.Change = c
		_, _, err = o.r.Webhooks.PutWebhook(ctx, id, spec, secretNamed(letter), model.Secret{})
	}
	return err
}

func (o operator) caller(letter string) *access.Key {
	k, ok := o.r.Keys.Authenticate(secretNamed(letter).Reveal())
	if !ok {
		o.t.Fatalf("the value %s does not work", letter)
	}
	return k
}

// must takes steps that are separated by commas.
func (o operator) must(kind, steps string) {
	o.t.Helper()
	for step := range strings.SplitSeq(steps, ", ") {
		if err := o.do(kind, step); err != nil {
			o.t.Fatalf("%s, at %q: %v", steps, step, err)
		}
	}
}

func operate(t *testing.T, fn func(operator)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) { fn(operator{t, storestest.Open(t, &registrytest.KV{}, nil)}) })
}

func TestWhichSecretsCanComeBack(t *testing.T) {
	const both = "key webhook"
	for _, c := range []struct {
		kinds, steps, last string
		want               error
	}{
		{both, "x=a, delete x", "x=a", withdrawn.ErrWithdrawn},
		{both, "x=a, delete x", "y=a", withdrawn.ErrWithdrawn},
		{both, "x=a, delete x, x=b", "x=a", withdrawn.ErrWithdrawn},
		{both, "x=a, x=b 0s", "x=a", withdrawn.ErrWithdrawn},
		{both, "x=a, x=b, x=b 0s", "x=a", withdrawn.ErrWithdrawn},
		{both, "x=a, x=b, x=c 0s", "x=a", withdrawn.ErrWithdrawn},
		{both, "x=a, x=b, wait", "y=a", withdrawn.ErrWithdrawn},
		{both, "x=a, x=b, wait", "x=a", withdrawn.ErrWithdrawn},
		{both, "x=a, x=b, wait, x=c, wait", "x=a", withdrawn.ErrWithdrawn},
		{both, "x=a, x=b, delete x", "x=a", withdrawn.ErrWithdrawn},
		{both, "x=a, x=b, prune x", "x=a", withdrawn.ErrWithdrawn},
		{both, "x=a, x=b, x=a, wait", "x=b", withdrawn.ErrWithdrawn},
		{both, "x=a, delete x, x=a reinstate, delete x", "x=a", withdrawn.ErrWithdrawn},
		{"webhook", "x=a, y=a, x=b 0s, y=a", "x=a", withdrawn.ErrWithdrawn},
		{"webhook", "x=a, y=a, delete x, delete y", "x=a", withdrawn.ErrWithdrawn},
		{"key", "file=a, admin=b 0s", "x=a", withdrawn.ErrWithdrawn},
		{"key", "file=a, file=b", "x=a", withdrawn.ErrWithdrawn},
		{"key", "file=a, x=b, delete x", "file=b", withdrawn.ErrWithdrawn},
		{"key", "file=a, x=b, delete x", "admin=b", model.ErrInvalid},
		{"key", "x=a, x=b", "x=a by:a", apikeys.ErrReplacedValue},
		{"key", "x=a, x=b", "x=c 0s by:a", apikeys.ErrReplacedValue},
		{"key", "x=a, x=b, y=c by:a, z=d by:c, delete y, x=b 0s", "x=a reinstate by:d", apikeys.ErrReplacedValue},

		{both, "x=a, x=b", "x=a", nil},
		{both, "x=a, x=b, x=a", "x=b", nil},
		{both, "x=a, prune x", "x=a", nil},
		{both, "x=a, x=b, x=a, wait, prune x", "x=a", nil},
		{both, "x=a, delete x", "x=b", nil},
		{both, "x=a, delete x, x=a reinstate, x=a, prune x", "x=a", nil},
		{both, "x=a, x=b, wait", "x=a reinstate", nil},
		{"webhook", "x=a, y=a, delete x", "z=a", nil},
		{"key", "x=a, x=b by:a", "x=b by:a", nil},
		{"key", "x=a, x=b by:a", "x=a by:b", nil},
	} {
		for kind := range strings.FieldsSeq(c.kinds) {
			operate(t, func(o operator) {
				o.must(kind, c.steps)
				if err := o.do(kind, c.last); !errors.Is(err, c.want) {
					t.Errorf("%s: %s, and then %s: %v, want %v", kind, c.steps, c.last, err, c.want)
				}
			})
		}
	}
}

func TestWhenTheAuthorityOfAValueEnds(t *testing.T) {
	for steps, want := range map[string]bool{
		"x=a, delete x": true, "x=a, prune x, x=a": true, "x=a, x=b 0s, x=a reinstate": true, "x=a, x=b, wait, x=b 0s": true,
		"file=a, admin=b 0s": true, "file=a, admin=b, delete admin-previous": true, "file=a, file=b": true,
		"x=a, x=a 0s": false, "x=a, x=b, wait, x=c, wait": false, "file=a, file=a": false, "file=a, admin=b, wait": false,
	} {
		operate(t, func(o operator) {
			first, rest, _ := strings.Cut(steps, ", ")
			o.must("key", first)
			maker := o.caller("a").Makes().Maker()
			o.must("key", rest)
			if got := o.r.Keys.IsRevoked(maker); got != want {
				t.Errorf("%s: ended is %v", steps, got)
			}
		})
	}
}

func TestExpiredKeyOutlastsItsLinks(t *testing.T) {
	operate(t, func(o operator) {
		create := func() *access.Key {
			k, _, err := o.r.Keys.CreateKey(o.t.Context(), access.Key{Tenant: "acme", Permissions: []string{wire.PermLinksCreate}, ExpiresAt: time.Now().Add(time.Minute)})
			if err != nil {
				o.t.Fatal(err)
			}
			return k
		}
		maker := create().Makes().Maker()
		for _, removed := range []bool{false, true} {
			time.Sleep(25 * time.Hour)
			create()
			if o.r.Keys.IsRevoked(maker) != removed {
				t.Errorf("after %v, the key's removal is not %v", time.Since(maker.At), removed)
			}
		}
	})
}

func TestTraceFollowsKeys(t *testing.T) {
	operate(t, func(o operator) {
		o.must("key", "x=a, other=o, victim=v, early=e by:a")
		since := time.Now().Add(time.Millisecond)
		o.must("key", "late=l by:e, x=b by:a, new=n by:b, victim=w 0s by:a, k0=0 by:a, adopted=p by:a, adopted=q 0s by:o")
		for i := range 40 {
			o.must("key", fmt.Sprintf("k%d=%d by:%d, delete k%d", i+1, i+1, i, i))
		}
		o.must("webhook", "ours=s by:o, ours=s by:a, theirs=t by:40, theirs=u 0s by:o")
		for suspect, want := range map[leak.Suspect]string{
			{Key: "x"}:               "early late new victim k40 theirs",
			{Key: "x", Since: since}: "new victim k40 theirs",
			{Key: "x", Since: since, OnlyPrevious: true}: "victim k40 theirs",
			{Key: "new"}: "",
		} {
			if got := traced(leak.NewTrace(o.r.Keys, o.r.Webhooks, suspect)); got != want {
				t.Errorf("%+v has left %q, want %q", suspect, got, want)
			}
		}
	})
}

func TestTraceFollowsSecretsThatWereSetOnOthersObjects(t *testing.T) {
	operate(t, func(o operator) {
		o.must("key", "file=f, x=a, other=o, admin=g 0s by:a, y=b by:g")
		o.must("webhook", "back=s, back=t 0s by:a, back=u by:o, back=t by:o, over=v, over=w 0s by:a, over=z by:o")
		for _, want := range []string{"admin y back over", "admin y back"} {
			if got := traced(traceIn(o.r, leak.Suspect{Key: "x"})); got != want {
				t.Errorf("x has left %q, want %q", got, want)
			}
			o.must("key", "wait")
		}
	})
}

func TestValueEndsWithItsOverlap(t *testing.T) {
	operate(t, func(o operator) {
		o.must("key", "file=f, x=a")
		callers := []*access.Key{o.caller("f"), o.caller("a")}
		for _, steps := range []string{"admin=g, x=b", "wait"} {
			o.must("key", steps)
			for _, k := range callers {
				if got := o.r.Keys.IsValueRevokedOrExpired(k); got != (steps == "wait") {
					t.Errorf("after %s, the value of %s has ended: %v", steps, k.ID, got)
				}
			}
		}
	})
}

func traced(trace *leak.Trace) string {
	var ids []string
	for _, k := range trace.Keys {
		ids = append(ids, k.Object.ID)
	}
	for _, w := range trace.Webhooks {
		ids = append(ids, w.Object.ID)
	}
	return strings.Join(ids, " ")
}

func TestTraceFollowsKeysOfEarlierReleases(t *testing.T) {
	kv := &registrytest.KV{}
	for i, id := range []string{"k1", "k2"} {
		record := fmt.Sprintf(`{"tenant":"*","permissions":["admin"],"sha256":%q,"created_at":"202%d-01-01T00:00:00Z","created_by":"k%d"}`, strings.Repeat(strconv.Itoa(i), 64), i, i)
		if _, err := kv.Put(t.Context(), "key/"+id, 0, []byte(record)); err != nil {
			t.Fatal(err)
		}
	}
	if got := traced(traceIn(storestest.Open(t, kv, nil), leak.Suspect{Key: "k0"})); got != "k1 k2" {
		t.Errorf("k0 has left %q", got)
	}
	trace := traceIn(storestest.Open(t, kv, nil), leak.Suspect{Key: "leaked"})
	trace.AddKey("k0", time.Time{})
	trace.Update()
	if got := traced(trace); got != "k1 k2" {
		t.Errorf("the maker of k0 has left %q", got)
	}
}

func TestManyDeletedKeysPushNoDeclaredOneOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		kv := &registrytest.KV{}
		o := operator{t, storestest.Open(t, kv, nil)}
		o.must("key", "x=a, delete x")
		for range 20 {
			k, _, err := o.r.Keys.CreateKey(t.Context(), storestest.KeySpec())
			if err != nil {
				t.Fatal(err)
			}
			o.must("key", "delete "+k.ID)
		}
		if err := withdrawn.New(kv).Trim(t.Context(), 5); err != nil {
			t.Fatal(err)
		}
		left, _ := withdrawn.WithdrawalsIn(kv)
		if err := o.do("key", "x=a"); len(left) != 5 || !errors.Is(err, withdrawn.ErrWithdrawn) {
			t.Errorf("%d records are left, and the declared value gets %v", len(left), err)
		}
	})
}

func TestOnlyTheNewestPrunedKeysAreRemembered(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		kv := &registrytest.KV{}
		o := operator{t, storestest.Open(t, kv, nil)}
		o.must("key", "file=f, x=a, y=b, prune x, prune y")
		if err := withdrawn.New(kv).Trim(t.Context(), 1); err != nil {
			t.Fatal(err)
		}
		for id, want := range map[string]error{"x": model.ErrNotFound, "y": nil} {
			if err := o.r.Keys.WithdrawPruned(t.Context(), o.caller("f"), id); !errors.Is(err, want) {
				t.Errorf("%s: got %v, want %v", id, err, want)
			}
		}
	})
}

func traceIn(r *stores.Set, s leak.Suspect) *leak.Trace { return leak.NewTrace(r.Keys, r.Webhooks, s) }
