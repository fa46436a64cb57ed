package endpoints_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/desired/schemas"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
	"mycompany.io/application-operator/controllers/childplan/endpoints"
	"mycompany.io/application-operator/test/support/fieldserver"
	"mycompany.io/application-operator/test/support/fixture"
	"mycompany.io/application-operator/test/support/portedits"
)

// No write of the operator may leave a working Service port without endpoints. In this test, the operator reconciles after
// each step of a simulated rollout, and restarts at random. Some histories run again without spec.servicePort,
// or with a second port.
func TestEveryPortKeepsEndpoints(t *testing.T) {
	types, bridged, postponed := schemas.NewTypeConverter(clientgoscheme.Scheme), 0, 0
	for run := range uint64(120) {
		if testing.Short() && run%5 != 0 {
			continue
		}
		seed := run % 60
		m := &model{t: t, types: types, servers: map[desired.ID]*fieldserver.Server{}, random: rand.New(rand.NewPCG(seed, 1))}
		history := portedits.History(seed, 5, 1)
		for n := range history {
			history[n].NoServicePort = run >= 60
		}
		if run >= 90 {
			history = portedits.TwoPorts(seed, 5, 1)
		}
		for n, state := range history {
			m.context = fmt.Sprintf("seed %d, edit %d of %+v", seed, n, history)
			m.edit(state, n == 0)
			for steps := m.random.IntN(6); (steps > 0 || n == 0 || n == len(history)-1) && m.roll(); steps-- {
				m.reconcile()
			}
		}
		if writes := m.reconcile(); writes > 0 {
			t.Fatalf("%s: got %d writes after the last release, want none", m.context, writes)
		}
		if m.isBridged {
			t.Fatalf("%s: the bridge remains after the last release", m.context)
		}
		if len(m.pods) != m.state.Replicas {
			t.Fatalf("%s: got %d pods after the last release, want %d", m.context, len(m.pods), m.state.Replicas)
		}
		bridged, postponed = bridged+m.bridged, postponed+m.postponed
	}
	if bridged == 0 || postponed == 0 {
		t.Errorf("the random histories cover too little: %d bridged applies, %d postponed applies", bridged, postponed)
	}
}

// model simulates a cluster: the children with their managedFields, and the pods.
type model struct {
	t       *testing.T
	context string
	types   apimanagedfields.TypeConverter
	random  *rand.Rand
	servers map[desired.ID]*fieldserver.Server
	state   portedits.State
	app     *v1alpha1.Application
	// pods are sorted by age. observed is the template that the Deployment's status refers to.
	pods     []pod
	observed corev1.PodTemplateSpec

	serving            *endpoints.Pods
	isBridged          bool
	bridged, postponed int
}

type pod struct {
	template  corev1.PodTemplateSpec
	available bool
}

func (m *model) must(err error) {
	m.t.Helper()
	if err != nil {
		m.t.Fatalf("%s: %v", m.context, err)
	}
}

func (m *model) edit(state portedits.State, isFirst bool) {
	m.state, m.app = state, fixture.App()
	m.must(yaml.Unmarshal([]byte("{"+state.Spec()+"}"), &m.app.Spec))
	if isFirst {
		for m.reconcile(); m.roll(); {
			m.reconcile()
		}
	}
	foreign := "{metadata: {name: web}}"
	if state.ForeignTarget != "" {
		foreign = fmt.Sprintf("{metadata: {name: web}, spec: {ports: [{name: %s, port: 81, targetPort: %s}]}}", portedits.Foreign, state.ForeignTarget)
	}
	service := m.servers[desired.ServiceID]
	m.must(service.Apply("other", foreign))
	m.must(service.ForceApply("patcher", "{metadata: {name: web}, spec: {type: "+map[bool]string{true: "NodePort", false: "ClusterIP"}[state.Conflicting]+"}}"))
	m.reconcile()
}

func (m *model) live(id desired.ID) *unstructured.Unstructured {
	live, err := m.servers[id].Live()
	m.must(err)
	return live
}

func (m *model) deployment() *appsv1.Deployment {
	d := &appsv1.Deployment{}
	m.must(runtime.DefaultUnstructuredConverter.FromUnstructured(m.live(desired.DeploymentID).Object, d))
	if d.Generation = 0; !reflect.DeepEqual(d.Spec.Template, m.observed) {
		d.Generation = 1
	}
	for _, p := range m.pods {
		d.Status.Replicas++
		if reflect.DeepEqual(p.template, m.observed) {
			d.Status.UpdatedReplicas++
		}
		if p.available {
			d.Status.AvailableReplicas++
			d.Status.ReadyReplicas++
		}
	}
	return d
}

// roll takes one step of a rolling update with a surge of one pod, and reports whether there was one.
func (m *model) roll() bool {
	d := m.deployment()
	isOld := func(p pod) bool { return !reflect.DeepEqual(p.template, d.Spec.Template) }
	stale := slices.IndexFunc(m.pods, func(p pod) bool { return isOld(p) && !p.available })
	starting := slices.IndexFunc(m.pods, func(p pod) bool { return !p.available && p.template.Spec.Containers[0].Image == portedits.Good })
	switch replicas, status := *d.Spec.Replicas, d.Status; {
	case d.Generation > status.ObservedGeneration:
		m.observed = d.Spec.Template
	case m.state.Paused:
		return false
	case stale >= 0:
		m.pods = slices.Delete(m.pods, stale, stale+1)
	case starting >= 0:
		m.pods[starting].available = true
	case status.UpdatedReplicas < replicas && status.Replicas <= replicas:
		m.pods = append(m.pods, pod{template: d.Spec.Template})
	case status.AvailableReplicas > replicas:
		oldest := max(0, slices.IndexFunc(m.pods, isOld))
		m.pods = slices.Delete(m.pods, oldest, oldest+1)
	default:
		return false
	}
	return true
}

// reconcile runs the operator's pure stages, applies their result, and returns the number of writes.
func (m *model) reconcile() (writes int) {
	intents, err := desired.Build(m.types, m.app)
	m.must(err)
	if len(m.servers) == 0 {
		for id, intent := range intents {
			m.servers[id] = fieldserver.New(m.types, intent.GroupVersionKind())
			m.must(m.servers[id].ApplyObject(v1alpha1.FieldManager, intent.Object()))
		}
	}
	if m.random.IntN(10) == 0 {
		m.serving = nil
	}
	m.serving, m.isBridged = endpoints.Serving(m.deployment(), m.serving), false
	children := map[desired.ID]*endpoints.Child{}
	for id, intent := range intents {
		planned, err := planner.New(intent, m.live(id), planner.Options{Types: m.types})
		m.must(err)
		children[id] = &endpoints.Child{Live: planned.Live, Desired: intent, Steps: planned.Steps, Difference: planned.Difference, Stuck: planned.Blocked}
	}
	for _, id := range []desired.ID{desired.DeploymentID, desired.ServiceID} {
		verdict, err := endpoints.Check(id, children)
		if m.must(err); verdict == endpoints.Wait {
			m.postponed++
		}
		for _, step := range children[id].Steps {
			if id == desired.ServiceID {
				interim, err := endpoints.Bridge(m.types, step, m.live(id), m.deployment(), m.serving)
				if m.must(err); interim != step {
					step, m.isBridged, m.bridged = interim, true, m.bridged+1
				}
			}
			m.must(m.servers[id].ApplyObject(v1alpha1.FieldManager, step.Object()))
			writes++
		}
	}
	m.expectEndpoints()
	return writes
}

func (m *model) expectEndpoints() {
	service := &corev1.Service{}
	m.must(runtime.DefaultUnstructuredConverter.FromUnstructured(m.live(desired.ServiceID).Object, service))
	for _, port := range service.Spec.Ports {
		serves := func(p pod) bool {
			return p.available && labels.SelectorFromSet(service.Spec.Selector).Matches(labels.Set(p.template.Labels)) &&
				slices.ContainsFunc(p.template.Spec.Containers[0].Ports, func(listens corev1.ContainerPort) bool {
					return cmp.Or(port.Protocol, corev1.ProtocolTCP) == cmp.Or(listens.Protocol, corev1.ProtocolTCP) &&
						(port.TargetPort.IntVal == listens.ContainerPort || listens.Name != "" && port.TargetPort.StrVal == listens.Name)
				})
		}
		if slices.ContainsFunc(m.pods, func(p pod) bool { return p.available }) && !slices.ContainsFunc(m.pods, serves) {
			m.t.Fatalf("%s: port %d, with the target %s and the selector %v, has no endpoint", m.context, port.Port, port.TargetPort.String(), service.Spec.Selector)
		}
	}
}
