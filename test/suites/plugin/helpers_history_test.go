package plugin

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
)

// podChoices are the parts of a generated spec that reach the pod template. Different choices give different templates.
type podChoices struct {
	image, containerName, portName string
	port                           int
	// The other fields are YAML.
	env, volumes, sidecars, initContainers, labels, additionalPorts string
}

func (c podChoices) works() bool { return !strings.Contains(c.image, unpullableImage) }

// modelRevision is the model's record of one rollout.
type modelRevision struct {
	number  int64
	choices podChoices
	// foreignEdits counts the restarts and variables that other managers had added by then.
	foreignEdits int
	template     corev1.PodTemplateSpec
}

func newReleaseHistory(seed uint64) *releaseHistory {
	h := &releaseHistory{random: rand.New(rand.NewPCG(seed, 0)), ports: rand.New(rand.NewPCG(seed, 1)), file: podChoices{containerName: "app", portName: "app", port: 8080}}
	h.mode, h.strategy = h.pick(clientSide, serverSide), h.pick("type: RollingUpdate", "type: Recreate", "rollingUpdate: {maxSurge: 0, maxUnavailable: 1}")
	h.replicas = 1 + h.random.IntN(2)
	h.isLongForm, h.mayRename = h.random.IntN(2) == 0, h.random.IntN(2) == 0
	return h
}

// releaseHistory performs a random sequence of releases and manual changes, and keeps a model of their revisions.
type releaseHistory struct {
	random *rand.Rand
	// ports chooses the additional ports, independently of the rest of the history.
	ports          *rand.Rand
	mode, strategy string
	replicas       int
	isLongForm     bool
	// mayRename allows changes of containerName instead of manually added variables, which a new name would remove.
	mayRename bool
	// selector is the YAML of the field that an adoption adds to the file.
	selector string

	file                 podChoices
	images, foreignEdits int
	hasForeignVariable   bool
	revisions            []modelRevision
}

func (h *releaseHistory) pick(options ...string) string { return options[h.random.IntN(len(options))] }

// some returns a random subset of list items, in random order.
func (h *releaseHistory) some(items ...string) string {
	h.random.Shuffle(len(items), func(i, j int) { items[i], items[j] = items[j], items[i] })
	return strings.Join(items[:h.random.IntN(len(items)+1)], ", ")
}

// editFile changes a few parts of the file, and gives it a new tag of the repository unless that is empty.
func (h *releaseHistory) editFile(repository string) {
	if repository != "" {
		h.images++
		h.file.image = repository + ":" + strconv.Itoa(h.images)
	}
	h.editPorts()
	for range 1 + h.random.IntN(4) {
		switch f := &h.file; h.random.IntN(8) {
		case 0:
			f.port = 8080 + h.random.IntN(3)
		case 1:
			f.portName = h.pick("app", "http", "")
		case 2:
			f.env = h.some("{name: A, value: "+h.pick("a", "b")+"}", "{name: B, value: $(A)}", "{name: C, valueFrom: {fieldRef: {fieldPath: metadata.name}}}")
		case 3:
			f.volumes = h.some("{name: config, configMap: {name: "+h.pick("c-1", "c-2")+"}}", "{name: data, "+h.pick("emptyDir: {}", "secret: {secretName: s}")+"}")
		case 4:
			f.sidecars = h.some("{name: proxy, image: '"+h.pick("p:1", "p:2")+"', ports: [{containerPort: 15000}]}", "{name: log, image: log}")
		case 5:
			f.initContainers = h.some("{name: migrate, image: 'm:1'}", "{name: fetch, image: 'f:1', args: ["+h.pick("a", "b")+"]}")
		case 6:
			f.labels = h.pick("", "app.kubernetes.io/version: v1", "app.kubernetes.io/version: v2, app.kubernetes.io/name: shop")
		case 7:
			if h.mayRename {
				f.containerName = h.pick("app", "web")
			}
		}
	}
}

// editPorts may add, remove, renumber, rename and reorder the file's additional ports.
func (h *releaseHistory) editPorts() {
	if h.ports.IntN(3) == 0 {
		return
	}
	entries := []string{
		fmt.Sprintf("{name: grpc, port: %d, servicePort: 90, appProtocol: grpc}", 9000+h.ports.IntN(2)),
		fmt.Sprintf("{name: '%s', port: 9100, servicePort: 91, servicePortName: metrics}", []string{"metrics", "prom", ""}[h.ports.IntN(3)]),
		"{port: 9100, protocol: UDP}",
	}
	h.ports.Shuffle(len(entries), func(i, j int) { entries[i], entries[j] = entries[j], entries[i] })
	h.file.additionalPorts = strings.Join(entries[:h.ports.IntN(len(entries)+1)], ", ")
}

// spec returns the spec of the file.
func (h *releaseHistory) spec() string {
	f := h.file
	optional := func(format, content string) string {
		if content == "" {
			return ""
		}
		return fmt.Sprintf(format, content) + ", "
	}
	var mounts string
	if strings.Contains(f.volumes, "name: config") {
		mounts = "{name: config, mountPath: /etc/config}"
	}
	main := optional("env: [%s]", f.env) + optional("volumeMounts: [%s]", mounts)
	pod := optional("volumes: [%s]", f.volumes) + optional("initContainers: [%s]", f.initContainers)
	short, template := main+pod+optional("podLabels: {%s}", f.labels), optional("spec: {containers: [%s]}", f.sidecars)
	if h.isLongForm {
		short = ""
		template = optional("metadata: {labels: {%s}}", f.labels) + fmt.Sprintf("spec: {%scontainers: [{%sname: %s}, %s]}", pod, main, f.containerName, f.sidecars)
	}
	short += optional("servicePortName: web, additionalPorts: [%s]", f.additionalPorts)
	return fmt.Sprintf("{image: '%s', replicas: %d, containerName: %s, port: %d, portName: '%s', servicePort: 80, expose: ClusterIP, %sdeployment: {spec: {%s%s, strategy: {%s}}}}",
		f.image, h.replicas, f.containerName, f.port, f.portName, optional("selector: %s", h.selector)+short, optional("template: {%s}", template), h.deadline(), h.strategy)
}

// record waits for the rollout of the Deployment's pod template, as far as it can get, and adds it to the model.
func (h *releaseHistory) record(ctx context.Context, choices podChoices) {
	GinkgoHelper()
	await := awaitReplicaSet
	if choices.works() {
		await = awaitHistory
	}
	number := await(ctx)
	h.revisions = append(h.revisions, modelRevision{number, choices, h.foreignEdits, templateOfSpec(ctx)})
}

func (h *releaseHistory) release(ctx context.Context) {
	GinkgoHelper()
	By("releasing " + h.spec())
	applyFile(ctx, h.mode, h.spec())
	Eventually(ctx, synced).Should(BeEquivalentTo("True"))
	h.record(ctx, h.file)
}

// step performs a release, or a manual change that causes no conflict.
func (h *releaseHistory) step(ctx context.Context) {
	GinkgoHelper()
	var patch string
	switch n := h.random.IntN(7); {
	case n == 0 && !h.mayRename:
		h.hasForeignVariable = true
		patch = fmt.Sprintf("spec: {containers: [{name: app, env: [{name: HOTFIX, value: '%d'}]}]}", h.foreignEdits)
	case n <= 1:
		patch = fmt.Sprintf("metadata: {annotations: {kubectl.kubernetes.io/restartedAt: '%d'}}", h.foreignEdits)
	default:
		h.editFile(h.pick("", "a", unpullableImage))
		h.release(ctx)
		return
	}
	By("editing the Deployment: " + patch)
	h.foreignEdits++
	edit(ctx, "kubectl-edit", theDeployment(ctx), "{spec: {template: {"+patch+"}}}")
	h.record(ctx, h.file)
}

// blockRelease sets the image of the Deployment, and then applies a file that conflicts with it.
func (h *releaseHistory) blockRelease(ctx context.Context) {
	GinkgoHelper()
	hotfixed := h.file
	hotfixed.image = "a:hotfix"
	edit(ctx, "kubectl-set", theDeployment(ctx), "{spec: {template: {spec: {containers: [{name: "+h.file.containerName+", image: 'a:hotfix'}]}}}}")
	awaitConflicts(ctx)
	h.record(ctx, hotfixed)
	h.editFile("a")
	h.file.containerName = hotfixed.containerName // a new name would remove the hotfix with its container
	By("releasing over a hotfix of the image: " + h.spec())
	applyFile(ctx, h.mode, h.spec())
	awaitConflicts(ctx)
}

// expected returns the revision that a rollback must choose: the newest that worked and that differs from the file.
func (h *releaseHistory) expected() (modelRevision, bool) {
	for _, r := range slices.Backward(h.revisions) {
		if r.choices.works() && r.choices != h.file {
			return r, true
		}
	}
	return modelRevision{}, false
}

// rollBack runs the command, and compares its result with the model.
func (h *releaseHistory) rollBack(ctx context.Context) {
	GinkgoHelper()
	before := replicaSets(ctx)
	r := plugin(ctx, "rollback", "web", "--yes")
	want, exists := h.expected()
	if !exists {
		Expect(r.code).To(Equal(1), "there is nothing to return to")
		Expect(realWrites(auditStart)).To(BeEmpty())
		return
	}
	Expect(r.code).To(BeZero(), r.stderr)
	Expect(r.stdout).To(ContainSubstring("to revision %d ", want.number))
	Eventually(ctx, synced).Should(BeEquivalentTo("True"))
	awaitHistory(ctx)
	Expect(templateOfSpec(ctx)).To(BeComparableTo(want.template))
	Expect(h.specOnServer(ctx)).NotTo(Or(ContainSubstring("HOTFIX"), ContainSubstring("restartedAt"), ContainSubstring("terminationMessagePath")))
	// A foreign variable keeps its place in the list, which the preview reports.
	if want.foreignEdits == h.foreignEdits && (!h.hasForeignVariable || !strings.Contains(r.stdout, "keep their places")) {
		Expect(r.stdout).NotTo(ContainSubstring("not restored"))
		Expect(replicaSets(ctx)).To(ConsistOf(before), "the old ReplicaSet must be reused")
	}
	for _, command := range commandsIn(r.stdout) {
		if strings.Contains(command, " take ") {
			Expect(paste(ctx, command).code).To(BeZero(), command)
		}
	}
}

func (h *releaseHistory) specOnServer(ctx context.Context) string {
	GinkgoHelper()
	encoded, err := json.Marshal(theApplication(ctx).Spec)
	Expect(err).NotTo(HaveOccurred())
	return string(encoded)
}

// templateOfSpec returns the Deployment's pod template without the fields that a releaseHistory adds as another manager.
func templateOfSpec(ctx context.Context) corev1.PodTemplateSpec {
	template := theDeployment(ctx).Spec.Template
	template.Annotations = nil
	main := &template.Spec.Containers[0]
	main.Env = append([]corev1.EnvVar{}, slices.DeleteFunc(main.Env, func(v corev1.EnvVar) bool { return v.Name == "HOTFIX" })...)
	return template
}
