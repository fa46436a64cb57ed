// Package ssabench compares the cost of applyconfigs/ssa with Flux's library and with a plain apply. Run it with `make bench-ssa`.
package ssabench
