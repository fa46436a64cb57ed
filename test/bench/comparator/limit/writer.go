// Package limit measures the lower bound for a controller's cost. It sends only the necessary applies, with the same client
// as the controllers, and neither watches nor reads.
package limit

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"golang.org/x/sync/errgroup"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/bench/comparator/desired"
	"mycompany.io/application-operator/test/bench/workload"
)

const manager = client.FieldOwner("limit")

// Written notifies the limit comparator of an Application that the benchmark has created or edited.
type Written struct {
	metav1.ObjectMeta

	Image string
}

// Run reads a stream of Written values in JSON, and applies the children and the status of each Application.
func Run(ctx context.Context, c client.Client, workers int, input io.Reader) error {
	spec, err := workload.Spec()
	if err != nil {
		return fmt.Errorf("reading the workload: %w", err)
	}
	queue := make(chan *v1alpha1.Application)
	writing, ctx := errgroup.WithContext(ctx)
	for range workers {
		writing.Go(func() error {
			for app := range queue {
				if err := write(ctx, c, app); err != nil {
					return fmt.Errorf("applying for %s: %w", app.Name, err)
				}
			}
			return nil
		})
	}
	writing.Go(func() error {
		defer close(queue)
		for decoder := json.NewDecoder(input); ; {
			var written Written
			if err := decoder.Decode(&written); errors.Is(err, io.EOF) {
				return nil
			} else if err != nil {
				return fmt.Errorf("reading the input: %w", err)
			}
			app := &v1alpha1.Application{ObjectMeta: written.ObjectMeta, Spec: spec}
			app.Spec.Image = written.Image
			select {
			case queue <- app:
			case <-ctx.Done():
				return ctx.Err()
			}
		}
	})
	return writing.Wait()
}

func write(ctx context.Context, c client.Client, app *v1alpha1.Application) error {
	if err := c.Apply(ctx, desired.Deployment(app), manager); err != nil {
		return err
	}
	if app.Generation == 1 { // edits change only the image, which does not affect the Service
		if err := c.Apply(ctx, desired.Service(app), manager); err != nil {
			return err
		}
	}
	status, err := desired.StatusConfiguration(app, desired.Status(app, &appsv1.Deployment{}, ""))
	if err != nil {
		return err
	}
	return c.Status().Apply(ctx, status, manager)
}
