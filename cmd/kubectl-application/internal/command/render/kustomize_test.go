package render

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
)

const (
	configured    = "configurations: [kustomize.yaml]\n"
	newTag        = "images: [{name: shop, newTag: '2'}]\n"
	newSettings   = "configMapGenerator: [{name: settings, literals: [URL=https://shop.example]}]\n"
	newAnnotation = "commonAnnotations: {team: new}\n"
	onlyWeb       = "resources: [web.yaml]\n"
	withSettings  = "envFrom: [{configMapRef: {name: %s}}]"
)

func web(fields string) string {
	return "{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: web}, spec: {image: 'shop:1', " + fields + "}}\n"
}

func writeFiles(t *testing.T, files map[string]string) string {
	t.Helper()
	root := t.TempDir()
	for name, content := range files {
		path := filepath.Join(root, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return root
}

// expectWarning runs the command, which must succeed. Its warnings must be one line that matches want, or none if want is empty.
func expectWarning(t *testing.T, want string, args ...string) {
	t.Helper()
	_, stderr, err := run(t, "", args...)
	if err != nil {
		t.Fatal(err)
	}
	warnings := strings.Join(regexp.MustCompile(`(?m)^Warning: .*$`).FindAllString(stderr, -1), "\n")
	if want == "" && warnings != "" {
		t.Errorf("got %s, want no warning", warnings)
	}
	if want != "" && !regexp.MustCompile("^.*"+want+".*$").MatchString(warnings) {
		t.Errorf("got %q, want one warning with %s", warnings, want)
	}
}

func TestKustomizationThatMissesFieldsOfAnApplicationDrawsAWarning(t *testing.T) {
	configuration, err := os.ReadFile("../../../../../deploy/samples/gitops/kustomize.yaml")
	if err != nil {
		t.Fatal(err)
	}
	migrating := web("initContainers: [{name: migrate, image: 'shop:1'}]")
	for name, tc := range map[string]struct{ application, kustomization, base, want string }{
		"a new tag": {
			application: migrating, kustomization: onlyWeb + newTag,
			want: `does not update spec.image of Application web,.* configurations: \[kustomize.yaml\]`,
		},
		"a new tag with the configuration": {application: migrating, kustomization: onlyWeb + newTag + configured},
		"a new tag of another image":       {application: migrating, kustomization: onlyWeb + "images: [{name: db, newTag: '2'}]"},
		"a new tag that a patch repeats": {
			application: migrating, kustomization: onlyWeb + newTag +
				`patches: [{target: {kind: Application}, patch: '[{"op": "replace", "path": "/spec/image", "value": "shop:2"}]'}]`,
		},
		"a new tag beside an inline patch": {
			application: migrating, kustomization: onlyWeb + newTag + `patchesStrategicMerge: ["` + strings.TrimSpace(web("port: 80")) + `"]`,
			want: "spec.image of",
		},
		"a new tag in an overlay": {
			application: migrating, base: onlyWeb, kustomization: "resources: [base]\n" + newTag, want: "spec.image of",
		},
		"a new tag in an overlay whose base has the configuration": {
			application: migrating, base: onlyWeb + configured, kustomization: "resources: [base]\n" + newTag,
		},
		"a new tag in a base whose overlay has the configuration": {
			application: migrating, base: onlyWeb + newTag, kustomization: "resources: [base]\n" + configured, want: "spec.image of",
		},
		"a generated ConfigMap and a new tag": {
			application: web(fmt.Sprintf(withSettings, "settings")), kustomization: onlyWeb + newSettings + newTag,
			want: `spec.envFrom\[0\].configMapRef.name, spec.image of`,
		},
		"a generated ConfigMap with the configuration": {
			application: web(fmt.Sprintf(withSettings, "settings")), kustomization: onlyWeb + newSettings + configured,
		},
		"annotations with an older copy of the configuration": {
			application: migrating, kustomization: onlyWeb + newAnnotation + "configurations: [older.yaml]",
			want: "spec.podAnnotations of Application web, because .* missing or outdated",
		},
		"only labels": {application: migrating, kustomization: onlyWeb + "labels: [{pairs: {team: a}, includeTemplates: true}]"},
		"an own configuration that contradicts ours": {
			application: migrating, kustomization: onlyWeb + newTag + "configurations: [own.yaml]",
		},
		"an outdated hash of a ConfigMap": {
			application: web(fmt.Sprintf(withSettings, "settings-2748f727mg")), kustomization: onlyWeb + newSettings + configured,
			want: `spec.envFrom\[0\].configMapRef.name .*ConfigMap settings-2748f727mg, but the files have settings-\w{10}.* Write settings `,
		},
		"an outdated hash of a pull secret": {
			application:   web("imagePullSecrets: [{name: pull-2748f727mg}]"),
			kustomization: onlyWeb + "secretGenerator: [{name: pull, literals: [a=b]}]",
			want:          "Secret pull-2748f727mg, but",
		},
		"a hash of a Secret, beside a ConfigMap of that name": {
			application: web("imagePullSecrets: [{name: settings-2748f727mg}]"), kustomization: onlyWeb + newSettings,
		},
		"a hash of a ConfigMap that another source provides": {
			application: web(fmt.Sprintf(withSettings, "shared-2748f727mg")), kustomization: onlyWeb + newSettings,
		},
	} {
		t.Run(name, func(t *testing.T) {
			root := writeFiles(t, map[string]string{
				"kustomization.yaml": tc.kustomization, "web.yaml": tc.application, "kustomize.yaml": string(configuration),
				"base/Kustomization": tc.base, "base/web.yaml": tc.application, "base/kustomize.yaml": string(configuration),
				"older.yaml": "images: [{kind: Application, path: spec/image}]",
				"own.yaml":   "replicas: [{group: application.mycompany.io, kind: Application, path: spec/replicas}]",
			})
			expectWarning(t, tc.want, "--kustomize="+root)
		})
	}
}

func TestCommonAnnotationsReachTheChildrenWithTheConfiguration(t *testing.T) {
	configuration, err := os.ReadFile("../../../../../deploy/samples/gitops/kustomize.yaml")
	if err != nil {
		t.Fatal(err)
	}
	const exposed, old = "port: 80, expose: ClusterIP, ", "metadata: {annotations: {team: old}}"
	for name, tc := range map[string]struct {
		fields string
		places int
	}{
		"the pods of a worker": {places: 1},
		"empty annotations":    {fields: exposed + "serviceAnnotations: {}, deployment: {metadata: {annotations: {}}}", places: 3},
		"imported annotations": {
			fields: exposed + "podAnnotations: {team: old}, serviceAnnotations: {team: old}, deployment: {" + old + "}", places: 3,
		},
		"other annotations in a partial object": {
			fields: exposed + "serviceAnnotations: {a: b}, service: {metadata: {annotations: {c: d}}}", places: 2,
		},
	} {
		root := writeFiles(t, map[string]string{
			"kustomization.yaml": onlyWeb + newAnnotation + configured, "web.yaml": web(tc.fields), "kustomize.yaml": string(configuration),
		})
		stdout, stderr, err := run(t, "", "--kustomize="+root)
		if got := strings.Count(stdout, "team: new"); err != nil || got != tc.places || strings.Contains(stderr, "Warning") {
			t.Errorf("%s: the annotation is in %d places, want %d; %v %s", name, got, tc.places, err, stderr)
		}
	}
}

func TestOutdatedHashIsFoundAcrossFiles(t *testing.T) {
	const current, outdated = "name: settings-5bc9tk4h6d", "name: settings-2748f727mg"
	for name, tc := range map[string]struct {
		configMaps []string
		want       string
	}{
		"another hash":                      {[]string{current}, "but the files have settings-5bc9tk4h6d"},
		"both hashes":                       {[]string{current, outdated}, ""},
		"another hash in another namespace": {[]string{current + ", namespace: other"}, ""},
		"a name that is not generated":      {[]string{"name: settings-production"}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			others := "---\n" + strings.Replace(web("paused: false"), "name: web", "name: worker", 1)
			for _, metadata := range tc.configMaps {
				others += "---\n{apiVersion: v1, kind: ConfigMap, metadata: {" + metadata + "}}\n"
			}
			root := writeFiles(t, map[string]string{"web.yaml": web(fmt.Sprintf(withSettings, "settings-2748f727mg")), "others.yaml": others})
			expectWarning(t, tc.want, "--namespace=shop", "-f", filepath.Join(root, "web.yaml"), "-f", filepath.Join(root, "others.yaml"))
		})
	}
}

func TestRemotePartOfAKustomizationIsFetchedOnce(t *testing.T) {
	for name, field := range map[string]string{
		"a resource":         "resources: [web.yaml, '%s']",
		"a patch":            onlyWeb + "patches: [{path: '%s'}]",
		"a generator's file": onlyWeb + "configMapGenerator: [{name: a, files: ['key=%s']}]",
	} {
		t.Run(name, func(t *testing.T) {
			var requests atomic.Int32
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				requests.Add(1)
				if name == "a patch" {
					fmt.Fprint(w, web("paused: true"))
					return
				}
				fmt.Fprint(w, "{apiVersion: v1, kind: ConfigMap, metadata: {name: remote}}")
			}))
			defer server.Close()
			root := writeFiles(t, map[string]string{
				"kustomization.yaml":      "resources: [base]\n" + newTag,
				"base/kustomization.yaml": fmt.Sprintf(field, server.URL+"/remote.yaml"),
				"base/web.yaml":           web("paused: false"),
			})
			expectWarning(t, "", "--kustomize="+root)
			if got := requests.Load(); got != 1 {
				t.Errorf("the server got %d requests", got)
			}
		})
	}
}
