package harness

import "time"

// Timeout is the default timeout for waiting on a condition. It allows for two slow, shared cores; a passing test waits
// far less.
const Timeout = 3 * time.Minute
