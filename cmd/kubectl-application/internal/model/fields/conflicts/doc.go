// Package conflicts finds the conflicting fields of Applications and of predicted applies, and the commands that end
// each conflict. It uses the operator's own planning code, so its result does not depend on a running operator.
package conflicts
