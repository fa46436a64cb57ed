package main

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
)

const (
	// waitLimit bounds each wait; a ready cluster needs a second or two.
	waitLimit = "--timeout=3m"

	namespaceFlag = "--namespace=" + sampleNamespace
	application   = "appl/" + sampleName
	deployment    = "deployment/" + sampleName

	conflictsPath = `-o=jsonpath={range .status.conflicts[*]}{.kind} {.name}: {.field} belongs to {.manager} ({.operation} {.subresource}){"\n"}{end}`
	replicasPath  = `-o=jsonpath={.spec.replicas}`
)

// ownersCommand prints the Deployment with its managedFields.
var ownersCommand = []string{"get", deployment, "--show-managed-fields", "--output", "yaml", "--namespace", sampleNamespace}

// operatorOwnsCount is an excerpt from the output of ownersCommand, before anybody else has written.
const operatorOwnsCount = `…
        f:replicas: {}
…
                f:image: {}
…
    manager: application-operator
    operation: Apply
…
`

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

// conflictMessage begins the README's message, after a user has scaled the Deployment.
const conflictMessage = `Releases are blocked: in Deployment web, "kubectl" owns replicas, which is 5 (the Application has 3). ` +
	"To end the conflict, choose a value that works. Put it into both the Deployment and the Application's manifest or Helm values, and deploy that."

// The commands of the README's tour. The demo checks their effects, and `make run` prints them.
var (
	scaleCommand   = []string{"scale", deployment, "--replicas=5", "--namespace", sampleNamespace}
	listCommand    = []string{"get", "appl", "--namespace", sampleNamespace}
	messageCommand = []string{"get", application, "--namespace", sampleNamespace, "--output", "jsonpath={.status.message}"}
	readyCommand   = []string{"wait", application, "--namespace", sampleNamespace, "--for=condition=Ready"}
)

// applyWithCount returns the command line that applies the sample with another replica count. sed stands in for the user's editor.
func applyWithCount(samples string, count int) string {
	file := shellQuote(filepath.Join(samples, sampleName+".yaml"))
	return fmt.Sprintf("sed 's/replicas: 3/replicas: %d/' %s | kubectl apply --server-side --filename -", count, file)
}

func kubectlLine(args []string) string { return "kubectl " + shellJoin(args) }

// tour is the README's tour in steps. Its commands run in the repository's root.
var tour = []struct {
	title    string
	commands []string
}{
	{
		title:    "Scale the Deployment directly. The operator does not revert that, but reports a conflict.",
		commands: []string{kubectlLine(scaleCommand), kubectlLine(listCommand)},
	},
	{
		title:    "See who owns each field, and what the operator advises.",
		commands: []string{kubectlLine(ownersCommand), kubectlLine(messageCommand)},
	},
	{
		title:    "Keep the count in the file. The operator becomes its only owner again.",
		commands: []string{applyWithCount("deploy/samples", 5), kubectlLine(readyCommand)},
	},
	{
		title:    "Release the next change.",
		commands: []string{applyWithCount("deploy/samples", 2), kubectlLine(readyCommand)},
	},
}

// tourScript returns the tour as a shell script. echo prints each title, because zsh would run a pasted comment.
func tourScript() string {
	var script strings.Builder
	for i, step := range tour {
		fmt.Fprintf(&script, "\necho %s\n", shellQuote(fmt.Sprintf("%d. %s", i+1, step.title)))
		for _, command := range step.commands {
			fmt.Fprintln(&script, command)
		}
	}
	return script.String()
}

func showDeployment(ctx context.Context, t *terminal, i *installation) error {
	t.say("1. An Application becomes a Deployment and a Service.")
	if err := i.applySamples(ctx, t); err != nil {
		return err
	}
	return t.runAll(ctx,
		[]string{namespaceFlag, "wait", application, "--for=condition=Ready", waitLimit},
		[]string{namespaceFlag, "get", "appl,deployment,service", sampleName},
	)
}

func showOwnership(ctx context.Context, t *terminal, _ *installation) error {
	t.say("2. The operator owns only the fields that it applied, as managedFields shows.")
	return t.excerpt(ctx, operatorOwnsCount, ownersCommand...)
}

func showConflict(ctx context.Context, t *terminal, _ *installation) error {
	t.say("3. A user scales the Deployment. The operator does not revert the change, but reports a conflict.")
	if err := t.runAll(ctx,
		scaleCommand,
		[]string{namespaceFlag, "wait", application, "--for=condition=Synced=False", waitLimit},
		listCommand,
	); err != nil {
		return err
	}
	if err := t.excerpt(ctx, twoOwners, ownersCommand...); err != nil {
		return err
	}
	message, err := t.kubectl(ctx, messageCommand...)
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
	if err := expectContains(message, conflictMessage); err != nil {
		return err
	}
	if err := expectContains(conflicts, "spec.replicas belongs to kubectl (Update scale)"); err != nil {
		return err
	}
	return expectEqual("replicas of the Deployment", live, "5")
}

func showResolution(ctx context.Context, t *terminal, i *installation) error {
	t.say("4. One edit of the Application's file keeps the count and ends the conflict.")
	if err := t.shell(ctx, applyWithCount(i.samples(), 5)); err != nil {
		return err
	}
	if err := t.runAll(ctx,
		append(readyCommand, waitLimit),
		[]string{namespaceFlag, "get", application},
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

func showRelease(ctx context.Context, t *terminal, i *installation) error {
	t.say("5. kubectl no longer owns the count, so the next release goes out.")
	if err := t.shell(ctx, applyWithCount(i.samples(), 2)); err != nil {
		return err
	}
	if err := t.runAll(ctx, append(readyCommand, waitLimit)); err != nil {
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
