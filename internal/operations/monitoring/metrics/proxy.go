package metrics

import (
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// proxyMetrics are about the calls that the proxy sends to the API of each integration.
type proxyMetrics struct {
	requests   *prometheus.CounterVec
	latency    *prometheus.HistogramVec
	rateLimits *prometheus.CounterVec
	waits      *prometheus.HistogramVec

	mu sync.RWMutex
	// series saves each call two searches by label values, which cost several times as much as counting.
	series map[answerKey]answerSeries
}

type answerKey struct{ integration, answer string }

type answerSeries struct {
	requests prometheus.Counter
	latency  prometheus.Observer
}

func newProxyMetrics() *proxyMetrics {
	return &proxyMetrics{
		series: make(map[answerKey]answerSeries),
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "grantd_proxy_requests_total", Help: "Requests that the proxy sent to providers' APIs. The answer is 2xx, 3xx, 4xx or 5xx, or none if the API did not answer.",
		}, []string{"integration", "answer"}),
		latency: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name: "grantd_proxy_latency_seconds", Help: "Histogram of the time from sending a proxied request until the API's answer began. Waits for a token or a rate limit are not included.",
			Buckets: []float64{.025, .05, .1, .25, .5, 1, 2.5, 5, 10, 30, 120},
		}, []string{"integration"}),
		rateLimits: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "grantd_proxy_rate_limited_total", Help: "Answers in which an API refused a proxied request for its rate. The outcome is returned if the caller got the answer, and queued if the request waited for its repeat.",
		}, []string{"integration", "outcome"}),
		waits: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name: "grantd_proxy_rate_limit_wait_seconds", Help: "Histogram of the waits of proxied requests for an API's rate limit. The outcome is released if the request got its turn, and otherwise abandoned.",
			Buckets: []float64{.1, 1, 2.5, 10, 30, 60, 240},
		}, []string{"integration", "outcome"}),
	}
}

func (m *proxyMetrics) seriesOf(key answerKey) answerSeries {
	m.mu.RLock()
	s, ok := m.series[key]
	m.mu.RUnlock()
	if ok {
		return s
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	s = answerSeries{m.requests.WithLabelValues(key.integration, key.answer), m.latency.WithLabelValues(key.integration)}
	m.series[key] = s
	for _, outcome := range []string{"returned", "queued"} { // Without a zero, rate() misses the first refusals.
		m.rateLimits.WithLabelValues(key.integration, outcome)
	}
	return s
}

func (m *proxyMetrics) delete(labels prometheus.Labels) {
	m.mu.Lock()
	defer m.mu.Unlock()
	clear(m.series)
	m.requests.DeletePartialMatch(labels)
	m.latency.DeletePartialMatch(labels)
	m.rateLimits.DeletePartialMatch(labels)
	m.waits.DeletePartialMatch(labels)
}

// answerLabels has the label for each first digit of a status. A status has three digits.
var answerLabels = [...]string{"none", "1xx", "2xx", "3xx", "4xx", "5xx", "6xx", "7xx", "8xx", "9xx"}

// Answered counts the answer of an API to a proxied request; status 0: there was none.
func (m *Integrations) Answered(integration string, status int, latency time.Duration) {
	answer := answerLabels[min(status/100, len(answerLabels)-1)]
	s := m.proxy.seriesOf(answerKey{m.labels.of(integration), answer})
	s.requests.Inc()
	if status != 0 {
		s.latency.Observe(latency.Seconds())
	}
}

// RateLimited counts an answer that refuses a proxied request for its rate.
func (m *Integrations) RateLimited(integration string, waits bool) {
	outcome := "returned"
	if waits {
		outcome = "queued"
	}
	m.proxy.rateLimits.WithLabelValues(m.labels.of(integration), outcome).Inc()
}

// Waited measures one wait of a proxied request for a rate limit.
func (m *Integrations) Waited(integration string, waited time.Duration, gotTurn bool) {
	outcome := "abandoned"
	if gotTurn {
		outcome = "released"
	}
	m.proxy.waits.WithLabelValues(m.labels.of(integration), outcome).Observe(waited.Seconds())
}
