// Package importing finds the objects that belong to a Deployment, converts them to an Application, and predicts their
// adoption.
package importing
