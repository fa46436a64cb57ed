package deploytools

import (
	"slices"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

const apply, update = metav1.ManagedFieldsOperationApply, metav1.ManagedFieldsOperationUpdate

func entry(name string, operation metav1.ManagedFieldsOperationType, paths ...fieldpath.Path) managedfields.Entry {
	return managedfields.Entry{Name: name, Operation: operation, Fields: fieldpath.NewSet(paths...)}
}

func TestEachToolMigratesOnlyItsKnownManagedFieldsEntries(t *testing.T) {
	scale := entry("kubectl", update)
	scale.Subresource = "scale"
	entries := managedfields.Entries{
		entry("helm", update), entry("helm-controller", update), entry("argocd-controller", update), entry("kustomize-controller", update),
		entry(ClientSideManager, update), entry("kubectl-edit", update), entry(managedfields.BeforeFirstApply, update),
		entry("kubectl", apply), entry("helm", apply), scale,
	}
	for manager, want := range map[string][]string{
		"helm":                 {"helm"},
		"helm-controller":      {"helm-controller"},
		"argocd-controller":    {"argocd-controller", ClientSideManager},
		"kustomize-controller": {"kustomize-controller", ClientSideManager, "kubectl-edit", managedfields.BeforeFirstApply, "kubectl"},
		"kubectl":              {ClientSideManager},
		"other":                nil,
	} {
		var got []string
		for _, e := range entries.Filter(ByManager(manager).Migrates) {
			got = append(got, e.Name)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s migrates %q, want %q", manager, got, want)
		}
	}
}

func TestManagerThatAppliesUsersFileIsInferredFromManagedFields(t *testing.T) {
	image, port, replicas := fieldpath.MakePathOrDie("spec", "image"), fieldpath.MakePathOrDie("spec", "port"), fieldpath.MakePathOrDie("spec", "replicas")
	split := managedfields.Entries{entry("images", apply, image), entry("flux", apply, port, replicas)}
	later := entry("argocd", apply, image)
	later.Time = new(metav1.Now())
	for name, c := range map[string]struct {
		managed  managedfields.Entries
		decisive []fieldpath.Path
		want     string
	}{
		"the applier with more fields":     {managed: split, want: "flux"},
		"the owner of a decisive field":    {managed: split, decisive: []fieldpath.Path{image}, want: "images"},
		"the latest of equal appliers":     {managed: managedfields.Entries{entry("kubectl", apply, image), later}, want: "argocd"},
		"client-side apply before an edit": {managed: managedfields.Entries{entry("edit", update, image, port), entry("ci", update, replicas, LastAppliedPath)}, want: "ci"},
		"a writer that does not apply":     {managed: managedfields.Entries{entry("helm", update, image)}, want: "helm"},
		"only the plugin":                  {managed: managedfields.Entries{entry(kube.PluginManager, update, image)}},
	} {
		if got, found := FileManager(c.managed, c.decisive...); got.Name != c.want || found != (c.want != "") {
			t.Errorf("%s: got %q, %t; want %q", name, got.Name, found, c.want)
		}
	}
}

func TestOnlyHelmAndArgoCDMigrateManagedFieldsBeforeTheirApplyIsValidated(t *testing.T) {
	for _, c := range []struct {
		tool    *Tool
		manager string
		want    bool
	}{
		{Helm, "helm", true}, {FluxHelm, "helm-controller", true}, {ArgoCD, ClientSideManager, true},
		{ArgoCD, "argocd-controller", false}, {Flux, "kubectl-edit", false}, {Kubectl, ClientSideManager, false},
	} {
		method, e := c.tool.MethodFor(&metav1.ObjectMeta{}, &metav1.ObjectMeta{}, true, new(true)), entry(c.manager, update)
		if !method.MigratesNow(e) || method.MigratesFirst(e) != c.want {
			t.Errorf("%s migrates %s: %t, first: %t; want true, %t", c.tool.Manager, c.manager, method.MigratesNow(e), method.MigratesFirst(e), c.want)
		}
	}
}
