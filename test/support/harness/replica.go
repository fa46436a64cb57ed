package harness

import (
	"context"
	"fmt"
	"os"

	"k8s.io/client-go/rest"

	"mycompany.io/application-operator/test/support/cluster"
)

// StartReplica starts an operator process in addition to the one from StartOperator, and waits until it is ready. The
// replica runs as the same user with an additional group, which identifies its requests in the audit log. It runs until
// the caller stops it or the cluster stops.
func (e *Environment) StartReplica(ctx context.Context, group string, flags ...string) (*cluster.Process, error) {
	// Both KubeconfigFor calls write the same file, which is named after the user, so the first result is renamed.
	written, err := e.KubeconfigFor(OperatorUser, group)
	if err != nil {
		return nil, err
	}
	kubeconfig := written + "." + group
	if err := os.Rename(written, kubeconfig); err != nil {
		return nil, fmt.Errorf("naming the kubeconfig of replica %s: %w", group, err)
	}
	if e.kubeconfig, err = e.KubeconfigFor(OperatorUser); err != nil {
		return nil, err
	}
	return e.launch(ctx, OperatorUser, kubeconfig, flags...)
}

// StartReplicaThrough is like StartReplica, but connects the replica to the proxy at the given URL. The proxy must
// authenticate as OperatorUser with the group.
func (e *Environment) StartReplicaThrough(ctx context.Context, group, proxy string, flags ...string) (*cluster.Process, error) {
	kubeconfig, err := e.KubeconfigOf("proxy."+group, &rest.Config{Host: proxy})
	if err != nil {
		return nil, err
	}
	return e.launch(ctx, OperatorUser, kubeconfig, flags...)
}

// OperatorFailure returns an error if the process from StartOperator has exited unexpectedly.
func (e *Environment) OperatorFailure() error {
	if e.operator == nil {
		return nil
	}
	select {
	case <-e.operator.Done():
		return fmt.Errorf("the operator exited unexpectedly: %w; its last lines:\n%s", e.operator.Err(), e.operator.LogTail())
	default:
		return nil
	}
}

// OperatorNamespace is the namespace of the operator's service account.
const OperatorNamespace = operatorNamespace

// StartOperatorAs starts an additional operator process as another user, and waits until it is ready. It runs until the
// caller stops it or the cluster stops.
func (e *Environment) StartOperatorAs(ctx context.Context, user string, flags ...string) (*cluster.Process, error) {
	kubeconfig, err := e.KubeconfigFor(user)
	if err != nil {
		return nil, err
	}
	return e.launch(ctx, user, kubeconfig, flags...)
}
