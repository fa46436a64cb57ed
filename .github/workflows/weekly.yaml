name: Weekly
on:
  schedule:
  - cron: 17 3 * * 1
  workflow_dispatch:
permissions:
  contents: read
# No job uses the cache of setup-go. It has the same key as in CI, and the quickest job would save a nearly empty one.
jobs:
  make:
    name: make ${{ matrix.arguments }}
    runs-on: ubuntu-latest
    # GitHub stops a job after six hours, so each long run has a job of its own.
    timeout-minutes: 350
    strategy:
      fail-fast: false
      matrix:
        arguments:
        - vulncheck
        - verify FULL=1
        - controlplane test # on the source build of Kubernetes
        - test-slow FULL=1
        - test-faults
        - fuzz
        - test-matrix MINORS=1.34
        - test-matrix MINORS=1.35
        - test-matrix MINORS=1.36
        - test-matrix MINORS=1.38
        - test-envtest SSA_SEEDS=50
        - test-envtest SSA_LAG_SEEDS=50
        - test-stories STORIES=plugin ROLLBACK_SEEDS=1-200
        - test-stories STORIES=plugin DIFF_SEEDS=1-50
        - test-conflicts
        - test-oracle TEST_FLAGS=-timeout=5h
    steps:
    - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      with:
        fetch-depth: 0 # versions come from tags
        persist-credentials: false
    - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
      with:
        go-version: 1.26.x
        check-latest: true
        cache: false
    # The tests time out before the job does, so that they print where they were.
    - run: make $ARGUMENTS TEST_TIMEOUT=5h SUITE_FLAGS=--timeout=5h
      env:
        ARGUMENTS: ${{ matrix.arguments }}
  newest-go:
    name: make test with the newest stable Go
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
    - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      with:
        persist-credentials: false
    - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
      with:
        go-version: stable
        check-latest: true
        cache: false
    - run: make demo test
  plain-go-test:
    name: go test ./... on the downloaded Kubernetes
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
    - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      with:
        persist-credentials: false
    - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
      with:
        go-version: 1.26.x
        check-latest: true
        cache: false
    - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
      with:
        init-shell: none
    - run: make test
    - run: test ! -e bin/controlplane # after a failed download, make builds Kubernetes from source
    - run: go test ./...
  macos:
    name: make demo and make test on macOS
    runs-on: macos-latest
    timeout-minutes: 120
    steps:
    - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      with:
        persist-credentials: false
    - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
      with:
        go-version: 1.26.x
        check-latest: true
        cache: false
    - run: make demo
    - run: make test
