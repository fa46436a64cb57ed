name: Release
on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+*"]
permissions: {}
jobs:
  publish:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    permissions:
      contents: write # the GitHub release
      packages: write # the image
    env:
      REGISTRY: ghcr.io
    steps:
    - uses: actions/checkout@v5
      with:
        persist-credentials: false
    - uses: actions/setup-go@v6
      with:
        go-version: 1.26.x
        check-latest: true
        cache: false # a release contains nothing that another run has built
    - run: printf '%s' "$TOKEN" | docker login "$REGISTRY" --username "$GITHUB_ACTOR" --password-stdin
      env:
        TOKEN: ${{ github.token }}
    - run: make publish
      env:
        VERSION: ${{ github.ref_name }}
        REPOSITORY: ${{ github.repository }}
        GH_TOKEN: ${{ github.token }}
