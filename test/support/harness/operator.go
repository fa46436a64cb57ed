package harness

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

// UseReleaseBuild selects the binary for later operator starts: the release build if shipped is set, and otherwise the
// build with the race detector. The release build starts three times faster.
func (e *Environment) UseReleaseBuild(ctx context.Context, shipped bool) error {
	if e.binaries[shipped] == "" {
		root, err := repositoryRoot()
		if err != nil {
			return err
		}
		if e.binaries[shipped], err = buildOperator(ctx, root, shipped); err != nil {
			return err
		}
	}
	e.binary = e.binaries[shipped]
	return nil
}

// UseBinary selects the binary at path for later operator starts, until the next call of UseReleaseBuild.
func (e *Environment) UseBinary(path string) { e.binary = path }

// StartOperator starts the operator with additional flags, and waits until it is ready.
func (e *Environment) StartOperator(ctx context.Context, flags ...string) error {
	return e.start(ctx, e.kubeconfig, flags...)
}

// StartOperatorThrough is like StartOperator, but connects the operator to the proxy at the given URL. The proxy must
// authenticate as OperatorUser.
func (e *Environment) StartOperatorThrough(ctx context.Context, proxy string, flags ...string) error {
	kubeconfig, err := e.KubeconfigOf("proxy", &rest.Config{Host: proxy})
	if err != nil {
		return err
	}
	return e.start(ctx, kubeconfig, flags...)
}

func (e *Environment) start(ctx context.Context, kubeconfig string, flags ...string) error {
	if e.operator != nil {
		return errors.New("the operator is already running")
	}
	var err error
	if e.metrics, err = e.ReserveAddress(); err != nil {
		return err
	}
	for _, flag := range flags {
		if address, found := strings.CutPrefix(flag, "--metrics-bind-address="); found {
			e.metrics = address
		}
	}
	process, err := e.launch(ctx, OperatorUser, kubeconfig, append([]string{"--metrics-bind-address=" + e.metrics}, flags...)...)
	e.operator = process
	if err != nil {
		return err
	}
	return waitServing(ctx, process, "http://"+e.metrics+"/metrics") // the metrics server may start after /readyz succeeds
}

// launch starts an operator process and waits until it is ready. If the process started, it is returned even with an error.
func (e *Environment) launch(ctx context.Context, user, kubeconfig string, flags ...string) (*cluster.Process, error) {
	if err := e.awaitInstalled(ctx, user, flags); err != nil {
		return nil, err
	}
	address, err := e.ReserveAddress()
	if err != nil {
		return nil, err
	}
	e.starts++
	process, err := e.StartProcess(cluster.ProcessOptions{
		Name: fmt.Sprintf("application-operator-%d", e.starts),
		Path: e.binary,
		Args: append([]string{
			"--kubeconfig=" + kubeconfig,
			"--metrics-bind-address=0",
			"--metrics-secure=false",
			"--health-probe-bind-address=" + address,
			"--zap-encoder=console",
			"--zap-time-encoding=rfc3339nano",
		}, flags...),
		Output: e.output,
		// Exit at the first data race, and skip the one-second sleep that binaries built with -race add at exit.
		Env: append([]string{"GORACE=halt_on_error=1 atexit_sleep_ms=0"}, e.env...),
	})
	if err != nil {
		return nil, err
	}
	return process, waitServing(ctx, process, "http://"+address+"/readyz")
}

// awaitInstalled waits until the API server serves Applications and allows the user to list them. An operator that
// starts earlier exits.
func (e *Environment) awaitInstalled(ctx context.Context, user string, flags []string) error {
	namespaces := []string{""} // all namespaces
	for _, flag := range flags {
		if names, found := strings.CutPrefix(flag, "--watch-namespaces="); found {
			namespaces = strings.Split(names, ",")
		}
	}
	var notReady error
	err := wait.PollUntilContextTimeout(ctx, 10*time.Millisecond, Timeout, true, func(ctx context.Context) (bool, error) {
		notReady = e.Client.List(ctx, &v1alpha1.ApplicationList{}, client.Limit(1))
		for _, namespace := range namespaces {
			review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{User: user, ResourceAttributes: &authorizationv1.ResourceAttributes{
				Namespace: namespace, Verb: "list", Group: v1alpha1.GroupName, Resource: v1alpha1.Resource,
			}}}
			if err := e.Client.Create(ctx, review); err != nil || !review.Status.Allowed {
				notReady = errors.Join(notReady, err, fmt.Errorf("%s may not list Applications in namespace %q", user, namespace))
			}
		}
		return notReady == nil, nil
	})
	if err != nil {
		return fmt.Errorf("waiting for the operator's installation: %w", errors.Join(err, notReady))
	}
	return nil
}

// waitServing waits until a GET of the URL returns 200. It fails early if the operator exits.
func waitServing(ctx context.Context, operator *cluster.Process, url string) error {
	err := wait.PollUntilContextTimeout(ctx, 50*time.Millisecond, Timeout, true, func(ctx context.Context) (bool, error) {
		select {
		case <-operator.Done():
			return false, fmt.Errorf("the operator exited: %w", operator.Err())
		default:
		}
		request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
		if err != nil {
			return false, err
		}
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			return false, nil // not listening yet
		}
		defer response.Body.Close()
		return response.StatusCode == http.StatusOK, nil
	})
	if err != nil {
		log, _ := os.ReadFile(operator.Log())
		return fmt.Errorf("waiting for the operator to respond at %s: %w\n%s", url, err, log)
	}
	return nil
}

// StopOperator stops the operator gracefully. It returns an error unless the operator exits with code 0.
func (e *Environment) StopOperator() error {
	process := e.operator
	if process == nil {
		return nil
	}
	e.operator = nil
	return process.Stop()
}

// KillOperator kills the operator with SIGKILL, as in a crash.
func (e *Environment) KillOperator() {
	if e.operator != nil {
		_ = e.operator.Kill() // the next line waits for the exit
		<-e.operator.Done()
		e.operator = nil
	}
}

// RestartOperator stops the operator gracefully and starts it again.
func (e *Environment) RestartOperator(ctx context.Context, flags ...string) error {
	if err := e.StopOperator(); err != nil {
		return err
	}
	return e.StartOperator(ctx, flags...)
}

// OperatorLog returns the running operator's log so far.
func (e *Environment) OperatorLog() (string, error) {
	if e.operator == nil {
		return "", errors.New("the operator is not running")
	}
	log, err := os.ReadFile(e.operator.Log())
	return string(log), err
}

// OperatorPid returns the running operator's process id, 0 if there is none.
func (e *Environment) OperatorPid() int {
	if e.operator == nil {
		return 0
	}
	return e.operator.Pid()
}

// OperatorCommand returns the operator's command, not yet started, for tests of the command line itself.
func (e *Environment) OperatorCommand(ctx context.Context, args ...string) *exec.Cmd {
	return exec.CommandContext(ctx, e.binary, args...)
}

// repositoryRoot searches upwards from the working directory for the root of the repository.
func repositoryRoot() (string, error) {
	dir, err := os.Getwd()
	for ; err == nil && dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, statErr := os.Stat(filepath.Join(dir, "applyconfigs")); statErr == nil {
			return dir, nil
		}
	}
	return "", errors.Join(errors.New("not inside the repository"), err)
}
