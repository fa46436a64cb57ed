package v1alpha1

const (
	// ContainerName is the default name of the container that runs spec.image.
	//
	// Deprecated: Use [Application.ContainerName], or [DefaultContainerName].
	ContainerName = DefaultContainerName

	// PortName is the default name of the port of the container and of the Service.
	//
	// Deprecated: Use [Application.PortName], or [DefaultPortName].
	PortName = DefaultPortName

	// AnnotationScope is the annotation in which older operators published their scope on their Lease.
	//
	// Deprecated: The operator no longer reads or writes it. There is no replacement.
	AnnotationScope = "application.mycompany.io/scope"

	// FieldManagerScope is the field manager with which older operators applied [AnnotationScope].
	//
	// Deprecated: The operator no longer uses it. There is no replacement.
	FieldManagerScope = "application-operator-scope"
)
