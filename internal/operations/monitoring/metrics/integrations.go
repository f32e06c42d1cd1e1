package metrics

import (
	"context"
	"errors"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/grantd/grantd/actors"
	"github.com/grantd/grantd/actors/schedule"
	"github.com/grantd/grantd/internal/activity/events/webhook"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/registry/integrations"
	"github.com/grantd/grantd/internal/registry/webhooks"
)

// Integrations are the metrics that are kept for each integration. Only the oldest integrations
// have a label of their own.
type Integrations struct {
	labels *integrationLabels

	refreshes     *prometheus.HistogramVec
	refreshErrors *prometheus.CounterVec
	proxy         *proxyMetrics
	recent        recentErrors
}

// Node is what the metrics of integrations are read from.
type Node struct {
	Actors       *actors.System
	Webhooks     *webhook.Dispatcher
	Integrations *integrations.Store
	Endpoints    *webhooks.Store
	// Accounts counts the accounts of the shards that this node leads.
	Accounts  func() ([]model.Count, error)
	LeadsMeta func() bool
}

// readings are metrics that are read from a node when they are collected.
type readings struct {
	node   Node
	labels *integrationLabels
}

// NewIntegrations returns metrics without values. all returns the integrations.
func NewIntegrations(all func() []*integration.Integration) *Integrations {
	m := &Integrations{
		labels: newIntegrationLabels(all),
		refreshes: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name: "grantd_refresh_seconds", Help: "Histogram of the duration of token requests to providers, whether or not they succeeded.",
			Buckets: []float64{.05, .1, .25, .5, 1, 2.5, 5, 10, 30},
		}, []string{"integration"}),
		refreshErrors: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "grantd_refresh_errors_total", Help: "Token requests to providers that failed, by the class of the failure.",
		}, []string{"integration", "class"}),
		proxy: newProxyMetrics(),
	}
	m.labels.onGone(func(label string) {
		gone := prometheus.Labels{"integration": label}
		m.refreshes.DeletePartialMatch(gone)
		m.refreshErrors.DeletePartialMatch(gone)
		m.proxy.delete(gone)
	})
	return m
}

// Changed must be called after each change of an integration.
func (m *Integrations) Changed(id string) { m.labels.noteChange(id) }

// Collectors returns all metrics.
func (m *Integrations) Collectors(n Node) []prometheus.Collector {
	r := readings{n, m.labels}
	all := []prometheus.Collector{m.refreshes, m.refreshErrors, accountCounts{r}, registryFailures{r}, secretExpiries{r}, contactMetrics{r}, lateness{&n.Actors.Counters().ScheduledLag}}
	return append(all, m.proxy.requests, m.proxy.latency, m.proxy.rateLimits, m.proxy.waits)
}

// RecentErrors counts the token requests that failed in the last hour, by class of the failure.
func (m *Integrations) RecentErrors(now time.Time) map[string]int { return m.recent.lastHour(now) }

// Measure returns a provider whose token requests are measured.
func (m *Integrations) Measure(p actors.Provider) actors.Provider { return measuredProvider{p, m} }

type measuredProvider struct {
	actors.Provider
	metrics *Integrations
}

// Refresh implements actors.Provider.
func (p measuredProvider) Refresh(ctx context.Context, r model.TokenRequest) (model.Grant, error) {
	began := time.Now()
	grant, err := p.Provider.Refresh(ctx, r)
	label := p.metrics.labels.of(r.Integration)
	failure, failed := errors.AsType[*model.Failure](err)
	if !failed || failure.Sent {
		p.metrics.refreshes.WithLabelValues(label).Observe(time.Since(began).Seconds())
	}
	if failed {
		p.metrics.refreshErrors.WithLabelValues(label, failure.Class.String()).Inc()
		p.metrics.recent.add(failure.Class.String(), time.Now())
	}
	return grant, err
}

// accountCounts has the number of accounts in the shards that this node leads. So a sum over
// all nodes counts each account once.
type accountCounts struct{ readings }

var (
	restingDesc  = prometheus.NewDesc("grantd_accounts_resting", "Active accounts in the shards that this node leads that rest, because nobody has used them lately.", []string{"integration"}, nil)
	unusableDesc = prometheus.NewDesc("grantd_accounts_unusable", "Active accounts in the shards that this node leads that callers cannot use.", []string{"integration", "cause"}, nil)
	accountsDesc = prometheus.NewDesc("grantd_accounts", "Accounts in the shards that this node leads.", []string{"integration", "state"}, nil)
)

// Describe implements prometheus.Collector.
func (accountCounts) Describe(ch chan<- *prometheus.Desc) {
	ch <- accountsDesc
	ch <- restingDesc
	ch <- unusableDesc
}

// Collect implements prometheus.Collector. It reads the counts that each commit updates.
func (a accountCounts) Collect(ch chan<- prometheus.Metric) {
	type labels struct {
		integration string
		state       model.State
	}
	totals, resting := make(map[labels]int), make(map[string]int)
	unusable := make(map[[2]string]int)            // by integration and cause
	for _, in := range a.node.Integrations.All() { // also without accounts, so that the first one is seen as a rise
		totals[labels{a.labels.of(in.ID), model.StateActive}] = 0
		totals[labels{a.labels.of(in.ID), model.StateNeedsReauth}] = 0
	}
	counted, err := a.node.Accounts()
	if err != nil {
		ch <- prometheus.NewInvalidMetric(accountsDesc, err)
		return
	}
	for _, c := range counted {
		totals[labels{a.labels.of(c.Integration), c.State}] += c.Accounts
		if c.Resting {
			resting[a.labels.of(c.Integration)] += c.Accounts
		}
		if c.Unusable != "" {
			unusable[[2]string{a.labels.of(c.Integration), string(c.Unusable)}] += c.Accounts
		}
	}
	for l, n := range totals {
		ch <- prometheus.MustNewConstMetric(accountsDesc, prometheus.GaugeValue, float64(n), l.integration, string(l.state))
		if l.state == model.StateActive {
			ch <- prometheus.MustNewConstMetric(restingDesc, prometheus.GaugeValue, float64(resting[l.integration]), l.integration)
			for _, cause := range model.UnusableCauses() {
				of := [2]string{l.integration, string(cause)}
				ch <- prometheus.MustNewConstMetric(unusableDesc, prometheus.GaugeValue, float64(unusable[of]), of[:]...)
			}
		}
	}
}

// lateness shows how late scheduled refreshes begin as a histogram.
type lateness struct{ lag *schedule.Lag }

var latenessDesc = prometheus.NewDesc("grantd_refresh_lateness_seconds", "Histogram of how late scheduled refreshes started.", nil, nil)

// Describe implements prometheus.Collector.
func (lateness) Describe(ch chan<- *prometheus.Desc) { ch <- latenessDesc }

// Collect implements prometheus.Collector.
func (l lateness) Collect(ch chan<- prometheus.Metric) {
	buckets := make(map[float64]uint64)
	for i, n := range l.lag.Within() {
		buckets[schedule.LagBounds[i].Seconds()] = uint64(max(n, 0))
	}
	count, sum, _ := l.lag.Values()
	ch <- prometheus.MustNewConstHistogram(latenessDesc, uint64(max(count, 0)), sum.Seconds(), buckets)
}

// registryFailures are the entries of the registry that need a person. Only the leader of the
// meta group shows them, so that a sum over all nodes counts each once.
type registryFailures struct{ readings }

var (
	misconfiguredDesc = prometheus.NewDesc("grantd_integrations_misconfigured", "1 if the integration is misconfigured, and otherwise 0. Only the leader of the meta group exports this metric.", []string{"integration"}, nil)
	heldDesc          = prometheus.NewDesc("grantd_integrations_held", "1 if grantd has put the integration's refreshes on hold because the provider refuses one refresh token after the other, and otherwise 0. Only the leader of the meta group exports this metric.", []string{"integration"}, nil)
	disabledDesc      = prometheus.NewDesc("grantd_webhooks_disabled", "Webhooks that grantd has disabled because their receivers answered 410. Only the leader of the meta group exports this metric.", nil, nil)
)

// Describe implements prometheus.Collector.
func (registryFailures) Describe(ch chan<- *prometheus.Desc) {
	ch <- misconfiguredDesc
	ch <- heldDesc
	ch <- disabledDesc
}

// Collect implements prometheus.Collector.
func (r registryFailures) Collect(ch chan<- prometheus.Metric) {
	if !r.node.LeadsMeta() {
		return
	}
	misconfigured, held, disabled := make(map[string]int), make(map[string]int), 0
	for _, in := range r.node.Integrations.All() {
		misconfigured[r.labels.of(in.ID)] += btoi(in.Broken)
		held[r.labels.of(in.ID)] += btoi(in.Hold.On())
	}
	for _, w := range r.node.Endpoints.All() {
		disabled += btoi(!w.Enabled && w.Reason != "")
	}
	for label, n := range misconfigured {
		ch <- prometheus.MustNewConstMetric(misconfiguredDesc, prometheus.GaugeValue, float64(n), label)
		ch <- prometheus.MustNewConstMetric(heldDesc, prometheus.GaugeValue, float64(held[label]), label)
	}
	ch <- prometheus.MustNewConstMetric(disabledDesc, prometheus.GaugeValue, float64(disabled))
}

func btoi(b bool) int {
	if b {
		return 1
	}
	return 0
}
