package integration

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// The API server parses the body of an apply as YAML, even if the body is JSON.
var _ = Describe("Characters that YAML forbids or normalizes", func() {
	It("reach the Deployment unchanged when they appear in a variable's value", func(ctx SpecContext) {
		variables := []corev1.EnvVar{
			{Name: "CSI", Value: "\u009b31m"}, {Name: "NEL", Value: "a\u0085b"}, {Name: "DEL", Value: "\u007f"}, {Name: "NONE", Value: "\ufffe\uffff"},
			{Name: "BREAKS", Value: " \u2028 \u2029 \n \t "}, {Name: "BOM", Value: "\ufeff"}, {Name: "BEYOND", Value: "\U0001F600\U0010FFFF"},
		}
		app := applicationStub()
		app.Spec.Image = "registry.example/web:1"
		for _, variable := range variables {
			app.Spec.Env = append(app.Spec.Env, v1alpha1.EnvVar{Name: variable.Name, Value: &variable.Value})
		}
		Expect(env.Client.Create(ctx, app)).To(Succeed())
		Eventually(ctx, deployment).Should(HaveField("Spec.Template.Spec.Containers", HaveExactElements(HaveField("Env", Equal(variables)))))
	})
})
