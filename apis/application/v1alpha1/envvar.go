package v1alpha1

import corev1 "k8s.io/api/core/v1"

// EnvVar is an environment variable, written as in a container. An empty value is different from an absent one.
type EnvVar struct {
	// name is the name of the variable.
	// +required
	Name string `json:"name"`

	// value is the value of the variable, and may be empty. $(NAME) expands to the earlier variable NAME; the variables of
	// spec.env precede the ones that only spec.deployment sets. If unset, the operator does not own the value, so other
	// managers can set it.
	// +optional
	Value *string `json:"value,omitempty"`

	// valueFrom is the source of the variable's value. It cannot be combined with a non-empty value.
	// +optional
	ValueFrom *corev1.EnvVarSource `json:"valueFrom,omitempty"`
}
