package harness

import (
	"context"
	"fmt"
	"sync"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// Probe is an extra Application that tests use to check that the operator has processed all earlier events. Without it,
// an absence of writes could just mean that the operator is behind. The probe's namespace must not be used for anything else.
type Probe struct {
	env         *Environment
	application *v1alpha1.Application

	mu    sync.Mutex // serializes CatchUp, because removing an already removed label causes no event
	edits int
}

// NewProbe creates a probe and waits for its first reconcile. The operator must be running.
func (e *Environment) NewProbe(ctx context.Context) (*Probe, error) {
	namespace, err := e.CreateNamespace(ctx)
	if err != nil {
		return nil, err
	}
	p := &Probe{env: e, application: &v1alpha1.Application{
		Namespace: namespace, Name: "probe",
		Spec: v1alpha1.ApplicationSpec{Image: "registry.example/probe:1", Port: ptr.To[int32](80), Expose: v1alpha1.ExposeClusterIP},
	}}
	if err := e.Client.Create(ctx, p.application); err != nil {
		return nil, fmt.Errorf("creating a probe: %w", err)
	}
	return p, p.await(ctx, 1)
}

// Namespace returns the probe's namespace.
func (p *Probe) Namespace() string { return p.application.Namespace }

// CatchUp waits until the operator has received all earlier events for Applications and their Deployments and Services.
// Each kind has one watch, which delivers events in order. CatchUp therefore removes a label from each child of the probe,
// edits the probe's spec, and waits until the labels are restored and the status reports the new generation.
//
// It can return while the watch of a child is broken, because the operator then reads the child from the API server.
func (p *Probe) CatchUp(ctx context.Context) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	generation, err := p.edit(ctx)
	if err != nil {
		return fmt.Errorf("editing the probe: %w", err)
	}
	return p.await(ctx, generation)
}

func (p *Probe) edit(ctx context.Context) (generation int64, err error) {
	for _, child := range p.children() {
		if err := p.env.MergeYAML(ctx, "probe", child, "{metadata: {labels: {"+v1alpha1.LabelApp+": null}}}"); err != nil {
			return 0, err
		}
	}
	p.edits++
	policy := []v1alpha1.ConflictPolicy{v1alpha1.ConflictAbort, v1alpha1.ConflictYield}[p.edits%2] // changes the generation but no child
	edited := p.application.DeepCopy()
	err = p.env.MergeYAML(ctx, "probe", edited, fmt.Sprintf("{spec: {conflictPolicy: %s}}", policy))
	return edited.Generation, err
}

// await waits until the status reports the generation and both children have their app label.
func (p *Probe) await(ctx context.Context, generation int64) error {
	var missing string
	err := wait.PollUntilContextTimeout(ctx, 10*time.Millisecond, Timeout, true, func(ctx context.Context) (bool, error) {
		for _, child := range p.children() {
			if err := p.env.Client.Get(ctx, client.ObjectKeyFromObject(child), child); client.IgnoreNotFound(err) != nil {
				return false, err
			}
			if child.GetLabels()[v1alpha1.LabelApp] == "" {
				missing = fmt.Sprintf("a label of the %T", child)
				return false, nil
			}
		}
		live := p.application.DeepCopy()
		err := p.env.Client.Get(ctx, client.ObjectKeyFromObject(live), live)
		missing = fmt.Sprintf("a status for generation %d", generation)
		return live.Status.ObservedGeneration >= generation, err
	})
	if err != nil {
		return fmt.Errorf("the operator has not reconciled the probe, which lacks %s: %w", missing, err)
	}
	return nil
}

func (p *Probe) children() []client.Object {
	meta := metav1.ObjectMeta{Namespace: p.application.Namespace, Name: p.application.Name}
	return []client.Object{&appsv1.Deployment{ObjectMeta: meta}, &corev1.Service{ObjectMeta: meta}}
}
