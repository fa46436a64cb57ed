package harness

import "time"

// Patience is the default timeout for waiting on a condition. It allows for two slow, shared cores; a passing test waits
// far less.
const Patience = 3 * time.Minute
