package plugin

import (
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/test/support/suite"
)

const (
	countPath     = "Deployment web spec replicas"
	instanceLabel = " metadata labels app.kubernetes.io/instance"
)

// liveValues returns each label, annotation and value of the namespace's workloads. A key has the kind, the name and the path,
// separated by spaces.
func liveValues(ctx context.Context) map[string]string {
	GinkgoHelper()
	list := &unstructured.UnstructuredList{}
	Expect(list.UnmarshalJSON([]byte(kubectlInNamespace(ctx, "", "get", "deployment,service,hpa,pdb", "--output=json")))).To(Succeed())
	values := map[string]string{}
	var add func(path string, content value.Value)
	add = func(path string, content value.Value) {
		switch {
		case content.IsMap():
			content.AsMap().Iterate(func(name string, field value.Value) bool {
				add(path+" "+name, field)
				return true
			})
		case content.IsList():
			for i := range content.AsList().Length() {
				add(fmt.Sprint(path, " ", i), content.AsList().At(i))
			}
		case !content.IsNull():
			values[path] = fmt.Sprint(content.Unstructured())
		}
	}
	for _, object := range list.Items {
		for _, path := range []string{"metadata labels", "metadata annotations", "spec"} {
			content, _, _ := unstructured.NestedFieldNoCopy(object.Object, strings.Fields(path)...)
			add(object.GetKind()+" "+object.GetName()+" "+path, value.NewValueInterface(content))
		}
	}
	return values
}

// expectOnlyLosses compares the namespace's values with earlier ones, and returns them.
func expectOnlyLosses(ctx context.Context, way string, earlier map[string]string, permitted []string, printed result) map[string]string {
	GinkgoHelper()
	messages := printed.stderr + strings.Join(commentLine.FindAllString(printed.stdout, -1), "\n")
	values := liveValues(ctx)
	var lost []string
	for path, value := range earlier {
		if got, exists := values[path]; exists && got == value {
			continue
		}
		parts := strings.Fields(path)
		isNamed := strings.Contains(messages, parts[len(parts)-1])
		isAutoscaled := strings.HasSuffix(path, " spec replicas") && values["HorizontalPodAutoscaler "+parts[1]+" spec maxReplicas"] != ""
		isExplained := isNamed || isAutoscaled
		if !slices.Contains(permitted, path) || !isExplained {
			lost = append(lost, path+": "+value)
		}
	}
	slices.Sort(lost)
	Expect(strings.Join(lost, "\n")).To(BeEmpty(), way)
	return values
}

// chosenValues is liveValues without the values that Kubernetes has added to the manifests.
func chosenValues(ctx context.Context, manifests string) map[string]string {
	GinkgoHelper()
	values := liveValues(ctx)
	maps.DeleteFunc(values, func(path, value string) bool {
		isAllocated := chosenByCluster.MatchString(path) && !strings.Contains(manifests, ": "+value)
		return isAllocated || bookkeeping.MatchString(path)
	})
	return values
}

// createInEmptyNamespace moves the spec to a new namespace, and creates there a file that was printed for another one.
func createInEmptyNamespace(ctx context.Context, file, fileNamespace string) {
	GinkgoHelper()
	removeEverything(ctx) // frees the node ports
	namespace = suite.CreateNamespace(ctx, env)
	mustKubectl(ctx, "create", "--filename="+writeFile(strings.ReplaceAll(file, fileNamespace, namespace)))
}

var (
	commentLine = regexp.MustCompile(`(?m)^ *#.*$`)
	// chosenByCluster matches the paths of the values that Kubernetes chooses, unless a manifest has them.
	chosenByCluster = regexp.MustCompile(`(?i) clusterIP|nodePort$`)
	// bookkeeping matches the paths of the annotations of kubectl and the Deployment controller.
	bookkeeping = regexp.MustCompile(`kubernetes.io/(revision|last-applied-configuration)$`)
)
