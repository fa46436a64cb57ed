package diff

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/predict/toolapply"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestPredictionsKeepTheOrderOfTheFileAndStayWithinOneBatch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		// The read of each Application's Deployment fails with an error of its own, and the first Application's fails last.
		var subjects []*toolapply.AppliedFile
		failures := map[string]error{}
		delays := map[string]time.Duration{}
		for n := range 2*batchSize + 1 {
			app := fixture.App()
			app.Name = fmt.Sprint("web-", n)
			content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(app)
			if err != nil {
				t.Fatal(err)
			}
			subjects = append(subjects, &toolapply.AppliedFile{App: app, Application: &unstructured.Unstructured{Object: content}})
			failures[app.Name] = errors.New(app.Name)
			delays[app.Name] = time.Second / time.Duration(n+1)
		}
		var reads atomic.Int32
		c := &kube.Client{WithWatch: interceptor.NewClient(nil, interceptor.Funcs{
			Get: func(_ context.Context, _ client.WithWatch, key client.ObjectKey, _ client.Object, _ ...client.GetOption) error {
				reads.Add(1)
				<-time.After(delays[key.Name])
				return failures[key.Name]
			},
		})}

		n := 0
		for subject, predicted := range predictions(t.Context(), c, subjects) {
			if subject != subjects[n] || !errors.Is(predicted.Err, failures[subject.App.Name]) {
				t.Errorf("the result %d is for %s, with the error %v", n, subject.App.Name, predicted.Err)
			}
			endOfBatch := min((n/batchSize+1)*batchSize, len(subjects))
			if got := int(reads.Load()); got != endOfBatch {
				t.Errorf("at the result %d, %d Applications were read, want %d", n, got, endOfBatch)
			}
			n++
		}
		if n != len(subjects) {
			t.Errorf("got %d results for %d Applications", n, len(subjects))
		}
	})
}

func TestNoBatchIsReadAfterAnError(t *testing.T) {
	inputs := make([]int, 3*batchSize)
	for i := range inputs {
		inputs[i] = i
	}
	for name, c := range map[string]struct{ firstFailure, wantReads int }{
		"an expired login":       {firstFailure: 0, wantReads: 1},
		"an invalid Application": {firstFailure: 3, wantReads: 1 + batchSize},
		"no error":               {firstFailure: len(inputs), wantReads: len(inputs)},
	} {
		var reads atomic.Int32
		values, err := upToFirstError(inputs, func(n int) (int, error) {
			reads.Add(1)
			if n >= c.firstFailure {
				return 0, errors.New("failed")
			}
			return n, nil
		})
		if want := inputs[:c.firstFailure]; !slices.Equal(values, want) {
			t.Errorf("%s: values = %v, want %v", name, values, want)
		}
		if wantErr := c.firstFailure < len(inputs); (err != nil) != wantErr {
			t.Errorf("%s: error = %v, want an error: %t", name, err, wantErr)
		}
		if got := int(reads.Load()); got != c.wantReads {
			t.Errorf("%s: got %d reads, want %d", name, got, c.wantReads)
		}
	}
}
