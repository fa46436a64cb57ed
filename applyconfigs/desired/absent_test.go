package desired_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
)

// TestChildrenOmitServerDefaults checks that the children contain none of the API server's defaults. The operator would
// own such a field, and conflict with any manager that sets it. The spec uses many features, each with only its
// required fields.
func TestChildrenOmitServerDefaults(t *testing.T) {
	app := application(v1alpha1.ApplicationSpec{
		Image:  "registry.example/web:1.4",
		Port:   new(int32(8080)),
		Expose: v1alpha1.ExposeLoadBalancer,
		Env: []v1alpha1.EnvVar{
			{Name: "POD", ValueFrom: &corev1.EnvVarSource{FieldRef: &corev1.ObjectFieldSelector{FieldPath: "metadata.name"}}},
			{Name: "CPU", ValueFrom: &corev1.EnvVarSource{ResourceFieldRef: &corev1.ResourceFieldSelector{Resource: "limits.cpu"}}},
		},
		LivenessProbe:  &corev1.Probe{HTTPGet: &corev1.HTTPGetAction{Port: intstr.FromInt32(8080)}},
		ReadinessProbe: &corev1.Probe{GRPC: &corev1.GRPCAction{Port: 8080}},
	})
	defaulted := []string{
		// Metadata and status
		"creationTimestamp", "generation", "resourceVersion", "managedFields", "annotations", "status",
		// Deployment
		"replicas", "strategy", "revisionHistoryLimit", "progressDeadlineSeconds", "minReadySeconds", "paused",
		// Pod
		"restartPolicy", "dnsPolicy", "schedulerName", "securityContext", "terminationGracePeriodSeconds",
		"serviceAccount", "serviceAccountName", "enableServiceLinks", "tolerations", "volumes",
		// Container
		"imagePullPolicy", "terminationMessagePath", "terminationMessagePolicy", "resources", "protocol", "hostPort",
		// Probe and env
		"timeoutSeconds", "periodSeconds", "successThreshold", "failureThreshold", "initialDelaySeconds", "path",
		"scheme", "service",
		// Service
		"clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy", "sessionAffinity", "internalTrafficPolicy",
		"externalTrafficPolicy", "allocateLoadBalancerNodePorts", "nodePort", "loadBalancer",
	}
	for _, path := range append(paths("Deployment", deploymentOf(t, app)), paths("Service", serviceOf(t, app))...) {
		name := path[strings.LastIndex(path, ".")+1:]
		if slices.Contains(defaulted, name) {
			t.Errorf("%s is set although the spec does not set it", path)
		}
	}
}

// TestMinimalSpecOwnsFewFields lists every field that the operator applies for a spec with only an image.
func TestMinimalSpecOwnsFewFields(t *testing.T) {
	app := application(v1alpha1.ApplicationSpec{Image: "registry.example/web:1.4"})
	if service := desired.Service(app); service != nil {
		t.Errorf("got a Service without spec.expose: %v", serviceOf(t, app))
	}
	var got []string
	for _, path := range paths("", deploymentOf(t, app)) {
		if !strings.Contains(path, "abels.") {
			got = append(got, path)
		}
	}
	want := []string{
		".apiVersion", ".kind", ".metadata.name", ".metadata.namespace",
		".metadata.ownerReferences[].apiVersion", ".metadata.ownerReferences[].blockOwnerDeletion",
		".metadata.ownerReferences[].controller", ".metadata.ownerReferences[].kind",
		".metadata.ownerReferences[].name", ".metadata.ownerReferences[].uid",
		".spec.template.spec.containers[].image", ".spec.template.spec.containers[].name",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("fields besides the labels (-want +got):\n%s", diff)
	}
}

func TestNoServiceWithoutExpose(t *testing.T) {
	for name, spec := range map[string]v1alpha1.ApplicationSpec{
		"neither port nor expose": {Image: "i"},
		"port only":               {Image: "i", Port: new(int32(80))},
	} {
		if service := desired.Service(application(spec)); service != nil {
			t.Errorf("%s: got a Service", name)
		}
	}
}

// TestApplicationMetadataIsNotCopied checks that an Application's labels and annotations are not copied to its
// children. Otherwise each change to them would restart the pods or alter the selector.
func TestApplicationMetadataIsNotCopied(t *testing.T) {
	plain := application(newSpecGenerator(7).spec())
	withMetadata := plain.DeepCopy()
	withMetadata.Labels = map[string]string{"team": "blue", "app": "other", "app.kubernetes.io/version": "12"}
	withMetadata.Annotations = map[string]string{"example.com/note": "hello"}
	withMetadata.Finalizers = []string{"example.com/guard"}
	withMetadata.Generation, withMetadata.ResourceVersion = 12, "4711"
	if diff := cmp.Diff(deploymentOf(t, plain), deploymentOf(t, withMetadata)); diff != "" {
		t.Errorf("Deployment (-without metadata +with metadata):\n%s", diff)
	}
	if diff := cmp.Diff(serviceOf(t, plain), serviceOf(t, withMetadata)); diff != "" {
		t.Errorf("Service (-without metadata +with metadata):\n%s", diff)
	}
}

// TestSelectorMatchesPods checks that both selectors match the pod labels. A Deployment's selector is immutable, so a
// wrong one could not be repaired.
func TestSelectorMatchesPods(t *testing.T) {
	app := application(v1alpha1.ApplicationSpec{Image: "i", Port: new(int32(80)), Expose: v1alpha1.ExposeClusterIP})
	deployment := deploymentOf(t, app)
	pods := descend(t, deployment, "spec", "template", "metadata", "labels")
	selectors := map[string]map[string]any{
		"Deployment": descend(t, deployment, "spec", "selector", "matchLabels"),
		"Service":    descend(t, serviceOf(t, app), "spec", "selector"),
	}
	for kind, selector := range selectors {
		if len(selector) == 0 {
			t.Errorf("the %s selects everything", kind)
		}
		for key, value := range selector {
			if pods[key] != value {
				t.Errorf("the %s selects pods with %s=%v, but these have %v", kind, key, value, pods[key])
			}
		}
	}
}

// TestEncodingErrorNamesContainerAndApplication checks that the error for a value that cannot be encoded names the
// container and the Application.
func TestEncodingErrorNamesContainerAndApplication(t *testing.T) {
	app := application(v1alpha1.ApplicationSpec{
		Image: "i",
		LivenessProbe: &corev1.Probe{
			TCPSocket: &corev1.TCPSocketAction{Port: intstr.IntOrString{Type: 9}}},
	})
	deployment, err := desired.Deployment(app)
	if deployment != nil || err == nil {
		t.Fatalf("got %v, %v, want an error", deployment, err)
	}
	for _, part := range []string{"container app", "Application shop/web", "IntOrString"} {
		if !strings.Contains(err.Error(), part) {
			t.Errorf("%q does not name %q", err, part)
		}
	}
}

// paths returns the sorted paths of all leaves, without list indexes.
func paths(prefix string, v any) []string {
	var found []string
	switch v := v.(type) {
	case map[string]any:
		for name, child := range v {
			found = append(found, paths(prefix+"."+name, child)...)
		}
	case []any:
		for _, item := range v {
			found = append(found, paths(prefix+"[]", item)...)
		}
	default:
		return []string{prefix}
	}
	slices.Sort(found)
	return found
}
