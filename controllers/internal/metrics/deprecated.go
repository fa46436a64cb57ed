package metrics

import (
	"github.com/prometheus/client_golang/prometheus"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var (
	deletionsMetric = Metric{"application_operator_deletions_total", counter, []string{"kind"},
		"Deprecated: use the log lines with the outcome Deleted. Children that were deleted because the spec no longer asks for them."}
	migrationsMetric = Metric{"application_operator_migrations_total", counter, []string{"kind"},
		"Deprecated: use the log lines with the outcome Migrated. Children whose legacy field managers were folded into the operator's own."}
	handoversMetric = Metric{"application_operator_handovers_total", counter, []string{"kind", "direction"},
		"Deprecated: use the log lines that list .spec.replicas as released or claimed. Hand-overs of the replica count when it left the spec (GivenUp) or returned to it (TakenBack)."}
)

// Values of the label "direction".
const (
	GivenUp   = "GivenUp"
	TakenBack = "TakenBack"
)

// DeprecatedCounters are served for existing dashboards and alerts. The shipped ones do not use them.
type DeprecatedCounters struct {
	Deletions, Migrations, Handovers *prometheus.CounterVec
}

// newDeprecatedCounters returns the counters, with a series for each kind of child and each direction.
func newDeprecatedCounters() DeprecatedCounters {
	c := DeprecatedCounters{
		Deletions:  deletionsMetric.counterVec(),
		Migrations: migrationsMetric.counterVec(),
		Handovers:  handoversMetric.counterVec(),
	}
	for _, kind := range knownKinds {
		if kind == v1alpha1.Kind {
			continue
		}
		c.Deletions.WithLabelValues(kind)
		c.Migrations.WithLabelValues(kind)
		c.Handovers.WithLabelValues(kind, GivenUp)
		c.Handovers.WithLabelValues(kind, TakenBack)
	}
	return c
}
