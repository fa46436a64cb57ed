package main

import (
	"context"
	"fmt"
	"strings"
)

const (
	// waitLimit bounds each wait; a ready cluster needs a second or two.
	waitLimit = "--timeout=3m"

	namespaceFlag = "--namespace=" + sampleNamespace
	application   = "appl/" + sampleName
	deployment    = "deployment/" + sampleName

	managersPath  = `-o=jsonpath={range .metadata.managedFields[*]}{.manager} {.operation} {.subresource}{"\n"}    {.fieldsV1}{"\n"}{end}`
	conflictsPath = `-o=jsonpath={range .status.conflicts[*]}{.kind} {.name}: {.field} belongs to {.manager} ({.operation} {.subresource}){"\n"}{end}`
	syncedPath    = `-o=jsonpath={.status.conditions[?(@.type=="Synced")]}`
	replicasPath  = `-o=jsonpath={.spec.replicas}`
)

// ownersCommand prints the Deployment with its managedFields.
var ownersCommand = []string{"get", deployment, "--show-managed-fields", "--output", "yaml", "--namespace", sampleNamespace}

// twoOwners is the README's excerpt from the output of ownersCommand, after a user has scaled the Deployment.
const twoOwners = `…
                f:image: {}
…
    manager: application-operator
    operation: Apply
…
      f:spec:
        f:replicas: {}
    manager: kubectl
    operation: Update
    subresource: scale
…
`

// removeEntry is the README's patch that removes the second entry of managedFields, provided that it is kubectl's.
const removeEntry = `[
  {"op": "test", "path": "/metadata/managedFields/1/manager", "value": "kubectl"},
  {"op": "remove", "path": "/metadata/managedFields/1"}]`

func showDeployment(ctx context.Context, t *terminal, i *installation) error {
	t.say("1. An Application becomes a Deployment and a Service.")
	if err := i.applySamples(ctx, t); err != nil {
		return err
	}
	return t.runAll(ctx,
		[]string{namespaceFlag, "wait", application, "--for=condition=Ready", waitLimit},
		[]string{namespaceFlag, "rollout", "status", deployment, waitLimit},
		[]string{namespaceFlag, "get", "appl,deployment,service,pods"},
	)
}

func showOwnership(ctx context.Context, t *terminal, _ *installation) error {
	t.say("2. The operator owns only the fields that it applied, as managedFields shows.")
	managers, err := t.kubectl(ctx, namespaceFlag, "get", deployment, "--show-managed-fields", managersPath)
	if err != nil {
		return err
	}
	return expectContains(managers, "application-operator Apply")
}

func showConflict(ctx context.Context, t *terminal, _ *installation) error {
	t.say("3. A user scales the Deployment. The operator does not revert the change, but reports a conflict.")
	if err := t.runAll(ctx,
		[]string{namespaceFlag, "scale", deployment, "--replicas=5"},
		[]string{namespaceFlag, "wait", application, "--for=condition=Synced=False", waitLimit},
		[]string{namespaceFlag, "get", application},
	); err != nil {
		return err
	}
	if err := t.excerpt(ctx, twoOwners, ownersCommand...); err != nil {
		return err
	}
	synced, err := t.kubectl(ctx, namespaceFlag, "get", application, syncedPath)
	if err != nil {
		return err
	}
	conflicts, err := t.kubectl(ctx, namespaceFlag, "get", application, conflictsPath)
	if err != nil {
		return err
	}
	live, err := t.kubectl(ctx, namespaceFlag, "get", deployment, replicasPath)
	if err != nil {
		return err
	}
	if err := expectContains(synced, "FieldConflict"); err != nil {
		return err
	}
	if err := expectContains(conflicts, "spec.replicas belongs to kubectl (Update scale)"); err != nil {
		return err
	}
	return expectEqual("replicas of the Deployment", live, "5")
}

func showResolution(ctx context.Context, t *terminal, _ *installation) error {
	t.say("4. Setting the same replica count in the Application resolves the conflict.")
	if err := t.runAll(ctx,
		[]string{namespaceFlag, "patch", application, "--type=merge", `--patch={"spec":{"replicas":5}}`},
		[]string{namespaceFlag, "wait", application, "--for=condition=Ready", waitLimit},
		[]string{namespaceFlag, "get", "appl,deployment,service,pods"},
	); err != nil {
		return err
	}
	conflicts, err := t.kubectl(ctx, namespaceFlag, "get", application, conflictsPath)
	if err != nil {
		return err
	}
	live, err := t.kubectl(ctx, namespaceFlag, "get", deployment, replicasPath)
	if err != nil {
		return err
	}
	if err := expectEqual("conflicts of the Application", conflicts, ""); err != nil {
		return err
	}
	return expectEqual("replicas of the Deployment", live, "5")
}

// showRelease removes kubectl's claim on the shared field. Otherwise the next edit of spec.replicas would conflict again.
func showRelease(ctx context.Context, t *terminal, _ *installation) error {
	t.say("5. kubectl still shares the field. Removing its entry from managedFields lets the next edit of the spec apply without a conflict.")
	if err := t.runAll(ctx,
		[]string{"patch", deployment, "--namespace", sampleNamespace, "--type=json", "--patch=" + removeEntry},
		[]string{namespaceFlag, "patch", application, "--type=merge", `--patch={"spec":{"replicas":2}}`},
		[]string{namespaceFlag, "wait", application, "--for=condition=Ready", waitLimit},
	); err != nil {
		return err
	}
	live, err := t.kubectl(ctx, namespaceFlag, "get", deployment, replicasPath)
	if err != nil {
		return err
	}
	return expectEqual("replicas of the Deployment", live, "2")
}

func expectEqual(description, got, want string) error {
	if got != want {
		return fmt.Errorf("%s: got %q, want %q", description, got, want)
	}
	return nil
}

func expectContains(got, want string) error {
	if !strings.Contains(got, want) {
		return fmt.Errorf("the output above should contain %q", want)
	}
	return nil
}
