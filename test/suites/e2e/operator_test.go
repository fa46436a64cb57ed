package e2e

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

func startOperator(ctx context.Context) {
	GinkgoHelper()
	startOperatorWith(ctx)
}

func startOperatorWith(ctx context.Context, flags ...string) {
	GinkgoHelper()
	Expect(env.StartOperator(ctx, append([]string{"--write-burst=10000"}, flags...)...)).To(Succeed())
}

// stopOperator stops the operator gracefully. If the test does not restart the operator, a cleanup does so for later
// tests.
func stopOperator() {
	GinkgoHelper()
	DeferCleanup(func(ctx context.Context) {
		if env.OperatorPid() == 0 {
			startOperator(ctx)
		}
	})
	Expect(env.StopOperator()).To(Succeed())
}

// restartOperator stops the operator gracefully, starts it with the additional flags, and waits until it has reconciled
// every Application.
func restartOperator(ctx context.Context, flags ...string) {
	GinkgoHelper()
	Expect(env.StopOperator()).To(Succeed())
	startOperatorWith(ctx, flags...)
	expectEverythingSeen(ctx)
}

// expectEverythingSeen waits until an operator that has just been started has reconciled every Application.
func expectEverythingSeen(ctx context.Context) {
	GinkgoHelper()
	Expect(env.AwaitAllReconciled(ctx)).To(Succeed())
}

func expectNothingQueued(ctx context.Context) {
	GinkgoHelper()
	Eventually(env.Queued).WithContext(ctx).Should(BeZero())
}

// reconciles returns the number of reconciles that the running operator has completed.
func reconciles(ctx context.Context) (float64, error) {
	return env.Reconciles(ctx)
}
