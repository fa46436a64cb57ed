// Package metrics defines the operator's Prometheus metrics: counters of its writes, latencies, and gauges of the
// status of Applications.
package metrics
