# Settings and rules for the tests. test, test-unit and test-stories are in the Makefile.

# The number of packages that are tested in parallel, and the timeout of each. Many packages start a control plane, so
# more than two gain nothing on a small machine.
TEST_PARALLEL ?= 2
TEST_TIMEOUT ?= 40m
# Extra flags for `go test`, for example: make test-unit TEST_FLAGS='-run TestReconcile -v'
TEST_FLAGS ?=
# The number of processes for each suite.
SUITE_PROCS ?= 2
# Extra flags for `ginkgo run`, for example: make test-stories STORIES=e2e SUITE_FLAGS=--focus=rollout
SUITE_FLAGS ?=

# The race detector needs cgo, so it is used only if a C compiler is installed.
RACE = $(shell set -- $$($(GO) env CC) && command -v "$$1" >/dev/null && echo -race)
with-c = $(if $(findstring -race,$(1)),CGO_ENABLED=1)
# The linter already vets the tests. Test binaries have no symbol tables, and on Linux they use Go's own linker, which is
# faster than the external one that cgo would select.
BUILD_TESTS = -vet=off -ldflags='-s -w $(if $(filter linux,$(shell $(GO) env GOOS)),-linkmode=internal)'
# $(call go-test,FLAGS FOR GO,ARGUMENTS FOR GO TEST) runs `go test` with the shared settings.
go-test = $(strip $(call with-c,$(2)) $(GO) $(1) test -p $(TEST_PARALLEL) -timeout $(TEST_TIMEOUT) $(BUILD_TESTS) $(TEST_FLAGS) $(2))

# By default, binaries built with -race sleep for a second at exit.
export GORACE ?= atexit_sleep_ms=0
# Identifies this run of make, so that its suites build the operator and the plugin only once.
export TEST_RUN := $(or $(TEST_RUN),$(shell date +%s))
# Fewer garbage collections trade memory for CPU time in every process that these targets start.
test test-unit test-stories test-programs test-example test-envtest test-mutation fuzz: export GOGC ?= 400

# Go processes that run at the same time each compile whatever the build cache lacks. So before its parallel jobs, `make test`
# compiles the code that they share: `go list -export` compiles without linking. The operator is built with the flags and at
# the path of test/support/harness, which then finds it up to date.
.PHONY: test-build
test-build: | $(ASSETS) $(TOOLS)/ginkgo
	@$(GO) list -export ./cmd/... ./test/support/... >/dev/null
	$(strip $(call with-c,$(RACE)) $(GO) build -ldflags='-s -w' $(RACE) -o $(BIN)/test/application-operator ./cmd/application-operator)

# Unit tests

# -short skips the unit tests that need an API server. `make test` clears this variable.
UNIT := -short
# The packages whose tests use several goroutines. Only these run with the race detector, because building the others
# with it takes longer than testing them.
CONCURRENT := controllers controllers/internal/metrics cmd/application-operator $(addprefix cmd/kubectl-application/internal/,cli kube command/ui)
# The tools in the root module that test-unit covers. test-programs covers the rest of test/.
UNIT_TOOLS := test/tools/check/crdcompat test/tools/generate/crdreference test/tools/generate/chart

define all-unit-tests
	$(call go-test,,$(RACE) $(UNIT) $(CONCURRENT:%=./%))
	$(call go-test,,$(RACE) -short -run=Concurrent ./applyconfigs/ownership)
	$(call go-test,,$(UNIT) $$($(GO) list ./... | grep -vE '^$(MODULE)/(test/|($(subst $(space),|,$(CONCURRENT)))$$)'))
	$(call go-test,-C test/bench,./...)
	$(call go-test,-C test/tools/dev/controlplane,./build/...)
	$(call go-test,-C test/tools/pinned,./...)
	$(call go-test,,$(UNIT_TOOLS:%=./%))
endef

# Suites

# A suite is a directory in test/suites that has a suite_test.go. Its specs mostly wait, so they run in several
# processes, each with its own control plane. With --jobs, suites run in parallel too, and the longest start first.
LONGEST := plugin integration faults upgrade install
SUITES := $(LONGEST) $(filter-out $(LONGEST),$(patsubst test/suites/%/suite_test.go,%,$(wildcard test/suites/*/suite_test.go)))
STORIES ?= $(SUITES)

# The binary is written beside its sources, so that Go does not link it again next time. The race detector is enabled
# in the operator that a suite starts, not in the suite itself. If STORIES names one suite, a focus that selects no spec
# fails; among several suites, it may rightly select none in some.
.PHONY: $(SUITES:%=story-%)
$(SUITES:%=story-%): story-%: $(ASSETS) $(TOOLS)/ginkgo
	$(GO) test -c $(BUILD_TESTS) -o test/suites/$*/ ./test/suites/$*
	$(TOOLS)/ginkgo run --procs=$(SUITE_PROCS) --timeout=80m $(if $(word 2,$(STORIES)),,--fail-on-empty) $(SUITE_FLAGS) test/suites/$*/$*.test

# test-programs tests the rest of test/. Go caches the results of the root module's packages until a file that they read
# changes, including the control plane. The separate modules are linked like the suites, and always run.
run-test = $(GO) -C $(1) test -c $(BUILD_TESTS) -o ./ . && cd $(1) && ./$(notdir $(1)).test -test.timeout=$(TEST_TIMEOUT) $(2)
.PHONY: test-programs
test-programs: test-example
	$(call go-test,,$$($(GO) list ./test/... | grep -vE '/($(subst $(space),|,$(SUITES:%=test/suites/%) $(UNIT_TOOLS)))$$'))
	$(call run-test,test/suites/browser)
	$(call run-test,test/tools/release/image)
	$(call run-test,test/suites/monitoring)
	$(call run-test,test/suites/gitops)
	$(call run-test,test/suites/oracle,-test.v)

# Tests a copy of the example operator outside the checkout, with only its replace directive changed.
.PHONY: test-example
test-example: $(ASSETS)
	@copy=$$(mktemp -d) && trap 'rm -rf "$$copy"' EXIT && trap 'exit 1' HUP INT TERM && \
		cp -R $(EXAMPLE)/. "$$copy" && cd "$$copy" && echo "example: in $$copy" && \
		$(GO) mod edit -replace='$(MODULE)=$(CURDIR)' && $(call go-test,,./...)

.PHONY: test-envtest
test-envtest: $(ASSETS) ## Run only the conflict tests in test/envtest, on a real API server
	$(call go-test,,-count=1 -v ./test/envtest)

##@ Long tests and benchmarks

.PHONY: test-again
test-again: ## Run all tests RUNS (10) times in a row, beside two busy loops; takes hours
	@MAKE='$(MAKE)' test/tools/check/verify/again.sh $(or $(RUNS),10)

.PHONY: test-oracle
test-oracle: $(ASSETS) ## Run ORACLE_PROGRAMS (500) random programs of ORACLE_STEPS (30) steps against a real API server; takes up to an hour
	ORACLE_PROGRAMS=$(or $(ORACLE_PROGRAMS),500) ORACLE_STEPS=$(or $(ORACLE_STEPS),30) \
		$(call with-c,$(RACE)) $(GO) -C test/suites/oracle test $(RACE) -count=1 -timeout 12h -v $(TEST_FLAGS) ./...

.PHONY: test-conflicts
test-conflicts: $(ASSETS) ## Compare the plugin's predictions with CONFLICTS_SEEDS (500) random upgrades by Helm and Flux; takes a few minutes
	CONFLICTS_SEEDS=$(or $(CONFLICTS_SEEDS),500) $(call go-test,-C test/suites/gitops,-count=1 -v -run=TestPredictions .)

# The supported Kubernetes minor versions, other than the one that `make test` uses. The kubectl of each version is also
# tested against the newest API server.
MINORS ?= 1.34 1.35 1.36
.PHONY: test-matrix
test-matrix: controlplane $(TOOLS)/ginkgo ## Run the e2e, integration and plugin suites on each Kubernetes version in MINORS; takes half an hour for each
	@failed=; for minor in $(MINORS); do \
		assets=$$(GO=$(GO) test/tools/dev/controlplane/minor.sh $$minor) && \
			$(MAKE) --jobs=2 --keep-going test-stories KUBEBUILDER_ASSETS=$$assets STORIES='e2e integration plugin' && \
			mkdir -p $$assets/client && ln -sf ../kubectl $$assets/client && \
			$(MAKE) test-stories KUBEBUILDER_ASSETS=$$assets/client STORIES=plugin || failed="$$failed $$minor"; \
	done; [ -z "$$failed" ] || { echo "failed on Kubernetes$$failed" >&2; exit 1; }

.PHONY: test-faults
test-faults: $(ASSETS) $(TOOLS)/ginkgo ## Inject each network and API server fault into each request of the operator; takes about an hour
	FAULTS=all $(TOOLS)/ginkgo run --procs=$(SUITE_PROCS) $(BUILD_TESTS) --timeout=8h --poll-progress-after=5m $(SUITE_FLAGS) ./test/suites/faults

.PHONY: fuzz
fuzz: ## Run the fuzz tests that match FUZZ (all) for FUZZ_TIME (1m) each, which may be a count such as 1000x
	@GO='$(GO)' test/tools/check/verify/fuzz.sh $(or $(FUZZ_TIME),1m) '$(or $(FUZZ),.)'

.PHONY: test-mutation
test-mutation: $(TOOLS)/gremlins ## Mutate MUTATION_FILES (20) random files and list the mutations that no unit test detects; takes up to an hour
	@GREMLINS=$(TOOLS)/gremlins test/tools/check/verify/mutation.sh $(or $(MUTATION_SEED),$(shell date +%s)) $(or $(MUTATION_FILES),20)

.PHONY: test-load
test-load: $(TOOLS)/bench $(ASSETS) ## Edit a tenth of LOAD_SIZE (2000) Applications a minute for LOAD_MINUTES (10), while some fail and one changes constantly
	@exec $(TOOLS)/bench -only load -sizes $(or $(LOAD_SIZE),2000) -minutes $(or $(LOAD_MINUTES),10)

.PHONY: bench
bench: $(TOOLS)/bench $(ASSETS) ## Compare the resource usage of the operator with that of other controllers; BENCH_FLAGS=-help lists the options
	@exec $(TOOLS)/bench $(BENCH_FLAGS)

.PHONY: bench-ssa
bench-ssa: $(ASSETS) ## Compare the requests and CPU of applyconfigs/ssa with Flux's library and a plain apply
	$(GO) -C test/suites/gitops test $(BUILD_TESTS) -run='^$$' -bench=. -benchtime=500x $(TEST_FLAGS) ./ssabench

.PHONY: test-suites
test-suites: $(ASSETS) ## Deprecated: use test-stories and test-programs, which this runs
	@echo 'Warning: test-suites is deprecated; use make test-stories test-programs' >&2
	@$(MAKE) --keep-going test-stories test-programs
