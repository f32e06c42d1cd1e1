# make test runs the quick tests that need Go alone, and make test-all runs everything; make help lists the rest.

SHELL := bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
.DELETE_ON_ERROR:
.NOTPARALLEL: # the summary of the tests comes last

GO          ?= go
GOLANGCI    := github.com/golangci/golangci-lint/v2/cmd/golangci-lint@v2.16.0
ACTIONLINT  := github.com/rhysd/actionlint/cmd/actionlint@v1.7.12
GOVULNCHECK := golang.org/x/vuln/cmd/govulncheck@v1.11.0
PROTOC_GRPC := google.golang.org/grpc/cmd/protoc-gen-go-grpc@v1.6.2

PKG      ?= ./...
FUZZTIME ?= 10s
BENCH    ?= .
SEEDS    ?= 100
# The first seed of the long runs is drawn once, and make prints it with each command.
FIRST    := $(or $(FIRST),$(shell echo $$((RANDOM * 32768 + RANDOM + 1))))
RUNS     ?= 3
FAULT    ?= .*

# Go programs besides grantd. They are modules of their own, since grantd needs none of their packages.
GO_MODULES := tests/support/servers/go tests/released/programs tests/released/apidiff scripts/release

# Every module of the repository, the main one first.
ALL_MODULES = . $(dir $(shell git ls-files '*/go.mod'))

# Debian has nginx and others in sbin, where the PATH of an ordinary user does not look, and
# scripts/setup puts Kubernetes into bin, and the languages that the machine lacks or has in an old version.
export PATH := $(CURDIR)/bin/languages/bin:$(PATH):/usr/sbin:/sbin:$(CURDIR)/bin/kubernetes/bin

.PHONY: help
help: ## list the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / {printf "  make %-16s %s\n", $$1, $$2}' $(MAKEFILE_LIST)
	@echo
	@$(GO) run ./scripts/suites

# The program and its tests are compiled like a release, without cgo and without information for debuggers.
# That saves a quarter of a first build, and all three share the build cache, in every clone.
export CGO_ENABLED ?= 0
export GOFLAGS := -trimpath -gcflags=all=-dwarf=false -ldflags=-w $(shell $(GO) env GOFLAGS)

.PHONY: build
build: ## build bin/grantd
	$(GO) build -o bin/grantd ./cmd/grantd

.PHONY: demo
demo: build ## build, and run a node with a demo provider until Ctrl-C
	@bin/grantd dev --show-token

# Each step reads what the earlier ones have written. The tests write the pages that they otherwise check.
.PHONY: generate
generate: generate-protobuf ## write all generated files: Go code, schemas, the clients' types and pages of the manual
	$(GO) run ./scripts/generate
	node client/typescript/scripts/generate.js
	python3 client/python/tools/generate.py
	$(GO) test ./internal/providers/catalog ./internal/operations/config ./internal/serving/httpapi ./internal/node ./internal/cli \
		-run 'ListOfProviders|TestCallsPage|TestThePageListsEvery' -update

.PHONY: generate-protobuf
generate-protobuf:
ifeq ($(shell command -v protoc),)
	@echo 'protobuf: skipped, protoc is not installed'
else
	@GOBIN=$(CURDIR)/bin $(GO) install google.golang.org/protobuf/cmd/protoc-gen-go
	@GOBIN=$(CURDIR)/bin $(GO) install $(PROTOC_GRPC)
	PATH="$(CURDIR)/bin:$$PATH" $(GO) generate ./storage/storagepb ./wire/rpcpb
endif

.PHONY: version
version: ## copy the number in VERSION to the program, the clients, the chart, the manual and openapi.json
	$(GO) run ./scripts/version

.PHONY: release
release: ## write programs, packages and container images to dist
	@scripts/setup python
	npm ci --prefix client/typescript
	$(GO) -C scripts/release build -o $(CURDIR)/bin/release .
	$(GO) mod verify
	bin/release

.PHONY: check-release
check-release: ## as root: install and use the files in dist; needs make deps and lintian
	RELEASE=$(CURDIR)/dist TEST_PROGRAMS=all $(GO) test -count 1 -timeout 30m -v ./tests/release

.PHONY: test
test: test-go ## run the quick tests that need Go alone; ONLY=TestName

.PHONY: test-all
test-all: deps ## install what is missing, and run all suites; test-rest leaves out those of make test
	@$(GO) run ./scripts/suites -only '$(ONLY)' go rest

# scripts/suites/table.go has the suites.
test-rest test-race test-system test-browser test-company test-clients test-conformance test-deploy test-upgrade: deps
test-go test-packages test-simulations test-long test-long-sim test-race-long: servers
test-%:
	@$(GO) run ./scripts/suites -only '$(ONLY)' $*

# A test would otherwise have to compile these servers within its time-out.
.PHONY: servers
servers:
	@$(GO) -C tests/support/servers/go list -export ./localkms ./locals3 >/dev/null

.PHONY: sim
sim: ## simulate crashes at every write to the disk, and SEEDS random lives, from FIRST on, of a node, of clusters, of their copies and of customers
	SIM_ALL=1 GRANTS=5000 SEEDS=$(SEEDS) FIRST=$(FIRST) $(GO) test -timeout 24h ./tests/sim
	GOMEMLIMIT=1GiB $(GO) test -count 1 -timeout 24h -run WithMoreSeeds ./tests/behaviour -first $(FIRST) -seeds $$((10 * $(SEEDS)))
	GOMEMLIMIT=1GiB $(GO) test -count 1 -timeout 24h -run WithMoreSeeds ./tests/behaviour -first $(FIRST) -seeds $$((10 * $(SEEDS))) -nodes 3

.PHONY: chaos
chaos: ## as root: break a cluster of real processes in every way, RUNS times; FAULT=killed
	CHAOS_SEED=$(FIRST) CHAOS_RUNS=$(RUNS) $(GO) test -v -count 1 -timeout 12h -run '(TestEveryFault|BesideASickNode)/^($(FAULT))$$' ./tests/chaos

.PHONY: products
products: ## as root: install real products, and take accounts through their life cycle; ONLY=gitea, RECORD=1
	$(GO) test -v -count 1 -timeout 2h -run 'TestLifeCycle/$(ONLY)' ./tests/products -live $(if $(RECORD),-update)

SERIAL_PARTS := chaos products soak-kills soak-cluster soak-kubernetes soak-packages soak-ageing soak-outside soak-race
SOAK_PARTS   := sim $(SERIAL_PARTS)

# A part that fails does not stop the others. The last lines name each such part.
# The simulations have a clock of their own, so they use the processors while the other parts wait.
# A job in the background ignores Ctrl-C, hence the trap.
.PHONY: soak $(SOAK_PARTS)
soak: ## as root: run for hours what is long by nature: sim, chaos, products and the soak- targets
	@failed=; \
	trap 'kill 0' INT; \
	nice -n 19 $(MAKE) --no-print-directory sim FIRST=$(FIRST) & \
	for part in $(SERIAL_PARTS); do $(MAKE) --no-print-directory $$part FIRST=$(FIRST) || failed+=" $$part"; done; \
	wait $$! || failed+=" sim"; \
	for part in $$failed; do echo "FAILED; repeat it with: make $$part FIRST=$(FIRST) SEEDS=$(SEEDS) RUNS=$(RUNS)"; done; \
	[[ -z $$failed ]]

# As in the suites, a test whose program is missing fails.
$(SOAK_PARTS): export TEST_PROGRAMS := all
sim soak-packages soak-ageing: export GOGC := 400
$(SERIAL_PARTS): deps

soak-kills: ## kill a node 100 times at each step of a refresh, and during the revocation of 10,000 grants
	KILL_SEED=$(FIRST) KILLS=100 GRANTS=10000 $(GO) test -v -count 1 -timeout 12h ./tests/kill

soak-cluster: ## test clusters of real processes at length, with upgrades from the previous release
	CLUSTER_LONG=1 GRANTS=5000 $(GO) test -v -count 1 -timeout 2h ./tests/cluster

soak-kubernetes: ## as root: follow the manual's page on Kubernetes
	KUBERNETES_LONG=1 $(GO) test -v -count 1 -timeout 1h ./tests/kubernetes

soak-packages: ## run the random tests beside the code with many seeds
	$(GO) test -count 1 -timeout 2h -run TestTablesOfFrameworks ./internal/operations/moving/accountfile -tables.seeds $$((5 * $(SEEDS)))
	$(GO) test -count 1 -timeout 2h -run TestDamageAnywhere ./storage -damage.places $(SEEDS) -damage.seed $(FIRST)
	$(GO) test -count 1 -run TestCrashInAnyStepOfAReplacement ./cluster/consensus -replacement.seed $(FIRST)
	$(GO) test -count 1 -timeout 2h -cpu 1 -run AgreesWithTheAPI ./internal/connect/scenarios -walk.seeds $$((5 * $(SEEDS)))
	$(GO) test -count 1 -timeout 2h -run TestWhatWasEndedStaysEnded ./internal/registry/scenarios -ending.seeds $(SEEDS)
	$(GO) test -count 1 -timeout 2h -run TestNoConsentIsLost ./actors/scenarios -leak.seeds $$((5 * $(SEEDS)))
	$(GO) test -count 1 -run TestEntriesReadForEachAccount ./actors/schedule -backlog.entries 1000000
	$(GO) test -count 1 -timeout 2h -run TestNoGrantIsLostWhileAccountsChangeSides ./internal/cli -sides.seeds $(SEEDS)

soak-ageing: ## let a node grow old in virtual time, and check that its store and its heap level off
	$(GO) test -v -count 1 -timeout 2h -cpu 1 -run TestStoreAndHeapLevelOff ./tests/ageing -ageing.hours 240

soak-race: test-race-long ## run the packages that are slowest with the race detector

soak-outside: ## test with more outside programs: all pages in a browser, Next.js and Vite, a firewall, MCP clients, Ruby and PHP
	@scripts/setup soak
	dir=$$(mktemp -d) && echo "pictures of all pages: $$dir" && GRANTD_PICTURES=$$dir GRANTD_ALL_PICTURES=$$dir $(GO) test -count 1 -timeout 1h -run 'TestPicturesOfTheManual$$' ./tests/pages
	$(GO) test -v -count 1 -timeout 1h -run 'TestPackedComponentInBundlers$$' ./tests/pages -bundlers
	FIREWALL_FOR=5m $(GO) test -v -count 1 -timeout 1h -run 'TestFirewallLosesNobody$$' ./tests/grants
	MCP_ALL_CLIENTS=1 $(GO) test -v -count 1 -timeout 1h -run 'TestAgents(AskToConnect|ReadWhatServersSay|UseGitea)$$' ./tests/mcp
	$(GO) test -v -count 1 -timeout 1h -run 'TestGeneratedClientsOfOtherLanguages$$' ./tests/sdk -languages.all

.PHONY: pictures
pictures: deps ## take the pictures of the dashboard and the component in docs again
	GRANTD_PICTURES=$(CURDIR)/docs/pictures $(GO) test -count 1 -run 'TestPicturesOfTheManual$$|TestComponentInFrameworks$$|TestMailboxesInABrowser$$' ./tests/pages

.PHONY: deps
deps: ## install what make test-all needs
	@scripts/setup
	@$(GO) list -deps -test $(PKG) >/dev/null # which fetches modules
	@for m in $(filter tests/%,$(GO_MODULES)); do $(GO) -C $$m list -export ./... >/dev/null; done

.PHONY: lint
lint: format golangci workflows tidy-check vuln ## check the sources, also for known vulnerabilities

.PHONY: format
format:
	@unformatted=$$(find . -name '*.go' -not -path '*/node_modules/*' -exec gofmt -l {} +); \
	if [[ -n $$unformatted ]]; then printf 'not gofmt-ed; run gofmt -w on:\n%s\n' "$$unformatted" >&2; exit 1; fi

# .golangci.yml has the linters; go vet and staticcheck are among them.
.PHONY: golangci
golangci:
	@GOBIN=$(CURDIR)/bin $(GO) install $(GOLANGCI)
	bin/golangci-lint run $(PKG)
	@for m in $(GO_MODULES); do (cd $$m && $(CURDIR)/bin/golangci-lint run ./...); done

.PHONY: workflows
workflows:
	@GOBIN=$(CURDIR)/bin $(GO) install $(ACTIONLINT)
	bin/actionlint

# A developer may be offline. With CI set, a database that cannot be reached is a failure.
.PHONY: vuln
vuln: ## look for known vulnerabilities that the code can reach
	@GOBIN=$(CURDIR)/bin $(GO) install $(GOVULNCHECK)
	@status=0; report=$$(bin/govulncheck $(PKG) 2>&1) || status=$$?; \
	if [[ -z $${CI:-} && $$status != 0 && $$report == *'fetching vulnerabilities'* ]]; then \
		echo 'govulncheck: skipped, its database cannot be reached from here'; \
	else printf '%s\n' "$$report"; exit $$status; fi

.PHONY: bench
bench: ## run the benchmarks; BENCH=regexp, PKG=./storage
	$(GO) test -run '^$$' -bench '$(BENCH)' -benchmem -timeout 60m $(PKG)

.PHONY: compare-behaviour
compare-behaviour: ## play the same scripts against the previous release and the checkout; SCRIPTS=160
	TEST_PROGRAMS=all $(GO) test -count 1 -timeout 2h -run 'TestCompared|TestEveryDifference' ./tests/behaviour -seeds $(or $(SCRIPTS),160)

.PHONY: compare-cost
compare-cost: ## compare the cost of a refresh and of a read with the previous release; AGAINST=revision
	$(GO) run ./scripts/comparecost -against '$(AGAINST)'

.PHONY: fuzz
fuzz: ## run every fuzz test for FUZZTIME; PKG=./wire
	@for dir in $$($(GO) list -f '{{if or .TestGoFiles .XTestGoFiles}}{{.Dir}}{{end}}' $(PKG)); do \
		for name in $$(sed -nE 's/^func (Fuzz[A-Za-z0-9_]*)\(.*/\1/p' "$$dir"/*_test.go); do \
			echo "$$dir $$name"; \
			$(GO) test -run '^$$' -fuzz "^$$name\$$" -fuzztime $(FUZZTIME) "$$dir"; \
		done; \
	done

.PHONY: tidy
tidy: ## make every go.mod and go.sum hold exactly what is needed
	@for m in $(ALL_MODULES); do $(GO) -C $$m mod tidy; done

.PHONY: tidy-check
tidy-check: ## check that make tidy would change nothing
	@for m in $(ALL_MODULES); do $(GO) -C $$m mod tidy -diff || { echo "in $$m; run make tidy" >&2; exit 1; }; done

.PHONY: clean
clean: ## remove what was built and fetched
	rm -rf bin client/typescript/dist tests/sdk/typescript/build tests/*/node_modules tests/*/*/node_modules tests/support/servers/*/node_modules client/*/node_modules client/examples/*/node_modules
