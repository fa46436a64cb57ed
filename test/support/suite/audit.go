package suite

import (
	"encoding/json"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2" //nolint:staticcheck // Reads like the suites that use it.
	. "github.com/onsi/gomega"    //nolint:staticcheck // Reads like the suites that use it.
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
)

// Mark returns the current end of the audit log.
func Mark(env *harness.Environment) cluster.Mark {
	GinkgoHelper()
	mark, err := env.Audit().Mark()
	Expect(err).NotTo(HaveOccurred())
	return mark
}

// ExpectNoForce asserts that the operator has sent no forced request since the mark.
func ExpectNoForce(env *harness.Environment, since cluster.Mark) {
	GinkgoHelper()
	Expect(env.Audit().Since(since, cluster.ByUser(harness.OperatorUser), cluster.Complete(), cluster.Forced())).
		To(BeEmpty(), "the operator must never force")
}

// ExpectValidWrites asserts that each write of the operator since the mark, in any namespace, is an unforced apply, a
// JSON patch of ownership under an optimistic lock, or a delete with preconditions. It returns the writes, so that a
// suite can add its own checks.
func ExpectValidWrites(env *harness.Environment, since cluster.Mark) cluster.Events {
	GinkgoHelper()
	ExpectNoForce(env, since)
	writes, err := env.OperatorWrites(since)
	Expect(err).NotTo(HaveOccurred())
	for _, write := range writes {
		expectValidWrite(write)
	}
	return writes
}

// IsApply reports whether a request is an apply whose body was logged. The audit log does not record the content type,
// so this relies on the operator's only other patch type being JSON patch, whose body is an array.
func IsApply(write cluster.Event) bool {
	return write.Verb == "patch" && write.RequestBody() != "" && !strings.HasPrefix(write.RequestBody(), "[")
}

// managers lists the operator's field managers by resource, each with the fields that it may apply. An empty list
// allows every field except the status.
var managers = map[string]map[string][]string{
	"deployments":              {v1alpha1.FieldManager: nil, v1alpha1.FieldManagerHandover: {"spec.replicas"}},
	"services":                 {v1alpha1.FieldManager: nil},
	"horizontalpodautoscalers": {v1alpha1.FieldManager: nil},
	"poddisruptionbudgets":     {v1alpha1.FieldManager: nil},
	"httproutes":               {v1alpha1.FieldManager: nil},
	"applications":             {v1alpha1.FieldManagerFinalizer: {"metadata.finalizers"}, v1alpha1.FieldManagerStatus: nil},
	"applications/status":      {v1alpha1.FieldManagerStatus: {"status"}},
}

// identity lists the fields that every apply may contain.
var identity = []string{"apiVersion", "kind", "metadata.name", "metadata.namespace", "metadata.uid", "metadata.resourceVersion"}

func expectValidWrite(write cluster.Event) {
	GinkgoHelper()
	resource := write.ObjectRef.Resource
	if write.ObjectRef.Subresource != "" {
		resource += "/" + write.ObjectRef.Subresource
	}
	Expect(write.Verb).To(BeElementOf("patch", "delete"), "neither a patch nor a delete: %s", write)
	if write.Verb == "patch" {
		Expect(managers[resource]).To(HaveKey(write.FieldManager()), "unexpected field manager: %s", write)
	} else {
		Expect(resource).To(BeElementOf("services", "horizontalpodautoscalers", "poddisruptionbudgets", "httproutes"),
			"only optional children may be deleted: %s", write)
	}

	switch {
	case write.RequestBody() == "":
		// The API server rejected the request before it read the body, or the operator was killed while it sent the body.
		Expect(write.Code()).To(Or(BeZero(), BeNumerically(">=", 300)), "a write without a body succeeded: %s", write)
	case write.Verb == "delete":
		expectPreconditions(write)
	case IsApply(write):
		expectValidApply(write, managers[resource][write.FieldManager()])
	default:
		expectOwnershipPatch(write)
	}
}

func expectPreconditions(write cluster.Event) {
	GinkgoHelper()
	var options metav1.DeleteOptions
	Expect(json.Unmarshal([]byte(write.RequestBody()), &options)).To(Succeed(), "%s", write)
	Expect(options.Preconditions).NotTo(BeNil(), "no preconditions: %s", write)
	Expect(options.Preconditions.UID).NotTo(BeNil(), "no UID precondition: %s", write)
	Expect(options.Preconditions.ResourceVersion).NotTo(BeNil(), "no resourceVersion precondition: %s", write)
}

func expectValidApply(write cluster.Event, allowed []string) {
	GinkgoHelper()
	body := &unstructured.Unstructured{}
	Expect(json.Unmarshal([]byte(write.RequestBody()), &body.Object)).To(Succeed(), "%s", write)
	// A merge patch does not name its kind.
	Expect(body.GetAPIVersion()).NotTo(BeEmpty(), "not an apply: %s", write)
	Expect(body.GetKind()).NotTo(BeEmpty(), "not an apply: %s", write)
	Expect(body.GetManagedFields()).To(BeNil(), "the apply contains managedFields: %s", write)
	if _, sharesReplicas := body.Object["spec"]; sharesReplicas && write.FieldManager() == v1alpha1.FieldManagerHandover {
		Expect(body.GetResourceVersion()).NotTo(BeEmpty(), "a live value is applied without its resourceVersion: %s", write)
	}
	if len(allowed) == 0 {
		Expect(body.Object).NotTo(HaveKey("status"), "the apply contains a status: %s", write)
		return
	}
	for _, field := range slices.Concat(identity, allowed) {
		unstructured.RemoveNestedField(body.Object, strings.Split(field, ".")...)
	}
	Expect(leafPaths("", body.Object)).To(BeEmpty(), "the apply contains fields that its manager must not own: %s", write)
}

// leafPaths returns the paths of all values below object that are not objects themselves.
func leafPaths(prefix string, object map[string]any) (paths []string) {
	for key, value := range object {
		if nested, ok := value.(map[string]any); ok {
			paths = append(paths, leafPaths(prefix+"."+key, nested)...)
		} else {
			paths = append(paths, prefix+"."+key)
		}
	}
	return paths
}

// expectOwnershipPatch asserts that a JSON patch has an optimistic lock and changes only the metadata that records
// ownership.
func expectOwnershipPatch(write cluster.Event) {
	GinkgoHelper()
	var operations []struct{ Path string }
	Expect(json.Unmarshal([]byte(write.RequestBody()), &operations)).To(Succeed(), "%s", write)
	Expect(operations).To(ContainElement(HaveField("Path", "/metadata/resourceVersion")), "no optimistic lock: %s", write)
	Expect(operations).To(HaveEach(HaveField("Path", Or(
		HavePrefix("/metadata/labels/app.kubernetes.io~1"),
		BeElementOf("/metadata/labels/app", "/metadata/labels/owner"), // default labels, unless the selector has them
		HavePrefix("/metadata/finalizers"),
		BeElementOf("/metadata/managedFields", "/metadata/ownerReferences", "/metadata/resourceVersion"),
	))), "the JSON patch changes more than ownership: %s", write)
}
