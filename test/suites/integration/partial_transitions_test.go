package integration

import (
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

var _ = Describe("Switching between mutually exclusive fields", func() {
	It("succeeds for the handlers of probes and lifecycle hooks", func(ctx SpecContext) {
		handlers := []string{"httpGet: {port: 80, path: /live}", "tcpSocket: {port: 80}", "grpc: {port: 9000}", "exec: {command: ['true']}", "httpGet: {port: 81}"}
		for i, handler := range handlers {
			hook := handlers[(i+1)%2]
			given(ctx, partialPod(fmt.Sprintf("{containers: [{name: app, livenessProbe: {periodSeconds: 7, %s}, lifecycle: {preStop: {%s}}}, {name: proxy, image: proxy, readinessProbe: {%s}}]}", handler, hook, handler)))
			Expect(podSpec(ctx).Containers).To(HaveLen(2))
		}
		given(ctx, partialPod("{containers: [{name: proxy, image: proxy}]}"))
		Expect(podSpec(ctx).Containers).To(ConsistOf(
			And(HaveField("Name", "app"), HaveField("LivenessProbe", BeNil()), HaveField("Lifecycle", BeNil())),
			And(HaveField("Name", "proxy"), HaveField("ReadinessProbe", BeNil())),
		))
		expectNoFailures()
	})

	It("succeeds for a variable's value and each valueFrom source", func(ctx SpecContext) {
		for _, source := range []string{
			"value: a", "valueFrom: {fieldRef: {fieldPath: metadata.name}}", "valueFrom: {secretKeyRef: {name: s, key: k}}", "value: b",
			"valueFrom: {resourceFieldRef: {resource: limits.cpu}}", "valueFrom: {configMapKeyRef: {name: c, key: k}}", "value: ''",
		} {
			given(ctx, partialPod("{containers: [{name: app, env: [{name: OURS, "+source+"}]}, {name: proxy, image: proxy, env: [{name: THEIRS, "+source+"}]}]}"))
			Expect(podSpec(ctx).Containers).To(HaveEach(HaveField("Env", HaveLen(1))))
		}
		expectQuietRestart(ctx)
		expectNoFailures()
	})

	It("succeeds for volume sources, even if the API server defaulted the previous source", func(ctx SpecContext) {
		for _, source := range []string{
			"", ", configMap: {name: c}", "", ", secret: {secretName: s}", ", emptyDir: {}", ", persistentVolumeClaim: {claimName: data}",
			", hostPath: {path: /data}", ", projected: {sources: [{serviceAccountToken: {path: token}}]}",
			", downwardAPI: {items: [{path: a, fieldRef: {fieldPath: metadata.name}}]}", ", emptyDir: {medium: Memory}", ", nfs: {server: a, path: /}",
		} {
			given(ctx, partialPod("{volumes: [{name: data"+source+"}]}"))
			Expect(podSpec(ctx).Volumes).To(HaveLen(1))
		}
		expectNoFailures()
	})

	It("succeeds for a Service's session affinity, even if the API server defaulted the timeout", func(ctx SpecContext) {
		for _, affinity := range []string{"{sessionAffinity: ClientIP}", "{sessionAffinity: None}", "{sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 60}}}", "{sessionAffinity: ClientIP}", "{}"} {
			given(ctx, partialService("ClusterIP", affinity))
		}
		Expect(mustGet(ctx, service).Spec.SessionAffinityConfig).To(BeNil())
		expectNoFailures()
	})
})
