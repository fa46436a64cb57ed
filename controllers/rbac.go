package controllers

// The operator writes by Server-Side Apply, which needs patch, and create for a new object. It never sends an update.
// Two permissions are for clusters that enable OwnerReferencesPermissionEnforcement: setting blockOwnerDeletion needs
// update on the owner's finalizers, and changing the owner references of a child needs delete on the child.

// +kubebuilder:rbac:groups=application.mycompany.io,resources=applications,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=application.mycompany.io,resources=applications/status,verbs=patch
// +kubebuilder:rbac:groups=application.mycompany.io,resources=applications/finalizers,verbs=update
// +kubebuilder:rbac:groups=apps,resources=deployments,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups="",resources=services,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=autoscaling,resources=horizontalpodautoscalers,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=policy,resources=poddisruptionbudgets,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups="",resources=pods,verbs=list
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch
