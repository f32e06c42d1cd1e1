// Package feature keeps a cluster from storing what one of its nodes cannot read.
//
// A feature is a stored form that older versions of grantd do not understand. table.go lists all
// features, each with a [Level]. A version has the highest level in its table, and reads the forms of
// that level and of all lower ones. A [Gate] refuses a write that introduces a form unless every node
// of the cluster is known to have the form's level.
//
// Package member asks the gate before each write of an account's record and before each write to the
// meta group, so the code that makes a record needs no check of its own.
package feature

import (
	"cmp"
	"slices"

	"github.com/grantd/grantd/internal/model"
)

// Level says which features a version has. The zero Level means that the version is not known.
type Level int

// Current returns the level of this version.
func Current() Level {
	return slices.MaxFunc(table, func(a, b Feature) int { return cmp.Compare(a.Level, b.Level) }).Level
}

// Feature is a stored form that versions below its level cannot read.
type Feature struct {
	Level Level
	// Name completes the words "cannot read" in messages.
	Name string
	// Account reports whether an account's record has the form, and Record whether a record of the
	// meta group has it. Either may be nil. Both run for every write, so they must be cheap for records
	// without the form.
	Account func(*model.Account) bool
	Record  func(key string, value []byte) bool
}

// Node is a member of the cluster.
type Node struct {
	Name  string
	Level Level
	// Away is set if the node does not answer. Level is then the one that the cluster has recorded.
	Away bool
}

// Gate decides whether a record may be stored. It is a function that returns all members of the
// cluster, also those that are away. It is called only for writes that introduce a feature.
//
// A record that has a form already can always be changed. Otherwise a node that went back to an
// older version would keep the others from storing the answer to a refresh.
type Gate func() []Node

// Account checks a write of an account's record. before is nil for a new account. The error is a
// model.ErrInvalid that names the node and the feature.
func (g Gate) Account(before, after *model.Account) error {
	return g.check(func(f *Feature) bool {
		return f.Account != nil && f.Account(after) && (before == nil || !f.Account(before))
	})
}

// Record checks a write to the meta group. before is nil for a new key. Errors are those of Account.
func (g Gate) Record(key string, before, after []byte) error {
	return g.check(func(f *Feature) bool {
		return f.Record != nil && f.Record(key, after) && (before == nil || !f.Record(key, before))
	})
}

// AllHave reports whether every node is known to have a level.
func (g Gate) AllHave(l Level) bool {
	return !slices.ContainsFunc(g(), func(n Node) bool { return n.Level < l })
}

// check refuses a write if it introduces a feature that some node may lack.
func (g Gate) check(introduces func(*Feature) bool) error {
	var highest *Feature
	for i := range table {
		if f := &table[i]; (highest == nil || f.Level > highest.Level) && introduces(f) {
			highest = f
		}
	}
	if highest == nil {
		return nil
	}
	for _, n := range g() {
		if n.Level < highest.Level {
			return refusal(n, highest)
		}
	}
	return nil
}

func refusal(n Node, f *Feature) error {
	reason := "node " + n.Name + " runs an earlier version, which cannot read " + f.Name + "; try again once every node is upgraded"
	if n.Away {
		reason = "node " + n.Name + " is away, and is not known to have a version that can read " + f.Name + "; upgrade and start it, or remove it from the cluster"
	}
	return &model.Unavailable{Err: model.ErrInvalid, Reason: reason}
}
