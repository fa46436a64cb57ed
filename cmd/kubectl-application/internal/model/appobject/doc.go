// Package appobject names the objects of an Application, as the flag --object does, and provides their schemas.
package appobject
