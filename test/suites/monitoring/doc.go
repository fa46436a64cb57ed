// Package monitoring tests the alert rules with promtool, and the dashboard's queries with Prometheus' parser. It is a
// separate module, to keep Prometheus out of the operator's dependencies.
package monitoring
