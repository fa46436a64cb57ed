package main

import (
	"io"
	"log"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/registry"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	. "github.com/onsi/gomega"
)

func TestPushWritesTheImageToARegistry(t *testing.T) {
	g := NewWithT(t)
	t.Setenv("DOCKER_CONFIG", t.TempDir())
	server := httptest.NewServer(registry.New(registry.Logger(log.New(io.Discard, "", 0))))
	t.Cleanup(server.Close)
	repository := strings.TrimPrefix(server.URL, "http://") + "/owner/name"

	output, err := runMake(t, "image-push", "IMAGE="+repository, "VERSION=v1.2.3", "PLATFORMS=linux/"+runtime.GOARCH)
	g.Expect(err).NotTo(HaveOccurred(), output)
	tag, err := name.NewTag(repository + ":v1.2.3")
	g.Expect(err).NotTo(HaveOccurred())
	image, err := remote.Image(tag, remote.WithPlatform(v1.Platform{OS: "linux", Architecture: runtime.GOARCH}))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(string(unpack(t, image))).To(HavePrefix("\x7fELF"))
}

// Building the plugin for every platform takes minutes, and GitHub is out of reach, so make and gh only print their arguments here.
func TestPublishRunsItsStepsInOrderAndStopsAtAnError(t *testing.T) {
	const (
		build  = "make release VERSION=v1.2.3 IMAGE=registry.example/owner/name\n"
		krew   = "make krew VERSION=v1.2.3 URL=https://github.com/Owner/Name/releases/download/v1.2.3 HOMEPAGE=https://github.com/Owner/Name PLATFORMS=\n"
		push   = "make image-push VERSION=v1.2.3 IMAGE=registry.example/owner/name\n"
		create = "gh release create v1.2.3 --repo=Owner/Name --verify-tag --prerelease=false "
	)
	programs := t.TempDir()
	for _, program := range []string{"make", "gh"} {
		script := "#!/bin/sh\necho " + program + " \"$@\"\n[ \"$1\" != \"$FAILING\" ] && [ \"$2\" != view -o -n \"$EXISTS\" ]\n"
		NewWithT(t).Expect(os.WriteFile(filepath.Join(programs, program), []byte(script), 0o700)).To(Succeed())
	}
	for _, c := range []struct {
		title, setting, want string
		published            bool
	}{
		{"the image has the repository's name in lower case", "FAILING=", build + krew + push + create, true},
		{"a release that exists gets the files", "EXISTS=yes", build + krew + push + "gh release upload v1.2.3 --repo=Owner/Name --clobber dist/", true},
		{"a release candidate is a pre-release", "VERSION=v1.2.3-rc.1", "--prerelease=true", true},
		{"a failed build stops the release", "FAILING=release", build, false},
		{"a failed push stops the release", "FAILING=image-push", build + krew + push, false},
		{"a version with other text is rejected", "VERSION=v1.2.3-a b", "use the form VERSION=", false},
		{"a registry must be a host", "REGISTRY=registry", "use the form REGISTRY=", false},
		{"a repository needs its owner", "REPOSITORY=name", "use the form REPOSITORY=", false},
	} {
		t.Run(c.title, func(t *testing.T) {
			g := NewWithT(t)
			command := exec.CommandContext(t.Context(), "../publish.sh")
			command.Env = []string{
				"PATH=" + programs + string(os.PathListSeparator) + os.Getenv("PATH"),
				"VERSION=v1.2.3", "REGISTRY=registry.example", "REPOSITORY=Owner/Name", c.setting,
			}
			output, err := command.CombinedOutput()
			g.Expect(string(output)).To(ContainSubstring(c.want))
			g.Expect(err == nil).To(Equal(c.published), string(output))
			g.Expect(strings.Contains(string(output), "gh release")).To(Equal(c.published), string(output))
		})
	}
}
