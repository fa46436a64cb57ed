package main

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
)

// chart packs the Helm chart as `helm package` does, with the version and the image of the release.
func (r *release) chart() error {
	const name = "application-operator"
	source := filepath.Join(r.deploy, "..", "chart")
	number := strings.TrimPrefix(r.version, "v")
	changes := map[string]map[string]string{
		"Chart.yaml":  {"\nversion: 0.1.0\n": "\nversion: " + number + "\n", "\nappVersion: v0.1.0\n": "\nappVersion: " + r.version + "\n"},
		"values.yaml": {"\n  repository: " + sourceImage + "\n": "\n  repository: " + r.image + "\n"},
	}
	var files []file
	err := filepath.WalkDir(source, func(from string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || strings.HasPrefix(entry.Name(), ".") {
			return err
		}
		content, err := os.ReadFile(from)
		if err != nil {
			return err
		}
		relative, err := filepath.Rel(source, from)
		if err != nil {
			return err
		}
		text := string(content)
		for old, replaced := range changes[relative] {
			if !strings.Contains(text, old) {
				return fmt.Errorf("%s has no line %q", from, strings.TrimSpace(old))
			}
			text = strings.Replace(text, old, replaced, 1)
		}
		files = append(files, file{path.Join(name, filepath.ToSlash(relative)), []byte(text), 0o644})
		return nil
	})
	if err != nil {
		return err
	}
	packed, err := tarGz(files)
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(r.output, name+"-"+number+".tgz"), packed, 0o644)
}
