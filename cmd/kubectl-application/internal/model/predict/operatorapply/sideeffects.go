package operatorapply

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/controllers/childplan/endpoints"
	"mycompany.io/application-operator/controllers/decode"
)

// SideEffects are the harmful results of a reconcile that a diff does not make obvious.
type SideEffects struct {
	// Overlap lists the PodDisruptionBudgets that would select the same pods.
	Overlap snapshot.Overlap
	// Renamed lists the ports of the Service that would get another name. kube-proxy identifies a port by its name, so
	// it finds no endpoints until the EndpointSlices have the new name too.
	Renamed []RenamedPort
	// CanKeepNames is set if the Service would be valid with the old names.
	CanKeepNames bool
	// Moved lists the ports of the Service that would get another number. Retargeted lists those that could not reach the old and
	// the new pods together.
	Moved, Retargeted []ChangedPort
	// Warnings are sentences about references to ports or labels that the pods would lack, and about lost values of other managers.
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
// It calls listServices only if a container port would be removed.
func SideEffectsOf(outcomes []*Outcome, budgets []snapshot.Budget, listServices func() children.Services) (effects SideEffects, err error) {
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
		if err := effects.addRemoved(o); err != nil {
			return SideEffects{}, err
		}
	}
	effects.Overlap = snapshot.FindOverlap(budgets, deployment, nil)
	if deployment == nil {
		return effects, nil
	}
	for _, o := range outcomes {
		if err := effects.addDeselected(pods, o, deployment); err != nil {
			return SideEffects{}, err
		}
	}
	err = effects.addPorts(pods, ports, deployment, listServices)
	return effects, err
}

// addDeselected adds a warning if an outcome is a Service that would not select the next pods, unless the same selector misses
// the pods already.
func (e *SideEffects) addDeselected(pods, o *Outcome, next *appsv1.Deployment) error {
	if o.Child.Object != appobject.Service || o.After == nil {
		return nil
	}
	before, beforeErr := typed[corev1.Service](o.Before)
	after, afterErr := typed[corev1.Service](o.After)
	running, runningErr := typed[appsv1.Deployment](pods.Before)
	if err := errors.Join(beforeErr, afterErr, runningErr); err != nil {
		return err
	}
	if len(after.Spec.Selector) == 0 || endpoints.Selects(&after.Spec, &next.Spec.Template) {
		return nil
	}
	keepsSelector := before != nil && maps.Equal(before.Spec.Selector, after.Spec.Selector)
	selectsRunningPods := running != nil && endpoints.Selects(&after.Spec, &running.Spec.Template)
	if keepsSelector && !selectsRunningPods {
		return nil
	}
	e.Warnings = append(e.Warnings, fmt.Sprintf(
		"%s would select none of the Application's pods, because their labels would not match %s: correct the labels or that selector",
		o.Child.Reference(), labels.Set(after.Spec.Selector)))
	return nil
}

// addRemoved adds a warning if a child would lose values of other managers.
func (e *SideEffects) addRemoved(o *Outcome) error {
	if o.Effect != Changed {
		return nil
	}
	warning, err := o.Child.RemovalWarning(o.action.Apply.Live, o.After)
	if warning != "" {
		e.Warnings = append(e.Warnings, warning)
	}
	return err
}

// addPorts adds the effects of the next Deployment's ports. The outcome for the Service may be nil.
func (e *SideEffects) addPorts(pods, ports *Outcome, next *appsv1.Deployment, listServices func() children.Services) error {
	warnings, _ := children.Check(pods.Child.App, pods.After) // the dry run reports the API server's validation errors
	e.Warnings = append(e.Warnings, warnings...)
	before, err := typed[appsv1.Deployment](pods.Before)
	if err != nil || before == nil {
		return err
	}
	var own *children.Child
	if ports != nil {
		own = ports.Child
		e.Moved, e.Retargeted, err = ports.changedPorts(&before.Spec.Template, &next.Spec.Template)
		if err != nil {
			return err
		}
	}
	var others children.Services
	releases := children.Releases{Current: &next.Spec.Template, Earlier: []*corev1.PodTemplateSpec{&before.Spec.Template}}
	if releases.HasRemovedPort() {
		others = listServices()
	}
	for _, stale := range releases.StaleReferences(own, others) {
		e.Warnings = append(e.Warnings, stale.Message)
	}
	return nil
}

// budgetsAfter returns the budgets of the namespace after the outcome for one of them.
func (o *Outcome) budgetsAfter(before []snapshot.Budget) ([]snapshot.Budget, error) {
	after := slices.DeleteFunc(slices.Clone(before), func(b snapshot.Budget) bool { return b.Name == o.Child.Object.Name(o.Child.App) })
	budget, err := typed[policyv1.PodDisruptionBudget](o.After)
	if err != nil || budget == nil {
		return after, err
	}
	return append(after, snapshot.BudgetOf(budget)), nil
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

// renamedPorts returns the ports whose predecessors have another name. The port with the number main is generated from spec.port.
func renamedPorts(before, after []corev1.ServicePort, main int32) (renamed []RenamedPort, canKeepNames bool) {
	oldNames := sets.Set[string]{}
	for _, port := range after {
		oldName := port.Name
		if n := predecessor(before, after, port, port.Port == main); n >= 0 {
			oldName = before[n].Name
		}
		oldNames.Insert(oldName)
		if oldName != port.Name {
			renamed = append(renamed, RenamedPort{ServicePort: port, OldName: oldName})
		}
	}
	// Names must be unique, and only a single port may be unnamed.
	areUnique := len(oldNames) == len(after)
	lacksName := len(after) != 1 && oldNames.Has("")
	return renamed, areUnique && !lacksName
}

// typed converts an object to its Go type. It returns nil for nil.
func typed[T appsv1.Deployment | corev1.Service | policyv1.PodDisruptionBudget](object *unstructured.Unstructured) (*T, error) {
	if object == nil {
		return nil, nil
	}
	return decode.As[T](object)
}
