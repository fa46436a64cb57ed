package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"text/tabwriter"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/harness"
)

const (
	// yardstick prints the objects that the plugin's lists read.
	yardstick = "get appl,deploy,svc --output=yaml --show-managed-fields"

	contestedSpec = `{image: 'registry.example/web:1', replicas: 1, port: 8080, expose: ClusterIP, env: [{name: MODE, value: normal}],
  resources: {requests: {cpu: 10m, memory: 16Mi}}, readinessProbe: {httpGet: {path: /ready, port: 8080}}}`
)

// conflictingPatches are strategic merge patches. The Applications get them in turn, and each causes one conflict.
var conflictingPatches = []string{
	`{"spec": {"template": {"spec": {"containers": [{"name": "app", "image": "registry.example/web:hotfix"}]}}}}`,
	`{"spec": {"replicas": 2}}`,
	`{"spec": {"template": {"spec": {"containers": [{"name": "app", "env": [{"name": "MODE", "value": "safe"}]}]}}}}`,
}

var pluginCommands = []string{
	"conflicts", "conflicts --output=table", "conflicts --output=json", "status", "status --output=json", "tree",
	"status web-0", "conflicts web-0", "owners web-0", "diff web-0",
	"keep web-0 --all --dry-run=client", "take web-0 --all --dry-run=client", "take --all-applications --all --dry-run=client",
}

// An invocation is a program with its arguments. An empty program is kubectl.
type invocation struct {
	program, command string
}

// measurePlugin compares the CPU time of the plugin's commands with that of kubectl, among Applications that have one conflict each.
func measurePlugin(ctx context.Context, sizes, baseline string, rounds int) error {
	counts, err := numbers(sizes)
	if err != nil {
		return fmt.Errorf("-sizes: %w", err)
	}
	plugin, err := harness.BuildPlugin(ctx)
	if err != nil {
		return err
	}
	calls := []invocation{{command: yardstick}}
	for _, command := range pluginCommands {
		calls = append(calls, invocation{program: plugin, command: command})
		if baseline != "" {
			calls = append(calls, invocation{program: baseline, command: command})
		}
	}
	table := tabwriter.NewWriter(os.Stdout, 0, 0, 1, ' ', 0)
	fmt.Fprintln(table, "| Applications\t| command\t| CPU, s\t| times kubectl\t| baseline: CPU, s\t| times kubectl\t|")
	fmt.Fprintln(table, "| ---\t| ---\t| ---\t| ---\t| ---\t| ---\t|")
	for _, count := range counts {
		if err := withTestbed(ctx, harness.Options{Controllers: true}, func(ctx context.Context, b *testbed) error {
			if err := b.contest(ctx, count); err != nil {
				return err
			}
			seconds, err := b.medianCPU(ctx, calls, rounds)
			if err != nil {
				return err
			}
			kubectl := seconds[invocation{command: yardstick}]
			fmt.Fprintf(table, "| %d\t| kubectl %s\t| %.2f\t|\t|\t|\t|\n", count, yardstick, kubectl)
			for _, command := range pluginCommands {
				fmt.Fprintf(table, "| %d\t| %s\t|", count, command)
				for _, program := range []string{plugin, baseline} {
					if program == "" {
						fmt.Fprint(table, "\t|\t|")
						continue
					}
					own := seconds[invocation{program: program, command: command}]
					fmt.Fprintf(table, " %.2f\t| %.1f\t|", own, own/kubectl)
				}
				fmt.Fprintln(table)
			}
			return nil
		}); err != nil {
			return err
		}
	}
	return table.Flush()
}

// contest rolls out some Applications, gives each a hotfix, and waits until those have rolled out too.
func (b *testbed) contest(ctx context.Context, count int) error {
	if err := b.StartOperator(ctx); err != nil {
		return err
	}
	b.ready = metav1.ConditionTrue
	if err := errors.Join(b.apply(ctx, "web", count, contestedSpec), b.waitUntilSettled(ctx)); err != nil {
		return err
	}
	for i := range count {
		deployment := &appsv1.Deployment{Namespace: b.namespace, Name: fmt.Sprint("web-", i)}
		patch := client.RawPatch(types.StrategicMergePatchType, []byte(conflictingPatches[i%len(conflictingPatches)]))
		if err := b.Client.Patch(ctx, deployment, patch, client.FieldOwner("kubectl-edit")); err != nil {
			return err
		}
	}
	return wait.PollUntilContextTimeout(ctx, time.Second, settleTimeout, true, func(ctx context.Context) (bool, error) {
		list := &v1alpha1.ApplicationList{}
		if err := b.Client.List(ctx, list, client.InNamespace(b.namespace)); err != nil {
			return false, err
		}
		for i := range list.Items {
			status := &list.Items[i].Status
			pods := status.DeploymentStatus
			if len(status.Conflicts) != 1 || pods == nil || pods.ObservedGeneration < 2 || pods.UpdatedReplicas != pods.Replicas {
				return false, nil
			}
		}
		return true, nil
	})
}

// medianCPU returns the CPU seconds of each invocation. Each round runs all of them, so that a change in the machine's speed affects them alike.
// A first round, which fills the discovery cache, does not count.
func (b *testbed) medianCPU(ctx context.Context, calls []invocation, rounds int) (map[invocation]float64, error) {
	times := map[invocation][]time.Duration{}
	for range rounds + 1 {
		for _, call := range calls {
			used, err := b.invoke(ctx, call)
			if err != nil {
				return nil, err
			}
			times[call] = append(times[call], used)
		}
	}
	medians := map[invocation]float64{}
	for call, all := range times {
		medians[call] = quantile(all[1:], 50).Seconds()
	}
	return medians, nil
}

// invoke runs a program to its end, and returns its CPU time.
func (b *testbed) invoke(ctx context.Context, call invocation) (time.Duration, error) {
	run, err := b.KubectlCommand(ctx, append(strings.Fields(call.command), "--namespace="+b.namespace)...)
	if err != nil {
		return 0, err
	}
	if call.program != "" {
		run.Path = call.program
	}
	var stderr bytes.Buffer
	run.Stderr = &stderr
	err = run.Run()

	// The exit code 1 means that there are conflicts.
	if _, hasExited := errors.AsType[*exec.ExitError](err); err != nil && !hasExited || strings.Contains(stderr.String(), "error:") {
		return 0, fmt.Errorf("%s: %w: %s", call.command, err, &stderr)
	}
	return run.ProcessState.UserTime() + run.ProcessState.SystemTime(), nil
}
