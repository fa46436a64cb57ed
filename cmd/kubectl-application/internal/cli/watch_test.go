package cli

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
)

func TestWatchPrintsOnlyChangedOutput(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
		defer cancel()
		streams, _, out, errOut := genericiooptions.NewTestIOStreams()
		f := NewFactory(streams)
		c := &kube.Client{WithWatch: interceptor.NewClient(nil, interceptor.Funcs{
			Watch: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) (watch.Interface, error) {
				return watch.NewEmptyWatch(), nil
			},
		})}
		shown := 0
		err := f.Watch(ctx, c, (&snapshot.Kinds{}).List, "---\n", func() error {
			shown++
			fmt.Fprintf(f.Out, "a: %d\n", shown/4)
			fmt.Fprintln(f.ErrOut, "No conflicts.")
			return nil
		})
		if err != nil {
			t.Fatalf("Watch: %v", err)
		}
		if want := "a: 0\n---\na: 1\n---\na: 2\n"; out.String() != want {
			t.Errorf("stdout = %q, want %q", out, want)
		}
		if want := "No conflicts.\n"; errOut.String() != want {
			t.Errorf("stderr = %q, want %q", errOut, want)
		}
		if shown < 8 {
			t.Errorf("the output was built %d times, want at least 8", shown)
		}
	})
}
