package desired

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// ShortField is a field of the spec that stands for one path in a child.
type ShortField struct {
	// Name is the JSON name of the field in the spec, such as "podLabels".
	Name string
	// Kind is the kind of the child, and Path is the path in it.
	Kind *Kind
	Path fieldpath.Path
	// Copied is true if the value at Path is a plain copy of the field. Moving such a field to that path of the partial
	// object, or back, does not change the child. Only image cannot move, because it is required.
	Copied bool
}

// ShortFields returns all short fields, whether or not app sets them. Their paths contain the container name and the
// port number of app. The caller may modify the result.
func ShortFields(app *v1alpha1.Application) []ShortField {
	fields := make([]ShortField, len(shortRows))
	for i, row := range shortRows {
		fields[i] = ShortField{Name: row.name, Kind: row.childKind(), Path: row.path(app), Copied: !row.derived && !row.common}
	}
	return fields
}

// shortRow defines a short field. The builder of its child sets it by name.
type shortRow struct {
	name string
	// kind is the kind of the child. It defaults to the Deployment.
	kind *Kind
	// in returns the path of the parent in the child. as is the field's name there, and defaults to name.
	in func(*v1alpha1.Application) fieldpath.Path
	as string

	// validatedByCRD marks a copied field that the CRD and validateSpec validate, and that
	// is the source of its path even while it is unset. The other copied fields are parsed like a partial object.
	validatedByCRD bool
	// common marks a copied field that every child gets. It gives way to the child's own short fields and partial object.
	common bool
	// derived marks a field that is not a plain copy.
	derived bool
	// source implements [Sources.Of] for a derived field. rest is relative to the row's path.
	source func(app *v1alpha1.Application, rest fieldpath.Path) (Source, bool)
}

var shortRows = []shortRow{
	{name: "image", in: mainContainer, validatedByCRD: true},
	{name: "imagePullPolicy", in: mainContainer, validatedByCRD: true},
	{name: "command", in: mainContainer, validatedByCRD: true},
	{name: "args", in: mainContainer, validatedByCRD: true},
	{name: "env", in: mainContainer, validatedByCRD: true},
	{name: "envFrom", in: mainContainer, validatedByCRD: true},
	{name: "resources", in: mainContainer, validatedByCRD: true},
	{name: "livenessProbe", in: mainContainer, validatedByCRD: true},
	{name: "readinessProbe", in: mainContainer, validatedByCRD: true},
	{name: "startupProbe", in: mainContainer, validatedByCRD: true},
	{name: "lifecycle", in: mainContainer},
	{name: "securityContext", in: mainContainer},
	{name: "volumeMounts", in: mainContainer},

	{name: "volumes", in: podSpec},
	{name: "initContainers", in: podSpec},
	{name: "serviceAccountName", in: podSpec},
	{name: "automountServiceAccountToken", in: podSpec},
	{name: "imagePullSecrets", in: podSpec},
	{name: "podLabels", in: podMetadata, as: "labels"},
	{name: "podAnnotations", in: podMetadata, as: "annotations"},
	{name: "podSecurityContext", in: podSpec, as: "securityContext"},
	{name: "nodeSelector", in: podSpec},
	{name: "tolerations", in: podSpec},
	{name: "affinity", in: podSpec},
	{name: "topologySpreadConstraints", in: podSpec},
	{name: "terminationGracePeriodSeconds", in: podSpec},
	{name: "priorityClassName", in: podSpec},

	{name: "strategy", in: childSpec},
	{name: "revisionHistoryLimit", in: childSpec},
	{name: "progressDeadlineSeconds", in: childSpec},
	{name: "minReadySeconds", in: childSpec},
	{name: "replicas", in: childSpec, validatedByCRD: true},

	{name: "serviceLabels", kind: ServiceKind, in: childMetadata, as: "labels"},
	{name: "serviceAnnotations", kind: ServiceKind, in: childMetadata, as: "annotations"},
	{name: "labels", in: childMetadata, common: true},

	{name: "containerName", in: mainContainer, as: "name", derived: true},
	{name: "port", in: mainContainer, as: "ports", derived: true, source: containerPortSource},
	{name: "portName", in: mainPort, as: "name", derived: true},
	{name: "protocol", in: mainPort, derived: true},
	{name: "additionalPorts", in: mainContainer, as: "ports", derived: true},
	{name: "selector", in: childSpec, derived: true},
	{name: "expose", kind: ServiceKind, in: childSpec, as: "type", derived: true, source: exposeSource},
	{name: "servicePort", kind: ServiceKind, in: childSpec, as: "ports", derived: true, source: servicePortSource},
	{name: "servicePortName", kind: ServiceKind, in: mainServicePort, as: "name", derived: true},
	{name: "appProtocol", kind: ServiceKind, in: mainServicePort, derived: true},
	{name: "nodePort", kind: ServiceKind, in: mainServicePort, derived: true},
	{name: "targetPortsByNumber", kind: ServiceKind, in: mainServicePort, as: "targetPort", derived: true},
	{name: "serviceName", kind: ServiceKind, in: childMetadata, as: "name", derived: true},
}

func (r *shortRow) childKind() *Kind { return cmp.Or(r.kind, DeploymentKind) }

func (r *shortRow) childName() string { return cmp.Or(r.as, r.name) }

// path returns the path of the field in the child.
func (r *shortRow) path(app *v1alpha1.Application) fieldpath.Path {
	return append(r.in(app), fieldpath.FieldNameElement(r.childName()))
}

// isParsed reports whether the field is validated and normalized like a partial object.
func (r *shortRow) isParsed() bool { return !r.validatedByCRD && !r.derived }

// shortRowAt returns the first row, other than a common one, whose path contains a field of a child, and the rest of the
// field's path. The row is nil if there is none.
func shortRowAt(app *v1alpha1.Application, kind string, path fieldpath.Path) (*shortRow, fieldpath.Path) {
	for i := range shortRows {
		row := &shortRows[i]
		// The name is compared first, because building each row's path would make every lookup allocate.
		hasName := func(e fieldpath.PathElement) bool { return e.FieldName != nil && *e.FieldName == row.childName() }
		if row.common || row.childKind().Kind != kind || !slices.ContainsFunc(path, hasName) {
			continue
		}
		if root := row.path(app); len(path) >= len(root) && path[:len(root)].Equals(root) {
			return row, path[len(root):]
		}
	}
	return nil, nil
}

func childMetadata(*v1alpha1.Application) fieldpath.Path { return fieldpath.MakePathOrDie("metadata") }

func childSpec(*v1alpha1.Application) fieldpath.Path { return fieldpath.MakePathOrDie("spec") }

func podMetadata(*v1alpha1.Application) fieldpath.Path {
	return fieldpath.MakePathOrDie("spec", "template", "metadata")
}

func podSpec(*v1alpha1.Application) fieldpath.Path {
	return fieldpath.MakePathOrDie("spec", "template", "spec")
}

// mainContainer returns the path, in the Deployment, of the container that runs spec.image.
func mainContainer(app *v1alpha1.Application) fieldpath.Path {
	return fieldpath.MakePathOrDie("spec", "template", "spec", "containers", fieldpath.KeyByFields("name", app.ContainerName()))
}

// mainPort returns the path of spec.port in the Deployment. Without spec.port it selects port 0, which cannot exist.
func mainPort(app *v1alpha1.Application) fieldpath.Path {
	return append(mainContainer(app), portsField, portItem("containerPort", ptr.Deref(app.Spec.Port, 0), cmp.Or(app.Spec.Protocol, corev1.ProtocolTCP)))
}

// mainServicePort is like mainPort, for the Service.
func mainServicePort(app *v1alpha1.Application) fieldpath.Path {
	return append(childSpec(app), portsField, portItem("port", ptr.Deref(app.ServicePort(), 0), cmp.Or(app.Spec.Protocol, corev1.ProtocolTCP)))
}

// ImagePath returns the path to which spec.image is copied in the Deployment.
func ImagePath(app *v1alpha1.Application) fieldpath.Path {
	return append(mainContainer(app), fieldpath.FieldNameElement("image"))
}
