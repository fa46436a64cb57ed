package importer

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/kustomize/kyaml/kio"
	kyaml "sigs.k8s.io/kustomize/kyaml/yaml"
)

// markedValues finds the markers as Flux does: JSON in the line comment of a scalar. Each key is the object's name and a path.
func markedValues(t *testing.T, documents string) map[string]string {
	t.Helper()
	objects, err := kio.FromBytes([]byte(documents))
	if err != nil {
		t.Fatalf("%v:\n%s", err, documents)
	}
	policies := map[string]string{}
	var walk func(path string, node *kyaml.Node)
	walk = func(path string, node *kyaml.Node) {
		var marker map[string]string
		if node.Kind == kyaml.ScalarNode && json.Unmarshal([]byte(strings.TrimLeft(node.LineComment, "#")), &marker) == nil {
			policies[path] = marker["$imagepolicy"]
		}
		for n, child := range node.Content {
			if node.Kind == kyaml.SequenceNode {
				walk(fmt.Sprintf("%s[%d]", path, n), child)
			} else if n%2 == 1 {
				walk(path+"."+node.Content[n-1].Value, child)
			}
		}
	}
	for _, object := range objects {
		walk(object.GetName(), object.YNode())
	}
	return policies
}

func mark(policy string) string { return ` # {"$imagepolicy": "` + policy + `"}` }

// withPod returns a Deployment whose pod has the given lines.
func withPod(name string, lines ...string) string {
	return fmt.Sprintf(`apiVersion: apps/v1
kind: Deployment
metadata: {name: %[1]s}
spec:
  selector: {matchLabels: {app: %[1]s}}
  template:
    metadata:
      labels:
        app: %[1]s
    spec:
      %[2]s
`, name, strings.Join(lines, "\n      "))
}

func TestImagePolicyMarkersStayOnTheirValues(t *testing.T) {
	const others = "web.spec.deployment.spec.template.spec.containers"
	web := withPod("web", "containers:", "- name: web", "  image: shop:1"+mark("f:shop"))
	api := withPod("api", "containers:", "- name: web", "  image: shop:1"+mark("f:api"))
	item := func(document string) string {
		return "- " + strings.ReplaceAll(strings.TrimSpace(document), "\n", "\n  ") + "\n"
	}
	onlyImage := map[string]string{"web.spec.image": "f:shop"}
	both := map[string]string{"web.spec.image": "f:shop", "api.spec.image": "f:api"}

	for name, tc := range map[string]struct {
		input string
		want  map[string]string
	}{
		"the main container": {web, onlyImage},
		"CRLF":               {strings.ReplaceAll(web+"---\n"+api, "\n", "\r\n"), both},
		"several documents":  {web + "---\n" + api + "---\n" + withPod("db", "containers: [{name: web, image: 'shop:1'}]"), both},
		"a List":             {"apiVersion: v1\nkind: List\nitems:\n" + item(api) + item(web), both},
		"a quoted image":     {withPod("web", "containers:", `- image: "shop:1"`+mark("f:shop"), "  name: web"), onlyImage},
		"a block scalar":     {withPod("web", "containers:", "- name: web", "  image: >-"+mark("f:shop"), "    shop:1"), onlyImage},
		"flow style":         {withPod("web", "containers: [{", "  image: 'shop:1',"+mark("f:shop"), "  name: web}]"), onlyImage},
		"a comment after a brace, which Flux ignores": {
			input: withPod("web", "containers:", "- {name: web, image: 'shop:1'}"+mark("f:shop")),
			want:  map[string]string{},
		},
		"containers with the same image, of which one is pinned": {
			input: withPod("web",
				"initContainers:", "- name: migrate", "  image: shop:1"+mark("f:migrate"),
				"containers:", "- name: pinned", "  image: shop:1",
				"- name: proxy", "  image: shop:1"+mark("f:proxy"),
				"- name: web", "  image: shop:1"+mark("f:shop")),
			want: map[string]string{"web.spec.image": "f:shop", "web.spec.initContainers[0].image": "f:migrate", others + "[1].image": "f:proxy"},
		},
		"an alias and a merge key": {
			input: withPod("web",
				"containers:", "- &web", "  name: web", "  image: &image shop:1"+mark("f:shop"),
				"initContainers:", "- {name: migrate, image: *image}", "- {<<: *web, name: warm}"),
			want: map[string]string{"web.spec.image": "f:shop", "web.spec.initContainers[0].image": "f:shop", "web.spec.initContainers[1].image": "f:shop"},
		},
		"parts of the image in a label, variables and an argument": {
			input: strings.Replace(withPod("web", "containers:", "- name: web", "  image: shop:1", "  env:",
				"  - name: TAG", "    value: '1'"+mark("f:shop:tag"),
				"  - name: DIGEST", "    value: sha256:"+strings.Repeat("0", 128)+mark("f:shop:digest"),
				"  args:", "  - --job-image", "  - shop"+mark("f:shop:name")),
				"        app: web\n", "        app: web\n        example.com/built: v1"+mark("f:shop:tag")+"\n", 1),
			want: map[string]string{
				"web.spec.env[0].value": "f:shop:tag", "web.spec.env[1].value": "f:shop:digest",
				"web.spec.args[1]": "f:shop:name", "web.spec.podLabels.example.com/built": "f:shop:tag",
			},
		},
		"an annotation of the Service": {
			input: web + "---\napiVersion: v1\nkind: Service\nspec: {selector: {app: web}, ports: [{port: 80}]}\n" +
				"metadata:\n  name: web\n  annotations:\n    built: v1" + mark("f:shop:tag"),
			want: map[string]string{"web.spec.image": "f:shop", "web.spec.serviceAnnotations.built": "f:shop:tag"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			stdout, _ := mustRun(t, tc.input, "-f-")
			if diff := cmp.Diff(tc.want, markedValues(t, stdout)); diff != "" {
				t.Errorf("markers (-want +got):\n%s\n%s", diff, stdout)
			}
		})
	}
}

func TestCommentsOfOtherToolsStayWithTheirValues(t *testing.T) {
	const renovate = "# renovate: datasource=github-releases depName=example/theme"
	for name, tc := range map[string]struct {
		container []string
		want      string
	}{
		"after the image": {[]string{"- name: web", "  image: shop:1 # x-release-please-version"}, "\n  image: shop:1 # x-release-please-version\n"},
		"above the image": {[]string{"- name: web", "  # why", "  " + renovate, "  image: shop:1"}, "\n  # why\n  " + renovate + "\n  image: shop:1\n"},
		"above a dash":    {[]string{renovate, "- image: shop:1", "  name: web"}, "\n  " + renovate + "\n  image: shop:1\n"},
		"above a value": {
			[]string{"- name: web", "  image: shop:1", "  env:", "  - name: THEME", "    " + renovate, "    value: 2.1.0"},
			"- name: THEME\n    " + renovate + "\n    value: 2.1.0\n",
		},
		"above a variable": {
			[]string{"- name: web", "  image: shop:1", "  env:", "  " + renovate, "  - name: THEME", "    value: 2.1.0"},
			renovate + "\n  - name: THEME\n    value: 2.1.0\n",
		},
		"above an argument, after a block scalar": {
			[]string{"- name: web", "  image: shop:1", "  args:", "  - |", "    # text", "    more", "  " + renovate, "  - --theme=2.1.0"},
			"    more\n  " + renovate + "\n  - --theme=2.1.0\n",
		},
		"after a value with a space": {
			[]string{"- name: web", "  image: shop:1", "  env:", "  - name: A", "    value: -Dv=1.4.0 -Xmx1g # x-release-please-version"},
			"value: -Dv=1.4.0 -Xmx1g # x-release-please-version\n",
		},
		"after a quantity that is respelt": {
			[]string{"- name: web", "  image: shop:1", "  resources:", "    requests:", "      cpu: 0.5 # measured"},
			"cpu: 500m # measured\n",
		},
		"above a long value": {
			[]string{"- name: web", "  image: shop:1", "  env:", "  - name: A", "    " + renovate, "    value: " + strings.Repeat("-Xflag ", 20) + "-Dv=1.4.0"},
			renovate + "\n    value: " + strings.Repeat("-Xflag ", 20) + "-Dv=1.4.0\n",
		},
		"around a list on one line": {
			[]string{"- name: web", "  image: shop:1", "  " + renovate, "  args: [--theme=2.1.0] # pinned"},
			renovate + "\n  - --theme=2.1.0 # pinned\n",
		},
		"a block that ends after a value": {
			[]string{"- name: web", "  # x-release-please-start-version", "  image: shop:1.0.0 # x-release-please-end", "  workingDir: /2.0.0"},
			"\n  image: shop:1.0.0 # x-release-please-version\n",
		},
		"a block of release-please": {
			[]string{"- name: web", "  # x-release-please-start-version", "  image: shop:1.0.0", "  # x-release-please-end", "  workingDir: /2.0.0"},
			"\n  image: shop:1.0.0 # x-release-please-version\n",
		},
	} {
		t.Run(name, func(t *testing.T) {
			input := withPod("web", append([]string{"containers:"}, tc.container...)...)
			for _, file := range []string{input, strings.ReplaceAll(input, "\n", "\r\n")} {
				stdout, _ := mustRun(t, file, "-f-")
				if !strings.Contains(stdout, tc.want) || strings.Contains(stdout, "please-start") || strings.Contains(stdout, "/2.0.0 #") {
					t.Errorf("want %q in:\n%s", tc.want, stdout)
				}
			}
		})
	}
}

func TestCommentReachesOnlyItsOwnValue(t *testing.T) {
	const (
		marker  = " # x-release-please-version"
		options = "-Xms256m -Xmx512m -XX:+UseG1GC -Dfile.encoding=UTF-8 -Duser.timezone=UTC -Dservice.version=1.4.0"
	)
	for name, tc := range map[string]struct {
		lines []string
		// marked is the only line with a comment, and named the field that the note names. Either can be empty.
		marked, named string
	}{
		"after a list of two":       {lines: []string{"args: [--release=1.4.0, --listen=127.0.0.1:8080]" + marker}, named: ".args in the Deployment"},
		"above a list of two":       {lines: []string{marker[1:], "args: [--release=1.4.0, --listen=127.0.0.1:8080]"}, named: ".args in the Deployment"},
		"after two items of a list": {lines: []string{"args: [--release=1.4.0, --listen=127.0.0.1:8080," + marker, "  --quiet]"}, named: ".args[1]"},
		"after a map on one line":   {lines: []string{"env:", "- {name: VERSION, value: 1.4.0}" + marker}, named: `.env[name="VERSION"]`},
		"after the key of a list":   {lines: []string{"args:" + marker, "- --listen=127.0.0.1:8080"}, named: ".args in the Deployment"},
		"after a long value":        {lines: []string{"env:", "- name: JAVA_OPTS", "  value: " + options + marker, "- name: B"}, marked: "value: " + options},
		"after a long argument":     {lines: []string{"args:", "- " + options + marker, "- --quiet"}, marked: "- " + options},
		"after a long quoted value": {lines: []string{"args:", `- "a: ` + options + `"` + marker}, marked: "- 'a: " + options + "'"},
		"in a block around a list of two": {
			lines: []string{"# x-release-please-start-version", "args: [--release=1.4.0, --listen=127.0.0.1:8080]", "# x-release-please-end"},
			named: ".args[0]",
		},
		"in a block around a text of several lines": {
			lines: []string{"args:", "# x-release-please-start-version", "- |", "  shop 1.2.3", "# x-release-please-end"},
			named: ".args[0]",
		},
		"after a port that becomes the main one": {
			lines: []string{"ports:", "- containerPort: 8080" + marker, "- containerPort: 9090", "  hostPort: 9090"},
			named: ".ports[0].containerPort",
		},
		"after one of two mounts of a volume": {
			lines:  []string{"volumeMounts:", "- name: v", "  mountPath: /127.0.0.1", "- name: v", "  mountPath: /1.4.0" + marker},
			marked: "- mountPath: /1.4.0",
		},
	} {
		t.Run(name, func(t *testing.T) {
			lines := []string{"volumes: [{name: v, emptyDir: {}}]", "containers:", "- name: web", "  image: shop:1"}
			for _, line := range tc.lines {
				lines = append(lines, "  "+line)
			}
			stdout, stderr := mustRun(t, "# Source: shop/templates/web.yaml\n"+withPod("web", lines...), "-f-")

			var marked string
			for line := range strings.Lines(stdout) {
				if strings.Contains(line, marker[1:]) {
					marked += strings.TrimSpace(strings.Replace(line, marker, "", 1))
				}
			}
			if marked != tc.marked {
				t.Errorf("got the marked lines %q, want %q", marked, tc.marked)
			}
			_, note, hasNote := strings.Cut(strings.Join(strings.Fields(stderr), " "), "lacks the comments")
			if hasNote != (tc.named != "") || !strings.Contains(note, tc.named) {
				t.Errorf("got the note %q, want one that names %q", note, tc.named)
			}
		})
	}
}
