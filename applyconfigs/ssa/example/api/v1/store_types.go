package v1

import (
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// SyncedCondition is the type of the condition that reports whether the children match the spec.
const SyncedCondition = "Synced"

// Store is a key-value store that runs as a StatefulSet behind a headless Service.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:scope=Namespaced
// +kubebuilder:subresource:status
// +kubebuilder:printcolumn:name=Ready,type=integer,JSONPath=`.status.readyReplicas`
// +kubebuilder:printcolumn:name=Synced,type=string,JSONPath=`.status.conditions[?(@.type=="Synced")].status`
// +kubebuilder:printcolumn:name=Age,type=date,JSONPath=`.metadata.creationTimestamp`
type Store struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec StoreSpec `json:"spec"`
	// +optional
	Status StoreStatus `json:"status,omitzero"`
}

// StoreSpec is the desired state of a Store.
type StoreSpec struct {
	// Image is the container image of the server.
	// +kubebuilder:validation:MinLength=1
	Image string `json:"image"`
	// Replicas is the number of pods.
	// +kubebuilder:validation:Minimum=0
	Replicas int32 `json:"replicas"`
	// Storage is the size of each pod's volume. A StatefulSet does not allow it to change.
	Storage resource.Quantity `json:"storage"`
	// Config holds environment variables, and a change replaces the pods. If it is empty, the Store has no ConfigMap.
	// +optional
	Config map[string]string `json:"config,omitempty"`
}

// StoreStatus is the observed state of a Store.
type StoreStatus struct {
	// ObservedGeneration is the latest generation that was applied completely.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// ReadyReplicas is the number of ready pods.
	// +optional
	ReadyReplicas int32 `json:"readyReplicas"` // omitempty would hide a stored 0, which costs an apply after each restart
	// Conditions holds the Synced condition.
	// +listType=map
	// +listMapKey=type
	// +optional
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// StoreList is a list of Stores.
//
// +kubebuilder:object:root=true
type StoreList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	Items []Store `json:"items"`
}
