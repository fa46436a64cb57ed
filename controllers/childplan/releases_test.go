package childplan

import (
	"regexp"
	"strings"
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
	held := Releases{}.matched(bad.intent, good.live, bad.live).undone(good.live)
	if !readByAlpha29.MatchString(held.String()) {
		t.Errorf("got the record %s, want one that matches %s", held, readByAlpha29)
	}
	if again := held.undone(good.live); again.String() != held.String() {
		t.Errorf("a second plan has changed the record from %s to %s", held, again)
	}
}

func TestEachReconcileLeadsToItsRecord(t *testing.T) {
	good := releaseOf(t, func(*v1alpha1.ApplicationSpec) {})
	bad := releaseOf(t, func(s *v1alpha1.ApplicationSpec) { s.Args = []string{"--bad"} })
	edited := releaseOf(t, func(s *v1alpha1.ApplicationSpec) { s.Args = []string{"--edited"} }).live
	recreated := bad.live.DeepCopy()
	recreated.UID = "another"
	names := strings.NewReplacer(digestOfPods(good.intent), "good", digestOfPods(bad.intent), "bad",
		digestOfTemplate(good.live), "GOOD", digestOfTemplate(bad.live), "BAD", digestOfTemplate(edited), "EDITED")

	create := Reconciled{Intent: good.intent, After: good.live, IsInSync: true}
	release := Reconciled{Intent: bad.intent, Before: good.live, After: bad.live, IsInSync: true}
	undo := Reconciled{Intent: bad.intent, Before: good.live, After: good.live, IsUndone: true}
	blockedRevert := Reconciled{Intent: good.intent, Before: good.live, After: good.live}
	revert := Reconciled{Intent: good.intent, Before: good.live, After: good.live, IsInSync: true}
	blockedRelease := Reconciled{Intent: bad.intent, Before: edited, After: edited, LacksPods: true}
	repair := Reconciled{Intent: bad.intent, Before: edited, After: bad.live, IsInSync: true, WasSynced: true}
	recreate := Reconciled{Intent: bad.intent, Before: bad.live, After: recreated, IsInSync: true}

	for name, row := range map[string]struct {
		reconciles []Reconciled
		want       string
	}{
		"a new Deployment":                  {[]Reconciled{create}, "good"},
		"a release":                         {[]Reconciled{create, release}, "bad-GOOD"},
		"an undo":                           {[]Reconciled{create, release, undo}, "bad-GOOD-BAD-undone"},
		"a blocked revert keeps the hold":   {[]Reconciled{create, release, undo, blockedRevert}, "bad-GOOD-BAD-undone"},
		"a revert ends the hold":            {[]Reconciled{create, release, undo, revert}, "good-BAD"},
		"a blocked release records nothing": {[]Reconciled{create, blockedRelease}, "good"},
		"a release records a past hotfix":   {[]Reconciled{create, blockedRelease, release}, "bad-EDITED-GOOD"},
		"a repair after a restart":          {[]Reconciled{repair}, "bad"},
		"a recreated Deployment":            {[]Reconciled{create, release, recreate}, "bad"},
	} {
		var record Releases
		for _, seen := range row.reconciles {
			record = record.After(seen)
		}
		if got := names.Replace(record.String()); got != row.want {
			t.Errorf("%s: got the record %s, want %s", name, got, row.want)
		}
	}
}
