package ownership

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// TestForeignReturnsOtherManagersFieldsOutsideTheIntent checks that Foreign returns the non-empty fields that other
// managers own and the intent does not set.
func TestForeignReturnsOtherManagersFieldsOutsideTheIntent(t *testing.T) {
	const desired = "spec: {replicas: 3}"
	for name, c := range map[string]struct {
		live      Object
		desired   string
		defaulted Object
		want      map[string][]string
	}{
		"no other managers": {live: newHistory(t).apply(us.Name, desired).live(), desired: desired},
		"no object":         {desired: desired},
		"omits the operator's fields that are no longer desired": {live: newHistory(t).apply(us.Name, "spec: {replicas: 3, paused: true}").live(), desired: desired},
		"omits shared fields":      {live: newHistory(t).apply(us.Name, desired).apply("gitops", desired).live(), desired: desired},
		"omits conflicting fields": {live: newHistory(t).apply("gitops", "spec: {replicas: 4}").live(), desired: desired},
		"returns another manager's fields": {
			live: newHistory(t).apply(us.Name, desired).apply("gitops", "spec: {paused: true, minReadySeconds: 4}").live(), desired: desired,
			want: map[string][]string{"gitops": {".spec.minReadySeconds", ".spec.paused"}},
		},
		"returns a field for each of its owners": {
			live: newHistory(t).apply("a", "spec: {minReadySeconds: 4}").apply("b", "spec: {minReadySeconds: 4}").live(), desired: desired,
			want: map[string][]string{"a": {".spec.minReadySeconds"}, "b": {".spec.minReadySeconds"}},
		},
		"returns another manager's list item with its keys": {
			live: newHistory(t).apply("gitops", container("env: [{name: A, value: x}]")).live(), desired: container("image: web:1"),
			want: map[string][]string{"gitops": {inApp + `.env[name="A"].name`, inApp + `.env[name="A"].value`}},
		},
		"returns another manager's field in the operator's list item": {
			live: newHistory(t).apply(us.Name, container("image: web:1")).apply("gitops", container("args: [a]")).live(), desired: container("image: web:1"),
			want: map[string][]string{"gitops": {inApp + ".args"}},
		},
		"omits fields that equal the defaulted object": {
			live: newHistory(t).apply("gitops", "spec: {paused: true, minReadySeconds: 4, revisionHistoryLimit: 4}").live(), desired: desired,
			defaulted: newHistory(t).apply(us.Name, "spec: {replicas: 3, minReadySeconds: 4, revisionHistoryLimit: 10}").live(),
			want:      map[string][]string{"gitops": {".spec.paused", ".spec.revisionHistoryLimit"}},
		},
		"omits empty values": {live: newHistory(t).apply("gitops", podSpec("securityContext: {}, nodeSelector: {}")).live(), desired: desired},
		"omits owned fields that the object lacks": {
			live:    newHistory(t).apply("gitops", "spec: {minReadySeconds: 4}").live(func(d *appsv1.Deployment) { d.Spec.MinReadySeconds = 0 }),
			desired: desired,
		},
	} {
		t.Run(name, func(t *testing.T) {
			foreign, err := newTestIntent(t, c.desired).Foreign(c.live, c.defaulted)
			if err != nil {
				t.Fatal(err)
			}
			var got map[string][]string
			for _, entry := range foreign {
				if got == nil {
					got = map[string][]string{}
				}
				entry.Fields.Iterate(func(path fieldpath.Path) { got[entry.Name] = append(got[entry.Name], path.String()) })
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

// TestUnownedReturnsFieldsWithoutOwnerOutsideTheIntent checks that Unowned returns the parts of an object that no
// manager owns and the intent does not set.
func TestUnownedReturnsFieldsWithoutOwnerOutsideTheIntent(t *testing.T) {
	const desired = "spec: {replicas: 3}"
	add := func(d *appsv1.Deployment) {
		app := &d.Spec.Template.Spec.Containers[0]
		app.Env = append(app.Env, corev1.EnvVar{Name: "OLD", Value: "x"})
		d.Spec.Template.Spec.Containers = append(d.Spec.Template.Spec.Containers,
			corev1.Container{Name: "side", Ports: []corev1.ContainerPort{{ContainerPort: 1}}})
		d.Spec.MinReadySeconds = 3
	}
	for name, c := range map[string]struct {
		live      Object
		desired   string
		defaulted Object
		want      []string
	}{
		"every field has an owner":               {live: newHistory(t).apply(us.Name, container("image: web:1")).live(), desired: desired},
		"no object":                              {desired: desired},
		"returns no parts without managedFields": {live: newHistory(t).apply(us.Name, container("image: web:1")).live(add, func(d *appsv1.Deployment) { d.ManagedFields = nil }), desired: desired},
		"returns only the outermost list items if defaults are unknown": {
			live: newHistory(t).apply(us.Name, container("image: web:1")).live(add), desired: desired,
			want: []string{inApp + `.env[name="OLD"]`, `.spec.template.spec.containers[name="side"]`},
		},
		"omits items that the intent has": {
			live: newHistory(t).apply(us.Name, container("image: web:1")).live(add), desired: container("env: [{name: OLD, value: z}]"),
			want: []string{`.spec.template.spec.containers[name="side"]`},
		},
		"omits items in which a manager owns a field": {
			live:    newHistory(t).apply("gitops", podSpec("containers: [{name: app, image: a}]")).live(func(d *appsv1.Deployment) { d.Spec.Template.Spec.Containers[0].TTY = true }),
			desired: desired,
		},
		"returns other fields too if defaults are known, except defaults inside foreign fields": {
			live: newHistory(t).apply(us.Name, container("image: web:1")).apply("gitops", container("livenessProbe: {exec: {command: [a]}}")).live(add, func(d *appsv1.Deployment) {
				pod := &d.Spec.Template.Spec
				pod.HostNetwork, pod.NodeSelector, pod.DNSPolicy, pod.SchedulerName = true, map[string]string{"disk": "fast"}, corev1.DNSClusterFirst, "theirs"
				app := &pod.Containers[0]
				app.Command, app.TerminationMessagePath, app.LivenessProbe.PeriodSeconds = []string{"old"}, "/dev/termination-log", 10
				app.ReadinessProbe = &corev1.Probe{PeriodSeconds: 10, Exec: &corev1.ExecAction{Command: []string{"b"}}}
			}),
			desired:   container("image: web:1"),
			defaulted: newHistory(t).apply(us.Name, podSpec("dnsPolicy: ClusterFirst, schedulerName: default-scheduler, containers: [{name: app, image: web:1, terminationMessagePath: /dev/termination-log}]")).live(),
			want: []string{
				".spec.minReadySeconds", inApp + ".command", inApp + `.env[name="OLD"]`, inApp + ".readinessProbe", `.spec.template.spec.containers[name="side"]`,
				".spec.template.spec.hostNetwork", ".spec.template.spec.nodeSelector", ".spec.template.spec.schedulerName",
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			unowned, err := newTestIntent(t, c.desired).Unowned(c.live, c.defaulted)
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			unowned.Iterate(func(path fieldpath.Path) { got = append(got, path.String()) })
			slices.Sort(got)
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
