package feature_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/feature"
	"github.com/grantd/grantd/internal/node/storedforms"
	"github.com/grantd/grantd/internal/providers/integration"
)

// cluster returns the gate of a cluster in which n2 is the given node.
func cluster(level feature.Level, away bool) feature.Gate {
	nodes := []feature.Node{{Name: "n1", Level: feature.Current()}, {Name: "n2", Level: level, Away: away}}
	return feature.Gate{Nodes: func() []feature.Node { return nodes }, Rules: storedforms.Rules()}
}

// writes are records with the lowest level that can read them; 0: every node can.
var writes = map[string]struct {
	level      feature.Level
	key, value string
}{
	"a link":                         {key: "link/l", value: `{"tenant":"acme","account":"a","user":"ann"}`},
	"a link with a page_url":         {level: feature.Release1_5, key: "link/l", value: `{"page_confirms":true}`},
	"a guarded link with a page_url": {level: feature.Release1_5, key: "link/l", value: `{"link":{"page_confirms":true}}`},
	"a released setting":             {key: "integration/i", value: `{"overrides":{"refresh_scope":"granted"}}`},
	"a new setting":                  {level: feature.Release1_5, key: "integration/i", value: `{"overrides":{"exclusive_scopes":[]}}`},
	"a new setting of a tenant":      {level: feature.Release1_5, key: "own-integration/i~acme", value: `{"overrides":{"exclusive_scopes":[]}}`},
	"a deleted integration":          {key: "retired/i/1", value: `{"overrides":{"exclusive_scopes":[]}}`},
	"a check without a call":         {level: feature.Release1_5, key: "provider/p", value: `{"fields":{"marketplace_administrator":[{"match":{"access_token.role":"a"}}]}}`},
	"an API without a credential":    {level: feature.Release1_5, key: "provider/p", value: `{"fields":{"api_credential":"none"}}`},
	"a record that is no JSON":       {key: "integration/i", value: "text"},
}

func TestWriteNeedsItsLevelOnEveryNode(t *testing.T) {
	for name, w := range writes {
		for level := range feature.Current() + 2 {
			for away, words := range map[bool]string{false: "node n2 runs an earlier version", true: "node n2 is away"} {
				g := cluster(level, away)
				err := g.Record(w.key, nil, []byte(w.value))
				if level >= w.level && err != nil || level < w.level && (!errors.Is(err, model.ErrInvalid) || !strings.Contains(err.Error(), words)) {
					t.Errorf("%s beside a node of level %d (away: %v): %v", name, level, away, err)
				}
			}
		}
	}
}

// A node that goes back must not keep the others from storing refreshes and repairs.
func TestRecordThatHasAFormCanStillBeChanged(t *testing.T) {
	g := cluster(feature.Previous, false)
	for name, w := range writes {
		err := g.Record(w.key, []byte(w.value), []byte(w.value))
		if err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// Every node has the previous level, so a feature with that level or a lower one would refuse nothing.
func TestEveryFeatureHasTheCurrentLevel(t *testing.T) {
	for _, f := range allFeatures(t) {
		if f.Level != feature.Current() {
			t.Errorf("%s has level %d; give a new feature the current level, and remove a released one", f.Name, f.Level)
		}
	}
}

// allFeatures returns the listed features, and those of all fields of the catalogue.
func allFeatures(t *testing.T) []feature.Feature {
	t.Helper()
	schema, err := os.ReadFile("../../providers/catalog/provider.schema.json")
	if err != nil {
		t.Fatal(err)
	}
	var entry struct{ Properties map[string]json.RawMessage }
	if err := json.Unmarshal(schema, &entry); err != nil {
		t.Fatal(err)
	}
	return slices.Concat(feature.Listed(), integration.FieldNeeds(entry.Properties))
}

// A feature whose rule is missing, or is not among those of the node, would protect nothing.
func TestEveryFeatureRefusesSomeWrite(t *testing.T) {
	g := cluster(feature.Previous, false)
	var refusals strings.Builder
	for _, w := range writes {
		err := g.Record(w.key, nil, []byte(w.value))
		fmt.Fprintln(&refusals, err)
	}
	for _, f := range feature.Listed() {
		if f != feature.AuditBlocks && !strings.Contains(refusals.String(), "cannot read "+f.Name+";") {
			t.Errorf("no write is refused for %q; add a case, and the rule of its package to storedforms.Rules", f.Name)
		}
	}
}

func TestCheckOfARefreshDoesNotAllocate(t *testing.T) {
	g, a := cluster(feature.Current(), false), &model.Account{Kind: model.KindOAuth2}
	if testing.AllocsPerRun(10, func() { _ = g.Account(a, a) }) > 0 {
		t.Error("the check allocates")
	}
}
