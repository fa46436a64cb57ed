package main

// The metrics server needs these permissions to authenticate and authorize its clients. They are in a separate role because
// they can only be granted cluster-wide; an operator for a single namespace runs without them.

// +kubebuilder:rbac:groups=authentication.k8s.io,resources=tokenreviews,verbs=create
// +kubebuilder:rbac:groups=authorization.k8s.io,resources=subjectaccessreviews,verbs=create
