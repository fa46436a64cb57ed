package integration

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// adoptableSpec is the spec of a hand-made Deployment whose selector and container name match the operator's defaults.
const adoptableSpec = `
spec:
  replicas: 2
  selector: {matchLabels: {app: web, owner: application-operator}}
  template:
    metadata: {labels: {app: web, owner: application-operator}}
    spec: {containers: [{name: app, image: "registry.example/web:1"}]}`

// consent returns the metadata line that allows the named Application to adopt an object.
func consent(name string) string {
	return fmt.Sprintf("  annotations: {%s: %q}", v1alpha1.AnnotationAdopt, name)
}

// consentTo adds the adopt annotation for the named Application to an existing object, such as "deployment/web".
func consentTo(ctx context.Context, name, object string) {
	GinkgoHelper()
	kubectl(ctx, "annotate", "--overwrite", object, v1alpha1.AnnotationAdopt+"="+name)
}

// otherImage is a Deployment spec with which another manager claims a different image.
const otherImage = `
spec:
  selector: {matchLabels: {app: web, owner: application-operator}}
  template: {spec: {containers: [{name: app, image: "registry.example/web:theirs"}]}}`

const (
	exposedSpec = "{image: registry.example/web:1, port: 8080, expose: ClusterIP}"

	foreignDeployment = `
spec:
  selector: {matchLabels: {made: by-hand}}
  template:
    metadata: {labels: {made: by-hand}}
    spec: {containers: [{name: main, image: registry.example/other:1}]}`
	foreignService = "spec: {ports: [{port: 80}]}"
)

const (
	scaledSpec   = "{image: registry.example/web:1, replicas: 3}"
	unscaledSpec = "{image: registry.example/web:1}"
)

func specManifest(spec string) string {
	return fmt.Sprintf("apiVersion: application.mycompany.io/v1alpha1\nkind: Application\nmetadata:\n  name: %s\nspec:\n  %s\n", web, spec)
}

// port is a port that both the container and the Service have.
type port struct {
	name     string
	number   int32
	protocol corev1.Protocol
}

func (p port) key() string { return fmt.Sprintf("%d/%s", p.number, p.protocol) }

// partialDeployment returns an Application spec with rest as spec.deployment.spec. partialPod does the same for a pod
// spec.
func partialDeployment(rest string) string {
	return "{image: registry.example/web:1, deployment: {spec: " + rest + "}}"
}

func partialPod(pod string) string { return partialDeployment("{template: {spec: " + pod + "}}") }

func partialService(expose, rest string) string {
	return fmt.Sprintf("{image: registry.example/web:1, port: 8080, expose: %s, service: {spec: %s}}", expose, rest)
}

// podSpec returns the pod spec of the live Deployment.
func podSpec(ctx context.Context) corev1.PodSpec { return mustGet(ctx, deployment).Spec.Template.Spec }

const podTemplate = "\nspec:\n  template:\n    spec:\n      "

// The parts of the children that set every copied short field, with many empty values.
const (
	containerFields = `imagePullPolicy: Always, command: [serve], args: [""], env: [{name: A, value: ""}], envFrom: [{configMapRef: {name: a}}],
		resources: {limits: {cpu: 0.5, memory: null}}, livenessProbe: {grpc: {port: 1}}, readinessProbe: {httpGet: {port: 80}},
		startupProbe: {exec: {command: [a]}}, lifecycle: {preStop: {exec: {command: [a]}}}, securityContext: {},
		volumeMounts: [{name: tmp, mountPath: /tmp, readOnly: false, subPath: ""}]`
	podFields = `serviceAccountName: web, automountServiceAccountToken: false, imagePullSecrets: [{name: registry}], nodeSelector: {disk: ""},
		volumes: [{name: tmp, emptyDir: {}}, {name: config, configMap: {name: a}}, {name: token, projected: {sources: [{serviceAccountToken: {path: a}}]}},
			{name: disk, iscsi: {targetPortal: a, iqn: "iqn.2001-04.com.example:a", lun: 0}}],
		initContainers: [{name: proxy, image: proxy, restartPolicy: Always, ports: [{containerPort: 1}], startupProbe: {grpc: {port: 1}},
			env: [{name: A, value: ""}, {name: B, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]}],
		tolerations: [{operator: Exists, value: ""}], terminationGracePeriodSeconds: 0, priorityClassName: high,
		affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: {topologyKey: zone}}]}},
		topologySpreadConstraints: [{topologyKey: zone, whenUnsatisfiable: ScheduleAnyway, maxSkew: 1, minDomains: null}]`
	deploymentFields = "replicas: 0, minReadySeconds: 5, strategy: {type: Recreate}, revisionHistoryLimit: 0, progressDeadlineSeconds: 60"
	labelValues      = `{empty: "", absent: null, app.kubernetes.io/name: shop}`
	exposedImage     = "image: registry.example/web:1, port: 8080, expose: NodePort"

	shortForm = "{" + exposedImage + ", " + containerFields + ", " + podFields + ", " + deploymentFields +
		", podLabels: " + labelValues + ", podAnnotations: {a: b}, podSecurityContext: {runAsUser: 0}" +
		", labels: {app.kubernetes.io/name: all}, serviceLabels: " + labelValues + ", serviceAnnotations: {a: b}}"
	longForm = "{" + exposedImage + ", deployment: {metadata: {labels: {app.kubernetes.io/name: all}}, spec: {" + deploymentFields +
		", template: {metadata: {labels: " + labelValues +
		", annotations: {a: b}}, spec: {" + podFields + ", securityContext: {runAsUser: 0}, containers: [{name: app, " + containerFields + "}]}}}}" +
		", service: {metadata: {labels: " + labelValues + ", annotations: {a: b}}}}"

	// shortPorts and longPorts describe the same ports.
	shortPorts = `{image: registry.example/web:1, expose: NodePort, port: 8080, servicePortName: web, appProtocol: http, nodePort: 30057,
		additionalPorts: [{name: dns, port: 5353, protocol: UDP, servicePort: 53}, {port: 5353, servicePort: 53, servicePortName: tcp}, {name: metrics, port: 9090}]}`
	longPorts = `{image: registry.example/web:1, expose: NodePort, port: 8080,
		deployment: {spec: {template: {spec: {containers: [{name: app, ports: [
			{name: dns, containerPort: 5353, protocol: UDP}, {containerPort: 5353}, {name: metrics, containerPort: 9090}]}]}}}},
		service: {spec: {ports: [{name: web, port: 8080, appProtocol: http, nodePort: 30057},
			{name: dns, port: 53, protocol: UDP, targetPort: dns}, {name: tcp, port: 53, targetPort: 5353}]}}}`
)

// unusualInputs are spec fragments that the API server would normalize, drop or reject, keyed by the expected reason of
// the Synced condition. The prefixes "app" and "pod" stand for the main container and the pod spec in spec.deployment.
var unusualInputs = map[string][]string{
	v1alpha1.ReasonInvalid: {
		// Rejected by the operator.
		"deployment: {spec: {template: {metadata: {creationTimestamp: '2020-01-01T00:00:00.5Z'}}}}",
		"deployment: {spec: {template: {metadata: {deletionTimestamp: '2020-01-01T01:00:00+01:00'}}}}",
		"deployment: {metadata: {selfLink: a}}", "deployment: {status: {replicas: 1}}",
		"pod: {serviceAccount: a, serviceAccountName: b}", "pod: {imagePullSecrets: [{name: ''}]}",
		"service: {sessionAffinityConfig: {clientIP: {timeoutSeconds: 5}}}", "service: {sessionAffinity: None, sessionAffinityConfig: {clientIP: {timeoutSeconds: 5}}}",
		// Rejected by the API server.
		"pod: {ephemeralContainers: [{name: a, image: b}]}", "pod: {activeDeadlineSeconds: 5}", "app: {ports: [{containerPort: 90, protocol: tcp}]}",
		"deployment: {spec: {strategy: {type: Recreate, rollingUpdate: {maxSurge: 1}}}}", "app: {readinessProbe: {httpGet: {port: '80'}}}",
		"service: {externalTrafficPolicy: Local}", "service: {healthCheckNodePort: 30999}", "service: {clusterIPs: [None]}",
	},
	v1alpha1.ReasonFieldsMutated: { // dropped because a feature gate is off
		"pod: {os: {name: linux}, containers: [{name: app, lifecycle: {stopSignal: SIGUSR1}}]}",
	},
	v1alpha1.ReasonSynced: {
		"deployment: {metadata: {creationTimestamp: null}, spec: {template: {metadata: {creationTimestamp: null}}}}", "deployment: {spec: {strategy: {rollingUpdate: {maxSurge: '025%', maxUnavailable: 2}}}}",
		"pod: {serviceAccount: a}", "pod: {serviceAccount: a, serviceAccountName: a}", "pod: {securityContext: {}, ephemeralContainers: []}",
		"pod: {hostNetwork: true, hostUsers: true, containers: [{name: app, ports: [{containerPort: 9000}]}]}", "pod: {resources: {requests: {cpu: 0.5}}}",
		"pod: {overhead: {cpu: 1000m}, runtimeClassName: a}", "pod: {priority: 5}", "pod: {nodeName: a, hostAliases: [{ip: 192.0.2.1}]}",
		"app: {resources: {limits: {cpu: 0.5, memory: 1e3}, requests: {cpu: 0.0001}}}", "app: {resources: {limits: {memory: 0.5Gi, example.com/gpu: '1.0'}}}",
		"app: {env: [{name: A, valueFrom: {resourceFieldRef: {resource: limits.cpu, divisor: 1000m}}}]}",
		"pod: {volumes: [{name: a}, {name: b, emptyDir: {sizeLimit: 0.5}}, {name: c, configMap: {name: a, defaultMode: 0644}}]}",
		"service: {externalName: a.example.com}", "service: {loadBalancerIP: 192.0.2.1}",
		"service: {clusterIP: None}", "service: {externalIPs: ['192.0.2.1', '192.0.2.1']}", "service: {ipFamilyPolicy: PreferDualStack}",
		"service: {loadBalancerIP: '', allocateLoadBalancerNodePorts: null}", "service: {ports: [{name: more, port: 9090, nodePort: 0, targetPort: http}]}",
	},
}

// unusualSpec expands one of the unusualInputs into a complete Application spec.
func unusualSpec(input string) string {
	target, fields, _ := strings.Cut(input, ": ")
	switch target {
	case "app":
		input = "deployment: {spec: {template: {spec: {containers: [{name: app, " + fields[1:] + "]}}}}"
	case "pod":
		input = "deployment: {spec: {template: {spec: " + fields + "}}}"
	case "service":
		input = "service: {spec: " + fields + "}"
	}
	return "{image: registry.example/web:1, port: 8080, expose: ClusterIP, " + input + "}"
}

// appField returns the full path of a field of the main container.
func appField(path string) string { return `.spec.template.spec.containers[name="app"].` + path }

// fixedSelector is the message of the CRD rule that forbids changing spec.selector.
const fixedSelector = "spec.selector cannot be set, changed or removed while the Deployment exists, because its selector is immutable: keep spec.selector unchanged, or create another Application"
