package main

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/metadata"
	"sigs.k8s.io/controller-runtime/pkg/manager"
)

// permissionPollInterval is how often the operator checks whether it has been granted permissions in a namespace.
const permissionPollInterval = time.Minute

// pendingNamespaces polls the namespaces that the operator should watch but has no permissions in. When it gains
// permissions in some of them, and that set is unchanged one interval later, the operator exits and watches them after
// the restart. Waiting for a stable set saves restarts, each of which the kubelet delays longer than the last.
type pendingNamespaces struct {
	client     metadata.Interface
	namespaces []string
	interval   time.Duration
}

var _ manager.LeaderElectionRunnable = &pendingNamespaces{}

// Start implements manager.Runnable.
func (a *pendingNamespaces) Start(ctx context.Context) error {
	if len(a.namespaces) == 0 {
		return nil
	}
	var previous []string
	//nolint:forbidigo // permissions cannot be watched
	err := wait.PollUntilContextCancel(ctx, a.interval, false, func(ctx context.Context) (bool, error) {
		permitted := slices.DeleteFunc(slices.Clone(a.namespaces), func(namespace string) bool { return checkNamespace(ctx, a.client, namespace) != nil })
		if len(permitted) > 0 && slices.Equal(permitted, previous) {
			return false, fmt.Errorf("the operator now has permissions in these namespaces: %s. It exits on purpose, and watches them after the restart",
				strings.Join(permitted, ", "))
		}
		previous = permitted
		return false, nil
	})
	if ctx.Err() != nil {
		return nil //nolint:nilerr // the operator was asked to stop
	}
	return err
}

// NeedLeaderElection implements manager.LeaderElectionRunnable. Standby replicas watch the same namespaces as the leader.
func (*pendingNamespaces) NeedLeaderElection() bool { return false }
