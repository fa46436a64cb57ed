package application

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// serveRollout gives the Deployment available pods, and lets an apply begin a rollout that has no new pod yet. It returns the
// targets that the Service gets.
func serveRollout(t *testing.T, s *server) *[]string {
	s.cached["Deployment"].(*appsv1.Deployment).Status = fixture.Deployment().Status
	var targets []string
	s.mutate = func(applied []byte) []byte {
		switch s.requests[len(s.requests)-1] {
		case "apply Deployment":
			deployment := decodeAs[appsv1.Deployment](t, applied)
			deployment.Status = fixture.Deployment(fixture.Counts(3, 0, 3)).Status
			recordOwner(t, deployment, intentOf(t, s.cached["Application"].(*v1alpha1.Application), "Deployment"))
			s.store(deployment)
			applied, _ = json.Marshal(deployment)
		case "apply Service":
			targets = append(targets, decodeAs[corev1.Service](t, applied).Spec.Ports[0].TargetPort.String())
		}
		return applied
	}
	return &targets
}

func decodeAs[T any](t *testing.T, encoded []byte) *T {
	t.Helper()
	object := new(T)
	if err := json.Unmarshal(encoded, object); err != nil {
		t.Fatal(err)
	}
	return object
}

// Once the Deployment is applied, only the operator's memory has the ports of the old pods.
func TestServiceTargetsTheNumberOfARenamedPortWhileOldPodsServe(t *testing.T) {
	r, s, _ := renamedPort(t)
	targets := serveRollout(t, s)
	if _, err := reconcileOnce(t, r); err != nil || fmt.Sprint(*targets) != "[8080]" {
		t.Errorf("targets %v, %v", *targets, err)
	}
}

// invalidSpecAfterRollout moves the pods to a new port, while the Service still targets the old one and the spec becomes invalid.
// It also returns the result of serveRollout.
func invalidSpecAfterRollout(t *testing.T) (testUser, *[]string) {
	t.Helper()
	r, s, app := renamedPort(t)
	app.Spec.Port, app.Spec.ServicePort = new(int32(9090)), new(int32(8080))
	targets := serveRollout(t, s)
	if _, err := reconcileOnce(t, r); err != nil || fmt.Sprint(*targets) != "[app]" {
		t.Fatalf("before a new pod is available: targets %v, %v", *targets, err)
	}

	app.Spec.Deployment = fixture.RawJSON(`{"spec": {"unknown": 1}}`)
	s.cached["Deployment"].(*appsv1.Deployment).Status = fixture.Deployment().Status
	return testUser{t, r, s}, targets
}

// Once the spec is invalid, only the operator's memory has the Service for the new pods.
func TestServiceFollowsARolloutOnceAfterTheSpecHasBecomeInvalid(t *testing.T) {
	user, targets := invalidSpecAfterRollout(t)
	user.reconcile()
	if fmt.Sprint(*targets) != "[app http]" {
		t.Errorf("after the rollout: targets %v", *targets)
	}

	// The earlier spec does not restore a field that is removed later.
	delete(user.s.cached["Service"].GetLabels(), "app")
	user.reconcile()
	user.expectWrites()
}

func TestStatusSaysThatTheServiceStillReachesTheOldPods(t *testing.T) {
	r, s, _ := renamedPort(t)
	serveRollout(t, s)
	testUser{t, r, s}.reconcile()
	if message := fixture.Condition(t, s.status, v1alpha1.ConditionSynced).Message; !strings.Contains(message, "keeps reaching the old pods") {
		t.Errorf("message %q", message)
	}
}

func TestRepeatAfterAStatusWriteIsNotChargedToTheBudget(t *testing.T) {
	r, s, _ := newReconciler(t)
	r.WriteBudget.Burst = 1
	app := fixture.App()
	atRest(t, r, s, app)
	app.Spec.Image = "registry.example/web:2"

	newer := s.cached["Deployment"].(*appsv1.Deployment).DeepCopy()
	newer.ResourceVersion = "201"
	newer.Status.Replicas = 1
	s.stored["Deployment"] = newer
	s.fails["apply Deployment"] = fixture.StaleVersion()
	if _, err := reconcileOnce(t, r); err != nil || s.count("apply Deployment") != 2 {
		t.Errorf("requests %v, %v", s.requests, err)
	}
}

func TestHeldBackServiceDoesNotFollowItsPods(t *testing.T) {
	for name, event := range map[string]func(*endpointsCluster){
		"during a pause":                    func(c *endpointsCluster) { c.amend("paused: true", unbuildable) },
		"while a hotfix selects other pods": redirectService,
		"before its adoption": func(c *endpointsCluster) {
			service := c.service()
			service.OwnerReferences = nil
			service.Annotations[v1alpha1.AnnotationAdopt] = service.Name
			c.store(service)
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := newEndpointsCluster(t, firstRelease, unnamed)
			c.amend(onPort81)
			annotateService(c)
			c.onServiceWrite = func(_, after *corev1.Service) { t.Errorf("the Service got the ports %v", after.Spec.Ports) }
			event(c)
			c.finishRollout()
		})
	}
}

func TestHeldBackServiceLeavesAMaintenancePageOnlyOnceAPodIsReady(t *testing.T) {
	c := newEndpointsCluster(t, firstRelease, "service: {spec: {selector: {app: maintenance}}}")
	c.available = nil
	annotateService(c)
	c.apply(firstRelease, secondRelease)
	if got := answering(c.service(), c.available); !got.Has("maintenance") {
		t.Errorf("without a ready pod, the Service reaches %v", got)
	}
	c.finishRollout()
	if got := answering(c.service(), c.available); !got.Has("app") {
		t.Errorf("after the rollout, the Service reaches %v", got)
	}
}
