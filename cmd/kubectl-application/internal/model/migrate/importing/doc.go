// Package importing plans the command import: it finds the objects that belong to a Deployment, has package conversion
// turn them into an Application, and predicts their adoption. It sends reads and dry runs.
package importing
