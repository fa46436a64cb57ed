// Command typeschemas writes the schemas of Applications and of their children as Go values, for `make generate`.
package main

import (
	"fmt"
	"os"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/client-go/applyconfigurations"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	gatewayac "sigs.k8s.io/gateway-api/applyconfiguration"
	smdschema "sigs.k8s.io/structured-merge-diff/v6/schema"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs"
	"mycompany.io/application-operator/applyconfigs/desired"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "typeschemas:", err)
		os.Exit(1)
	}
}

func run() error {
	scheme := runtime.NewScheme()
	if err := clientgoscheme.AddToScheme(scheme); err != nil {
		return err
	}
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		return err
	}
	needed := types{}
	if err := needed.addKind(applyconfigs.NewTypeConverter(scheme), v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind)); err != nil {
		return err
	}
	if err := desired.AddToScheme(scheme); err != nil {
		return err
	}
	builtIn := applyconfigurations.NewTypeConverter(scheme)
	for _, child := range desired.Table {
		from := builtIn
		if child.Kind.Group == gatewayv1.GroupName {
			from = gatewayac.NewTypeConverter(scheme)
		}
		if err := needed.addKind(from, child.Kind.GroupVersionKind); err != nil {
			return err
		}
	}
	source, err := write(needed)
	if err != nil {
		return err
	}
	_, err = os.Stdout.Write(source)
	return err
}

// types holds the schema definitions that the added kinds need, by name.
type types map[string]smdschema.TypeDef

func (t types) addKind(from apimanagedfields.TypeConverter, gvk schema.GroupVersionKind) error {
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(gvk)
	empty, err := from.ObjectToTyped(object)
	if err != nil {
		return fmt.Errorf("%s: %w", gvk, err)
	}
	return t.add(empty.Schema(), empty.TypeRef())
}

// add adds the referenced type and, recursively, the types that it references.
func (t types) add(from *smdschema.Schema, ref smdschema.TypeRef) error {
	atom := ref.Inlined
	if ref.NamedType != nil {
		def, found := from.FindNamedType(*ref.NamedType)
		if !found {
			return fmt.Errorf("there is no type %s", *ref.NamedType)
		}
		if known, isKnown := t[def.Name]; isKnown {
			if !known.Equals(&def) && !strings.HasPrefix(def.Name, "io.k8s.apimachinery.") { // other modules may have older copies of these
				return fmt.Errorf("two types are called %s", def.Name)
			}
			return nil
		}
		t[def.Name] = def
		atom = def.Atom
	}
	if atom.List != nil {
		if err := t.add(from, atom.List.ElementType); err != nil {
			return err
		}
	}
	if atom.Map == nil {
		return nil
	}
	for i := range atom.Map.Fields {
		if err := t.add(from, atom.Map.Fields[i].Type); err != nil {
			return err
		}
	}
	return t.add(from, atom.Map.ElementType)
}
