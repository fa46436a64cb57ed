package integration

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/serverdefault"
)

var (
	// allocatedFields depend on the cluster, and so are in no table.
	allocatedFields   = []string{"clusterIP", "clusterIPs", "ipFamilies", "nodePort", "healthCheckNodePort"}
	deprecatedVolumes = []string{
		"awsElasticBlockStore", "azureDisk", "azureFile", "cephfs", "cinder", "flexVolume", "flocker", "gcePersistentDisk", "gitRepo",
		"glusterfs", "photonPersistentDisk", "portworxVolume", "quobyte", "rbd", "scaleIO", "storageos", "vsphereVolume",
	}
)

// minimalMembers has the required fields of each member of the unions in a pod. No value is a default.
var minimalMembers = map[string]string{
	"exec":      "command: [x]",
	"httpGet":   "port: 80",
	"tcpSocket": "port: 80",
	"grpc":      "port: 80",
	"sleep":     "seconds: 1",

	"fieldRef":         "fieldPath: metadata.name",
	"resourceFieldRef": "resource: limits.cpu",
	"configMapKeyRef":  "name: a, key: a",
	"secretKeyRef":     "name: a, key: a",
	"fileKeyRef":       "volumeName: emptydir, path: a, key: a",

	"hostPath":              "path: /",
	"emptyDir":              "medium: Memory",
	"secret":                "secretName: a, items: [{key: a, path: a}]",
	"configMap":             "name: a",
	"nfs":                   "server: a, path: /",
	"iscsi":                 "targetPortal: a, iqn: 'iqn.2026-01.com.example:a', lun: 1",
	"fc":                    "wwids: [a]",
	"csi":                   "driver: a",
	"image":                 "reference: 'a:1'",
	"persistentVolumeClaim": "claimName: a",
	"downwardAPI":           "items: [{path: a, fieldRef: {fieldPath: metadata.name}}]",
	"ephemeral":             "volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}",
	"projected": `sources: [{serviceAccountToken: {path: a}}, {secret: {name: a}}, {configMap: {name: a}},
		{clusterTrustBundle: {name: a, path: b}},
		{podCertificate: {signerName: example.com/a, keyType: ED25519, credentialBundlePath: c}},
		{downwardAPI: {items: [{path: d, resourceFieldRef: {containerName: app, resource: limits.cpu}}]}}]`,
}

// eachMember returns list items for all members of a union. The format has the item's name and the member. A member that
// Kubernetes adds fails the test until minimalMembers has it.
func eachMember[Union any](format string) string {
	var items []string
	for field := range reflect.TypeFor[Union]().Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if slices.Contains(deprecatedVolumes, name) {
			continue
		}
		Expect(minimalMembers).To(HaveKey(name))
		items = append(items, fmt.Sprintf(format, strings.ToLower(name), name+": {"+minimalMembers[name]+"}"))
	}
	return strings.Join(items, ", ")
}

func deploymentWithEveryMember() string {
	const probes = "livenessProbe: {%[2]s}, readinessProbe: {%[2]s}, startupProbe: {%[2]s}"
	return `selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {
		serviceAccountName: robot,
		tolerations: [{key: a}],
		volumes: [{name: latest, image: {reference: a}}, ` + eachMember[corev1.VolumeSource]("{name: %s, %s}") + `],
		initContainers: [` + eachMember[corev1.ProbeHandler]("{name: side-%s, image: a, restartPolicy: Always, "+probes+"}") + `],
		containers: [
			{name: app, image: "a:1", ports: [{containerPort: 80}], volumeMounts: [{name: secret, mountPath: /a}],
				resources: {limits: {cpu: "1"}}, envFrom: [{configMapRef: {name: a}}, {secretRef: {name: a}}],
				env: [` + eachMember[corev1.EnvVarSource]("{name: %s, valueFrom: {%s}}") + `]},
			` + eachMember[corev1.ProbeHandler]("{name: probe-%s, image: 'a:latest', "+probes+"}") + `,
			` + eachMember[corev1.LifecycleHandler]("{name: hook-%s, image: a, lifecycle: {postStart: {%[2]s}, preStop: {%[2]s}}}") + `]}}`
}

var _ = Describe("The table of defaults has each value that the API server fills in, and no value that was sent,", func() {
	compare := func(ctx SpecContext, apiVersion, kind, spec string) {
		sent := &unstructured.Unstructured{}
		text := childManifest(apiVersion, kind, "spec: {"+strings.Join(strings.Fields(spec), " ")+"}")
		Expect(yaml.Unmarshal([]byte(text), sent)).To(Succeed())
		sent.SetNamespace(namespace)
		stored := sent.DeepCopy()
		Expect(env.Client.Create(ctx, stored, client.DryRunAll)).To(Succeed())
		Expect(misjudgedFields(sent, stored, fieldpath.MakePathOrDie("spec"))).To(BeEmpty())
	}

	It("in a Deployment with every probe, hook, source of a variable and type of volume", func(ctx SpecContext) {
		compare(ctx, "apps/v1", "Deployment", deploymentWithEveryMember())
	})

	const (
		ports  = "selector: {a: b}, ports: [{port: 80}], "
		scaled = "scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 2, "
	)
	DescribeTable("in", compare,
		Entry("a Service without a type", "v1", "Service", ports),
		Entry("a headless Service", "v1", "Service", ports+"clusterIP: None"),
		Entry("a NodePort Service with session affinity", "v1", "Service", ports+"type: NodePort, sessionAffinity: ClientIP"),
		Entry("a LoadBalancer Service", "v1", "Service", ports+"type: LoadBalancer"),
		Entry("a LoadBalancer Service with local traffic", "v1", "Service", ports+"type: LoadBalancer, externalTrafficPolicy: Local"),
		Entry("an ExternalName Service", "v1", "Service", "type: ExternalName, externalName: a.example"),
		Entry("an autoscaler", "autoscaling/v2", "HorizontalPodAutoscaler", scaled+"behavior: {scaleDown: {stabilizationWindowSeconds: 0}}"),
		Entry("a disruption budget", "policy/v1", "PodDisruptionBudget", "selector: {matchLabels: {a: b}}, maxUnavailable: 1"),
	)
})

// misjudgedFields returns the fields at or below a path on which the table disagrees with the API server.
func misjudgedFields(sent, stored *unstructured.Unstructured, path fieldpath.Path) (wrong []string) {
	value := ownership.ValueAt(stored.Object, path)
	wasSent := ownership.ValueAt(sent.Object, path) != nil
	if serverdefault.HasDefault(stored, path) {
		if wasSent {
			return []string{fmt.Sprintf("%s: %v is no default", path, value)}
		}
		return nil
	}

	visit := func(element fieldpath.PathElement) {
		wrong = append(wrong, misjudgedFields(sent, stored, append(path.Copy(), element))...)
	}
	switch content := value.(type) {
	case map[string]any:
		for name := range content {
			if !slices.Contains(allocatedFields, name) {
				visit(fieldpath.FieldNameElement(name))
			}
		}
	case []any:
		for i, item := range content {
			element := fieldpath.IndexElement(i)
			if port := ownership.ValueAt(item, fieldpath.MakePathOrDie("port")); port != nil {
				element = fieldpath.PathElement{Key: fieldpath.KeyByFields("port", port)} // as in managedFields
			}
			visit(element)
		}
	default:
		if !wasSent && value != nil {
			return []string{fmt.Sprintf("%s: the default %v is missing", path, value)}
		}
	}
	return wrong
}
