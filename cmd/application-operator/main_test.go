package main

import (
	"bytes"
	"errors"
	"os"
	"os/exec"
	"strings"
	"testing"
)

// asOperator is the environment variable that makes the test binary run main, for tests that need a separate process.
const asOperator = "TEST_RUN_AS_OPERATOR"

func TestMain(m *testing.M) {
	startupTimeout = 4 * startupInterval
	if os.Getenv(asOperator) != "" {
		main()
	}
	os.Exit(m.Run())
}

// operator runs the operator as a process outside a cluster, configured only by the given environment and arguments.
func operator(t *testing.T, environment []string, args ...string) (code int, stdout, stderr string) {
	t.Helper()
	var out, errOut bytes.Buffer
	command := exec.CommandContext(t.Context(), os.Args[0], args...)
	command.Env = append([]string{asOperator + "=1", "HOME=" + t.TempDir(), "GOCOVERDIR=" + t.TempDir()}, environment...)
	command.Stdout, command.Stderr = &out, &errOut
	err := command.Run()
	exit := &exec.ExitError{}
	if err != nil && !errors.As(err, &exit) {
		t.Fatal(err)
	}
	return command.ProcessState.ExitCode(), out.String(), errOut.String()
}

func TestOperatorProcessReportsStartupErrors(t *testing.T) {
	noCRD := newAPIServer(t, nil)
	for _, c := range []struct {
		name        string
		environment []string
		args        []string
		code        int
		stdout      string
		contains    []string // in one line of stderr
	}{
		{"--version prints the version", nil, []string{"--version"}, 0, "application-operator " + version, nil},
		{"a missing cluster configuration is reported", nil, nil, 1, "", []string{"application-operator: no cluster configuration", "--kubeconfig"}},
		{"a KUBECONFIG that does not exist is reported", []string{"KUBECONFIG=/does/not/exist"}, nil, 1, "", []string{"application-operator: no cluster configuration"}},
		{"a missing CRD is reported", []string{"KUBECONFIG=" + kubeconfig(t, noCRD.URL)}, nil, 1, "", []string{"application-operator: the API server ", "CustomResourceDefinition"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			code, stdout, stderr := operator(t, c.environment, c.args...)
			if code != c.code {
				t.Errorf("exit code %d, want %d", code, c.code)
			}
			if !strings.HasPrefix(stdout, c.stdout) || (stdout == "") != (c.stdout == "") {
				t.Errorf("stdout %q, want %q", stdout, c.stdout)
			}
			if (stderr == "") != (c.contains == nil) {
				t.Errorf("stderr %q", stderr)
			}
			checkOneLine(t, "stderr", stderr, c.contains)
		})
	}
}
