package page_test

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/overview/status"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/overview/status/statustest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/page"
)

// released gives the state six revisions: 1 is older than the history, 2 has lost its ReplicaSet, 3 worked, 4 crashed, 5 never
// rolled out, and 6 is current.
func released(s *snapshot.State) {
	s.PodsReadAt = now
	s.Deployment.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(s.App, v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind))}
	for _, n := range []int64{2, 3, 4, 6} {
		s.App.Status.History = append(s.App.Status.History, v1alpha1.Revision{Number: n, Image: fmt.Sprint("a:", n), Crashed: n == 4})
	}
	for _, n := range []int{1, 3, 4, 5, 6} {
		rs := appsv1.ReplicaSet{
			Annotations: map[string]string{"deployment.kubernetes.io/revision": strconv.Itoa(n)}}
		rs.Spec.Template.Spec.Containers = []corev1.Container{{Name: "proxy", Image: "proxy:1"}, {Name: s.App.ContainerName(), Image: fmt.Sprint("a:", n)}}
		s.ReplicaSets, s.Deployment.Spec.Template = append(s.ReplicaSets, rs), rs.Spec.Template
	}
}

func TestHistoryOffersARollbackOnlyToRevisionsThatAreNotKnownToFail(t *testing.T) {
	const command = " kubectl application rollback web --to-revision=%d --context='my cluster' Copy"
	for name, tc := range map[string]struct {
		change func(*snapshot.State)
		want   []string
	}{
		"with ReplicaSets": {func(*snapshot.State) {}, []string{
			"6 current | rolled out | a:6", "5 | not rolled out | a:5", "4 | crashed after its rollout | a:4",
			"3 | rolled out | a:3" + fmt.Sprintf(command, 3), "2 ReplicaSet deleted | rolled out | a:2",
			"1 | not known to have worked | a:1" + fmt.Sprintf(command, 1),
		}},
		"during a conflict on the Deployment": {func(s *snapshot.State) {
			s.App.Status.Conflicts = []v1alpha1.FieldConflict{{Kind: "Deployment", Name: "web", Field: ".spec.replicas", Manager: "kubectl"}}
			meta.FindStatusCondition(s.App.Status.Conditions, v1alpha1.ConditionSynced).Status = metav1.ConditionFalse
		}, []string{
			"6 current | rolled out | a:6", "5 | not rolled out | a:5", "4 | crashed after its rollout | a:4",
			"3 | rolled out | a:3", "2 ReplicaSet deleted | rolled out | a:2", "1 | not known to have worked | a:1",
		}},
		"without the right to list ReplicaSets": {func(s *snapshot.State) { s.ReplicaSets, s.ReplicaSetsErr = nil, errors.New("forbidden") }, []string{
			"6 | rolled out | a:6", "4 | crashed after its rollout | a:4", "3 | rolled out | a:3", "2 | rolled out | a:2",
		}},
		"without a Deployment": {func(s *snapshot.State) { *s = snapshot.State{App: s.App} }, []string{
			"6 | rolled out | a:6", "4 | crashed after its rollout | a:4", "3 | rolled out | a:3", "2 | rolled out | a:2",
		}},
	} {
		s := statustest.State(released)
		tc.change(s)
		s.Application = &unstructured.Unstructured{}
		application, err := page.Of(shell.Target{Flags: []string{"--context=my cluster"}}, s, false)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, table := range all(parse(t, render(t, page.Page{Applications: []page.Application{application}, Now: now})), "table") {
			if !hasClass(table, "history") {
				continue
			}
			if heading := text(all(table, "th")[3]); strings.Contains(heading, "command") != strings.Contains(text(table), "kubectl") {
				t.Errorf("%s: the heading %q does not fit the rows", name, heading)
			}
			for _, row := range all(table, "tr")[1:] {
				cells := all(row, "td")
				got = append(got, strings.TrimSpace(text(cells[0])+" | "+text(cells[1])+" | "+text(cells[3])))
			}
		}
		if diff := cmp.Diff(tc.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestImagesAreSplitAroundTheirNameAndTag(t *testing.T) {
	for _, want := range [][]string{
		{"", "nginx", ""},
		{"registry.example:5000/team/", "api:1.2", ""},
		{"registry.example/", "api", "@sha256:0a1b"},
		{"", "api:1.2", "@sha256:0a/1b"},
	} {
		var got []string
		document := parse(t, render(t, page.Page{List: []*status.Report{{Image: strings.Join(want, "")}}, Now: now}))
		for _, part := range all(all(document, "code")[0], "span") {
			got = append(got, text(part))
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("parts of %s (-want +got):\n%s", strings.Join(want, ""), diff)
		}
	}
}
