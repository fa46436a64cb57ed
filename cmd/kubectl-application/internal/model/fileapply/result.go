// Package fileapply presents a toolapply.AppliedFile to package diffview.
package fileapply

import "mycompany.io/application-operator/cmd/kubectl-application/internal/model/toolapply"

// Result is an Application after the apply of a file.
type Result struct {
	*toolapply.AppliedFile

	Method Command
}

// Command is the command that applies a file. Its Mode is empty if there is no file, or if the Application is new.
type Command struct{ Mode string }

func (c Command) String() string { return c.Mode }

// Of adds the command to an applied file.
func Of(file *toolapply.AppliedFile) *Result {
	r := &Result{AppliedFile: file}
	if file.Stored != nil {
		r.Method.Mode = file.Method.KubectlCommand()
	}
	return r
}
