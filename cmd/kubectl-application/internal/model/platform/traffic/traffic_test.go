package traffic

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// pods returns a template from words such as "version=1" for a label and "app:8080" for a port. All pods have the label app=web.
func pods(words string) *corev1.PodTemplateSpec {
	template := &corev1.PodTemplateSpec{}
	template.Labels = map[string]string{"app": "web"}
	container := corev1.Container{}
	for word := range strings.FieldsSeq(words) {
		if key, value, isLabel := strings.Cut(word, "="); isLabel {
			template.Labels[key] = value
			continue
		}
		name, number, _ := strings.Cut(word, ":")
		container.Ports = append(container.Ports, corev1.ContainerPort{Name: name, ContainerPort: intstr.Parse(number).IntVal})
	}
	template.Spec.Containers = []corev1.Container{container}
	return template
}

// service returns a Service from words such as "version=1" for its selector and "80>app" for a port with its target.
// It selects app=web too. The first port has the name "0", whatever its number.
func service(words string) *corev1.Service {
	if words == "" {
		return nil
	}
	s := &corev1.Service{Spec: corev1.ServiceSpec{Selector: labels.Set{"app": "web"}}}
	for word := range strings.FieldsSeq(words) {
		if key, value, isLabel := strings.Cut(word, "="); isLabel {
			s.Spec.Selector[key] = value
			continue
		}
		port, target, _ := strings.Cut(word, ">")
		s.Spec.Ports = append(s.Spec.Ports,
			corev1.ServicePort{Name: strconv.Itoa(len(s.Spec.Ports)), Port: intstr.Parse(port).IntVal, TargetPort: intstr.Parse(target)})
	}
	return s
}

const (
	unreadable = "unreadable"
	selector   = "selector"
	port80     = "port 80"
)

// In each row, a command undoes a release from the pods "old" to the pods "bad". If the release has stalled, the old pods serve.
func TestCommandLosesTrafficOnlyIfAWorkingSelectorOrPortMissesItsPods(t *testing.T) {
	for _, row := range []struct {
		name             string
		old, bad         string
		isStalled        bool
		live, next, want string
		// after replaces old as the template after the command.
		after                    string
		keepsImage, restoresPort bool
		servesNothing            bool
	}{
		// Short fields: the Service follows the restored spec.
		{name: "a stalled short port", old: "app:8080", bad: "app:9090", isStalled: true, live: "80>app", next: "80>app"},
		{name: "a finished short port", old: "app:8080", bad: "app:9090", live: "80>app", next: "80>app"},
		{name: "a finished rename of a short port", old: "app:8080", bad: "http:8080", live: "80>http", next: "80>app"},
		{
			name: "a stalled short port beside a kept image", old: "app:8080", bad: "app:9090", isStalled: true,
			live: "80>app", next: "80>app", after: "app:9090", keepsImage: true, want: port80,
		},
		{
			name: "a stalled short port that goes out with its own image", old: "app:8080", bad: "app:9090", isStalled: true,
			live: "80>app", next: "80>app", after: "app:9090",
		},
		{
			name: "a kept image whose running port gets another name", old: "app:8080", bad: "http:8080", isStalled: true,
			live: "80>8080", next: "80>http", after: "http:8080", keepsImage: true,
		},
		{
			name: "a kept image whose running port is no longer declared", old: "app:8080", bad: "v=2", isStalled: true,
			live: "80>8080", next: "80>8080", after: "v=2", keepsImage: true,
		},

		// A named target.
		{name: "a stalled named target", old: "app:8080", bad: "http:8080", isStalled: true, live: "80>8080", next: "80>http", want: port80},
		{name: "a finished named target", old: "app:8080", bad: "http:8080", live: "80>http", next: "80>http", want: port80},
		{name: "a stalled added named port", old: "app:8080", bad: "app:8080 m:9100", isStalled: true, live: "80>app 81>m", next: "80>app 81>m"},
		{name: "a finished added named port", old: "app:8080", bad: "app:8080 m:9100", live: "80>app 81>m", next: "80>app 81>m", want: "port 81"},
		{name: "a finished named target that both releases have", old: "app:8080 m:9100", bad: "app:8080 m:9100", live: "80>m", next: "80>m"},

		// A numeric target.
		{name: "a stalled numeric target", old: "app:8080", bad: "app:9090", isStalled: true, live: "80>8080", next: "80>9090", want: port80},
		{name: "a finished numeric target", old: "app:8080", bad: "app:9090", live: "80>9090", next: "80>9090", want: port80},
		{name: "a stalled numeric target that the old pods have", old: "app:8080 b:9090", bad: "app:9090", isStalled: true, live: "80>8080", next: "80>9090"},
		{name: "a finished numeric target that the old pods have", old: "app:8080 b:9090", bad: "app:9090", live: "80>9090", next: "80>9090"},
		{name: "a stalled added numeric port", old: "app:8080", bad: "app:8080 m:9100", isStalled: true, live: "80>app 81>9100", next: "80>app 81>9100"},
		{name: "a held-back number of the Service's port", old: "app:8080", bad: "app:9090", isStalled: true, live: "79>8080", next: "80>9090", want: port80},
		{
			name: "a port that returns to the number of its clients", old: "app:8080", bad: "app:9090", isStalled: true,
			live: "9090>8080", next: "9090>9090 8080>app", restoresPort: true,
		},

		// Undeclared ports.
		{name: "a stalled undeclared target", isStalled: true, live: "80>8080", next: "80>9090", want: port80},
		{name: "a stalled release that keeps its undeclared target", isStalled: true, live: "80>8080", next: "80>8080"},
		{name: "a finished undeclared target, whose change left no trace", live: "80>9090", next: "80>9090"},
		{name: "a stalled undeclared target beside a kept image", isStalled: true, live: "80>8080", next: "80>9090", keepsImage: true, want: port80},

		// A version in the selector.
		{name: "a stalled selector", old: "v=1", bad: "v=2", isStalled: true, live: "v=1", next: "v=2", want: selector},
		{name: "a finished selector", old: "v=1", bad: "v=2", live: "v=2", next: "v=2", want: selector},
		{name: "a stalled label that is not selected", old: "v=1", bad: "v=2", isStalled: true, live: "app=web", next: "app=web"},
		{name: "a finished label that is not selected", old: "v=1", bad: "v=2", live: "app=web", next: "app=web"},
		{name: "a stalled selector that matches neither release", old: "v=1", bad: "v=2", isStalled: true, live: "v=1", next: "v=typo", want: selector},
		{name: "a finished selector for other pods", old: "v=1", bad: "v=2", live: "v=maintenance", next: "v=maintenance"},
		{name: "a selector that works once a pause ends", old: "v=1", bad: "v=2", live: "v=maintenance", next: "v=2", want: selector},
		{name: "a selector without a live Service", old: "v=1", bad: "v=2", isStalled: true, next: "v=2"},
		{name: "a selector whose pods all fail", old: "v=1", bad: "v=2", live: "v=2", next: "v=2", servesNothing: true},
		{
			name: "a selector that is pinned to the serving ReplicaSet", old: "pod-template-hash=a", bad: "pod-template-hash=b",
			live: "pod-template-hash=b", next: "pod-template-hash=b", want: selector,
		},
		{
			name: "a selector that is pinned to the restored ReplicaSet", old: "pod-template-hash=a", bad: "pod-template-hash=b", isStalled: true,
			live: "pod-template-hash=a", next: "pod-template-hash=a",
		},

		// A Service that cannot be read.
		{name: "an unreadable stalled selector", old: "v=1", bad: "v=2", isStalled: true, live: unreadable, next: "v=2", want: selector},
		{name: "an unreadable stalled numeric target", old: "app:8080", bad: "app:9090", isStalled: true, live: unreadable, next: "80>9090", want: port80},
		{name: "an unreadable stalled named target", old: "app:8080", bad: "http:8080", isStalled: true, live: unreadable, next: "80>http", want: port80},
		{name: "an unreadable short port", old: "app:8080", bad: "app:9090", isStalled: true, live: unreadable, next: "80>app"},
		{name: "an unreadable undeclared target", isStalled: true, live: unreadable, next: "80>8080"},
	} {
		t.Run(row.name, func(t *testing.T) {
			c := Change{
				Serving:      []*corev1.PodTemplateSpec{pods(row.bad)},
				Pending:      []*corev1.PodTemplateSpec{pods(row.bad)},
				Next:         service(row.next),
				Pods:         pods(row.old),
				KeepsImage:   row.keepsImage,
				RestoresPort: row.restoresPort,
			}
			if row.isStalled {
				c.Serving[0] = pods(row.old)
			}
			if row.servesNothing {
				c.Serving = nil
			}
			if row.after != "" {
				c.Pods = pods(row.after)
			}
			c.IsLiveUnknown = row.live == unreadable
			if !c.IsLiveUnknown {
				c.Live = service(row.live)
			}

			if got := describe(Check(c)); got != row.want {
				t.Errorf("the lost part is %q, want %q", got, row.want)
			}
		})
	}
}

func describe(loss *Loss) string {
	switch {
	case loss == nil:
		return ""
	case loss.Port == nil:
		return selector
	default:
		return fmt.Sprint("port ", loss.Port.Port)
	}
}
