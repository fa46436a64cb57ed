package application

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
)

// harm is a way in which a story goes wrong for the clients of the Service.
type harm string

const (
	cutOff     harm = "a write leaves a working Service without pods"
	movedEarly harm = "a write moves traffic to another program before the Service has taken the release"
	leftBehind harm = "the Service reaches no program in the end"
)

// exception permits a harm in some stories.
type exception struct {
	name    string
	permits harm
	covers  func(endpointsStory) bool
	// count is the number of stories that need the exception. It covers more, which must not start to need it.
	count int
}

var exceptions = []exception{
	{
		name: "The Application is paused during the rollout", permits: leftBehind, count: 20,
		covers: func(s endpointsStory) bool { return s.has("pause") && s.has("released") },
	},
	{
		name: "A hotfix changes the Service's selector or target, or the pods' ports", permits: leftBehind, count: 41,
		covers: func(s endpointsStory) bool { return s.has("hotfix of the selector", "hotfix of the ports") },
	},
	{
		name: "The new pods do not declare the new target as a port, or still declare the old one", permits: leftBehind, count: 125,
		covers: func(s endpointsStory) bool { return s.has("proxy moved", "old port stays declared") },
	},
	{
		name: "The operator restarts while the Deployment cannot be updated either", permits: leftBehind, count: 17,
		covers: func(s endpointsStory) bool {
			if s.has("rejected spec", "hotfixes of both children") {
				return s.has(operatorIsDown)
			}
			return s.has("unbuildable spec", "rejected third port") && !s.has(operatorRuns)
		},
	},
	{
		name: "The release has reached the Deployment", permits: movedEarly, count: 162,
		covers: func(s endpointsStory) bool {
			return leavesAnotherProgram(s) && s.has("Service in conflict", "Service rejected", "Service rejected during a rollout")
		},
	},
	{
		name: "The release is rejected, and the operator restarts during an earlier rollout", permits: movedEarly, count: 6,
		covers: func(s endpointsStory) bool {
			return leavesAnotherProgram(s) && s.has("Deployment rejected during a rollout") && s.has(operatorRestarts)
		},
	},
	{
		name: "Under Yield, the Service takes the spec's target although a hotfix has given it other pods", permits: cutOff, count: 11,
		covers: func(s endpointsStory) bool {
			return s.has("Yield") && s.has("hotfix of the selector", "hotfix of the ports", "rollout undo")
		},
	},
	{
		name: "Under Yield, the Service keeps the spec's target after an undo", permits: leftBehind, count: 2,
		covers: func(s endpointsStory) bool { return s.has("Yield") && s.has("rollout undo") },
	},
}

func leavesAnotherProgram(s endpointsStory) bool {
	return s.has("proxy removed", "proxy bypassed", "maintenance ended")
}

// TestServiceKeepsItsEndpoints plays each combination of a change, its fate, a second event and a restart. With -v, it prints
// the number of stories for each harm and each exception.
func TestServiceKeepsItsEndpoints(t *testing.T) {
	const sampleStep = 17 // a prime, so that the sample varies in each dimension
	stories := endpointsStories()
	played := 0
	harmed := map[harm]int{}
	excused := map[string]int{}
	for i, story := range stories {
		if testing.Short() && i%sampleStep != 0 {
			continue
		}
		t.Run(strings.Join(story.parts(), ","), func(t *testing.T) {
			played++
			for found := range judge(t, story) {
				harmed[found]++
				n := slices.IndexFunc(exceptions, func(e exception) bool { return e.permits == found && e.covers(story) })
				if n < 0 {
					t.Error(found)
					continue
				}
				excused[exceptions[n].name]++
			}
		})
	}

	t.Logf("of %d stories: %v", played, harmed)
	for _, e := range exceptions {
		t.Logf("%d stories: %s", excused[e.name], e.name)
		if played == len(stories) && excused[e.name] != e.count {
			t.Errorf("%d stories need the exception %q, want %d", excused[e.name], e.name, e.count)
		}
	}
}

// TestHeldBackServiceFollowsOnlyTheLastReleasedSpec has the sequences that are too long for the enumerated stories.
func TestHeldBackServiceFollowsOnlyTheLastReleasedSpec(t *testing.T) {
	for _, row := range []struct {
		name, before string
		play         func(*endpointsCluster)
		want         string
	}{
		{
			name:   "a spec that conflicts in both children bypasses no proxy",
			before: behindProxy,
			play: func(c *endpointsCluster) {
				scaleDeployment(c)
				annotateService(c)
				c.apply(firstRelease, secondRelease)
			},
			want: "proxy",
		},
		{
			name:   "a spec that the Service has taken and left does not return",
			before: `podAnnotations: {proxy: "4180"}`,
			play: func(c *endpointsCluster) {
				c.amend(deniedService)
				c.amend("expose: ClusterIP")
				scaleDeployment(c)
				c.amend(behindProxy)
				annotateService(c)
			},
			want: "proxy",
		},
		{
			name:   "a spec that is rejected after a restart does not replace the released one",
			before: unnamed,
			play: func(c *endpointsCluster) {
				c.amend(secondRelease, onPort81)
				c.restartOperator()
				c.amend(`port: 82, args: ["82"]`, invalidDeployment)
			},
			want: "app",
		},
	} {
		t.Run(row.name, func(t *testing.T) {
			c := newEndpointsCluster(t, firstRelease, row.before)
			row.play(c)
			c.finishRollout()
			if got := answering(c.service(), c.available); !got.Equal(sets.New(row.want)) {
				t.Errorf("the Service reaches %v, want %s", sets.List(got), row.want)
			}
		})
	}
}

// judge plays a story, and checks each write of the Service and its final state.
func judge(t *testing.T, story endpointsStory) sets.Set[harm] {
	c := newEndpointsCluster(t, firstRelease, story.change.before)
	if answering(c.service(), c.available).Len() != 1 {
		t.Fatalf("the first release does not work: %v", c.service().Spec)
	}
	harms := sets.New[harm]()
	hasTakenRelease := false
	c.onServiceWrite = func(before, after *corev1.Service) {
		was, is := answering(before, c.available), answering(after, c.available)
		hasTakenRelease = hasTakenRelease || after.Labels["release"] == "second"
		switch {
		case was.Len() == 0:
			// There was no traffic to lose.
		case is.Len() == 0:
			harms.Insert(cutOff)
		case !hasTakenRelease && !was.IsSuperset(is):
			harms.Insert(movedEarly)
		}
	}
	story.play(c)
	if answering(c.service(), c.available).Len() == 0 {
		harms.Insert(leftBehind)
	}
	return harms
}

// maintenancePod belongs to another workload, and is always available.
var maintenancePod = corev1.PodTemplateSpec{
	Labels: map[string]string{"app": "maintenance", "role": "standby"},
	Spec: corev1.PodSpec{Containers: []corev1.Container{
		{Name: "maintenance", Args: []string{"80"}, Ports: []corev1.ContainerPort{{Name: "app", ContainerPort: 80}}},
	}},
}

// answering returns the programs that get the requests to a Service. It shares no code with package endpoints, whose assumptions it checks.
func answering(service *corev1.Service, available []corev1.PodTemplateSpec) sets.Set[string] {
	programs := sets.New[string]()
	for _, pod := range append(slices.Clone(available), maintenancePod) {
		if !labels.SelectorFromSet(service.Spec.Selector).Matches(labels.Set(pod.Labels)) {
			continue
		}
		container := pod.Spec.Containers[0]
		target := service.Spec.Ports[0].TargetPort.String()
		for _, port := range container.Ports {
			if port.Name == target {
				target = strconv.Itoa(int(port.ContainerPort))
			}
		}
		switch target {
		case container.Args[0]:
			programs.Insert(container.Name)
		case pod.Annotations["proxy"]:
			programs.Insert("proxy")
		}
	}
	return programs
}
