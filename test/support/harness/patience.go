package harness

import "time"

// Patience is how long a suite waits for what has to happen. It suits two slow cores that others keep busy; what goes well
// needs little of it.
const Patience = 3 * time.Minute
