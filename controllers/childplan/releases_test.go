package childplan

import (
	"regexp"
	"testing"

	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// richPods has many of Kubernetes' types, and the text that JSON encoders treat differently.
const richPods = `
args: ["a<b&c>", "é\u2028"]
env:
- {name: A, value: a}
- {name: B, valueFrom: {secretKeyRef: {name: s, key: k}}}
- {name: C, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}
envFrom: [{configMapRef: {name: c}}]
resources: {limits: {memory: 1Gi, cpu: 500m}}
readinessProbe: {httpGet: {port: http, path: /, httpHeaders: [{name: H, value: h}]}}
livenessProbe: {grpc: {port: 80}}
startupProbe: {exec: {command: [check]}}
lifecycle: {preStop: {sleep: {seconds: 5}}}
securityContext: {capabilities: {drop: [ALL]}, seccompProfile: {type: RuntimeDefault}}
podSecurityContext: {runAsNonRoot: true}
volumeMounts: [{name: v, mountPath: /v}]
volumes:
- {name: v, emptyDir: {}}
- {name: w, projected: {sources: [{serviceAccountToken: {path: t}}, {secret: {name: s}}]}}
- {name: x, persistentVolumeClaim: {claimName: x}}
initContainers: [{name: proxy, image: "proxy:1", restartPolicy: Always}]
tolerations: [{key: k, operator: Exists}]
affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, labelSelector: {matchLabels: {a: b}}}]}}
topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule}]
podAnnotations: {z: z, a: a}
`

func richRelease(t *testing.T, image string) release {
	t.Helper()
	return releaseOf(t, func(s *v1alpha1.ApplicationSpec) {
		if err := yaml.UnmarshalStrict([]byte(richPods), s); err != nil {
			t.Fatal(err)
		}
		s.Image = image
	})
}

// Do not renew the expected record. If a library changes it, the upgrade of the operator deploys every undone release again.
func TestStoredDigestsKeepTheirEncoding(t *testing.T) {
	const storedByAlpha29 = "be289c29-21928451"
	if got := recorded(richRelease(t, "a:1"), richRelease(t, "a:2")); got != storedByAlpha29 {
		t.Errorf("got the record %s, want %s", got, storedByAlpha29)
	}
}

func TestHeldUndoKeepsTheFormatThatADowngradeReads(t *testing.T) {
	readByAlpha29 := regexp.MustCompile(`^[0-9a-f]{8}(-[0-9a-f]{8}){1,10}-undone$`)
	good, bad := richRelease(t, "a:1"), richRelease(t, "a:2")
	held := Releases{}.Matched(bad.intent, good.live, bad.live).Undone(good.live)
	if !readByAlpha29.MatchString(held.String()) {
		t.Errorf("got the record %s, want one that matches %s", held, readByAlpha29)
	}
	if again := held.Undone(good.live); again.String() != held.String() {
		t.Errorf("a second plan has changed the record from %s to %s", held, again)
	}
}
