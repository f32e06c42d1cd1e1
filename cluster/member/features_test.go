package member

import (
	"errors"
	"testing"

	"github.com/grantd/grantd/cluster/gossip"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/feature"
)

func TestLevelFollowsFromMetadata(t *testing.T) {
	for meta, want := range map[gossip.Meta]feature.Level{
		{}:                                       feature.Release0_1,
		{Mark: "7"}:                              feature.Release0_2,
		{Mark: "7", Wide: "1", Values: "1"}:      feature.Release0_2,
		{Wide: "1", Values: "1", Exchanges: "1"}: feature.Release0_3,
		{Level: "99", Exchanges: "1"}:            99,
		withLevel(gossip.Meta{}):                 feature.Current(),
	} {
		if got := levelOf(meta); got != want {
			t.Errorf("%+v has level %d, want %d", meta, got, want)
		}
	}
}

func TestNodeThatDoesNotKnowItsClusterStoresNoNewForm(t *testing.T) {
	m := New(Config{Name: "n1", Cluster: &ClusterConfig{}})
	if err := m.Gate().Account(nil, &model.Account{Kind: model.KindValues}); !errors.Is(err, model.ErrInvalid) {
		t.Errorf("before it has the records of nodes: %v", err)
	}
}
