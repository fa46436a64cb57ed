package object

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/scheme"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ssa"
	"mycompany.io/application-operator/controllers/internal/metrics"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/ratelimit"
	"mycompany.io/application-operator/test/support/fixture"
)

// server is an API server and a cache with one Application and its Deployment. It responds to an apply with the applied object.
type server struct {
	client.Client

	app        *v1alpha1.Application
	deployment *appsv1.Deployment
	// writes counts the writes and the dry runs.
	writes int
}

func (*server) Scheme() *runtime.Scheme { return scheme.Scheme }

func (s *server) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	switch into := into.(type) {
	case *v1alpha1.Application:
		s.app.DeepCopyInto(into)
	case *appsv1.Deployment:
		s.deployment.DeepCopyInto(into)
	default:
		return apierrors.NewNotFound(appsv1.Resource("deployments"), key.Name)
	}
	return nil
}

func (s *server) Apply(_ context.Context, config runtime.ApplyConfiguration, _ ...client.ApplyOption) error {
	s.writes++
	response, err := json.Marshal(config)
	if err != nil {
		return err
	}
	return json.Unmarshal(response, config)
}

func (s *server) Patch(context.Context, client.Object, client.Patch, ...client.PatchOption) error {
	s.writes++
	return nil
}

func (s *server) Delete(context.Context, client.Object, ...client.DeleteOption) error {
	s.writes++
	return nil
}

const burst = 4

// newClient returns a client that has read the Deployment, and whose budget allows burst writes.
func newClient(t *testing.T) (*Client, *server) {
	t.Helper()
	s := &server{app: fixture.App(), deployment: fixture.Deployment()}
	config := &Config{
		Client: s, APIReader: s, App: fixture.App(), Spec: "spec", Budget: &ratelimit.Budget{}, Workload: &Workload{}, Metrics: metrics.New(),
		Applier: &ssa.Applier{Client: s, FieldManager: v1alpha1.FieldManager},
		Clock:   clocktesting.NewFakePassiveClock(fixture.Start),
		Backoff: &ratelimit.Backoff{Min: time.Second, Max: time.Minute},
	}
	config.Budget.Fill(ratelimit.WriteBudget{Burst: burst, Interval: time.Minute}, [sha256.Size]byte{1})
	c := NewClient(config, desired.Table[0], &Memory{}, &outcome.Result{})
	if err := c.Read(t.Context(), s, s); err != nil {
		t.Fatal(err)
	}
	return c, s
}

// charges empties the budget of a client, and returns how many writes had been charged before.
func charges(c *Client) int {
	left := 0
	for c.spend(ratelimit.Required) == nil {
		left++
	}
	return burst - left
}

func TestWriteThatLosesToStatusWritesIsRepeatedThreeTimesWithoutACharge(t *testing.T) {
	c, s := newClient(t)
	for write := range 2 {
		attempts := 0
		for {
			mustWriter(t, c, ApplySpec)
			attempts++
			s.deployment.ResourceVersion += "1"
			newer := c.LostToStatusWrite(t.Context(), fixture.StaleVersion())
			if newer == nil {
				break
			}
			c.RepeatOn(newer)
			if c.result.Live != newer || c.result.BeforeWrite != newer {
				t.Errorf("write %d: the result lacks version %s", write, newer.GetResourceVersion())
			}
		}
		if attempts != 4 {
			t.Errorf("write %d: got %d attempts, want 4", write, attempts)
		}
	}
	if got := charges(c); got != 2 {
		t.Errorf("got %d charges for two writes, want 2", got)
	}
}

func TestOnlyALivingControlledChildIsAttached(t *testing.T) {
	for name, row := range map[string]struct {
		change func(*appsv1.Deployment)
		want   Attachment
	}{
		"controlled":    {func(*appsv1.Deployment) {}, Attached},
		"orphaned":      {func(d *appsv1.Deployment) { d.OwnerReferences = nil }, Unattached},
		"another owner": {func(d *appsv1.Deployment) { d.OwnerReferences[0].UID = "other" }, Unattached},
		"being deleted": {func(d *appsv1.Deployment) { d.DeletionTimestamp = &metav1.Time{Time: fixture.Start} }, Lost},
	} {
		c, s := newClient(t)
		row.change(s.deployment)
		if got, err := c.ReadAttachment(t.Context()); err != nil || got != row.want {
			t.Errorf("%s: got %v and the error %v, want %v", name, got, err, row.want)
		}
	}
}
