package v1alpha1

// The field managers. Their names are constants, not flags, because managedFields outlive the process: under a new name,
// the operator would conflict with the fields that it applied under the old one.
const (
	// FieldManager applies the children.
	FieldManager = "application-operator"
	// FieldManagerStatus applies the status of an Application.
	FieldManagerStatus = "application-operator-status"
	// FieldManagerHandover owns a Deployment's replica count after replicas has left the Application's spec, until the next
	// owner sets it. Without an owner, the count would fall back to the API server's default.
	FieldManagerHandover = "application-operator-handover"
	// FieldManagerFinalizer applies the finalizer of an Application.
	FieldManagerFinalizer = "application-operator-finalizer"
	// FieldManagerKept owns a value that "kubectl application keep" has copied into the spec, until the value is in Git. If
	// a GitOps tool resets the spec before then, the result is a conflict and the value stays.
	FieldManagerKept = "application-kept"
)

// LeaseName is the name of the leader election Lease. Each installation of the operator has one in its own namespace.
const LeaseName = "application-operator.application.mycompany.io"

// Finalizer delays the deletion of an Application with deletionPolicy Orphan until the operator has orphaned its
// children.
const Finalizer = "application.mycompany.io/orphan"

// AnnotationAdopt is set on an existing object, and names the Application that may adopt the object as its child. The
// annotation is on the child and not on the Application, so that giving consent requires write access to the child.
const AnnotationAdopt = "application.mycompany.io/adopt"

// Labels of the children.
const (
	// LabelApp and LabelOwner select the pods of an Application that has no spec.selector. A Deployment's selector is
	// immutable, so these keys and their values must never change.
	LabelApp   = "app"
	LabelOwner = "owner"
	// LabelOwnerValue is the value of LabelOwner. The operator caches the children that have this label, and reads other
	// objects directly from the API server.
	LabelOwnerValue = "application-operator"

	// The recommended labels of Kubernetes, which other tools read.
	LabelName      = "app.kubernetes.io/name"
	LabelInstance  = "app.kubernetes.io/instance"
	LabelManagedBy = "app.kubernetes.io/managed-by"
)
