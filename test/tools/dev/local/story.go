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
	podsPath      = `-o=jsonpath={.spec.replicas} pods with {.spec.template.spec.containers[0].image}`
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

// The images of the tour: that of the sample, of its release, and of the hotfix.
const (
	sampleTag       = "1.29"
	releaseTag      = "1.30"
	hotfixTag       = "1.30.1"
	imageRepository = "nginxinc/nginx-unprivileged:"
)

// The beginnings of the README's messages, after the scale and after the hotfix of the image.
const (
	scaledUpMessage = `Deployment web is scaled up: "kubectl" owns replicas, which is 5 (the Application has 3). That blocks no release, and the added pods stay.`
	blockedMessage  = `Releases are blocked: in Deployment web, "kubectl-set" owns image, which is ` + imageRepository + hotfixTag
)

// The commands of the README's tour. The demo checks their effects, and `make run` prints them.
var (
	scaleCommand     = []string{"scale", deployment, "--replicas=5", "--namespace", sampleNamespace}
	scaleBackCommand = []string{"scale", deployment, "--replicas=3", "--namespace", sampleNamespace}
	hotfixCommand    = []string{"set", "image", deployment, "app=" + imageRepository + hotfixTag, "--namespace", sampleNamespace}
	listCommand      = []string{"get", "appl", "--namespace", sampleNamespace}
	podsCommand      = []string{"get", deployment, "--namespace", sampleNamespace, "--output", "wide"}
	messageCommand   = []string{"get", application, "--namespace", sampleNamespace, "--output", "jsonpath={.status.message}"}
	readyCommand     = []string{"wait", application, "--namespace", sampleNamespace, "--for=condition=Ready"}
)

// applyWithTag returns the command line that applies the sample with another image. sed stands in for the user's editor.
func applyWithTag(samples, tag string) string {
	file := shellQuote(filepath.Join(samples, sampleName+".yaml"))
	return fmt.Sprintf("sed 's/:%s/:%s/' %s | kubectl apply --server-side --filename -", sampleTag, tag, file)
}

func kubectlLine(args []string) string { return "kubectl " + shellJoin(args) }

// tour is the README's tour in steps. Its commands run in the repository's root.
var tour = []struct {
	title    string
	commands []string
}{
	{
		title:    "Add pods. The operator leaves them running, and lists a conflict.",
		commands: []string{kubectlLine(scaleCommand), kubectlLine(listCommand)},
	},
	{
		title:    "See who owns each field, and what the operator advises.",
		commands: []string{kubectlLine(ownersCommand), kubectlLine(messageCommand)},
	},
	{
		title:    "Release a new image. The added pods stay.",
		commands: []string{applyWithTag("deploy/samples", releaseTag), kubectlLine(readyCommand), kubectlLine(podsCommand)},
	},
	{
		title:    "Make a hotfix of the image, which blocks releases.",
		commands: []string{kubectlLine(hotfixCommand), kubectlLine(messageCommand)},
	},
	{
		title:    "End both hotfixes: keep the image in the file, and scale back.",
		commands: []string{applyWithTag("deploy/samples", hotfixTag), kubectlLine(readyCommand), kubectlLine(scaleBackCommand), kubectlLine(listCommand)},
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

func showAddedPods(ctx context.Context, t *terminal, _ *installation) error {
	t.say("3. A user adds pods. The operator leaves them running, and lists a conflict.")
	if err := t.runAll(ctx, scaleCommand, awaitReason("FieldsYielded"), listCommand); err != nil {
		return err
	}
	if err := t.excerpt(ctx, twoOwners, ownersCommand...); err != nil {
		return err
	}
	if err := expectOutput(ctx, t, scaledUpMessage, messageCommand...); err != nil {
		return err
	}
	return expectOutput(ctx, t, "spec.replicas belongs to kubectl (Update scale)", namespaceFlag, "get", application, conflictsPath)
}

func showRelease(ctx context.Context, t *terminal, i *installation) error {
	t.say("4. A release goes out, and the added pods stay.")
	if err := release(ctx, t, i, releaseTag); err != nil {
		return err
	}
	return expectPods(ctx, t, 5, releaseTag)
}

func showConflict(ctx context.Context, t *terminal, _ *installation) error {
	t.say("5. A user changes the image. The operator does not revert that either, and releases now wait.")
	if err := t.runAll(ctx, hotfixCommand, awaitReason("FieldConflict")); err != nil {
		return err
	}
	if err := expectOutput(ctx, t, blockedMessage, messageCommand...); err != nil {
		return err
	}
	return expectPods(ctx, t, 5, hotfixTag)
}

func showResolution(ctx context.Context, t *terminal, i *installation) error {
	t.say("6. One edit of the Application's file keeps the image, and a scale removes the added pods.")
	if err := release(ctx, t, i, hotfixTag); err != nil {
		return err
	}
	if err := t.runAll(ctx, scaleBackCommand, awaitReason("Synced"), listCommand); err != nil {
		return err
	}
	if err := expectPods(ctx, t, 3, hotfixTag); err != nil {
		return err
	}

	t.say("7. No hotfix is left, so the next release goes out.")
	if err := release(ctx, t, i, releaseTag); err != nil {
		return err
	}
	return expectPods(ctx, t, 3, releaseTag)
}

// awaitReason returns the command that waits for a reason of the condition Synced.
func awaitReason(reason string) []string {
	return []string{namespaceFlag, "wait", application, `--for=jsonpath={.status.conditions[?(@.type=="Synced")].reason}=` + reason, waitLimit}
}

// release applies the sample with another tag, and waits for its rollout.
func release(ctx context.Context, t *terminal, i *installation, tag string) error {
	if err := t.shell(ctx, applyWithTag(i.samples(), tag)); err != nil {
		return err
	}
	return t.runAll(ctx, append(readyCommand, waitLimit))
}

func expectPods(ctx context.Context, t *terminal, count int, tag string) error {
	live, err := t.kubectl(ctx, namespaceFlag, "get", deployment, podsPath)
	if err != nil {
		return err
	}
	return expectEqual("the Deployment", live, fmt.Sprint(count, " pods with ", imageRepository, tag))
}

// expectOutput runs kubectl, and returns an error if its output lacks a text.
func expectOutput(ctx context.Context, t *terminal, want string, args ...string) error {
	output, err := t.kubectl(ctx, args...)
	if err != nil {
		return err
	}
	return expectContains(output, want)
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
