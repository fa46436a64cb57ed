package faults

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/faultproxy"
)

// faultPeriod is how long each set of faults lasts during a storm.
const faultPeriod = 300 * time.Millisecond

var _ = Describe("After many random faults during concurrent edits by several managers, the operator", func() {
	It("has lost no manager's write, and becomes idle", func(ctx SpecContext) {
		restartAfterSpec()
		seed, duration := uint64(GinkgoRandomSeed()), 15*time.Second
		if long() {
			duration = 10 * time.Minute
		}
		By(fmt.Sprint("seed ", seed))
		names := numbered(applicationCount)
		givenSynced(ctx, names, stormSpec(0, ports[0]))
		givenSynced(ctx, orphaningApps, strings.Replace(stormSpec(0, ports[0]), "}", ", deletionPolicy: Orphan}", 1))
		givenSynced(ctx, cascadingApps, stormSpec(0, ports[0]))
		goroutines := must(env.Metric(ctx, "go_goroutines"))

		others := newWriters(seed, names)
		runStorm(ctx, duration, rand.New(rand.NewPCG(seed, 2)), others)
		AddReportEntry("writes of other managers", others.acts)

		By("letting all requests pass")
		for _, name := range orphaningApps {
			Eventually(ctx, problemsOf(name, orphanProblems)).Should(BeEmpty())
			Expect(must(takeSnapshot(ctx)).deployments).To(HaveKey(name))
		}
		Eventually(ctx, others.reportProblems).Should(BeEmpty())
		Eventually(ctx, others.lostWrites).Should(BeEmpty())

		By("ending the conflicts, and comparing the operator's fields with those of new Applications")
		for name := range others.conflicting {
			others.release(ctx, name)
		}
		for _, port := range ports {
			apply(ctx, referenceName(port), stormSpec(0, port))
		}
		Eventually(ctx, unsettledProblems).Should(BeEmpty())
		Expect(others.lostWrites(ctx)).To(BeEmpty())
		w := must(takeSnapshot(ctx))
		for i := range w.applications {
			app := &w.applications[i]
			Expect(owned(w.deployments[app.Name])).To(MatchJSON(owned(w.deployments[referenceName(*app.Spec.Port)])), app.Name)
			if service := w.services[app.Name]; service != nil {
				Expect(owned(service)).To(MatchJSON(owned(w.services[referenceName(*app.Spec.Port)])), app.Name)
			}
		}

		By("waiting, then restarting the operator")
		catchUp(ctx)
		w = must(takeSnapshot(ctx))
		for _, name := range cascadingApps {
			Expect(w.deployments).NotTo(HaveKey(name))
			Expect(w.services).NotTo(HaveKey(name))
		}
		mark := now()
		// Ignore Events, because client-go resends a lost Event ten seconds later.
		sent := func() cluster.Events { return requests(mark, cluster.Except(cluster.OnResource("events"))) }
		Consistently(sent).WithTimeout(2*maxBackoff).Should(BeEmpty(), "the operator must send no request at rest, not even a read")
		if long() {
			Eventually(ctx, env.Metric).WithArguments("go_goroutines").Should(
				BeNumerically("<=", 1.1*goroutines), "the storm must not leak goroutines")
		}
		Expect(env.StopOperator()).To(Succeed())
		start(ctx, operatorFlags...)
		Expect(env.AwaitAllReconciled(ctx)).To(Succeed())
		Expect(sent()).To(BeEmpty(), "a restart must cause no request for an Application")
	})
})

// These Applications are deleted during a storm. orphaningApps have the deletion policy Orphan, and cascadingApps have
// Delete.
var (
	orphaningApps = []string{"leaver-0", "leaver-1", "leaver-2", "leaver-3", "leaver-4"}
	cascadingApps = []string{"goner-0", "goner-1", "goner-2", "goner-3", "goner-4"}
)

// deleteWithGC deletes an Application. If it is one of cascadingApps, it also deletes the children, as the garbage
// collector would.
func deleteWithGC(ctx context.Context, name string) {
	GinkgoHelper()
	deleting(ctx, name)
	if !slices.Contains(cascadingApps, name) {
		return
	}
	meta := metav1.ObjectMeta{Namespace: namespace, Name: name}
	Expect(env.Client.Delete(ctx, &appsv1.Deployment{ObjectMeta: meta})).To(Succeed())
	Expect(env.Client.Delete(ctx, &corev1.Service{ObjectMeta: meta})).To(Succeed())
}

// runStorm injects changing random faults for the given duration. Meanwhile the other managers write, and orphaningApps
// and cascadingApps are deleted.
func runStorm(ctx context.Context, duration time.Duration, random *rand.Rand, others *writers) {
	GinkgoHelper()
	toDelete := slices.Concat(cascadingApps, orphaningApps)
	random.Shuffle(len(toDelete), func(i, j int) { toDelete[i], toDelete[j] = toDelete[j], toDelete[i] })
	allNames := slices.Concat(others.names, toDelete)
	for begun := time.Now(); time.Since(begun) < duration; {
		var rules []*faultproxy.Rule
		for range 1 + random.IntN(3) {
			rules = append(rules, proxy.Add(randomMatch(random, allNames), everyFault[random.IntN(len(everyFault))]))
		}
		if random.IntN(10) == 0 {
			proxy.CutOff(faultproxy.Match{Verbs: []string{"watch"}, Resource: watched[random.IntN(len(watched))]})
		}
		if len(toDelete) > 0 && random.IntN(4) == 0 {
			deleteWithGC(ctx, toDelete[0])
			toDelete = toDelete[1:]
		}
		for end := time.Now().Add(faultPeriod); time.Now().Before(end); {
			others.act(ctx)
		}
		proxy.Remove(rules...)
	}
	for _, name := range toDelete {
		deleteWithGC(ctx, name)
	}
}

// randomMatch selects, at random, the requests for one Application, one resource or one verb, or all requests.
func randomMatch(random *rand.Rand, names []string) faultproxy.Match {
	switch random.IntN(4) {
	case 0:
		return faultproxy.Match{Name: named(names[random.IntN(len(names))])}
	case 1:
		return faultproxy.Match{Resource: []string{"deployments", "services", "applications", "applications/status", "events"}[random.IntN(5)]}
	case 2:
		return faultproxy.Match{Verbs: []string{[]string{"list", "watch", "get", "apply", "patch", "delete"}[random.IntN(6)]}}
	default:
		return faultproxy.Match{}
	}
}

// ports lists the values of spec.port during a storm.
var ports = []int32{8080, 8081, 8082}

// stormSpec returns the spec of an Application in a storm. It sets a pull policy, so that another manager can conflict
// with it.
func stormSpec(version int, port int32) string {
	return fmt.Sprintf("{image: 'registry.example/web:%d', port: %d, expose: ClusterIP, imagePullPolicy: Always}", version, port)
}

func referenceName(port int32) string { return fmt.Sprint("newcomer-", port) }

// owned returns the operator's field set of a child as JSON, with the owner's UID masked. It is equal for all
// Applications that set the same fields and port.
func owned(child client.Object) string {
	for _, entry := range child.GetManagedFields() {
		if entry.Manager == v1alpha1.FieldManager {
			return strings.ReplaceAll(string(entry.FieldsV1.GetRawBytes()), string(metav1.GetControllerOf(child).UID), "UID")
		}
	}
	return "null"
}

// writers simulates the other managers in a storm: an author who edits specs, an autoscaler, a program that annotates
// children, and a rival that temporarily forces another pull policy. It remembers the last write of each.
type writers struct {
	random      *rand.Rand
	names       []string
	replicas    map[string]int32
	notes       map[string]string
	conflicting map[string]bool
	acts        int
}

func newWriters(seed uint64, names []string) *writers {
	return &writers{
		random: rand.New(rand.NewPCG(seed, 1)), names: names,
		replicas: map[string]int32{}, notes: map[string]string{}, conflicting: map[string]bool{},
	}
}

func (p *writers) act(ctx context.Context) {
	GinkgoHelper()
	p.acts++
	name := p.names[p.random.IntN(len(p.names))]
	deployment := must(takeSnapshot(ctx)).deployments[name]
	switch p.random.IntN(4) {
	case 0:
		spec := stormSpec(p.random.IntN(100), ports[p.random.IntN(len(ports))])
		if p.random.IntN(3) == 0 {
			spec = strings.Replace(spec, "expose: ClusterIP, ", "", 1)
		}
		apply(ctx, name, spec)
	case 1:
		p.replicas[name] = 1 + p.random.Int32N(9)
		scale := &autoscalingv1.Scale{Spec: autoscalingv1.ScaleSpec{Replicas: p.replicas[name]}}
		Expect(env.Client.SubResource("scale").Update(ctx, deployment, client.WithSubResourceBody(scale),
			client.FieldOwner("autoscaler"))).To(Succeed())
	case 2:
		p.notes[name] = fmt.Sprint(p.random.Uint64())
		Expect(env.MergeYAML(ctx, "annotator", deployment,
			fmt.Sprintf("{metadata: {annotations: {example.com/note: '%s'}}}", p.notes[name]))).To(Succeed())
	case 3:
		if p.conflicting[name] {
			p.release(ctx, name)
			return
		}
		p.conflicting[name] = true
		applyAsRival(ctx, name, "{template: {spec: {containers: [{name: app, imagePullPolicy: Never}]}}}")
	}
}

// release makes the rival release the pull policy, which ends the conflict.
func (p *writers) release(ctx context.Context, name string) {
	GinkgoHelper()
	delete(p.conflicting, name)
	applyAsRival(ctx, name, "{}")
}

// lostWrites returns a line for each Deployment that lacks a value that the other managers last wrote, or still has a
// value that the rival released.
func (p *writers) lostWrites(ctx context.Context) ([]string, error) {
	w, err := takeSnapshot(ctx)
	if err != nil {
		return nil, err
	}
	var all []string
	for name, replicas := range p.replicas {
		if got := w.deployments[name].Spec.Replicas; got == nil || *got != replicas {
			all = append(all, fmt.Sprintf("%s: does not have the autoscaler's %d replicas", name, replicas))
		}
	}
	for name, note := range p.notes {
		if w.deployments[name].Annotations["example.com/note"] != note {
			all = append(all, name+": has lost its annotation")
		}
	}
	for _, name := range p.names {
		want := corev1.PullAlways
		if p.conflicting[name] {
			want = corev1.PullNever
		}
		if got := w.deployments[name].Spec.Template.Spec.Containers[0].ImagePullPolicy; got != want {
			all = append(all, fmt.Sprintf("%s: has the pull policy %s, want %s", name, got, want))
		}
	}
	return all, nil
}

// reportProblems is like unsettledProblems, except that an Application whose pull policy the rival owns must report
// exactly that conflict.
func (p *writers) reportProblems(ctx context.Context) ([]string, error) {
	w, err := takeSnapshot(ctx)
	if err != nil {
		return nil, err
	}
	all := slices.DeleteFunc(w.problems("True/"+v1alpha1.ReasonSynced), func(problem string) bool {
		name, _, _ := strings.Cut(problem, ":")
		return p.conflicting[name]
	})
	for i := range w.applications {
		app := &w.applications[i]
		if !p.conflicting[app.Name] {
			continue
		}
		if synced := syncedOf(app); synced != "False/"+v1alpha1.ReasonFieldConflict {
			all = append(all, fmt.Sprintf("%s: Synced is %q", app.Name, synced))
		}
		if reported := app.Status.Conflicts; len(reported) != 1 || reported[0].Manager != "rival" || !strings.HasSuffix(reported[0].Field, ".imagePullPolicy") {
			all = append(all, fmt.Sprintf("%s: reports the conflicts %v", app.Name, reported))
		}
	}
	return all, nil
}
