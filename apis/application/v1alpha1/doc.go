// Package v1alpha1 defines the Application API: the spec that users write, and the status that the operator reports.
//
// It also holds the names that are part of the contract with users and other controllers: field managers,
// labels, annotations, condition types and reasons.
//
// +kubebuilder:object:generate=true
// +groupName=application.mycompany.io
package v1alpha1
