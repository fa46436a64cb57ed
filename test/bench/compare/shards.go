package compare

import (
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
)

const shardLabel = "application.mycompany.io/shard"

// shardOf returns the namespace of the i-th sharded operator, which is also its value of shardLabel.
func shardOf(i int) string { return fmt.Sprintf("application-operator-%d", i) }

// shards is a side of several operators that divide the Applications by a label, as with deploy/components/shard. All run
// as the same user.
type shards struct {
	operator

	count     int
	processes []*cluster.Process
}

func (s *shards) name() string { return fmt.Sprintf("operator × %d", s.count) }

func (s *shards) start(ctx context.Context) error {
	for i := range s.count {
		namespace := shardOf(i)
		if err := authorizeShard(ctx, s.env.Client, namespace); err != nil {
			return err
		}
		process, err := s.env.StartOperatorAs(ctx, s.user(), slices.Concat(s.flags, []string{
			"--application-selector=" + shardLabel + "=" + namespace, "--leader-elect", "--leader-election-namespace=" + namespace,
			"--metrics-bind-address=127.0.0.1:0",
		})...)
		if process != nil {
			s.processes = append(s.processes, process)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (s *shards) stop() (err error) {
	for _, process := range s.processes {
		err = errors.Join(err, process.Stop())
	}
	s.processes = nil
	return err
}

func (s *shards) pids() (pids []int) {
	for _, process := range s.processes {
		pids = append(pids, process.Pid())
	}
	return pids
}

// authorizeShard creates the namespace for a sharded operator's Lease, and grants the operator access to it.
func authorizeShard(ctx context.Context, admin client.Client, name string) error {
	namespace, binding := &corev1.Namespace{}, &rbacv1.RoleBinding{
		RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "cluster-admin"},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: harness.OperatorNamespace, Name: "application-operator"}},
	}
	namespace.Name, binding.Namespace, binding.Name = name, name, name
	for _, object := range []client.Object{namespace, binding} {
		if err := client.IgnoreAlreadyExists(admin.Create(ctx, object)); err != nil {
			return fmt.Errorf("preparing the namespace of operator %s: %w", name, err)
		}
	}
	return nil
}
