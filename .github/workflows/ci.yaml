name: CI
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true
jobs:
  run:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
    - uses: actions/checkout@v5
      with:
        fetch-depth: 0 # versions come from tags
    - uses: actions/setup-go@v6
      with:
        go-version: 1.26.x # go.mod names the oldest patch that works
        check-latest: true
        cache-dependency-path: "**/go.sum"
    - uses: mamba-org/setup-micromamba@v3 # `make test` then covers the oldest supported Kubernetes
      with:
        init-shell: none
    - run: .ci/run
