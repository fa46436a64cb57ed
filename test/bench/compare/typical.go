package compare

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/test/bench/workload"
)

// The states of typical Applications, in the order in which they arise.
const (
	// handedOver is the state after the creation: the hand-over manager owns the replica count.
	handedOver = "handed over"
	// autoscaled is the state after an autoscaler has changed the replica count.
	autoscaled = "autoscaled"
	// rolloutRestarted is the state after kubectl rollout restart of an autoscaled Deployment.
	rolloutRestarted = "after rollout restart"
)

// typicalPhases replace phases for typical Applications. They measure a release and a restart of the operator in each state.
var typicalPhases = slices.Concat(
	[]phase{releasePhase("burst", workload.Image, nil)},
	statePhases(handedOver, "registry.example/web:2", nil),
	statePhases(autoscaled, "registry.example/web:3", autoscale),
	statePhases(rolloutRestarted, "registry.example/web:4", restartRollouts),
)

// typicalGoals replaces goals for typical Applications.
var typicalGoals = slices.Concat(stateGoals(handedOver, 0.55), stateGoals(autoscaled, 1), stateGoals(rolloutRestarted, 1))

func statePhases(state, image string, enter step) []phase {
	return []phase{releasePhase("release, "+state, image, enter), restartPhase("restart, " + state)}
}

func stateGoals(state string, releaseCPU float64) []goal {
	return []goal{
		{"release, " + state, "own CPU", own, Baseline, releaseCPU},
		{"release, " + state, "peak memory", peak, Baseline, 1},
		{"restart, " + state, "own CPU", own, Baseline, 1},
		{"restart, " + state, "peak memory", peak, Baseline, 1},
	}
}

// autoscale changes each replica count as the controller of a HorizontalPodAutoscaler does.
func autoscale(ctx context.Context, t *turn) error {
	scale := client.RawPatch(types.MergePatchType, []byte(`{"spec": {"replicas": 3}}`))
	return t.each(ctx, func(ctx context.Context, i int) error {
		deployment := &appsv1.Deployment{Namespace: t.namespace, Name: nameOf(i)}
		err := t.env.Client.SubResource("scale").Patch(ctx, deployment, scale,
			client.WithSubResourceBody(&autoscalingv1.Scale{}), client.FieldOwner(managedfields.Autoscaler.Name))
		if err != nil {
			return fmt.Errorf("scaling Deployment %s: %w", deployment.Name, err)
		}
		return nil
	})
}

// restartRollouts annotates each pod template as kubectl rollout restart does.
func restartRollouts(ctx context.Context, t *turn) error {
	restart := client.RawPatch(types.MergePatchType,
		[]byte(`{"spec": {"template": {"metadata": {"annotations": {"kubectl.kubernetes.io/restartedAt": "2026-01-01T00:00:00Z"}}}}}`))
	return t.each(ctx, func(ctx context.Context, i int) error {
		_, err := t.patch(ctx, deploymentKind, nameOf(i), restart, "kubectl-rollout")
		return err
	})
}

// typicalManifest returns a typical Application with an image, as JSON.
func (t *turn) typicalManifest(i int, image string) ([]byte, error) {
	app, err := workload.Typical(t.namespace, nameOf(i))
	if err != nil {
		return nil, err
	}
	app.Spec.Image = image
	return json.Marshal(app)
}
