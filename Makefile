# Every target works from a fresh clone. `make help` lists them, from the comments that begin with ##.

SWIFT_PATHS = Package.swift Plugins Sources Tests Benchmarks
PROGRAM = $(CURDIR)/.build/debug/rcdoctor
DEV_TOOL = $(CURDIR)/.build/debug/rcdoctor-dev
PREFIX = /usr/local
SLOW = variants clients applications containers deployments captures scale faults repairs advice watched histories chaos procedures hosts restarts fuzz sanitizers try-swiftpm try-deb

.PHONY: build build-tests build-all dev-tool tools help demo test integration test-rule golden format lint clean test-full $(SLOW) bench \
	reference dist install release image
.NOTPARALLEL:

## Development

build: ## the binary, as .build/debug/rcdoctor
	.ci/install
	scripts/swift build --product rcdoctor

build-tests:
	.ci/install
	scripts/swift build --build-tests

build-all:
	.ci/install
	RCDOCTOR_BUILD=all scripts/swift build --build-tests

dev-tool: ## the binary, and .build/debug/rcdoctor-dev: all faults, simulated hosts, the mutator
	.ci/install
	RCDOCTOR_BUILD=all scripts/swift build

tools:
	.ci/tools
	.ci/servers

help: ## this list
	@awk -F ':.* ## ' '/^## / { print "\n" substr($$0, 4) } /^[a-z-]+:.* ## / { printf "  %-12s %s\n", $$1, $$2 }' Makefile

demo: ## start a cluster, break it, scan it, repair it, clean up
	scripts/demo

test: lint build-tests ## lint, the unit tests, and the main tests on real servers; ONLY=PATTERN selects some
	scripts/test quick $(if $(ONLY),'$(ONLY)')

integration: tools build-all ## also the slower tests, with more tools and servers; ONLY=PATTERN selects some
	.ci/workflows
	"$(DEV_TOOL)" rule-cost rules
	scripts/test all $(if $(ONLY),'$(ONLY)')

# rcdoctor reads the file itself, so an edit of a rule needs no build.
test-rule: $(if $(wildcard $(PROGRAM)),,build) ## check one rule and run its tests: RULE=slots/slot-uncovered
	$(if $(RULE),,$(error name a rule: make test-rule RULE=slots/slot-uncovered))
	@"$(PROGRAM)" rules check rules/$(patsubst rules/%,%,$(RULE:.yaml=)).yaml

golden: build-tests ## update fixtures/golden and fixtures/cases; then read git diff
	RCDOCTOR_UPDATE_GOLDEN=1 scripts/test all Golden

format: ## format the code
	swift format --in-place --parallel --recursive $(SWIFT_PATHS)

lint: ## check the format, the links and the scripts
	.ci/install
	.ci/texts
	find Sources -name '*.sh' -exec shellcheck --norc scripts/test-installation {} +
	flake8 --isolated --max-line-length 120 Benchmarks/growth/run Benchmarks/growth/*.py Benchmarks/back-up-and-rebalance
	swift format lint --strict --parallel --recursive $(SWIFT_PATHS)

clean: ## remove build products
	swift package clean

## Slow tests; with SHORT=1 each runs a sample

# The cases of Tests/Support/TestSupport/SlowRun.swift.
variants captures scale watched procedures hosts restarts: export RCDOCTOR_TEST_SLOW = $@

test-full: test integration $(SLOW) ## make test, make integration and all slow tests; takes hours

variants: tools build-all ## the integration tests in all their cases, and the help's examples
	scripts/test all $(if $(SHORT),ExampleTests,'IntegrationTests\.[A-Z]')

clients: build ## `why` with real client libraries, `mcp` with the official clients
	.ci/servers
	Tests/Clients/run $(if $(SHORT),messages --only "wrong password")
	Tests/Clients/run-mcp

applications: build ## `why` and `watch` with Celery, RQ, Dramatiq and Django; needs idle CPUs
	.ci/servers
	Tests/Clients/run-applications $(if $(SHORT),incidents --only celery)

containers: build ## faults on a real Docker engine and a real kubelet; needs root and cgroup v1
	.ci/install jq iproute2
	.ci/servers
	SERVER="$$(echo "$(CURDIR)"/.build/servers/redis-7.2*/bin/redis-server)" \
		Tests/Containers/run $(if $(SHORT),--only no-masterauth)

deployments: build ## config files, compose files and manifests, compared with the real tools
	.ci/servers
	scripts/compare-server-starts $(if $(SHORT),redis-server port)
	scripts/compare-deployments

captures: export RCDOCTOR_TEST_CASES ?= $(if $(SHORT),wrong-password)
captures: build-all ## every capture in every tunnel and format; needs root
	.ci/tools
	scripts/test all CaptureInvarianceTests
	scripts/test-vxlan "$(PROGRAM)"

scale: build-all ## huge replies, and up to 1000 simulated nodes
	scripts/test all 'HostileNodeTests/(lines$(if $(SHORT),,|gossip))'
	.build/debug/Simulator measure --rcdoctor "$(PROGRAM)" $(if $(SHORT),10)

# FAULTS takes the options of Benchmarks/inject-faults, such as "--only NAME" or "--readme docs/reference/benchmarks.md".
faults: ## detect every lab fault, compared with redis-cli
	Benchmarks/inject-faults $(if $(SHORT),--only masterauth --jobs 3) $(FAULTS)

repairs: ## repair lab faults, alone and in pairs, compared with redis-cli
	Benchmarks/inject-faults --repair $(if $(SHORT),--only masterauth-missing) $(FAULTS)
	$(if $(FAULTS),,Benchmarks/inject-faults $(if $(SHORT),--pairs 3 --seed 11 --jobs 3,--pairs 12))

advice: ## follow the printed advice for the lab faults that have no online repair
	Benchmarks/inject-faults --advice $(if $(SHORT),--only monitor --only maxmemory,--jobs 3) $(FAULTS)

# The faults of the lab, without those that need extra addresses or a newer server than Debian's.
PLAIN_FAULTS = $$("$(DEV_TOOL)" lab list | grep -v '^hot-slot \|extra address' | grep -o '^[a-z][a-z0-9-]*  ')

watched: build-all ## compare the diagnoses of watch and scan, and run the advice
	RCDOCTOR_TEST_CASES="$${RCDOCTOR_TEST_CASES:-$$(printf %s, $(if $(SHORT),identity-lost slot-migrating,$(PLAIN_FAULTS)))}" \
		scripts/test all WatchAgreementTests

# HISTORIES takes the options of Benchmarks/histories/run, such as "--seeds 1-200 --jobs 8".
histories: $(if $(RCDOCTOR),,build) ## random faults, then a repair that must do no harm
	.ci/install iproute2 nftables tcpdump
	$(if $(findstring --servers,$(HISTORIES)),,.ci/servers)
	Benchmarks/histories/run $(if $(SHORT),--seeds 1-2) $(HISTORIES)
	$(if $(HISTORIES),,Benchmarks/histories/run --events lost $(if $(SHORT),--seeds 1-2))
	$(if $(HISTORIES),,Benchmarks/histories/run --events busy-replication --seeds $(if $(SHORT),1,1-10))
	$(if $(HISTORIES),,Benchmarks/histories/run --events busy-sentinel --seeds $(if $(SHORT),1,1-10))
	$(if $(HISTORIES),,Benchmarks/histories/run --diagnosis $(if $(SHORT),--seeds 1-2))

# CHAOS takes the cases and options of Benchmarks/histories/sweep, such as "sentinel/drain --jobs 2".
chaos: $(if $(RCDOCTOR),,build) ## kill rcdoctor after each kind of step, continue in four ways, restart all servers
	.ci/install iproute2
	$(if $(findstring --servers,$(CHAOS)),,.ci/servers)
	Benchmarks/histories/sweep $(if $(SHORT),--sample) $(CHAOS)

# The second server has several databases in cluster mode.
procedures: export RCDOCTOR_TEST_CASES ?= $(if $(SHORT),config drift)
procedures: build-all ## kill rcdoctor at every step of the repairs of slots and cluster members
	.ci/servers
	scripts/test all $(if $(SHORT),FixChaosEverywhereTests/frozen,FixChaos)
	RCDOCTOR_TEST_SERVER="$(CURDIR)/.build/servers/valkey-9.1.0/server" \
		scripts/test all FixChaosEverywhereTests$(if $(SHORT),/killed)

hosts: build-all ## simulated hosts, over SSH; needs root
	.ci/install iproute2 openssh-server openssh-client iptables nftables tcpdump
	scripts/test all 'HostScanTests$(if $(SHORT),/takenPort)'
	.ci/install sudo ansible-core python3-redis
	Tests/Clients/run-rolling-restart "$(PROGRAM)" $(if $(SHORT),cluster)

restarts: export RCDOCTOR_TEST_CASES ?= $(if $(SHORT),repl-)
restarts: build-all ## put other values of each directive into a running server's file, and try each yes
	scripts/test all RestartSweepTests
	@awk '/^answers:/ { y += $$2; n += $$4; u += $$6 } END { print y " yes, " n " no, " u " not known" }' \
		.build/test-logs/selected.log

fuzz: ## every parser under libFuzzer, for FUZZ_SECONDS each
	scripts/fuzz $(or $(FUZZ_SECONDS),$(if $(SHORT),5,60))

sanitizers: ## the modules' tests under the address and thread sanitizers
	scripts/test-with-sanitizer address
	scripts/test-with-sanitizer thread

try-swiftpm: ## the last commit as a dependency of another package, and through `swift package experimental-install`
	.ci/install --minimal
	scripts/test-installation dependency $(if $(SHORT),,install)

try-deb: dist ## the package on a bare Debian 12 and Ubuntu 24.04; needs root
	.ci/install debootstrap
	scripts/test-package
	scripts/test-package noble

## Speed

bench: ## benchmark a release build against redis-cli, tcpdump and tshark, and on growing input
	Benchmarks/growth/run
	Benchmarks/scan-nodes
	Benchmarks/read-capture
	Benchmarks/move-slots
	Benchmarks/back-up-and-rebalance
	Benchmarks/repair-wide-damage
	Benchmarks/list-keys

## Documentation and releases

reference: build ## all rules, as .build/share/rules.md
	mkdir -p .build/share
	scripts/generate-rule-reference "$(PROGRAM)" > .build/share/rules.md

dist: ## a release binary and a Debian package, in .build/dist
	scripts/build-package

install: ## install under DESTDIR and PREFIX; run make dist first
	test -x .build/dist/rcdoctor || scripts/build-package
	scripts/install-program .build/dist "$(DESTDIR)" "$(PREFIX)"

release: export XZ_LEVEL = 6
release: dist ## archive, package and checksums, in .build/dist/files
	scripts/pack-release

image: dist ## a container image; needs buildah
	scripts/build-image
