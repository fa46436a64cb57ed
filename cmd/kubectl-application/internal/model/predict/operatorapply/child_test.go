package operatorapply

import (
	"context"
	"strconv"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ssa/applybody"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/test/support/fieldserver"
)

// A write between the read and the dry run causes a retry, so that it is not attributed to the Application. The last
// attempt tolerates such a write.
func TestChildIsReadAgainAfterConcurrentWrite(t *testing.T) {
	for name, tc := range map[string]struct{ writes, want int }{
		"no concurrent write":        {want: 1},
		"one concurrent write":       {writes: 1, want: 2},
		"constant concurrent writes": {writes: 100, want: maxAttempts},
	} {
		t.Run(name, func(t *testing.T) {
			server := fieldserver.New(appobject.TypesOf(appobject.Deployment), appobject.Deployment.GroupVersionKind())
			apply(t, server, appobject.Deployment, application(t, "{image: ours, replicas: 3, env: [{name: A, value: old-secret}, {name: B, value: gone}], args: [kept]}"))
			version, dryRuns := 1, 0
			c := &kube.Client{Namespace: "shop", WithWatch: interceptor.NewClient(nil, interceptor.Funcs{
				Apply: func(_ context.Context, _ client.WithWatch, config runtime.ApplyConfiguration, _ ...client.ApplyOption) error {
					dryRuns++
					if dryRuns <= tc.writes {
						version++
					}
					read := config.(*applybody.Configuration).Object().GetResourceVersion()
					if read != "" && read != strconv.Itoa(version) {
						return apierrors.NewConflict(kube.ApplicationResource, "web", nil)
					}
					return nil
				},
			})}
			app := application(t, "{image: next, replicas: 3, env: [{name: A, value: old-secret}, {name: B, value: gone}], args: [kept]}")
			outcome, err := Child(t.Context(), c, func() (*children.Child, error) {
				before := live(t, server)
				before.SetResourceVersion(strconv.Itoa(version))
				return children.New(app, appobject.Deployment, before)
			})
			if err != nil {
				t.Fatalf("Child failed after %d dry runs: %v", dryRuns, err)
			}
			if outcome.Effect != Changed {
				t.Errorf("got the effect %v, want %v", outcome.Effect, Changed)
			}
			if dryRuns != tc.want {
				t.Errorf("got %d dry runs, want %d", dryRuns, tc.want)
			}
		})
	}
}

func apply(t *testing.T, server *fieldserver.Server, object appobject.ID, app *v1alpha1.Application) {
	t.Helper()
	intent, err := children.DesiredOf(app).Intent(object)
	if err == nil {
		err = server.ApplyObject(v1alpha1.FieldManager, intent.Object())
	}
	if err != nil {
		t.Fatal(err)
	}
}

func live(t *testing.T, server *fieldserver.Server) *unstructured.Unstructured {
	t.Helper()
	object, err := server.Live()
	if err != nil {
		t.Fatal(err)
	}
	return object
}

func application(t *testing.T, spec string) *v1alpha1.Application {
	t.Helper()
	app := &v1alpha1.Application{}
	if err := yaml.Unmarshal([]byte("{metadata: {name: web, namespace: shop, uid: u-1}, spec: "+spec+"}"), app); err != nil {
		t.Fatal(err)
	}
	return app
}
