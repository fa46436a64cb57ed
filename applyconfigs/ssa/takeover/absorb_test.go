package takeover_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/applyconfigurations"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/takeover"
	"mycompany.io/application-operator/test/support/fieldserver"
)

const container = `.spec.template.spec.containers[name="app"]`

var (
	converter = applyconfigurations.NewTypeConverter(clientgoscheme.Scheme)
	applier   = managedfields.Applier("operator")
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func isPerson(m managedfields.Manager) bool { return m.Name == "person" }

// intentWith returns a Deployment whose only container has the given fields.
func intentWith(t *testing.T, fields string) *ownership.Intent {
	t.Helper()
	const format = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [{name: app, %s}]}}}}"
	object := &unstructured.Unstructured{}
	must(t, yaml.Unmarshal(fmt.Appendf(nil, format, fields), object))
	intent, err := ownership.NewIntent(converter, applier, object)
	must(t, err)
	return intent
}

// edited returns a Deployment after an apply, a person's update of its container, and further applies.
func edited(t *testing.T, applied, updated string, later ...string) *unstructured.Unstructured {
	t.Helper()
	server := fieldserver.New(converter, appsv1.SchemeGroupVersion.WithKind("Deployment"))
	must(t, server.ApplyObject(applier.Name, intentWith(t, applied).Object()))
	must(t, server.Update("person", func(content map[string]any) { content["spec"] = intentWith(t, updated).Object().Object["spec"] }))
	for _, fields := range later {
		must(t, server.ApplyObject(applier.Name, intentWith(t, fields).Object()))
	}
	live, err := server.Live()
	must(t, err)
	return live
}

// expectKept compares the person's claims, as paths below the container, including those on maps and list items.
func expectKept(t *testing.T, live ownership.Object, want ...string) {
	t.Helper()
	var got []string
	for path := range managedfields.Recorded(live).OtherFields(applier).All() {
		got = append(got, strings.TrimPrefix(path.String(), container+"."))
	}
	slices.Sort(got)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the person's claims (-want +got):\n%s", diff)
	}
}

func TestOnlyClaimsOnDesiredValuesAndTheirDefaultsAreTaken(t *testing.T) {
	const probe = "livenessProbe: {tcpSocket: {port: 80}, "
	for name, c := range map[string]struct {
		applied, updated, desired string
		kept                      []string
	}{
		"an equal value":     {applied: "image: a:1", updated: "image: a:fix", desired: "image: a:fix"},
		"a different value":  {applied: "image: a:1", updated: "image: a:fix", desired: "image: a:2", kept: []string{"image"}},
		"an unrelated field": {applied: "image: a:1", updated: "image: a:1, tty: true", desired: "image: a:1", kept: []string{"tty"}},
		"an added neighbour": {updated: "image: a:fix, workingDir: /", desired: "image: a:fix", kept: []string{"workingDir"}},
		"a probe with its defaults": {
			updated: probe + "failureThreshold: 3, periodSeconds: 10}", desired: probe + "}",
		},
		"a default that conflicts": {
			applied: probe + "failureThreshold: 1}",
			updated: probe + "failureThreshold: 3, timeoutSeconds: 5}",
			desired: probe + "failureThreshold: 1, timeoutSeconds: 5}",
			kept:    []string{"livenessProbe.failureThreshold"},
		},
		"a default in another struct": {
			applied: probe + "}", updated: "image: a, " + probe + "periodSeconds: 10}", desired: "image: a, " + probe + "}",
			kept: []string{"livenessProbe.periodSeconds"},
		},
		"the default pull policy": {updated: "image: a:1, imagePullPolicy: IfNotPresent", desired: "image: a:1"},
		"another pull policy":     {updated: "image: a:1, imagePullPolicy: Always", desired: "image: a:1", kept: []string{"imagePullPolicy"}},
		"another pull policy, which does not keep its container": {
			updated: "}, {name: side, image: a:1, imagePullPolicy: Always", desired: "}, {name: side, image: a:1",
			kept: []string{`.spec.template.spec.containers[name="side"].imagePullPolicy`},
		},
		"a port whose protocol the intent omits": {
			updated: "ports: [{containerPort: 80, protocol: TCP}]", desired: "ports: [{containerPort: 80}]",
		},
		"one of two variables": {
			updated: "env: [{name: A, value: a}, {name: B}]", desired: "env: [{name: A, value: a}]",
			kept: []string{"env", `env[name="B"]`, `env[name="B"].name`},
		},
		"a mount with an added field": {
			updated: "volumeMounts: [{mountPath: /, name: a, subPath: b}]", desired: "volumeMounts: [{mountPath: /, name: a}]",
			kept: []string{
				"volumeMounts", `volumeMounts[mountPath="/"]`, `volumeMounts[mountPath="/"].mountPath`, `volumeMounts[mountPath="/"].subPath`,
			},
		},
		"an equal value in a port that would be yielded, because another port has its name": {
			applied: "ports: [{containerPort: 80, protocol: TCP}]",
			updated: "image: a, ports: [{containerPort: 80, protocol: TCP, hostPort: 80}, {containerPort: 81, name: http}]",
			desired: "image: a, ports: [{containerPort: 80, protocol: TCP, hostPort: 80, name: http}]",
			kept: []string{
				`ports[containerPort=80,protocol="TCP"].hostPort`, `ports[containerPort=81,protocol="TCP"]`,
				`ports[containerPort=81,protocol="TCP"].containerPort`, `ports[containerPort=81,protocol="TCP"].name`,
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			intent, live := intentWith(t, c.desired), edited(t, c.applied, c.updated)
			taken, claims, err := takeover.TakeEqual(converter, intent, live, isPerson)
			must(t, err)
			expectKept(t, taken, c.kept...)
			if isUnchanged := taken == live; isUnchanged != (len(claims) == 0) {
				t.Errorf("got the claims %v, and the same object: %t", claims, isUnchanged)
			}
			if extra := managedfields.Recorded(taken).Fields(applier).Difference(intent.Fields()); !extra.Empty() {
				t.Errorf("the next apply would remove %s", extra)
			}
		})
	}
}

func TestClaimOnOneReplicaStaysAlthoughThatIsTheDefault(t *testing.T) {
	server := fieldserver.New(converter, appsv1.SchemeGroupVersion.WithKind("Deployment"))
	must(t, server.ApplyObject(applier.Name, intentWith(t, "image: a:1").Object()))
	intent := intentWith(t, "image: a:fix")
	edit := intent.Object().DeepCopy()
	must(t, unstructured.SetNestedField(edit.Object, int64(1), "spec", "replicas"))
	must(t, server.Update("person", func(content map[string]any) { content["spec"] = edit.Object["spec"] }))
	live, err := server.Live()
	must(t, err)

	taken, _, err := takeover.TakeEqual(converter, intent, live, isPerson)

	must(t, err)
	expectKept(t, taken, ".spec.replicas")
}

func TestSharedClaimsAreDroppedAlthoughTheIntentHasChanged(t *testing.T) {
	const defaulted = "image: a:fix, imagePullPolicy: IfNotPresent"
	for name, c := range map[string]struct {
		updated, copied, desired string
		kept                     []string
	}{
		"a copied value with its default": {updated: defaulted, copied: "image: a:fix", desired: "image: a:2"},
		"a value that was never copied":   {updated: "image: a:fix", desired: "image: a:2", kept: []string{"image"}},
		"a default that conflicts": {
			updated: defaulted, copied: "image: a:fix", desired: "image: a:2, imagePullPolicy: Always", kept: []string{"imagePullPolicy"},
		},
		"an item of which only the key is shared": {
			updated: "env: [{name: A, value: a}]", copied: "env: [{name: A}]",
			kept: []string{"env", `env[name="A"]`, `env[name="A"].name`, `env[name="A"].value`},
		},
	} {
		t.Run(name, func(t *testing.T) {
			dropped, err := takeover.DropShared(intentWith(t, c.desired), edited(t, "", c.updated, c.copied), isPerson)
			must(t, err)
			expectKept(t, dropped, c.kept...)
		})
	}
}

func TestSomeEntriesNeverLoseAClaim(t *testing.T) {
	for name, change := range map[string]func(own, other *metav1.ManagedFieldsEntry){
		"a manager that is not selected":       func(_, other *metav1.ManagedFieldsEntry) { other.Manager = "controller" },
		"a manager of the status":              func(_, other *metav1.ManagedFieldsEntry) { other.Subresource = "status" },
		"any, if the applier's version is old": func(own, _ *metav1.ManagedFieldsEntry) { own.APIVersion = "apps/v1beta2" },
		"the hand-over manager": func(own, other *metav1.ManagedFieldsEntry) {
			other.Manager, other.Operation = own.Manager+"-handover", own.Operation
		},
	} {
		t.Run(name, func(t *testing.T) {
			intent, live := intentWith(t, "image: a"), edited(t, "", "image: a", "image: a")
			entries := live.GetManagedFields()
			change(&entries[0], &entries[1])
			live.SetManagedFields(entries)

			selected := func(m managedfields.Manager) bool { return m.Name != "controller" }
			dropped, err := takeover.DropShared(intent, live, selected)
			must(t, err)
			taken, _, err := takeover.TakeEqual(converter, intent, dropped, selected)
			must(t, err)
			if taken != live {
				t.Errorf("the entries have become %v", taken.GetManagedFields())
			}
		})
	}
}
