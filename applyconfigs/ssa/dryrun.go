package ssa

import (
	"reflect"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// dryRunClientType is the unexported type of the wrapper that client.NewDryRunClient and client.Options.DryRun create.
var dryRunClientType = reflect.TypeOf(client.NewDryRunClient(nil))

// isDryRun reports whether a call stores nothing. The response to a dry run has the old resourceVersion, so a change would
// otherwise pass for a no-op.
func (a *Applier) isDryRun(o Options) bool {
	return o.DryRun || reflect.TypeOf(a.Client) == dryRunClientType
}
