package childplan_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/strategicpatch"
	"k8s.io/client-go/applyconfigurations"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/controllers/childplan"
	"mycompany.io/application-operator/test/support/fieldserver"
	"mycompany.io/application-operator/test/support/fixture"
)

// hotfixCase is the history of a Deployment: the spec before, a manager's patch, the spec copied (if set), and the spec after.
type hotfixCase struct {
	before, patch, copied, after string
	// manager is kubectl-patch by default. The name "flagged" is in --one-time-field-managers.
	manager, subresource         string
	isAdoption, hasRetiredScaler bool
	// owners has the field of the spec that each manager of the Application owns. Those of kubectl, Helm and Flux are applied.
	owners map[string]string
	// kept has the last element of each path that the manager still owns, sorted.
	kept string
}

func inPod(fields string) string       { return "template: {spec: {" + fields + "}}" }
func inContainer(fields string) string { return inPod("containers: [{name: app, " + fields + "}]") }

func TestPlanEndsOnlyTheClaimsThatTheContractAllows(t *testing.T) {
	const (
		absorb   = "hotfixPolicy: Absorb, "
		share    = "hotfixPolicy: Share, "
		deadline = "progressDeadlineSeconds: 600"
		rolling  = "strategy: {rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}}"
		probe    = "livenessProbe: {tcpSocket: {port: 80}}"
	)
	args := inContainer("args: [fix]")
	byFile := map[string]string{"kubectl": "args"}
	for name, c := range map[string]hotfixCase{
		"a value from a file is absorbed":                {patch: args, after: "args: [fix]", owners: byFile},
		"a value that Helm may roll back stays":          {patch: args, after: "args: [fix]", owners: map[string]string{"helm": "args"}, kept: ".args"},
		"a value from an edit stays":                     {patch: args, after: "args: [fix]", owners: map[string]string{"kubectl": "image", "kubectl-edit": "args"}, kept: ".args"},
		"an edit that a file has is absorbed":            {patch: args, after: "args: [fix]", owners: map[string]string{"kubectl": "args", "kubectl-edit": "args"}},
		"an unrelated edit does not count":               {patch: args, after: "args: [fix]", owners: map[string]string{"kubectl": "args", "kubectl-edit": "paused"}},
		"a value from an unknown tool stays":             {patch: args, after: "args: [fix]", owners: map[string]string{"tuner": "args"}, kept: ".args"},
		"a blocked release stays blocked":                {patch: args, copied: "args: [fix]", after: "args: [next]", owners: byFile, kept: ".args"},
		"a value from Git is absorbed":                   {patch: args, after: "args: [fix]", owners: map[string]string{"kustomize-controller": "args"}},
		"a value that Flux may yet undo stays":           {patch: args, copied: "args: [fix]", after: "args: [fix]", owners: map[string]string{"kustomize-controller": "args"}, kept: ".args"},
		"a scale to one outlasts a file without a count": {before: "replicas: 2", patch: "replicas: 1", subresource: "scale", owners: byFile, kept: ".replicas"},

		"an equal value is absorbed":                {patch: args, after: absorb + "args: [fix]"},
		"an equal value of a console is absorbed":   {patch: args, after: absorb + "args: [fix]", manager: "Mozilla"},
		"an equal value is absorbed under the flag": {patch: args, after: "args: [fix]", manager: "flagged"},
		"an equal value stays under Share":          {patch: args, after: share + "args: [fix]", owners: byFile, kept: ".args"},
		"an equal value stays with a controller":    {patch: args, after: absorb + "args: [fix]", manager: "tuner", kept: ".args"},
		"an equal value stays during a pause":       {patch: args, after: absorb + "args: [fix], paused: true", kept: ".args"},
		"an equal value stays during an adoption":   {patch: args, after: absorb + "args: [fix]", isAdoption: true, kept: ".args"},
		"another value stays":                       {patch: args, after: absorb + "args: [next]", kept: ".args"},

		"a shared value is absorbed":       {patch: args, copied: "args: [fix]", after: absorb + "args: [next]"},
		"a shared value stays under Share": {patch: args, copied: "args: [fix]", after: "args: [next]", kept: ".args"},
		"a shared value stays with a console": {
			patch: args, copied: "args: [fix]", after: absorb + "args: [next]", manager: "Mozilla", kept: ".args",
		},

		"an omitted default is absorbed":                   {patch: deadline, after: absorb},
		"an omitted default is absorbed under the flag":    {patch: deadline, manager: "flagged"},
		"a struct of defaults is absorbed whole":           {patch: rolling, after: absorb},
		"an omitted default is absorbed beside a conflict": {patch: deadline + ", " + args, after: absorb + "args: [next]", kept: ".args"},
		"an omitted default stays under Share":             {patch: deadline, kept: ".progressDeadlineSeconds"},
		"an omitted default stays with a controller":       {patch: deadline, after: absorb, manager: "tuner", kept: ".progressDeadlineSeconds"},
		"an omitted value that is no default stays":        {patch: "revisionHistoryLimit: 2", after: absorb, kept: ".revisionHistoryLimit"},
		"a default stays if the spec sets its field": {
			patch: deadline, after: absorb + "progressDeadlineSeconds: 60", kept: ".progressDeadlineSeconds",
		},
		"a default stays if it excludes a field of the spec": {
			patch: rolling, after: absorb + "strategy: {type: Recreate}", kept: ".maxSurge .maxUnavailable .rollingUpdate .strategy",
		},
		"a default stays while a field leaves the spec": {before: probe, patch: deadline, after: absorb, kept: ".progressDeadlineSeconds"},
		"a count of one is not taken along with an equal value": {
			before: probe, patch: "replicas: 1, " + args, after: absorb + "args: [fix]", kept: ".replicas",
		},
		"an added empty struct stays": {
			patch: inPod("volumes: [{name: v, emptyDir: {}}]"), after: absorb, kept: `.emptyDir .name .volumes [name="v"]`,
		},
		"an added list item stays although it has only defaults": {
			patch: inPod("volumes: [{name: v, downwardAPI: {defaultMode: 420}}]"), after: absorb, kept: `.name .volumes [name="v"]`,
		},

		"the retired autoscaler loses the count": {
			patch: "replicas: 5", after: "replicas: 2", manager: "kube-controller-manager", subresource: "scale", hasRetiredScaler: true,
		},
		"a foreign HorizontalPodAutoscaler keeps the count": {
			patch: "replicas: 5", after: "replicas: 2", manager: "kube-controller-manager", subresource: "scale", kept: ".replicas",
		},
		"another autoscaler keeps the count beside the retired one": {
			patch: "replicas: 5", after: "replicas: 2", manager: "keda", subresource: "scale", hasRetiredScaler: true, kept: ".replicas",
		},
	} {
		t.Run(name, func(t *testing.T) {
			in := c.input(t)
			in.App.Status.ObservedGeneration = in.App.Generation
			for manager, field := range c.owners {
				entry := metav1.ManagedFieldsEntry{
					Manager: manager, Operation: metav1.ManagedFieldsOperationUpdate, APIVersion: v1alpha1.SchemeGroupVersion.String(),
					FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:` + field + `":{}}}`),
				}
				if manager == "kubectl" || manager == "helm" || manager == "kustomize-controller" {
					entry.Operation = metav1.ManagedFieldsOperationApply
				}
				if manager == "helm" {
					metav1.SetMetaDataAnnotation(&in.App.ObjectMeta, "meta.helm.sh/release-name", "shop")
				}
				in.App.ManagedFields = append(in.App.ManagedFields, entry)
			}
			action, err := childplan.Decide(in)
			check(t, err)
			var kept []string
			for path := range managedfields.Recorded(action.Apply.Live).OtherFields(fieldmanager.Operator).All() {
				kept = append(kept, path[len(path)-1].String())
			}
			slices.Sort(kept)
			if got := strings.Join(kept, " "); got != c.kept {
				t.Errorf("the manager keeps %q, want %q", got, c.kept)
			}
		})
	}
}

func (c hotfixCase) input(t *testing.T) childplan.Input {
	t.Helper()
	manager := cmp.Or(c.manager, "kubectl-patch")
	before := inputFor(t, c.before)
	server := fieldserver.New(before.Types, desired.DeploymentKind.GroupVersionKind)
	check(t, server.ApplyObject(v1alpha1.FieldManager, before.Intent.Object()))
	check(t, server.Update(manager, patchSpec(t, c.patch)))
	if c.copied != "" {
		check(t, server.ApplyObject(v1alpha1.FieldManager, inputFor(t, c.copied).Intent.Object()))
	}

	live, err := server.Live()
	check(t, err)
	entries := live.GetManagedFields()
	entries[len(entries)-1].Subresource = c.subresource // Update entries come last
	live.SetManagedFields(entries)
	if c.isAdoption {
		live.SetOwnerReferences(nil)
		live.SetAnnotations(map[string]string{v1alpha1.AnnotationAdopt: live.GetName()})
	}

	in := inputFor(t, c.after)
	in.Live = live
	in.RetiredScaler = c.hasRetiredScaler
	return in
}

// patchSpec returns the edit of a Deployment that a strategic merge patch of its spec makes.
func patchSpec(t *testing.T, fields string) func(map[string]any) {
	t.Helper()
	return func(content map[string]any) {
		var patch strategicpatch.JSONMap
		check(t, yaml.Unmarshal([]byte("spec: {"+fields+"}"), &patch))
		patched, err := strategicpatch.StrategicMergeMapPatch(content, patch, appsv1.Deployment{})
		check(t, err)
		content["spec"] = patched["spec"]
	}
}

func inputFor(t *testing.T, fields string) childplan.Input {
	t.Helper()
	app := fixture.App()
	check(t, yaml.UnmarshalStrict([]byte("{"+fields+"}"), &app.Spec))
	types := applyconfigurations.NewTypeConverter(clientgoscheme.Scheme)
	intents, err := desired.Build(types, app)
	check(t, err)
	return childplan.Input{App: app, Row: desired.Table[0], Types: types, Intent: intents[deployment], OneTimeManagers: []string{"flagged"}}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
