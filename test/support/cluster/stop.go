package cluster

import (
	"errors"
	"slices"
)

// Stop kills all processes that Start and StartProcess started, and removes the cluster's temporary directory. An
// existing cluster keeps running. Stop returns an error if a component had exited unexpectedly. A second call does
// nothing.
func (c *Cluster) Stop() error {
	return errors.Join(c.failure(), c.cleanUp())
}

func (c *Cluster) cleanUp() error {
	c.mu.Lock()
	if c.stopped {
		c.mu.Unlock()
		return nil
	}
	c.stopped = true
	processes, ports := c.processes, c.ports
	c.mu.Unlock()

	var errs []error
	// Kill the newest processes first, because they depend on the older ones. The data is discarded, so a graceful
	// shutdown would only take longer.
	for _, p := range slices.Backward(processes) {
		errs = append(errs, p.Kill())
	}
	for _, port := range append(ports, c.apiPort, c.etcdPort, c.peerPort) {
		if port != nil {
			errs = append(errs, port.release())
		}
	}
	if c.guard != nil {
		errs = append(errs, c.guard.finish())
	}
	return errors.Join(append(errs, c.layout.remove())...)
}
