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

// stopOperator stops the operator gracefully. If the spec does not start it again, it runs again for others.
func stopOperator() {
	GinkgoHelper()
	DeferCleanup(func(ctx context.Context) {
		if env.OperatorPid() == 0 {
			startOperator(ctx)
		}
	})
	Expect(env.StopOperator()).To(Succeed())
}

// restartOperator stops the operator gracefully and starts it again, with more flags if there are any, then waits until it has looked at
// everything.
func restartOperator(ctx context.Context, flags ...string) {
	GinkgoHelper()
	Expect(env.StopOperator()).To(Succeed())
	startOperatorWith(ctx, flags...)
	expectEverythingSeen(ctx)
}

// expectEverythingSeen waits until an operator that has just been started has reconciled every Application.
func expectEverythingSeen(ctx context.Context) {
	GinkgoHelper()
	Expect(env.AwaitEverythingSeen(ctx)).To(Succeed())
}

func expectNothingQueued(ctx context.Context) {
	GinkgoHelper()
	Eventually(env.Queued).WithContext(ctx).Should(BeZero())
}

// reconciles is how often the running operator has reconciled so far.
func reconciles(ctx context.Context) (float64, error) {
	return env.Reconciles(ctx)
}
