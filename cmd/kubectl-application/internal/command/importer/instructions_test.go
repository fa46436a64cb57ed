package importer

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"
)

func TestInstructionsToArgoCDAndFluxAreCarriedOverOrNamed(t *testing.T) {
	const (
		objects = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, %s}, spec: {selector: {matchLabels: {a: b}}, template: {
  metadata: {labels: {a: b}}, spec: {containers: [{name: app, image: a}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: web, %s}, spec: {selector: {a: b}, ports: [{port: 80}]}}
---
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web, %s},
  spec: {maxReplicas: 4, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}`
		argo, flux = "argocd.argoproj.io/", "kustomize.toolkit.fluxcd.io/"
		wave2      = "annotations: {" + argo + "sync-wave: '2'}"
		literal    = "labels: {" + flux + "substitute: disabled}"
	)
	inWave2 := metav1.ObjectMeta{Annotations: map[string]string{argo + "sync-wave": "2"}}
	asLiteral := metav1.ObjectMeta{Labels: map[string]string{flux + "substitute": "disabled"}}
	for name, c := range map[string]struct {
		deployment, service, autoscaler string
		want                            metav1.ObjectMeta
		// warnings has a part of each warning.
		warnings []string
	}{
		"no instruction":            {deployment: "annotations: {team: a, " + argo + "tracking-id: x, " + argo + "manifest-generate-paths: .}"},
		"one wave for all objects":  {deployment: wave2, service: wave2, autoscaler: wave2, want: inWave2},
		"the default wave, written": {service: "annotations: {" + argo + "sync-wave: '0'}"},
		"a wave as a label":         {deployment: "labels: {" + argo + "sync-wave: '2'}"},
		"a Service in the default wave": {
			deployment: wave2, autoscaler: wave2, want: inWave2,
			warnings: []string{"Service web is in Argo CD's sync wave 0, but will follow the Application in wave 2."},
		},
		"a Service in an earlier wave": {
			service:  "annotations: {" + argo + "sync-wave: '-1'}",
			warnings: []string{"Service web is in Argo CD's sync wave -1, but will follow the Application in wave 0."},
		},
		"an autoscaler in a later wave": {
			deployment: wave2, service: wave2, autoscaler: "annotations: {" + argo + "sync-wave: '3'}", want: inWave2,
			warnings: []string{"HorizontalPodAutoscaler web is in Argo CD's sync wave 3"},
		},
		"no substitution in the Deployment": {deployment: literal, want: asLiteral},
		"no substitution in any object": {
			deployment: literal, service: "annotations: {host: '${HOST}', " + flux + "substitute: disabled}", want: asLiteral,
		},
		"a variable in the Service alone": {
			deployment: literal, service: "annotations: {host: '${HOST}'}", want: asLiteral,
			warnings: []string{"Flux will no longer substitute the variables of Service web"},
		},
		"no substitution in the Service alone": {service: literal, warnings: []string{"substitute: disabled\" of Service web"}},
		"sync options of two objects": {
			deployment: "annotations: {" + argo + "sync-options: Prune=false}", service: "annotations: {" + argo + "sync-options: Prune=false}",
			warnings: []string{`Argo CD reads the annotation "` + argo + `sync-options: Prune=false" of Deployment web and Service web`},
		},
		"a hook and a link": {
			deployment: "annotations: {" + argo + "hook: PostSync, link." + argo + "logs: x}",
			warnings:   []string{argo + "hook: PostSync", "link." + argo + "logs: x"},
		},
		"Flux's policies": {
			deployment: "labels: {" + flux + "force: enabled}", autoscaler: "annotations: {" + flux + "ssa: IfNotPresent}",
			warnings: []string{`Flux reads the label "` + flux + "force: enabled", "IfNotPresent\" of HorizontalPodAutoscaler web"},
		},
	} {
		for _, form := range []string{"--long-form=false", "--long-form"} {
			t.Run(name+" with "+form, func(t *testing.T) {
				stdout, stderr := mustRun(t, fmt.Sprintf(objects, c.deployment, c.service, c.autoscaler), "--filename=-", form)

				var app metav1.PartialObjectMetadata
				if err := yaml.Unmarshal([]byte(stdout), &app); err != nil {
					t.Fatal(err)
				}
				c.want.Name = "web"
				if diff := cmp.Diff(c.want, app.ObjectMeta); diff != "" {
					t.Errorf("the Application's metadata (-want +got):\n%s", diff)
				}
				if got := strings.Count(stderr, "Warning: "); got != len(c.warnings) {
					t.Errorf("got %d warnings, want %d:\n%s", got, len(c.warnings), stderr)
				}
				for _, warning := range c.warnings {
					expectText(t, "stderr", stderr, warning)
				}
			})
		}
	}
}

func TestAnUnquotedWaveIsRejectedInsteadOfDroppingAllAnnotations(t *testing.T) {
	const input = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, annotations: {team: , argocd.argoproj.io/sync-wave: %s}},
  spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: app, image: a}]}}}}`
	_, _, err := run(t, fmt.Sprintf(input, "2"), "--filename=-")
	expectError(t, err, `the value of argocd.argoproj.io/sync-wave in metadata.annotations is not a string: put it in quotes`)
	mustRun(t, fmt.Sprintf(input, "'2'"), "--filename=-")
}
