package endpoints

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/yaml"
)

func listOf[T corev1.ContainerPort | corev1.ServicePort](t *testing.T, items string) (list []T) {
	t.Helper()
	if err := yaml.UnmarshalStrict([]byte("["+items+"]"), &list); err != nil {
		t.Fatal(err)
	}
	return list
}

func TestTargetDuringRolloutNeverReachesAnotherPortOfTheOldPods(t *testing.T) {
	const (
		named   = "{name: a, containerPort: 1}, {name: b, containerPort: 2}"
		unnamed = "{containerPort: 1}, {containerPort: 2}"
	)
	for name, c := range map[string]struct {
		old, next, live, desired, want string
		hasNewPod                      bool
	}{
		"a port takes the number of another": {old: named, next: "{name: a, containerPort: 2}, {name: b, containerPort: 3}", live: "1", desired: "2", want: "1"},
		"two ports swap their numbers":       {old: named, next: "{name: a, containerPort: 2}, {name: b, containerPort: 1}", live: "1", desired: "2", want: "1"},
		"two ports swap their names":         {old: named, next: "{name: b, containerPort: 1}, {name: a, containerPort: 2}", live: "a", desired: "b", want: "1"},
		"a port takes the name of another":   {old: named, next: "{name: b, containerPort: 3}", live: "a", desired: "b", want: "a"},
		"unnamed ports move up":              {old: unnamed, next: "{containerPort: 2}, {containerPort: 3}", live: "1", desired: "2", want: "1"},
		"the old pods have the number only with UDP": {
			old: "{containerPort: 1}, {containerPort: 2, protocol: UDP}", next: "{containerPort: 2}, {containerPort: 2, protocol: UDP}", live: "1", desired: "2", want: "1",
		},
		"the Service moves to a port that stays":          {old: named, next: "{name: b, containerPort: 2}", live: "a", desired: "b", want: "b"},
		"the Service moves to an unnamed port that stays": {old: unnamed, next: unnamed, live: "1", desired: "2", want: "2"},
		"an undeclared target is corrected":               {old: named, next: named, live: "9", desired: "2", want: "2"},
		"a name that reaches all pods outlasts the first new pod": {
			old: named, next: "{name: a, containerPort: 3}", live: "a", desired: "3", want: "a", hasNewPod: true,
		},
	} {
		r := rollout{oldPods: &Pods{ports: listOf[corev1.ContainerPort](t, c.old)}, newPods: &Pods{ports: listOf[corev1.ContainerPort](t, c.next)}, hasNewPod: c.hasNewPod}
		if got := r.target(intstr.Parse(c.live), intstr.Parse(c.desired), corev1.ProtocolTCP); got.String() != c.want {
			t.Errorf("%s: got %s, want %s", name, got.String(), c.want)
		}
	}
}

func TestLiveServicePortIsMatchedOnlyWithItsOwnSuccessor(t *testing.T) {
	live := listOf[corev1.ServicePort](t, "{name: a, port: 1}, {name: b, port: 2}")
	// want is the number of the first live port's successor, or 0.
	for next, want := range map[string]int32{
		"{name: c, port: 3}, {name: b, port: 2}": 3,
		"{name: a, port: 2}, {name: b, port: 1}": 1,
		"{name: b, port: 2}, {name: a, port: 4}": 4,
		"{name: b, port: 2}":                     0,
		"{name: a, port: 1, protocol: UDP}":      0,
	} {
		var got int32
		if port := successorOf(0, live, listOf[corev1.ServicePort](t, next)); port != nil {
			got = port.Port
		}
		if got != want {
			t.Errorf("%s: got %d, want %d", next, got, want)
		}
	}
}
