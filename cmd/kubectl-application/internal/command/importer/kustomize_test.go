package importer

import (
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"
)

// buildOverlay returns the objects of the overlay prod as YAML, by their kind.
func buildOverlay(t *testing.T, files map[string]string) map[string]string {
	t.Helper()
	disk := filesys.MakeFsInMemory()
	for name, content := range files {
		if err := disk.WriteFile(name, []byte(content)); err != nil {
			t.Fatal(err)
		}
	}
	built, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(disk, "prod")
	if err != nil {
		t.Fatal(err)
	}
	objects := map[string]string{}
	for _, object := range built.Resources() {
		objects[object.GetKind()] += object.MustYaml()
	}
	return objects
}

// moveBase follows step 1 of the manual's page on kustomize.
func moveBase(t *testing.T, files map[string]string) {
	t.Helper()
	configuration, err := os.ReadFile("../../../../../deploy/samples/gitops/kustomize.yaml")
	if err != nil {
		t.Fatal(err)
	}
	files["base/web.yaml"], _ = mustRun(t, files["base/web.yaml"], "-f-")
	files["base/kustomize.yaml"] = string(configuration)
	files["base/kustomization.yaml"] += "configurations: [kustomize.yaml]\n"
}

const servedWorkload = `---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: system}, spec: {selector: {matchLabels: {app: web}},
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: app, image: a}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: web, namespace: system}, spec: {selector: {app: web}, ports: [{port: 80}]}}
`

// callers refer to the Service. The webhook "foreign" refers to a namesake outside the build.
const callers = `---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: check}, webhooks: [
  {name: own, clientConfig: {service: {name: web, namespace: system}}},
  {name: foreign, clientConfig: {service: {name: web, namespace: other}}},
  {name: external, clientConfig: {url: "https://web.example"}}]}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: fill}, webhooks: [
  {name: own, clientConfig: {service: {name: web, namespace: system}}}]}
---
{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.shop.example}, spec: {service: {name: web, namespace: system}}}
---
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: carts.shop.example},
  spec: {conversion: {webhook: {clientConfig: {service: {name: web, namespace: system}}}}}}
---
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: system}, spec: {serviceName: web}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: shop, namespace: system}, spec: {defaultBackend: {service: {name: web}}}}
`

// conversionReference is kubebuilder's configuration, without which kustomize does not rename a conversion webhook's Service.
const conversionReference = `nameReference:
- {kind: Service, version: v1, fieldSpecs: [{kind: CustomResourceDefinition, path: spec/conversion/webhook/clientConfig/service/name}]}
`

func TestReferencesToTheServiceAreTheSameAfterAMove(t *testing.T) {
	for _, overlay := range []string{"namePrefix: prod-", "nameSuffix: -prod", "namespace: shop", "namespace: shop\nnamePrefix: prod-\nnameSuffix: -eu"} {
		t.Run(overlay, func(t *testing.T) {
			files := map[string]string{
				"base/kustomization.yaml": "resources: [web.yaml, callers.yaml]\n",
				"base/web.yaml":           servedWorkload,
				"base/callers.yaml":       callers,
				"prod/kustomization.yaml": "resources: [../base]\nconfigurations: [conversion.yaml]\n" + overlay,
				"prod/conversion.yaml":    conversionReference,
			}
			before := buildOverlay(t, files)
			moveBase(t, files)
			after := buildOverlay(t, files)

			delete(before, "Deployment")
			delete(before, "Service")
			delete(after, "Application")
			if diff := cmp.Diff(before, after); diff != "" {
				t.Errorf("the other objects (-before +after):\n%s", diff)
			}
		})
	}
}

func TestMarkedImagesOfABaseAndAnOverlayAreReleasedAfterAMove(t *testing.T) {
	files := map[string]string{
		"base/kustomization.yaml": "resources: [web.yaml]\n",
		"base/web.yaml": withPod("web", "initContainers:", "- name: migrate", "  image: migrate:v1"+mark("f:migrate"),
			"containers: [{name: web, image: 'shop:v0'}, {name: proxy, image: 'proxy:v0'}]"),
		"prod/kustomization.yaml": "resources: [../base]\npatches: [{path: image.yaml}]\nimages:\n- name: proxy\n  newTag: v1" + mark("f:proxy:tag"),
		"prod/image.yaml":         "apiVersion: application.mycompany.io/v1alpha1\nkind: Application\nmetadata: {name: web}\nspec:\n  image: shop:v1" + mark("f:shop"),
	}
	moveBase(t, files)

	// Flux rewrites only the marked values.
	for name, content := range files {
		files[name] = strings.ReplaceAll(content, `v1 # {"$imagepolicy"`, `v2 # {"$imagepolicy"`)
	}
	application := buildOverlay(t, files)["Application"]
	for _, image := range []string{"migrate:v2", "shop:v2", "proxy:v2"} {
		expectText(t, "the Application", application, "image: "+image+"\n")
	}
}
