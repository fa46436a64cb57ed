package importer

import (
	"fmt"
	"strings"
	"testing"
)

func TestServiceThatServesAnotherWorkloadStaysOutside(t *testing.T) {
	workload := func(apiVersion, kind, metadata, app string) string {
		return fmt.Sprintf(`---
{apiVersion: %s, kind: %s, metadata: {%s}, spec: {selector: {matchLabels: {app: %[4]s}},
  template: {metadata: {labels: {app: %[4]s}}, spec: {containers: [{name: app, image: a}]}}}}
`, apiVersion, kind, metadata, app)
	}
	const (
		service     = "---\n{apiVersion: v1, kind: Service, metadata: {name: %s, namespace: shop}, spec: {selector: {app: web}, ports: [{port: 80}]}}\n"
		application = "---\n{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: %s}, " +
			"spec: {image: a, selector: {matchLabels: {app: web}}}}\n"
	)
	for name, tc := range map[string]struct{ other, wantServed string }{
		"a canary":                          {workload("apps/v1", "Deployment", "name: canary", "web"), "deployment/canary, deployment/web"},
		"a canary that has already moved":   {fmt.Sprintf(application, "canary"), "deployment/canary, deployment/web"},
		"a StatefulSet":                     {workload("apps/v1", "StatefulSet", "name: web", "web"), "deployment/web, statefulset/web"},
		"a DaemonSet":                       {workload("apps/v1", "DaemonSet", "name: edge", "web"), "daemonset/edge, deployment/web"},
		"a Rollout":                         {workload("argoproj.io/v1alpha1", "Rollout", "name: web", "web"), "deployment/web, rollout/web"},
		"no other workload":                 {},
		"a Job":                             {other: workload("batch/v1", "Job", "name: migrate", "web")},
		"the Deployment's own ReplicaSet":   {other: workload("apps/v1", "ReplicaSet", "name: web-1", "web")},
		"the Deployment's own Application":  {other: fmt.Sprintf(application, "web")},
		"a Deployment with other labels":    {other: workload("apps/v1", "Deployment", "name: api", "api")},
		"a Deployment in another namespace": {other: workload("apps/v1", "Deployment", "name: canary, namespace: test", "web")},
	} {
		for _, serviceName := range []string{"web", "front"} {
			t.Run(name+" beside the Service "+serviceName, func(t *testing.T) {
				input := workload("apps/v1", "Deployment", "name: web, namespace: shop", "web") + tc.other + fmt.Sprintf(service, serviceName)
				stdout, stderr := mustRun(t, input, "-f-")
				if tc.wantServed == "" {
					expectText(t, "stdout", stdout, "expose: ClusterIP")
					expectNoText(t, "stderr", stderr, "Skipped: Service")
					return
				}
				reason := "it serves several workloads (" + tc.wantServed + ")"
				expectNoText(t, "stdout", stdout, "expose:")
				expectText(t, "stderr", stderr, reason)
				for document := range strings.SplitSeq(stdout, "---\n") {
					expectText(t, "the Application", strings.ReplaceAll(document, "\n# ", " "), reason)
				}
			})
		}
	}
}

func TestServiceOfAnApplicationWithTheDefaultSelectorStaysOutside(t *testing.T) {
	stdout, stderr := mustRun(t, `---
{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: web}, spec: {image: a}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: canary}, spec: {selector: {matchLabels: {app: web, track: canary}},
  template: {metadata: {labels: {app: web, track: canary}}, spec: {containers: [{name: app, image: a}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
`, "-f-")
	expectNoText(t, "stdout", stdout, "expose:")
	expectText(t, "stderr", stderr, "it serves several workloads (deployment/canary, deployment/web)")
}
