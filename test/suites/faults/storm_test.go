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

// gust is how long a fault of a storm lasts.
const gust = 300 * time.Millisecond

var _ = Describe("A storm of faults over a population that is being edited", func() {
	It("leaves everything as its managers want it, and then peace", func(ctx SpecContext) {
		seed, lasting := uint64(GinkgoRandomSeed()), 15*time.Second
		if long() {
			lasting = 10 * time.Minute
		}
		By(fmt.Sprint("seed ", seed))
		names := numbered(crowd)
		given(ctx, names, stormy(0, ports[0]))
		given(ctx, leavers, strings.Replace(stormy(0, ports[0]), "}", ", deletionPolicy: Orphan}", 1))
		given(ctx, goners, stormy(0, ports[0]))
		goroutines := must(env.Metric(ctx, "go_goroutines"))

		people := newPeople(seed, names)
		blow(ctx, lasting, rand.New(rand.NewPCG(seed, 2)), people)
		AddReportEntry("acts of people and programs", people.acts)

		By("letting all requests pass")
		for _, name := range leavers {
			Eventually(ctx, of(name, notOrphaned)).Should(BeEmpty())
			Expect(must(look(ctx)).deployments).To(HaveKey(name))
		}
		Eventually(ctx, people.untold).Should(BeEmpty())
		Eventually(ctx, people.missing).Should(BeEmpty())

		By("ending the conflicts, and comparing what the operator owns with what it owns of newcomers")
		for name := range people.contested {
			people.release(ctx, name)
		}
		for _, port := range ports {
			apply(ctx, newcomer(port), stormy(0, port))
		}
		Eventually(ctx, unsettled).Should(BeEmpty())
		Expect(people.missing(ctx)).To(BeEmpty())
		w := must(look(ctx))
		for i := range w.applications {
			app := &w.applications[i]
			Expect(owned(w.deployments[app.Name])).To(MatchJSON(owned(w.deployments[newcomer(*app.Spec.Port)])), app.Name)
			if service := w.services[app.Name]; service != nil {
				Expect(owned(service)).To(MatchJSON(owned(w.services[newcomer(*app.Spec.Port)])), app.Name)
			}
		}

		By("waiting, then restarting the operator")
		catchUp(ctx)
		w = must(look(ctx))
		for _, name := range goners {
			Expect(w.deployments).NotTo(HaveKey(name))
			Expect(w.services).NotTo(HaveKey(name))
		}
		mark := now()
		// An Event that got lost is sent again ten seconds later.
		sent := func() cluster.Events { return requests(mark, cluster.Except(cluster.OnResource("events"))) }
		Consistently(sent).WithTimeout(2*maxBackoff).Should(BeEmpty(), "nothing is sent at rest, not even to read")
		if long() {
			Eventually(ctx, env.Metric).WithArguments("go_goroutines").Should(BeNumerically("<=", 1.1*goroutines), "a storm leaks nothing")
		}
		Expect(env.StopOperator()).To(Succeed())
		start(ctx, operatorFlags...)
		Expect(env.AwaitEverythingSeen(ctx)).To(Succeed())
		Expect(sent()).To(BeEmpty(), "a restart changes nothing")
	})
})

// leavers and goners are Applications that are deleted in a storm. Leavers leave their children behind.
var (
	leavers = []string{"leaver-0", "leaver-1", "leaver-2", "leaver-3", "leaver-4"}
	goners  = []string{"goner-0", "goner-1", "goner-2", "goner-3", "goner-4"}
)

// leave deletes an Application and, as a garbage collector does, its children.
func leave(ctx context.Context, name string) {
	GinkgoHelper()
	deleting(ctx, name)
	if !slices.Contains(goners, name) {
		return
	}
	meta := metav1.ObjectMeta{Namespace: namespace, Name: name}
	Expect(env.Client.Delete(ctx, &appsv1.Deployment{ObjectMeta: meta})).To(Succeed())
	Expect(env.Client.Delete(ctx, &corev1.Service{ObjectMeta: meta})).To(Succeed())
}

// blow lets requests fail in ever other ways while people act.
func blow(ctx context.Context, lasting time.Duration, weather *rand.Rand, people *people) {
	GinkgoHelper()
	staying := slices.Concat(goners, leavers)
	weather.Shuffle(len(staying), func(i, j int) { staying[i], staying[j] = staying[j], staying[i] })
	everybody := slices.Concat(people.names, staying)
	for begun := time.Now(); time.Since(begun) < lasting; {
		var rules []*faultproxy.Rule
		for range 1 + weather.IntN(3) {
			rules = append(rules, proxy.Add(somewhere(weather, everybody), everyFault[weather.IntN(len(everyFault))]))
		}
		if weather.IntN(10) == 0 {
			proxy.CutOff(faultproxy.Match{Verbs: []string{"watch"}, Resource: watched[weather.IntN(len(watched))]})
		}
		if len(staying) > 0 && weather.IntN(4) == 0 {
			leave(ctx, staying[0])
			staying = staying[1:]
		}
		for end := time.Now().Add(gust); time.Now().Before(end); {
			people.act(ctx)
		}
		proxy.Remove(rules...)
	}
	for _, name := range staying {
		leave(ctx, name)
	}
}

// somewhere selects the requests about an Application, a resource, or all of a verb.
func somewhere(random *rand.Rand, names []string) faultproxy.Match {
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

// ports are those of the Applications in a storm.
var ports = []int32{8080, 8081, 8082}

// stormy is the spec of an Application in a storm. It wants a pull policy that is not the default.
func stormy(version int, port int32) string {
	return fmt.Sprintf("{image: 'registry.example/web:%d', port: %d, expose: ClusterIP, imagePullPolicy: Always}", version, port)
}

func newcomer(port int32) string { return fmt.Sprint("newcomer-", port) }

// owned returns the fields of a child that the operator owns. They are the same for all Applications of the same fields and ports.
func owned(child client.Object) string {
	for _, entry := range child.GetManagedFields() {
		if entry.Manager == v1alpha1.FieldManager {
			return strings.ReplaceAll(string(entry.FieldsV1.GetRawBytes()), string(metav1.GetControllerOf(child).UID), "UID")
		}
	}
	return "null"
}

// people are an author who edits specs, an autoscaler, a program that annotates children, and a rival who insists on another pull
// policy for a while. They remember what they wrote last.
type people struct {
	random    *rand.Rand
	names     []string
	replicas  map[string]int32
	notes     map[string]string
	contested map[string]bool
	acts      int
}

func newPeople(seed uint64, names []string) *people {
	return &people{
		random: rand.New(rand.NewPCG(seed, 1)), names: names,
		replicas: map[string]int32{}, notes: map[string]string{}, contested: map[string]bool{},
	}
}

func (p *people) act(ctx context.Context) {
	GinkgoHelper()
	p.acts++
	name := p.names[p.random.IntN(len(p.names))]
	deployment := must(look(ctx)).deployments[name]
	switch p.random.IntN(4) {
	case 0:
		spec := stormy(p.random.IntN(100), ports[p.random.IntN(len(ports))])
		if p.random.IntN(3) == 0 {
			spec = strings.Replace(spec, "expose: ClusterIP, ", "", 1)
		}
		apply(ctx, name, spec)
	case 1:
		p.replicas[name] = 1 + p.random.Int32N(9)
		scale := &autoscalingv1.Scale{Spec: autoscalingv1.ScaleSpec{Replicas: p.replicas[name]}}
		Expect(env.Client.SubResource("scale").Update(ctx, deployment, client.WithSubResourceBody(scale), client.FieldOwner("autoscaler"))).To(Succeed())
	case 2:
		p.notes[name] = fmt.Sprint(p.random.Uint64())
		Expect(env.MergeYAML(ctx, "annotator", deployment, fmt.Sprintf("{metadata: {annotations: {example.com/note: '%s'}}}", p.notes[name]))).To(Succeed())
	case 3:
		if p.contested[name] {
			p.release(ctx, name)
			return
		}
		p.contested[name] = true
		rival(ctx, name, "{template: {spec: {containers: [{name: app, imagePullPolicy: Never}]}}}")
	}
}

// release has the rival give up what it insists on.
func (p *people) release(ctx context.Context, name string) {
	GinkgoHelper()
	delete(p.contested, name)
	rival(ctx, name, "{}")
}

// missing tells of what people and programs wrote on children and is not there any more, or is there although it was given up.
func (p *people) missing(ctx context.Context) ([]string, error) {
	w, err := look(ctx)
	if err != nil {
		return nil, err
	}
	var all []string
	for name, replicas := range p.replicas {
		if got := w.deployments[name].Spec.Replicas; got == nil || *got != replicas {
			all = append(all, fmt.Sprintf("%s: has not the %d replicas of the autoscaler", name, replicas))
		}
	}
	for name, note := range p.notes {
		if w.deployments[name].Annotations["example.com/note"] != note {
			all = append(all, name+": has lost its annotation")
		}
	}
	for _, name := range p.names {
		want := corev1.PullAlways
		if p.contested[name] {
			want = corev1.PullNever
		}
		if got := w.deployments[name].Spec.Template.Spec.Containers[0].ImagePullPolicy; got != want {
			all = append(all, fmt.Sprintf("%s: has the pull policy %s, and not %s", name, got, want))
		}
	}
	return all, nil
}

// untold tells of Applications whose status does not name what is contested, and that alone, and of others that are not done.
func (p *people) untold(ctx context.Context) ([]string, error) {
	w, err := look(ctx)
	if err != nil {
		return nil, err
	}
	all := slices.DeleteFunc(w.complaints("True/"+v1alpha1.ReasonSynced), func(complaint string) bool {
		name, _, _ := strings.Cut(complaint, ":")
		return p.contested[name]
	})
	for i := range w.applications {
		app := &w.applications[i]
		if !p.contested[app.Name] {
			continue
		}
		if synced := syncedOf(app); synced != "False/"+v1alpha1.ReasonFieldConflict {
			all = append(all, fmt.Sprintf("%s: Synced is %q", app.Name, synced))
		}
		if told := app.Status.Conflicts; len(told) != 1 || told[0].Manager != "rival" || !strings.HasSuffix(told[0].Field, ".imagePullPolicy") {
			all = append(all, fmt.Sprintf("%s: tells of the conflicts %v", app.Name, told))
		}
	}
	return all, nil
}
