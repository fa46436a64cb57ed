package integration

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/suite"
)

// badName is the message of the CRD rule for metadata.name.
const badName = "metadata.name becomes the name of a Service and the value of a label: use at most 63 lower case letters, digits or '-', beginning with a letter and ending with a letter or digit"

// badImage is the message of the CRD rule for spec.image.
const badImage = "spec.image must not begin or end with white space"

// fixedServiceName is the message of the CRD rule that forbids changing spec.serviceName.
const fixedServiceName = "spec.serviceName cannot be changed while spec.expose is set, because a Service cannot be renamed: keep it, or first remove spec.expose, which deletes the Service"

var _ = It("The CRD rejects a change of spec.serviceName while the Service exists", suite.Core, func(ctx SpecContext) {
	write(ctx, "{image: a, port: 80, expose: ClusterIP}")
	Expect(env.ApplyYAML(ctx, author, namespace, manifest("{image: a, port: 80, expose: ClusterIP, serviceName: front}"))).
		To(MatchError(ContainSubstring(fixedServiceName)))
})

func badPort(probe string) string {
	return "spec." + probe + " has an invalid port: use a number from 1 to 65535 or the name of a container port. The name of spec.port is spec.portName, or 'app' if that is absent"
}

// invalidSpec is a spec fragment that the CRD rejects, with the expected message.
type invalidSpec struct{ description, spec, message string }

var invalidSpecs = []invalidSpec{
	{"expose is set without a port", "expose: ClusterIP",
		"spec.expose needs spec.port, or ports in spec.service.spec.ports, or a servicePort in spec.additionalPorts: set the port that the Service should expose, or remove spec.expose"},
	{"servicePort is set without port", "expose: ClusterIP, service: {}, servicePort: 80",
		"spec.servicePort needs spec.expose and spec.port: it is the port of the Service that forwards to spec.port; set both, or remove spec.servicePort"},
	{"replacesHotfix has a fraction of a second", "replacesHotfix: '2027-01-09T03:12:45.5Z'",
		"spec.replacesHotfix must be the time that status.message prints, such as 2027-01-09T03:12:45Z"},
	{"portName is set without port", "portName: http", "spec.portName needs spec.port: set spec.port, or remove spec.portName"},
	{"protocol is set without port", "protocol: UDP",
		"spec.protocol needs spec.port: set spec.port, or remove spec.protocol"},
	{"protocol is unknown", "port: 80, protocol: HTTP",
		`spec.protocol must be one of "TCP", "UDP", "SCTP"`},
	{"a route leads to a UDP port", "port: 80, expose: NodePort, protocol: UDP, route: {parentRefs: [{name: a}]}",
		"spec.route sends HTTP requests to spec.port, so spec.protocol must be TCP: move the other port to spec.additionalPorts"},
	{"appProtocol is set without expose", "port: 80, appProtocol: http",
		"spec.servicePortName, spec.appProtocol and spec.nodePort describe the port of the Service that forwards to spec.port: set spec.expose and spec.port, or remove them"},
	{"servicePortName is invalid", "port: 80, expose: NodePort, servicePortName: A",
		"spec.servicePortName must be lower case letters, digits or '-', and begin and end with a letter or digit"},
	{"serviceLabels is set without expose", "serviceLabels: {a: b}",
		"spec.serviceLabels, spec.serviceAnnotations and spec.targetPortsByNumber need spec.expose: without it there is no Service; set spec.expose, or remove them"},
	{"a ClusterIP Service has a node port", "port: 80, expose: ClusterIP, nodePort: 30080",
		"a Service of the type ClusterIP has no node ports: set spec.expose to NodePort or LoadBalancer, or remove nodePort"},
	{"an additional port has a servicePort without expose", "additionalPorts: [{port: 1, servicePort: 1}]",
		"a servicePort in spec.additionalPorts needs spec.expose: without it there is no Service; set spec.expose, or remove servicePort"},
	{"an additional port has appProtocol without servicePort", "additionalPorts: [{port: 1, appProtocol: http}]",
		"spec.additionalPorts[].servicePortName, appProtocol and nodePort describe a port of the Service: set servicePort in this entry, or remove them"},
	{"an additional port has an invalid name", "additionalPorts: [{port: 1, name: A}]",
		"spec.additionalPorts[].name must consist of lower case letters and digits, optionally separated by single hyphens, and contain at least one letter"},
	{"an additional port has an unknown protocol", "additionalPorts: [{port: 1, protocol: HTTP}]",
		`spec.additionalPorts[].protocol must be one of "TCP", "UDP", "SCTP"`},
	{"an additional port has an invalid servicePortName", "port: 80, expose: NodePort, additionalPorts: [{port: 1, servicePort: 1, servicePortName: A}]",
		"spec.additionalPorts[].servicePortName must be lower case letters, digits or '-', and begin and end with a letter or digit"},
	{"an additional port repeats port", "port: 80, additionalPorts: [{port: 80}]",
		"an entry of spec.additionalPorts has the number and protocol of spec.port: change or remove it"},
	{"an additional port repeats the main port's name", "port: 80, additionalPorts: [{port: 1, name: app}]",
		"an entry of spec.additionalPorts has the name of spec.port, which is spec.portName or else app: rename one of the two"},
	{"an additional port repeats the main port in the Service", "port: 80, expose: NodePort, additionalPorts: [{port: 1, name: a, servicePort: 80}]",
		"an entry of spec.additionalPorts has the same servicePort or nodePort as spec.port, with the same protocol: change one of the two"},
	{"the Service's second port has no name", "port: 80, expose: NodePort, additionalPorts: [{port: 1, servicePort: 1}]",
		"each port of a Service with several ports needs a name of its own: set name or servicePortName in spec.additionalPorts, and spec.portName or spec.servicePortName for spec.port"},
	{"two additional ports have one number", "additionalPorts: [{port: 1}, {port: 1, protocol: TCP}]",
		"two entries of spec.additionalPorts have the same port and protocol: change or remove one"},
	{"two additional ports have one name", "additionalPorts: [{port: 1, name: a}, {port: 2, name: a}]",
		"two entries of spec.additionalPorts have the same name: rename one"},
	{"two additional ports have one servicePort", "port: 80, expose: NodePort, additionalPorts: [{port: 1, name: a, servicePort: 1}, {port: 2, name: b, servicePort: 1}]",
		"two entries of spec.additionalPorts have the same servicePort or nodePort, with the same protocol: change one"},
	{"one of two additional ports has no name in the Service", "expose: NodePort, additionalPorts: [{port: 1, name: a, servicePort: 1}, {port: 2, servicePort: 2}]",
		"each port of a Service with several ports needs a name of its own: set name or servicePortName in each entry of spec.additionalPorts that has a servicePort"},
	{"the strategy is unknown", "strategy: {type: Canary}",
		"spec.strategy.type must be RollingUpdate or Recreate"},
	{"Recreate has rollingUpdate", "strategy: {type: Recreate, rollingUpdate: {maxSurge: 1}}",
		"spec.strategy.rollingUpdate cannot be combined with the type Recreate: remove it"},
	{"the progress deadline is not above minReadySeconds", "minReadySeconds: 5, progressDeadlineSeconds: 5",
		"spec.progressDeadlineSeconds must be greater than spec.minReadySeconds"},
	{"replicas and autoscaling are both set", "replicas: 1, autoscaling: {maxReplicas: 2}", "spec.autoscaling and spec.replicas both decide the number of pods: keep one of the two"},
	{"minReplicas is above maxReplicas", "autoscaling: {minReplicas: 3, maxReplicas: 2}", "spec.autoscaling.minReplicas is above maxReplicas: lower the first or raise the second"},
	{"autoscaling has both a CPU target and metrics", "autoscaling: {maxReplicas: 2, targetCPUUtilizationPercentage: 50, metrics: [{type: Pods}]}",
		"spec.autoscaling has both targetCPUUtilizationPercentage and metrics: keep one of the two"},
	{"the disruption budget has both bounds", "disruptionBudget: {minAvailable: 1, maxUnavailable: 1}", "spec.disruptionBudget has both minAvailable and maxUnavailable: keep one of the two"},
	{"the disruption budget is above 100%", "disruptionBudget: {minAvailable: 101%}", "spec.disruptionBudget.minAvailable must be a number of pods, or a percentage from 0% to 100%"},
	{"the disruption budget exceeds 32 bits", "disruptionBudget: {maxUnavailable: 2147483648}", "spec.disruptionBudget.maxUnavailable must be a number of pods, or a percentage from 0% to 100%"},
	{"the eviction policy is unknown", "disruptionBudget: {unhealthyPodEvictionPolicy: Never}",
		`spec.disruptionBudget.unhealthyPodEvictionPolicy must be one of "AlwaysAllow", "IfHealthyBudget", ""`},
	{"route is set without expose", "route: {parentRefs: [{name: a}]}",
		"spec.route needs spec.expose and spec.port: the route sends requests to that port of the Service; set both, " +
			"and spec.servicePort if the Service must expose another number than spec.port, or remove spec.route"},
	{"the route's path prefix is relative", "port: 80, expose: ClusterIP, route: {parentRefs: [{name: a}], pathPrefix: a}", "spec.route.pathPrefix must begin with /"},
	{"serviceName is invalid", "port: 80, expose: ClusterIP, serviceName: Front",
		"spec.serviceName must be lower case letters, digits or '-', begin with a letter and end with a letter or digit"},
	{"portName is invalid", "port: 80, portName: 80-", "spec.portName must consist of lower case letters and digits, optionally separated by single hyphens, and contain at least one letter"},
	{"containerName is invalid", "containerName: App", "spec.containerName must be lower case letters, digits or '-', and begin and end with a letter or digit"},
	{"the selector has no matchLabels", "selector: {matchExpressions: [{key: a, operator: Exists}]}", "spec.selector.matchLabels: Required value"},
	{"the selector has an invalid label value", "selector: {matchLabels: {a: 'b c'}}", "spec.selector.matchLabels.a in body should match"},
	{"service is set without expose", "service: {metadata: {annotations: {a: b}}}",
		"spec.service needs spec.expose: without it there is no Service; set spec.expose, or remove spec.service"},
	{"expose has an unknown value", "port: 80, expose: Public",
		`spec.expose must be one of "ClusterIP", "NodePort", "LoadBalancer"`},
	{"port is 0", "port: 0", "spec.port in body should be greater than or equal to 1"},
	{"port is too large", "port: 65536", "spec.port in body should be less than or equal to 65535"},
	{"replicas is negative", "replicas: -1", "spec.replicas in body should be greater than or equal to 0"},
	{"imagePullPolicy has an unknown value", "imagePullPolicy: Sometimes",
		`spec.imagePullPolicy must be one of "Always", "Never", "IfNotPresent"`},
	{"conflictPolicy has an unknown value", "conflictPolicy: Force", `spec.conflictPolicy must be one of "Abort", "Yield"`},
	{"hotfixPolicy has an unknown value", "hotfixPolicy: Keep", `spec.hotfixPolicy must be one of "Share", "Absorb"`},
	{"deletionPolicy has an unknown value", "deletionPolicy: Retain", `spec.deletionPolicy must be one of "Delete", "Orphan"`},
	{"an env entry has an empty name", `env: [{name: ""}]`, "each entry of spec.env needs a name that is not empty"},
	{"an env entry has both a value and a reference", "env: [{name: A, value: a, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]",
		"an entry of spec.env has both value and valueFrom: keep one of the two"},
	{"a liveness probe has no handler", "livenessProbe: {periodSeconds: 3}",
		"spec.livenessProbe needs exactly one of exec, httpGet, tcpSocket and grpc"},
	{"a liveness probe has two handlers", "livenessProbe: {tcpSocket: {port: 1}, exec: {command: [a]}}",
		"spec.livenessProbe needs exactly one of exec, httpGet, tcpSocket and grpc"},
	{"a liveness probe has a successThreshold above 1", "livenessProbe: {tcpSocket: {port: 1}, successThreshold: 2}",
		"spec.livenessProbe.successThreshold must be 1: remove it"},
	{"a readiness probe has no handler", "readinessProbe: {}",
		"spec.readinessProbe needs exactly one of exec, httpGet, tcpSocket and grpc"},
	{"a startup probe has no handler", "startupProbe: {periodSeconds: 3}",
		"spec.startupProbe needs exactly one of exec, httpGet, tcpSocket and grpc"},
	{"a startup probe has a successThreshold above 1", "startupProbe: {tcpSocket: {port: 1}, successThreshold: 2}",
		"spec.startupProbe.successThreshold must be 1: remove it"},
	{"an env entry's valueFrom has no source", "env: [{name: A, valueFrom: {}}]", "valueFrom of an entry of spec.env needs exactly one source"},
	{"an env entry's valueFrom has two sources", "env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}, configMapKeyRef: {name: a, key: b}}}]",
		"valueFrom of an entry of spec.env needs exactly one source"},
	{"an envFrom entry has no source", "envFrom: [{prefix: A_}]", "each entry of spec.envFrom needs exactly one of configMapRef and secretRef"},
	{"an envFrom entry has two sources", "envFrom: [{configMapRef: {name: a}, secretRef: {name: a}}]",
		"each entry of spec.envFrom needs exactly one of configMapRef and secretRef"},
	{"resources.claims is set", "resources: {claims: [{name: gpu}]}",
		"spec.resources.claims cannot be used: set the container's resources.claims in spec.deployment, together with the pod's resourceClaims"},
	{"a liveness probe has a negative number", "livenessProbe: {tcpSocket: {port: 1}, failureThreshold: -1}",
		"spec.livenessProbe has a negative number: delays, periods and thresholds are 0 or more"},
	{"a readiness probe has a negative number", "readinessProbe: {tcpSocket: {port: 1}, initialDelaySeconds: -1}",
		"spec.readinessProbe has a negative number: delays, periods and thresholds are 0 or more"},
	{"a startup probe has a negative number", "startupProbe: {tcpSocket: {port: 1}, timeoutSeconds: -1}",
		"spec.startupProbe has a negative number: delays, periods and thresholds are 0 or more"},
	{"a readiness probe has a grace period", "readinessProbe: {tcpSocket: {port: 1}, terminationGracePeriodSeconds: 5}",
		"spec.readinessProbe.terminationGracePeriodSeconds is not allowed, since a failing readiness probe does not stop the container: remove it"},
	{"a liveness probe has a port number out of range", "livenessProbe: {httpGet: {port: 0}}", badPort("livenessProbe")},
	{"a readiness probe has a port number out of range", "readinessProbe: {tcpSocket: {port: 65536}}", badPort("readinessProbe")},
	{"a startup probe has a port number out of range", "startupProbe: {grpc: {port: 0}}", badPort("startupProbe")},
	{"a probe's port name is too long", "readinessProbe: {httpGet: {port: abcdefghijklmnop}}", badPort("readinessProbe")},
	{"a probe's port name has a capital letter", "readinessProbe: {httpGet: {port: App}}", badPort("readinessProbe")},
	{"a probe's port is a quoted number", "readinessProbe: {tcpSocket: {port: '8080'}}", badPort("readinessProbe")},
	{"a probe's port name ends with a hyphen", "readinessProbe: {tcpSocket: {port: app-}}", badPort("readinessProbe")},
	{"a liveness probe has no command to run", "livenessProbe: {exec: {}}", "spec.livenessProbe.exec needs a command"},
	{"a startup probe has an empty command to run", "startupProbe: {exec: {command: []}}", "spec.startupProbe.exec needs a command"},
	{"a readiness probe has no command to run", "readinessProbe: {exec: {command: []}}", "spec.readinessProbe.exec needs a command"},
	{"a liveness probe has an unknown scheme", "livenessProbe: {httpGet: {port: 80, scheme: http}}", "spec.livenessProbe.httpGet.scheme must be HTTP or HTTPS"},
	{"a startup probe has an unknown scheme", "startupProbe: {httpGet: {port: 80, scheme: TCP}}", "spec.startupProbe.httpGet.scheme must be HTTP or HTTPS"},
	{"a readiness probe has an unknown scheme", "readinessProbe: {httpGet: {port: 80, scheme: FTP}}", "spec.readinessProbe.httpGet.scheme must be HTTP or HTTPS"},
	{"env has more than 1000 entries", "env: [" + manyVariables(1001) + "]", "spec.env: Too many: 1001: must have at most 1000 items"},
}

var _ = Describe("An Application", suite.Core, func() {
	It("is rejected on POST and on Server-Side Apply when it breaks any validation rule", func(ctx SpecContext) {
		for _, r := range invalidSpecs {
			object := manifest("{image: registry.example/web:1, " + r.spec + "}")
			Expect(env.CreateYAML(ctx, author, namespace, object)).To(MatchError(ContainSubstring(r.message)), "by POST, if %s", r.description)
			Expect(env.ApplyYAML(ctx, author, namespace, object)).To(MatchError(ContainSubstring(r.message)),
				"by Server-Side Apply, if %s", r.description)
		}
	})

	// Kubernetes 1.38 has reworded the errors about a minimum size, so these two specs accept both wordings.
	It("is rejected when its selector has no label", func(ctx SpecContext) {
		expectRejected(ctx, web, "{image: registry.example/web:1, selector: {matchLabels: {}}}",
			"spec.selector.matchLabels in body should have at least 1 properties", "spec.selector.matchLabels: Too few")
	})

	It("is rejected when its image is missing, empty or padded with white space", func(ctx SpecContext) {
		expectRejected(ctx, web, "{replicas: 1}", "spec.image: Required value")
		expectRejected(ctx, web, `{image: ""}`, "spec.image in body should be at least 1 chars long", "spec.image: Too short")
		expectRejected(ctx, web, `{image: " registry.example/web:1"}`, badImage)
		expectRejected(ctx, web, `{image: "registry.example/web:1 "}`, badImage)
	})

	It("is rejected on creation and on update when two variables have the same name", func(ctx SpecContext) {
		const spec = "{image: registry.example/web:1, env: [{name: A, value: a}, {name: B}, {name: A, value: b}]}"
		By("creating the Application with the duplicate")
		expectRejected(ctx, web, spec, "Duplicate value", `duplicate entries for key [name="A"]`)

		By("adding the duplicate to an existing Application")
		file := writeFile(manifest("{image: registry.example/web:1, env: [{name: A, value: a}]}"))
		kubectl(ctx, "apply", "-f", file)
		expectRejected(ctx, web, spec, "Duplicate value", `duplicate entries for key [name="A"]`, "already exists")
		eventuallySynced(ctx)
	})

	DescribeTable("is rejected when its name is not a valid Service name:",
		func(ctx SpecContext, name string) {
			expectRejected(ctx, name, "{image: registry.example/web:1}", badName)
		},
		Entry("a name with a dot", "web.example"),
		Entry("a name that begins with a digit", "1web"),
		Entry("a name of 64 characters", strings.Repeat("w", 64)),
	)

	It("is accepted with every valid form of probe port", func(ctx SpecContext) {
		given(ctx, `{image: registry.example/web:1, port: 8080, livenessProbe: {httpGet: {port: 1, scheme: HTTPS}},
			readinessProbe: {tcpSocket: {port: app}}, startupProbe: {grpc: {port: 65535}}}`)
		given(ctx, "{image: registry.example/web:1, readinessProbe: {httpGet: {port: abc-1-8080-defg}}, livenessProbe: {exec: {command: [a]}}, startupProbe: {tcpSocket: {port: 80-a}}}")
	})

	It("is synced when its name has the maximum length of 63 characters", func(ctx SpecContext) {
		name := strings.Repeat("w", 63)
		manifest := fmt.Sprintf("{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: %s}, spec: %s}",
			name, exposedSpec)
		Expect(env.ApplyYAML(ctx, author, namespace, manifest)).To(Succeed())
		Eventually(ctx, func(ctx context.Context) (*v1alpha1.Application, error) {
			app := &v1alpha1.Application{}
			return app, env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, app)
		}).Should(beSynced())
	})
})

// expectRejected writes an Application by POST, by client-side apply and by Server-Side Apply. It asserts that each
// attempt fails with one of the messages.
func expectRejected(ctx context.Context, name, spec string, messages ...string) {
	GinkgoHelper()
	expected := ContainSubstring(messages[0])
	for _, message := range messages[1:] {
		expected = Or(expected, ContainSubstring(message))
	}
	object := fmt.Sprintf("{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: %s, namespace: %s}, spec: %s}",
		name, namespace, spec)

	err := env.CreateYAML(ctx, author, namespace, object)
	Expect(err).To(MatchError(expected), "by POST")
	_, err = env.Kubectl(ctx, "apply", "-f", writeFile(object))
	Expect(err).To(MatchError(expected), "by kubectl apply")
	err = env.ApplyYAML(ctx, author, namespace, object)
	Expect(err).To(MatchError(expected), "by Server-Side Apply")
}

// manyVariables returns n comma-separated env entries in YAML flow style.
func manyVariables(n int) string {
	entries := make([]string, n)
	for i := range entries {
		entries[i] = fmt.Sprintf("{name: V%d}", i)
	}
	return strings.Join(entries, ", ")
}
