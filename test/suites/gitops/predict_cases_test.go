package gitops

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func deploymentWith(spec, container string) string {
	return "{apiVersion: apps/v1, kind: Deployment, spec: {" + spec + " selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, " +
		"spec: {containers: [{name: c, image: 'a:1', " + container + "}]}}}}"
}

func secretWith(content string) string { return "{apiVersion: v1, kind: Secret, " + content + "}" }

func serviceWith(selector string) string {
	return "{apiVersion: v1, kind: Service, spec: {ports: [{port: 80}], selector: {" + selector + "}}}"
}

var printedCommand = regexp.MustCompile(`(?m)^ +(kubectl .*)$`)

func testPredictedCases(t *testing.T, c *predictionCluster) {
	const tcp, http, variable = "readinessProbe: {tcpSocket: {port: 80}}", "readinessProbe: {httpGet: {port: 80}}", "env: [{name: A, value: x}]"
	plain, eight, three := deploymentWith("", ""), deploymentWith("replicas: 8,", ""), deploymentWith("replicas: 3,", "")
	placeholder, certificate := secretWith(`data: {tls.crt: ""}`), secretWith("data: {tls.crt: Y2VydA==}")
	recreate := deploymentWith("strategy: {type: Recreate},", "")
	twoKeys, oneKey := secretWith("stringData: {a: x, old: x}"), secretWith("stringData: {a: x}")
	repeated := deploymentWith("", "env: [{name: K, value: a}, {name: A, value: x}, {name: K, value: b}]")
	single := deploymentWith("", "env: [{name: A, value: x}, {name: K, value: b}]")
	ports := func(list string) string { return "{apiVersion: v1, kind: Service, spec: {ports: [" + list + "]}}" }
	const https, explicit, quic = "{name: t, port: 443}, ", "{name: t, port: 443, protocol: TCP}, ", "{name: u, port: 443, protocol: UDP}"
	spread := func(list string) string {
		return strings.Replace(plain, "spec: {containers", "spec: {topologySpreadConstraints: ["+list+"], containers", 1)
	}
	const hard, soft = "{topologyKey: zone, maxSkew: 2, whenUnsatisfiable: DoNotSchedule}, ", "{topologyKey: zone, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway}"
	pod := func(fields string) string {
		return strings.Replace(plain, "spec: {containers", "spec: {"+fields+", containers", 1)
	}
	account, defaultAccount := pod("serviceAccountName: web"), pod("serviceAccountName: default")
	const accountStays = "(?s)serviceAccountName.*stays.*serviceAccountName: default"
	dns := deploymentWith("", "ports: [{name: u, containerPort: 53, protocol: UDP}, {name: t, containerPort: 53}]")
	const syncFirst = "First sync the unchanged manifests server-side"
	for n, test := range []struct {
		name                          string
		by                            deployer
		installed, editor, edit, next string
		code                          int
		// output matches the prediction. After the printed commands and the upgrade, the object contains has and not lacks.
		output, has, lacks string
		// remedied is the manifest after the printed advice, if that changes it.
		remedied string
		// corrects is set if a drift correction follows the edit, and fails if the upgrade fails without the remedy.
		corrects, fails bool
	}{
		{name: "a dropped replica count is reset", by: helmServerSide, installed: eight, next: plain,
			code: 1, output: "reset the replica count from 8 to 1", has: `"replicas":8`},
		{name: "a client-side upgrade needs Server-Side Apply to keep the count", by: helmClientSide, installed: eight, next: plain,
			code: 1, output: "(?s)from 8 to 1.*--server-side=true", has: `"replicas":8`},
		{name: "an empty value is removed instead of transferred", by: helmServerSide, installed: placeholder, editor: "rotator", edit: certificate,
			next: placeholder, code: 1, output: `tls.crt\n +Remove the field from the manifest`, remedied: secretWith(""), has: "Y2VydA=="},
		{name: "stringData overwrites another manager's data", by: helmServerSide, installed: secretWith(`stringData: {tls.crt: ""}`), editor: "rotator",
			edit: certificate, next: secretWith(`stringData: {tls.crt: ""}`), code: 1, output: "overwritten", remedied: secretWith(""), has: "Y2VydA=="},
		{name: "client-side Helm changes a probe's handler", by: helmClientSide, installed: deploymentWith("", tcp), next: deploymentWith("", http),
			output: "estimate.*previous manifest", has: "httpGet"},
		{name: "Helm migrates its entry before it changes a probe's handler", by: helmSwitching, installed: deploymentWith("", tcp),
			next: deploymentWith("", http), output: "estimate.*migrates", has: "httpGet"},
		{name: "client-side Helm overwrites a scaled count", by: helmClientSide, installed: eight, editor: "kubectl-patch", edit: three, next: eight,
			code: 1, output: "would overwrite 1 field", has: `"replicas":8`},
		{name: "a switch to Server-Side Apply fails on a scaled count", by: helmSwitching, installed: eight, editor: "kubectl-patch", edit: three,
			next: eight, code: 1, output: "would fail with 1 conflict", has: `"replicas":8`},
		{name: "Flux undoes a patch", by: fluxKustomize, installed: plain, editor: "kubectl-patch", edit: deploymentWith("", variable), next: plain,
			code: 1, output: `env\[name="A"\].*kubectl-patch.*overwritten`, has: `"value":"x"`},
		{name: "another applier's variable is a note", by: fluxKustomize, installed: plain, editor: "applier", edit: deploymentWith("", variable),
			next: plain, output: `(?s)Note: .*env\[name="A"\].*"applier"`, lacks: `"value":"x"`},
		{name: "another manager's probe handler excludes the manifest's", by: helmServerSide, installed: plain, editor: "old",
			edit: deploymentWith("", tcp), next: deploymentWith("", http), code: 1, output: `tcpSocket.* old \(Update\).*apply fails`, has: "httpGet"},
		{name: "only the spelling of a quantity differs", by: helmServerSide, installed: plain, editor: "applier",
			edit: deploymentWith("", "resources: {limits: {cpu: '2'}}"), next: deploymentWith("", "resources: {limits: {cpu: 2000m}}"),
			code: 1, output: "(?s)2000m +2 .*Only the spelling differs", has: `"cpu":"2"`},
		{name: "a patch removes the default that excludes Recreate", by: helmServerSide, installed: plain, next: recreate, fails: true,
			code: 1, output: "(?s)rollingUpdate.*apply fails.*kubectl patch", has: "Recreate", lacks: "kubectl-patch"},
		{name: "a patch removes the default that excludes OnDelete", by: fluxKustomize, installed: strings.Replace(plain, "Deployment", "StatefulSet", 1),
			next: strings.Replace(deploymentWith("updateStrategy: {type: OnDelete},", ""), "Deployment", "StatefulSet", 1), fails: true,
			code: 1, output: "(?s)rollingUpdate.*apply fails.*kubectl patch", has: "OnDelete"},
		{name: "a HelmRelease stays server-side after a drift correction", by: fluxHelm, installed: eight, editor: "kubectl-patch", edit: three,
			corrects: true, next: deploymentWith("replicas: 8, strategy: {type: Recreate},", ""), fails: true,
			code: 1, output: "rollingUpdate.*apply fails", has: "Recreate"},
		{name: "a corrected value changes without a problem", by: fluxHelm, installed: eight, editor: "kubectl-patch", edit: three,
			corrects: true, next: three, output: "No conflicts", has: `"replicas":3`},
		{name: "a corrected key stays when the chart drops it", by: fluxHelm, installed: secretWith("data: {a: eA==, old: eA==}"), editor: "kubectl-patch",
			edit: secretWith("data: {old: eQ==}"), corrects: true, next: secretWith("data: {a: eA==}"), code: 1, output: "data.old.*stays", lacks: `"old"`},
		{name: "a corrected probe handler excludes the chart's", by: fluxHelm, installed: deploymentWith("", tcp), editor: "kubectl-patch",
			edit: deploymentWith("", "readinessProbe: {tcpSocket: {port: 81}}"), corrects: true, next: deploymentWith("", http), fails: true,
			code: 1, output: "tcpSocket.*apply fails", has: "httpGet"},
		{name: "Argo CD cannot change its method and a probe's handler at once", by: argoSwitching, installed: deploymentWith("", http),
			next: deploymentWith("", tcp), fails: true, code: 1, output: "(?s)httpGet.*apply fails.*" + syncFirst, has: "tcpSocket"},
		{name: "Argo CD cannot change its method and a variable's source at once", by: argoSwitching, installed: deploymentWith("", variable),
			next: deploymentWith("", "env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]"), fails: true,
			code: 1, output: "(?s)apply fails.*" + syncFirst, has: "valueFrom"},
		{name: "Argo CD cannot change its method and the strategy at once", by: argoSwitching, installed: plain, next: recreate, fails: true,
			code: 1, output: "(?s)apply fails.*" + syncFirst + ".*kubectl patch", has: "Recreate"},
		{name: "Argo CD changes its method and a value at once", by: argoSwitching, installed: eight, next: three, output: "No conflicts", has: `"replicas":3`},
		{name: "client-side Argo CD leaves a key of stringData", by: argoClientSide, installed: twoKeys, next: oneKey,
			code: 1, output: "data.old.*stays", has: `"a":"eA=="`, lacks: `"old"`},
		{name: "client-side Helm leaves a key of stringData", by: helmClientSide, installed: twoKeys, next: oneKey,
			code: 1, output: "data.old.*stays", has: `"a":"eA=="`, lacks: `"old"`},
		{name: "Flux overwrites another applier's stringData", by: fluxKustomize, installed: oneKey, editor: "applier",
			edit: secretWith("stringData: {a: cert}"), next: oneKey, code: 1, output: "stringData.a.*overwritten", remedied: secretWith(""), has: "Y2VydA=="},
		{name: "client-side Helm keeps a repeated variable", by: helmClientSide, installed: repeated, next: repeated, output: "No conflicts", has: `"value":"b"`},
		{name: "client-side Helm deletes both entries of a repeated variable", by: helmClientSide, installed: repeated, next: single,
			code: 1, output: `(?s)env\[name="K"\].*--server-side=true`, has: `"value":"b"`, lacks: `"value":"a"`},
		{name: "client-side Argo CD deletes both entries of a repeated variable", by: argoClientSide, installed: repeated, next: single,
			code: 1, output: `(?s)env\[name="K"\].*apply server-side`, has: `"value":"b"`, lacks: `"value":"a"`},
		{name: "client-side Helm replaces a TCP port by the UDP port with its number", by: helmClientSide, installed: ports(https), next: ports(https + quic),
			code: 1, output: `(?s)protocol="TCP".*lose \d list item.*--server-side=true`, has: `"name":"t"`},
		{name: "client-side Helm omits the UDP port beside an explicit TCP port", by: helmClientSide, installed: ports(explicit), next: ports(explicit + quic),
			code: 1, output: `(?s)lose \d list item.*--server-side=true`, has: `"name":"u"`},
		{name: "client-side Helm deletes both ports with one number", by: helmClientSide, installed: ports(explicit + quic), next: ports(explicit + "{name: h, port: 80}"),
			code: 1, output: `(?s)lose \d list item.*--server-side=true`, has: `"name":"t"`, lacks: `"name":"u"`},
		{name: "client-side Helm keeps two unchanged ports with one number", by: helmClientSide, installed: ports(https + quic), next: ports(https + quic),
			output: "No conflicts", has: `"name":"u"`},
		{name: "server-side Helm leaves a removed serviceAccountName", by: helmServerSide, installed: account, next: plain,
			code: 1, output: accountStays, remedied: defaultAccount, has: `"serviceAccountName":"default"`},
		{name: "client-side Helm leaves a removed serviceAccountName", by: helmClientSide, installed: account, next: plain,
			code: 1, output: accountStays, remedied: defaultAccount, has: `"serviceAccountName":"default"`},
		{name: "client-side Argo CD leaves a removed serviceAccountName", by: argoClientSide, installed: account, next: plain,
			code: 1, output: accountStays, remedied: defaultAccount, has: `"serviceAccountName":"default"`},
		{name: "the default ServiceAccount may leave the manifest", by: helmServerSide, installed: defaultAccount, next: plain, output: "No conflicts"},
		{name: "serviceAccountName may give way to its alias", by: helmServerSide, installed: account, next: pod("serviceAccount: web"),
			output: "No conflicts", has: `"serviceAccountName":"web"`},
		{name: "serviceAccountName is removed together with its alias", by: helmServerSide, installed: pod("serviceAccount: web, serviceAccountName: web"),
			next: plain, output: "No conflicts", lacks: `"serviceAccountName"`},
		{name: "client-side Helm keeps an unchanged TCP port after the UDP port with its number", by: helmClientSide, installed: dns, next: dns,
			output: "No conflicts", has: `"protocol":"UDP"`},
		{name: "client-side Helm keeps the same order of ports in a Service", by: helmClientSide, installed: ports(quic + ", " + https),
			next: ports(quic + ", " + https), output: "No conflicts", has: `"protocol":"UDP"`},
		{name: "client-side Argo CD merges two constraints with one topologyKey", by: argoClientSide, installed: spread(hard), next: spread(hard + soft),
			code: 1, output: `(?s)lose \d list item.*ServerSideApply=true`, has: "ScheduleAnyway"},
		{name: "a selector that a controller has extended goes into the chart", by: helmServerSide, installed: serviceWith("a: b"), editor: "injector",
			edit: serviceWith("c: d"), next: serviceWith("a: b"), fails: true, remedied: serviceWith("a: b, c: d"),
			code: 1, output: `(?s)selector\n +To keep the live value.*a new installation then lacks`, has: `"selector":{"a":"b","c":"d"}`},
		{name: "a controller's finalizer is not listed", by: helmServerSide, installed: oneKey, editor: "applier",
			edit: secretWith("metadata: {finalizers: [example.com/keep]}"), next: oneKey, output: `^No conflicts[^"]*$`, has: "example.com/keep"},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			g, ctx, name := NewWithT(t), t.Context(), fmt.Sprint("case-", n)
			d, err := c.install(ctx, test.by, parseNamed(name, test.installed))
			g.Expect(err).NotTo(HaveOccurred())
			if test.editor != "" {
				g.Expect(d.edit(ctx, test.editor, parseNamed(name, test.edit))).To(Succeed())
			}
			if test.corrects {
				g.Expect(d.correctDrift(ctx)).To(Succeed())
			}
			d.manifest = parseNamed(name, test.next)
			r := c.run(ctx, d.conflictsCommand(), d.text())
			t.Log("\n" + r.stdout + r.stderr)
			g.Expect(r.code).To(Equal(test.code))
			g.Expect(r.stdout + r.stderr).To(And(MatchRegexp(test.output), Not(ContainSubstring("Y2VydA"))))
			if test.fails {
				g.Expect(d.upgrade(ctx)).NotTo(Succeed())
			}
			if strings.Contains(r.stdout, syncFirst) {
				d.manifest = parseNamed(name, test.installed)
				g.Expect(d.upgrade(ctx)).To(Succeed())
				d.manifest = parseNamed(name, test.next)
			}
			if test.editor == "rotator" {
				transfer := c.run(ctx, "kubectl application transfer secret/"+name+" --from=rotator --to=helm --dry-run=client -f -", d.text())
				g.Expect(transfer.stdout).To(And(MatchRegexp(`erases the live values.*\n  .data.tls.crt`), Not(ContainSubstring("Y2VydA"))))
			}
			commands := printedCommand.FindAllStringSubmatch(r.stdout, -1)
			if test.remedied != "" { // the commands belong to another remedy
				d.manifest, commands = parseNamed(name, test.remedied), nil
			}
			for _, command := range commands {
				g.Expect(c.run(ctx, command[1], "y\n").code).To(BeZero(), command[1])
			}
			d.switches = d.switches || regexp.MustCompile("Then upgrade with --server-side=true|Then apply server-side|Apply server-side instead").MatchString(r.stdout)
			g.Expect(d.upgrade(ctx)).To(Succeed())
			upgraded, err := d.read(ctx)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(upgraded.MarshalJSON()).To(ContainSubstring(test.has))
			if test.lacks != "" {
				g.Expect(upgraded.MarshalJSON()).NotTo(ContainSubstring(test.lacks))
			}
		})
	}
}

func testKubectlWithAnotherManager(t *testing.T, c *predictionCluster) {
	g, ctx := NewWithT(t), t.Context()
	const settings = "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: client-side}, data: {%s: x}}"
	g.Expect(c.run(ctx, "kubectl apply -f -", fmt.Sprintf(settings, "a")).code).To(BeZero())
	g.Expect(c.run(ctx, "kubectl label configmap/client-side team=sales", "").code).To(BeZero())

	next := fmt.Sprintf(settings, "b")
	r := c.run(ctx, "kubectl application conflicts -f - --field-manager=ci", next)
	g.Expect(r.code).To(BeZero())
	g.Expect(r.stdout).To(And(MatchRegexp(`\.data\.a\n +Warning: kubectl .* would delete`), MatchRegexp(`\.team\n.*leaves it alone`)))
	g.Expect(c.run(ctx, helmServerSide.conflictsCommand(), next).stdout).NotTo(ContainSubstring("would delete"))

	r = c.run(ctx, "kubectl apply --server-side --field-manager=ci -f - --output=jsonpath='{.data} {.metadata.labels.team}'", next)
	g.Expect(r.stdout).To(Equal(`{"b":"x"} sales`))
}

func testKubectlWithEditedFields(t *testing.T, c *predictionCluster) {
	const deployment = `---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: %s}, spec: {selector: {matchLabels: {app: web}},
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: 'shop:1', %s}]}}}}`
	const (
		limits    = "resources: {limits: {cpu: 300m, memory: 1Gi}}"
		setMemory = "set resources --limits=memory=2Gi"
		setSurge  = `patch --patch='{"spec":{"strategy":{"rollingUpdate":{"maxSurge":"77%"}}}}'`
	)
	for name, test := range map[string]struct {
		create, dropped, edit, manager, value string
		isDeleted                             bool
	}{
		"one-of-two-limits": {"apply", limits, setMemory, "ci", `"300m"`, true},
		"the-only-limit":    {"apply", "resources: {limits: {memory: 1Gi}}", setMemory, "ci", `"2Gi"`, false},
		"a-variable":        {"apply", "env: [{name: MODE, value: a}]", "set env --env=MODE=b", "ci", `"MODE"`, true},
		"a-default":         {"apply", "", setSurge, "ci", `"77%"`, false},
		"save-config":       {"create --save-config", limits, setSurge, "kubectl", `"300m"`, true},
		"plain-create":      {"create", limits, setSurge, "kubectl", `"300m"`, false},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			kubectl := func(arguments, input string) string {
				r := c.run(t.Context(), "kubectl "+arguments, input)
				g.Expect(r.code).To(BeZero(), "%+v", r)
				return r.stdout
			}
			kubectl(test.create+" -f -", fmt.Sprintf(deployment, name, test.dropped))
			kubectl(test.edit+" deployment/"+name, "")

			next := fmt.Sprintf(deployment, name, "")
			forecast := kubectl("application conflicts -f - --field-manager="+test.manager, next)
			spec := kubectl("apply --server-side -f - --output=jsonpath='{.spec}' --field-manager="+test.manager, next)
			g.Expect(strings.Contains(spec, test.value)).To(Equal(!test.isDeleted), "%s", spec)
			g.Expect(strings.Contains(forecast, "would delete")).To(Equal(test.isDeleted), "%s", forecast)
		})
	}
}

func testUncomparedManifests(t *testing.T, c *predictionCluster) {
	g, ctx := NewWithT(t), t.Context()
	// An APIService whose Service does not exist is down.
	const down = `{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.down.example.com}, spec: {group: down.example.com,
  version: v1, groupPriorityMinimum: 1, versionPriority: 1, service: {namespace: default, name: absent}}}`
	g.Expect(c.run(ctx, "kubectl create --validate=false -f - && kubectl wait --for=condition=Available=False apiservice/v1.down.example.com",
		"---\n"+down).code).To(BeZero())
	for kind, want := range map[string]shellResult{
		"apps/v1, kind: Deployment":        {stderr: "nothing was compared.*set --namespace"},
		"apps/v1, kind: DEPLOYMENT":        {stderr: `(?s)kind DEPLOYMENT in apps/v1; did you mean Deployment\?.*nothing was compared`},
		"new.example.com/v1, kind: Thing":  {stderr: "(?s)does not have the kind Thing.*nothing was compared"},
		"down.example.com/v1, kind: Thing": {stderr: "discovery of down.example.com/v1 failed", code: 2},
	} {
		r := c.run(ctx, helmServerSide.conflictsCommand(), "---\n{apiVersion: "+kind+", metadata: {name: absent}}")
		g.Expect(r.stderr).To(And(MatchRegexp(want.stderr), Not(ContainSubstring("No conflicts"))))
		g.Expect(r.code).To(Equal(want.code), kind)
	}
}
