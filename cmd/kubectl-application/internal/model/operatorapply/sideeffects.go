package operatorapply

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
)

// SideEffects are the harmful results of a reconcile that a diff does not make obvious.
type SideEffects struct {
	// Overlap lists the PodDisruptionBudgets that would select the same pods.
	Overlap state.Overlap
	// Renamed lists the ports of the Service that would get another name. kube-proxy identifies a port by its name, so
	// it finds no endpoints until the EndpointSlices have the new name too.
	Renamed []RenamedPort
	// CanKeepNames is set if the Service would be valid with the old names.
	CanKeepNames bool
	// Warnings are sentences about references to ports that the pods would lack.
	Warnings []string
}

// RenamedPort is a port of a Service after the reconcile, with its name before it.
type RenamedPort struct {
	corev1.ServicePort

	OldName string
	// SpecPort is the index in the Application's Ports of the port whose servicePortName can keep the old name. It is -1
	// if spec.service defines the port or its name.
	SpecPort int
}

// SideEffectsOf returns the side effects of the outcomes for one Application. Budgets are those of its namespace.
func SideEffectsOf(outcomes []*Outcome, budgets []state.Budget) (effects SideEffects, err error) {
	var pods, ports *Outcome
	var deployment *appsv1.Deployment
	for _, o := range outcomes {
		switch o.Child.Object.GroupVersionKind().Kind {
		case "Deployment":
			pods = o
			deployment, err = typed[appsv1.Deployment](o.After)
		case "Service":
			ports = o
			effects.Renamed, effects.CanKeepNames, err = o.renamedPorts()
		case "PodDisruptionBudget":
			budgets, err = o.budgetsAfter(budgets)
		}
		if err != nil {
			return SideEffects{}, err
		}
	}
	effects.Overlap = state.FindOverlap(budgets, deployment, nil)
	if deployment != nil {
		effects.Warnings, err = portWarnings(pods, ports, deployment)
	}
	return effects, err
}

// portWarnings returns the warnings about references to ports that the next Deployment lacks. The outcome for the Service
// may be nil.
func portWarnings(pods, ports *Outcome, next *appsv1.Deployment) ([]string, error) {
	warnings, _ := children.Check(pods.Child.App, pods.After) // the dry run reports what the API server rejects
	before, err := typed[appsv1.Deployment](pods.Before)
	if err != nil || before == nil || ports == nil {
		return warnings, err
	}
	releases := children.Releases{Current: &next.Spec.Template, Earlier: []*corev1.PodTemplateSpec{&before.Spec.Template}}
	return append(warnings, ports.Child.StaleTargets(releases)...), nil
}

// budgetsAfter returns the budgets of the namespace after the outcome for one of them.
func (o *Outcome) budgetsAfter(before []state.Budget) ([]state.Budget, error) {
	after := slices.DeleteFunc(slices.Clone(before), func(b state.Budget) bool { return b.Name == o.Child.Object.Name(o.Child.App) })
	budget, err := typed[policyv1.PodDisruptionBudget](o.After)
	if err != nil || budget == nil {
		return after, err
	}
	return append(after, state.BudgetOf(budget)), nil
}

func (o *Outcome) renamedPorts() (renamed []RenamedPort, canKeepNames bool, err error) {
	before, err := typed[corev1.Service](o.Before)
	if err != nil || before == nil {
		return nil, false, err
	}
	after, err := typed[corev1.Service](o.After)
	if err != nil || after == nil {
		return nil, false, err
	}
	renamed, canKeepNames = renamedPorts(before.Spec.Ports, after.Spec.Ports, ptr.Deref(o.Child.App.ServicePort(), 0))
	sources := desired.SourcesOf(o.Child.App)
	for i := range renamed {
		port := &renamed[i]
		name := fieldpath.MakePathOrDie("spec", "ports", fieldpath.KeyByFields("port", int64(port.Port), "protocol", string(port.Protocol)), "name")
		port.SpecPort = o.Child.SpecPort(port.ServicePort)
		if source, _ := sources.Of(desired.ServiceKind.Kind, name); source.Partial != "" {
			port.SpecPort = -1
		}
	}
	return renamed, canKeepNames, nil
}

// renamedPorts pairs ports by number and protocol. The port with the number main, which is generated from spec.port,
// may change both its number and its name: it then succeeds the only port that has disappeared.
func renamedPorts(before, after []corev1.ServicePort, main int32) (renamed []RenamedPort, canKeepNames bool) {
	indexOf := func(ports []corev1.ServicePort, port corev1.ServicePort) int {
		return slices.IndexFunc(ports, func(p corev1.ServicePort) bool { return p.Port == port.Port && p.Protocol == port.Protocol })
	}
	hasName := func(ports []corev1.ServicePort, name string) bool {
		return slices.ContainsFunc(ports, func(p corev1.ServicePort) bool { return p.Name == name })
	}
	gone := slices.DeleteFunc(slices.Clone(before), func(p corev1.ServicePort) bool { return indexOf(after, p) >= 0 || hasName(after, p.Name) })
	oldNames := sets.Set[string]{}
	for _, port := range after {
		oldName := port.Name
		if n := indexOf(before, port); n >= 0 {
			oldName = before[n].Name
		} else if port.Port == main && len(gone) == 1 && gone[0].Protocol == port.Protocol && !hasName(before, port.Name) {
			oldName = gone[0].Name
		}
		if oldNames.Insert(oldName); oldName != port.Name {
			renamed = append(renamed, RenamedPort{ServicePort: port, OldName: oldName})
		}
	}
	// Names must be unique, and only a single port may be unnamed.
	return renamed, len(oldNames) == len(after) && (len(after) == 1 || !oldNames.Has(""))
}

// typed converts an object to its Go type. It returns nil for nil.
func typed[T appsv1.Deployment | corev1.Service | policyv1.PodDisruptionBudget](object *unstructured.Unstructured) (*T, error) {
	if object == nil {
		return nil, nil
	}
	converted := new(T)
	return converted, runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, converted)
}
