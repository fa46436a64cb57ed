// Package rollback plans how to restore the pod template of an earlier revision through the spec of an Application.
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
// [NewPlan] takes four steps, and changes nothing in the cluster:
//
//  1. It chooses the revision (rank.go, choose.go): the newest one that has worked, and that changes the spec.
//  2. wantedTemplate selects the values that belong into the spec (selection.go, selection_atomic.go). The owners of the live fields
//     decide. The operator owns the image, so web:1 is restored. DEBUG belongs to kubectl-edit. mesh has no owner, so admission
//     has added it, and will add it again. Both stay out of the spec, and become the plan's Differences.
//  3. editToMatch edits the spec until the operator's own code builds exactly the wanted template from it (editor.go). Each value
//     goes to a short field or to spec.deployment (editor_place.go). The edits become the plan's Steps: here, only spec.image.
//  4. It checks that the Service still reaches the pods (check_service.go), and that the objects which they need exist (check_references.go).
package rollback
