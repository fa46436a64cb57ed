package main

import (
	"archive/tar"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"

	"mycompany.io/application-operator/test/tools/release/licenses"
)

// The entry point and the user are those of deploy/Dockerfile. The operator writes no files, and gets the API server's certificate authority
// from its ServiceAccount, so the image has nothing else but the licences.
const (
	binaryName = "application-operator"
	user       = "65532:65532"
)

// program is a main package. Its binary has the name of its directory, and is the image's entry point.
type program struct{ title, directory string }

var (
	operator   = program{title: "the operator", directory: "./cmd/" + binaryName}
	testServer = program{title: "the test server", directory: "./test/suites/cluster/server"}
)

// compiler returns the program's binary for an architecture.
type compiler func(ctx context.Context, architecture string) ([]byte, error)

func (o *options) goBuild(ctx context.Context, architecture string) ([]byte, error) {
	directory, err := os.MkdirTemp("", "application-operator-image-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(directory)
	binary, stamps := filepath.Join(directory, binaryName), fmt.Sprintf("-s -w -buildid= -X main.version=%s -X main.commit=%s", o.version, o.commit)
	command := exec.CommandContext(ctx, "go", "build", "-trimpath", "-buildvcs=false", "-ldflags", stamps, "-o", binary, o.program.directory)
	command.Env = append(os.Environ(), "CGO_ENABLED=0", "GOOS=linux", "GOARCH="+architecture)
	if output, err := command.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("%w\n%s", err, output)
	}
	return os.ReadFile(binary)
}

// build returns the image for a platform such as linux/arm64. All timestamps are zero, to make it reproducible.
func (o *options) build(ctx context.Context, platform string) (v1.Image, error) {
	architecture, isLinux := strings.CutPrefix(platform, "linux/")
	if !isLinux {
		return nil, fmt.Errorf("%q is not a supported platform: use linux/ARCHITECTURE, such as linux/arm64", platform)
	}
	fmt.Fprintln(o.out, "Building", o.program.title, "for", platform)
	binary, err := o.compile(ctx, architecture)
	if err != nil {
		return nil, fmt.Errorf("building for %s: %w", platform, err)
	}
	name := path.Base(o.program.directory)
	license, err := os.ReadFile("LICENSE")
	if err != nil {
		return nil, err
	}
	thirdParty, err := licenses.Collect(ctx, o.program.directory, "linux", architecture)
	if err != nil {
		return nil, err
	}
	layer, err := layerOf(
		file{name: name, mode: 0o555, content: binary},
		file{name: "licenses/", mode: 0o755},
		file{name: "licenses/LICENSE", mode: 0o444, content: license},
		file{name: "licenses/" + licenses.FileName, mode: 0o444, content: thirdParty},
	)
	if err != nil {
		return nil, err
	}
	base, err := mutate.ConfigFile(mutate.ConfigMediaType(mutate.MediaType(empty.Image, types.OCIManifestSchema1), types.OCIConfigJSON), &v1.ConfigFile{
		OS: "linux", Architecture: architecture, RootFS: v1.RootFS{Type: "layers"},
		Config: v1.Config{
			Entrypoint: []string{"/" + name}, User: user,
			Labels: map[string]string{"org.opencontainers.image.version": o.version, "org.opencontainers.image.revision": o.commit},
		},
	})
	if err != nil {
		return nil, err
	}
	return mutate.AppendLayers(base, layer)
}

// file is an entry of a layer. The name of a directory ends with a slash.
type file struct {
	name    string
	mode    int64
	content []byte
}

func layerOf(files ...file) (v1.Layer, error) {
	var content bytes.Buffer
	archive := tar.NewWriter(&content)
	for _, f := range files {
		headerErr := archive.WriteHeader(&tar.Header{Name: f.name, Mode: f.mode, Size: int64(len(f.content)), Format: tar.FormatUSTAR})
		_, writeErr := archive.Write(f.content)
		if err := errors.Join(headerErr, writeErr); err != nil {
			return nil, err
		}
	}
	if err := archive.Close(); err != nil {
		return nil, err
	}
	open := func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(content.Bytes())), nil }
	return tarball.LayerFromOpener(open, tarball.WithMediaType(types.OCILayer), tarball.WithCompressedCaching)
}

// buildAll returns an index with an image for each platform.
func (o *options) buildAll(ctx context.Context) (v1.ImageIndex, error) {
	index := mutate.IndexMediaType(empty.Index, types.OCIImageIndex)
	for platform := range strings.SplitSeq(o.platforms, ",") {
		image, err := o.build(ctx, platform)
		if err != nil {
			return nil, err
		}
		config, err := image.ConfigFile()
		if err != nil {
			return nil, err
		}
		index = mutate.AppendManifests(index, mutate.IndexAddendum{Add: image, Platform: config.Platform()})
	}
	return index, nil
}
