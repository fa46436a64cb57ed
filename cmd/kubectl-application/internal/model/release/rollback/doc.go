// Package rollback plans how to restore the pod template of an earlier revision through the spec of an Application.
// Only plan.go and check_references.go read the cluster.
//
// # From revision to spec
//
// A revision is a ReplicaSet. Its pod template mixes the values of an earlier spec with those of admission and of other managers,
// and does not say which is which. Suppose that release web:2 is bad, that a person has added the variable DEBUG to the Deployment,
// and that a webhook injects the sidecar mesh:
//
//	                 desired      live           ofRevision     wanted
//	                 (the spec)   (Deployment)   (ReplicaSet)   (the next spec)
//	image            web:2        web:2          web:1          web:1
//	variable DEBUG   -            1              -              -
//	container mesh   -            mesh:2         mesh:1         -
//
// [NewPlan] takes four steps, and each has its own files:
//
//  1. choose*.go choose the revision: the newest one that has worked, according to revision.Rank, and that changes the spec.
//  2. selection*.go select the values that belong into the spec. The owners of the live fields decide. The operator owns the
//     image, so web:1 is restored. DEBUG belongs to kubectl-edit. mesh has no owner, so admission has added it, and will add
//     it again. Both stay out of the spec, and become the plan's Differences.
//  3. editor*.go edit the spec until the operator's own code builds exactly the wanted template from it. Each value goes to a
//     short field or to spec.deployment. The edits become the plan's Steps: here, only spec.image.
//  4. check_*.go check the result: which other managers share the changed fields, that the Service still reaches the pods,
//     and that the objects which the pods need exist and have not changed.
//
// restore.go runs the last three steps for one revision, and patch.go turns the plan into the Application to send.
package rollback
