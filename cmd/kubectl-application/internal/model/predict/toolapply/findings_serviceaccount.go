package toolapply

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// findLeftoverServiceAccount records a serviceAccountName that has left the manifest. The API server has copied the name
// to the deprecated alias serviceAccount, and restores it from there.
func (p *prediction) findLeftoverServiceAccount(after *unstructured.Unstructured) {
	if !isBuiltIn(p.Live) {
		return
	}
	// Helm's previous manifest is approximated by the fields that Helm owns, so the computed patch wrongly removes the alias.
	isAliasMisjudged := p.Method.ClientSide && p.Method.UsesHelm()

	for path := range p.owners.Filter(p.Method.Wrote).AllFields().All() {
		podSpec := path[:len(path)-1]
		if nameOf(path) != "serviceAccountName" || len(podSpec) == 0 || nameOf(podSpec) != "spec" {
			continue
		}
		live := serviceAccountOf(p.Live, podSpec)
		if live == "" || live == "default" || serviceAccountOf(p.manifest, podSpec) != "" {
			continue
		}
		if serviceAccountOf(after, podSpec) == live || isAliasMisjudged {
			finding := p.finding(Stays, path, p.othersWithin(path))
			finding.IsServiceAccount = true
			p.add(finding)
		}
	}
}

// serviceAccountOf returns the ServiceAccount that the pod spec at a path names in either field, or "".
func serviceAccountOf(object *unstructured.Unstructured, podSpec fieldpath.Path) string {
	for _, field := range []string{"serviceAccountName", "serviceAccount"} {
		path := append(podSpec.Copy(), fieldpath.FieldNameElement(field))
		if name, _ := ownership.ValueAt(object.Object, path).(string); name != "" {
			return name
		}
	}
	return ""
}
