# rcdoctor: every target works from a fresh clone; `make demo` is the quickest look.

SWIFT_FOLDERS = Package.swift Plugins Sources Tests Benchmarks

# Suites that talk to servers, real or simulated: they mostly wait, while all others are CPU-bound.
SERVERS = RealClusters|^(ServerConnectionTests|LabTests)\.|ConnectionPoolTests|HostCollectorTests|PackageReaderTests|HostileNodeTests|ExtremeNumberTests|EscapeTests|SignalTests|ClockTests|MapTests|UncountedKeysTests|TLSRefusalTests|SimulatedClusterTests|InterruptedRatesTests

# How many CPU-bound tests and how many waiting tests run in parallel.
COMPUTING = 4
WAITING = 10

# The targets that only `make test-full` runs.
SLOW = examples clients mcp starts deployments captures fuzz scale faults repairs advice watched histories pairs chaos hostile machines asan tsan try-deb

PREFIX = /usr/local

# As a shell would call it: SwiftPM embeds all rules again if a single variable differs.
SWIFT = env -u MAKELEVEL -u MAKEFLAGS -u MFLAGS -u MAKE_TERMOUT -u MAKE_TERMERR _="$$(command -v swift)" swift

.PHONY: build share reference demo tools check test test-full golden chaos fuzz scale bench cases starts deployments faults \
	repairs advice watched pairs hostile machines asan tsan dist install histories captures examples clients mcp release image picture try-deb format lint clean

build:
	.ci/install
	$(SWIFT) build

# The reference of all rules, as .build/share/rules.md.
reference: build
	mkdir -p .build/share
	scripts/generate-rule-reference "$$(swift build --show-bin-path)/rcdoctor" > .build/share/rules.md

# Beside it, the manual page and shell completions, from the same source as the help texts.
share: reference
	for shell in bash zsh fish; do \
		"$$(swift build --show-bin-path)/rcdoctor" --generate-completion-script $$shell > .build/share/rcdoctor.$$shell; \
	done
	"$$(swift build --show-bin-path)/rcdoctor" manual > .build/share/rcdoctor.1

demo:
	scripts/demo

# One stripped release program with the Swift runtime inside, and a Debian package, in .build/dist.
dist:
	scripts/build-package

# What is published: archive, package and checksums in .build/dist/files.
release: dist
	scripts/pack-release

# A container image with nothing but the program; needs buildah.
image: dist
	scripts/build-image

# The picture in the README, from a real run; needs Chromium.
picture: build
	RCDOCTOR="$$(swift build --show-bin-path)/rcdoctor" scripts/take-screenshot

# The package on a bare Debian 12 and a bare Ubuntu 24.04, with the demo; needs root.
try-deb: dist
	.ci/install debootstrap
	scripts/test-package
	scripts/test-package noble

# Program, completions and manual page below $(DESTDIR)$(PREFIX). `make dist` first, as yourself, where this runs as root.
install:
	test -x .build/dist/rcdoctor || scripts/build-package
	scripts/install-program .build/dist "$(DESTDIR)" "$(PREFIX)"

# What tests use besides servers: Chromium, tshark, promtool, shells.
tools:
	.ci/tools

# Quick enough to run after every change: all tests that need no server.
check: lint
	.ci/install
	$(SWIFT) build --build-tests
	SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH=$(COMPUTING) .ci/summarize $(SWIFT) test --skip-build --skip '$(SERVERS)'

test: tools check
	.ci/servers
	SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH=$(WAITING) .ci/summarize $(SWIFT) test --skip-build --filter '$(SERVERS)'
	@.ci/tools --check
	@echo "test: left to make test-full: $(SLOW)"

# Everything too slow for every change: the parsers run under libFuzzer, a minute each, up to 1000 nodes are scanned, every
# fault of the lab is injected, every odd state and a fresh cluster of every server beside them, and rcdoctor is killed two
# hundred times in the middle of its repairs; then the modules' suites under two sanitizers, and the package on bare machines.
# It takes hours on two cores; each target also runs alone.
test-full: test $(SLOW)

# Updates the expected outputs below fixtures/golden and fixtures/cases. Read git diff before you commit.
golden:
	$(SWIFT) build --build-tests
	RCDOCTOR_UPDATE_GOLDEN=1 $(SWIFT) test --skip-build --filter Golden

# rcdoctor is killed in the middle of its repairs, before and after every step of every procedure; nodes are frozen and
# crashed meanwhile; once more on a server with several databases.
chaos:
	RCDOCTOR_TEST_CHAOS=10 $(SWIFT) test --skip-build --filter FixChaos
	RCDOCTOR_TEST_CHAOS=10 RCDOCTOR_TEST_SERVER="$(CURDIR)/.build/servers/valkey-9.1.0/server" \
		$(SWIFT) test --skip-build --filter FixChaosEverywhere

# The recorded cases of fixtures/cases, diagnosed again, and the conditions of rules that no test covers; part of `make check`.
cases:
	$(SWIFT) test --filter 'RecordedCaseGoldenTests|MutationTests'

# Config and data files are scanned, and then a real server is started with them: both must agree.
starts: build
	scripts/compare-server-starts

# Every capture in every tunnel, duplicated, split by host, joined and converted; then a real VXLAN, which needs root.
captures:
	RCDOCTOR_TEST_CAPTURES=1 SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH=$(COMPUTING) \
		$(SWIFT) test --skip-build --filter CaptureInvarianceTests
	scripts/test-vxlan "$$(swift build --show-bin-path)/rcdoctor"

# redis-py, glide and phpredis fail against real servers, and `why` must name the cause; installs them and HAProxy.
clients: build
	Tests/Clients/run

# Every example of the help, on a practice cluster.
examples:
	RCDOCTOR_TEST_EXAMPLES=1 $(SWIFT) test --skip-build --filter ExampleTests

# The official Python clients of MCP, in both revisions, call every tool on a broken cluster.
mcp: build
	Tests/Clients/run-mcp

# Compose files, Sentinel files and manifests are scanned, and then given to the real tools: both must agree.
deployments: build
	.ci/servers
	scripts/compare-deployments

# Every parser under libFuzzer and the address sanitizer; FUZZ_SECONDS for each.
fuzz:
	scripts/fuzz $(or $(FUZZ_SECONDS),60)

# Six machines made of namespaces, each with an sshd; needs root.
machines:
	.ci/install openssh-server openssh-client iptables nftables
	RCDOCTOR_TEST_MACHINES=1 $(SWIFT) test --skip-build --filter MachineScanTests

# Slow tests with huge replies: a million lines, a hundred thousand of everything.
hostile:
	RCDOCTOR_TEST_HOSTILE=1 $(SWIFT) test --skip-build --filter HostileNodeTests

# The suites under a sanitizer, in separate builds.
asan:
	scripts/test-with-sanitizer address

tsan:
	scripts/test-with-sanitizer thread

# Time and peak memory of scans of simulated clusters: 10, 100 and 1000 nodes, 400 MB at most.
scale:
	$(SWIFT) build
	"$$(swift build --show-bin-path)/Simulator" measure --rcdoctor "$$(swift build --show-bin-path)/rcdoctor"

# Ratios against redis-cli, and of captures against tcpdump and tshark, in the same run, in a release build.
bench:
	Benchmarks/scan-six-nodes
	Benchmarks/scan-hundred-nodes
	Benchmarks/scan-thousand-nodes
	Benchmarks/read-capture
	Benchmarks/move-slots
	Benchmarks/list-keys

# Every fault of the lab, injected into a fresh cluster, compared with what redis-cli says, as a Markdown table; it goes into
# docs/benchmarks.md too. FAULTS="--short", "--only NAME", "--slow", "--jobs 2", "--output FILE" and the like are options.
faults:
	Benchmarks/inject-faults --readme docs/benchmarks.md $(FAULTS)

# Every fault that can be repaired online, repaired, and verified without our rules, compared with redis-cli --cluster fix on a
# cluster that was broken in the same way; the table goes into docs/benchmarks.md too. About a minute each; FAULTS applies
# here as well, "--no-rival" skips redis-cli.
repairs:
	Benchmarks/inject-faults --repair --readme docs/benchmarks.md $(FAULTS)

# Faults in pairs, repaired together, on four kinds of servers; verified without rules. PAIRS="--pairs 150 --seed 2".
pairs:
	Benchmarks/inject-faults $(or $(PAIRS),--pairs 12)

# The faults of the lab, without those that need machines, extra addresses or a newer server than Debian's.
PLAIN_FAULTS = $$("$$(swift build --show-bin-path)/rcdoctor" lab list | grep -v '^host-\|^hot-slot \|extra address' | \
	grep -o '^[a-z][a-z0-9-]*  ')

# The commands in the advice for these faults are run as printed.
advice:
	RCDOCTOR_TEST_FAULTS="$(PLAIN_FAULTS)" \
		SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH=6 $(SWIFT) test --skip-build --filter PrintedAdviceTests

# A watch runs while each of them begins, and must name the causes that a scan names.
watched:
	RCDOCTOR_TEST_FAULTS="$(PLAIN_FAULTS)" \
		SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH=4 $(SWIFT) test --skip-build --filter WatchAgreementTests

# Random histories of faults on real servers, then a repair, which must lose no data. HISTORIES="--seeds 1-200 --jobs 8".
histories: $(if $(RCDOCTOR),,build)
	.ci/install iproute2 nftables
	$(if $(findstring --servers,$(HISTORIES)),,.ci/servers)
	Benchmarks/histories/run $(HISTORIES)

format:
	swift format --in-place --recursive $(SWIFT_FOLDERS)

lint:
	.ci/texts
	swift format lint --strict --parallel --recursive $(SWIFT_FOLDERS)

clean:
	swift package clean
