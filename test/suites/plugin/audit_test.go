package plugin

import (
	"encoding/json"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/suite"
)

// auditStart is the position in the audit log at which the running spec started.
var auditStart cluster.Mark

// After every spec, the audit log must show that the plugin never forced a write, changed only the managedFields of
// children and only the spec or managedFields of Applications, and made each patch conditional on the resourceVersion
// that it had read. The exception is an import, which creates an Application and sets the consent and keep annotations
// on the previewed objects, identified by UID. An adoption also removes Velero's label.
var _ = suite.AfterEachAttempt(func() {
	for _, e := range pluginWrites(auditStart) {
		if e.Query().Get("dryRun") == "All" || e.Code() == 403 {
			continue // nothing was written, and the audit log has no body for a forbidden request
		}
		if isImport(e) || isProtection(e) || endsRestoreWait(e) {
			continue
		}
		switch e.ObjectRef.Resource {
		case "events":
			Expect(e.Verb).To(Equal("create"), e.String())
		case "selfsubjectreviews":
		case "applications":
			if patch := (struct{ Metadata, Spec map[string]any }{}); json.Unmarshal([]byte(e.RequestBody()), &patch) == nil {
				if annotations, exists := patch.Metadata["annotations"]; exists { // a rollback updates the last-applied annotation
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
			Fail("the plugin must not send this write: " + e.String())
		}
	}
})

// pluginWrites returns the plugin's write requests since m, including dry runs. It fails the spec if any was forced.
func pluginWrites(m cluster.Mark, filters ...cluster.Filter) cluster.Events {
	GinkgoHelper()
	writes, err := env.Audit().Since(m, append(filters, cluster.ByUserAgent("kubectl-application/"), cluster.Complete(),
		cluster.WithVerb("create", "update", "patch", "delete", "deletecollection"))...)
	Expect(err).NotTo(HaveOccurred())
	for _, e := range writes {
		Expect(e.Forced()).To(BeFalse(), "the plugin forced a write: %s", e)
	}
	return writes
}

// realWrites is pluginWrites without dry runs and SelfSubjectReviews, which store nothing.
func realWrites(m cluster.Mark, filters ...cluster.Filter) cluster.Events {
	GinkgoHelper()
	return pluginWrites(m, append(filters,
		func(e cluster.Event) bool { return e.Query().Get("dryRun") == "" }, cluster.Except(cluster.OnResource("selfsubjectreviews")))...)
}
