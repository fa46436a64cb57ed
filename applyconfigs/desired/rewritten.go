package desired

import (
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

const deploymentController = "the Deployment controller"

// rewritten lists the annotations that another program updates during normal operation. They usually reach a spec with
// a pasted live object. The operator applies them like its own defaults, which give way to other managers: as ordinary
// fields they would conflict after the next restart or rollout, and block every later change of the spec.
var rewritten = []struct {
	annotation fieldpath.Path
	writer     string
}{
	{podAnnotation("kubectl.kubernetes.io/restartedAt"), `"kubectl rollout restart"`},
	{podAnnotation("cattle.io/timestamp"), "Rancher"},
	{podAnnotation("reloader.stakater.com/last-reloaded-from"), "Reloader"},
	{objectAnnotation("field.cattle.io/publicEndpoints"), "Rancher"},
	{objectAnnotation("cloud.google.com/neg-status"), "GKE"},
	{objectAnnotation(corev1.LastAppliedConfigAnnotation), `"kubectl apply"`},
	{objectAnnotation(RevisionAnnotation), deploymentController},
	{objectAnnotation(RevisionHistoryAnnotation), deploymentController},
	{objectAnnotation("deployment.kubernetes.io/desired-replicas"), deploymentController},
	{objectAnnotation("deployment.kubernetes.io/max-replicas"), deploymentController},
}

func objectAnnotation(name string) fieldpath.Path {
	return fieldpath.MakePathOrDie("metadata", "annotations", name)
}

func podAnnotation(name string) fieldpath.Path {
	return fieldpath.MakePathOrDie("spec", "template", "metadata", "annotations", name)
}

// Rewriter returns the program that is known to keep updating an annotation of a child or of its pods. It returns ""
// for any other path.
func Rewriter(annotation fieldpath.Path) string {
	for _, r := range rewritten {
		if r.annotation.Equals(annotation) {
			return r.writer
		}
	}
	return ""
}

// rewrittenIn returns those of the given fields that are annotations listed in rewritten.
func rewrittenIn(fields *fieldpath.Set) *fieldpath.Set {
	found := fieldpath.NewSet()
	for _, r := range rewritten {
		if fields.Has(r.annotation) {
			found.Insert(r.annotation)
		}
	}
	return found
}
