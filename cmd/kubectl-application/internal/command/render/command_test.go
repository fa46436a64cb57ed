package render

import (
	"bytes"
	"strings"
	"testing"

	"k8s.io/cli-runtime/pkg/genericiooptions"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/test/support/golden"
)

const (
	simple = `
apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata: {name: web}
spec:
  image: nginx:1.29
`
	full = `
apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata: {name: catalog, namespace: shop}
spec:
  image: nginx:1.29
  replicas: 0
  port: 8080
  expose: LoadBalancer
  env: [{name: TOKEN, value: secret}, {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
  resources: {limits: {cpu: 1000m}}
  livenessProbe: {grpc: {port: 9, service: ""}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: other}
`
)

func TestRenderedOutputMatchesGoldenFiles(t *testing.T) {
	withUID := strings.Replace(full, "namespace: shop", "namespace: shop, uid: 11111111-2222-3333-4444-555555555555", 1)
	for name, tc := range map[string]struct {
		input string
		args  []string
	}{
		"simple.yaml":    {input: simple},
		"namespace.yaml": {input: simple, args: []string{"--namespace=given"}},
		"full.yaml":      {input: full},
		"both.yaml":      {input: simple + "---" + full},
		"uid.yaml":       {input: withUID},
		"redacted.yaml":  {input: full, args: []string{"--redact"}},
		"full.json":      {input: withUID, args: []string{"--output=json"}},
	} {
		t.Run(name, func(t *testing.T) {
			stdout, stderr, err := run(t, tc.input, append(tc.args, "--filename=-")...)
			if err != nil {
				t.Fatal(err)
			}
			if skips := strings.Contains(tc.input, "ConfigMap"); skips != strings.Contains(stderr, `Skipped: ConfigMap "other" of v1 is not an Application of application.mycompany.io.`) {
				t.Errorf("stderr: %s", stderr)
			}
			if strings.Contains(name, "redacted") && strings.Contains(stdout, "secret") {
				t.Error("the redacted output contains the value of a variable")
			}
			golden.Check(t, name, stdout)
		})
	}
}

func TestWholeNumbersInJSONMayHaveAFractionOrAnExponent(t *testing.T) {
	const file = `{"apiVersion": "application.mycompany.io/v1alpha1", "kind": "Application", "metadata": {"name": "web"},
		"spec": {"image": "a", "port": 8080, "expose": "ClusterIP", "deployment": {"spec": {"revisionHistoryLimit": 8080}}}}`
	want, _, _ := run(t, file, "--filename=-")
	for number, isWhole := range map[string]bool{"8080.0": true, "8.08e3": true, "8080.5": false} {
		got, _, err := run(t, strings.ReplaceAll(file, "8080", number), "--filename=-")
		if isAccepted := err == nil && got == want; isAccepted != isWhole {
			t.Errorf("%s: got %v\n%s", number, err, got)
		}
	}
}

// TestContradictorySpecPrintsNothing checks that a spec that the operator rejects is not rendered as if it were
// applied.
func TestContradictorySpecPrintsNothing(t *testing.T) {
	stdout, _, err := run(t, `
apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata: {name: web}
spec:
  image: nginx
  livenessProbe: {httpGet: {port: 80}}
  deployment: {spec: {template: {spec: {containers: [{name: app, livenessProbe: {exec: {command: [a]}}}]}}}}
`, "--filename=-")
	const want = "it cannot be combined with spec.livenessProbe.httpGet"
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("error = %v, want one with %q", err, want)
	}
	if stdout != "" {
		t.Errorf("stdout = %q, want none", stdout)
	}
}

func TestIncompletePodsPrintNothing(t *testing.T) {
	const mount = "volumeMounts: [{name: confg, mountPath: /a}]"
	for pod, want := range map[string]string{
		"containers: [{name: ap, stdin: true}]": "Container ap has no image, and the container that runs spec.image is named app: " +
			"write name: app, or set spec.containerName to ap",
		"initContainers: [{name: init}]":           "Init container init has no image: add one",
		"initContainers: [{name: app, image: a}]":  "Init container app has the name of another container: rename it",
		"containers: [{name: app, " + mount + "}]": "Container app mounts the volume confg, which the pods do not have: add it to spec.volumes",
		"volumes: [{name: config, emptyDir: {}}], initContainers: [{name: init, image: a, " + mount + "}]": "did you mean config?",
		"containers: [{name: app, volumeDevices: [{name: disk, devicePath: /a}]}]":                         "mounts the volume disk",
		"volumes: [{name: confg, emptyDir: {}}], containers: [{name: app, " + mount + "}]":                 "",
	} {
		stdout, _, err := run(t, simple+"  deployment: {spec: {template: {spec: {"+pod+"}}}}\n", "--filename=-")
		if want == "" && err != nil || want != "" && (err == nil || !strings.Contains(err.Error(), want) || stdout != "") {
			t.Errorf("%s: got %v, want %s\n%s", pod, err, want, stdout)
		}
	}
}

func TestUnknownPortNameIsOnlyAWarning(t *testing.T) {
	stdout, stderr, err := run(t, simple+"  readinessProbe: {httpGet: {port: probe}}\n  lifecycle: {preStop: {httpGet: {port: stop}}}\n", "--filename=-")
	if err != nil {
		t.Fatalf("render: %v", err)
	}
	if stdout == "" {
		t.Error("stdout is empty, want the rendered objects")
	}
	for _, want := range []string{"A probe of container app uses port probe", "A hook of container app uses port stop"} {
		if !strings.Contains(stderr, want) {
			t.Errorf("stderr lacks %q:\n%s", want, stderr)
		}
	}
}

func TestInvalidInputIsExplained(t *testing.T) {
	for message, args := range map[string][]string{
		"no file: name one with --filename":                    {},
		"--output=xml: must be one of yaml, json":              {"--filename=-", "--output=xml"},
		`"web": render needs a file in --filename, not a name`: {"web", "--filename=-"},
		`unknown field "spec.imagee"`:                          {"--filename=-"},
	} {
		_, _, err := run(t, strings.Replace(simple, "image:", "imagee:", 1), args...)
		if err == nil || !strings.Contains(err.Error(), message) {
			t.Errorf("got %v, want %s", err, message)
		}
	}
}

func TestImageWithAnEmptyTagIsRefused(t *testing.T) {
	for spec, want := range map[string]string{
		`{image: "shop:"}`: "spec.image: its tag or digest is empty",
		`{image: "shop:1", initContainers: [{name: migrate, image: "shop@"}]}`: `spec.initContainers[name="migrate"].image: its tag or digest is empty`,
	} {
		_, _, err := run(t, "{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: web}, spec: "+spec+"}", "--filename=-")
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", spec, err, want)
		}
	}
}

// run runs the command without any cluster.
func run(t *testing.T, input string, args ...string) (stdout, stderr string, err error) {
	t.Helper()
	t.Setenv("KUBECONFIG", "/dev/null")
	var out, errOut bytes.Buffer
	f := cli.NewFactory(genericiooptions.IOStreams{In: strings.NewReader(input), Out: &out, ErrOut: &errOut})
	cmd := NewCommand(f)
	f.AddFlags(cmd.PersistentFlags())
	cmd.SilenceErrors, cmd.SilenceUsage = true, true
	cmd.SetArgs(args)
	err = cmd.ExecuteContext(t.Context())
	return out.String(), errOut.String(), err
}
