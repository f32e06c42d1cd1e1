package metrics

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/integration"
)

func TestProxyMetricsNameOnlyTheOperatorsPresentIntegrations(t *testing.T) {
	crm, own := &integration.Integration{ID: "crm"}, &integration.Integration{ID: model.OwnIntegration("crm", "acme")}
	all := []*integration.Integration{crm, own}
	m := NewIntegrations(func() []*integration.Integration { return slices.Clone(all) })
	registry := prometheus.NewRegistry()
	registry.MustRegister(m.proxy.requests, m.proxy.latency, m.proxy.rateLimits, m.proxy.waits)
	expect := func(want ...string) {
		t.Helper()
		for _, in := range all {
			m.Answered(in.ID, http.StatusTooManyRequests, time.Second)
			m.RateLimited(in.ID, true)
			m.Waited(in.ID, time.Second, true)
		}
		families, err := registry.Gather()
		if err != nil || len(families) != 4 {
			t.Fatalf("%d metrics: %v", len(families), err)
		}
		for _, family := range families {
			var got []string
			for _, series := range family.GetMetric() {
				for _, label := range series.GetLabel() {
					if label.GetName() == "integration" {
						got = append(got, label.GetValue())
					}
				}
			}
			if got = slices.Compact(got); !slices.Equal(got, want) {
				t.Errorf("%s names %q, want %q", family.GetName(), got, want)
			}
		}
	}

	expect(ownIntegrations, "crm")
	all = []*integration.Integration{own}
	m.Changed("crm")
	m.labels.choose()
	expect(ownIntegrations)
	all = []*integration.Integration{crm, own}
	m.Changed("crm")
	expect(ownIntegrations, "crm")
}
