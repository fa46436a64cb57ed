package oracle

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// plainImage is the path of the main container's image, on which the test cases conflict.
const plainImage = mainContainer + ".image"

func parseObject(t *testing.T, text string) *unstructured.Unstructured {
	t.Helper()
	raw, err := yaml.YAMLToJSON([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	object := &unstructured.Unstructured{}
	if err := object.UnmarshalJSON(raw); err != nil {
		t.Fatal(err)
	}
	return object
}

func application(t *testing.T, spec string) *unstructured.Unstructured {
	return parseObject(t, "{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: web, uid: u}, spec: "+spec+"}")
}

// liveChild returns the desired Deployment of app, but with the given image, which imageOwners own. The operator owns
// all other fields.
func liveChild(t *testing.T, app *unstructured.Unstructured, image string, imageOwners ...string) *unstructured.Unstructured {
	t.Helper()
	content, err := childContent(deployment, settings{{key: "image", value: image}})
	if err != nil {
		t.Fatal(err)
	}
	metadata, spec := within(content, "metadata"), within(content, "spec")
	metadata["labels"] = childLabels(appName)
	metadata["ownerReferences"] = []any{controllerReference(app)}
	spec["selector"] = map[string]any{"matchLabels": selectorLabels(appName)}
	within(within(spec, "template"), "metadata")["labels"] = childLabels(appName)
	container := `"k:{\"name\":\"app\"}"`
	labels := `"f:labels":{"f:app":{},"f:owner":{},"f:app.kubernetes.io/name":{},"f:app.kubernetes.io/instance":{},"f:app.kubernetes.io/managed-by":{}}`
	fieldsOf := func(own bool, image string) string {
		if !own {
			return fmt.Sprintf(`{"f:spec":{"f:template":{"f:spec":{"f:containers":{%s:{%s}}}}}}`, container, image)
		}
		return fmt.Sprintf(`{"f:metadata":{%s,"f:ownerReferences":{"k:{\"uid\":\"u\"}":{}}},`+
			`"f:spec":{"f:selector":{},"f:template":{"f:metadata":{%s},"f:spec":{"f:containers":{%s:{".":{},"f:name":{}%s}}}}}}`,
			labels, labels, container, image)
	}
	var entries []any
	add := func(manager, operation, fields string) {
		var tree map[string]any
		if err := yaml.Unmarshal([]byte(fields), &tree); err != nil {
			t.Fatal(err)
		}
		entries = append(entries, map[string]any{"manager": manager, "operation": operation,
			"apiVersion": deploymentVersion, "fieldsType": "FieldsV1", "fieldsV1": tree})
	}
	ours := ""
	if slices.Contains(imageOwners, operatorName) {
		ours = `,"f:image":{}`
	}
	add(operatorName, "Apply", fieldsOf(true, ours))
	for _, other := range imageOwners {
		if other != operatorName {
			add(other, "Update", fieldsOf(false, `"f:image":{}`))
		}
	}
	metadata["managedFields"] = entries
	return &unstructured.Unstructured{Object: content}
}

func TestExpectedVerdictFollowsOwnersAndValuesOfFields(t *testing.T) {
	const notAdoptable, adopted = "an unowned child without consent", "an unowned child with consent"
	for _, c := range []struct {
		name   string
		spec   string
		image  string
		owners []string
		change func(live *unstructured.Unstructured)
		// The expected verdict.
		reason      string
		conflicting []string
		applied     bool
	}{
		{name: "a child that matches the spec", spec: "{image: a}", image: "a", owners: []string{operatorName}, reason: reasonSynced, applied: true},
		{name: "an equal value is shared", spec: "{image: a}", image: "a", owners: []string{operatorName, "x"}, reason: reasonSynced, applied: true},
		{name: "a different value without an owner is overwritten", spec: "{image: a}", image: "b", reason: reasonSynced, applied: true},
		{name: "a conflict with one manager", spec: "{image: a}", image: "b", owners: []string{"x"}, reason: reasonFieldConflict, conflicting: []string{"x"}},
		{name: "a conflict with two managers", spec: "{image: a}", image: "b", owners: []string{"y", "x"}, reason: reasonFieldConflict, conflicting: []string{"x", "y"}},
		{name: "a conflict under Yield", spec: "{image: a, conflictPolicy: Yield}", image: "b", owners: []string{"x"}, reason: reasonFieldsYielded, conflicting: []string{"x"}, applied: true},
		{name: "a conflict with before-first-apply only", spec: "{image: a}", image: "b", owners: []string{unknownName}, reason: reasonOwnershipLost, conflicting: []string{unknownName}},
		{name: "a conflict with before-first-apply and another manager", spec: "{image: a}", image: "b", owners: []string{unknownName, "x"}, reason: reasonFieldConflict, conflicting: []string{unknownName, "x"}},
		{name: "paused, with a conflict", spec: "{image: a, paused: true}", image: "b", owners: []string{"x"}, reason: reasonPaused, conflicting: []string{"x"}},
		{name: "paused, with a pending change", spec: "{image: a, paused: true}", image: "b", reason: reasonPaused},
		{name: "paused, with a child that matches the spec", spec: "{image: a, paused: true}", image: "a", owners: []string{operatorName}, reason: reasonSynced, applied: true},
		{name: "paused, with a pending change from a partial object", spec: "{image: a, paused: true, deployment: {spec: {minReadySeconds: 1}}}", image: "a", owners: []string{operatorName}, reason: reasonPaused},
		{name: "a spec that contradicts itself", spec: "{image: a, deployment: {metadata: {labels: {owner: x}}}}", image: "b", owners: []string{"x"}, reason: reasonInvalid},
		{name: notAdoptable, spec: "{image: a}", image: "a", owners: []string{operatorName}, reason: reasonResourceExists,
			change: func(live *unstructured.Unstructured) { live.SetOwnerReferences(nil) }},
		{name: adopted, spec: "{image: a}", image: "a", owners: []string{operatorName}, reason: reasonSynced, applied: true,
			change: func(live *unstructured.Unstructured) {
				live.SetOwnerReferences(nil)
				live.SetAnnotations(map[string]string{adoptAnnotation: appName})
			}},
		{name: "an unowned child with consent but another selector", spec: "{image: a}", image: "a", owners: []string{operatorName}, reason: reasonResourceExists,
			change: func(live *unstructured.Unstructured) {
				live.SetOwnerReferences(nil)
				live.SetAnnotations(map[string]string{adoptAnnotation: appName})
				_ = unstructured.SetNestedField(live.Object, "other", "spec", "selector", "matchLabels", "app")
			}},
		{name: "a child without managedFields", spec: "{image: a}", image: "b", reason: reasonOwnershipLost, conflicting: []string{unknownName},
			change: func(live *unstructured.Unstructured) { live.SetManagedFields(nil) }},
		{name: "an unowned valueFrom where the spec has a value", spec: "{image: a, env: [{name: A, value: x}]}", image: "a", owners: []string{operatorName}, reason: reasonSynced, applied: true,
			change: func(live *unstructured.Unstructured) {
				containers, _, _ := unstructured.NestedSlice(live.Object, "spec", "template", "spec", "containers")
				containers[0].(map[string]any)["env"] = []any{map[string]any{"name": "A",
					"valueFrom": map[string]any{"fieldRef": map[string]any{"fieldPath": "p"}}}}
				_ = unstructured.SetNestedSlice(live.Object, containers, "spec", "template", "spec", "containers")
			}},
		{name: "an empty value that another manager also applied", spec: "{image: a, env: [{name: A, value: ''}]}", image: "a", owners: []string{operatorName}, reason: reasonSynced, applied: true,
			change: func(live *unstructured.Unstructured) {
				const value = `{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{"f:env":{"k:{\"name\":\"A\"}":{"f:value":{}}}}}}}}}`
				live.SetManagedFields(append(live.GetManagedFields(), metav1.ManagedFieldsEntry{
					Manager: "x", Operation: metav1.ManagedFieldsOperationApply, APIVersion: deploymentVersion, FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(value),
				}))
			}},
	} {
		t.Run(c.name, func(t *testing.T) {
			app := application(t, c.spec)
			live := liveChild(t, app, c.image, c.owners...)
			if c.change != nil {
				c.change(live)
			}
			got := expectedVerdict(app, deployment, live)
			var conflicting []string
			for _, one := range got.conflicts {
				if one.field != plainImage {
					t.Errorf("unexpected conflict: %s", one)
				}
				conflicting = append(conflicting, one.owner.name)
			}
			if got.reason != c.reason || !slices.Equal(conflicting, c.conflicting) || (got.applied != nil) != c.applied {
				t.Errorf("got %s, conflicts with %v, applied: %t; want %s, %v, %t", got.reason,
					conflicting, got.applied != nil, c.reason, c.conflicting, c.applied)
			}
		})
	}
}

// TestIncompatibleFieldsCauseConflictsAndAreYielded checks the conflicts that incompatible fields cause, and the fields
// that the operator still applies under Yield.
func TestIncompatibleFieldsCauseConflictsAndAreYielded(t *testing.T) {
	const (
		variable = mainContainer + `.env[name="A"]`
		probe    = mainContainer + ".livenessProbe"
		port     = `.spec.ports[port=80,protocol="TCP"]`
		other    = `.spec.ports[port=81,protocol="TCP"]`
	)
	for _, c := range []struct {
		name    string
		kind    string
		applied fields
		live    fields
		// The paths that the manager "x" and the operator own.
		theirs, ours []string
		conflicting  []string
		left         []string
	}{
		{
			name: "a value against another manager's valueFrom", kind: deployment, applied: fields{variable: isItem, variable + ".value": "a"},
			live: fields{variable: isItem, variable + ".valueFrom.fieldRef": "p"}, theirs: []string{variable + ".valueFrom.fieldRef"}, ours: []string{variable},
			conflicting: []string{variable + ".valueFrom.fieldRef"}, left: []string{variable},
		},
		{
			name: "a new probe handler against one that the operator partly owns", kind: deployment, applied: fields{probe + ".tcpSocket.port": 1},
			live:   fields{probe + ".httpGet.port": 1, probe + ".httpGet.path": "/"},
			theirs: []string{probe + ".httpGet.path"}, ours: []string{probe + ".httpGet.port"},
			conflicting: []string{probe + ".httpGet.path"}, left: []string{probe + ".httpGet.port"},
		},
		{
			name: "a removed probe in which another manager owns a field", kind: deployment, applied: fields{},
			live:   fields{probe + ".exec.command": "a", probe + ".periodSeconds": 3},
			theirs: []string{probe + ".periodSeconds"}, ours: []string{probe + ".exec.command"},
			conflicting: []string{probe + ".periodSeconds"}, left: []string{probe + ".exec.command"},
		},
		{
			name: "the type Recreate against another manager's rollingUpdate", kind: deployment, applied: fields{strategyType: "Recreate"},
			live: fields{strategyType: "RollingUpdate", rollingUpdate + ".maxSurge": 1}, theirs: []string{rollingUpdate + ".maxSurge"},
			conflicting: []string{rollingUpdate + ".maxSurge"},
		},
		{
			name: "rollingUpdate against another manager's type Recreate", kind: deployment, applied: fields{rollingUpdate + ".maxSurge": 1},
			live: fields{strategyType: "Recreate"}, theirs: []string{strategyType}, conflicting: []string{strategyType},
		},
		{
			name: "a volume source against another manager's", kind: deployment, applied: fields{volumeList + "v]": isItem, volumeList + "v].emptyDir": map[string]any{}},
			live:        fields{volumeList + "v]": isItem, volumeList + "v].configMap.name": "c"},
			theirs:      []string{volumeList + "v]", volumeList + "v].configMap.name"},
			conflicting: []string{volumeList + "v].configMap.name"}, left: []string{volumeList + "v]"},
		},
		{
			name: "a port against another port with the same name", kind: service, applied: fields{port: isItem, port + ".name": "app", port + ".port": 80},
			live: fields{other: isItem, other + ".name": "app", other + ".port": 81}, theirs: []string{other, other + ".name", other + ".port"},
			conflicting: []string{other + ".name"},
		},
		{
			name: "a port against an unnamed port", kind: service, applied: fields{port: isItem, port + ".name": "app", port + ".port": 80},
			live: fields{other: isItem, other + ".port": 81}, theirs: []string{other, other + ".port"},
			conflicting: []string{other},
		},
		{
			name: "a port beside a port with another name", kind: service, applied: fields{port: isItem, port + ".name": "app"},
			live: fields{other: isItem, other + ".name": "b"}, theirs: []string{other, other + ".name"}, left: []string{port, port + ".name"},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			owners := ownership{}
			for by, paths := range map[owner][]string{{name: "x", operation: "Update"}: c.theirs, {name: operatorName, operation: "Apply"}: c.ours} {
				owners[by] = map[string]bool{}
				for _, path := range paths {
					owners[by][path] = true
				}
			}
			conflicts, left, _ := excluded(c.kind, c.applied, c.live, owners)
			var conflicting []string
			for _, one := range conflicts {
				conflicting = append(conflicting, one.field)
			}
			if diff := cmp.Diff(c.conflicting, conflicting); diff != "" {
				t.Errorf("conflicts (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(c.left, left.paths()); diff != "" {
				t.Errorf("left (-want +got):\n%s", diff)
			}
		})
	}
}

func TestVerdictRequiresToolLabelsOnlyOnPodsThatHaveThem(t *testing.T) {
	label := podLabels + toolLabels[0]
	app := application(t, "{image: a}")
	live := liveChild(t, app, "a")
	if applied := expectedVerdict(app, deployment, live).applied; !applied.has(label) {
		t.Errorf("the tool labels must be applied to pods that have them, got %v", applied.paths())
	}
	within(within(within(live.Object, "spec"), "template"), "metadata")["labels"] = selectorLabels(appName)
	live.SetManagedFields(nil)
	if applied := expectedVerdict(app, deployment, live).applied; applied == nil || applied.has(label) {
		t.Errorf("the tool labels must not be added to pods without them, got %v", applied.paths())
	}
}

func TestInvalidChildIsExpectedNotToExist(t *testing.T) {
	app := application(t, "{image: a, deployment: {spec: {strategy: {type: Recreate, rollingUpdate: {maxSurge: 1}}}}}")
	if got := expectedVerdict(app, deployment, nil); got.exists == nil || *got.exists || got.reason != reasonInvalid {
		t.Error("an invalid child must have the reason Invalid, and must not exist")
	}
}

func TestServiceIsExpectedOnlyIfSpecSetsExpose(t *testing.T) {
	app := application(t, "{image: a, port: 80, expose: ClusterIP}")
	if got := expectedVerdict(app, service, nil); got.exists == nil || !*got.exists {
		t.Error("the Service must exist if the spec sets expose")
	}
	app = application(t, "{image: a, port: 80}")
	if got := expectedVerdict(app, service, nil); got.exists == nil || *got.exists || got.reason != reasonSynced {
		t.Error("no Service must exist if the spec does not set expose")
	}
	theirs := parseObject(t, "{apiVersion: v1, kind: Service, metadata: {name: web}}")
	if got := expectedVerdict(app, service, theirs); got.exists == nil || !*got.exists || got.reason != reasonSynced {
		t.Error("an unrelated Service must stay if the spec does not set expose")
	}
}

func TestValidityCheckRejectsInvalidChildren(t *testing.T) {
	probe := mainContainer + ".livenessProbe"
	for name, c := range map[string]struct {
		kind  string
		child fields
		want  bool
	}{
		"a probe with one handler":  {deployment, fields{probe + ".tcpSocket.port": int64(1), probe + ".periodSeconds": int64(5)}, true},
		"a probe without a handler": {deployment, fields{probe + ".periodSeconds": int64(5)}, false},
		"a probe with two handlers": {deployment, fields{probe + ".tcpSocket.port": int64(1), probe + ".exec.command": []any{"x"}}, false},
		"a handler without a port":  {deployment, fields{probe + ".httpGet.path": "/"}, false},
		"two ports with the same name": {deployment, fields{
			mainContainer + ".ports[containerPort=1]": isItem, mainContainer + ".ports[containerPort=1].name": "a",
			mainContainer + ".ports[containerPort=2]": isItem, mainContainer + ".ports[containerPort=2].name": "a",
		}, false},
		"rollingUpdate with the type Recreate":      {deployment, fields{strategyType: "Recreate", rollingUpdate + ".maxSurge": int64(1)}, false},
		"rollingUpdate with the type RollingUpdate": {deployment, fields{strategyType: "RollingUpdate", rollingUpdate + ".maxSurge": int64(1)}, true},
		"a volume with two sources": {deployment, fields{
			volumeList + "v]": isItem, volumeList + "v].emptyDir": map[string]any{}, volumeList + "v].configMap.name": "c",
		}, false},
		"a mount of a missing volume": {deployment, fields{mainContainer + ".volumeMounts[m]": isItem, mainContainer + ".volumeMounts[m].name": "v"}, false},
		"a mount of an existing volume": {deployment, fields{
			mainContainer + ".volumeMounts[m]": isItem, mainContainer + ".volumeMounts[m].name": "v",
			volumeList + "v]": isItem, volumeList + "v].name": "v",
		}, true},
		"a container without an image": {deployment, fields{mainContainer: isItem}, false},
		"an unnamed port among several": {service, fields{
			".spec.ports[port=1]": isItem, ".spec.ports[port=1].name": "a", ".spec.ports[port=2]": isItem,
		}, false},
		"a targetPort name without a letter": {service, fields{".spec.ports[port=1]": isItem, ".spec.ports[port=1].targetPort": "70"}, false},
		"a single unnamed port":              {service, fields{".spec.ports[port=1]": isItem}, true},
	} {
		if got := valid(c.kind, c.child); got != c.want {
			t.Errorf("%s: valid is %t", name, got)
		}
	}
}

func TestTransitionRulesReportForbiddenChangesOfFields(t *testing.T) {
	const item = mainContainer + `.env[name="A"]`
	other, us := owner{name: "x", operation: "Update"}, owner{name: operatorName, operation: "Apply"}
	r := &run{world: &world{history: newHistory(nil)}}
	r.world.history.versions[objectKey{kind: appKind}] = []version{{number: 1, object: application(t, "{image: a}")}}
	for name, c := range map[string]struct {
		path    string
		was, is fields
		before  ownership
		after   ownership
		want    string
	}{
		"changing another manager's field":    {".spec.x", fields{".spec.x": "1"}, fields{".spec.x": "2"}, ownership{other: {".spec.x": true}}, nil, keepsOthersFields},
		"removing another manager's field":    {".spec.x", fields{".spec.x": "1"}, fields{}, ownership{other: {".spec.x": true}}, nil, keepsOthersFields},
		"the API server adds a default":       {".spec.x", fields{}, fields{".spec.x": "1"}, nil, nil, ""},
		"an unowned field disappears":         {".spec.x", fields{".spec.x": "1"}, fields{}, nil, nil, ""},
		"adding a tool label to pods":         {podLabels + toolLabels[0], fields{}, fields{podLabels + toolLabels[0]: appName}, nil, ownership{us: {podLabels + toolLabels[0]: true}}, ownsDesiredFields},
		"setting a field that no spec has":    {".spec.x", fields{}, fields{".spec.x": "1"}, nil, ownership{us: {".spec.x": true}}, ownsDesiredFields},
		"resetting the replica count":         {".spec.replicas", fields{".spec.replicas": int64(3)}, fields{".spec.replicas": int64(1)}, ownership{us: {".spec.replicas": true}}, nil, ownsDesiredFields},
		"removing a field with its list item": {item + ".value", fields{item: isItem, item + ".value": "1"}, fields{}, ownership{us: {item: true}, other: {item + ".value": true}}, nil, ""},
		"removing a field of a shared item": {item + ".value", fields{item: isItem, item + ".value": "1"}, fields{item: isItem}, ownership{us: {item: true}, other: {item: true, item + ".value": true}},
			nil, keepsOthersFields},
	} {
		got := ""
		if found := r.judgeField(deployment, c.path, c.was, c.is, c.before, c.after); found != nil {
			got = found.invariant
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s: -want +got:\n%s", name, diff)
		}
	}
}

// TestPredictedApplyRemovesDefaultsWithLastOwnedFieldOfStruct checks that a struct's defaults are removed with the
// operator's last field in it, unless another manager owns a part of the struct.
func TestPredictedApplyRemovesDefaultsWithLastOwnedFieldOfStruct(t *testing.T) {
	const probe = mainContainer + ".livenessProbe"
	live := fields{
		probe + ".httpGet.path": "/", probe + ".httpGet.port": int64(1), probe + ".httpGet.scheme": "HTTP",
		probe + ".failureThreshold": int64(6), probe + ".periodSeconds": int64(10), ".spec.paused": true,
	}
	owners := ownership{
		{name: operatorName, operation: "Apply"}: {probe + ".httpGet.path": true, probe + ".httpGet.port": true},
		{name: "x", operation: "Update"}:         {probe + ".failureThreshold": true, ".spec.paused": true},
	}
	for name, c := range map[string]struct {
		applied fields
		want    []string
	}{
		"the probe leaves the spec": {fields{}, []string{".spec.paused", probe + ".failureThreshold", probe + ".periodSeconds"}},
		"the handler's port stays":  {fields{probe + ".httpGet.port": int64(1)}, []string{".spec.paused", probe + ".failureThreshold", probe + ".httpGet.port", probe + ".httpGet.scheme", probe + ".periodSeconds"}},
		"the handler is replaced":   {fields{probe + ".tcpSocket.port": int64(2)}, []string{".spec.paused", probe + ".failureThreshold", probe + ".periodSeconds", probe + ".tcpSocket.port"}},
	} {
		if got := predictApply(c.applied, live, owners).paths(); !slices.Equal(got, c.want) {
			t.Errorf("%s: the remaining fields are %v, want %v", name, got, c.want)
		}
	}
}

// TestClaimOnRemovedMapStillConflicts checks that a claim on a map still conflicts after the map has disappeared with its
// last entry.
func TestClaimOnRemovedMapStillConflicts(t *testing.T) {
	const limits = mainContainer + ".resources.limits"
	owners := ownership{{name: "x", operation: "Update"}: {limits: true}}
	desired := fields{limits + ".cpu": "500m"}
	got := conflictingFields(deployment, desired, fields{mainContainer + ".resources": map[string]any{}}, owners)
	if len(got) != 1 || got[0].field != limits || got[0].owner.name != "x" {
		t.Errorf("got the conflicts %v, want one on the map", got)
	}
	if got := conflictingFields(deployment, desired, fields{limits + ".memory": "1Gi"}, owners); len(got) > 0 {
		t.Errorf("got conflicts although the map exists: %v", got)
	}
}
