// Package adopt plans the adoption of existing objects by an Application, for the commands adopt and import: which objects
// need the user's consent, and which claims of their former owners are dropped. The package sends reads and dry runs, and
// package write carries the plan out.
package adopt
