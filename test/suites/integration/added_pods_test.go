package integration

import (
	"context"
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/suite"
)

var countOfKubectl = onDeployment(replicasField, "kubectl", byUpdate, "scale")

// In these specs, the file starts with version 1 and two replicas.
var _ = Describe("Pods that a person has added", func() {
	beScaledUp := func() types.GomegaMatcher {
		return And(
			haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonFieldsYielded, ContainSubstring("Deployment web is scaled up")),
			HaveField("Status.Conflicts", ConsistOf(countOfKubectl)),
			notBeStalled())
	}
	// scaleTo waits for the operator, so that it sees each count.
	scaleTo := func(ctx context.Context, count int32) {
		GinkgoHelper()
		scale(ctx, "kubectl", count)
		waitForQuiet()
	}
	givenFourPods := func(ctx context.Context, fields string) {
		GinkgoHelper()
		given(ctx, released(1, 2, fields))
		scale(ctx, "kubectl", 4)
		Eventually(ctx, application).Should(beScaledUp())
	}
	expectPods := func(ctx context.Context, count, version int) {
		GinkgoHelper()
		Expect(mustGet(ctx, deployment).Spec).To(And(
			HaveField("Replicas", HaveValue(BeEquivalentTo(count))),
			HaveField("Template.Spec.Containers", ConsistOf(HaveField("Image", fmt.Sprint("registry.example/web:", version))))))
	}
	// expectRelease releases a version with two replicas, which must leave the live count alone.
	expectRelease := func(ctx context.Context, version, liveCount int) {
		GinkgoHelper()
		write(ctx, released(version, 2, ""))
		Eventually(ctx, application).Should(beScaledUp())
		expectPods(ctx, liveCount, version)
	}

	It("stay in a release, which takes the same requests as without them, and ends no claim", suite.Core, func(ctx SpecContext) {
		requestsOfRelease := func(version int) cluster.Events {
			GinkgoHelper()
			waitForQuiet()
			mark := auditMark()
			write(ctx, released(version, 2, "expose: ClusterIP"))
			Eventually(ctx, liveImage).Should(HaveSuffix(":%d", version))
			waitForQuiet()
			requests, err := env.OperatorRequests(mark, cluster.InNamespace(namespace), cluster.Except(cluster.OnResource("events")))
			Expect(err).NotTo(HaveOccurred())
			return requests
		}
		beOrdinaryRelease := HaveExactElements(
			And(HaveField("ObjectRef.Resource", "deployments"), Satisfy(suite.IsApply), HaveField("RequestURI", Not(ContainSubstring("force=true")))),
			And(HaveField("ObjectRef.Resource", v1alpha1.Resource), HaveField("ObjectRef.Subresource", "status"), Satisfy(suite.IsApply)))
		given(ctx, released(1, 2, "expose: ClusterIP"))
		Expect(requestsOfRelease(2)).To(beOrdinaryRelease)

		By("releasing beside added pods")
		scaleTo(ctx, 4)
		Expect(requestsOfRelease(3)).To(beOrdinaryRelease)
		expectPods(ctx, 4, 3)
		eventuallyReplicasOwnedBy(ctx, "kubectl")
		rollOut(ctx)
		Eventually(ctx, application).Should(And(beScaledUp(), haveCondition(v1alpha1.ConditionReady, "True", v1alpha1.ReasonRolledOut)))

		By("scaling back, as the message says")
		Expect(mustGet(ctx, application).Status.Message).To(ContainSubstring("To remove them, scale the Deployment back"))
		scale(ctx, "kubectl", 2)
		eventuallySynced(ctx)
		given(ctx, released(4, 3, "expose: ClusterIP"))
		expectPods(ctx, 3, 4)
	})

	It("block a file with a third count, until it has the earlier count again", func(ctx SpecContext) {
		givenFourPods(ctx, "")
		for _, count := range []int{3, 1, 0} {
			By(fmt.Sprint("releasing with replicas: ", count))
			write(ctx, released(2, count, ""))
			Eventually(ctx, application).Should(haveConflicts(countOfKubectl))
			expectPods(ctx, 4, 1)
		}
		expectRelease(ctx, 2, 4)
	})

	DescribeTable("block releases again after", func(ctx SpecContext, manager string, count int, owner string) {
		givenFourPods(ctx, "")
		scale(ctx, manager, int32(count))
		beBlocked := haveConflicts(onDeployment(replicasField, owner, byUpdate, "scale"))
		Eventually(ctx, application).Should(beBlocked)
		write(ctx, released(2, 2, ""))
		Eventually(ctx, application).Should(beBlocked)
		if count == 0 {
			expectPods(ctx, 0, 2) // a stopped Deployment takes the template, and starts no pod
		} else {
			expectPods(ctx, count, 1)
		}

		By("scaling to the count of the file")
		scale(ctx, manager, 2)
		eventuallySynced(ctx)
		expectPods(ctx, 2, 2)
	},
		Entry("a scale below the file's count", "kubectl", 1, "kubectl"),
		Entry("a scale to zero", "kubectl", 0, ""),
		Entry("an autoscaler's claim", autoscalerManager, 5, autoscalerManager),
	)

	It("belong to the file once it has their count, so a later file removes them", func(ctx SpecContext) {
		givenFourPods(ctx, "")
		for i, count := range []int{4, 2} {
			version := i + 2
			kubectl(ctx, "apply", "--server-side", "--force-conflicts", "--filename="+writeFile(manifest(released(version, count, ""))))
			eventuallySynced(ctx)
			expectPods(ctx, count, version)
			eventuallyReplicasOwnedBy(ctx, v1alpha1.FieldManager)
		}
	})

	It("block no release while their number grows and shrinks, nor if they are removed and added again", func(ctx SpecContext) {
		givenFourPods(ctx, "")
		scaleTo(ctx, 6)
		expectRelease(ctx, 2, 6)
		scaleTo(ctx, 3)
		expectRelease(ctx, 3, 3)

		By("removing the added pods, and adding others")
		scale(ctx, "kubectl", 2)
		eventuallySynced(ctx)
		scaleTo(ctx, 5)
		expectRelease(ctx, 4, 5)
	})

	It("start no release that is stored behind a lower count, and block until the counts have been equal", func(ctx SpecContext) {
		expectStillBlocked := func(count int) {
			GinkgoHelper()
			Eventually(ctx, application).Should(And(haveConflicts(countOfKubectl), HaveField("Status.Message", ContainSubstring("which is %d ", count))))
			expectPods(ctx, count, 1)
		}
		given(ctx, released(1, 2, ""))
		scaleTo(ctx, 1)
		write(ctx, released(2, 2, ""))
		expectStillBlocked(1)
		scale(ctx, "kubectl", 4)
		expectStillBlocked(4)

		By("scaling further while the operator is down")
		whileOperatorIsDown(ctx, func() { scale(ctx, "kubectl", 5) })
		expectStillBlocked(5)
		write(ctx, released(3, 2, ""))
		expectStillBlocked(5)

		By("making the counts equal, and adding pods again")
		scale(ctx, "kubectl", 2)
		eventuallySynced(ctx)
		expectPods(ctx, 2, 3)
		scaleTo(ctx, 4)
		expectRelease(ctx, 4, 4)
	})

	It("block releases if they follow a lower count, even if no release was stored in between", func(ctx SpecContext) {
		given(ctx, released(1, 2, ""))
		scaleTo(ctx, 1)
		scaleTo(ctx, 4)
		write(ctx, released(2, 2, ""))
		Eventually(ctx, application).Should(haveConflicts(countOfKubectl))
		expectPods(ctx, 4, 1)

		given(ctx, released(2, 4, ""))
		expectPods(ctx, 4, 2)
	})

	It("cause no write after a restart of the operator, which still releases", func(ctx SpecContext) {
		givenFourPods(ctx, "")
		expectQuietRestart(ctx)
		expectRelease(ctx, 2, 4)
		expectQuietRestart(ctx)
	})

	It("block no release if the operator is down during the scale and the release", func(ctx SpecContext) {
		given(ctx, released(1, 2, ""))
		whileOperatorIsDown(ctx, func() {
			scale(ctx, "kubectl", 4)
			write(ctx, released(2, 2, ""))
		})
		Eventually(ctx, application).Should(beScaledUp())
		expectPods(ctx, 4, 2)
	})

	It("leave it to spec.paused to freeze releases, and outlast that pause", func(ctx SpecContext) {
		givenFourPods(ctx, "")
		write(ctx, released(1, 2, "paused: true"))
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonPaused))
		write(ctx, released(2, 2, "paused: true"))
		Eventually(ctx, application).Should(And(
			haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonPaused), HaveField("Status.Conflicts", ConsistOf(countOfKubectl))))
		expectPods(ctx, 4, 1)

		By("resuming")
		expectRelease(ctx, 2, 4)
	})

	It("keep a removed probe out until the next release of the pods", func(ctx SpecContext) {
		const probed = "livenessProbe: {httpGet: {port: 8080}}"
		givenFourPods(ctx, probed)
		removingProbe(ctx)
		Eventually(ctx, application).Should(And(haveConflicts(countOfKubectl), HaveField("Status.Message",
			And(ContainSubstring("A repair waits for the next release of the pods"), Not(ContainSubstring("Releases are blocked"))))))
		expectQuietRestart(ctx)
		Expect(podSpec(ctx).Containers[0].LivenessProbe).To(BeNil())

		write(ctx, released(2, 2, probed))
		Eventually(ctx, application).Should(beScaledUp())
		expectPods(ctx, 4, 2)
		Expect(podSpec(ctx).Containers[0].LivenessProbe).NotTo(BeNil())
	})

	It("do not delay the repair of a removed port that the Service needs", func(ctx SpecContext) {
		givenFourPods(ctx, "expose: ClusterIP")
		editApp(ctx, "kubectl-edit", "ports: null")
		Eventually(ctx, containerOf(web)).Should(HaveField("Ports", HaveLen(1)))
		Eventually(ctx, application).Should(beScaledUp())
		expectPods(ctx, 4, 1)
	})
})
