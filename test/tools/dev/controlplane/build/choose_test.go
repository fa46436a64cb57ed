package main

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"
)

// installs imitates `micromamba create --yes --prefix DIR`, which also refuses a directory that exists.
const installs = `mkdir "$4" "$4/bin" || exit
for name in kube-apiserver kube-controller-manager kube-scheduler kubectl; do
	echo '#!/bin/sh' >"$4/bin/$name" && chmod +x "$4/bin/$name"
done`

// useMicromamba makes a shell script the only program on the PATH. An empty script means that there is no micromamba.
func useMicromamba(t *testing.T, script string) {
	t.Helper()
	bin := t.TempDir()
	t.Setenv("PATH", bin)
	t.Setenv("MAMBA_EXE", "")
	t.Setenv("CONDA_EXE", "")
	if script == "" {
		return
	}
	if err := os.WriteFile(filepath.Join(bin, micromamba), []byte("#!/bin/sh\nPATH=/usr/bin:/bin\n"+script), 0o755); err != nil {
		t.Fatal(err)
	}
}

func emptyFolders(t *testing.T) (source, downloaded folder) {
	t.Helper()
	source = folder{path: t.TempDir(), inputs: "a", fill: func(_ context.Context, path string) ([]string, error) {
		return []string{"kube-apiserver"}, os.WriteFile(filepath.Join(path, "kube-apiserver"), nil, 0o755)
	}}
	return source, folder{path: t.TempDir(), inputs: "a", fill: download}
}

func TestKubernetesIsDownloadedOnlyIfThatSavesABuildOrIsPreferred(t *testing.T) {
	for _, c := range []struct {
		name, micromamba string
		built            string // the inputs of an existing source build
		prefer, want     bool
	}{
		{name: "no micromamba"},
		{name: "no micromamba, and the download is preferred", prefer: true},
		{name: "no source build", micromamba: installs, want: true},
		{name: "an outdated source build", micromamba: installs, built: "older", want: true},
		{name: "an up-to-date source build", micromamba: installs, built: "a"},
		{name: "an up-to-date source build, and the download is preferred", micromamba: installs, built: "a", prefer: true, want: true},
		{name: "micromamba fails", micromamba: "exit 1"},
		{name: "the packages have no servers", micromamba: installs + "\n" + `rm "$4/bin/kube-scheduler"`},
	} {
		t.Run(c.name, func(t *testing.T) {
			useMicromamba(t, c.micromamba)
			source, downloaded := emptyFolders(t)
			if c.built != "" {
				if err := (folder{path: source.path, inputs: c.built, fill: source.fill}).ensure(t.Context()); err != nil {
					t.Fatal(err)
				}
			}
			chosen, err := choose(t.Context(), source, downloaded, c.prefer)
			if err != nil {
				t.Fatal(err)
			}
			if got := chosen == downloaded.path; got != c.want {
				t.Errorf("chose the download: %t, want %t", got, c.want)
			}
			if !upToDate(chosen, "a") {
				t.Errorf("the chosen folder %s is not up to date", chosen)
			}
		})
	}
}

func TestInterruptedDownloadStartsNoSourceBuildAndIsRepairedByTheNextRun(t *testing.T) {
	useMicromamba(t, installs)
	source, downloaded := emptyFolders(t)
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	interrupted := downloaded
	interrupted.fill = func(ctx context.Context, path string) ([]string, error) {
		write(t, filepath.Join(path, prefixName, "bin", "kube-apiserver"), "half of a file")
		interrupt()
		return nil, ctx.Err()
	}
	if _, err := choose(ctx, source, interrupted, false); !errors.Is(err, context.Canceled) || upToDate(source.path, "a") {
		t.Fatalf("error: %v, source build started: %t", err, upToDate(source.path, "a"))
	}

	if chosen, err := choose(t.Context(), source, downloaded, false); err != nil || chosen != downloaded.path {
		t.Fatalf("the next run chose %s, with the error %v", chosen, err)
	}

	useMicromamba(t, "")
	if chosen, err := choose(t.Context(), source, downloaded, false); err != nil || chosen != downloaded.path {
		t.Errorf("a complete download was not reused: chose %s, with the error %v", chosen, err)
	}
}

func TestEachCondaPackageManagerCanDownloadKubernetes(t *testing.T) {
	for name, variable := range map[string]string{"mamba": "", "conda": "", "renamed-mamba": "MAMBA_EXE", "renamed-conda": "CONDA_EXE"} {
		t.Run(name, func(t *testing.T) {
			useMicromamba(t, installs)
			program := filepath.Join(os.Getenv("PATH"), name)
			if err := os.Rename(filepath.Join(os.Getenv("PATH"), micromamba), program); err != nil {
				t.Fatal(err)
			}
			if variable != "" {
				t.Setenv(variable, program)
			}
			source, downloaded := emptyFolders(t)
			if chosen, err := choose(t.Context(), source, downloaded, false); err != nil || chosen != downloaded.path {
				t.Errorf("chose %s, with the error %v", chosen, err)
			}
		})
	}
}
