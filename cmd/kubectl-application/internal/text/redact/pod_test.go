package redact_test

import (
	"cmp"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/redact"
)

// podOf returns a pod with one container, which has a variable for each value.
func podOf(container corev1.Container, values ...string) *redact.Pod {
	container.Name = "main"
	for _, value := range values {
		container.Env = append(container.Env, corev1.EnvVar{Name: "VALUE", Value: value})
	}
	return &redact.Pod{Spec: corev1.PodSpec{Containers: []corev1.Container{container}}}
}

// expectStartError checks the visible part of a runtime's message, and that hiding it again changes nothing.
func expectStartError(t *testing.T, pod *redact.Pod, message, want string) {
	t.Helper()
	if got := pod.Termination("main", "StartError", message); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if again := pod.Termination("main", "StartError", want); again != want {
		t.Errorf("hiding it again gives %q, want %q", again, want)
	}
}

func TestAFailedStartKeepsAPathThatHasAVariablesValue(t *testing.T) {
	missing := func(path string) string { return `exec: "` + path + `": stat ` + path + ": no such file or directory" }
	for _, c := range []struct{ name, value, path, want string }{
		{name: "a short folder", value: "/app", path: "/app/serve", want: "/app/serve"},
		{name: "a file that begins like a short folder", value: "/app", path: "/app-server", want: "/app-server"},
		{name: "a long folder", value: "/opt/shop", path: "/opt/shop/bin/serve", want: "***/bin/serve"},
		{name: "the name of a folder", value: "shop", path: "/opt/shop/serve", want: "/opt/***/serve"},
		{name: "a part of a file's name", value: "shop", path: "/bin/shop-server", want: "/bin/***-server"},
		{name: "a value twice in a row", value: "Zq7", path: "/Zq7/Zq7/Zq7/serve", want: "/***/***/***/serve"},
	} {
		t.Run(c.name, func(t *testing.T) {
			expectStartError(t, podOf(corev1.Container{}, c.value), missing(c.path), missing(c.want))
		})
	}
}

func TestAShortValueIsHiddenBesideASlashOrAHyphen(t *testing.T) {
	pod := podOf(corev1.Container{}, "Zq7", "swordfish", "/Xy9")
	for _, c := range []struct{ name, message, want string }{
		{name: "the end of a path", message: "cannot open /run/keys/Zq7", want: "cannot open /run/keys/***"},
		{name: "a word in a path", message: "cannot open /run/swordfish/key", want: "cannot open /run/***/key"},
		{name: "a flag", message: "unknown flag -Zq7 or --key-swordfish", want: "unknown flag -*** or --key-***"},
		{name: "a login", message: "no login for scott/Zq7@db", want: "no login for scott/***@db"},
		{name: "the host of a URL", message: "cannot reach https://Zq7-eu.test", want: "cannot reach https://***-eu.test"},
		{name: "a URL without a scheme", message: "cannot reach hooks.test/Zq7", want: "cannot reach hooks.test/***"},
		{name: "a value that begins with a slash", message: "cannot use /Xy9 here", want: "cannot use *** here"},
		{name: "a command line that begins with a path", message: `exec: "/Zq7/run -ppw": permission denied`, want: "exec: ***: permission denied"},
	} {
		t.Run(c.name, func(t *testing.T) { expectStartError(t, pod, c.message, c.want) })
	}
}

func TestAFailedStartKeepsALiteralProgramBesideAVariable(t *testing.T) {
	for _, c := range []struct {
		name          string
		command, args []string
		message, want string
	}{
		{
			name: "a variable in an argument", command: []string{"/app/serve"}, args: []string{"--key=$(KEY)"},
			message: `exec: "/app/serve": permission denied`,
		},
		{
			name: "a variable in the command", command: []string{"serve", "$(KEY)"},
			message: "executable file `serve` not found in $PATH",
		},
		{
			name: "the expanded argument after the program", command: []string{"serve", "$(KEY)"},
			message: `exec: "serve": cannot pass hunter2: invalid argument`, want: `exec: "serve": ***: invalid argument`,
		},
		{
			name: "a variable as the program", command: []string{"$(KEY)"},
			message: `exec: "hunter2": permission denied`, want: "***: permission denied",
		},
		{
			name: "a later word of the command", command: []string{"serve", "hunter2", "$(KEY)"},
			message: `exec: "hunter2": permission denied`, want: "***: permission denied",
		},
		{
			name: "the first argument without a command", args: []string{"hunter2", "$(KEY)"},
			message: `exec: "hunter2": permission denied`, want: "***: permission denied",
		},
		{
			name: "a whole command line as the program", command: []string{"serve -phunter2", "$(KEY)"},
			message: `exec: "serve -phunter2": permission denied`, want: "***: permission denied",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			expectStartError(t, podOf(corev1.Container{Command: c.command, Args: c.args}), c.message, cmp.Or(c.want, c.message))
		})
	}
}

func TestTheOutputOfAProbeKeepsItsCauseBeforeAFinalNewline(t *testing.T) {
	const failed = "Readiness probe failed: "
	pod := podOf(corev1.Container{ReadinessProbe: &corev1.Probe{Exec: &corev1.ExecAction{Command: []string{"check"}}}})
	for _, c := range []struct{ name, output, want string }{
		{name: "a gRPC service", output: "rpc error: code = NotFound desc = unknown service\n"},
		{name: "a closed connection", output: "no login with pw: EOF\n", want: "***: EOF\n"},
		{name: "a line of Windows", output: "no login with pw: EOF\r\n", want: "***: EOF\r\n"},
		{name: "a value on the next line", output: "no login: EOF\npw\n", want: "***\n"},
	} {
		got := pod.Event(&corev1.Event{Reason: "Unhealthy", Message: failed + c.output})
		if want := failed + cmp.Or(c.want, c.output); got != want {
			t.Errorf("%s: got %q, want %q", c.name, got, want)
		}
	}
}

func TestAVirtualNodeNamesAMissingSecretOrConfigMap(t *testing.T) {
	for _, c := range []struct{ name, message, want string }{
		{name: "a Secret", message: `secret "db" not found`},
		{name: "a ConfigMap", message: `configmap "flags" not found`},
		{name: "a text after the sentence", message: `secret "db" not found for pw`, want: "*** not found ***"},
		{name: "a text before the sentence", message: `pw: secret "db" not found`, want: "*** not found"},
		{name: "a quotation that is no name", message: `secret "key=pw" not found`, want: "*** not found"},
	} {
		event := &corev1.Event{Reason: "ProviderFailed", Message: c.message, Source: corev1.EventSource{Component: "virtual-kubelet"}}
		if got, want := podOf(corev1.Container{}).Event(event), cmp.Or(c.want, c.message); got != want {
			t.Errorf("%s: got %q, want %q", c.name, got, want)
		}
	}
}

func TestLastWordsAboutAMissingSecretAreHidden(t *testing.T) {
	got := podOf(corev1.Container{}).Termination("main", "Error", `secret "hunter2" not found`)
	if want := "*** not found"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
