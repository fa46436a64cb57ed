package main

import (
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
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
			krewArchive
		} `json:"platforms"`
	} `json:"spec"`
}

// krewArchive describes the download for one platform.
type krewArchive struct {
	URI    string `json:"uri"`
	SHA256 string `json:"sha256"`
	Bin    string `json:"bin"`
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
		t.Fatalf("parsing %s: %v", path, err)
	}
	spec := manifest.Spec

	for name, tc := range map[string]struct{ got, want string }{
		"apiVersion": {got: manifest.APIVersion, want: "krew.googlecontainertools.github.com/v1alpha2"},
		"kind":       {got: manifest.Kind, want: "Plugin"},
		"version":    {got: spec.Version, want: "<version>"},
		"homepage":   {got: spec.Homepage, want: "<homepage>"},

		// kubectl derives the command's name from the plugin's name, and krew requires the file to have that name too.
		"plugin name": {got: manifest.Metadata.Name, want: "application"},
		"file name":   {got: filepath.Base(path), want: manifest.Metadata.Name + ".yaml"},
	} {
		t.Run(name, func(t *testing.T) {
			if tc.got != tc.want {
				t.Errorf("got %q, want %q", tc.got, tc.want)
			}
		})
	}

	t.Run("descriptions", func(t *testing.T) {
		if n := len(spec.ShortDescription); n == 0 || n > 60 {
			t.Errorf("shortDescription %q has %d characters, want 1 to 60", spec.ShortDescription, n)
		}
		if spec.Description == "" {
			t.Error("description is empty")
		}
		if !strings.Contains(spec.Caveats, completer) {
			t.Errorf("the caveats lack %q, which completion needs:\n%s", completer, spec.Caveats)
		}
	})

	t.Run("platforms", func(t *testing.T) {
		seen := map[string]bool{}
		for _, p := range spec.Platforms {
			labels := p.Selector.MatchLabels
			platform := labels.OS + "_" + labels.Arch
			if labels.OS == "" || labels.Arch == "" {
				t.Errorf("selector = %+v, want both os and arch", labels)
			}
			if seen[platform] {
				t.Errorf("platform %s is listed twice", platform)
			}
			seen[platform] = true

			bin, extension := "kubectl-application", ".tar.gz"
			if labels.OS == "windows" {
				bin, extension = bin+".exe", ".zip"
			}
			want := krewArchive{
				URI:    "<url>/kubectl-application_<version>_" + platform + extension,
				SHA256: "<sha256_" + platform + ">",
				Bin:    bin,
			}
			if diff := cmp.Diff(want, p.krewArchive); diff != "" {
				t.Errorf("archive for %s (-want +got):\n%s", platform, diff)
			}
		}
		for _, platform := range []string{"linux_amd64", "linux_arm64", "darwin_amd64", "darwin_arm64", "windows_amd64", "windows_arm64"} {
			if !seen[platform] {
				t.Errorf("platform %s is missing", platform)
			}
		}
	})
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
	packageRelease := func(version string) ([]byte, error) {
		script := exec.CommandContext(t.Context(), "sh", filepath.Join(krew, "package.sh"))
		script.Env = append(os.Environ(), "GO=false", "VERSION="+version, "URL=u", "HOMEPAGE=h", "PLATFORMS=linux_amd64 windows_amd64")
		return script.CombinedOutput()
	}

	if output, err := packageRelease("v1.2.3"); err != nil {
		t.Fatalf("package.sh: %v\n%s", err, output)
	}
	folder := os.DirFS(filepath.Join(root, "bin", "krew"))
	manifest, err := fs.ReadFile(folder, "application.yaml")
	if err != nil {
		t.Fatalf("reading the packaged manifest: %v", err)
	}
	for _, want := range []string{`sha256: "1111"`, `sha256: "2222"`} {
		if !strings.Contains(string(manifest), want) {
			t.Errorf("the manifest lacks %q:\n%s", want, manifest)
		}
	}

	archives, err := fs.Glob(folder, "kubectl-application_*")
	if err != nil {
		t.Fatalf("listing the archives: %v", err)
	}
	want := []string{"kubectl-application_v1.2.3_linux_amd64.tar.gz", "kubectl-application_v1.2.3_windows_amd64.zip"}
	if diff := cmp.Diff(want, archives); diff != "" {
		t.Errorf("archives (-want +got):\n%s", diff)
	}

	if output, err := packageRelease("v1.2.4"); err == nil {
		t.Errorf("package.sh packaged v1.2.4 with the checksums of v1.2.3, want a failure:\n%s", output)
	}
}
