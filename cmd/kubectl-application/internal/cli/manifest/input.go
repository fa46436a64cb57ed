package manifest

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/cli-runtime/pkg/resource"
	"sigs.k8s.io/kustomize/kyaml/filesys"
)

// Stdin is the file name that stands for the standard input.
const Stdin = "-"

// Input has kubectl's flags for choosing manifests. All commands read their files through it.
type Input struct {
	files     []string
	kustomize string
	recursive bool
}

// AddFlags adds --filename, --kustomize and --recursive. Content describes the files' content for the help text.
func (i *Input) AddFlags(cmd *cobra.Command, content string) {
	flags := cmd.Flags()
	flags.StringSliceVarP(&i.files, "filename", "f", nil, "Files or directories with "+content+", in YAML or JSON; - is the standard input.")
	flags.StringVarP(&i.kustomize, "kustomize", "k", "", "A kustomization directory to build, instead of --filename.")
	flags.BoolVarP(&i.recursive, "recursive", "R", false, "Also read the subdirectories of --filename.")
	utilruntime.Must(errors.Join(cmd.MarkFlagFilename("filename", "yaml", "yml", "json"), cmd.MarkFlagDirname("kustomize")))
}

// Names returns the directory in --kustomize, or else the files and directories in --filename.
func (i *Input) Names() []string {
	if i.kustomize != "" {
		return []string{i.kustomize}
	}
	return i.files
}

// All returns the objects of all files and directories that Names returns.
func (i *Input) All(stdin io.Reader) (all []Object, err error) {
	for _, name := range i.Names() {
		objects, err := i.Objects(name, stdin)
		if err != nil {
			return nil, err
		}
		all = append(all, objects...)
	}
	return all, nil
}

// Objects returns the objects, of any kind, in one file, directory or kustomization. In a directory, it reads the files
// with the extensions that kubectl accepts.
func (i *Input) Objects(name string, stdin io.Reader) (all []Object, err error) {
	readsFiles := len(i.files) > 0 || i.recursive
	switch {
	case i.kustomize != "" && readsFiles:
		return nil, errors.New("--kustomize cannot be combined with --filename or --recursive")
	case i.kustomize != "":
		return build(name, filesys.MakeFsOnDisk())
	case name == Stdin:
		return parse(nameOf(name), stdin)
	}
	if info, err := os.Stat(name); err != nil || !info.IsDir() {
		return parseFile(name)
	}
	err = fs.WalkDir(os.DirFS(name), ".", func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return fmt.Errorf("%s: %w", name, err)
		case entry.IsDir() && path != "." && !i.recursive:
			return fs.SkipDir
		case entry.IsDir() || !slices.Contains(resource.FileExtensions, filepath.Ext(path)):
			return nil
		}
		objects, err := parseFile(filepath.Join(name, path))
		all = append(all, objects...)
		return err
	})
	return all, err
}

func nameOf(file string) string {
	if file == Stdin {
		return "standard input"
	}
	return file
}

func parseFile(name string) ([]Object, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return parse(name, file)
}
