package plugin

import (
	"context"
	"fmt"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// An exclusion is a write by another manager that sets a field which is mutually exclusive with a desired field. The
// desired field itself has no other owner.
type exclusion struct {
	spec    string
	provoke func(ctx context.Context)
	// excludes is the path of the desired field, and desired is its value.
	excludes string
	desired  any
	// read returns the live state, which must equal afterKeep or afterTake once the conflict has ended.
	read                 func(ctx context.Context) any
	afterKeep, afterTake any
	// otherPort, if set, returns the port of the child that was not edited, which must stay 8080.
	otherPort func(ctx context.Context) int32
}

func servicePort(ctx context.Context) int32 { return theService(ctx).Spec.Ports[0].Port }

func containerPort(ctx context.Context) int32 { return theContainer(ctx).Ports[0].ContainerPort }

const containerApp = `.spec.template.spec.containers[name="app"]`

var (
	portEdited = exclusion{
		spec: `{image: "registry.example/web:ours", port: 8080, expose: ClusterIP}`,
		provoke: func(ctx context.Context) {
			paste(ctx, `KUBE_EDITOR="sed -i -e 's/port: 8080/port: 9090/'" kubectl edit service/web --namespace=`+namespace)
		},
		excludes:  `.spec.ports[port=8080,protocol="TCP"]`,
		desired:   map[string]any{"name": "app", "port": 8080.0, "targetPort": "app"},
		read:      func(ctx context.Context) any { return servicePort(ctx) },
		afterKeep: 9090, afterTake: 8080,
		otherPort: containerPort,
	}
	containerPortEdited = exclusion{
		spec: `{image: "registry.example/web:ours", port: 8080, expose: ClusterIP}`,
		provoke: func(ctx context.Context) {
			paste(ctx, `KUBE_EDITOR="sed -i -e 's/containerPort: 8080/containerPort: 9090/'" kubectl edit deployment/web --namespace=`+namespace)
		},
		excludes:  containerApp + `.ports[containerPort=8080,protocol="TCP"]`,
		desired:   map[string]any{"name": "app", "containerPort": 8080.0},
		read:      func(ctx context.Context) any { return containerPort(ctx) },
		afterKeep: 9090,
		otherPort: servicePort,
	}
	sourceForValue = exclusion{
		spec: ourSpec,
		provoke: func(ctx context.Context) {
			edit(ctx, "kubectl-edit", theDeployment(ctx),
				`{spec: {template: {spec: {containers: [{name: app, env: [{name: MODE, value: null, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]}]}}}}`)
		},
		excludes: modeField, desired: "it's ours",
		read: func(ctx context.Context) any {
			variable := theContainer(ctx).Env[1]
			return []any{variable.Value, variable.ValueFrom != nil}
		},
		afterKeep: []any{"", true}, afterTake: []any{"it's ours", false},
	}
	otherHandler = exclusion{
		spec: `{image: "registry.example/web:ours", livenessProbe: {httpGet: {path: /, port: 8080}}}`,
		provoke: func(ctx context.Context) {
			edit(ctx, "kubectl-edit", theDeployment(ctx),
				`{spec: {template: {spec: {containers: [{name: app, livenessProbe: {httpGet: null, exec: {command: ["true"]}}}]}}}}`)
		},
		excludes: containerApp + ".livenessProbe.httpGet", desired: map[string]any{"path": "/", "port": 8080.0},
		read: func(ctx context.Context) any {
			probe := theContainer(ctx).LivenessProbe
			return []any{probe.Exec != nil, probe.HTTPGet != nil}
		},
		afterKeep: []any{true, false},
	}
)

// partialPorts is a spec whose spec.service adds a TCP and a UDP port with the same number.
const partialPorts = `{image: "registry.example/web:ours", port: 8080, expose: ClusterIP,
 service: {spec: {ports: [{name: dns, port: 53}, {name: dns-udp, port: 53, protocol: UDP}]}}}`

func portsOf(ctx context.Context) any {
	var ports []string
	for _, port := range theService(ctx).Spec.Ports {
		ports = append(ports, fmt.Sprintf("%s %d %s", port.Name, port.Port, port.Protocol))
	}
	slices.Sort(ports)
	return strings.Join(ports, ", ")
}

// portOfPartialEdited changes the UDP port of partialPorts, which has the same number as its TCP port.
var portOfPartialEdited = exclusion{
	spec: partialPorts,
	provoke: func(ctx context.Context) {
		Expect(kubectl(ctx, "", "patch", "service/web", "--namespace="+namespace, "--field-manager=kubectl-edit", "--type=json",
			`--patch=[{"op": "test", "path": "/spec/ports/2/protocol", "value": "UDP"}, {"op": "replace", "path": "/spec/ports/2/port", "value": 5353}]`).code).To(BeZero())
	},
	excludes:  `.spec.ports[port=53,protocol="UDP"]`,
	desired:   map[string]any{"name": "dns-udp", "port": 53.0, "protocol": "UDP"},
	read:      portsOf,
	afterKeep: "app 8080 TCP, dns 53 TCP, dns-udp 5353 UDP", afterTake: "app 8080 TCP, dns 53 TCP, dns-udp 53 UDP",
}

var _ = Describe("Another manager's field that is mutually exclusive with a desired field", func() {
	DescribeTable("is reported as a conflict, and a printed command ends it by", func(ctx SpecContext, e exclusion, outcome string, n int) {
		givenSynced(ctx, e.spec)
		e.provoke(ctx)
		awaitConflicts(ctx)
		found := listConflicts(ctx, "web")
		Expect(found).To(HaveLen(1))
		Expect(found[0].Excludes).To(Equal(e.excludes))
		Expect(found[0].Wanted).To(Equal(e.desired))
		Expect(found[0].Owners).To(ConsistOf(HaveField("Manager", "kubectl-edit")))

		By("running only the printed commands of one resolution")
		var resolutions []resolution
		for _, r := range found[0].Resolutions {
			if r.Outcome == outcome && len(r.Commands) > 0 {
				resolutions = append(resolutions, r)
			}
		}
		Expect(len(resolutions)).To(BeNumerically(">", n))
		for _, command := range resolutions[n].Commands {
			Expect(paste(ctx, command).code).To(BeZero(), command)
		}
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Expect(listConflicts(ctx, "web")).To(BeEmpty())
		want := map[string]any{"KeepLive": e.afterKeep, "GetWanted": e.afterTake}[outcome]
		Expect(e.read(ctx)).To(BeEquivalentTo(want))
		if e.otherPort != nil {
			Expect(e.otherPort(ctx)).To(BeEquivalentTo(8080))
		}
		Expect(plugin(ctx, "diff", "web")).To(Equal(result{}))
	},
		Entry("keeping an edited Service port", portEdited, "KeepLive", 0),
		Entry("restoring an edited Service port", portEdited, "GetWanted", 0),
		Entry("keeping an edited port of spec.service", portOfPartialEdited, "KeepLive", 0),
		Entry("removing an edited port from spec.service", portOfPartialEdited, "KeepLive", 1),
		Entry("restoring a UDP port of spec.service beside a TCP port with the same number", portOfPartialEdited, "GetWanted", 0),
		Entry("keeping an edited container port", containerPortEdited, "KeepLive", 0),
		Entry("keeping a valueFrom that replaced a variable's value", sourceForValue, "KeepLive", 0),
		Entry("removing a variable from the spec after a valueFrom replaced its value", sourceForValue, "KeepLive", 1),
		Entry("restoring a variable's value that a valueFrom replaced", sourceForValue, "GetWanted", 0),
		Entry("keeping another handler of a probe", otherHandler, "KeepLive", 0),
	)
})

func theContainer(ctx context.Context) corev1.Container {
	GinkgoHelper()
	return theDeployment(ctx).Spec.Template.Spec.Containers[0]
}
