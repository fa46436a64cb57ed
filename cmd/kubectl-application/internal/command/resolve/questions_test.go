package resolve

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children/childtest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

func TestQuestionWarnsOfAutoscaler(t *testing.T) {
	var out, prompts bytes.Buffer
	o := &options{factory: cli.NewFactory(genericiooptions.IOStreams{In: strings.NewReader("s\n"), Out: &out, ErrOut: &prompts})}
	if err := (&decisions{options: o}).ask(t.Context(), childtest.StateOf(t, childtest.Scaled(t, managedfields.Autoscaler.Name))); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(prompts.String(), "\n"+words.AutoscalerWarning+".\nKeep, take") {
		t.Errorf("resolve does not warn:\n%s", prompts.String())
	}
}

// TestFieldsThatBlockOneDesiredFieldShareAQuestion covers the two fields of an httpGet probe that exclude an exec
// probe.
func TestFieldsThatBlockOneDesiredFieldShareAQuestion(t *testing.T) {
	child := childtest.New(t).Overwrite("mesh",
		"spec: {template: {spec: {containers: [{name: app, livenessProbe: {httpGet: {path: /, port: 80}}}]}}}").
		Child("{image: ours, replicas: 3, livenessProbe: {exec: {command: [x]}}}")
	var prompts bytes.Buffer
	streams := genericiooptions.IOStreams{In: strings.NewReader("t\ns\n"), Out: &prompts, ErrOut: &prompts}
	d := &decisions{options: &options{factory: cli.NewFactory(streams)}}
	if err := d.ask(t.Context(), childtest.StateOf(t, child)); err != nil {
		t.Fatalf("%v:\n%s", err, prompts.String())
	}
	expectEqual(t, "the list of fields to take", strings.Join(d.take.Fields[appobject.Deployment], " "), childtest.Container+".livenessProbe.exec")
	expectEqual(t, "the number of questions", fmt.Sprint(strings.Count(prompts.String(), "[k/t/s]")), "1")
	expectEqual(t, "the number of shown fields", fmt.Sprint(strings.Count(prompts.String(), "    Live ")), "2")
}

// askAbout answers the questions on the conflicts that a partial Deployment causes. It also returns the questions.
func askAbout(t *testing.T, o *options, theirs, answers string) (*decisions, string) {
	t.Helper()
	var prompts bytes.Buffer
	o.factory = cli.NewFactory(genericiooptions.IOStreams{In: strings.NewReader(answers), Out: &prompts, ErrOut: &prompts})
	d := &decisions{options: o}
	child := childtest.New(t).Overwrite("kubectl", theirs).Child(childtest.Spec)
	if err := d.ask(t.Context(), childtest.StateOf(t, child)); err != nil {
		t.Fatalf("%v:\n%s", err, &prompts)
	}
	return d, prompts.String()
}

func TestQuestionShowsAVariableOnlyWithoutRedact(t *testing.T) {
	const theirs = "spec: {template: {spec: {containers: [{name: app, env: [{name: A, value: password}]}]}}}"
	for _, redact := range []bool{false, true} {
		_, questions := askAbout(t, &options{redact: redact}, theirs, "s\n")
		if isShown := strings.Contains(questions, "password"); isShown == redact {
			t.Errorf("with --redact=%t, the value is shown: %t\n%s", redact, isShown, questions)
		}
	}
}

func TestOnlyASingleCapitalLetterAnswersAllQuestions(t *testing.T) {
	for answer, want := range map[string]string{
		"t":    childtest.Replicas,
		"Take": childtest.Replicas,
		"TAKE": childtest.Replicas,
		"T":    childtest.Replicas + " " + childtest.Image,
	} {
		d, _ := askAbout(t, &options{}, childtest.Theirs, answer+"\ns\n")
		expectEqual(t, "after "+answer+", the list of fields to take", strings.Join(d.take.Fields[appobject.Deployment], " "), want)
	}
}

func expectEqual(t *testing.T, name, got, want string) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s differs (-want +got):\n%s", name, diff)
	}
}
