package harness

import (
	"fmt"

	"k8s.io/apimachinery/pkg/util/version"
	"k8s.io/client-go/discovery"
)

// SkipBefore calls skip, such as Ginkgo's Skip, if the API server is older than the given Kubernetes minor version.
// feature describes the behaviour that the test relies on, for the skip message.
func (e *Environment) SkipBefore(minor, feature string, skip func(message string, callerSkip ...int)) error {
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
		skip(fmt.Sprintf("%s since Kubernetes %s, and this is %s", feature, minor, info.GitVersion))
	}
	return nil
}
