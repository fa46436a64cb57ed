package production

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/harness"
	"mycompany.io/application-operator/test/support/suite"
)

// roleCommand is a command of the plugin, run by a user who has one built-in role in the namespace.
type roleCommand struct {
	role, arguments string
	// before is a kubectl command that an administrator runs first.
	before string
	// exit is the expected exit code, and lacks the permission that the output has to name, if any.
	exit  int
	lacks string
}

var _ = Describe("With the shipped roles, on an Application that has all five children, the plugin's command", Ordered, ContinueOnFailure, func() {
	const application = `{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: web}, spec: {image: "%s",
		port: 80, expose: ClusterIP, autoscaling: {maxReplicas: 2}, disruptionBudget: {}, route: {parentRefs: [{name: edge}], pathPrefix: %s}}}`
	var (
		// site has controllers, which the built-in roles need for their aggregation.
		site                      *harness.Environment
		namespace, plugin, folder string
	)
	kubectl := func(ctx context.Context, arguments string) {
		GinkgoHelper()
		_, err := site.Kubectl(ctx, append(strings.Fields(arguments), "--namespace="+namespace)...)
		Expect(err).NotTo(HaveOccurred())
	}

	BeforeAll(func(ctx SpecContext) {
		site = suite.Start(ctx, harness.Options{Controllers: true, Shipped: true})
		namespace = suite.CreateNamespace(ctx, site)
		Expect(site.InstallRouteCRD(ctx)).To(Succeed())
		const component = "../../../deploy/components/routes/"
		kubectl(ctx, "patch clusterrole/application-operator --type=json --patch-file="+component+"rule.yaml")
		kubectl(ctx, "apply --filename="+component+"user_role.yaml")
		kubectl(ctx, "create rolebinding view --clusterrole=view --user=view")
		kubectl(ctx, "create rolebinding edit --clusterrole=edit --user=edit")
		Expect(site.StartOperator(ctx)).To(Succeed())

		var err error
		plugin, err = harness.BuildPlugin(ctx)
		Expect(err).NotTo(HaveOccurred())
		folder = GinkgoT().TempDir()
		for file, content := range map[string]string{
			"first.yaml": fmt.Sprintf(application, "a:1", "/"),
			"image.yaml": fmt.Sprintf(application, "a:2", "/"),
			"route.yaml": fmt.Sprintf(application, "a:1", "/other"),
		} {
			Expect(os.WriteFile(filepath.Join(folder, file), []byte(content), 0o600)).To(Succeed())
		}
		kubectl(ctx, "apply --filename="+filepath.Join(folder, "first.yaml"))
		kubectl(ctx, "wait appl/web --for=condition=Ready --timeout="+harness.Timeout.String())
		Eventually(ctx, func(ctx context.Context) error {
			_, err := site.Kubectl(ctx, "get", "httproute/web", "appl/web", "--as=edit", "--namespace="+namespace)
			return err
		}).Should(Succeed())
	})

	DescribeTable("works, or names the missing permission:", func(ctx SpecContext, c roleCommand) {
		if c.before != "" {
			kubectl(ctx, c.before)
		}
		base, err := site.KubectlCommand(ctx)
		Expect(err).NotTo(HaveOccurred())
		command := exec.CommandContext(ctx, plugin, append(strings.Fields(c.arguments), "--as="+c.role, "--namespace="+namespace)...)
		command.Env, command.Dir = base.Environ(), folder
		output, _ := command.CombinedOutput()

		Expect(command.ProcessState.ExitCode()).To(Equal(c.exit), string(output))
		if c.lacks != "" {
			Expect(string(output)).To(ContainSubstring(c.lacks))
			return
		}
		Expect(string(output)).NotTo(Or(ContainSubstring("may not"), ContainSubstring("forbidden")))
	},
		func(c roleCommand) string { return c.arguments + " as " + c.role },
		Entry(nil, roleCommand{role: "view", arguments: "status web"}),
		Entry(nil, roleCommand{role: "view", arguments: "status"}),
		Entry(nil, roleCommand{role: "view", arguments: "tree web"}),
		Entry(nil, roleCommand{role: "view", arguments: "conflicts web"}),
		Entry(nil, roleCommand{role: "view", arguments: "owners web"}),
		Entry(nil, roleCommand{role: "view", arguments: "owners web --output=html"}),
		Entry(nil, roleCommand{role: "view", arguments: "diff web"}),
		Entry(nil, roleCommand{role: "view", arguments: "wait web --allow-unreachable"}),
		Entry(nil, roleCommand{role: "view", arguments: "export web", lacks: `cannot create resource "deployments"`}),
		Entry(nil, roleCommand{role: "view", arguments: "uninstall"}),
		Entry(nil, roleCommand{
			role: "view", arguments: "import plain", exit: 1, lacks: "you may not create applications",
			before: "create deployment plain --image=a:1",
		}),
		Entry(nil, roleCommand{role: "view", arguments: "diff --filename=image.yaml", exit: 2, lacks: "you may not patch applications"}),

		Entry(nil, roleCommand{role: "edit", arguments: "export web", lacks: `cannot create resource "httproutes"`}),
		Entry(nil, roleCommand{role: "edit", arguments: "import plain --adopt --yes"}),
		Entry(nil, roleCommand{role: "edit", arguments: "diff --filename=image.yaml", exit: 1}),
		Entry(nil, roleCommand{role: "edit", arguments: "conflicts --filename=image.yaml --field-manager=kubectl"}),
		Entry(nil, roleCommand{role: "edit", arguments: "diff --filename=route.yaml", exit: 1, lacks: "you lack the permission for a dry run"}),
		Entry(nil, roleCommand{role: "edit", arguments: "take web --all --yes", before: `patch service/web --patch={"spec":{"type":"NodePort"}}`}),
		Entry(nil, roleCommand{role: "edit", arguments: "keep web --all --yes", before: "set image deployment/web app=a:fix"}),
		Entry(nil, roleCommand{role: "edit", arguments: "wait web --allow-unreachable --rollback-on-failure --stable-for=0"}),
		Entry(nil, roleCommand{role: "edit", arguments: "rollback web --yes"}),
		Entry(nil, roleCommand{role: "edit", arguments: "give web --object=service --field=.spec.type --to=helm --yes"}),
		Entry(nil, roleCommand{role: "edit", arguments: "transfer service/web --from=helm --to=flux --yes"}),
		Entry(nil, roleCommand{role: "edit", arguments: "resolve web"}),
		Entry(nil, roleCommand{role: "edit", arguments: "adopt web --yes"}),
		Entry(nil, roleCommand{
			role: "edit", arguments: "take web --all --yes", exit: 1, lacks: "you may not patch httproutes",
			before: `patch httproute/web --type=merge --patch={"spec":{"parentRefs":[{"name":"other"}]}}`,
		}),
	)
})
