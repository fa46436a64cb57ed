package suite

import (
	"os"

	"github.com/onsi/ginkgo/v2"
)

// Core marks the specs of integration, e2e and plugin that `make test` runs. `make test-slow` runs all others. A core spec must
// not be skipped on the oldest supported Kubernetes, because CI runs it only there.
var Core = ginkgo.Label("core")

// Full reports whether to run all repetitive cases. With FULL=0, which .ci/run sets, a suite runs only a sample of them.
func Full() bool { return os.Getenv("FULL") != "0" }
