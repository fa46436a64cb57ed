// Package yamlview prints a tree of fields as YAML with the owners beside each line. The owners are comments, so the
// output is a valid YAML document.
package yamlview
