package main

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	. "github.com/onsi/gomega"
)

// publish.sh runs in a small copy of the repository, whose dist has the files of a release. The stand-in for gh keeps the notes and
// the attachments. The module in ../image tests the order of the script's steps.
func TestEachFileThatTheReleaseNotesNameIsAttached(t *testing.T) {
	g := NewWithT(t)
	const script = "test/tools/release/publish.sh"
	files := fstest.MapFS{
		"make": {Mode: 0o755, Data: []byte(`#!/bin/sh
[ "$1" != krew ] || { shift; env "$@" deploy/krew/package.sh; }`)},
		"gh": {Mode: 0o755, Data: []byte(`#!/bin/sh -e
[ "$2" = create ]
shift 3
mkdir attached
for argument; do
	case $argument in
	--notes=*) printf '%s' "${argument#*=}" >attached/notes ;;
	--*) ;;
	*) cp "$argument" attached ;;
	esac
done`)},
	}
	for _, path := range []string{script, "deploy/krew/package.sh", "deploy/krew/application.yaml", "go.mod"} {
		content, err := os.ReadFile("../../../../" + path)
		g.Expect(err).NotTo(HaveOccurred())
		files[path] = &fstest.MapFile{Mode: 0o755, Data: content}
	}
	r := newRelease(t)
	r.version = "v1.2.3-alpha.4"
	root := filepath.Dir(r.output)
	g.Expect(os.CopyFS(root, files)).To(Succeed())
	g.Expect(r.make(t.Context(), io.Discard)).To(Succeed())

	publish := exec.CommandContext(t.Context(), filepath.Join(root, script))
	publish.Env = []string{
		"PATH=" + root + string(os.PathListSeparator) + os.Getenv("PATH"),
		"VERSION=" + r.version, "REGISTRY=registry.example", "REPOSITORY=Owner/Name", "GITHUB_SERVER_URL=https://git.example",
		"PLATFORMS=linux/amd64", // meant for the image
	}
	output, err := publish.CombinedOutput()
	g.Expect(err).NotTo(HaveOccurred(), string(output))

	attached := contents(t, filepath.Join(root, "attached"))
	notes := attached["notes"]
	for _, command := range []string{
		"kubectl apply", "helm upgrade --install", "`oci://registry.example/owner/name/charts`", "upgrade.md#to-a-published-release",
		"For Argo CD, write the repository as `registry.example/owner/name/charts`",
		"kubectl krew uninstall", "kubectl krew install", "curl", "gh attestation verify", "=git.example/Owner/Name@" + r.version,
	} {
		g.Expect(notes).To(ContainSubstring(command))
	}
	download := regexp.MustCompile(`https://\S+/download/[^\s"]+`)
	inKrewManifest := download.FindAllString(attached["application.yaml"], -1)
	g.Expect(inKrewManifest).To(HaveLen(len(platforms)))
	inNotes := download.FindAllString(notes, -1)
	g.Expect(inNotes).To(HaveLen(4))
	for _, address := range append(inNotes, inKrewManifest...) {
		name := strings.TrimPrefix(address, "https://git.example/Owner/Name/releases/download/"+r.version+"/")
		g.Expect(filepath.Join(root, "attached", name)).To(BeARegularFile(), address)
	}
}
