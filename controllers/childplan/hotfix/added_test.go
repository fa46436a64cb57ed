package hotfix_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/controllers/childplan/hotfix"
)

func TestAddedTellsRemovablePartsFromNeededOnes(t *testing.T) {
	const (
		mount   = "volumes: [{name: data, emptyDir: {}}], volumeMounts: [{name: data, mountPath: /data}]"
		rescue  = "volumes: [{name: rescue, emptyDir: {}}], "
		admin   = "ports: [{name: admin, containerPort: 9000, protocol: TCP}]"
		sidecar = rescue + "containers: [{name: proxy, image: proxy, volumeMounts: [{name: rescue, mountPath: /r}], " + admin + "}]"

		rescuePath = `.volumes[name="rescue"]`
		adminPath  = `app.ports[containerPort=9000,protocol="TCP"]`
	)
	inMetadata := func(fields string) string { return "template: {metadata: {" + fields + "}}" }
	shorten := strings.NewReplacer(`.spec.template.spec.containers[name="app"]`, "app", ".spec.template.spec", "", ".spec.template", "")
	for name, c := range map[string]struct {
		spec, patch, manager, service string
		isAdoption                    bool
		removable, needed             []string
	}{
		"a changed value":     {spec: "args: [a]", patch: inContainer("args: [b]")},
		"a default":           {patch: inPod("dnsPolicy: ClusterFirst")},
		"a restart":           {patch: inMetadata("annotations: {kubectl.kubernetes.io/restartedAt: noon}")},
		"a console's restart": {patch: inMetadata("annotations: {openshift.openshift.io/restartedAt: noon}")},
		"a controller":        {patch: inPod(sidecar), manager: "injector"},
		"an adoption":         {patch: inPod(sidecar), isAdoption: true},
		"a replica count":     {patch: "replicas: 9"},

		"arguments":   {patch: inContainer("args: [a]"), removable: []string{"app.args"}},
		"a pod label": {patch: inMetadata("labels: {track: fix}"), removable: []string{".metadata.labels.track"}},
		"a sidecar":   {patch: inPod(sidecar), removable: []string{`.containers[name="proxy"]`, rescuePath}},
		"a limit": {
			spec:      "resources: {requests: {cpu: 1}}",
			patch:     inContainer("resources: {limits: {memory: 1Gi}}"),
			removable: []string{"app.resources.limits"},
		},
		"a volume with its own mount": {
			patch:     inPod(rescue + "containers: [{name: app, volumeMounts: [{name: rescue, mountPath: /r}]}]"),
			removable: []string{`app.volumeMounts[mountPath="/r"]`, rescuePath},
		},

		"a volume of a conflicting mount": {
			spec:   mount,
			patch:  inPod(rescue + "containers: [{name: app, volumeMounts: [{name: rescue, mountPath: /data}]}]"),
			needed: []string{rescuePath},
		},
		"a volume of the spec's mount": {
			spec:   "volumeMounts: [{name: rescue, mountPath: /data}]",
			patch:  inPod(rescue),
			needed: []string{rescuePath},
		},
		"a port of a conflicting probe": {
			spec:   "livenessProbe: {httpGet: {port: 80}}",
			patch:  inContainer("livenessProbe: {httpGet: {port: admin}}, " + admin),
			needed: []string{adminPath},
		},
		"variables of conflicting arguments, and an escaped one": {
			spec:      "args: [a]",
			patch:     inContainer("args: [$(B), $$(C)], env: [{name: A, value: a}, {name: B, value: $(A)}, {name: C, value: c}]"),
			removable: []string{`app.env[name="C"]`},
			needed:    []string{`app.env[name="A"]`, `app.env[name="B"]`},
		},
		"a variable of a shell": {
			spec:   "command: [sh, -c, 'run ${A}']",
			patch:  inContainer("env: [{name: A, value: a}]"),
			needed: []string{`app.env[name="A"]`},
		},
		"a port that the Service targets": {patch: inContainer(admin), service: "ports: [{port: 80, targetPort: admin}]", needed: []string{adminPath}},
		"a sidecar that the Service targets": {
			patch:   inPod(sidecar),
			service: "ports: [{port: 9000}]",
			needed:  []string{`.containers[name="proxy"]`, rescuePath},
		},
		"a sidecar with a port that the spec has too": {
			spec:      "port: 9000",
			patch:     inPod(sidecar),
			service:   "ports: [{port: 9000}]",
			removable: []string{`.containers[name="proxy"]`, rescuePath},
		},
		"a label that the Service selects": {
			patch:   inMetadata("labels: {track: fix}"),
			service: "selector: {track: fix}",
			needed:  []string{".metadata.labels.track"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			in := hotfixCase{before: c.spec, patch: c.patch, after: c.spec, manager: c.manager, isAdoption: c.isAdoption}.input(t)
			in.App.CreationTimestamp.Reset()
			liveService := &corev1.Service{}
			check(t, yaml.UnmarshalStrict([]byte(c.service), &liveService.Spec))
			added, isNeeded := hotfix.Added(in.App, desired.DeploymentID, []hotfix.Child{
				{Row: in.Row, Live: in.Live, Desired: in.Intent},
				{Row: desired.Table[1], Live: liveService},
			})

			byNeed := map[bool][]string{}
			for _, part := range added {
				byNeed[isNeeded(part)] = append(byNeed[isNeeded(part)], shorten.Replace(part.String()))
			}
			if diff := cmp.Diff(c.removable, byNeed[false]); diff != "" {
				t.Errorf("the removable parts differ (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(c.needed, byNeed[true]); diff != "" {
				t.Errorf("the needed parts differ (-want +got):\n%s", diff)
			}
		})
	}
}
