package main

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/test/support/golden"
)

func runPlugin(t *testing.T, args ...string) (stdout, stderr string, code int) {
	t.Helper()
	streams, _, out, errOut := genericiooptions.NewTestIOStreams()
	code = run(t.Context(), streams, args)
	return out.String(), errOut.String(), code
}

func TestVersionCommandAndFlagsPrintTheVersion(t *testing.T) {
	for _, args := range [][]string{{"version"}, {"--version"}, {"-v"}} {
		out, errOut, code := runPlugin(t, append([]string{"kubectl-application"}, args...)...)
		if code != 0 || errOut != "" || out != versionString()+"\n" || !strings.HasPrefix(out, "kubectl-application v") {
			t.Errorf("%v: %q, %q, code %d", args, out, errOut, code)
		}
	}
}

// TestUsageErrorsSetTheExitCode expects 1, or 2 from the commands for which 1 means that something was found.
func TestUsageErrorsSetTheExitCode(t *testing.T) {
	for _, test := range []struct {
		args []string
		code int
		want string
	}{
		{args: []string{"nonsense"}, code: 1, want: `error: unknown command "nonsense" for "kubectl application"` + "\n"},
		{args: []string{"conflict"}, code: 1, want: `error: unknown command "conflict" for "kubectl application"; did you mean conflicts?`},
		{args: []string{"logs", "web", "-f"}, code: 1, want: `error: unknown command "logs" for "kubectl application". To read the logs`},
		{args: []string{"history", "web"}, code: 1, want: `error: unknown command "history" for "kubectl application". To list the revisions`},
		{args: []string{"restart", "web"}, code: 1, want: `error: unknown command "restart" for "kubectl application". To replace`},
		{args: []string{"undo", "web"}, code: 1, want: `error: unknown command "undo" for "kubectl application". To return`},
		{args: []string{"get", "-o", "wide"}, code: 1, want: `error: unknown command "get" for "kubectl application". To list Applications`},
		{args: []string{"describe", "web"}, code: 1, want: `error: unknown command "describe" for "kubectl application". To see`},
		{args: []string{"--nonsense"}, code: 1, want: "error: unknown flag: --nonsense"},
		{args: []string{"owners"}, code: 1, want: "error: name an Application"},
		{args: []string{"owners", "--nonsense"}, code: 1, want: "error: unknown flag: --nonsense"},
		{args: []string{"take", "web"}, code: 1, want: "error: no field: name one with --field"},
		{args: []string{"keep", "web", "--all", "--field=.spec"}, code: 1, want: "error: --field and --all exclude each other"},
		{args: []string{"status", "--output=table"}, code: 2, want: "error: --output=table: must be one of wide, json, yaml"},
		{args: []string{"status", "web", "-A"}, code: 2, want: "error: a name and --all-namespaces exclude each other"},
		{args: []string{"owners", "web", "--color=blue"}, code: 1, want: `error: invalid argument "blue" for "--color" flag: must be auto, always or never`},
		{args: []string{"conflicts", "--nonsense"}, code: 2, want: "error: unknown flag: --nonsense"},
		{args: []string{"diff", "--nonsense"}, code: 2, want: "error: unknown flag: --nonsense"},
	} {
		out, errOut, code := runPlugin(t, append([]string{"kubectl-application"}, test.args...)...)
		if code != test.code || out != "" || !strings.HasPrefix(errOut, test.want) {
			t.Errorf("%v: %q, %q, code %d", test.args, out, errOut, code)
		}
	}
}

func TestIncompleteCommandPrintsAnExampleThatIsComplete(t *testing.T) {
	kubeconfig := filepath.Join(t.TempDir(), "missing")
	for command, wantCode := range map[string]int{
		"keep": 1, "take": 1, "give": 1, "resolve": 1, "keep cart": 1, "take cart": 1, "give cart": 1, "take --selector=app=cart": 1,
		"take cart --dry-run=client --object=service": 1, "keep cart --unset": 1, "give cart --to=keda": 1,
		"rollback": 1, "export": 1, "import": 1, "adopt": 1, "owners": 1, "transfer": 1, "diff": 2, "wait": 2,
	} {
		_, errOut, code := runPlugin(t, strings.Fields("kubectl-application "+command+" -n shop --kubeconfig="+kubeconfig)...)
		_, example, _ := strings.Cut(errOut, "\n  kubectl application ")
		if code != wantCode || !strings.HasPrefix(example, command) || !strings.Contains(example, "--namespace=shop") {
			t.Errorf("%s: %q, code %d", command, errOut, code)
		}

		// The example gets as far as reading the kubeconfig.
		_, errOut, _ = runPlugin(t, strings.Fields("kubectl-application "+example)...)
		if !strings.Contains(errOut, "stat "+kubeconfig) {
			t.Errorf("%s: %s", example, errOut)
		}
	}
}

// TestKubeconfigMayUseTheOIDCAuthProvider covers clusters with single sign-on, whose kubeconfigs often name an
// auth-provider instead of an exec plugin.
func TestKubeconfigMayUseTheOIDCAuthProvider(t *testing.T) {
	kubeconfig := filepath.Join(t.TempDir(), "config")
	err := os.WriteFile(kubeconfig, []byte(`{apiVersion: v1, kind: Config, current-context: a,
contexts: [{name: a, context: {cluster: a, user: a}}],
clusters: [{name: a, cluster: {server: "https://127.0.0.1:1"}}],
users: [{name: a, user: {auth-provider: {name: oidc, config: {idp-issuer-url: "https://127.0.0.1:1", client-id: a}}}}]}`), 0o600)
	if err != nil {
		t.Fatal(err)
	}
	if _, errOut, _ := runPlugin(t, "kubectl-application", "status", "--kubeconfig="+kubeconfig); !strings.Contains(errOut, "127.0.0.1:1") {
		t.Error(errOut)
	}
}

// TestPluginPrintsCompletionsWhenRunUnderCompleterName imitates kubectl, which starts the completer with the words to
// complete.
func TestPluginPrintsCompletionsWhenRunUnderCompleterName(t *testing.T) {
	for name, want := range map[string]bool{
		"/usr/bin/kubectl_complete-application":   true,
		"kubectl_complete-application.exe":        true,
		"/home/me/kubectl-application":            false,
		"/kubectl_complete-application/something": false,
	} {
		if got := arguments([]string{name, "own"}); slices.Equal(got, []string{cobra.ShellCompRequestCmd, "own"}) != want {
			t.Errorf("%s: %v", name, got)
		}
	}
	out, _, code := runPlugin(t, completer, "own")
	if code != 0 || !strings.HasPrefix(out, "owners\t") {
		t.Errorf("%q, code %d", out, code)
	}
}

var commitName = regexp.MustCompile(`\b[0-9a-f]{7,40}\b`)

func TestEveryCommandHasHelpExamplesAndCompletion(t *testing.T) {
	root := newRootCommand(cli.NewFactory(genericiooptions.NewTestIOStreamsDiscard()))
	for _, command := range root.Commands() {
		if command.Hidden {
			continue
		}
		if command.Short == "" || command.Long == "" || !strings.Contains(command.Example, "kubectl application "+command.Name()) {
			t.Errorf("%s has no description, or no example", command.Name())
		}
		if command.ValidArgsFunction == nil {
			t.Errorf("%s offers files as arguments", command.Name())
		}
		command.LocalFlags().VisitAll(func(f *pflag.Flag) {
			if f.Usage == "" {
				t.Errorf("%s --%s is not explained", command.Name(), f.Name)
			}
		})
		help, _, code := runPlugin(t, "kubectl-application", command.Name(), "--help")
		if code != 0 || !strings.Contains(help, "\n  kubectl application "+command.Name()) {
			t.Errorf("%s --help: code %d\n%s", command.Name(), code, help)
		}
		for line := range strings.Lines(help) {
			if strings.Contains(line, "kubectl-application ") {
				t.Errorf("%s --help names the binary: %s", command.Name(), line)
			}
			if commitName.MatchString(line) {
				t.Errorf("%s --help names a commit: %s", command.Name(), line)
			}
		}
	}
}

// TestHelpTextsMatchGoldenFiles pins the help texts that the README and users quote.
func TestHelpTextsMatchGoldenFiles(t *testing.T) {
	for _, name := range []string{"status", "owners", "tree", "version", "options"} {
		help, _, _ := runPlugin(t, "kubectl-application", name, "--help")
		golden.Check(t, name+".help.txt", help)
	}
}

func TestOptionsCommandListsTheGlobalFlags(t *testing.T) {
	out, _, code := runPlugin(t, "kubectl-application", "options")
	if code != 0 {
		t.Fatalf("code %d", code)
	}
	for _, flag := range []string{"--kubeconfig", "--context", "-n, --namespace", "--as ", "--as-group", "--request-timeout", "--color"} {
		if !strings.Contains(out, flag) {
			t.Errorf("%s is missing", flag)
		}
	}
}

func TestHelpOfWaitFitsAStandardTerminal(t *testing.T) {
	help, _, _ := runPlugin(t, "kubectl-application", "wait", "--help")
	for line := range strings.SplitSeq(help, "\n") {
		if len(line) > 80 {
			t.Errorf("%d columns: %s", len(line), line)
		}
	}
}
