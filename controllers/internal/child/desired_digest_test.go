package child

import (
	"testing"

	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// The first part of status.mutationDigest depends on json.Marshal. If another Go or library changed it, an upgrade could
// replace pods. The suite integration pins the second part.
func TestDigestOfASpecEqualsTheOneThatReleasesHaveStored(t *testing.T) {
	const manifest = `
metadata: {name: web, namespace: shop, uid: 5c1d7a52-0c0b-4d0e-9d55-3f6a1f0e8b11}
spec:
  image: shop:1
  replicas: 3
  port: 8080
  args: ["a && b > c", "gr\u00fc\u00df \u2028 \b"]
  env: [{name: EMPTY, value: ""}]
  podLabels: {tier: front, team: shop}
  resources: {limits: {memory: 1Gi, cpu: 0.5}}
  readinessProbe: {httpGet: {path: /, port: app}}
  deployment: {spec: {template: {spec: {hostname: web}}}}
`
	app := &v1alpha1.Application{}
	if err := yaml.UnmarshalStrict([]byte(manifest), app); err != nil {
		t.Fatal(err)
	}
	desired, err := newDesired(app, nil)
	if err != nil {
		t.Fatal(err)
	}
	if got, want := desired.specWithoutReplicas.short(), "64cf4a61"; got != want {
		t.Errorf("digest = %s, want %s", got, want)
	}
}
