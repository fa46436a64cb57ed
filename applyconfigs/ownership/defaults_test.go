package ownership

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// TestYieldDefaults checks that a default is yielded only if another manager owns the field with a different value.
func TestYieldDefaults(t *testing.T) {
	const (
		label = ".metadata.labels.tool"
		port  = inApp + `.ports[containerPort=80,protocol="TCP"].name`
		named = "  labels: {tool: ours, team: ours}\n"
		ports = "ports: [{containerPort: 80, protocol: TCP, name: ours}]"
	)
	intent := newTestIntent(t, named+container(ports)).WithDefaults(set(t, label, port, ".spec.paused"))
	for name, c := range map[string]struct {
		live Object
		want []string
	}{
		"no object":       {},
		"our own":         {live: newHistory(t).apply(us.Name, named+container(ports)).live()},
		"an equal value":  {live: newHistory(t).apply("a", named+container(ports)).live()},
		"another value":   {live: newHistory(t).apply("a", "  labels: {tool: theirs, team: theirs}").live(), want: []string{label}},
		"in a list":       {live: newHistory(t).apply("a", container("ports: [{containerPort: 80, protocol: TCP, name: theirs}]")).live(), want: []string{port}},
		"another item":    {live: newHistory(t).apply("a", container("ports: [{containerPort: 80, protocol: UDP, name: theirs}]")).live()},
		"nobody's value":  {live: newHistory(t).apply("a", "spec: {replicas: 1}").live(func(d *appsv1.Deployment) { d.Labels = map[string]string{"tool": "b"} })},
		"a record wiped":  {live: newHistory(t).apply(us.Name, "  labels: {tool: old}").live(func(d *appsv1.Deployment) { d.ManagedFields = nil }), want: []string{label}},
		"no value at all": {live: newHistory(t).apply("a", "  labels: {}").live()},
	} {
		t.Run(name, func(t *testing.T) {
			rest, err := intent.YieldDefaults(c.live)
			if err != nil {
				t.Fatal(err)
			}
			var given []string
			intent.Fields().Difference(rest.Fields()).Iterate(func(path fieldpath.Path) { given = append(given, path.String()) })
			if diff := cmp.Diff(c.want, given); diff != "" {
				t.Errorf("given up (-want +got):\n%s", diff)
			}
		})
	}
}

// TestYieldPodLabels checks that default pod labels are neither added to nor changed in an existing Deployment, since
// that would restart its pods.
func TestYieldPodLabels(t *testing.T) {
	const (
		bare     = "spec: {template: {metadata: {labels: {app: web}}}}"
		labelled = "spec: {template: {metadata: {labels: {app: web, tool: ours}}}}"
	)
	with := func(value string) func(*appsv1.Deployment) {
		return func(d *appsv1.Deployment) { d.Spec.Template.Labels["tool"] = value }
	}
	intent := newTestIntent(t, labelled).WithDefaults(set(t, ".spec.template.metadata.labels.tool"))
	for name, c := range map[string]struct {
		live   Object
		yields bool
	}{
		"no pods yet":              {},
		"our own":                  {live: newHistory(t).apply(us.Name, labelled).live()},
		"ours, which is dropped":   {live: newHistory(t).apply(us.Name, labelled).live(func(d *appsv1.Deployment) { delete(d.Spec.Template.Labels, "tool") })},
		"an equal value":           {live: newHistory(t).apply("a", labelled).live()},
		"nobody's equal value":     {live: newHistory(t).apply("a", bare).live(with("ours"))},
		"nobody's other value":     {live: newHistory(t).apply("a", bare).live(with("theirs")), yields: true},
		"none":                     {live: newHistory(t).apply("a", bare).live(), yields: true},
		"none, and a record wiped": {live: newHistory(t).apply("a", bare).live(func(d *appsv1.Deployment) { d.ManagedFields = nil }), yields: true},
	} {
		rest, err := intent.YieldDefaults(c.live)
		if err != nil {
			t.Fatal(err)
		}
		if yields := !rest.Fields().Equals(intent.Fields()); yields != c.yields {
			t.Errorf("%s: wants %v", name, paths(rest.Fields()))
		}
	}
}

// TestFitsWithoutDefaults checks that the fast path, Fits, accepts an object once the intent has yielded a default that
// another manager changed.
func TestFitsWithoutDefaults(t *testing.T) {
	const desired = "  labels: {tool: ours, team: ours}"
	live := newHistory(t).apply("a", "  labels: {tool: theirs}").apply(us.Name, "  labels: {team: ours}").live()
	intent := newTestIntent(t, desired).WithDefaults(set(t, ".metadata.labels.tool"))
	rest, err := intent.YieldDefaults(live)
	if err != nil || intent.Fits(live) || !rest.Fits(live) {
		t.Errorf("%v, with the default %t, without %t", err, intent.Fits(live), rest.Fits(live))
	}
}
