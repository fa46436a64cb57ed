// Package upgrade proves what a new release may rely on, and what users may rely on: the children that an earlier release
// wrote are left as they are, and what a change of the CRD leaves behind is named.
package upgrade

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
	"mycompany.io/application-operator/test/support/suite"
)

// quiet is longer than the first few retries of a failed reconcile would take.
const quiet = 3 * time.Second

var env *harness.Environment

func TestUpgrade(t *testing.T) { suite.Run(t, "Upgrade") }

// start starts a cluster for the stories of a container.
func start(ctx context.Context, o harness.Options) {
	GinkgoHelper()
	o.Shipped = true
	env = suite.Start(ctx, o)
}

// now marks the end of the audit log.
func auditMark() cluster.Mark {
	GinkgoHelper()
	return suite.Mark(env)
}

// eventuallyAtRest waits until the operator has written nothing for a while.
func eventuallyAtRest(ctx context.Context) {
	GinkgoHelper()
	last := cluster.Mark{}
	Eventually(func() (cluster.Events, error) {
		since := last
		last = auditMark()
		return env.OperatorWrites(since)
	}).WithContext(ctx).WithPolling(quiet).Should(BeEmpty())
}

// child names the Deployment of an Application without having read it.
func child(namespace, name string) *appsv1.Deployment {
	return &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}}
}
