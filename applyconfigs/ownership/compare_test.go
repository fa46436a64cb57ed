package ownership

import (
	"errors"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestCompareFindsDifferencesBetweenIntentAndLiveObject(t *testing.T) {
	full := container("image: a, args: [x], env: [{name: A, value: x}, {name: B, value: v}], resources: {limits: {cpu: 1000m}}")
	empty := container("env: [{name: A, value: ''}], workingDir: ''")
	for name, tc := range map[string]struct {
		live    *appsv1.Deployment
		desired string
		want    string
	}{
		"no live object": {
			desired: "spec: {replicas: 3}",
			want:    "ownership is not recorded; value differs: .spec.replicas; not owned yet: .spec.replicas",
		},
		"object unchanged since the apply": {
			live:    newHistory(t).apply(us.Name, full).live(),
			desired: full,
			want:    "up to date",
		},
		"other managers own further fields": {
			live: newHistory(t).apply(us.Name, full).apply("gitops", "spec: {paused: true}").apply("mesh", podSpec("containers: [{name: proxy, image: p}]")).
				update("kubectl", func(c map[string]any) {
					c["metadata"].(map[string]any)["annotations"] = map[string]any{"a": "b"}
				}).live(),
			desired: full,
			want:    "up to date",
		},
		"all fields shared with another manager": {
			live:    newHistory(t).apply("gitops", full).apply(us.Name, full).live(),
			desired: full,
			want:    "up to date",
		},
		"a legacy Update entry under the operator's name": {
			live: newHistory(t).update(us.Name, func(c map[string]any) { c["spec"] = map[string]any{"replicas": int64(3)} }).
				apply(us.Name, "spec: {replicas: 3}").live(),
			desired: "spec: {replicas: 3}",
			want:    "up to date",
		},
		"quantity in another notation": {
			live:    newHistory(t).apply(us.Name, container("resources: {limits: {cpu: '1', memory: 1Gi}}")).live(),
			desired: container("resources: {limits: {cpu: 1000m, memory: 1024Mi}}"),
			want:    "up to date",
		},
		"value changed in the intent": {
			live:    newHistory(t).apply(us.Name, "spec: {replicas: 2}").live(),
			desired: "spec: {replicas: 3}",
			want:    "value differs: .spec.replicas",
		},
		"equal value that only another manager owns": {
			live:    newHistory(t).apply("gitops", "spec: {replicas: 3}").live(),
			desired: "spec: {replicas: 3}",
			want:    "not owned yet: .spec.replicas",
		},
		"field changed by another manager's update": {
			live:    newHistory(t).apply(us.Name, "spec: {replicas: 3, paused: true}").update("kubectl", setReplicas(5)).live(),
			desired: "spec: {replicas: 3, paused: true}",
			want:    "value differs: .spec.replicas; not owned yet: .spec.replicas",
		},
		"list item that is no longer desired": {
			live:    newHistory(t).apply(us.Name, full).live(),
			desired: container("image: a, args: [x], env: [{name: A, value: x}], resources: {limits: {cpu: '1'}}"),
			want:    "no longer desired: " + inApp + `.env[name="B"] ` + inApp + `.env[name="B"].name ` + inApp + `.env[name="B"].value`,
		},
		"field owned only by an Update entry under the operator's name": {
			live:    newHistory(t).update(us.Name, func(c map[string]any) { c["spec"] = map[string]any{"replicas": int64(3)} }).live(),
			desired: "spec: {replicas: 3}",
			want:    "not owned yet: .spec.replicas",
		},
		"field owned through another subresource": {
			live:    newHistory(t).apply(us.Name, "spec: {replicas: 3}").live(through("scale", us.Name)),
			desired: "spec: {replicas: 3}",
			want:    "not owned yet: .spec.replicas",
		},
		"reordered items of a keyed list": {
			live:    newHistory(t).apply(us.Name, full).live(),
			desired: container("image: a, args: [x], env: [{name: B, value: v}, {name: A, value: x}], resources: {limits: {cpu: 1000m}}"),
			want:    "list order differs: " + inApp + ".env",
		},
		"reordered items of an atomic list": {
			live:    newHistory(t).apply(us.Name, container("args: [x, z]")).live(),
			desired: container("args: [z, x]"),
			want:    "value differs: " + inApp + ".args",
		},
		"another manager's item between the desired items": {
			live: newHistory(t).apply(us.Name, container("env: [{name: A, value: x}, {name: B, value: v}]")).
				update("mesh", func(c map[string]any) {
					setEnv(c, env("A", "x"), env("INJECTED", "z"), env("B", "v"))
				}).live(),
			desired: container("env: [{name: A, value: x}, {name: B, value: v}]"),
			want:    "up to date",
		},
		"empty values that are not stored": {
			live:    newHistory(t).apply(us.Name, empty).live(),
			desired: empty,
			want:    "up to date",
		},
		"a false and a 0 that admission dropped": {
			live: newHistory(t).apply(us.Name, podSpec("hostUsers: false, terminationGracePeriodSeconds: 0")).live(func(d *appsv1.Deployment) {
				d.Spec.Template.Spec.HostUsers, d.Spec.Template.Spec.TerminationGracePeriodSeconds = nil, nil
			}),
			desired: podSpec("hostUsers: false, terminationGracePeriodSeconds: 0"),
			want:    "value differs: .spec.template.spec.hostUsers .spec.template.spec.terminationGracePeriodSeconds",
		},
		"a null over a stored value": {
			live:    newHistory(t).apply(us.Name, container("args: [x]")).live(),
			desired: container("args: null"),
			want:    "value differs: " + inApp + ".args",
		},
		"reordered list in an intent that also has an empty list": {
			live:    newHistory(t).apply(us.Name, container("ports: [], env: [{name: A}, {name: B}]")).live(),
			desired: container("ports: [], env: [{name: B}, {name: A}]"),
			want:    "list order differs: " + inApp + ".env",
		},
		"empty values over stored ones": {
			live:    newHistory(t).apply(us.Name, container("env: [{name: A, value: x}], workingDir: /a")).live(),
			desired: empty,
			want:    "value differs: " + inApp + ".workingDir " + inApp + `.env[name="A"].value`,
		},
		"empty value that another manager has filled": {
			live: newHistory(t).apply(us.Name, empty).update("kubectl", func(c map[string]any) {
				setEnv(c, env("A", "x"))
			}).live(),
			desired: empty,
			want:    "value differs: " + inApp + `.env[name="A"].value; not owned yet: ` + inApp + `.env[name="A"].value`,
		},
		"empty values and a real difference": {
			live:    newHistory(t).apply(us.Name, container("image: a, env: [{name: A, value: ''}]")).live(),
			desired: container("image: b, env: [{name: A, value: ''}]"),
			want:    "value differs: " + inApp + ".image",
		},
		"empty values not yet applied": {
			live:    newHistory(t).apply(us.Name, container("env: [{name: A}]")).live(),
			desired: container("env: [{name: A, value: ''}]"),
			want:    "value differs: " + inApp + `.env[name="A"].value; not owned yet: ` + inApp + `.env[name="A"].value`,
		},
		"owned field that is missing from the object": {
			live:    newHistory(t).apply(us.Name, "spec: {replicas: 3}").live(func(d *appsv1.Deployment) { d.Spec.Replicas = nil }),
			desired: "spec: {replicas: 3}",
			want:    "value differs: .spec.replicas",
		},
		"managedFields stripped": {
			live:    newHistory(t).apply(us.Name, "spec: {replicas: 3}").live(wipe),
			desired: "spec: {replicas: 3}",
			want:    "ownership is not recorded; not owned yet: .spec.replicas",
		},
		"managedFields stripped, nothing desired": {
			live:    newHistory(t).apply(us.Name, "spec: {replicas: 3}").live(wipe),
			desired: "",
			want:    "ownership is not recorded",
		},
		"nothing desired, nothing owned": {
			live:    newHistory(t).apply("gitops", "spec: {replicas: 3}").live(),
			desired: "",
			want:    "up to date",
		},
		"another entry cannot be decoded": {
			live: newHistory(t).apply(us.Name, "spec: {replicas: 3}").live(func(d *appsv1.Deployment) {
				d.ManagedFields = append(d.ManagedFields, entry("x", applied, "", `{"garbage":{}}`))
			}),
			desired: "spec: {replicas: 3}",
			want:    "ownership is not recorded; not owned yet: .spec.replicas",
		},
		"another manager applied at another API version": {
			live: newHistory(t).apply(us.Name, "spec: {replicas: 3}").apply("gitops", "spec: {paused: true}").live(func(d *appsv1.Deployment) {
				for n := range d.ManagedFields {
					if d.ManagedFields[n].Manager == "gitops" {
						d.ManagedFields[n].APIVersion = "apps/v1beta2"
					}
				}
			}),
			desired: "spec: {replicas: 3}",
			want:    "up to date",
		},
		"the operator applied at another API version": {
			live: newHistory(t).apply(us.Name, "spec: {replicas: 3}").live(func(d *appsv1.Deployment) {
				d.ManagedFields[0].APIVersion = "apps/v1beta2"
			}),
			desired: "spec: {replicas: 3}",
			want:    "applied at version apps/v1beta2",
		},
		"the same port as a number and as a string": {
			live:    newHistory(t).apply(us.Name, container("livenessProbe: {httpGet: {port: 80}}")).live(),
			desired: container("livenessProbe: {httpGet: {port: '80'}}"),
			want:    "value differs: " + inApp + ".livenessProbe.httpGet.port",
		},
		"unchanged owner reference": {
			live:    newHistory(t).apply(us.Name, "  ownerReferences: [{apiVersion: v1, kind: A, name: web, uid: abc, controller: true}]").live(),
			desired: "  ownerReferences: [{apiVersion: v1, kind: A, name: web, uid: abc, controller: true}]",
			want:    "up to date",
		},
		"changed owner reference": {
			live:    newHistory(t).apply(us.Name, "  ownerReferences: [{apiVersion: v1, kind: A, name: web, uid: abc}]").live(),
			desired: "  ownerReferences: [{apiVersion: v1, kind: A, name: web, uid: def}]",
			want:    `value differs: .metadata.ownerReferences[uid="def"]; not owned yet: .metadata.ownerReferences[uid="def"]; no longer desired: .metadata.ownerReferences[uid="abc"]`,
		},
		"intent with the live UID as a precondition": {
			live:    newHistory(t).apply(us.Name, "  labels: {a: b}").live(),
			desired: "  uid: 11111111-2222-3333-4444-555555555555\n  labels: {a: b}",
			want:    "up to date",
		},
	} {
		t.Run(name, func(t *testing.T) {
			intent := newTestIntent(t, tc.desired)
			for _, form := range forms {
				diff, err := intent.Compare(inForm(t, form, tc.live))
				if err != nil {
					t.Fatal(err)
				}
				wantEqual(t, form, diff.String(), tc.want)
				wantEqual(t, form+": empty", diff.Empty(), tc.want == "up to date")
			}
		})
	}
}

func env(name, value string) map[string]any { return map[string]any{"name": name, "value": value} }

func setEnv(content map[string]any, entries ...any) {
	spec := content["spec"].(map[string]any)["template"].(map[string]any)["spec"].(map[string]any)
	spec["containers"].([]any)[0].(map[string]any)["env"] = entries
}

// A newer API server may return fields that this package's schema lacks. They must not affect the results.
func TestUnknownFieldsOfOtherManagersDoNotAffectResults(t *testing.T) {
	typed := newHistory(t).apply(us.Name, container("image: a")).apply("gitops", "spec: {replicas: 2}").live(func(d *appsv1.Deployment) {
		d.ManagedFields = append(d.ManagedFields, entry("newer", applied, "",
			`{"f:spec":{"f:later":{"f:on":{}},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{"f:later":{"k:{\"name\":\"x\"}":{".":{}}}}}}}}}`))
	})
	untyped := inForm(t, "unstructured", typed).(*unstructured.Unstructured)
	spec := untyped.Object["spec"].(map[string]any)
	spec["later"] = map[string]any{"on": true}
	podSpec := spec["template"].(map[string]any)["spec"].(map[string]any)
	podSpec["containers"].([]any)[0].(map[string]any)["later"] = []any{map[string]any{"name": "x"}}

	for name, live := range map[string]Object{"typed": typed, "unstructured": untyped} {
		diff, err := newTestIntent(t, container("image: a")).Compare(live)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		wantEqual(t, name, diff.String(), "up to date")
		conflicts, err := newTestIntent(t, "spec: {replicas: 3}").Conflicts(live)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		wantEqual(t, name, conflicts, []Conflict{by("gitops", applied, "", ".spec.replicas")})
	}
	if _, err := NewIntent(types, us, untyped); !errors.Is(err, ErrInvalid) {
		t.Errorf("an intent with unknown fields: %v", err)
	}
}

// Compare must accept a live list with a duplicate key, which the API server allows in some lists.
func TestCompareAcceptsLiveListWithDuplicateKeys(t *testing.T) {
	config := container("image: a")
	live := newHistory(t).apply(us.Name, config).live(func(d *appsv1.Deployment) {
		d.Spec.Template.Spec.Containers[0].Env = []corev1.EnvVar{{Name: "A", Value: "1"}, {Name: "A", Value: "2"}}
	})
	diff, err := newTestIntent(t, config).Compare(live)
	if err != nil {
		t.Fatal(err)
	}
	wantEqual(t, "difference", diff.String(), "up to date")
}

// BenchmarkCompare measures the comparison of an object that is up to date.
func BenchmarkCompare(b *testing.B) {
	config := "spec: {replicas: 3, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: app, image: a, args: [x], env: [{name: A, value: a}, {name: B, value: b}], ports: [{containerPort: 80}], resources: {limits: {cpu: '1'}}}]}}}"
	live := newHistory(b).apply(us.Name, config).update("kubelet", setReplicas(3)).live()
	intent := newTestIntent(b, config)
	b.ReportAllocs()
	for b.Loop() {
		if diff, err := intent.Compare(live); err != nil || !diff.Empty() {
			b.Fatal(diff, err)
		}
	}
}
