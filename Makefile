# Everything a contributor types. `make help` lists the targets.
#
# Needs Go, make and a POSIX shell. All other tools are Go modules, pinned in test/tools/pinned and built into bin/tools.

SHELL = /bin/sh
.DEFAULT_GOAL = help
.DELETE_ON_ERROR:
MAKEFLAGS += --no-print-directory

GO ?= go
# What the operator reports about itself. Before the first tag, and outside of git, it keeps its own words.
VERSION ?= $(shell git describe --tags --dirty 2>/dev/null)
COMMIT ?= $(shell git rev-parse HEAD 2>/dev/null)
# Packages tested at once, and the limit for each. A suite runs a control plane of its own, so more than two at once
# mostly wait for each other on a small machine.
TEST_PARALLEL ?= 2
TEST_TIMEOUT ?= 40m
# Processes for each suite of stories, and more flags for `ginkgo run`, for instance: make test-stories STORIES=e2e
# SUITE_FLAGS=--focus=FR-07.
SUITE_PROCS ?= 2
SUITE_FLAGS ?=
# More flags for `go test`, for instance: make test-unit TEST_FLAGS='-run TestReconcile -v'.
TEST_FLAGS ?=
# All builds, and all clones, share what is compiled if there is neither C nor the clone's path in it.
export CGO_ENABLED := 0
# Debug information slows the compiler, and the linker would strip it. `make build DEBUG=1` keeps it, for Delve or gdb.
NO_DWARF := -gcflags=all=-dwarf=false
export GOFLAGS := $(strip $(filter-out -trimpath $(NO_DWARF),$(shell $(GO) env GOFLAGS)) -trimpath $(if $(DEBUG),,$(NO_DWARF)))
# Only the race detector needs C, and so a compiler for it.
RACE = $(shell set -- $$($(GO) env CC) && command -v "$$1" >/dev/null && echo -race)
with-c = $(if $(findstring -race,$(1)),CGO_ENABLED=1)
# Tests are vetted by the linter. They are linked without tables for a debugger, and by Go's own linker where it can: with C, a slower
# one would be called.
BUILD_TESTS = -vet=off -ldflags='-s -w $(if $(filter linux,$(shell $(GO) env GOOS)),-linkmode=internal)'

# What was raced would sleep for a second before it ends.
export GORACE ?= atexit_sleep_ms=0
# The suites of one run of make build the operator and the plugin once.
export TEST_RUN := $(or $(TEST_RUN),$(shell date +%s))

MODULE := mycompany.io/application-operator
MODULES := $(patsubst %/,%,$(dir ./go.mod $(sort $(shell find test -name testdata -prune -o -name go.mod -print))))
# Two modules only pin the linter and Helm; there is no code in them.
CODE := $(filter-out test/tools/pinned/lint test/tools/pinned/helm,$(MODULES))
# These modules require the same version of each dependency, so that it is compiled once. The linter shares no large library with them.
ALIGNED := $(filter-out test/tools/pinned/lint,$(MODULES))
BIN := $(CURDIR)/bin
TOOLS := $(BIN)/tools

# The compiler and the linter are faster if they collect garbage less often. The operator of `make run` and `make bench` keeps Go's default.
build controlplane deploy generate image-archive lint vet verify: export GOGC ?= 400
$(TOOLS)/%: export GOGC ?= 400

# Suites find the control plane's binaries as envtest does. Whoever sets the variable brings their own.
ifndef KUBEBUILDER_ASSETS
KUBEBUILDER_ASSETS := $(BIN)/controlplane
ASSETS := controlplane
endif
export KUBEBUILDER_ASSETS

# `make run KUBECONFIG=…` uses that cluster instead. From the environment it would be a cluster met by accident.
ifeq ($(origin KUBECONFIG),command line)
export KUBECONFIG
run demo: export USE_EXISTING_CLUSTER = true
else
run demo: $(ASSETS)
endif

##@ Use

.PHONY: run
run: $(TOOLS)/local build ## Start a cluster, apply the samples and run the operator in the foreground
	@exec $(TOOLS)/local run $(if $(METRICS),--metrics=$(METRICS))

.PHONY: demo
demo: $(TOOLS)/local build ## Show and check the main job in a fresh cluster, step by step
	@exec $(TOOLS)/local demo

.PHONY: cluster-up
cluster-up: $(TOOLS)/local build controlplane ## Start a full control plane in the background; kubeconfig in .local/kubeconfig
	@exec $(TOOLS)/local up

.PHONY: cluster-down
cluster-down: $(TOOLS)/local ## Stop it
	@exec $(TOOLS)/local down

##@ Build

.PHONY: build
build: ## Build the operator and the kubectl plugin into bin; DEBUG=1 keeps debug information
	$(GO) build -ldflags '$(strip $(if $(DEBUG),,-s -w) $(stamps))' -o $(BIN)/ ./cmd/application-operator ./cmd/kubectl-application
	@ln -sf kubectl-application $(BIN)/kubectl_complete-application

# The tag of an image without a VERSION is the one in the manifests.
image-flags = --image='$(IMAGE)' --version=$(or $(VERSION),$(shell sed -n 's/^  newTag: //p' deploy/manager/kustomization.yaml)) $(if $(COMMIT),--commit=$(COMMIT))
ARCHIVE ?= $(BIN)/application-operator.tar
OVERLAY ?= deploy/default

.PHONY: image-archive
image-archive: $(TOOLS)/image ## Write the operator's image to bin/application-operator.tar, without Docker; ARCH=arm64 for other nodes
	@$(TOOLS)/image $(image-flags) --output='$(ARCHIVE)' $(if $(call given,ARCH),--architecture=$(ARCH)) archive

.PHONY: deploy
deploy: $(TOOLS)/image ## Push the image as IMAGE for PLATFORMS, install OVERLAY (deploy/default) into KUBECONFIG, and wait
	@$(TOOLS)/image $(image-flags) --platforms=$(PLATFORMS) --overlay='$(OVERLAY)' $(if $(call given,KUBECONFIG),--kubeconfig="$(patsubst ~/%,$(HOME)/%,$(KUBECONFIG))") deploy

given = $(filter command,$(origin $(1)))

.PHONY: $(TOOLS)/image
$(TOOLS)/image:
	@$(GO) -C test/tools/release/image build -o $@ .

.PHONY: image
image: ## Build the operator's image as IMAGE:VERSION for PLATFORMS by docker buildx; IMAGE_FLAGS=--push publishes it
	docker buildx build --file deploy/Dockerfile --platform $(PLATFORMS) $(if $(VERSION),--build-arg VERSION=$(VERSION)) \
		$(if $(COMMIT),--build-arg COMMIT=$(COMMIT)) --tag $(IMAGE):$(or $(VERSION),latest) $(IMAGE_FLAGS) .

.PHONY: release
release: $(TOOLS)/kustomize ## Write install.yaml, chart, plugin, SBOM and checksums of VERSION=v1.2.3 to dist
	$(GO) run ./test/tools/release/artifacts --version=$(VERSION) --commit=$(COMMIT) --date=$(shell TZ=UTC git show --no-patch --date=format-local:%Y-%m-%dT%H:%M:%SZ --format=%cd 2>/dev/null) \
		--image=$(IMAGE) --plugin=$(wildcard cmd/kubectl-application)

.PHONY: record-release
record-release: $(ASSETS) ## Record the objects and the stable names of release VERSION (a tag or commit); with SOURCE, only the objects of that checkout
	@test -n '$(VERSION)' || { echo 'name the release by VERSION=v1.2.3' >&2; exit 1; }
	$(GO) -C $(or $(SOURCE),.) build -o $(BIN)/test/recorded-operator ./cmd/application-operator
	RECORD_RELEASE=$(VERSION) RECORD_SOURCE=$(abspath $(or $(SOURCE),.)) RECORD_OPERATOR=$(BIN)/test/recorded-operator \
		$(GO) test -count=1 $(BUILD_TESTS) ./test/suites/upgrade -ginkgo.focus='Recording a release'
	$(if $(SOURCE),,$(MAKE) record-api-go record-api-surface)

.PHONY: record-api-surface
record-api-surface: build ## Add new flags, commands, metrics and other stable names to test/tools/check/api/surface.txt, at a release
	@$(GO) run ./test/tools/check/apisurface -bin $(BIN) -record

IMAGE ?= mycompany.io/application-operator
PLATFORMS ?= linux/amd64,linux/arm64

stamps = $(if $(VERSION),-X main.version=$(VERSION)) $(if $(COMMIT),-X main.commit=$(COMMIT))

.PHONY: krew
krew: ## Build the plugin for all platforms, and its krew manifest, into bin/krew; needs VERSION, URL and HOMEPAGE
	@VERSION='$(VERSION)' COMMIT='$(COMMIT)' URL='$(URL)' HOMEPAGE='$(HOMEPAGE)' deploy/krew/package.sh

.PHONY: controlplane
controlplane: ## Build etcd, the Kubernetes control plane, kubectl and kwok into bin/controlplane
	@$(GO) -C test/tools/dev/controlplane run ./build

# Built rather than started by `go run`, which would not pass on a SIGTERM.
.PHONY: $(TOOLS)/local
$(TOOLS)/local:
	@$(GO) build -o $@ ./test/tools/dev/local

.PHONY: clean
clean: ## Remove everything that was built; a running cluster must be stopped before
	rm -rf $(BIN) test/suites/*/*.test test/tools/release/image/*.test

##@ Test

# Memory is cheaper than processors: whatever these start collects its garbage less often.
test test-unit test-stories test-programs test-mutation fuzz: export GOGC ?= 400

.PHONY: test
test: $(ASSETS) $(TOOLS)/ginkgo ## Run all tests: unit, suites on a real API server, end to end
	@$(MAKE) --jobs=4 --keep-going UNIT= test-unit test-programs test-stories

.PHONY: test-again
test-again: ## Run all tests RUNS (10) times in a row, beside two busy loops; takes hours
	@MAKE='$(MAKE)' test/tools/check/verify/again.sh $(or $(RUNS),10)

# Some unit tests ask a real API server, too, unless they shall be short.
UNIT := -short
# Packages whose tests have several goroutines at work. To build all others with the race detector takes longer than to run them.
CONCURRENT := controllers controllers/internal/metrics cmd/application-operator $(addprefix cmd/kubectl-application/internal/,cli ui)
UNIT_TOOLS := test/tools/check/crdcompat test/tools/generate/crdreference test/tools/generate/chart
.PHONY: test-unit
test-unit: ## Run the tests that need no API server; PKG=./controllers/... runs those of some packages
ifdef PKG
	$(call go-test,,$(RACE) $(UNIT) $(PKG))
else
	$(call go-test,,$(RACE) $(UNIT) $(CONCURRENT:%=./%))
	$(call go-test,,$(RACE) -short -run=Concurrent ./applyconfigs/ownership)
	$(call go-test,,$(UNIT) $$($(GO) list ./... | grep -vE '^$(MODULE)/(test/|($(subst $(space),|,$(CONCURRENT)))$$)'))
	$(call go-test,-C test/bench,./...)
	$(call go-test,-C test/tools/dev/controlplane,./build/...)
	$(call go-test,-C test/tools/pinned,./...)
	$(call go-test,,$(UNIT_TOOLS:%=./%))
endif

# The suites of stories mostly wait: their specs run in several processes, each with a control plane of its own, and several suites run
# side by side if make is given --jobs. The longest begin first. The race detector watches the operator that they start, and not
# the tests themselves. Each suite is linked beside its sources, where Go finds it up to date the next time.
LONGEST := integration faults plugin install production
SUITES := $(LONGEST) $(filter-out $(LONGEST),$(patsubst test/suites/%/suite_test.go,%,$(wildcard test/suites/*/suite_test.go)))
STORIES ?= $(SUITES)
.PHONY: test-stories $(SUITES:%=story-%)
test-stories: $(STORIES:%=story-%) ## Run the suites of STORIES (all), each spec on a real API server
$(SUITES:%=story-%): story-%: $(ASSETS) $(TOOLS)/ginkgo
	$(GO) test -c $(BUILD_TESTS) -o test/suites/$*/ ./test/suites/$*
	$(TOOLS)/ginkgo run --procs=$(SUITE_PROCS) --timeout=80m $(SUITE_FLAGS) test/suites/$*/$*.test

# Programs for tests and development, and tools beside the operator. Go keeps the results of the first as long as nothing changes that
# the tests themselves look at, the control plane included. The others are modules of their own, linked as the suites are.
run-test = $(GO) -C $(1) test -c $(BUILD_TESTS) -o ./ . && cd $(1) && ./$(notdir $(1)).test -test.timeout=$(TEST_TIMEOUT) $(2)
.PHONY: test-programs
test-programs:
	$(call go-test,,$$($(GO) list ./test/... | grep -vE '/($(subst $(space),|,$(SUITES:%=test/suites/%) $(UNIT_TOOLS)))$$'))
	$(call run-test,test/suites/browser)
	$(call run-test,test/tools/release/image)
	$(call run-test,test/suites/monitoring)
	$(call run-test,test/suites/gitops)
	$(call run-test,test/suites/oracle,-test.v)

.PHONY: test-suites
test-suites: $(ASSETS) ## Deprecated: use test-stories and test-programs, which this runs
	@echo 'Warning: test-suites is deprecated; use make test-stories test-programs' >&2
	@$(MAKE) --keep-going test-stories test-programs

.PHONY: picture
picture: $(ASSETS) ## Take the picture of the plugin's page for its README; needs Chromium
	mkdir -p $(BIN)/screens
	SCREENSHOTS=$(BIN)/screens $(GO) -C test/suites/browser test -count=1 -run 'TestPages/live-light' .
	cp $(BIN)/screens/live-light.png cmd/kubectl-application/page.png

.PHONY: test-oracle
test-oracle: $(ASSETS) ## Play ORACLE_PROGRAMS (500) random programs of ORACLE_STEPS (30) steps against a real API server; takes up to an hour
	ORACLE_PROGRAMS=$(or $(ORACLE_PROGRAMS),500) ORACLE_STEPS=$(or $(ORACLE_STEPS),30) \
		$(call with-c,$(RACE)) $(GO) -C test/suites/oracle test $(RACE) -count=1 -timeout 12h -v $(TEST_FLAGS) ./...

# Minors of Kubernetes that people run besides the one that `make test` runs on. The kubectl of each also meets the newest API server.
MINORS ?= 1.34 1.35 1.36
.PHONY: test-matrix
test-matrix: controlplane $(TOOLS)/ginkgo ## Run the suites that tell of versions on each of MINORS; takes about half an hour for each
	@failed=; for minor in $(MINORS); do \
		assets=$$(GO=$(GO) test/tools/dev/controlplane/minor.sh $$minor) && \
			$(MAKE) --jobs=2 --keep-going test-stories KUBEBUILDER_ASSETS=$$assets STORIES='e2e integration plugin' && \
			mkdir -p $$assets/client && ln -sf ../kubectl $$assets/client && \
			$(MAKE) test-stories KUBEBUILDER_ASSETS=$$assets/client STORIES=plugin || failed="$$failed $$minor"; \
	done; [ -z "$$failed" ] || { echo "failed on Kubernetes$$failed" >&2; exit 1; }

.PHONY: test-faults
test-faults: $(ASSETS) $(TOOLS)/ginkgo ## Let each request of the operator meet each fault of the network and the API server; takes about an hour
	FAULTS=all $(TOOLS)/ginkgo run --procs=$(SUITE_PROCS) $(BUILD_TESTS) --timeout=8h --poll-progress-after=5m $(SUITE_FLAGS) ./test/suites/faults

.PHONY: fuzz
fuzz: ## Run the fuzz tests that match FUZZ (all) for FUZZ_TIME (1m) each, which may be a count such as 1000x
	@GO='$(GO)' test/tools/check/verify/fuzz.sh $(or $(FUZZ_TIME),1m) '$(or $(FUZZ),.)'

.PHONY: test-mutation
test-mutation: $(TOOLS)/gremlins ## Change MUTATION_FILES (20) random files, bit by bit, and list what no unit test notices; takes up to an hour
	@GREMLINS=$(TOOLS)/gremlins test/tools/check/verify/mutation.sh $(or $(MUTATION_SEED),$(shell date +%s)) $(or $(MUTATION_FILES),20)

.PHONY: bench
bench: $(TOOLS)/bench $(ASSETS) ## Compare the cost of the operator with that of other controllers; BENCH_FLAGS=-help lists more
	@exec $(TOOLS)/bench $(BENCH_FLAGS)

.PHONY: bench-ssa
bench-ssa: $(ASSETS) ## Compare the requests and CPU of applyconfigs/ssa with Flux's library and a plain apply
	$(GO) -C test/suites/gitops test $(BUILD_TESTS) -run='^$$' -bench=. -benchtime=500x $(TEST_FLAGS) ./ssabench

.PHONY: test-load
test-load: $(TOOLS)/bench $(ASSETS) ## Edit a tenth of LOAD_SIZE (2000) Applications a minute, for LOAD_MINUTES (10), beside some that fail and a hot one
	@exec $(TOOLS)/bench -only load -sizes $(or $(LOAD_SIZE),2000) -minutes $(or $(LOAD_MINUTES),10)

# Built rather than started by `go run`, which would not pass on a SIGTERM.
.PHONY: $(TOOLS)/bench
$(TOOLS)/bench:
	@$(GO) -C test/bench build -o $@ .

go-test = $(strip $(call with-c,$(2)) $(GO) $(1) test -p $(TEST_PARALLEL) -timeout $(TEST_TIMEOUT) $(BUILD_TESTS) $(TEST_FLAGS) $(2))

.PHONY: $(TOOLS)/ginkgo
$(TOOLS)/ginkgo:
	@$(GO) build -o $@ github.com/onsi/ginkgo/v2/ginkgo

##@ Change

generators := $(addprefix $(TOOLS)/,controller-gen applyconfiguration-gen client-gen lister-gen informer-gen crdpartial crdschema crdreference chart)

.PHONY: generate
generate: $(generators) ## Generate deep copies, CRD, RBAC, apply configurations, clients, schemas, the chart, the API reference and the table of metrics
	rm -f apis/*/*/zz_generated.*.go deploy/crd/application.mycompany.io_*.yaml
	$(TOOLS)/controller-gen object paths=./apis/application/...
	$(TOOLS)/controller-gen crd paths=./apis/application/... output:crd:dir=deploy/crd
	$(TOOLS)/crdpartial deploy/crd/application.mycompany.io_applications.yaml apis/application/v1alpha1/partial_schemas.yaml
	cp deploy/crd/application.mycompany.io_applications.yaml cmd/kubectl-application/internal/manifest/zz_generated.crd.yaml
	$(TOOLS)/controller-gen rbac:roleName=application-operator paths=./controllers/... output:rbac:dir=deploy/rbac
	$(TOOLS)/controller-gen rbac:roleName=application-operator-cluster,fileName=cluster_role.yaml paths=./cmd/application-operator/... output:rbac:dir=deploy/rbac
	$(GO) run ./test/tools/generate/metricstable > deploy/components/monitoring/metrics.md
	$(TOOLS)/chart deploy
	$(TOOLS)/crdreference deploy/crd/application.mycompany.io_applications.yaml > apis/reference.md
	rm -rf $(GENERATED) && mkdir -p $(GENERATED)/applyconfigs
	$(TOOLS)/crdschema deploy/crd/application.mycompany.io_applications.yaml $(API) > $(GENERATED)/schema.json
	$(TOOLS)/applyconfiguration-gen --go-header-file /dev/null --openapi-schema $(GENERATED)/schema.json \
		--output-dir $(GENERATED)/applyconfigs --output-pkg $(MODULE)/applyconfigs \
		--external-applyconfigurations $(subst $(space),$(comma),$(strip $(borrowed-applyconfigs))) $(API)
	rm -rf applyconfigs/utils.go applyconfigs/internal/internal.go applyconfigs/application
	cp -R $(GENERATED)/applyconfigs/. applyconfigs/
	$(TOOLS)/client-gen --go-header-file /dev/null --input-base $(MODULE)/apis --input application/v1alpha1 --clientset-name versioned \
		--apply-configuration-package $(MODULE)/applyconfigs $(call client-output,clientset)
	$(TOOLS)/lister-gen --go-header-file /dev/null $(call client-output,listers) $(API)
	@# lister-gen calls a function Resource, but that name is a released constant.
	"$$($(GO) env GOROOT)/bin/gofmt" -w -r 'p.Resource(r) -> p.SchemeGroupVersion.WithResource(p.Resource).GroupResource()' $(GENERATED)/client/listers
	$(TOOLS)/informer-gen --go-header-file /dev/null --versioned-clientset-package $(CLIENT)/clientset/versioned --listers-package $(CLIENT)/listers \
		$(call client-output,informers) $(API)
	rm -rf apis/client && cp -R $(GENERATED)/client apis/client
	$(GO) run ./test/tools/generate/typeschemas > $(GENERATED)/schemas.go
	mv $(GENERATED)/schemas.go applyconfigs/schemas/zz_generated.types.go

API := $(MODULE)/apis/application/v1alpha1
GENERATED := $(BIN)/generated
CLIENT := $(MODULE)/apis/client
client-output = --output-dir $(GENERATED)/client/$(1) --output-pkg $(CLIENT)/$(1)
# Types of the spec and status whose apply configurations client-go has.
borrowed-applyconfigs := \
	$(foreach type,MetricSpec HorizontalPodAutoscalerBehavior,k8s.io/api/autoscaling/v2.$(type):k8s.io/client-go/applyconfigurations/autoscaling/v2) \
	$(foreach type,DeploymentStatus,k8s.io/api/apps/v1.$(type):k8s.io/client-go/applyconfigurations/apps/v1) \
	$(foreach type,EnvFromSource EnvVarSource Probe ResourceRequirements ServiceStatus,k8s.io/api/core/v1.$(type):k8s.io/client-go/applyconfigurations/core/v1)
comma := ,
empty :=
space := $(empty) $(empty)

.PHONY: fmt
fmt: $(TOOLS)/golangci-lint ## Format the Go code
	@for module in $(CODE); do (cd $$module && $(TOOLS)/golangci-lint fmt --config $(CURDIR)/.golangci.yml) || exit; done

.PHONY: tidy
tidy: ## Tidy go.mod and go.sum of every module, and align the versions of shared dependencies
	@GO='$(GO)' test/tools/check/verify/align.sh $(ALIGNED)
	@for module in $(MODULES); do $(GO) -C $$module mod tidy || exit; done

##@ Check

.PHONY: lint
lint: $(TOOLS)/golangci-lint ## Run the linters
	@test/tools/check/verify/lint.sh $(CODE)

.PHONY: verify
verify: verify-generate verify-tidy verify-deploy verify-crd verify-api verify-scripts verify-plugin vet lint verify-lint ## Check everything that needs no test run

.PHONY: vet
vet: ## Vet the control plane's module, which is too large for the linter; that vets the others
	@echo 'vet: test/tools/dev/controlplane'; $(GO) -C test/tools/dev/controlplane vet ./...

.PHONY: verify-generate
verify-generate: $(generators)
	@MAKE="$(MAKE)" test/tools/check/verify/generate.sh

.PHONY: verify-tidy
verify-tidy:
	@test/tools/check/verify/tidy.sh $(MODULES)
	@test/tools/check/verify/align.sh --check $(ALIGNED)

.PHONY: verify-deploy
verify-deploy: $(TOOLS)/kustomize
	@test/tools/check/verify/deploy.sh

# What an upgrade of the CRD would break, compared with each recorded release.
.PHONY: verify-crd
verify-crd: $(TOOLS)/crdcompat
	@$(TOOLS)/crdcompat test/suites/upgrade/testdata deploy/crd/application.mycompany.io_applications.yaml test/suites/upgrade/testdata/accepted-changes.txt

# Compares the exported Go API with every recorded release. Only the oldest one has accepted differences.
.PHONY: verify-api-go
verify-api-go: $(TOOLS)/apicompat
	@$(TOOLS)/apicompat check . test/tools/check/api/testdata test/tools/check/api/testdata/2a943c5/go-api-accepted.txt

.PHONY: record-api-go
record-api-go: $(TOOLS)/apicompat
	@test -n '$(VERSION)' || { echo 'name the release by VERSION=v1.2.3' >&2; exit 1; }
	$(TOOLS)/apicompat record . test/tools/check/api/testdata/$(VERSION)

.PHONY: verify-api
verify-api: verify-api-go verify-api-surface ## Check that no released Go name, flag, command, metric or other stable name was removed or changed

.PHONY: verify-api-surface
verify-api-surface: build
	@$(GO) run ./test/tools/check/apisurface -bin $(BIN)

.PHONY: verify-scripts
verify-scripts:
	@test/tools/check/verify/scripts.sh

# People run the plugin on systems that no test here runs on. It is kept, so that Go finds it up to date the next time.
# Nothing runs these binaries, so they are not optimized.
.PHONY: verify-plugin
verify-plugin:
	@for system in windows darwin; do \
		echo "plugin: $$system"; GOOS=$$system $(GO) build -gcflags='all=-N -l -dwarf=false' -ldflags='-s -w' -o $(BIN)/$$system/ ./cmd/kubectl-application || exit; \
	done

# Proves that the linter finds what the rules of this project forbid.
.PHONY: verify-lint
verify-lint: $(TOOLS)/golangci-lint
	@echo "lint: the rules themselves"
	@GOLANGCI_LINT=$(TOOLS)/golangci-lint $(GO) test -count=1 ./test/tools/check/verify

.PHONY: help
help: ## List the targets
	@awk 'BEGIN { FS = ":.*## " } \
		/^##@ / { printf "\n%s\n", substr($$0, 5) } \
		/^[a-z-]+:.*## / { printf "  %-14s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

# Tools

# A tool is built again when its module changed. What `go tool` links is kept in Go's build cache, for all clones.
tools-inputs := test/tools/pinned/go.mod test/tools/pinned/go.sum
$(TOOLS)/controller-gen: $(tools-inputs)
	$(call install-tool,test/tools/pinned)
$(addprefix $(TOOLS)/,applyconfiguration-gen client-gen lister-gen informer-gen): $(tools-inputs)
	$(call install-tool,test/tools/pinned)
$(TOOLS)/kustomize: $(tools-inputs)
	$(call install-tool,test/tools/pinned)
$(TOOLS)/gremlins: $(tools-inputs)
	$(call install-tool,test/tools/pinned)
$(TOOLS)/crdschema: $(tools-inputs) $(wildcard test/tools/pinned/crdschema/*.go)
	$(call install-tool,test/tools/pinned)
$(TOOLS)/crdpartial: go.mod go.sum $(wildcard test/tools/generate/crdpartial/*.go)
	@$(GO) build -o $@ ./test/tools/generate/crdpartial && touch $@
$(TOOLS)/crdreference: go.mod go.sum $(wildcard test/tools/generate/crdreference/*.go)
	@$(GO) build -o $@ ./test/tools/generate/crdreference && touch $@
$(TOOLS)/chart: go.mod go.sum $(wildcard test/tools/generate/chart/*)
	@$(GO) build -o $@ ./test/tools/generate/chart && touch $@
$(TOOLS)/crdcompat: go.mod go.sum $(wildcard test/tools/check/crdcompat/*.go)
	@$(GO) build -o $@ ./test/tools/check/crdcompat && touch $@
$(TOOLS)/apicompat: $(tools-inputs) $(wildcard test/tools/pinned/apicompat/*.go)
	$(call install-tool,test/tools/pinned)
# On its own: the linter's hundreds of dependencies must not choose the generators' ones.
$(TOOLS)/golangci-lint: test/tools/pinned/lint/go.mod test/tools/pinned/lint/go.sum
	$(call install-tool,test/tools/pinned/lint)

define install-tool
	@echo "building $(@F)"
	@mkdir -p $(@D) && binary=$$($(GO) -C $(1) tool -n $(@F)) && cp "$$binary" $@
endef
