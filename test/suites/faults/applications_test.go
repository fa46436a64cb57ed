package faults

import (
	"context"
	"fmt"
	"slices"
	"sync"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

const author = "user"

// numbered returns the names app-0 to app-(n-1).
func numbered(n int) []string {
	names := make([]string, n)
	for i := range names {
		names[i] = fmt.Sprint("app-", i)
	}
	return names
}

// apply applies an Application as a user does. Its spec is in YAML's flow style.
func apply(ctx context.Context, name, spec string) {
	GinkgoHelper()
	Expect(env.ApplyYAML(ctx, author, namespace, fmt.Sprintf(
		"{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: %s}, spec: %s}", name, spec))).To(Succeed())
}

// forEach calls do for each name, from up to four goroutines, and waits for all calls.
func forEach(names []string, do func(name string)) {
	GinkgoHelper()
	var running sync.WaitGroup
	for part := range slices.Chunk(names, (len(names)+3)/4) {
		running.Go(func() {
			defer GinkgoRecover()
			for _, name := range part {
				do(name)
			}
		})
	}
	running.Wait()
}

func applyAll(ctx context.Context, names []string, spec string) {
	GinkgoHelper()
	forEach(names, func(name string) { apply(ctx, name, spec) })
}

// givenSynced applies the Applications, and waits until every Application in the namespace matches its spec.
func givenSynced(ctx context.Context, names []string, spec string) {
	GinkgoHelper()
	applyAll(ctx, names, spec)
	Eventually(ctx, unsettledProblems).Should(BeEmpty())
}

// snapshot holds the Applications and their children in the spec's namespace. The maps are keyed by name.
type snapshot struct {
	applications []v1alpha1.Application
	deployments  map[string]*appsv1.Deployment
	services     map[string]*corev1.Service
}

func takeSnapshot(ctx context.Context) (*snapshot, error) {
	applications, deployments, services := &v1alpha1.ApplicationList{}, &appsv1.DeploymentList{}, &corev1.ServiceList{}
	for _, list := range []client.ObjectList{applications, deployments, services} {
		if err := env.Client.List(ctx, list, client.InNamespace(namespace)); err != nil {
			return nil, err
		}
	}
	w := &snapshot{applications: applications.Items, deployments: map[string]*appsv1.Deployment{}, services: map[string]*corev1.Service{}}
	for i := range deployments.Items {
		w.deployments[deployments.Items[i].Name] = &deployments.Items[i]
	}
	for i := range services.Items {
		w.services[services.Items[i].Name] = &services.Items[i]
	}
	return w, nil
}

// unsettledProblems returns a "NAME: problem" line for each way in which the children, managedFields, finalizer or
// status of an Application in the namespace do not match its current spec.
func unsettledProblems(ctx context.Context) ([]string, error) {
	w, err := takeSnapshot(ctx)
	if err != nil {
		return nil, err
	}
	return w.problems("True/" + v1alpha1.ReasonSynced), nil
}

// problems returns a "NAME: problem" line for each mismatch with an Application's spec. synced is the expected
// "STATUS/REASON" of the Synced condition.
func (w *snapshot) problems(synced string) (all []string) {
	for i := range w.applications {
		app := &w.applications[i]
		for _, problem := range slices.Concat(
			statusProblems(app, synced), deploymentProblems(app, w.deployments[app.Name]), serviceProblems(app, w.services[app.Name])) {
			all = append(all, app.Name+": "+problem)
		}
	}
	return all
}

// unsettledProblemsOf is like unsettledProblems, but only for the named Applications.
func unsettledProblemsOf(names []string) func(context.Context) ([]string, error) {
	return func(ctx context.Context) ([]string, error) {
		all, err := unsettledProblems(ctx)
		return slices.DeleteFunc(all, func(problem string) bool {
			return !slices.ContainsFunc(names, func(name string) bool { return len(problem) > len(name) && problem[:len(name)+1] == name+":" })
		}), err
	}
}

func statusProblems(app *v1alpha1.Application, want string) (problems []string) {
	if app.Status.ObservedGeneration != app.Generation {
		problems = append(problems, fmt.Sprintf("the status is for generation %d, want %d", app.Status.ObservedGeneration, app.Generation))
	}
	if synced := syncedOf(app); synced != want {
		problems = append(problems, fmt.Sprintf("Synced is %q", synced))
	}
	if orphan := app.Spec.DeletionPolicy == v1alpha1.DeletionOrphan; slices.Contains(app.Finalizers, v1alpha1.Finalizer) != orphan {
		problems = append(problems, fmt.Sprintf("finalizers are %v", app.Finalizers))
	}
	if !slices.ContainsFunc(app.ManagedFields, func(e metav1.ManagedFieldsEntry) bool { return e.Manager == v1alpha1.FieldManagerStatus }) {
		problems = append(problems, "the operator does not own its status")
	}
	return problems
}

func deploymentProblems(app *v1alpha1.Application, child *appsv1.Deployment) (problems []string) {
	if child == nil {
		return []string{"there is no Deployment"}
	}
	if image := child.Spec.Template.Spec.Containers[0].Image; image != app.Spec.Image {
		problems = append(problems, fmt.Sprintf("the Deployment has image %s, want %s", image, app.Spec.Image))
	}
	return append(problems, ownershipProblems(app, "Deployment", child)...)
}

func serviceProblems(app *v1alpha1.Application, child *corev1.Service) (problems []string) {
	switch {
	case app.Spec.Expose == "" && child == nil:
		return nil
	case app.Spec.Expose == "":
		return []string{"the Service still exists"}
	case child == nil:
		return []string{"there is no Service"}
	}
	if ports := child.Spec.Ports; len(ports) != 1 || ports[0].Port != *app.Spec.Port {
		problems = append(problems, fmt.Sprintf("the Service has ports %v, want %d", ports, *app.Spec.Port))
	}
	return append(problems, ownershipProblems(app, "Service", child)...)
}

func ownershipProblems(app *v1alpha1.Application, kind string, child client.Object) (problems []string) {
	if !metav1.IsControlledBy(child, app) {
		problems = append(problems, fmt.Sprintf("the %s is not controlled by the Application", kind))
	}
	for _, entry := range child.GetManagedFields() {
		if entry.Manager == v1alpha1.FieldManager && entry.Operation != metav1.ManagedFieldsOperationApply {
			problems = append(problems, fmt.Sprintf("the %s still has an older operator's Update entry in managedFields", kind))
		}
	}
	return problems
}

// syncedOf returns the Synced condition as "STATUS/REASON", or "" if it is not for the current generation.
func syncedOf(app *v1alpha1.Application) string {
	c := apimeta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionSynced)
	if c == nil || c.ObservedGeneration != app.Generation {
		return ""
	}
	return string(c.Status) + "/" + c.Reason
}

// catchUp waits until the operator has seen and reconciled all earlier changes, with the limit that Probe.CatchUp describes.
func catchUp(ctx context.Context) {
	GinkgoHelper()
	probe, err := env.NewProbe(ctx)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(removeEverything, probe.Namespace())
	Expect(probe.CatchUp(ctx)).To(Succeed())
	Expect(env.AwaitAllReconciled(ctx)).To(Succeed())
}

// syncedStates returns the distinct results of syncedOf for the Applications in the namespace, sorted.
func syncedStates(ctx context.Context) ([]string, error) {
	w, err := takeSnapshot(ctx)
	if err != nil {
		return nil, err
	}
	var all []string
	for i := range w.applications {
		all = append(all, syncedOf(&w.applications[i]))
	}
	slices.Sort(all)
	return slices.Compact(all), nil
}
