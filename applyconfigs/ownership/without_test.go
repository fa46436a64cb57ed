package ownership

import (
	"errors"
	"testing"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/test/support/fixture"
)

func TestFieldsAreRemovedFromIntent(t *testing.T) {
	for name, tc := range map[string]struct {
		config string
		remove []string
		want   string
	}{
		"no fields to remove": {config: "spec: {replicas: 3}", want: "spec: {replicas: 3}"},
		"removes a leaf": {
			config: "spec: {replicas: 3, paused: true}",
			remove: []string{".spec.replicas"},
			want:   "spec: {paused: true}",
		},
		"removes the last leaf with its parent": {config: "spec: {replicas: 3}", remove: []string{".spec.replicas"}},
		"removes a map entry": {
			config: container("image: a, resources: {limits: {cpu: '1', memory: 1Gi}}"),
			remove: []string{inApp + ".resources.limits.cpu"},
			want:   container("image: a, resources: {limits: {memory: 1Gi}}"),
		},
		"removes nested maps with their last entry": {
			config: container("image: a, resources: {limits: {cpu: '1'}}"),
			remove: []string{inApp + ".resources.limits.cpu"},
			want:   container("image: a"),
		},
		"keeps an item that has only its key left": {
			config: container("image: a"),
			remove: []string{inApp + ".image"},
			want:   podSpec("containers: [{name: app}]"),
		},
		"keeps ports that have only their keys left": {
			config: container("ports: [{containerPort: 53, protocol: UDP, name: dns}, {containerPort: 80, name: http}]"),
			remove: []string{inApp + `.ports[containerPort=53,protocol="UDP"].name`, inApp + `.ports[containerPort=80,protocol="TCP"].name`},
			want:   container("ports: [{containerPort: 53, protocol: UDP}, {containerPort: 80}]"),
		},
		"never removes a key field alone": {
			config: container("image: a, env: [{name: A, value: x}]"),
			remove: []string{inApp + ".name", inApp + `.env[name="A"].name`},
			want:   container("image: a, env: [{name: A, value: x}]"),
		},
		"removes a list item": {
			config: container("env: [{name: A, value: x}, {name: B, value: x}]"),
			remove: []string{inApp + `.env[name="A"]`},
			want:   container("env: [{name: B, value: x}]"),
		},
		"removes a list item together with its key field": {
			config: container("env: [{name: A, value: x}, {name: B, value: x}]"),
			remove: []string{inApp + `.env[name="A"]`, inApp + `.env[name="A"].name`, inApp + `.env[name="A"].value`},
			want:   container("env: [{name: B, value: x}]"),
		},
		"removes a list with its last item": {
			config: container("image: a, env: [{name: A, value: x}]"),
			remove: []string{inApp + `.env[name="A"]`},
			want:   container("image: a"),
		},
		"removes a leaf from only one of two items": {
			config: container("env: [{name: A, valueFrom: {fieldRef: {fieldPath: a}}}, {name: B, valueFrom: {fieldRef: {fieldPath: a}}}]"),
			remove: []string{inApp + `.env[name="A"].valueFrom.fieldRef`},
			want:   container("env: [{name: A}, {name: B, valueFrom: {fieldRef: {fieldPath: a}}}]"),
		},
		"removes an atomic list": {
			config: container("image: a, args: [a, b]"),
			remove: []string{inApp + ".args"},
			want:   container("image: a"),
		},
		"removes an atomic map": {
			config: "spec: {replicas: 3, selector: {matchLabels: {a: b, c: d}}}",
			remove: []string{".spec.selector"},
			want:   "spec: {replicas: 3}",
		},
		"ignores a path inside an atomic map": {
			config: "spec: {replicas: 3, selector: {matchLabels: {a: b, c: d}}}",
			remove: []string{".spec.selector.matchLabels"},
			want:   "spec: {replicas: 3, selector: {matchLabels: {a: b, c: d}}}",
		},
		"removes a granular map with all its fields": {
			config: container("image: a, resources: {limits: {cpu: '1'}, requests: {cpu: '1'}}"),
			remove: []string{inApp + ".resources"},
			want:   container("image: a"),
		},
		"removes a whole keyed list": {
			config: "spec: {replicas: 3, template: {spec: {containers: [{name: app, image: a}]}}}",
			remove: []string{".spec.template.spec.containers"},
			want:   "spec: {replicas: 3}",
		},
		"removes an item of a set": {
			config: "  finalizers: [a/b, c/d]",
			remove: []string{`.metadata.finalizers[="a/b"]`},
			want:   "  finalizers: [c/d]",
		},
		"removes the annotations with their last entry": {
			config: "  annotations: {example.com/a.b/c: x}\nspec: {replicas: 3}",
			remove: []string{".metadata.annotations.example.com/a.b/c"},
			want:   "spec: {replicas: 3}",
		},
		"ignores fields that the intent lacks": {
			config: "spec: {replicas: 3}",
			remove: []string{".spec.paused", inApp + ".image", ".metadata.labels.a"},
			want:   "spec: {replicas: 3}",
		},
		"never removes the object's identity": {
			config: "spec: {replicas: 3}",
			remove: []string{".apiVersion", ".kind", ".metadata", ".metadata.name"},
			want:   "spec: {replicas: 3}",
		},
		"keeps a map that was empty from the start": {
			config: podSpec("volumes: [{name: a, emptyDir: {}}, {name: b, emptyDir: {medium: Memory}}]"),
			remove: []string{`.spec.template.spec.volumes[name="a"].emptyDir.medium`, `.spec.template.spec.volumes[name="b"].emptyDir.medium`},
			want:   podSpec("volumes: [{name: a, emptyDir: {}}, {name: b}]"),
		},
		"keeps an explicit null": {
			config: podSpec("volumes: [{name: a, emptyDir: null}, {name: b, emptyDir: {medium: Memory}}]"),
			remove: []string{`.spec.template.spec.volumes[name="b"].emptyDir.medium`},
			want:   podSpec("volumes: [{name: a, emptyDir: null}, {name: b}]"),
		},
	} {
		t.Run(name, func(t *testing.T) {
			intent := newTestIntent(t, tc.config)
			var conflicts []Conflict
			for _, path := range tc.remove {
				conflicts = append(conflicts, Conflict{Path: fixture.Path(path)})
			}
			rest, err := intent.Without(conflicts)
			if err != nil {
				t.Fatal(err)
			}
			want := newTestIntent(t, tc.want)
			wantEqual(t, "object", rest.Object(), want.Object())
			wantEqual(t, "fields", paths(rest.Fields()), paths(want.Fields()))
			wantEqual(t, "original", intent.Object(), newTestIntent(t, tc.config).Object())
		})
	}
}

func TestRemovingOnlyFieldOfKeylessListItemIsInvalid(t *testing.T) {
	intent := newTestIntent(t, container("env: [{value: x}]"))
	if rest, err := intent.Without([]Conflict{{Path: fixture.Path(inApp + `.env[name=""].value`)}}); !errors.Is(err, ErrInvalid) {
		t.Errorf("intent %v, error %v", rest, err)
	}
}

// Without must remove exactly the conflicting fields, after which the intent has no conflicts.
func TestIntentHasNoConflictsAfterConflictingFieldsAreRemoved(t *testing.T) {
	live := newHistory(t).
		apply("gitops", container("image: a, args: [a], env: [{name: A, value: x}], resources: {limits: {cpu: '1'}}")).
		update("kubectl", setReplicas(5)).live(through("scale", "kubectl"))
	desired := newTestIntent(t, "spec: {replicas: 3, template: {spec: {containers: [{name: app, image: b, args: [b], env: [{name: A, value: z}, {name: B, value: z}], resources: {limits: {cpu: '2', memory: 1Gi}}}]}}}")
	conflicts, err := desired.Conflicts(live)
	if err != nil {
		t.Fatal(err)
	}
	conflicting := []string{".spec.replicas", inApp + ".args", inApp + `.env[name="A"].value`, inApp + ".image", inApp + ".resources.limits.cpu"}
	wantEqual(t, "number of conflicts", len(conflicts), len(conflicting))
	rest, err := desired.Without(conflicts)
	if err != nil {
		t.Fatal(err)
	}
	left, err := rest.Conflicts(live)
	if err != nil {
		t.Fatal(err)
	}
	wantEqual(t, "conflicts left", left, nil)
	wantEqual(t, "removed fields", paths(desired.Fields().Difference(rest.Fields())), conflicting)
}

func TestWithLiveCopiesLiveValuesIntoIntent(t *testing.T) {
	live := newHistory(t).apply("gitops", "spec: {replicas: 7, strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1}}, template: {spec: {containers: [{name: app, image: a, env: [{name: A, value: x}, {name: B, value: x}]}]}}}").live()
	for name, tc := range map[string]struct {
		config string
		add    []string
		want   string
	}{
		"adds a leaf":                                    {add: []string{".spec.replicas"}, want: "spec: {replicas: 7}"},
		"keeps the intent's other fields":                {config: "spec: {paused: true}", add: []string{".spec.replicas"}, want: "spec: {paused: true, replicas: 7}"},
		"replaces the desired value with the live value": {config: "spec: {replicas: 3}", add: []string{".spec.replicas"}, want: "spec: {replicas: 7}"},
		"adds a whole map": {
			config: "spec: {strategy: {type: Recreate}}",
			add:    []string{".spec.strategy.rollingUpdate"},
			want:   "spec: {strategy: {type: Recreate, rollingUpdate: {maxSurge: 1}}}",
		},
		"adds a field of a list item with its key": {
			config: container("image: b, env: [{name: B, value: z}]"),
			add:    []string{inApp + `.env[name="A"].value`},
			want:   container("image: b, env: [{name: B, value: z}, {name: A, value: x}]"),
		},
		"skips a field that the live object lacks": {config: "spec: {paused: true}", add: []string{".spec.minReadySeconds"}, want: "spec: {paused: true}"},
		"no fields to add":                         {config: "spec: {paused: true}", want: "spec: {paused: true}"},
		"never adds the object's identity":         {config: "spec: {paused: true}", add: []string{".metadata.uid"}, want: "spec: {paused: true}"},
	} {
		t.Run(name, func(t *testing.T) {
			shared, err := newTestIntent(t, tc.config).WithLive(live, set(t, tc.add...))
			if err != nil {
				t.Fatal(err)
			}
			want := newTestIntent(t, tc.want)
			wantEqual(t, "object", shared.Object(), want.Object())
			wantEqual(t, "fields", paths(shared.Fields()), paths(want.Fields()))
		})
	}
	if _, err := newTestIntent(t, "").WithLive(nil, fieldpath.NewSet()); err == nil || errors.Is(err, ErrInvalid) {
		t.Errorf("no live object: error is %v", err)
	}
}

// TestEmptyStringOwnedByAnotherManagerIsRemovedFromIntent checks that an empty string that another manager owns is
// removed from the intent, unless the live field has a value.
func TestEmptyStringOwnedByAnotherManagerIsRemovedFromIntent(t *testing.T) {
	empty, bare := container("image: a, env: [{name: A, value: ''}]"), container("image: a, env: [{name: A}]")
	for name, tc := range map[string]struct {
		live   *history
		config string
		want   string
	}{
		"keeps an empty value without an owner":                {newHistory(t).apply("other", bare), empty, empty},
		"keeps an empty value that the manager itself owns":    {newHistory(t).apply(us.Name, empty), empty, empty},
		"omits an empty value that another manager owns":       {newHistory(t).apply("other", empty), empty, bare},
		"keeps an empty value that another manager has filled": {newHistory(t).apply("other", container("env: [{name: A, value: x}]")), empty, empty},
		"keeps a non-empty desired value":                      {newHistory(t).apply("other", empty), container("env: [{name: A, value: x}]"), container("env: [{name: A, value: x}]")},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := newTestIntent(t, tc.config).WithoutOmitted(tc.live.live())
			if err != nil {
				t.Fatal(err)
			}
			if want := newTestIntent(t, tc.want); !got.Fields().Equals(want.Fields()) {
				t.Errorf("got the fields\n%v\nwant\n%v", got.Fields(), want.Fields())
			}
		})
	}
}

func TestContainsEmptyFindsEmptyValuesAtAnyDepth(t *testing.T) {
	for content, want := range map[string]bool{`a: [{b: c}]`: false, `a: [{b: ""}]`: true, `a: [{}]`: true, `a: []`: true} {
		wantEqual(t, content, containsEmpty(fromYAML(t, content).Object), want)
	}
}
