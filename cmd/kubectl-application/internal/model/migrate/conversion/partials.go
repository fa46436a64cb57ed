package conversion

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/desired/partial"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/spec"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// errOrder means that the built child matches the existing object except for the order of a list.
var errOrder = errors.New("the entries of a list would be in another order")

// remainder returns the fields of target that the generated child lacks, as a partial object. If ordered is set, it
// also names every item of the lists that may be in another order, which fixes their order.
func (c *converter) remainder(target *unstructured.Unstructured, generated any, ordered bool) (*runtime.RawExtension, error) {
	built, err := c.applied(generated)
	if err != nil {
		return nil, err
	}
	whole, err := c.types.ObjectToTyped(target)
	if err != nil {
		return nil, err
	}
	fields, err := whole.ToFieldSet()
	if err != nil {
		return nil, err
	}
	inTarget, inBuilt := ownership.ValuesIn(target.Object), ownership.ValuesIn(built.Object)
	missing := managedfields.Select(fields.Leaves(), func(path fieldpath.Path) bool {
		if isIdentity(path) {
			return false
		}
		if !reflect.DeepEqual(inTarget(path), inBuilt(path)) {
			return true
		}
		return ordered && ownership.IsKey(path) && mayBeReordered(target, built, path[:len(path)-2])
	})
	content, _ := whole.ExtractItems(missing, typed.WithAppendKeyFields()).AsValue().Unstructured().(map[string]any)
	if len(content) == 0 {
		return nil, nil
	}
	encoded, err := json.Marshal(content)
	return &runtime.RawExtension{Raw: encoded}, err
}

// addProtocols writes the default protocol into the ports of a partial object. Otherwise the API server adds it to the
// Application, which Terraform and Argo CD report as a difference from the file.
func addProtocols(object *runtime.RawExtension) error {
	if object == nil {
		return nil
	}
	content := &unstructured.Unstructured{Object: spec.ContentOf(object)}
	WriteProtocols(content)
	var err error
	object.Raw, err = json.Marshal(content.Object)
	return err
}

// WriteProtocols writes the default protocol into the ports of a Deployment or a Service.
func WriteProtocols(content *unstructured.Unstructured) {
	ports := itemsAt(content, "spec", "ports")
	for _, container := range containersOf(content) {
		ports = append(ports, items(container["ports"])...)
	}
	withProtocol(ports)
}

// withProtocol writes the protocol into the ports that use the default, TCP.
func withProtocol(ports []map[string]any) {
	for _, port := range ports {
		if isTCP(port) {
			port["protocol"] = string(corev1.ProtocolTCP)
		}
	}
}

// isIdentity reports whether a field identifies the object: its API version, kind, name or namespace.
func isIdentity(path fieldpath.Path) bool {
	switch path.String() {
	case ".apiVersion", ".kind", ".metadata.name", ".metadata.namespace":
		return true
	}
	return false
}

// mayBeReordered reports whether some entries of a list are in the generated child and others are not, or the list has several
// ports of a Service, which are generated in the container's order.
func mayBeReordered(target, built *unstructured.Unstructured, list fieldpath.Path) bool {
	all, _ := ownership.ValueAt(target.Object, list).([]any)
	some, _ := ownership.ValueAt(built.Object, list).([]any)
	isPartlyGenerated := len(some) > 0 && len(some) < len(all)
	hasSeveralServicePorts := len(some) > 1 && target.GetKind() == desired.ServiceKind.Kind
	return isPartlyGenerated || hasSeveralServicePorts
}

// applied returns an apply configuration in the form in which the operator sends it.
func (c *converter) applied(config any) (*unstructured.Unstructured, error) {
	intent, err := ownership.NewIntent(c.types, managedfields.Applier(v1alpha1.FieldManager), config)
	if err != nil {
		return nil, err
	}
	return intent.Object(), nil
}

// checkEqual returns an error that lists the differences between an apply configuration and the target. It ignores
// metadata that the operator adds, such as labels and owner references, which do not affect the running pods.
func (c *converter) checkEqual(target *unstructured.Unstructured, config any) error {
	built, err := c.applied(config)
	if err != nil {
		return err
	}
	want, err := c.types.ObjectToTyped(target)
	if err != nil {
		return err
	}
	got, err := c.types.ObjectToTyped(built)
	if err != nil {
		return err
	}
	difference, err := want.Compare(got)
	if err != nil {
		return err
	}
	var changes []string
	for _, part := range []struct {
		verb   string
		fields *fieldpath.Set
	}{{"drop", difference.Removed}, {"change", difference.Modified}, {"add", difference.Added}} {
		part.fields.Leaves().Iterate(func(path fieldpath.Path) {
			if path[0].FieldName == nil || *path[0].FieldName != "metadata" || part.verb != "add" {
				changes = append(changes, part.verb+" "+partial.PathString(path))
			}
		})
	}
	switch {
	case len(changes) > 0:
		return fmt.Errorf("for %s %s the operator would %s", target.GetKind(), printable.Text(target.GetName()), words.JoinFirst(changes))
	case !reflect.DeepEqual(target.Object["spec"], built.Object["spec"]):
		return errOrder
	}
	return nil
}
