package cli

import (
	"errors"

	"github.com/spf13/cobra"
)

// Exit codes. Commands that report their result by exit code follow diff(1): 1 means that something was found, and 2
// means an error. All other commands exit with 1 on an error.
const (
	ExitSuccess = 0
	ExitFound   = 1
	ExitFailure = 1
	ExitTrouble = 2
)

// ExitError makes the plugin exit with Code. If Err is nil, no error message is printed.
type ExitError struct {
	Code int
	Err  error
}

func (e *ExitError) Error() string {
	if e.Err == nil {
		return ""
	}
	return e.Err.Error()
}

func (e *ExitError) Unwrap() error { return e.Err }

var errFound = &ExitError{Code: ExitFound}

// Found returns the error that makes a command exit silently with ExitFound, for example after it has listed conflicts.
func Found() error { return errFound }

const troubleAnnotation = "application.mycompany.io/answers-by-exit-code"

// UseDiffExitCodes makes every error of the command, including invalid flags, exit with ExitTrouble. That keeps exit
// code 1 free for ExitFound.
func UseDiffExitCodes(command *cobra.Command) *cobra.Command {
	if command.Annotations == nil {
		command.Annotations = map[string]string{}
	}
	command.Annotations[troubleAnnotation] = ""
	return command
}

// ExitCode returns the exit code for the error that a command returned. The command is nil if the arguments matched
// none.
func ExitCode(command *cobra.Command, err error) int {
	if err == nil {
		return ExitSuccess
	}
	if exit, ok := errors.AsType[*ExitError](err); ok {
		return exit.Code
	}
	if command != nil {
		if _, ok := command.Annotations[troubleAnnotation]; ok {
			return ExitTrouble
		}
	}
	return ExitFailure
}
