package harness

import (
	"context"
	"errors"
	"fmt"
	"time"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// DenyApplicationDeletion installs an admission policy that denies the deletion of the Applications in a namespace,
// until release is called. The namespace must contain an Application, which is used to detect that the policy is in
// effect.
func (e *Environment) DenyApplicationDeletion(ctx context.Context, namespace string) (release func(ctx context.Context) error, err error) {
	for _, manifest := range []string{`
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: %s}
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: [application.mycompany.io], apiVersions: ["*"], operations: [DELETE], resources: [applications]}
  validations:
  - {expression: "false", message: Applications are kept}
`, `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: %s}
spec:
  policyName: %[1]s
  validationActions: [Deny]
  matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %[1]s}}}
`} {
		if err := e.ApplyYAML(ctx, "user", "", fmt.Sprintf(manifest, namespace)); err != nil {
			return nil, err
		}
	}
	release = func(ctx context.Context) error {
		meta := metav1.ObjectMeta{Name: namespace}
		return errors.Join(
			client.IgnoreNotFound(e.Client.Delete(ctx, &admissionregistrationv1.ValidatingAdmissionPolicyBinding{ObjectMeta: meta})),
			client.IgnoreNotFound(e.Client.Delete(ctx, &admissionregistrationv1.ValidatingAdmissionPolicy{ObjectMeta: meta})))
	}
	return release, wait.PollUntilContextTimeout(ctx, 100*time.Millisecond, Timeout, true, func(ctx context.Context) (bool, error) {
		err := e.Client.DeleteAllOf(ctx, &v1alpha1.Application{}, client.InNamespace(namespace), client.DryRunAll)
		if apierrors.IsInvalid(err) || apierrors.IsForbidden(err) {
			return true, nil
		}
		return false, err
	})
}
