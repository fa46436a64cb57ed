// Package traffic decides which container port a Service's port, a probe or a hook reaches, and whether a command would
// stop the traffic of a Service. It sends no requests.
package traffic
