package gitops

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/santhosh-tekuri/jsonschema/v6"
	"sigs.k8s.io/yaml"
)

const applicationHead = "apiVersion: application.mycompany.io/v1alpha1\nkind: Application\n"

// validator returns a function that checks a document against the shipped schema, with the library that kubeconform and Helm use.
func validator(g *WithT) func(document string) error {
	schema, err := jsonschema.NewCompiler().Compile("../../../deploy/schema/application.mycompany.io/application_v1alpha1.json")
	g.Expect(err).NotTo(HaveOccurred())
	return func(document string) error {
		encoded, err := yaml.YAMLToJSON([]byte(document))
		g.Expect(err).NotTo(HaveOccurred())
		content, err := jsonschema.UnmarshalJSON(bytes.NewReader(encoded))
		g.Expect(err).NotTo(HaveOccurred())
		return schema.Validate(content)
	}
}

func TestJSONSchemaAcceptsEverySample(t *testing.T) {
	g := NewWithT(t)
	validate := validator(g)
	count := 0
	g.Expect(filepath.WalkDir("../../../deploy/samples", func(path string, _ fs.DirEntry, err error) error {
		isTemplate := slices.Contains([]string{"templates", "helm"}, filepath.Base(filepath.Dir(path)))
		if err != nil || filepath.Ext(path) != ".yaml" || isTemplate {
			return err
		}
		content, err := os.ReadFile(path)
		for document := range strings.SplitSeq(string(content), "---\n") {
			if strings.Contains(document, applicationHead) {
				g.Expect(validate(document)).To(Succeed(), path)
				count++
			}
		}
		return err
	})).To(Succeed())
	g.Expect(count).To(BeNumerically(">=", 10))
}

func TestJSONSchemaJudgesASpecAsTheAPIServerDoes(t *testing.T) {
	g := NewWithT(t)
	validate := validator(g)
	for name, tc := range map[string]struct{ spec, mistake string }{
		"a misspelled field":                    {spec: "image: a, replica: 2", mistake: "'replica'"},
		"a misspelled field of a probe":         {spec: "image: a, readinessProbe: {httpGet: {port: 80, pth: /}}", mistake: "'pth'"},
		"a misspelled field of a list item":     {spec: "image: a, env: [{name: A, valu: b}]", mistake: "'valu'"},
		"a missing image":                       {spec: "replicas: 2", mistake: "'image'"},
		"a port that is too high":               {spec: "image: a, port: 70000", mistake: "/spec/port"},
		"a number as a label":                   {spec: "image: a, podLabels: {version: 1}", mistake: "/spec/podLabels/version"},
		"a misspelled type of Service":          {spec: "image: a, port: 80, expose: Nodeport", mistake: "'NodePort'"},
		"a misspelled policy":                   {spec: "image: a, hotfixPolicy: absorb", mistake: "'Absorb'"},
		"a misspelled protocol in a list":       {spec: "image: a, port: 80, additionalPorts: [{name: a, port: 1, protocol: udp}]", mistake: "'UDP'"},
		"an empty eviction policy":              {spec: `image: a, disruptionBudget: {unhealthyPodEvictionPolicy: ""}`},
		"null in optional fields":               {spec: "image: a, env: null, expose: null"},
		"quantities as strings and as integers": {spec: "image: a, resources: {requests: {cpu: 100m}, limits: {cpu: 1}}"},
		"a port without its default protocol":   {spec: "image: a, initContainers: [{name: b, image: b, ports: [{containerPort: 80}]}]"},
		"any field of a partial object":         {spec: "image: a, deployment: {spec: {template: {spec: {hostIPC: true, containers: [{name: app, tty: true}]}}}}"},
	} {
		err := validate(applicationHead + "metadata: {name: web, namespace: shop, labels: {team: a}}\nspec: {" + tc.spec + "}")
		if tc.mistake == "" {
			g.Expect(err).NotTo(HaveOccurred(), name)
		} else {
			g.Expect(err).To(MatchError(ContainSubstring(tc.mistake)), name)
		}
	}
}
