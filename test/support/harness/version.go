package harness

import (
	"fmt"

	"k8s.io/apimachinery/pkg/util/version"
	"k8s.io/client-go/discovery"
)

// SkipBefore skips a test, by the skip of its framework, where the API server is older than the minor of Kubernetes since which
// what the test relies on holds.
func (e *Environment) SkipBefore(minor, what string, skip func(message string, callerSkip ...int)) error {
	client, err := discovery.NewDiscoveryClientForConfig(e.Config())
	if err != nil {
		return err
	}
	info, err := client.ServerVersion()
	if err != nil {
		return fmt.Errorf("asking the API server for its version: %w", err)
	}
	server, err := version.ParseGeneric(info.GitVersion)
	if err != nil {
		return err
	}
	if server.LessThan(version.MustParseGeneric(minor)) {
		skip(fmt.Sprintf("%s since Kubernetes %s, and this is %s", what, minor, info.GitVersion))
	}
	return nil
}
