package manifest

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/kustomize"
)

func build(directory string, source filesys.FileSystem) ([]Object, error) {
	options, files := krusty.MakeDefaultOptions(), &boundedFiles{FileSystem: source}
	built, err := krusty.MakeKustomizer(options).Run(files, directory)
	if files.exceeded != nil { // kustomize's own error would hide the exceeded limit
		return nil, files.exceeded
	} else if err != nil {
		return nil, fmt.Errorf("building %s: %w", directory, err)
	}
	encoded, err := built.AsYaml()
	if err != nil {
		return nil, fmt.Errorf("building %s: %w", directory, err)
	}
	return parse(directory, bytes.NewReader(encoded))
}

// boundedFiles applies the limits to each file before kustomize parses it.
type boundedFiles struct {
	filesys.FileSystem

	exceeded error
}

// ReadFile implements filesys.FileSystem.
func (b *boundedFiles) ReadFile(name string) ([]byte, error) {
	file, err := b.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	content, err := readBounded(name, file)
	if err == nil {
		_, err = documentsOf(name, content)
	}
	if errors.As(err, new(limitError)) {
		b.exceeded = err
		return nil, err
	}
	return b.FileSystem.ReadFile(name) // a generator's input need not be YAML
}

// buildConfigured builds a directory as if each of its kustomizations had the operator's configuration.
func buildConfigured(directory string) ([]Object, error) {
	// kustomize has printed its warnings in the first build, and has no option to omit them.
	discard, err := os.OpenFile(os.DevNull, os.O_WRONLY, 0)
	if err != nil {
		return nil, err
	}
	defer discard.Close()
	defer func(stderr *os.File) { os.Stderr = stderr }(os.Stderr)
	defer log.SetOutput(log.Writer())
	os.Stderr = discard
	log.SetOutput(io.Discard)

	return build(directory, configuredFiles{filesys.MakeFsOnDisk()})
}

// addedConfiguration is the name of a file that exists only in configuredFiles.
const addedConfiguration = ".application-operator-configuration.yaml"

var errRemote = errors.New("the kustomization has a remote part")

// configuredFiles adds the operator's configuration to every kustomization.
type configuredFiles struct{ filesys.FileSystem }

// CleanedAbs implements filesys.FileSystem.
func (c configuredFiles) CleanedAbs(name string) (filesys.ConfirmedDir, string, error) {
	if filepath.Base(name) != addedConfiguration {
		return c.FileSystem.CleanedAbs(name)
	}
	directory, _, err := c.FileSystem.CleanedAbs(filepath.Dir(name))
	return directory, addedConfiguration, err
}

// Open implements filesys.FileSystem. Only boundedFiles calls it, which need not measure the added file.
func (c configuredFiles) Open(name string) (filesys.File, error) {
	if filepath.Base(name) == addedConfiguration {
		name = os.DevNull
	}
	return c.FileSystem.Open(name)
}

// ReadFile implements filesys.FileSystem. It fails for a kustomization with a remote part, which kustomize would fetch again.
func (c configuredFiles) ReadFile(name string) ([]byte, error) {
	if filepath.Base(name) == addedConfiguration {
		return []byte(kustomize.Configuration), nil
	}
	content, err := c.FileSystem.ReadFile(name)
	if err != nil || !slices.Contains(konfig.RecognizedKustomizationFileNames(), filepath.Base(name)) {
		return content, err
	}

	kustomization := &types.Kustomization{}
	if err := kustomization.Unmarshal(content); err != nil {
		return nil, err
	}
	for _, path := range pathsIn(kustomization) {
		isInline := strings.ContainsAny(path, "\n{")
		if !isInline && !c.Exists(filepath.Join(filepath.Dir(name), path)) {
			return nil, errRemote
		}
	}
	kustomization.Configurations = append(kustomization.Configurations, addedConfiguration)
	return yaml.Marshal(kustomization)
}

// pathsIn returns the entries of a kustomization that kustomize may load from a URL. Some are empty, or hold inline YAML.
func pathsIn(k *types.Kustomization) []string {
	k.FixKustomization() // moves the entries of deprecated fields, such as bases
	paths := slices.Concat(k.Resources, k.Components, k.Crds, k.Configurations, k.Generators, k.Transformers, k.Validators)
	paths = append(paths, k.OpenAPI["path"])
	for _, patch := range slices.Concat(k.Patches, k.PatchesJson6902) { //nolint:staticcheck // users still have the deprecated field
		paths = append(paths, patch.Path)
	}
	for _, patch := range k.PatchesStrategicMerge { //nolint:staticcheck // likewise
		paths = append(paths, string(patch))
	}
	for _, replacement := range k.Replacements {
		paths = append(paths, replacement.Path)
	}
	for _, generator := range k.ConfigMapGenerator {
		paths = append(paths, sourcePaths(generator.KvPairSources)...)
	}
	for _, generator := range k.SecretGenerator {
		paths = append(paths, sourcePaths(generator.KvPairSources)...)
	}
	return paths
}

func sourcePaths(sources types.KvPairSources) []string {
	paths := slices.Clone(sources.EnvSources)
	for _, source := range sources.FileSources {
		if _, path, hasKey := strings.Cut(source, "="); hasKey {
			source = path
		}
		paths = append(paths, source)
	}
	return paths
}
