package statusview

import (
	"bytes"
	"errors"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/status"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/status/statustest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/encode"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/table"
	"mycompany.io/application-operator/test/support/golden"
)

func TestStatusOutputMatchesGoldenFiles(t *testing.T) {
	fine := status.New(shell.Target{Namespace: "shop"}, statustest.State(nil), nil)
	conflicting := status.New(shell.Target{Namespace: "shop"}, statustest.State(statustest.NotSynced(v1alpha1.ReasonFieldConflict,
		`Deployment web was not updated: .spec.replicas is owned by "kubectl" (Update, subresource scale); .spec.template.spec.containers[name="app"].image is owned by "kubectl-set" (Update)`)), statustest.Conflicts(2))
	conflicting.Name, conflicting.LiveImage = "torn", "nginx:1.30"
	conflicting.Events = []status.Event{
		{Last: metav1.Time{Time: statustest.Now.Add(-time.Minute)}, Type: "Warning", Reason: "FieldConflict", Object: "application/web", Message: "Deployment web was not updated", Count: 2},
		{Last: metav1.Time{Time: statustest.Now.Add(-time.Hour)}, Type: "Normal", Reason: "RolledOut", Object: "application/web", Message: "rolled out", Count: 1},
	}
	released := status.New(shell.Target{Namespace: "shop"}, statustest.State(func(s *state.State) {
		s.App.Status.History = []v1alpha1.Revision{
			{Number: 1, Generation: 1, Image: "nginx:1.28", Time: metav1.Time{Time: statustest.Now.Add(-72 * time.Hour)}},
			{Number: 3, Generation: 4, Image: "nginx:1.29", Time: metav1.Time{Time: statustest.Now.Add(-time.Hour)}},
		}
	}), nil)
	behind := status.New(shell.Target{Namespace: "shop"},
		statustest.State(func(s *state.State) {
			s.Children = []*children.Child{{Object: appobject.Service, App: s.App, Intent: &ownership.Intent{}}}
		}), nil)
	unread := status.New(shell.Target{Namespace: "shop"}, statustest.State(func(s *state.State) {
		s.Deployment, s.Unreadable = nil, map[appobject.ID]error{appobject.Deployment: errors.New("forbidden")}
	}), nil)
	broken := status.New(shell.Target{Namespace: "shop"}, statustest.State(statustest.Waiting("ImagePullBackOff", false)), nil)
	broken.Pods = append(broken.Pods, status.PodProblem{Reason: "CrashLoopBackOff", Message: "it says more", Count: 1})
	unseen := status.New(shell.Target{Namespace: "shop"}, statustest.State(func(s *state.State) { s.App.Generation++ }), nil)
	paused := status.New(shell.Target{Namespace: "shop"}, statustest.State(statustest.PausedRollout), nil)
	for name, write := range map[string]func(*bytes.Buffer) error{
		"unseen": func(out *bytes.Buffer) error { return writeOne(out, cli.Terminal{}, unseen, statustest.Now) },
		"paused": func(out *bytes.Buffer) error { return writeOne(out, cli.Terminal{}, paused, statustest.Now) },
		"fine":   func(out *bytes.Buffer) error { return writeOne(out, cli.Terminal{}, fine, statustest.Now) },
		"torn":   func(out *bytes.Buffer) error { return writeOne(out, cli.Terminal{}, conflicting, statustest.Now) },
		"history": func(out *bytes.Buffer) error {
			return writeOne(out, cli.Terminal{}, released, statustest.Now)
		},
		"narrow": func(out *bytes.Buffer) error {
			return writeOne(out, cli.Terminal{Width: 80}, conflicting, statustest.Now)
		},
		"behind": func(out *bytes.Buffer) error {
			return writeOne(out, cli.Terminal{Colour: true}, behind, statustest.Now)
		},
		"unread": func(out *bytes.Buffer) error { return writeOne(out, cli.Terminal{}, unread, statustest.Now) },
		"broken": func(out *bytes.Buffer) error {
			return writeOne(out, cli.Terminal{Colour: true}, broken, statustest.Now)
		},
		"list": func(out *bytes.Buffer) error {
			return writeList(out, cli.Terminal{}, []*status.Report{conflicting, broken, fine},
				listColumns{namespaces: true, wide: true}, &status.Next{Why: "look at torn", Command: "kubectl …"}, statustest.Now)
		},
	} {
		var out bytes.Buffer
		if err := write(&out); err != nil {
			t.Fatalf("printing %s: %v", name, err)
		}
		golden.Check(t, name, out.String())
	}
}

func TestStatusOutputIsEscaped(t *testing.T) {
	for _, odd := range []string{"\x1b[2J", "a\nb", "\u202e", "\u009b31m"} {
		r := status.New(shell.Target{}, statustest.State(statustest.NotSynced(odd, odd)), statustest.Conflicts(2))
		r.Name, r.Image, r.LiveImage, r.Phase, r.Ready, r.Rollout = odd, odd, odd, v1alpha1.ApplicationPhase(odd), odd, odd
		r.Events = []status.Event{{Reason: odd, Object: odd, Message: odd}}
		r.Cause, r.Waiting, r.History = odd, odd, []v1alpha1.Revision{{Image: odd}}
		r.Pods = []status.PodProblem{{Reason: odd, Message: odd}}
		var out bytes.Buffer
		for _, write := range []func() error{
			func() error { return writeOne(&out, cli.Terminal{}, r, statustest.Now) },
			func() error {
				return writeList(&out, cli.Terminal{}, []*status.Report{r}, listColumns{true, true}, r.Next, statustest.Now)
			},
		} {
			if err := write(); err != nil {
				t.Fatal(err)
			}
		}
		if shown := encode.EscapeLines(out.String()); shown != out.String() {
			t.Errorf("%q: the output has unprintable characters:\n%s", odd, shown)
		}
	}
}

func TestRepeatedMessageIsPrintedInFullOnce(t *testing.T) {
	const (
		conflict = `Deployment web was not updated: .spec.replicas is owned by "kubectl" (Update, subresource scale)`
		earlier  = `Deployment web was not updated: .spec.paused is owned by "kubectl-rollout" (Update). Resolve it`
	)
	r := status.New(shell.Target{Namespace: "shop"}, statustest.State(statustest.NotSynced(v1alpha1.ReasonFieldConflict, conflict+". A warning")), nil)
	r.Events = []status.Event{{Message: conflict}, {Message: conflict + ". A warning"}, {Message: earlier}, {Message: earlier}}
	var out bytes.Buffer
	if err := writeOne(&out, cli.Terminal{}, r, statustest.Now); err != nil {
		t.Fatal(err)
	}
	if text := out.String(); strings.Count(text, conflict) != 1 || strings.Count(text, earlier) != 1 {
		t.Errorf("each message should be printed in full once:\n%s", text)
	}
	if r.Events[0].Message != conflict {
		t.Errorf("the report, which is also printed as JSON, has changed: %q", r.Events[0].Message)
	}
}

func TestStatusNamesMutatedFieldsWithoutAnEvent(t *testing.T) {
	const message = "Deployment web matches the spec except for .spec.minReadySeconds"
	for reason, isPrinted := range map[string]bool{v1alpha1.ReasonFieldsMutated: true, v1alpha1.ReasonSynced: false} {
		s := statustest.State(nil)
		synced := meta.FindStatusCondition(s.App.Status.Conditions, v1alpha1.ConditionSynced)
		synced.Reason = reason
		synced.Message = message
		var out bytes.Buffer
		err := writeOne(&out, cli.Terminal{}, status.New(shell.Target{}, s, nil), statustest.Now)
		if err != nil || strings.Contains(out.String(), message) != isPrinted {
			t.Errorf("%s: got %v:\n%s", reason, err, &out)
		}
	}
}

func TestHistoryShortensADigestBeforeTheTag(t *testing.T) {
	image := "registry.example/shop:1.2@sha256:" + strings.Repeat("0123456789abcdef", 4)
	for width, want := range map[int]string{80: "shop:1.2@sha256:01234567", 0: image} {
		var out bytes.Buffer
		err := table.Write(&out, cli.Terminal{Width: width}, HistoryRows([]v1alpha1.Revision{{Image: image}}, statustest.Now)...)
		if err != nil || !strings.Contains(out.String(), want) {
			t.Errorf("width %d: got the error %v, and a table without %q:\n%s", width, err, want, &out)
		}
	}
}
