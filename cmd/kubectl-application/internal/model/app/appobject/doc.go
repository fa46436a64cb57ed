// Package appobject identifies an Application and its children by the values of the flag --object, and provides their
// schemas. It sends no requests.
package appobject
