package childplan_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/desired/schemas"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/childplan"
	"mycompany.io/application-operator/controllers/childplan/endpoints"
	"mycompany.io/application-operator/test/support/fieldserver"
	"mycompany.io/application-operator/test/support/fixture"
)

const (
	deployment, service                  = desired.DeploymentID, desired.ServiceID
	autoscaler, budget, route desired.ID = "horizontalpodautoscaler", "poddisruptionbudget", "httproute"

	exposed = "image: a, port: 8080, expose: ClusterIP"
	routed  = exposed + ", route: {parentRefs: [{name: public}], hostnames: [a.example]}"
	scaled  = "image: a, autoscaling: {maxReplicas: 4}"

	needsDeployment = "is not applied until the Application has Deployment web"
	needsPort       = "is not applied until Service web has its port"
	needsRoute      = "is not updated until HTTPRoute web can be updated too, because it uses a port that would be removed"
	needsValidSpec  = "is not changed until the spec is valid"
	needsScale      = "is not deleted until the Deployment is updated"
	needsPods       = "is not updated until the Deployment is, because it would no longer reach the running pods"
)

type (
	texts   = map[desired.ID]string
	changes = map[desired.ID]func(*childplan.Child)
)

// scenario is an edit of the spec from before to after. before is empty for a new Application.
type scenario struct {
	before, after string
	status        v1alpha1.ApplicationStatus
	// taken are the fields that another manager has taken in a child.
	taken texts
	// known changes the state of a child before the first check. failures changes it at the child's first request.
	known, failures changes
	// waits are the expected reasons, and dryRuns the children that need a dry run before the Deployment is written.
	waits   texts
	dryRuns []desired.ID
}

func unreadable(c *childplan.Child) { c.Child = endpoints.Child{ReadFailed: true} }
func forbidden(c *childplan.Child)  { c.Stuck = true }
func invalid(c *childplan.Child)    { c.Stuck, c.Invalid = true, true }

// foreign replaces a child by an object without an owner.
func foreign(labels map[string]string) func(*childplan.Child) {
	return func(c *childplan.Child) {
		c.Child, c.Foreign = endpoints.Child{Stuck: true}, &metav1.PartialObjectMetadata{Name: "web", Labels: labels}
	}
}

func TestCheckDecidesWhichChildWaitsForAnother(t *testing.T) {
	const (
		nodePort  = "spec: {type: NodePort}"
		hostnames = "spec: {hostnames: [b.example]}"
		image     = "spec: {template: {spec: {containers: [{name: app, image: theirs}]}}}"
		portName  = "spec: {template: {spec: {containers: [{name: app, ports: [{containerPort: 8080, protocol: TCP, name: theirs}]}]}}}"
	)
	restored := foreign(map[string]string{v1alpha1.LabelManagedBy: v1alpha1.LabelOwnerValue})
	withAutoscaler := v1alpha1.ApplicationStatus{OptionalChildren: []string{"HorizontalPodAutoscaler"}}
	for name, s := range map[string]scenario{
		"all children of a new Application are created": {after: routed + ", autoscaling: {maxReplicas: 4}, disruptionBudget: {}"},
		"a child without a pending write never waits":   {before: routed, after: routed, known: changes{service: foreign(nil)}},
		"the Deployment, Service and route change their port together": {
			before: routed, after: strings.Replace(routed, "8080", "9090", 1), dryRuns: []desired.ID{service, route},
		},

		"a Service keeps the port of a blocked route": {
			before: routed, after: routed + ", servicePort: 81", taken: texts{route: hostnames}, waits: texts{service: needsRoute},
		},
		"a Service drops a port if the route yields only a copied field": {
			before: routed, after: routed + ", servicePort: 81, conflictPolicy: Yield", taken: texts{route: hostnames},
		},
		"a Service keeps the port of a route that yields its rules": {
			before: routed, after: routed + ", servicePort: 81, conflictPolicy: Yield",
			taken: texts{route: "spec: {rules: [{backendRefs: [{name: web, port: 8080, weight: 2}]}]}"}, waits: texts{service: needsRoute},
		},
		"a Service drops the port of a route that is deleted": {before: routed, after: exposed + ", servicePort: 81", taken: texts{route: hostnames}},
		"a route waits for the port of a blocked Service": {
			before: routed, after: routed + ", servicePort: 81", taken: texts{service: nodePort}, waits: texts{route: needsPort},
		},
		"a route waits for the port of a rejected Service": {
			before: routed, after: routed + ", servicePort: 81", failures: changes{service: forbidden}, waits: texts{route: needsPort},
		},
		"a route is not created beside a foreign Service": {
			after: routed, known: changes{service: foreign(nil)}, waits: texts{route: "is not applied until the Application has Service web"},
		},
		"an autoscaler and a budget wait for the creation of the Deployment": {
			after: scaled + ", disruptionBudget: {}", failures: changes{deployment: forbidden}, waits: texts{autoscaler: needsDeployment, budget: needsDeployment},
		},
		"an autoscaler waits for a blocked adoption": {
			before: "image: a", after: scaled, waits: texts{autoscaler: needsDeployment},
			known: changes{deployment: func(c *childplan.Child) { c.Live.SetOwnerReferences(nil); c.Stuck = true }},
		},
		"a Service is not adopted while the Deployment is unreadable": {
			before: exposed, after: exposed + ", serviceLabels: {team: shop}",
			known: changes{deployment: unreadable, service: func(c *childplan.Child) { c.Live.SetOwnerReferences(nil) }},
			waits: texts{service: "is not adopted until the Application controls Deployment web"},
		},
		"an autoscaler does not wait for a blocked update": {before: "image: a", after: scaled, taken: texts{deployment: image}},

		"a Deployment waits for a blocked Service that would miss its pods": {
			before: exposed, after: exposed + ", portName: http", taken: texts{service: nodePort}, waits: texts{deployment: endpoints.ServiceCannotFollow},
		},
		"a Deployment waits for a rejected Service that would miss its pods": {
			before: exposed, after: exposed + ", portName: http", failures: changes{service: forbidden},
			dryRuns: []desired.ID{service}, waits: texts{deployment: endpoints.ServiceCannotFollow},
		},
		"a Deployment waits for a blocked Service that would miss one port and keep another that the spec removes": {
			before: exposed + ", additionalPorts: [{name: a, port: 1, servicePort: 1}, {name: b, port: 2, servicePort: 2}]",
			after:  exposed + ", additionalPorts: [{name: c, port: 1, servicePort: 1}, {name: b, port: 2}]",
			taken:  texts{service: nodePort}, waits: texts{deployment: endpoints.ServiceCannotFollow},
		},
		"a Deployment waits for a blocked Service that would miss the UDP port of a shared number": {
			before: exposed + ", additionalPorts: [{port: 8080, protocol: UDP, servicePort: 53, servicePortName: dns}]",
			after:  exposed + ", additionalPorts: [{port: 5353, protocol: UDP, servicePort: 53, servicePortName: dns}]",
			taken:  texts{service: nodePort}, waits: texts{deployment: endpoints.ServiceCannotFollow},
		},
		"a Service waits for a rejected Deployment that has its new target only with another protocol": {
			before:   exposed + ", targetPortsByNumber: true, additionalPorts: [{name: dns, port: 5353, protocol: UDP, servicePort: 53}]",
			after:    exposed + ", targetPortsByNumber: true, additionalPorts: [{name: dns, port: 8080, protocol: UDP, servicePort: 53}]",
			failures: changes{deployment: forbidden}, waits: texts{service: needsPods}, dryRuns: []desired.ID{service},
		},
		"a route waits for its port although a blocked Service has that number with UDP": {
			before: routed + ", additionalPorts: [{name: quic, port: 81, protocol: UDP, servicePort: 81}]",
			after:  routed + ", additionalPorts: [{name: quic, port: 81, protocol: UDP, servicePort: 81}], servicePort: 81",
			taken:  texts{service: nodePort}, waits: texts{route: needsPort},
		},
		"a Deployment waits for an unreadable Service": {
			before: exposed, after: exposed + ", portName: http", known: changes{service: unreadable}, waits: texts{deployment: endpoints.ServiceCannotFollow},
		},
		"a Service waits for a rejected Deployment": {
			before: exposed, after: exposed + ", portName: http", failures: changes{deployment: forbidden},
			dryRuns: []desired.ID{service}, waits: texts{service: needsPods},
		},
		"a Service is not created for a yielded port name": {
			before: "image: a, port: 8080", after: exposed + ", portName: http, conflictPolicy: Yield", taken: texts{deployment: portName},
			waits: texts{service: "is not created, because no container has the port that it targets: " +
				"set spec.portName, or the name in spec.additionalPorts, to the name of the container's port"},
		},

		"an invalid Service holds back updates and deletions, but no creation": {
			before: exposed + ", disruptionBudget: {}", after: "image: b, port: 8080, expose: NodePort, autoscaling: {maxReplicas: 4}",
			failures: changes{service: invalid}, dryRuns: []desired.ID{service}, waits: texts{deployment: needsValidSpec, budget: needsValidSpec},
		},
		"a forbidden Service holds back no unrelated update": {
			before: exposed, after: "image: b, port: 8080, expose: NodePort", failures: changes{service: forbidden}, dryRuns: []desired.ID{service},
		},
		"an invalid creation holds back no earlier update": {before: "image: b", after: exposed, failures: changes{service: invalid}},

		"an autoscaler stays until the Deployment has spec.replicas": {
			before: scaled, after: "image: a, replicas: 0", taken: texts{deployment: image}, waits: texts{autoscaler: needsScale},
		},
		"an autoscaler stays until the Deployment has the replicas of spec.deployment": {
			before: scaled, after: "image: a, deployment: {spec: {replicas: 3}}", known: changes{deployment: unreadable}, waits: texts{autoscaler: needsScale},
		},
		"an autoscaler is deleted if the spec has no replicas": {
			before: scaled, after: "image: a, deployment: {spec: {replicas: null}}", taken: texts{deployment: image},
		},
		"a Service stays while an optional child is unreadable": {
			before: exposed, after: "image: a, port: 8080", status: withAutoscaler, known: changes{autoscaler: unreadable},
			waits: texts{service: "is not deleted until all children can be read"},
		},
		"a Service is deleted if the unreadable child never existed": {before: exposed, after: "image: a, port: 8080", known: changes{autoscaler: unreadable}},

		"the first Deployment waits beside a restored Service": {
			after: exposed, known: changes{service: restored},
			waits: texts{deployment: "is not created during a restore, because the backup may contain a Deployment with more replicas"},
		},
		"a Deployment that the status knows is re-created beside a restored Service": {
			after: exposed, known: changes{service: restored}, status: v1alpha1.ApplicationStatus{DeploymentStatus: &appsv1.DeploymentStatus{Replicas: 2}},
		},
		"a Deployment that the caller knows is re-created beside a restored Service": {
			after: exposed, known: changes{service: restored, deployment: func(c *childplan.Child) { c.Existed = true }},
		},
	} {
		for form, isTyped := range map[string]bool{"typed": true, "unstructured": false} {
			t.Run(name+"/"+form, func(t *testing.T) {
				waits, dryRuns := (&pass{t: t, scenario: s, isTyped: isTyped}).run()
				if diff := cmp.Diff(s.waits, waits); diff != "" {
					t.Errorf("reasons to wait (-want +got):\n%s", diff)
				}
				if !slices.Equal(s.dryRuns, dryRuns) {
					t.Errorf("the dry runs before the Deployment are %v, want %v", dryRuns, s.dryRuns)
				}
			})
		}
	}
}

// pass simulates one reconcile of a scenario's children, following the contract of Check.
type pass struct {
	scenario

	t        *testing.T
	isTyped  bool
	app      *v1alpha1.Application
	children []childplan.Child
	servers  []*fieldserver.Server
}

func (p *pass) run() (waits texts, dryRuns []desired.ID) {
	p.setUp()
	waits = texts{}
	for i := range p.children {
		c := &p.children[i]
		wait, toDryRun := p.check(c)
		if c.Row.ID == deployment {
			dryRuns = toDryRun
		}
		for n := range p.children {
			if later := &p.children[n]; slices.Contains(toDryRun, later.Row.ID) && p.failures[later.Row.ID] != nil {
				p.failures[later.Row.ID](later)
				wait, _ = p.check(c)
			}
		}
		switch {
		case wait != "":
			waits[c.Row.ID], c.Stuck = wait, true
		case p.failures[c.Row.ID] != nil:
			p.failures[c.Row.ID](c)
		case !c.Stuck && len(c.Steps) > 0:
			for _, step := range c.Steps {
				p.must(p.servers[i].ApplyObject(step.Manager().Name, step.Object()))
			}
			c.Live, c.Steps = p.live(i), nil
		}
	}
	if len(waits) == 0 {
		waits = nil
	}
	return waits, dryRuns
}

func (p *pass) check(c *childplan.Child) (wait string, toDryRun []desired.ID) {
	before := *c
	wait, toDryRun, err := childplan.Check(p.app, c.Row.ID, p.children)
	p.must(err)
	if c.Stuck != before.Stuck {
		p.t.Errorf("%s: Stuck = %t after Check, want it to stay %t", c.Row.ID, c.Stuck, before.Stuck)
	}
	if len(c.Steps) != len(before.Steps) {
		p.t.Errorf("%s: got %d steps after Check, want the %d from before", c.Row.ID, len(c.Steps), len(before.Steps))
	}
	if c.Reason != "" {
		p.t.Errorf("%s: got reason %q after Check, want none", c.Row.ID, c.Reason)
	}
	return wait, toDryRun
}

func (p *pass) setUp() {
	scheme := runtime.NewScheme()
	p.must(desired.AddToScheme(scheme))
	types := schemas.NewTypeConverter(scheme)
	build := func(spec string) map[desired.ID]*ownership.Intent {
		if spec == "" {
			return nil
		}
		p.app = fixture.App()
		p.app.Spec, p.app.Status = v1alpha1.ApplicationSpec{}, p.status
		p.must(yaml.UnmarshalStrict([]byte("{"+spec+"}"), &p.app.Spec))
		intents, err := desired.Build(types, p.app)
		p.must(err)
		return intents
	}
	before, after := build(p.before), build(p.after)
	for i, row := range desired.Table {
		c := childplan.Child{Row: row}
		p.servers = append(p.servers, fieldserver.New(types, row.Kind.GroupVersionKind))
		if before[row.ID] != nil {
			p.must(p.servers[i].ApplyObject(v1alpha1.FieldManager, before[row.ID].Object()))
			if taken := p.taken[row.ID]; taken != "" {
				p.must(p.servers[i].ForceApply("other", taken))
			}
			c.Live = p.live(i)
		}
		action, err := childplan.Decide(childplan.Input{App: p.app, Row: row, Types: types, Intent: after[row.ID], Live: c.Live})
		p.must(err)
		c = action.Child()
		if change := p.known[row.ID]; change != nil {
			change(&c)
		}
		p.children = append(p.children, c)
	}
}

// live returns a child as a typed object, like the operator, or as an unstructured one, like the plugin.
func (p *pass) live(i int) ownership.Object {
	content, err := p.servers[i].Live()
	p.must(err)
	if !p.isTyped {
		return content
	}
	live := desired.Table[i].Kind.New()
	p.must(runtime.DefaultUnstructuredConverter.FromUnstructured(content.Object, live))
	return live
}

func (p *pass) must(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
}
