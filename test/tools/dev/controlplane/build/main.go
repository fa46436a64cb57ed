// Command build provides the binaries of a control plane, unless they are up to date. It is safe to interrupt or to run
// concurrently, because a folder counts as up to date only once it is complete.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
)

// The names of the binaries, which are those of their packages' folders.
const (
	serversName  = "controlplane"
	etcdKwokName = "etcdkwok"
	kubectlName  = "kubectl"
)

type options struct {
	output         string
	kubernetesOnly bool
	choose         bool
	preferDownload bool
}

func main() {
	var o options
	flag.StringVar(&o.output, "output", "", "folder of the source build (default: bin/controlplane of the repository)")
	flag.BoolVar(&o.kubernetesOnly, "kubernetes-only", false, "leave etcd and kwok out of the source build")
	flag.BoolVar(&o.choose, "choose", false, "download Kubernetes if that saves a source build, and print the chosen folder")
	flag.BoolVar(&o.preferDownload, "prefer-download", false, "with --choose, take the download even if the source build is up to date")
	flag.Parse()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()

	if err := run(ctx, o); err != nil {
		fmt.Fprintln(os.Stderr, "control plane:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, o options) error {
	module, err := moduleRoot()
	if err != nil {
		return err
	}
	if o.output == "" {
		o.output = filepath.Join(module, "..", "..", "..", "..", "bin", "controlplane")
	}
	if o.output, err = filepath.Abs(o.output); err != nil {
		return err
	}
	inputs, err := fingerprint(module)
	if err != nil {
		return err
	}

	source := folder{path: o.output, inputs: inputs, fill: func(ctx context.Context, path string) ([]string, error) {
		return buildFromSource(ctx, module, path, o.kubernetesOnly)
	}}
	if !o.choose {
		return source.ensure(ctx)
	}
	downloaded := folder{path: o.output + "-download", inputs: inputs, fill: func(ctx context.Context, path string) ([]string, error) {
		return downloadAndBuild(ctx, module, path)
	}}
	chosen, err := choose(ctx, source, downloaded, o.preferDownload)
	if err != nil {
		return err
	}
	fmt.Println(chosen)
	return nil
}

// moduleRoot returns the folder of this module's go.mod. `go run` starts the program in the caller's working directory,
// which may be a subfolder.
func moduleRoot() (string, error) {
	out, err := exec.Command("go", "env", "GOMOD").Output()
	if err != nil {
		return "", fmt.Errorf("ask go for the module's folder: %w", err)
	}
	root := filepath.Dir(strings.TrimSpace(string(out)))
	if _, err := os.Stat(filepath.Join(root, "kubernetes.go")); err != nil {
		return "", fmt.Errorf("%s is not the control plane's module; run this by `go -C test/tools/dev/controlplane run ./build`", root)
	}
	return root, nil
}
