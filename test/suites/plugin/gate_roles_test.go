package plugin

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"
)

const (
	plainRole = "application-release"
	gatedRole = "application-gated-release"
	// invalidToleration is a field that only the API server's validation of the Deployment rejects.
	invalidToleration = "tolerations: [{key: a, operator: Exists, value: b}]"
	// uncheckedWarning is a part of the warning that the gate has sent no dry run for a child.
	uncheckedWarning = "the API server has not checked"
)

// gateFile changes the running file.
type gateFile struct {
	name, fields string
	// needsServer is set if only the API server's validation rejects the file.
	needsServer bool
}

const runningAtGate = "image: 'a:2', replicas: 1, port: 8080, expose: NodePort, disruptionBudget: {}, progressDeadlineSeconds: 600, " +
	"strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 25%}}, livenessProbe: {httpGet: {port: app}}"

var gateFiles = []gateFile{
	{name: "no change"},
	{name: "an image", fields: "image: 'a:3'"},
	{name: "a count", fields: "replicas: 3"},
	{name: "a port", fields: "port: 9090"},
	{name: "a port's name", fields: "portName: http, livenessProbe: {httpGet: {port: http}}"},
	{name: "a container's name", fields: "containerName: main"},
	{name: "another strategy", fields: "strategy: {type: Recreate}"},
	{name: "values that equal their defaults leave", fields: "strategy: null, progressDeadlineSeconds: null"},
	{name: "an autoscaler", fields: "replicas: null, autoscaling: {maxReplicas: 3}"},
	{name: "no optional child", fields: "disruptionBudget: null"},
	{name: "a private Service", fields: "expose: ClusterIP"},
	{name: "a mount without its volume", fields: "volumeMounts: [{name: a, mountPath: /a}]"},
	{name: "a field that the CRD rejects", fields: "expose: Public"},
	{name: "an invalid toleration", fields: invalidToleration, needsServer: true},
}

var gateStates = map[string]string{
	"at rest":                          "true",
	"beside a stop":                    "kubectl scale deployment/web --replicas=0",
	"beside a hotfix":                  "kubectl set image deployment/web app=a:fix",
	"after an undo":                    "kubectl rollout undo deployment/web",
	"beside a conflict on the Service": `kubectl patch service/web --patch='{"spec": {"type": "LoadBalancer"}}'`,
}

// fileWith returns the path of the running file, with some fields of its spec replaced. A null removes a field.
func fileWith(running, fields string) string {
	GinkgoHelper()
	spec := map[string]json.RawMessage{}
	for _, text := range []string{running, fields} {
		Expect(yaml.Unmarshal([]byte("{"+text+"}"), &spec)).To(Succeed())
	}
	maps.DeleteFunc(spec, func(_ string, value json.RawMessage) bool { return string(value) == "null" })
	encoded, err := json.Marshal(spec)
	Expect(err).NotTo(HaveOccurred())
	return writeFile(manifest(string(encoded)))
}

// falseRemovals returns the lines that an unchecked diff removes, and the API server's diff does not. A line that the server
// removes and adds again has only moved.
func falseRemovals(unchecked, checked string) []string {
	removed := func(diff string) (lines []string) {
		count := map[string]int{}
		for _, match := range regexp.MustCompile(`(?m)^([-+]) [ -]*(.*)$`).FindAllStringSubmatch(diff, -1) {
			count[match[2]] += map[string]int{"-": 1, "+": -1}[match[1]]
		}
		for line, times := range count {
			if times > 0 {
				lines = append(lines, line)
			}
		}
		return lines
	}
	return slices.DeleteFunc(removed(unchecked), func(line string) bool { return slices.Contains(removed(checked), line) })
}

var _ = Describe("The gate under the Role that writes only Applications", withControllers, func() {
	gate := func(ctx context.Context, role, file string) result {
		return plugin(ctx, "diff", "--filename="+file, "--server-side", "--field-manager=author", "--as="+role)
	}
	BeforeEach(func(ctx SpecContext) {
		bindSampleRole(ctx, plainRole)
		bindSampleRole(ctx, gatedRole)
	})

	for _, state := range slices.Sorted(maps.Keys(gateStates)) {
		It("gives the same result as with dry runs, "+state, func(ctx SpecContext) {
			releaseWorkingRevision(ctx, "{"+strings.Replace(runningAtGate, "a:2", "a:1", 1)+"}")
			releaseWorkingRevision(ctx, "{"+runningAtGate+"}")
			runHere(ctx, gateStates[state]+" && kubectl rollout status deployment/web")
			newBarrier(ctx)(ctx)

			var wrong []string
			for _, f := range gateFiles {
				file := fileWith(runningAtGate, f.fields)
				unchecked, checked := gate(ctx, plainRole, file), gate(ctx, gatedRole, file)
				isWarned := strings.Contains(unchecked.stderr, uncheckedWarning)
				if unchecked.code != checked.code && (!f.needsServer || !isWarned) {
					wrong = append(wrong, fmt.Sprintf("%s: exit code %d, and %d with dry runs", f.name, unchecked.code, checked.code))
				}
				if strings.Contains(unchecked.stderr, "you may not") || strings.Contains(checked.stderr, uncheckedWarning) {
					wrong = append(wrong, f.name+": a permission is missing: "+unchecked.stderr+checked.stderr)
				}
				if lines := falseRemovals(unchecked.stdout, checked.stdout); len(lines) > 0 && checked.code == 1 {
					wrong = append(wrong, fmt.Sprintf("%s: the diff removes %q", f.name, lines))
				}
			}
			expectNoWrongCase(wrong, len(gateFiles))
		})
	}

	It("shows a new Application and a changed autoscaler, each with one warning", func(ctx SpecContext) {
		const scaled = "image: 'a:1', port: 80, expose: ClusterIP, autoscaling: {maxReplicas: 3, minReplicas: 1, behavior: {scaleDown: {selectPolicy: Max}}}"
		created := gate(ctx, plainRole, fileWith(scaled, ""))
		Expect(created.code).To(Equal(1), created.stderr)
		Expect(created.stdout).To(ContainSubstring("image: a:1"))
		Expect(created.stderr).To(And(HavePrefix("Warning: "+uncheckedWarning), WithTransform(lastLine, HavePrefix("Warning"))))

		givenSynced(ctx, "{"+scaled+"}")
		file := fileWith(scaled, "autoscaling: {maxReplicas: 4, behavior: {scaleDown: {stabilizationWindowSeconds: 9}}}")
		changed := gate(ctx, plainRole, file)
		Expect(changed.code).To(Equal(1), changed.stderr)
		Expect(falseRemovals(changed.stdout, gate(ctx, gatedRole, file).stdout)).To(BeEmpty())
	})

	It("is no way round a quota, where the dry run is permitted", func(ctx SpecContext) {
		runHere(ctx, "kubectl create quota none --hard=services=0 && kubectl wait quota/none --for=jsonpath={.status.used.services}=0")
		r := gate(ctx, gatedRole, fileWith("image: 'a:1', port: 80, expose: ClusterIP", ""))
		Expect(r.code).To(Equal(2))
		Expect(r.stderr).To(And(ContainSubstring("exceeded quota"), Not(ContainSubstring(uncheckedWarning))))
	})

	DescribeTable("runs the manual's whole job", func(ctx SpecContext, role string) {
		const running = "replicas: 1, progressDeadlineSeconds: 3, "
		job := func(fields string) result {
			asRole := `kubectl() { command kubectl "$@" --as=` + role + " --namespace=" + namespace + "; }\n"
			return runWithFile(ctx, asRole+manualJob(), "{"+running+fields+"}")
		}

		By("releasing a good image, and one that cannot start")
		Expect(job("image: 'a:1'").code).To(BeZero())
		awaitHistory(ctx)
		crashed := job("image: " + unpullableImage)
		Expect(crashed.code).To(Equal(1))
		Expect(crashed.stdout + crashed.stderr).To(ContainSubstring("was rolled back"))
		expectPods(ctx, isSynced, "a:1")

		By("releasing a file that only the API server rejects")
		invalid := job("image: 'a:2', " + invalidToleration)
		Expect(invalid.code).NotTo(BeZero())
		Expect(oneLine(invalid.stderr)).To(ContainSubstring("value must be empty"))
		Expect(podImages(ctx)).To(ConsistOf("a:1"))
		Expect(job("image: 'a:2'").code).To(BeZero())

		By("releasing beside a hotfix, and following the advice")
		mustKubectl(ctx, "set", "image", "deployment/web", "app=a:fix")
		awaitConflicts(ctx)
		blocked := job("image: 'a:3'")
		Expect(blocked.code).To(Equal(1))
		Expect(blocked.stderr).To(ContainSubstring(`spec.image: "a:fix"`))
		Expect(theApplication(ctx).Spec.Image).To(Equal("a:2"))
		Expect(job("image: 'a:fix'").code).To(BeZero())
		Expect(job("image: 'a:3'").code).To(BeZero())
		expectPods(ctx, isSynced, "a:3")
	},
		Entry("under that Role", plainRole),
		Entry("and under the one for dry runs", gatedRole),
	)
})
