package plugin

import (
	"context"
	"fmt"
	"strings"
	"sync"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"

	"mycompany.io/application-operator/test/support/suite"
)

// specRelease is a spec, with the children that it gives a new Application.
type specRelease struct {
	spec     string
	children childContent
}

// pasts are the ways in which an Application comes to run a release, after kubectl has written its children.
var pasts = map[string]func(ctx context.Context, app namedApp, reached, other specRelease){
	"kept-hotfix": func(ctx context.Context, app namedApp, reached, other specRelease) {
		app.release(ctx, other.spec)
		app.hotfix(ctx, reached.children)
		app.release(ctx, reached.spec)
	},
	"hotfix-taken-back": func(ctx context.Context, app namedApp, reached, other specRelease) {
		app.release(ctx, reached.spec)
		app.hotfix(ctx, other.children)
		app.editChildren(ctx, reached.children)
		Eventually(ctx, app.conflicts).Should(BeEmpty(), string(app))
	},
	"undo": func(ctx context.Context, app namedApp, reached, other specRelease) {
		app.release(ctx, other.spec)
		// This is the request of kubectl rollout undo.
		sendJSONPatch(ctx, "kubectl", &appsv1.Deployment{ObjectMeta: app.meta()}, setAt("/spec/template", reached.children.Deployment.Template))
		Eventually(ctx, app.conflicts).ShouldNot(BeEmpty(), string(app))
		app.release(ctx, reached.spec)
	},
	"adoption": func(ctx context.Context, app namedApp, reached, _ specRelease) {
		app.createChildren(ctx, reached.children)
		app.release(ctx, reached.spec)
	},
}

const (
	exposedAs     = "port: 8080, expose: "
	inServiceSpec = exposedAs + "LoadBalancer, service: {spec: {%s}}"
)

var _ = DescribeTable("After an ended hotfix, an undo or an adoption, the next release gives the children of a new Application:",
	func(ctx SpecContext, one, another string) {
		a, b := newRelease(ctx, "a", one), newRelease(ctx, "b", another)
		var running sync.WaitGroup
		for name, reach := range pasts {
			for direction, releases := range map[string][2]specRelease{"forwards": {a, b}, "backwards": {b, a}} {
				running.Go(func() {
					defer GinkgoRecover()
					app := namedApp(name + "-" + direction)
					first, second := releases[0], releases[1]
					reach(ctx, app, first, second)
					app.release(ctx, second.spec)
					Expect(app.children(ctx)).To(BeComparableTo(second.children), string(app))
				})
			}
		}
		running.Wait()
	},
	Entry("the limits of a rolling update", suite.Core, "", "strategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}"),
	Entry("the strategy Recreate", "", "strategy: {type: Recreate}"),
	Entry("the deadline and the history limit", "", "progressDeadlineSeconds: 120, revisionHistoryLimit: 3"),
	Entry("the grace period", "", "terminationGracePeriodSeconds: 60"),
	Entry("the DNS policy and the scheduler", "", "deployment: {spec: {template: {spec: {dnsPolicy: Default, schedulerName: other}}}}"),
	Entry("the service account", "", "serviceAccountName: robot"),
	Entry("the pull policy", "", "imagePullPolicy: Always"),
	Entry("a probe", "", "readinessProbe: {httpGet: {port: 80}}"),
	Entry("the timeout and path of a probe", suite.Core,
		"livenessProbe: {httpGet: {port: 80}}", "livenessProbe: {httpGet: {port: 80, path: /live}, timeoutSeconds: 4}"),
	Entry("the handler of a probe", "startupProbe: {httpGet: {port: 80}}", "startupProbe: {grpc: {port: 80}}"),
	Entry("the scheme of a hook", "lifecycle: {preStop: {httpGet: {port: 80}}}", "lifecycle: {preStop: {httpGet: {port: 80, scheme: HTTPS}}}"),
	Entry("the source of a variable", "env: [{name: A, value: a}]", "env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]"),
	Entry("an init container", "", "initContainers: [{name: init, image: b:1}]"),
	Entry("an image volume", "", "volumes: [{name: v, image: {reference: m:1}}]"),
	Entry("a projected token", "", "volumes: [{name: v, projected: {sources: [{serviceAccountToken: {path: token}}]}}]"),
	Entry("the mode of a volume", "volumes: [{name: v, secret: {secretName: s}}]", "volumes: [{name: v, secret: {secretName: s, defaultMode: 256}}]"),
	Entry("the type of a volume", "volumes: [{name: v, configMap: {name: c}}]", "volumes: [{name: v, emptyDir: {}}]"),
	Entry("the type of the Service", exposedAs+"ClusterIP", exposedAs+"LoadBalancer"),
	Entry("the session affinity", exposedAs+"LoadBalancer", fmt.Sprintf(inServiceSpec, "sessionAffinity: ClientIP")),
	Entry("the timeout of the session affinity", fmt.Sprintf(inServiceSpec, "sessionAffinity: ClientIP"),
		fmt.Sprintf(inServiceSpec, "sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 60}}")),
	Entry("the traffic policies", exposedAs+"LoadBalancer",
		fmt.Sprintf(inServiceSpec, "externalTrafficPolicy: Local, internalTrafficPolicy: Local, allocateLoadBalancerNodePorts: false")),
)

var _ = DescribeTable("A kept hotfix of two kubectl commands leaves with the next release:", func(ctx SpecContext, added, corrected, copied string) {
	original := newRelease(ctx, "web", "")
	edit(ctx, "kubectl-patch", theDeployment(ctx), added)
	edit(ctx, "kubectl-edit", theDeployment(ctx), corrected)
	newRelease(ctx, "web", copied)
	Expect(newRelease(ctx, "web", "").children).To(BeComparableTo(original.children))
},
	Entry("a probe",
		containerPatch("readinessProbe: {httpGet: {port: 80}}"),
		containerPatch("readinessProbe: {httpGet: {port: 81}}"),
		"readinessProbe: {httpGet: {port: 81}}"),
	Entry("an init container",
		"spec: {template: {spec: {initContainers: [{name: init, image: b:1}]}}}",
		"spec: {template: {spec: {initContainers: [{name: init, image: b:2}]}}}",
		"initContainers: [{name: init, image: b:2}]"),
)

// newRelease gives a new Application a spec with the given fields. Its annotations make each hotfix a conflict, which
// shows that the operator has seen the hotfix.
func newRelease(ctx context.Context, name, fields string) specRelease {
	GinkgoHelper()
	if strings.Contains(fields, exposedAs) {
		fields += ", serviceAnnotations: {release: " + name + "}"
	}
	spec := absorbing(adoptingFields + "podAnnotations: {release: " + name + "}, " + fields)
	app := namedApp(name)
	app.release(ctx, spec)
	return specRelease{spec: spec, children: app.children(ctx)}
}
