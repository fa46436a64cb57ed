package suite

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	auditv1 "k8s.io/apiserver/pkg/apis/audit/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

func TestExpectValidWriteAcceptsOnlyPermittedOperatorWrites(t *testing.T) {
	RegisterTestingT(t)
	const (
		operator, handover, status = v1alpha1.FieldManager, v1alpha1.FieldManagerHandover, v1alpha1.FieldManagerStatus

		kind   = `"apiVersion": "v1", "kind": "Kind"`
		locked = kind + `, "metadata": {"resourceVersion": "7"}`
		lock   = `{"path": "/metadata/resourceVersion"}`
	)
	for _, c := range []struct {
		name, verb, resource, manager, body string
		code                                int32
		want                                string // part of the failure; empty if the write is valid
	}{
		{"an apply of a child", "patch", "services", operator, `{` + kind + `, "spec": {"type": "NodePort"}}`, 200, ""},
		{"an apply of the status", "patch", "applications/status", status, `{` + locked + `, "status": {"phase": "Running"}}`, 200, ""},
		{"a hand-over of replicas", "patch", "deployments", handover, `{` + locked + `, "spec": {"replicas": 2}}`, 200, ""},
		{"a patch of managedFields", "patch", "services", operator, `[` + lock + `, {"path": "/metadata/managedFields"}]`, 200, ""},
		{"a delete with preconditions", "delete", "services", "", `{"preconditions": {"uid": "a", "resourceVersion": "7"}}`, 200, ""},
		{"a forbidden request without a body", "patch", "services", operator, "", 403, ""},

		{"an update", "update", "services", operator, `{` + kind + `}`, 200, "neither a patch nor a delete"},
		{"another field manager", "patch", "services", handover, `{` + kind + `}`, 200, "unexpected field manager"},
		{"a successful request without a body", "patch", "services", operator, "", 200, "without a body succeeded"},
		{"a merge patch", "patch", "services", operator, `{"spec": {}}`, 200, "not an apply"},
		{"an apply of managedFields", "patch", "services", operator, `{` + kind + `, "metadata": {"managedFields": [{}]}}`, 200, "contains managedFields"},
		{"an apply of a child's status", "patch", "services", operator, `{` + kind + `, "status": {}}`, 200, "contains a status"},
		{"a hand-over of another field", "patch", "deployments", handover, `{` + locked + `, "spec": {"paused": true}}`, 200, "must not own"},
		{"a hand-over without a lock", "patch", "deployments", handover, `{` + kind + `, "spec": {"replicas": 2}}`, 200, "without its resourceVersion"},
		{"a JSON patch without a lock", "patch", "services", operator, `[{"path": "/metadata/managedFields"}]`, 200, "no optimistic lock"},
		{"a JSON patch of the spec", "patch", "services", operator, `[` + lock + `, {"path": "/spec/type"}]`, 200, "more than ownership"},
		{"a delete of a Deployment", "delete", "deployments", "", `{}`, 200, "only optional children"},
		{"a delete without preconditions", "delete", "services", "", `{}`, 200, "no preconditions"},
		{"a delete without a UID", "delete", "services", "", `{"preconditions": {"resourceVersion": "7"}}`, 200, "no UID"},
		{"a delete without a resourceVersion", "delete", "services", "", `{"preconditions": {"uid": "a"}}`, 200, "no resourceVersion"},
	} {
		t.Run(c.name, func(t *testing.T) {
			resource, subresource, _ := strings.Cut(c.resource, "/")
			write := cluster.Event{
				Verb:           c.verb,
				RequestURI:     "/object?fieldManager=" + c.manager,
				ObjectRef:      &auditv1.ObjectReference{Resource: resource, Subresource: subresource},
				RequestObject:  &runtime.Unknown{Raw: []byte(c.body)},
				ResponseStatus: &metav1.Status{Code: c.code}}
			err := InterceptGomegaFailure(func() { expectValidWrite(write) })
			if (err == nil) != (c.want == "") || err != nil && !strings.Contains(err.Error(), c.want) {
				t.Errorf("got failure %v, want %q", err, c.want)
			}
		})
	}
}
