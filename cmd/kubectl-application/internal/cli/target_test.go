package cli

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/spf13/pflag"
	"k8s.io/cli-runtime/pkg/genericiooptions"
)

// TestPrintedCommandsRepeatConnectionFlagsWithoutSecrets checks that a printed command addresses the same cluster as
// the same user, and contains no token or password.
func TestPrintedCommandsRepeatConnectionFlagsWithoutSecrets(t *testing.T) {
	for want, args := range map[string][]string{
		"kubectl x --namespace=shop":                                                  {"--color=never", "-n", "other"},
		"kubectl x --namespace=shop --cluster=staging --user=admin":                   {"--user=admin", "--cluster", "staging"},
		"kubectl x --namespace=shop --as=jane --as-group=a --as-group=b,c":            {"--as=jane", "--as-group=a", "--as-group=b,c"},
		"kubectl x --namespace=shop --insecure-skip-tls-verify=true --server=h:1":     {"-s", "h:1", "--insecure-skip-tls-verify"},
		"kubectl x --namespace=shop --proxy-url=http://me:xxxxx@p --token=YOUR-TOKEN": {"--token=secret", "--proxy-url=http://me:secret@p"},
	} {
		f := NewFactory(genericiooptions.NewTestIOStreamsDiscard())
		flags := pflag.NewFlagSet("", pflag.ContinueOnError)
		f.AddFlags(flags)
		if err := flags.Parse(args); err != nil {
			t.Fatal(err)
		}
		if got := f.Target("shop").Kubectl("x"); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

// TestPinContextSurvivesAContextSwitch checks that a command that is pasted from a page addresses the cluster that the
// page shows, even after the current context has changed.
func TestPinContextSurvivesAContextSwitch(t *testing.T) {
	file := filepath.Join(t.TempDir(), "config")
	t.Setenv("KUBECONFIG", file)
	use := func(context string) {
		if err := os.WriteFile(file, []byte("{apiVersion: v1, kind: Config, current-context: "+context+", contexts: [{name: a}, {name: b}]}"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, tc := range []struct {
		current, want string
		args          []string
	}{
		{current: "a", want: "kubectl x --namespace=shop --context=a"},
		{current: "a", args: []string{"--context=b"}, want: "kubectl x --namespace=shop --context=b"},
		{current: `""`, want: "kubectl x --namespace=shop"},
	} {
		use(tc.current)
		f := NewFactory(genericiooptions.NewTestIOStreamsDiscard())
		flags := pflag.NewFlagSet("", pflag.ContinueOnError)
		f.AddFlags(flags)
		if err := flags.Parse(tc.args); err != nil {
			t.Fatal(err)
		}
		if err := f.PinContext(); err != nil {
			t.Fatal(err)
		}
		use("b")
		if got := f.Target("shop").Kubectl("x"); got != tc.want {
			t.Errorf("got  %s\nwant %s", got, tc.want)
		}
	}
}

// TestDeletionTargetNamesTheKubeconfig checks that a command that is pasted into another terminal cannot delete objects
// in that terminal's cluster.
func TestDeletionTargetNamesTheKubeconfig(t *testing.T) {
	t.Setenv("KUBECONFIG", "staging:more")
	for want, args := range map[string][]string{
		"KUBECONFIG=staging:more kubectl x --namespace=shop": nil,
		"kubectl x --namespace=shop --kubeconfig=other":      {"--kubeconfig=other"},
	} {
		f := NewFactory(genericiooptions.NewTestIOStreamsDiscard())
		flags := pflag.NewFlagSet("", pflag.ContinueOnError)
		f.AddFlags(flags)
		if err := flags.Parse(args); err != nil {
			t.Fatal(err)
		}
		if got := f.DeletionTarget("shop").Kubectl("x"); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}
