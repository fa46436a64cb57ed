package verify

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
)

// A YAML block that follows a link to a sample must equal the sample file.
func TestDocsQuoteSamplesVerbatim(t *testing.T) {
	shown := regexp.MustCompile("\\]\\((\\S*/samples/\\S+\\.yaml)\\)[^\n]*\n\n```yaml\n((?s:.*?))```")
	count := 0
	for path, text := range pages(t) {
		for _, match := range shown.FindAllStringSubmatch(text, -1) {
			sample, err := os.ReadFile(filepath.Join(root, filepath.Dir(path), match[1]))
			if err != nil {
				t.Fatal(err)
			}
			if string(sample) != match[2] {
				t.Errorf("%s does not quote %s verbatim", path, match[1])
			}
			count++
		}
	}
	if count == 0 {
		t.Error("no page quotes a sample")
	}
}

func TestAPIGuideLinksEachSampleOfFields(t *testing.T) {
	samples, err := os.ReadDir(filepath.Join(root, "deploy/samples/fields"))
	if err != nil {
		t.Fatal(err)
	}
	guide := pages(t)["apis/README.md"]
	for _, sample := range samples {
		if !strings.Contains(guide, "/samples/fields/"+sample.Name()+")") {
			t.Errorf("apis/README.md does not link %s", sample.Name())
		}
	}
}

// The samples must become Ready on clusters that forbid running as root. nginx-unprivileged listens on port 8080 as a
// non-root user, whereas the standard nginx image needs root and port 80.
func TestSamplesUseANonRootImage(t *testing.T) {
	ours := "apiVersion: " + v1alpha1.SchemeGroupVersion.String() + "\nkind: " + v1alpha1.Kind + "\n" // Argo CD has Applications too
	count := 0
	err := filepath.WalkDir(filepath.Join(root, "deploy/samples"), func(path string, _ fs.DirEntry, err error) error {
		isTemplate := slices.Contains([]string{"templates", "helm"}, filepath.Base(filepath.Dir(path)))
		if err != nil || filepath.Ext(path) != ".yaml" || isTemplate {
			return err
		}
		content, err := os.ReadFile(path)
		if err != nil || !strings.Contains(string(content), ours) {
			return err
		}
		app := &v1alpha1.Application{}
		documents := strings.Split(string(content), "---\n") // the Application follows the objects that it refers to
		if err := yaml.UnmarshalStrict([]byte(documents[len(documents)-1]), app); err != nil {
			return err
		}
		count++
		if want := "nginxinc/nginx-unprivileged:"; !strings.HasPrefix(app.Spec.Image, want) {
			t.Errorf("%s: the image is %s, want the prefix %s", path, app.Spec.Image, want)
		}
		if port := app.Spec.Port; port != nil && *port != 8080 {
			t.Errorf("%s: the port is %d, want 8080", path, *port)
		}
		return nil
	})
	if err != nil || count < 8 {
		t.Errorf("%d samples, %v", count, err)
	}
}

// kustomize must rewrite a name in a short field wherever it rewrites it in spec.deployment.
func TestKustomizeConfigurationCoversShortFields(t *testing.T) {
	content, err := os.ReadFile(filepath.Join(root, "deploy/samples/gitops/kustomize.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	count := 0
	for _, field := range desired.ShortFields(&v1alpha1.Application{}) {
		if !field.Copied {
			continue
		}
		long := []string{"spec", strings.ToLower(field.Kind.Kind)}
		for _, element := range field.Path {
			if element.FieldName != nil { // kustomize's paths do not select list items
				long = append(long, *element.FieldName)
			}
		}
		for _, match := range regexp.MustCompile("path: "+strings.Join(long, "/")+`((?:/\w+)*)}`).FindAllStringSubmatch(string(content), -1) {
			count++
			if short := "spec/" + field.Name + match[1]; !strings.Contains(string(content), "path: "+short+"}") {
				t.Errorf("the configuration lacks %s", short)
			}
		}
	}
	if count == 0 {
		t.Error("no path of the configuration belongs to a short field")
	}
}
