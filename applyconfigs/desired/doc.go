// Package desired turns an Application into the apply configurations of its children.
//
// Its functions are pure. Each call builds a new configuration that contains only the fields that the operator owns.
//
// A configuration has no empty lists or maps, because they can bump the resourceVersion at each apply
// (https://github.com/kubernetes/kubernetes/issues/124050). It also omits the API server's defaults, because an owned
// default would conflict with a manager that sets the field later. Only the defaults inside atomic structs are
// included, since such a struct is owned as a whole anyway.
package desired
