package v1alpha1

// Field managers. They are constants, never flags: ownership in a cluster outlives any process, so a changed name
// would make the operator a stranger to its own fields.
const (
	// FieldManager applies the children.
	FieldManager = "application-operator"
	// FieldManagerStatus applies the status of an Application.
	FieldManagerStatus = "application-operator-status"
	// FieldManagerHandover holds a field for the moment between two owners, so that its value does not fall back to the
	// API server's default: spec.replicas of a Deployment when it leaves, or comes back into, the spec.
	FieldManagerHandover = "application-operator-handover"
	// FieldManagerFinalizer applies the finalizer of an Application.
	FieldManagerFinalizer = "application-operator-finalizer"
)

// LeaseName is the name of the Lease that the replicas of an operator compete for, in the namespace of each operator.
const LeaseName = "application-operator.application.mycompany.io"

// Finalizer delays the deletion of an Application with deletionPolicy Orphan until the operator has released its children.
const Finalizer = "application.mycompany.io/orphan"

// AnnotationAdopt names, on a Deployment or Service, the Application that may take it over. It is on the child, not on
// the Application: consent comes from whoever can write the child.
const AnnotationAdopt = "application.mycompany.io/adopt"

// Labels of the children.
const (
	// LabelApp and LabelOwner select the pods of an Application without a selector of its own. A Deployment's selector is
	// immutable, so neither these keys nor their values may ever change.
	LabelApp   = "app"
	LabelOwner = "owner"
	// LabelOwnerValue is the value of LabelOwner. The operator caches children that carry it, and reads others from the API server.
	LabelOwnerValue = "application-operator"

	// The labels that Kubernetes recommends for tools.
	LabelName      = "app.kubernetes.io/name"
	LabelInstance  = "app.kubernetes.io/instance"
	LabelManagedBy = "app.kubernetes.io/managed-by"
)
