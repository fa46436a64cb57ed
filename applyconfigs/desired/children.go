package desired

import (
	"errors"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/partial"
	"mycompany.io/application-operator/applyconfigs/plan"
	"mycompany.io/application-operator/applyconfigs/record"
)

// Children are the apply configurations of all children of an Application.
type Children struct {
	// Deployment is never nil.
	Deployment any
	// Service is nil if none is wanted.
	Service any
	// decoration is what gives way to other managers, and stated what the partial objects say, by kind.
	decoration, stated map[string]*fieldpath.Set
}

// ForApplication returns the children that app wants: what the fields of its spec ask for, with spec.deployment and
// spec.service merged over it. Types knows the schemas of the children. The Application must come from the API server: its
// UID goes into the owner references.
//
// The error is a *partial.InvalidError, with everything that is wrong in both, if spec.deployment or spec.service cannot
// be merged. Only a change of the spec helps then.
func ForApplication(types apimanagedfields.TypeConverter, app *v1alpha1.Application) (*Children, error) {
	invalid := beyondApply(&app.Spec)
	children := &Children{decoration: map[string]*fieldpath.Set{}, stated: map[string]*fieldpath.Set{}}
	merge := func(part override, raw *runtime.RawExtension, config any) (any, error) {
		merged, stated, err := part.merge(types, app, raw, config)
		if problems := (*partial.InvalidError)(nil); errors.As(err, &problems) {
			invalid.Join(problems)
			return config, nil
		}
		_, decoration := byDefault(app, part.kind.Kind)
		children.decoration[part.kind.Kind], children.stated[part.kind.Kind] = decoration.Difference(stated).Union(rewrittenIn(stated)), stated
		return merged, err
	}

	deployment, err := Deployment(app)
	if err != nil {
		return nil, err
	}
	if children.Deployment, err = merge(deploymentOverride, app.Spec.Deployment, deployment); err != nil {
		return nil, err
	}
	var service any
	if config := Service(app); config != nil {
		followPortName(app, children.Deployment, config)
		service = config
	}
	if children.Service, err = merge(serviceOverride, app.Spec.Service, service); err != nil {
		return nil, err
	}
	if children.Service != nil && isPortless(children.Service) {
		invalid.Add(partial.Problem{Path: "spec.expose", Message: "a Service needs a port: set spec.port, or ports in spec.service.spec.ports"})
	}
	if err := invalid.OrNil(); err != nil {
		return nil, err
	}
	return children, nil
}

// followPortName makes the Service lead to the name that spec.deployment gives to spec.port.
func followPortName(app *v1alpha1.Application, deployment any, service *corev1ac.ServiceApplyConfiguration) {
	merged, isMerged := deployment.(*unstructured.Unstructured)
	if !isMerged || app.Spec.Port == nil {
		return
	}
	if name, isNamed := ownership.ValueAt(merged.Object, portNamePath(app)).(string); isNamed {
		service.Spec.Ports[0].WithTargetPort(intstr.FromString(name))
	}
}

// isPortless reports whether a Service has neither a port nor leave to be without.
func isPortless(service any) bool {
	if merged, isMerged := service.(*unstructured.Unstructured); isMerged {
		return ownership.ValueAt(merged.Object, fieldpath.MakePathOrDie("spec", "ports")) == nil &&
			ownership.ValueAt(merged.Object, fieldpath.MakePathOrDie("spec", "clusterIP")) != corev1.ClusterIPNone
	}
	config, isConfig := service.(*corev1ac.ServiceApplyConfiguration)
	return isConfig && len(config.Spec.Ports) == 0
}

// Intent returns the intent for the child of a kind, or nil if none is wanted. Types knows the schema of the kind. The error
// wraps ownership.ErrInvalid if the child does not fit it.
func (c *Children) Intent(types apimanagedfields.TypeConverter, kind string) (*ownership.Intent, error) {
	config := map[string]any{DeploymentKind.Kind: c.Deployment, ServiceKind.Kind: c.Service}[kind]
	if config == nil {
		return nil, nil
	}
	intent, err := ownership.NewIntent(types, record.Operator, config)
	if err != nil {
		return nil, err
	}
	return intent.WithDefaults(c.decoration[kind].Difference(portsInUse(intent, c.decoration[kind]))), nil
}

// portsInUse returns those of some fields that are the name of a container's port by which a probe or hook of the container knows it.
func portsInUse(intent *ownership.Intent, fields *fieldpath.Set) *fieldpath.Set {
	inUse := fieldpath.NewSet()
	fields.Iterate(func(path fieldpath.Path) {
		item := len(path) - 2
		if path[item].Key == nil {
			return
		}
		name, _ := intent.Value(path)
		container := path[:item-1]
		managedfields.Inside(intent.Fields(), container).Iterate(func(inside fieldpath.Path) {
			if !inside[len(inside)-1].Equals(probedPort) {
				return
			}
			if port, _ := intent.Value(append(container.Copy(), inside...)); port == name {
				inUse.Insert(path.Copy())
			}
		})
	})
	return inUse
}

// probedPort is the field of a probe's or hook's handler that holds the port.
var probedPort = fieldpath.FieldNameElement("port")

// Intents returns an intent for each child that app wants, by kind. The error is that of ForApplication, or wraps
// ownership.ErrInvalid.
func Intents(types apimanagedfields.TypeConverter, app *v1alpha1.Application) (map[string]*ownership.Intent, error) {
	children, err := ForApplication(types, app)
	if err != nil {
		return nil, err
	}
	intents, invalid := map[string]*ownership.Intent{}, &partial.InvalidError{}
	for _, kind := range Kinds {
		intent, err := children.Intent(types, kind.Kind)
		if err != nil {
			return nil, err
		}
		if intent != nil {
			intents[kind.Kind] = intent
			contradictions(app, intent, children.stated[kind.Kind], invalid)
		}
	}
	if err := invalid.OrNil(); err != nil {
		return nil, err
	}
	return intents, nil
}

// contradictions reports what of a partial object excludes what other fields of the spec set.
func contradictions(app *v1alpha1.Application, intent *ownership.Intent, stated *fieldpath.Set, problems *partial.InvalidError) {
	if stated.Empty() {
		return
	}
	sources := SourcesOf(app)
	for _, c := range plan.Contradictions(intent, intent.Fields().Difference(stated)) {
		if problems.Full() {
			problems.More++
			continue
		}
		here, _ := sources.Of(intent.Kind(), c.Field)
		there, _ := sources.Of(intent.Kind(), c.Beside)
		problems.Add(partial.Problem{
			Path:    strings.TrimPrefix(here.Path.String(), "."),
			Message: fmt.Sprintf("it cannot be combined with %s: change or remove one of the two", strings.TrimPrefix(there.Path.String(), ".")),
		})
	}
}
