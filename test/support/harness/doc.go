// Package harness runs the real operator binary against a real control plane, with exactly the permissions that
// deploy/rbac grants. It also has helpers to act as a user or another field manager, and to audit the operator's requests.
package harness
