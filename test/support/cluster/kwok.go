package cluster

import (
	"errors"
	"fmt"
	"os/exec"
)

// startKwok starts kwok, which simulates kubelets: it reports the nodes as ready, marks their Pods as running without
// starting containers, and completes the deletion of Pods.
func (c *Cluster) startKwok() error {
	stages, err := c.writeStages()
	if err != nil {
		return err
	}
	kubeconfig, err := c.KubeconfigFor("kwok", adminGroup)
	if err != nil {
		return err
	}
	return c.startComponent("kwok",
		[]string{"HOME=" + c.layout.root}, // otherwise kwok also reads ~/.kwok
		"--kubeconfig="+kubeconfig,
		"--config="+stages,
		"--manage-all-nodes=true",
		"--cidr=10.244.0.0/16",
		"--node-lease-duration-seconds=40",
	)
}

// writeStages writes kwok's configuration: kwok's built-in fast stages, changed to skip Pods with a broken image, plus
// a stage that keeps those Pods pending.
func (c *Cluster) writeStages() (string, error) {
	path, err := binary("kwok-stages")
	if err != nil {
		return "", err
	}
	upstream, err := exec.Command(path).Output()
	if err != nil {
		if exit, ok := errors.AsType[*exec.ExitError](err); ok {
			return "", fmt.Errorf("print kwok's stages: %w: %s", err, exit.Stderr)
		}
		return "", fmt.Errorf("print kwok's stages: %w", err)
	}
	stages, err := stagesFrom(upstream)
	if err != nil {
		return "", err
	}
	return c.layout.writeConfig("kwok.yaml", stages)
}
