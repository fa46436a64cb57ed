package plugin

import (
	"encoding/json"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/test/support/cluster"
)

// auditStart is where the audit log of the running spec begins.
var auditStart cluster.Mark

var _ = BeforeEach(func() {
	var err error
	auditStart, err = env.Audit().Mark()
	Expect(err).NotTo(HaveOccurred())
})

// Whatever a spec is about: the plugin forces nothing, and the one thing that it writes to a child is who owns a field. Of an
// Application it also writes the spec. It writes nothing to an object that has changed since it was read. An import creates an
// Application, and lets it adopt the very objects that were shown.
var _ = AfterEach(func() {
	for _, e := range pluginWrites(auditStart) {
		if e.Query().Get("dryRun") == "All" || e.Code() == 403 {
			continue // nothing was written, and of a forbidden request no body is logged
		}
		if isImport(e) {
			continue
		}
		switch e.ObjectRef.Resource {
		case "events":
			Expect(e.Verb).To(Equal("create"), e.String())
		case "selfsubjectreviews":
		case "applications":
			if patch := (struct{ Metadata, Spec map[string]any }{}); json.Unmarshal([]byte(e.RequestBody()), &patch) == nil {
				if annotations, exists := patch.Metadata["annotations"]; exists { // a rollback updates the record of client-side apply
					Expect(annotations).To(And(HaveLen(1), HaveKey(corev1.LastAppliedConfigAnnotation)), e.String())
					delete(patch.Metadata, "annotations")
				}
				Expect(patch.Metadata).To(And(HaveLen(1), HaveKey("resourceVersion")), e.String())
				continue
			}
			fallthrough
		case "deployments", "services", "horizontalpodautoscalers", "poddisruptionbudgets", "configmaps", "widgets":
			Expect(e.Verb).To(Equal("patch"), e.String())
			Expect(e.FieldManager()).To(Equal("kubectl-application"), e.String())
			var operations []struct{ Op, Path string }
			Expect(json.Unmarshal([]byte(e.RequestBody()), &operations)).To(Succeed(), e.String())
			Expect(operations).To(ContainElement(And(HaveField("Op", "test"), HaveField("Path", "/metadata/resourceVersion"))), e.String())
			Expect(operations[1:]).To(HaveEach(HaveField("Path", HavePrefix("/metadata/managedFields"))), e.String())
		default:
			Fail("the plugin must not write this: " + e.String())
		}
	}
})

// pluginWrites are the plugin's own writes since m, dry runs included. None is ever forced.
func pluginWrites(m cluster.Mark, filters ...cluster.Filter) cluster.Events {
	GinkgoHelper()
	writes, err := env.Audit().Since(m, append(filters, cluster.ByUserAgent("kubectl-application/"), cluster.Complete(),
		cluster.WithVerb("create", "update", "patch", "delete", "deletecollection"))...)
	Expect(err).NotTo(HaveOccurred())
	for _, e := range writes {
		Expect(e.Forced()).To(BeFalse(), "forced: %s", e)
	}
	return writes
}

// realWrites are those that change something.
func realWrites(m cluster.Mark, filters ...cluster.Filter) cluster.Events {
	GinkgoHelper()
	return pluginWrites(m, append(filters, func(e cluster.Event) bool { return e.Query().Get("dryRun") == "" }, cluster.Except(cluster.OnResource("selfsubjectreviews")))...)
}
