package status

import (
	"context"
	"fmt"
	"runtime"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	apiruntime "k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/overview/status/statustest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

// The objects are generated for each request, because a server in this process would count as retained memory.
func TestListRetainsLittleMemoryForEachApplication(t *testing.T) {
	const count, maxBytesEach = 200, 6 << 10
	application, err := apiruntime.DefaultUnstructuredConverter.ToUnstructured(statustest.State(nil).App)
	if err != nil {
		t.Fatal(err)
	}
	templates := map[string]*unstructured.Unstructured{"ApplicationList": {Object: application}, "DeploymentList": applied(t, nil)}
	heapWith := func(n int) (heap int64) {
		c := &kube.Client{Namespace: "shop", WithWatch: interceptor.NewClient(nil, interceptor.Funcs{
			List: func(_ context.Context, _ client.WithWatch, list client.ObjectList, _ ...client.ListOption) error {
				template := templates[list.GetObjectKind().GroupVersionKind().Kind]
				for i := 0; template != nil && i < n; i++ {
					item, page := template.DeepCopy(), list.(*unstructured.UnstructuredList)
					item.SetName(fmt.Sprint("web-", i))
					page.Items = append(page.Items, *item)
				}
				return nil
			},
		})}
		list := &List{Target: func(string) shell.Target { return shell.Target{} }}
		err := snapshot.EachWithBudgets(t.Context(), c, kube.Scope{}, func(s *snapshot.State) {
			if list.Add(s); len(list.reports) == n {
				var stats runtime.MemStats
				runtime.GC()
				runtime.GC() // also empties the pools
				runtime.ReadMemStats(&stats)
				heap = int64(stats.HeapAlloc)
			}
		})
		if err != nil {
			t.Fatalf("listing %d Applications: %v", n, err)
		}
		reports, _ := list.Reports()
		if len(reports) != n {
			t.Fatalf("got %d reports, want %d", len(reports), n)
		}
		if reports[0].Ready == "" {
			t.Fatalf("Ready is empty in the first of %d reports, want a value", n)
		}
		return heap
	}
	few := heapWith(10)
	if each := (heapWith(10+count) - few) / count; each > maxBytesEach {
		t.Errorf("each Application retains %d bytes", each)
	}
}
