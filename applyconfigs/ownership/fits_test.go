package ownership

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// wide is a configuration with every kind of value: keyed and atomic lists, maps, quantities, numbers and int-or-strings.
var wide = `metadata: {labels: {a: b}}
spec: {replicas: 3, selector: {matchLabels: {app: web}}, strategy: {rollingUpdate: {maxSurge: 10%, maxUnavailable: 1}}, template: {metadata: {labels: {app: web}}, spec: {
  volumes: [{name: v, emptyDir: {sizeLimit: 1Gi}}], containers: [{name: app, image: a, args: [x, z], ports: [{name: app, containerPort: 80}],
  env: [{name: A, value: a}, {name: B, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.name}}}], volumeMounts: [{name: v, mountPath: /v}],
  resources: {limits: {cpu: 1000m, memory: 1Gi}}, livenessProbe: {httpGet: {port: 80, path: /}, periodSeconds: 3}}]}}}`

func defaulted(d *appsv1.Deployment) {
	pod := &d.Spec.Template.Spec
	pod.RestartPolicy, pod.TerminationGracePeriodSeconds = corev1.RestartPolicyAlways, new(int64(30))
	pod.Containers[0].Ports[0].Protocol = corev1.ProtocolTCP
	d.Status.Conditions = []appsv1.DeploymentCondition{{Type: appsv1.DeploymentAvailable}}
}

func TestFitsMethodAcceptsOnlyObjectsThatMatchTheIntent(t *testing.T) {
	applied := func() *history { return newHistory(t).apply(us.Name, wide) }
	app := func(d *appsv1.Deployment) *corev1.Container { return &d.Spec.Template.Spec.Containers[0] }
	for name, c := range map[string]struct {
		live *appsv1.Deployment
		fits bool
	}{
		"no live object":                                         {nil, false},
		"as applied, with defaults":                              {applied().live(defaulted), true},
		"another manager's label":                                {applied().apply("gitops", "metadata: {labels: {c: d}}").live(defaulted), true},
		"another manager's scalar field":                         {applied().apply("gitops", "spec: {paused: true}").live(defaulted), true},
		"all fields shared with another manager":                 {newHistory(t).apply("gitops", wide).apply(us.Name, wide).live(defaulted), true},
		"another manager's container":                            {applied().apply("mesh", podSpec("containers: [{name: proxy, image: p}]")).live(defaulted), false},
		"another manager's item in a list that the intent lacks": {applied().apply("gitops", podSpec("initContainers: [{name: first, image: p}]")).live(defaulted), false},
		"another value":                                          {applied().live(defaulted, func(d *appsv1.Deployment) { app(d).Image = "b" }), false},
		"another quantity":                                       {applied().live(defaulted, func(d *appsv1.Deployment) { app(d).Resources.Limits[corev1.ResourceCPU] = resource.MustParse("2") }), false},
		"another percentage":                                     {applied().live(defaulted, func(d *appsv1.Deployment) { d.Spec.Strategy.RollingUpdate.MaxSurge = new(intstr.FromInt32(10)) }), false},
		"a missing value":                                        {applied().live(defaulted, func(d *appsv1.Deployment) { app(d).Args = nil }), false},
		"a missing list item":                                    {applied().live(defaulted, func(d *appsv1.Deployment) { app(d).Env = app(d).Env[:1] }), false},
		"a reordered list":                                       {applied().live(defaulted, func(d *appsv1.Deployment) { app(d).Env[0], app(d).Env[1] = app(d).Env[1], app(d).Env[0] }), false},
		"an omitted list key with a non-default live value":      {applied().live(defaulted, func(d *appsv1.Deployment) { app(d).Ports[0].Protocol = corev1.ProtocolUDP }), false},
		"fields that only another manager owns":                  {newHistory(t).apply("gitops", wide).live(defaulted), false},
		"an entry with different fields":                         {newHistory(t).apply(us.Name, wide+"\n").apply(us.Name, "spec: {paused: true}").live(), false},
		"no managedFields":                                       {applied().live(defaulted, func(d *appsv1.Deployment) { d.ManagedFields = nil }), false},
		"an entry at an old API version":                         {applied().live(defaulted, func(d *appsv1.Deployment) { d.ManagedFields[0].APIVersion = "apps/v1beta1" }), false},
		"an entry for another subresource":                       {applied().live(defaulted, through("scale", us.Name)), false},
		"an entry of before-first-apply": {applied().live(defaulted, func(d *appsv1.Deployment) {
			d.ManagedFields = append(d.ManagedFields, entry("before-first-apply", metav1.ManagedFieldsOperationUpdate, "", `{}`))
		}), false},
	} {
		if got := newTestIntent(t, wide).Fits(c.live); got != c.fits {
			t.Errorf("%s: fits is %t", name, got)
		}
	}
}
