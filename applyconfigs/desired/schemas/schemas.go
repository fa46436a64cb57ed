// Package schemas contains the Server-Side Apply schemas of Applications and their children, which say which lists have
// keys and which values are atomic. client-go has the schemas of all built-in kinds, but as text. Parsing that text
// takes longer than the rest of the operator's start-up, and needs more memory than a thousand Applications.
package schemas

import (
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/schema"
	"sigs.k8s.io/structured-merge-diff/v6/typed"
)

// NewTypeConverter returns a converter for Applications and their children. The scheme must have their Go types.
func NewTypeConverter(scheme *runtime.Scheme) managedfields.TypeConverter {
	return managedfields.NewSchemeTypeConverter(scheme, parser)
}

var parser = &typed.Parser{Schema: schema.Schema{Types: types}}
