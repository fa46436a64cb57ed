package importer

import (
	"bytes"
	"context"
	"errors"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/migrate/importing"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/write"
)

// TestFailedCreationPrintsHowToWithdrawConsent covers failures between the consent and the creation of the Application.
func TestFailedCreationPrintsHowToWithdrawConsent(t *testing.T) {
	dropped := errors.New("connection lost")
	for name, tc := range map[string]struct {
		edited string
		spec   map[string]any
		want   string
	}{
		"the connection drops":                {want: "connection lost"},
		"a user edits the Deployment":         {edited: "paused", want: "the spec of Deployment web has changed since it was examined"},
		"an autoscaler scales the Deployment": {edited: "replicas", want: "connection lost"},
		"a user scales the Deployment":        {edited: "replicas", spec: map[string]any{"replicas": int64(3)}, want: "has changed since it was examined"},
	} {
		t.Run(name, func(t *testing.T) {
			cluster := interceptor.NewClient(fake.NewClientBuilder().WithScheme(kube.Scheme()).Build(), interceptor.Funcs{
				Patch: func(_ context.Context, _ client.WithWatch, response client.Object, _ client.Patch, _ ...client.PatchOption) error {
					response.SetGeneration(response.GetGeneration() + 1) // any annotation increments a Deployment's generation
					if tc.edited == "" {
						return nil
					}
					return unstructured.SetNestedField(response.(*unstructured.Unstructured).Object, int64(5), "spec", tc.edited)
				},
				Apply: func(context.Context, client.WithWatch, runtime.ApplyConfiguration, ...client.ApplyOption) error {
					return dropped
				},
			})
			var out bytes.Buffer
			live := &unstructured.Unstructured{}
			live.SetGroupVersionKind(appobject.Deployment.GroupVersionKind())
			live.SetName("web")
			live.Object["spec"] = map[string]any{"replicas": int64(3)}
			p := &plan{Plan: &importing.Plan{
				Source: &importing.Source{Name: "web"}, Client: &kube.Client{WithWatch: cluster, Namespace: "shop"},
				Application: &unstructured.Unstructured{Object: map[string]any{"spec": tc.spec}}, NeedConsent: []*unstructured.Unstructured{live},
			}}
			b := &batch{options: &options{factory: cli.NewFactory(genericiooptions.IOStreams{})}, screen: cli.Screen{Out: &out}}

			err := b.start(t.Context(), write.New(b.factory, p.Client, cli.WriteOptions{}), p)
			if err == nil || !strings.Contains(err.Error(), tc.want) {
				t.Errorf("got %v, want %s", err, tc.want)
			}
			if command := "\n  kubectl annotate deployment/web " + v1alpha1.AnnotationAdopt + "- --namespace=shop\n"; !strings.Contains(out.String(), command) {
				t.Errorf("output: %s", out.String())
			}
		})
	}
}
