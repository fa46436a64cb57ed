package desired_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/test/support/fixture"
)

// maximal is an Application that sets every short field, and whose partial objects share list items with the short fields.
const maximal = `
apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata: {name: web, namespace: shop, uid: u-1}
spec:
  image: nginx:1.29
  imagePullPolicy: Always
  command: [/bin/sh]
  args: [-c, "true"]
  env: [{name: A, value: x}, {name: B, valueFrom: {configMapKeyRef: {name: c, key: k}}}]
  envFrom: [{configMapRef: {name: c}}]
  resources: {limits: {cpu: "1"}, requests: {memory: 64Mi}, claims: [{name: gpu, request: one}]}
  livenessProbe: {exec: {command: [a]}, periodSeconds: 7}
  readinessProbe: {httpGet: {path: /, port: 8080}, failureThreshold: 2}
  startupProbe: {tcpSocket: {port: app}, timeoutSeconds: 3}
  lifecycle: {preStop: {sleep: {seconds: 5}}}
  securityContext: {readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
  volumeMounts: [{name: config, mountPath: /etc/web, readOnly: true}]
  volumes: [{name: config, configMap: {name: c}}]
  initContainers: [{name: migrate, image: migrate:1, env: [{name: A, value: x}]}]
  serviceAccountName: web
  automountServiceAccountToken: false
  imagePullSecrets: [{name: registry}]
  podLabels: {tier: front}
  podAnnotations: {example.com/scrape: "true"}
  podSecurityContext: {runAsUser: 0}
  nodeSelector: {disk: ssd}
  tolerations: [{key: a}]
  affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone}]}}
  topologySpreadConstraints: [{topologyKey: zone, whenUnsatisfiable: DoNotSchedule, maxSkew: 1}]
  terminationGracePeriodSeconds: 0
  priorityClassName: high
  strategy: {type: RollingUpdate}
  revisionHistoryLimit: 0
  progressDeadlineSeconds: 60
  labels: {part: shop}
  serviceLabels: {scrape: "true"}
  serviceAnnotations: {example.com/zone: a}
  minReadySeconds: 5
  replicas: 3
  containerName: app
  port: 8080
  portName: http
  protocol: TCP
  servicePort: 80
  servicePortName: web
  appProtocol: http
  nodePort: 30080
  additionalPorts: [{name: dns, port: 53, protocol: UDP, servicePort: 5353, servicePortName: names, appProtocol: dns, nodePort: 30053}]
  targetPortsByNumber: true
  expose: NodePort
  selector: {matchLabels: {app: web, owner: application-operator}}
  deployment:
    metadata: {annotations: {example.com/note: a}, labels: {team: blue}}
    spec:
      strategy: {rollingUpdate: {maxSurge: 1}}
      template:
        metadata: {labels: {track: stable}}
        spec:
          readinessGates: [{conditionType: a}]
          volumes: [{name: data, emptyDir: {}}, {name: config, configMap: {optional: true}}]
          containers:
          - name: proxy
            image: envoy:1.30
            env: [{name: SECRET, value: s}]
            ports: [{containerPort: 9000}, {containerPort: 9000, protocol: UDP}]
          - name: app
            ports: [{containerPort: 8080, hostPort: 80}]
            env: [{name: C, value: z}]
            volumeMounts: [{mountPath: /data, name: data}]
  service:
    metadata: {annotations: {example.com/lb: internal}}
    spec:
      externalTrafficPolicy: Local
      ports: [{port: 9000, name: admin}]
`

// derived are the fields of the children that no field of the spec is copied to.
var derived = []string{
	".metadata.labels.app", ".metadata.labels.app.kubernetes.io/instance", ".metadata.labels.app.kubernetes.io/managed-by",
	".metadata.labels.app.kubernetes.io/name", ".metadata.labels.owner",
	`.metadata.ownerReferences[uid="u-1"].apiVersion`, `.metadata.ownerReferences[uid="u-1"].blockOwnerDeletion`,
	`.metadata.ownerReferences[uid="u-1"].controller`, `.metadata.ownerReferences[uid="u-1"].kind`, `.metadata.ownerReferences[uid="u-1"].name`,
	`.metadata.ownerReferences[uid="u-1"]`, // atomic
	".spec.selector", ".spec.selector.app", ".spec.selector.owner", ".spec.selector.matchLabels.app", ".spec.selector.matchLabels.owner",
	".spec.template.metadata.labels.app", ".spec.template.metadata.labels.app.kubernetes.io/instance",
	".spec.template.metadata.labels.app.kubernetes.io/managed-by", ".spec.template.metadata.labels.app.kubernetes.io/name",
	".spec.template.metadata.labels.owner",
}

// computed are the fields of the spec from which fields of the children are computed rather than copied.
var computed = []string{
	".spec.additionalPorts", ".spec.containerName", ".spec.port", ".spec.protocol", ".spec.selector", ".spec.servicePort", ".spec.targetPortsByNumber",
}

// TestEveryChildFieldComesFromSpecOrIsDerived checks that each desired field of a child either has its value at the
// path that Sources.Of returns, or is listed in derived. Conversely, each field of the spec must be the source of some
// field.
func TestEveryChildFieldComesFromSpecOrIsDerived(t *testing.T) {
	app, spec := maximalApplication(t)
	children, err := desired.ForApplication(childTypes, app)
	if err != nil {
		t.Fatal(err)
	}
	unseen := map[string]bool{}
	spec.Fields().Leaves().Iterate(func(path fieldpath.Path) {
		if !ownership.IsKey(path) && !slices.Contains(computed, path.String()) {
			unseen[path.String()] = true
		}
	})
	for kind, config := range map[string]any{"Deployment": children.Deployment, "Service": children.Service} {
		intent, err := ownership.NewIntent(childTypes, managedfields.Applier("test"), config)
		if err != nil {
			t.Fatal(err)
		}
		intent.Fields().Leaves().Iterate(func(path fieldpath.Path) {
			source, exists := desired.SourcesOf(app).Of(kind, path)
			switch {
			case ownership.IsKey(path):
				if exists {
					t.Errorf("%s: the key %s comes from %s", kind, path, source.Path)
				}
				return
			case !exists, !source.Held:
				if !slices.Contains(derived, path.String()) {
					t.Errorf("%s: %s has no source", kind, path)
				}
				return
			case !source.Copied:
				ports := []string{".spec.port", ".spec.additionalPorts[0].port"}
				if !slices.Contains(ports, source.Path.String()) {
					t.Errorf("%s: %s is made from %s, want one of %q", kind, path, source.Path, ports)
				}
				if source.Settable {
					t.Errorf("%s: the source of %s is Settable, although its value is not copied", kind, path)
				}
				if source.Removable {
					t.Errorf("%s: the source of %s is Removable, although its value is not copied", kind, path)
				}
				return
			}
			delete(unseen, source.Path.String())
			inChild, _ := intent.Value(path)
			if inSpec := ownership.ValueAt(spec.Object().Object, source.Path); !reflect.DeepEqual(inSpec, inChild) {
				t.Errorf("%s: %s is %v, and %s is %v", kind, path, inChild, source.Path, inSpec)
			}
		})
	}
	for path := range unseen {
		t.Errorf("%s is not the source of any field", path)
	}
}

// TestMaximalApplicationFixtureSetsEverySpecField checks that maximal sets every field of the spec, so that
// TestEveryChildFieldComesFromSpecOrIsDerived covers new fields.
func TestMaximalApplicationFixtureSetsEverySpecField(t *testing.T) {
	app, _ := maximalApplication(t)
	spec := reflect.ValueOf(app.Spec)
	for i := range spec.NumField() {
		switch name := spec.Type().Field(i).Name; name {
		case "ConflictPolicy", "DeletionPolicy", "HotfixPolicy", "Paused", "ReplacesHotfix": // no field of a child comes from these
		case "ServiceName", "Autoscaling", "DisruptionBudget", "Route": // TestFieldsOfOptionalChildrenMapToSpecFields covers the optional children
		default:
			if spec.Field(i).IsZero() {
				t.Errorf("spec has no %s", name)
			}
		}
	}
}

func TestChildFieldsMapToTheirSpecFields(t *testing.T) {
	const (
		pod   = ".spec.template.spec"
		app   = `.spec.template.spec.containers[name="app"]`
		proxy = `.spec.template.spec.containers[name="proxy"]`
	)
	maximal, _ := maximalApplication(t)
	for _, c := range []struct{ kind, path, want string }{
		{"Deployment", ".spec.replicas", ".spec.replicas copied settable removable"},
		{"Deployment", app + ".image", ".spec.image copied settable"},
		{"Deployment", app + ".imagePullPolicy", ".spec.imagePullPolicy copied settable removable"},
		{"Deployment", app + ".readinessProbe", ".spec.readinessProbe copied settable removable"},
		{"Deployment", app + ".readinessProbe.httpGet.port", ".spec.readinessProbe.httpGet.port copied settable"},
		{"Deployment", app + ".readinessProbe.httpGet", ".spec.readinessProbe.httpGet copied settable"},
		{"Deployment", app + ".livenessProbe.exec.command", ".spec.livenessProbe.exec.command copied settable"},
		{"Deployment", app + ".livenessProbe.periodSeconds", ".spec.livenessProbe.periodSeconds copied settable removable"},
		{"Deployment", app + `.env[name="A"]`, `.spec.env[name="A"] copied settable removable`},
		{"Deployment", app + `.env[name="A"].value`, `.spec.env[name="A"].value copied settable removable`},
		{"Deployment", app + `.ports[containerPort=8080,protocol="TCP"]`, ".spec.port settable"},
		{"Deployment", app + `.ports[containerPort=8080,protocol="TCP"].name`, ".spec.portName copied settable"},
		{"Deployment", ".spec.minReadySeconds", ".spec.minReadySeconds copied settable removable"},
		{"Deployment", pod + ".securityContext.runAsUser", ".spec.podSecurityContext.runAsUser copied settable removable"},
		{"Deployment", pod + ".securityContext.fsGroup", ".spec.podSecurityContext.fsGroup not held copied settable"},
		{"Deployment", pod + `.volumes[name="config"].configMap.name`, `.spec.volumes[name="config"].configMap.name copied settable removable`},
		{"Deployment", pod + `.initContainers[name="injected"]`, `.spec.initContainers[name="injected"] not held copied settable`},
		{"Deployment", app + `.volumeMounts[mountPath="/etc/web"]`, `.spec.volumeMounts[mountPath="/etc/web"] copied settable removable`},
		{"Deployment", app + `.volumeMounts[mountPath="/etc/web"].name`, `.spec.volumeMounts[mountPath="/etc/web"].name copied settable`},
		{"Deployment", app + ".lifecycle.preStop.sleep.seconds", ".spec.lifecycle.preStop.sleep.seconds copied settable"},
		{"Deployment", ".spec.template.metadata.labels.tier", ".spec.podLabels.tier copied settable removable"},
		{"Deployment", ".spec.template.metadata.labels.track", ".spec.deployment.spec.template.metadata.labels.track in spec.deployment copied settable removable"},
		{"Deployment", pod + `.volumes[name="data"]`, ".spec.deployment" + pod + `.volumes[name="data"] in spec.deployment copied settable removable`},
		{"Service", ".spec.type", ".spec.expose copied settable ClusterIP NodePort LoadBalancer"},
		{"Service", `.spec.ports[port=80,protocol="TCP"]`, ".spec.servicePort settable"},
		{"Service", `.spec.ports[port=80,protocol="TCP"].targetPort`, ".spec.port"},

		{"Deployment", ".metadata.annotations.example.com/note", ".spec.deployment.metadata.annotations.example.com/note in spec.deployment copied settable removable"},
		{"Deployment", ".spec.strategy.rollingUpdate.maxSurge", ".spec.deployment.spec.strategy.rollingUpdate.maxSurge in spec.deployment copied settable removable"},
		{"Deployment", ".metadata.labels.part", ".spec.labels.part copied settable removable"},
		{"Service", ".metadata.labels.scrape", ".spec.serviceLabels.scrape copied settable removable"},
		{"Deployment", app + `.env[name="C"].value`, ".spec.deployment" + app + `.env[name="C"].value in spec.deployment copied settable removable`},
		{"Deployment", app + `.ports[containerPort=8080,protocol="TCP"].hostPort`, ".spec.deployment" + app + `.ports[containerPort=8080,protocol="TCP"].hostPort in spec.deployment copied settable removable`},
		{"Deployment", proxy + ".image", ".spec.deployment" + proxy + ".image in spec.deployment copied settable removable"},
		{"Deployment", proxy + `.ports[containerPort=9000,protocol="UDP"]`, ".spec.deployment" + proxy + `.ports[containerPort=9000,protocol="UDP"] in spec.deployment copied settable removable`},
		{"Service", `.spec.ports[port=9000,protocol="TCP"].name`, `.spec.service.spec.ports[port=9000,protocol="TCP"].name in spec.service copied settable removable`},
		{"Service", `.spec.ports[port=80,protocol="TCP"].appProtocol`, ".spec.appProtocol copied settable removable"},

		{"Deployment", ".spec.strategy.rollingUpdate.maxUnavailable", ".spec.strategy.rollingUpdate.maxUnavailable not held copied settable"},
		{"Deployment", proxy + `.ports[containerPort=9000,protocol="SCTP"].name`, ".spec.deployment" + proxy + `.ports[containerPort=9000,protocol="SCTP"].name in spec.deployment not held copied settable`},
		{"Deployment", `.spec.template.spec.containers[name="other"].image`, `.spec.deployment.spec.template.spec.containers[name="other"].image in spec.deployment not held copied settable`},
		{"Deployment", ".metadata.labels.app.kubernetes.io/name", ".spec.deployment.metadata.labels.app.kubernetes.io/name in spec.deployment not held copied settable"},
		{"Service", `.spec.ports[port=9000,protocol="TCP"].nodePort`, `.spec.service.spec.ports[port=9000,protocol="TCP"].nodePort in spec.service not held copied settable`},
		{"Service", `.spec.ports[port=80,protocol="UDP"].name`, `.spec.service.spec.ports[port=80,protocol="UDP"].name in spec.service not held copied settable`},
		{"Service", `.spec.ports[port=81,protocol="TCP"].name`, `.spec.service.spec.ports[port=81,protocol="TCP"].name in spec.service not held copied settable`},
		{"Service", ".spec.selector", ".spec.service.spec.selector in spec.service not held copied settable"},
		{"Service", ".spec.sessionAffinity", ".spec.service.spec.sessionAffinity in spec.service not held copied settable"},

		{"Deployment", app, ""},
		{"Deployment", app + ".name", ""},
		{"Deployment", ".metadata.labels.owner", ""},
		{"Deployment", ".spec.template.metadata.labels.owner", ""},
		{"Deployment", ".metadata.finalizers", ""},
		{"Deployment", ".status.replicas", ""},
		{"ConfigMap", ".spec.replicas", ""},
	} {
		t.Run(c.kind+c.path, func(t *testing.T) {
			source, exists := desired.SourcesOf(maximal).Of(c.kind, fixture.Path(c.path))
			got := ""
			if exists {
				got = describe(source)
			}
			if got != c.want {
				t.Errorf("got  %s\nwant %s", got, c.want)
			}
		})
	}
}

// TestSpecPortIsRemovableOnlyIfNoOtherFieldRequiresIt checks that spec.port is removable only if no other field of the
// spec requires it.
func TestSpecPortIsRemovableOnlyIfNoOtherFieldRequiresIt(t *testing.T) {
	path := fixture.Path(`.spec.template.spec.containers[name="app"].ports[containerPort=8080,protocol="TCP"]`)
	for removable, spec := range map[bool][]v1alpha1.ApplicationSpec{
		true:  {{}},
		false: {{PortName: new("http")}, {Expose: v1alpha1.ExposeClusterIP}, {Expose: v1alpha1.ExposeClusterIP, ServicePort: new(int32(80))}},
	} {
		for _, spec := range spec {
			app := fixture.App()
			app.Spec = spec
			app.Spec.Port = new(int32(8080))
			if source, _ := desired.SourcesOf(app).Of("Deployment", path); source.Removable != removable {
				t.Errorf("%+v: %+v", spec, source)
			}
		}
	}
}

// TestSourceIgnoresEmptyPartialValue checks that spec.args is the source of the arguments even if spec.deployment has
// an empty args list.
func TestSourceIgnoresEmptyPartialValue(t *testing.T) {
	app := withPartials(t, everyShortField(), inContainer("args: []"), "")
	source, _ := desired.SourcesOf(app).Of("Deployment", fieldpath.MakePathOrDie("spec", "template", "spec", "containers", fieldpath.KeyByFields("name", "app"), "args"))
	if got := describe(source); got != ".spec.args copied settable removable" {
		t.Errorf("got %s", got)
	}
}

// TestToSetReturnsOnlySpecFieldsThatChangeTheChildField checks that ToSet returns a field of the spec only if setting
// it changes the child's field.
func TestToSetReturnsOnlySpecFieldsThatChangeTheChildField(t *testing.T) {
	const target = `.spec.ports[port=8080,protocol="TCP"].targetPort`
	sources := desired.SourcesOf(everyShortField())
	for _, c := range []struct{ kind, path, want string }{
		{"Deployment", ".spec.replicas", ".spec.replicas"},
		{"Deployment", ".metadata.labels.owner", ""},
		{"Service", ".spec.selector", ".spec.service.spec.selector"},
		{"Service", target, ".spec.service" + target},
		{"Service", ".spec.sessionAffinity", ""},
	} {
		source, exists := sources.ToSet(c.kind, fixture.Path(c.path))
		if exists != (c.want != "") || exists && source.Path.String() != c.want {
			t.Errorf("%s %s: %s, %t; want %q", c.kind, c.path, source.Path, exists, c.want)
		}
	}
}

func describe(s desired.Source) string {
	words := []string{s.Path.String()}
	if s.Partial != "" {
		words = append(words, "in", s.Partial)
	}
	if !s.Held {
		words = append(words, "not held")
	}
	if s.Copied {
		words = append(words, "copied")
	}
	if s.Settable {
		words = append(words, "settable")
	}
	if s.Removable {
		words = append(words, "removable")
	}
	return strings.Join(append(words, s.Values...), " ")
}

// maximalApplication returns maximal both as its Go type and as an intent, which lists its fields.
func maximalApplication(t *testing.T) (*v1alpha1.Application, *ownership.Intent) {
	t.Helper()
	app, object := &v1alpha1.Application{}, &unstructured.Unstructured{}
	if err := yaml.UnmarshalStrict([]byte(maximal), app); err != nil {
		t.Fatal(err)
	}
	if err := yaml.Unmarshal([]byte(maximal), &object.Object); err != nil {
		t.Fatal(err)
	}
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	spec, err := ownership.NewIntent(applyconfigs.NewTypeConverter(scheme), managedfields.Applier("test"), object)
	if err != nil {
		t.Fatal(err)
	}
	return app, spec
}
