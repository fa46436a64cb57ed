// Package managedfields decodes metadata.managedFields, and looks up which field managers own which fields of an object.
package managedfields
