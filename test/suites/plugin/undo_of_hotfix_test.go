package plugin

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = It("A load balancer keeps waiting behind the undo of a variable, although a later hotfix is undone too", withControllers, func(ctx SpecContext) {
	specWith := func(authentication, expose string) string {
		return specOf(goodImage, "port: 8080", "expose: "+expose, "env: [{name: AUTH, value: "+authentication+"}]")
	}
	releaseWorkingRevision(ctx, specWith("none", "ClusterIP"))
	releaseWorkingRevision(ctx, specWith("required", "ClusterIP"))
	undoRollout(ctx)
	expectPods(ctx, v1alpha1.ReasonFieldConflict, "a:1 AUTH")
	runHere(ctx, "kubectl set env deployment/web RESTARTED=1")
	expectPods(ctx, v1alpha1.ReasonFieldConflict, "a:1 AUTH RESTARTED")
	givenHandled(ctx, specWith("required", "LoadBalancer"))

	hotfixImage(ctx, "a:hot")
	awaitNextSecond(ctx)
	undoRollout(ctx)
	expectPods(ctx, v1alpha1.ReasonFieldConflict, "a:1 AUTH RESTARTED")
	newBarrier(ctx)(ctx)
	Expect(theService(ctx).Spec.Type).To(Equal(corev1.ServiceTypeClusterIP))
})
