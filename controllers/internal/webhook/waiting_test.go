package webhook

import (
	"context"
	"slices"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/desired/schemas"
	"mycompany.io/application-operator/test/support/fieldserver"
	"mycompany.io/application-operator/test/support/fixture"
)

// cachedChildren is a fake cache that holds at most one object of each kind.
type cachedChildren struct {
	client.Reader
	byKind map[string]*unstructured.Unstructured
}

func (c *cachedChildren) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	kind, err := apiutil.GVKForObject(into, scheme.Scheme)
	if err != nil {
		return err
	}
	if c.byKind[kind.Kind] == nil {
		return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
	}
	return runtime.DefaultUnstructuredConverter.FromUnstructured(c.byKind[kind.Kind].Object, into)
}

func TestWarnsWhenOneChildWaitsForAnother(t *testing.T) {
	const portName = "spec: {template: {spec: {containers: [{name: app, ports: [{containerPort: 8080, protocol: TCP, name: theirs}]}]}}}"
	const image = "spec: {template: {spec: {containers: [{name: app, image: theirs}]}}}"
	for name, tc := range map[string]struct {
		// taken has, for each kind, the fields that another manager owns.
		taken  map[string]string
		change func(cached map[string]*unstructured.Unstructured)
		policy v1alpha1.ConflictPolicy
		want   string
	}{
		"both children can be updated": {},
		"the Service is blocked":       {taken: map[string]string{"Service": "spec: {type: NodePort}"}, want: "Deployment web is not updated until the Service can follow"},
		"the Deployment is blocked":    {taken: map[string]string{"Deployment": image}, want: "Service web is not updated until the Deployment is"},
		"the Deployment is being deleted": {
			change: func(cached map[string]*unstructured.Unstructured) {
				cached["Deployment"].SetDeletionTimestamp(&metav1.Time{Time: fixture.Start})
			},
			want: "Service web is not updated until the Deployment is",
		},
		"a new Service targets a yielded port name": {
			taken: map[string]string{"Deployment": portName}, policy: v1alpha1.ConflictYield,
			change: func(cached map[string]*unstructured.Unstructured) { delete(cached, "Service") },
			want:   "Service web is not created, because no container has the port",
		},
		"only the Service has been restored": {
			change: func(cached map[string]*unstructured.Unstructured) {
				delete(cached, "Deployment")
				cached["Service"].SetOwnerReferences(nil)
			},
			want: "Deployment web is not created during a restore",
		},
	} {
		t.Run(name, func(t *testing.T) {
			must := func(err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			app, types, cached := fixture.App(), schemas.NewTypeConverter(scheme.Scheme), map[string]*unstructured.Unstructured{}
			intents, err := desired.Build(types, app)
			must(err)
			for _, intent := range intents {
				kind := intent.Kind()
				server := fieldserver.New(types, intent.GroupVersionKind())
				must(server.ApplyObject(v1alpha1.FieldManager, intent.Object()))
				if tc.taken[kind] != "" {
					must(server.ForceApply("other", tc.taken[kind]))
				}
				cached[kind], err = server.Live()
				must(err)
			}
			if tc.change != nil {
				tc.change(cached)
			}
			app.Spec.PortName, app.Spec.ConflictPolicy = new("http"), tc.policy
			warnings := (&warner{cache: &cachedChildren{byKind: cached}, childTypes: types}).warnings(t.Context(), app)
			isWanted := func(warning string) bool { return strings.HasPrefix(warning, tc.want) }
			if slices.ContainsFunc(warnings, isWanted) != (tc.want != "") {
				t.Errorf("the warnings are %q, want %q", warnings, tc.want)
			}
		})
	}
}
