package plugin

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/test/support/fixture"
)

const (
	imageField = `.spec.template.spec.containers[name="app"].image`
	modeField  = `.spec.template.spec.containers[name="app"].env[name="MODE"].value`
	flagField  = `.spec.template.spec.containers[name="app"].env[name="FLAG"].value`
	ourSpec    = `{image: "registry.example/web:ours", replicas: 2, env: [{name: FIRST, value: x}, {name: MODE, value: it's ours}, {name: FLAG, value: ''}]}`
)

// A conflictCause is a write by another manager that conflicts with ourSpec, and the conflict that the plugin must report.
type conflictCause struct {
	provoke       func(ctx context.Context)
	field, owner  string
	desired, live any
}

// setUp creates an Application, provokes the conflict on its Deployment, and waits until the operator reports it.
func (q conflictCause) setUp(ctx context.Context, spec string) {
	GinkgoHelper()
	givenSynced(ctx, spec)
	q.provoke(ctx)
	awaitConflicts(ctx)
}

var (
	scaled = conflictCause{
		provoke: func(ctx context.Context) { scale(ctx, "kubectl", 1) },
		field:   ".spec.replicas", owner: "kubectl Update scale", desired: 2.0, live: 1.0,
	}
	imageSet = conflictCause{
		provoke: func(ctx context.Context) {
			edit(ctx, "kubectl-set", theDeployment(ctx),
				`{spec: {template: {spec: {containers: [{name: app, image: "registry.example/web:theirs"}]}}}}`)
		},
		field: imageField, owner: "kubectl-set Update ", desired: "registry.example/web:ours", live: "registry.example/web:theirs",
	}
	variableEdited = conflictCause{
		provoke: func(ctx context.Context) {
			edit(ctx, "kubectl-edit", theDeployment(ctx),
				`{spec: {template: {spec: {containers: [{name: app, env: [{name: MODE, value: 'it''s "theirs"'}]}]}}}}`)
		},
		field: modeField, owner: "kubectl-edit Update ", desired: "it's ours", live: `it's "theirs"`,
	}
	emptyValueFilled = conflictCause{
		provoke: func(ctx context.Context) {
			edit(ctx, "kubectl-set", theDeployment(ctx),
				`{spec: {template: {spec: {containers: [{name: app, env: [{name: FLAG, value: theirs}]}]}}}}`)
		},
		field: flagField, owner: "kubectl-set Update ", desired: "", live: "theirs",
	}
	helmApplied = conflictCause{
		provoke: func(ctx context.Context) {
			Expect(env.ApplyYAML(ctx, "helm", namespace, `
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web},
 spec: {replicas: 7, template: {spec: {containers: [{name: app, imagePullPolicy: Always}]}}}}`, client.ForceOwnership)).To(Succeed())
		},
		field: ".spec.replicas", owner: "helm Apply ", desired: 2.0, live: 7.0,
	}
)

// hotfix sets the image of the Deployment to a:2, and waits until the operator reports the conflict.
func hotfix(ctx context.Context) {
	GinkgoHelper()
	kubectlInNamespace(ctx, "", "set", "image", "deployment/web", "app=a:2")
	awaitConflicts(ctx)
}

// raiseAfterScaleDown scales the Deployment below the spec's count, and then above it. Unlike added pods, that count blocks releases.
func raiseAfterScaleDown(ctx context.Context, count int32) {
	GinkgoHelper()
	scale(ctx, "kubectl", 1)
	awaitConflicts(ctx)
	scale(ctx, "kubectl", count)
}

func patched(kind, object, patch string) func(context.Context) {
	return func(ctx context.Context) {
		GinkgoHelper()
		Expect(kubectl(ctx, "", "patch", object, "--type="+kind, "--patch="+patch, "--namespace="+namespace).code).To(BeZero())
	}
}

// containerPatch returns a strategic merge patch that sets fields of the container app.
func containerPatch(fields string) string {
	return "spec: {template: {spec: {containers: [{name: app, " + fields + "}]}}}"
}

// absorbing returns a spec with these fields and hotfixPolicy Absorb.
func absorbing(fields string) string { return "{hotfixPolicy: Absorb, " + fields + "}" }

// flaggedManager is the manager in --one-time-field-managers.
const flaggedManager = "node-fetch"

// useOneTimeFlag runs the operator with --one-time-field-managers until the end of the spec or the ordered container.
func useOneTimeFlag(ctx context.Context) {
	Expect(env.RestartOperator(ctx, "--one-time-field-managers="+flaggedManager)).To(Succeed())
	DeferCleanup(func(ctx SpecContext) { Expect(env.RestartOperator(ctx)).To(Succeed()) })
}

var operator = managedfields.Applier(v1alpha1.FieldManager)

func entries(object client.Object) managedfields.Entries {
	GinkgoHelper()
	managed, err := managedfields.Parse(object.GetManagedFields())
	Expect(err).NotTo(HaveOccurred())
	return managed
}

// ownersOf returns the owners of a child's field, each as "MANAGER OPERATION[ SUBRESOURCE]".
func ownersOf(child client.Object, field string) []string {
	GinkgoHelper()
	var owners []string
	for _, entry := range entries(child).Owners(fixture.Path(field)) {
		owners = append(owners, strings.TrimSpace(fmt.Sprintf("%s %s %s", entry.Name, entry.Operation, entry.Subresource)))
	}
	return owners
}

const restartedAt = "kubectl.kubernetes.io/restartedAt"
