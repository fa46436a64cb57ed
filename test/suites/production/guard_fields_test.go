package production

import (
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
)

// guardedSpec sets each short field that the guard can name. Its partial objects add to the lists and maps, and the
// guard must treat its nulls as absent.
const guardedSpec = `{image: registry.example/web:1, containerName: main, imagePullPolicy: Never, command: [a], args: [a],
	env: [{name: A, value: a}], envFrom: [{configMapRef: {name: a}}], resources: {limits: {cpu: 1}}, livenessProbe: {grpc: {port: 1}},
	readinessProbe: {grpc: {port: 1}}, startupProbe: {grpc: {port: 1}}, lifecycle: {preStop: {sleep: {seconds: 1}}},
	securityContext: {runAsUser: 1}, volumeMounts: [{name: a, mountPath: /a, readOnly: true}], volumes: [{name: a, configMap: {name: a}}],
	initContainers: [{name: a, image: a}], serviceAccountName: a, automountServiceAccountToken: false, imagePullSecrets: [{name: a}],
	podLabels: {a: a}, podAnnotations: {a: a}, podSecurityContext: {runAsUser: 1}, nodeSelector: {a: a}, tolerations: [{operator: Exists}],
	affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: a}]}}, terminationGracePeriodSeconds: 5,
	topologySpreadConstraints: [{topologyKey: a, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}], priorityClassName: a,
	strategy: {type: Recreate}, revisionHistoryLimit: 0, progressDeadlineSeconds: 60, minReadySeconds: 1, replicas: 2,
	port: 8080, servicePort: 80, appProtocol: http, nodePort: 30057, expose: LoadBalancer,
	additionalPorts: [{port: 1, protocol: null, servicePort: null}, {name: dns, port: 5353, protocol: UDP, servicePort: 53}],
	protocol: null, serviceName: null, paused: null,
	labels: {a: a, b: a, long: a}, serviceLabels: {b: b}, serviceAnnotations: {a: a},
	deployment: {metadata: {labels: {long: b}}, spec: {template: {metadata: {labels: {long: a}}, spec: {initContainers: [{name: long, image: a}],
		containers: [{name: main, env: [{name: LONG, value: a}]}]}}}},
	service: {metadata: {labels: {long: b}, annotations: {long: a}}}}`

// guardedEdit is a strategic merge patch, and the short field that the guard must name for it. The field is empty for a
// value of a partial object.
type guardedEdit struct{ field, patch string }

func inPod(fields string) string  { return "spec: {template: {spec: {" + fields + "}}}" }
func inMain(fields string) string { return inPod("containers: [{name: main, " + fields + "}]") }

var deploymentEdits = []guardedEdit{
	{"image", inMain("image: b")},
	{"containerName", inPod("containers: [{name: main, $patch: delete}, {name: b, image: b}]")},
	{"imagePullPolicy", inMain("imagePullPolicy: Always")},
	{"command", inMain("command: [b]")},
	{"args", inMain("args: null")},
	{"env", inMain("env: [{name: A, value: b}]")},
	{"envFrom", inMain("envFrom: null")},
	{"resources", inMain("resources: {limits: {cpu: 2}}")},
	{"livenessProbe", inMain("livenessProbe: {grpc: {port: 2}}")},
	{"readinessProbe", inMain("readinessProbe: null")},
	{"startupProbe", inMain("startupProbe: null")},
	{"lifecycle", inMain("lifecycle: null")},
	{"securityContext", inMain("securityContext: {runAsUser: 2}")},
	{"volumeMounts", inMain("volumeMounts: [{mountPath: /a, readOnly: false}]")},
	{"port", inMain("ports: [{containerPort: 8080, $patch: delete}]")},
	{"portName", inMain("ports: [{containerPort: 8080, name: b}]")},
	{"additionalPorts", inMain("ports: [{containerPort: 5353, name: b}]")},
	{"volumes", inPod("volumes: [{name: a, configMap: {name: b}}]")},
	{"initContainers", inPod("initContainers: [{name: a, image: b}]")},
	{"serviceAccountName", inPod("serviceAccountName: b")},
	{"automountServiceAccountToken", inPod("automountServiceAccountToken: true")},
	{"imagePullSecrets", inPod("imagePullSecrets: null")},
	{"podSecurityContext", inPod("securityContext: {runAsUser: 2}")},
	{"nodeSelector", inPod("nodeSelector: {a: b}")},
	{"tolerations", inPod("tolerations: null")},
	{"affinity", inPod("affinity: null")},
	{"topologySpreadConstraints", inPod("topologySpreadConstraints: null")},
	{"terminationGracePeriodSeconds", inPod("terminationGracePeriodSeconds: 6")},
	{"priorityClassName", inPod("priorityClassName: b")},
	{"podLabels", "spec: {template: {metadata: {labels: {a: b}}}}"},
	{"podAnnotations", "spec: {template: {metadata: {annotations: null}}}"},
	{"strategy", "spec: {strategy: {type: RollingUpdate}}"},
	{"revisionHistoryLimit", "spec: {revisionHistoryLimit: 1}"},
	{"progressDeadlineSeconds", "spec: {progressDeadlineSeconds: 61}"},
	{"minReadySeconds", "spec: {minReadySeconds: 2}"},
	{"replicas", "spec: {replicas: 3}"},
	{"labels", "metadata: {labels: {a: b}}"},
	{"", "metadata: {labels: {long: c}}"},
	{"", "spec: {template: {metadata: {labels: {long: b}}}}"},
	{"", inPod("initContainers: [{name: long, image: b}]")},
	{"", inMain("env: [{name: LONG, value: b}]")},
}

var serviceEdits = []guardedEdit{
	{"expose", "spec: {type: NodePort}"},
	{"port", "spec: {ports: [{port: 80, targetPort: 1}]}"},
	{"servicePort", "spec: {ports: [{port: 80, $patch: delete}]}"},
	{"servicePortName", "spec: {ports: [{port: 80, name: b}]}"},
	{"appProtocol", "spec: {ports: [{port: 80, appProtocol: b}]}"},
	{"nodePort", "spec: {ports: [{port: 80, nodePort: 30058}]}"},
	{"additionalPorts", "spec: {ports: [{port: 53, targetPort: 1}]}"},
	{"labels", "metadata: {labels: {a: b}}"},
	{"serviceLabels", "metadata: {labels: {b: c}}"},
	{"serviceAnnotations", "metadata: {annotations: {a: null}}"},
	{"", "metadata: {labels: {long: c}, annotations: {long: b}}"},
}

// unnamedByGuard are the short fields that no message names. The first two are immutable in the child, and an edit of
// the other two is attributed to the port.
var unnamedByGuard = []string{"selector", "serviceName", "protocol", "targetPortsByNumber"}

var _ = Describe("The admission guard's message", func() {
	withoutRaceDetector()

	It("names the short field that an edit belongs in, and no other", func(ctx SpecContext) {
		edits := slices.Concat(deploymentEdits, serviceEdits)
		for _, field := range desired.ShortFields(&v1alpha1.Application{}) {
			isEdited := slices.ContainsFunc(edits, func(edit guardedEdit) bool { return edit.field == field.Name })
			Expect(isEdited).NotTo(Equal(slices.Contains(unnamedByGuard, field.Name)), "add %s to the guard, and an edit of it to this test", field.Name)
		}

		namespace := newNamespace(ctx)
		start(ctx, "named", "--watch-namespaces="+namespace)
		apply(ctx, namespace, "web", "{image: registry.example/web:1, port: 80, expose: ClusterIP}")
		apply(ctx, namespace, "full", guardedSpec)
		Eventually(synced(namespace, "web")).WithContext(ctx).Should(Equal("Synced"))
		Eventually(synced(namespace, "full")).WithContext(ctx).Should(Equal("Synced"))
		installGuard(ctx, "guard-deny", namespace)

		full := metav1.ObjectMeta{Namespace: namespace, Name: "full"}
		for child, edits := range map[client.Object][]guardedEdit{&appsv1.Deployment{ObjectMeta: full}: deploymentEdits, &corev1.Service{ObjectMeta: full}: serviceEdits} {
			for _, edit := range edits {
				patch, err := yaml.YAMLToJSON([]byte(edit.patch))
				Expect(err).NotTo(HaveOccurred())
				place := "Application full"
				if edit.field != "" {
					place = "spec." + edit.field + " of " + place
				}
				Expect(env.Client.Patch(ctx, child, client.RawPatch(types.StrategicMergePatchType, patch), client.DryRunAll)).To(
					MatchError(ContainSubstring("belongs in "+place)), edit.patch)
			}
		}
	})
})
