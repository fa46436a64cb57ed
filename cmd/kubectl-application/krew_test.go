package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"sigs.k8s.io/yaml"
)

// krewManifest is the format of a krew plugin manifest.
type krewManifest struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Metadata   struct {
		Name string `json:"name"`
	} `json:"metadata"`
	Spec struct {
		Version          string `json:"version"`
		Homepage         string `json:"homepage"`
		ShortDescription string `json:"shortDescription"`
		Description      string `json:"description"`
		Caveats          string `json:"caveats"`
		Platforms        []struct {
			Selector struct {
				MatchLabels struct {
					OS   string `json:"os"`
					Arch string `json:"arch"`
				} `json:"matchLabels"`
			} `json:"selector"`
			URI    string `json:"uri"`
			SHA256 string `json:"sha256"`
			Bin    string `json:"bin"`
		} `json:"platforms"`
	} `json:"spec"`
}

// TestKrewManifestIsValid checks the template, including the placeholders that package.sh fills in.
func TestKrewManifestIsValid(t *testing.T) {
	path := filepath.Join("..", "..", "deploy", "krew", "application.yaml")
	encoded, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	var manifest krewManifest
	if err := yaml.UnmarshalStrict(encoded, &manifest); err != nil {
		t.Fatal(err)
	}
	if manifest.APIVersion != "krew.googlecontainertools.github.com/v1alpha2" || manifest.Kind != "Plugin" {
		t.Errorf("unexpected kind %s of %s", manifest.Kind, manifest.APIVersion)
	}
	// kubectl derives the command's name from the plugin's name, and krew requires the file to have that name too.
	if name := manifest.Metadata.Name; name != "application" || name+".yaml" != filepath.Base(path) {
		t.Errorf("%s names the plugin %q", path, name)
	}
	spec := manifest.Spec
	if spec.Version != "<version>" || spec.Homepage != "<homepage>" {
		t.Errorf("the placeholders for package.sh are missing: version %q, homepage %q", spec.Version, spec.Homepage)
	}
	if len(spec.ShortDescription) == 0 || len(spec.ShortDescription) > 60 || spec.Description == "" {
		t.Errorf("descriptions: %q, %q", spec.ShortDescription, spec.Description)
	}
	if !strings.Contains(spec.Caveats, completer) {
		t.Errorf("caveats do not explain how to set up completion: %q", spec.Caveats)
	}
	seen := map[string]bool{}
	for _, p := range spec.Platforms {
		labels := p.Selector.MatchLabels
		platform := labels.OS + "_" + labels.Arch
		if labels.OS == "" || labels.Arch == "" || seen[platform] {
			t.Errorf("platform %q is incomplete or listed twice", platform)
		}
		seen[platform] = true
		bin, extension := "kubectl-application", ".tar.gz"
		if labels.OS == "windows" {
			bin, extension = bin+".exe", ".zip"
		}
		want := fmt.Sprint("<url>/kubectl-application_<version>_"+platform+extension, "<sha256_"+platform+">", bin)
		if got := fmt.Sprint(p.URI, p.SHA256, p.Bin); got != want {
			t.Errorf("platform %s: %s, not %s", platform, got, want)
		}
	}
	for _, platform := range []string{"linux_amd64", "linux_arm64", "darwin_amd64", "darwin_arm64", "windows_amd64", "windows_arm64"} {
		if !seen[platform] {
			t.Errorf("platform %s is missing", platform)
		}
	}
}

func TestKrewFolderHasTheArchivesAndChecksumsOfTheRelease(t *testing.T) {
	root := t.TempDir()
	krew := filepath.Join(root, "deploy", "krew")
	const checksums = "1111  kubectl-application_v1.2.3_linux_amd64.tar.gz\n2222  kubectl-application_v1.2.3_windows_amd64.zip\n"
	err := errors.Join(
		os.CopyFS(krew, os.DirFS(filepath.Join("..", "..", "deploy", "krew"))),
		os.CopyFS(root, fstest.MapFS{
			"dist/checksums.txt": {Data: []byte(checksums)},
			"dist/kubectl-application_v1.2.3_linux_amd64.tar.gz": {},
			"dist/kubectl-application_v1.2.3_windows_amd64.zip":  {},
		}),
	)
	if err != nil {
		t.Fatal(err)
	}
	// With GO=false, any attempt to build an archive fails.
	run := func(version string) error {
		script := exec.CommandContext(t.Context(), "sh", filepath.Join(krew, "package.sh"))
		script.Env = append(os.Environ(), "GO=false", "VERSION="+version, "URL=u", "HOMEPAGE=h", "PLATFORMS=linux_amd64 windows_amd64")
		return script.Run()
	}

	if err := run("v1.2.3"); err != nil {
		t.Fatal(err)
	}
	manifest, err := os.ReadFile(filepath.Join(root, "bin", "krew", "application.yaml"))
	if err != nil || !strings.Contains(string(manifest), `sha256: "1111"`) || !strings.Contains(string(manifest), `sha256: "2222"`) {
		t.Errorf("got the error %v and:\n%s", err, manifest)
	}
	if archives, _ := filepath.Glob(filepath.Join(root, "bin", "krew", "kubectl-application_*")); len(archives) != 2 {
		t.Errorf("got the archives %q", archives)
	}
	if run("v1.2.4") == nil {
		t.Error("the script has used the checksums of another version")
	}
}
