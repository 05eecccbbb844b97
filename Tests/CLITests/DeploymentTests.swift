import CommandSupport
import Foundation
import TestSupport
import Testing

/// Compose files, manifests, scripts and units.
///
/// `make deployments` compares the same fixtures with the real tools.
@Suite struct DeploymentTests {
    private func fixture(_ name: String) throws -> String {
        try ProjectDirectory.url().appending(path: "fixtures/deployments/\(name)").path
    }

    private func scan(_ targets: [String]) async throws -> ScanReport {
        let directory = try TemporaryDirectory("deployment")
        defer { directory.remove() }
        return try ScanReport(try await directory.jsonScan(targets))
    }

    private func scan(arguments: [String]) async throws -> ScanReport {
        let directory = try TemporaryDirectory("deployment")
        defer { directory.remove() }
        return try ScanReport(try await directory.run(["scan", "--json"] + arguments))
    }

    /// The expected result for a fixture.
    private struct Case {
        let name: String
        /// The number of servers and Sentinels that are examined.
        let servers: Int
        /// The files that make the scan incomplete; empty for a complete scan.
        let skipped: [String]
        var hasPassword = false
        /// All rules with errors.
        var errors: Set<String> = []
        /// Texts that findings must have.
        var texts: [String] = []
    }

    /// The passwords of the fixtures; the second is the first in Base64.
    private static let passwords = [
        "fixture-secret", "Zml4dHVyZS1zZWNyZXQ=", "example-Qm7vT2xk9Lw4", "example-secret", "tulip-41", "fern-17",
        "example-only-",
    ].map { Data($0.utf8) }

    private static let cases: [Case] = [
        Case(name: "master-stopped-before-its-failover", servers: 4, skipped: []),
        Case(name: "container-paths", servers: 3, skipped: []),
        Case(name: "password-read-from-file-argument", servers: 0, skipped: ["store.yaml"], hasPassword: true),
        Case(name: "nodes-conf-edited-at-start", servers: 6, skipped: [], hasPassword: true),
        Case(name: "role-chosen-at-start-by-lookup", servers: 0, skipped: ["store.yaml"], hasPassword: true),
        Case(name: "role-chosen-among-starts", servers: 0, skipped: ["manifest.yaml"], hasPassword: true),
        Case(name: "stock-title-line-with-appended-address", servers: 0, skipped: ["store.yaml"], hasPassword: true),
        Case(name: "master-found-in-a-loop", servers: 0, skipped: ["store.yaml"], hasPassword: true),
        Case(name: "bitnami-sentinel-host-name", servers: 4, skipped: [], hasPassword: true),
        Case(
            name: "replica-announces-name-with-host-port",
            servers: 5,
            skipped: [],
            hasPassword: true,
            errors: ["sentinel/replica-address-wrong"],
            texts: ["announces copy:7402"]
        ),
        Case(
            name: "sentinel-file-mounted-alone",
            servers: 5,
            skipped: [],
            hasPassword: true,
            texts: ["the file itself is mounted into the container"]
        ),
        Case(
            name: "sentinel-ports-published-no-announce",
            servers: 5,
            skipped: [],
            hasPassword: true,
            texts: ["a Sentinel has a published port"]
        ),
        Case(
            name: "sentinel-alone",
            servers: 3,
            skipped: [],
            hasPassword: true,
            texts: ["The master \"shop\" is monitored by only 1 Sentinel"]
        ),
        Case(name: "compose-with-many-aliases", servers: 1, skipped: [], texts: ["cache:6379"]),
        Case(
            name: "open-server-beside-larger-deployment",
            servers: 6,
            skipped: [],
            hasPassword: true,
            texts: ["cache:6379 accepts commands from the network"]
        ),
        Case(
            name: "dump-one-letter-changed/dump.rdb",
            servers: 0,
            skipped: [],
            errors: ["persistence/rdb-corrupt"],
            texts: ["its checksum is wrong"]
        ),
        Case(name: "dump-with-transfer-mark/dump.rdb", servers: 0, skipped: []),
        Case(name: "role-by-branch-with-min-replicas", servers: 0, skipped: ["store.yaml"], hasPassword: true),
        Case(
            name: "one-container-cluster-without-saving",
            servers: 3,
            skipped: [],
            texts: ["have automatic saves disabled"]
        ),
        Case(name: "one-sentinel-quorum-two", servers: 2, skipped: ["compose.yaml"]),
        Case(
            name: "claim-mounted-beside-data-folder",
            servers: 1,
            skipped: [],
            texts: ["volume is mounted at /srv/store"]
        ),
        Case(
            name: "config-mounted-but-not-passed",
            servers: 1,
            skipped: ["cache.conf"],
            texts: ["redis.conf is mounted into \"cache\""]
        ),
        Case(
            name: "configmap-mounted-but-not-passed",
            servers: 1,
            skipped: [],
            hasPassword: true,
            texts: ["/etc/redis/redis.conf is mounted into \"store\""]
        ),
        Case(name: "unpacked-server-beside-nodes", servers: 3, skipped: []),
        Case(name: "include-from-working-folder", servers: 2, skipped: []),
        Case(name: "valkey-file-old-redis-on-path", servers: 1, skipped: []),
        Case(name: "template", servers: 0, skipped: ["redis.conf.j2"]),
        Case(name: "unrelated-servers", servers: 2, skipped: [], hasPassword: true),
        Case(name: "nodes-conf-without-vars", servers: 1, skipped: []),
        Case(
            name: "aof-line-ends-changed",
            servers: 1,
            skipped: [],
            errors: ["persistence/aof-corrupt"],
            texts: ["line endings"]
        ),
        Case(
            name: "sentinel-name-not-resolved",
            servers: 3,
            skipped: [],
            texts: ["rejects line 2 of", "s1/sentinel.conf: Sentinel 6.2 and later"]
        ),
        Case(
            name: "compose-published-ports-no-announce",
            servers: 3,
            skipped: [],
            hasPassword: true,
            texts: ["docker-compose.yml:4: 3 nodes publish their client ports"]
        ),
        Case(
            name: "compose-announces-loopback",
            servers: 3,
            skipped: [],
            errors: ["network/announce-ip-wrong"],
            texts: ["b:6379 announces a loopback address"]
        ),
        Case(
            name: "compose-containers-fail",
            servers: 5,
            skipped: [],
            errors: ["config/port-used-twice", "config/daemonize-under-supervisor"],
            texts: [
                "\"b\" and \"a\" both use host port 7001", "\"d\" and \"c\" both use the address 10.5.0.3",
                "e:6379 sets \"daemonize yes\"",
            ]
        ),
        Case(name: "compose-containers-start", servers: 4, skipped: []),
        Case(
            name: "kubernetes-configmap",
            servers: 6,
            skipped: [],
            texts: [
                "cache-5:6379 accepts network connections", "with protected mode disabled",
                "6 pods may be scheduled on the same host",
            ]
        ),
        Case(
            name: "unit",
            servers: 1,
            skipped: ["redis-7100.service"],
            errors: ["config/refused-by-server"],
            texts: ["rejects line 3 of", "redis-7100.service: maxmemory takes"]
        ),
        Case(
            name: "script-with-loop",
            servers: 3,
            skipped: [],
            errors: ["config/refused-by-server"],
            texts: ["Line 3 of", "node.conf is invalid: unknown directive", "but not its bus port 17102"]
        ),
        Case(name: "script-fills-in-template", servers: 0, skipped: ["node.conf.tmpl", "start.sh"]),
        Case(
            name: "sentinels-monitor-a-replica",
            servers: 6,
            skipped: [],
            hasPassword: true,
            texts: ["monitors the replica 10.60.0.5:6402"]
        ),
        Case(name: "sentinels-one-name-three-masters", servers: 6, skipped: [], texts: ["The Sentinels disagree"]),
        Case(
            name: "open-plain-server-beside-a-pair",
            servers: 3,
            skipped: [],
            texts: ["127.0.0.1:6401 accepts network connections"]
        ),
        Case(
            name: "cluster-on-lan-address-without-password",
            servers: 3,
            skipped: [],
            texts: ["192.168.40.9:7301 listens on a network address"]
        ),
        Case(
            name: "start-script-leaves-out-a-slot-owner",
            servers: 4,
            skipped: ["nodes-7304.conf"],
            texts: ["starts 3 nodes, but not 127.0.0.1:7304"]
        ),
        Case(
            name: "published-port-that-the-server-does-not-use",
            servers: 2,
            skipped: [],
            texts: ["copy:6402 publishes its port 6379"]
        ),
        Case(
            name: "second-host-announces-the-first-hosts-address",
            servers: 3,
            skipped: [],
            hasPassword: true,
            texts: ["announce the same address, 10.60.0.5:7301"]
        ),
        Case(
            name: "sentinel-host-name-with-latest-stack-image",
            servers: 2,
            skipped: [],
            errors: ["config/refused-by-server"],
            texts: ["resolve-hostnames"]
        ),
        Case(name: "two-replicas-of-an-absent-master", servers: 2, skipped: [], hasPassword: true),
        Case(name: "sentinel-master-beside-a-cluster", servers: 12, skipped: []),
        Case(
            name: "script-starts-only-the-plain-file",
            servers: 4,
            skipped: [],
            texts: ["Assumption: both servers run in the same working directory"]
        ),
        Case(
            name: "configmap-line-with-variable-and-comment",
            servers: 3,
            skipped: [],
            hasPassword: true,
            errors: ["config/refused-by-server"],
            texts: ["are not expanded"]
        ),
        Case(name: "copied-node-folders-with-absolute-dir", servers: 3, skipped: [], texts: ["16001-16383"]),
        Case(
            name: "sentinels-announce-the-masters-name",
            servers: 5,
            skipped: [],
            hasPassword: true,
            errors: ["sentinel/sentinel-address-wrong"],
            texts: ["announces main:26381"]
        ),
        Case(
            name: "sentinel-open-beside-protected-servers",
            servers: 4,
            skipped: [],
            hasPassword: true,
            texts: ["Sentinel 127.0.0.1:26379 has no password"]
        ),
        Case(
            name: "compose-features",
            servers: 4,
            skipped: [],
            hasPassword: true,
            errors: ["config/refused-by-server", "topology/nodes-conf-shared"],
            texts: [
                "Redis 6.2 does not support the directive \"cluster-port\" on line 4 of", "base.yaml",
                "\"first\" has a memory limit", "compose.yaml:12)",
                "\"cache\" sets the environment variable REDIS_PASSWORD", "third:7104 stores its data in",
            ]
        ),
        Case(
            name: "sentinels-built-here",
            servers: 5,
            skipped: [],
            hasPassword: true,
            errors: [
                "replication/masterauth-missing", "auth/password-not-on-every-node", "sentinel/quorum-unreachable",
                "sentinel/login-refused",
            ],
            texts: ["\"main\" has a quorum of 4", "sentinel/start.sh:2)"]
        ),
        Case(
            name: "kubernetes-init-container",
            servers: 3,
            skipped: [],
            hasPassword: true,
            errors: ["config/refused-by-server"],
            texts: [
                "rejects line 13 of", "store.yaml: maxmemory-policy takes",
                "/data, which is not on a persistent volume",
            ]
        ),
        Case(
            name: "replicas-within-reach",
            servers: 3,
            skipped: [],
            hasPassword: true,
            texts: ["127.0.0.1:7101 accepts clients without a password"]
        ),
        Case(
            name: "replicas-out-of-reach",
            servers: 3,
            skipped: [],
            errors: ["replication/replication-link-down"],
            texts: ["by-published-port:6379 cannot replicate", "on-other-network:6379 cannot replicate"]
        ),
        Case(
            name: "sentinel-file-read-only",
            servers: 1,
            skipped: [],
            errors: ["config/refused-by-server"],
            texts: ["rejects line 2 of", "compose.yaml: a Sentinel must write to"]
        ),
        Case(
            name: "kubernetes-cluster-mistakes",
            servers: 3,
            skipped: [],
            errors: ["config/refused-by-server"],
            texts: [
                "rejects line 7 of", "store.yaml: a cluster node must write to",
                "store-0:6379 listens only on 127.0.0.1", "$(POD_IP) is not defined",
            ]
        ),
        Case(name: "application-image-with-redis-in-its-name", servers: 1, skipped: [], hasPassword: true),
        Case(name: "file-that-nothing-starts", servers: 1, skipped: []),
        Case(name: "kubernetes-config-not-mounted", servers: 3, skipped: ["store.yaml"]),
        Case(name: "manifest-with-own-image-and-argument", servers: 1, skipped: ["store.yaml"]),
        Case(name: "master-copy-of-config-beside-node-folders", servers: 3, skipped: []),
        Case(name: "mounts-in-use", servers: 5, skipped: []),
        Case(name: "one-folder-separate-file-names", servers: 3, skipped: []),
        Case(name: "replicas-until-one-is-promoted", servers: 2, skipped: []),
        Case(name: "roles-set-by-another-service", servers: 2, skipped: []),
        Case(name: "unit-runs-an-unchanged-copy", servers: 1, skipped: []),
        Case(name: "units-in-node-folders", servers: 3, skipped: []),
        // Single quotes keep a `${…}`, which then looks like a placeholder in the setting.
        Case(name: "compose-env-syntax", servers: 10, skipped: ["compose.yaml"]),
        Case(name: "compose-command-splitting", servers: 4, skipped: []),
        Case(name: "compose-override-names", servers: 2, skipped: [], hasPassword: true),
        Case(name: "compose-file-variable", servers: 1, skipped: []),
        Case(name: "application-image-named-after-redis", servers: 1, skipped: [], hasPassword: true),
        Case(name: "template-beside-its-rendered-files", servers: 3, skipped: [], hasPassword: true),
        Case(name: "spare-sentinel-file-beside-mounted-ones", servers: 5, skipped: [], hasPassword: true),
        Case(
            name: "more-replicas-required-than-exist",
            servers: 3,
            skipped: ["compose.yaml"],
            hasPassword: true,
            texts: ["will reject all writes"]
        ),
        Case(
            name: "wrapper-with-guard-then-exec",
            servers: 0,
            skipped: ["cluster.yaml"],
            errors: ["config/refused-by-server"],
            texts: ["apendonly"]
        ),
        Case(
            name: "sentinels-started-from-home-folder",
            servers: 0,
            skipped: ["first.conf", "second.conf", "start.sh"],
            errors: ["config/refused-by-server"],
            texts: [#"a typo for "down-after-milliseconds""#]
        ),
        Case(name: "warning-and-a-skipped-template", servers: 1, skipped: ["other.conf.j2"]),
    ]

    @Test(
        "each fixture has the expected servers, skipped files and errors, and its passwords stay secret",
        arguments: Sweep.of(cases).map(\.name)
    )
    func fixtures(_ name: String) async throws {
        let expected = try #require(Self.cases.first { $0.name == name })
        let scan = try await SavedScan(of: [try fixture(name)])
        let messages = scan.report.findings.map(\.message)
        #expect(scan.servers.count == expected.servers, "\(scan.servers)")
        #expect(scan.skipped.keys.sorted() == expected.skipped)
        #expect(scan.report.serious == expected.errors, "\(messages)")
        if expected.errors.isEmpty { #expect((scan.report.verdict != "incomplete") == expected.skipped.isEmpty) }
        for text in expected.texts { #expect(messages.contains { $0.contains(text) }, "\(text) in \(messages)") }
        let files = try ProjectFiles.fixture(Self.directory(of: expected))
        #expect(files.values.contains(where: Self.hasPassword) == expected.hasPassword)
        if expected.hasPassword { #expect(!Self.hasPassword(scan.outputAndSnapshot)) }
    }

    private static func directory(of fixture: Case) -> String { String(fixture.name.prefix { $0 != "/" }) }

    private static func hasPassword(_ data: Data) -> Bool { passwords.contains { data.range(of: $0) != nil } }

    @Test("every fixture has a case")
    func coverage() throws { #expect(try ProjectFiles.fixtureNames() == Self.cases.map(Self.directory).sorted()) }

    @Test("a finding that depends on run-time roles is a warning that states its assumption and quotes only files")
    func assumed() async throws {
        let name = "replicas-until-one-is-promoted"
        let report = try await scan([try fixture(name)])
        let finding = try #require(report.findings.first { $0.rule.hasPrefix("replication/") })
        #expect(report.serious.isEmpty && finding.severity == "warning")
        #expect(finding.message.hasPrefix("Assumption: the servers are started from"))
        #expect(!finding.evidence.isEmpty && finding.evidence.allSatisfy { $0.source.contains(name) })
    }

    @Test("no link state is stored for servers that were not queried, and no authentication is quoted")
    func noRunningState() async throws {
        let directory = try TemporaryDirectory("deployment")
        defer { directory.remove() }
        let snapshot = directory.file("scan.rcd")
        let run = try await directory.run(["scan", try fixture("sentinels-built-here"), "--save", snapshot])
        #expect(run.output.contains("masterauth <not set>") && !run.output.contains("AUTH to"), "\(run.text)")
        let sql = "SELECT count(role) || ':' || count(coalesce(link_status, good_replicas)) FROM replication"
        #expect(try await directory.run(["query", snapshot, sql]).output.contains("2:0"))
    }

    @Test(
        "what only looks like a mistake is not reported",
        arguments: [
            ("master-copy-of-config-beside-node-folders", ["topology/node-identity-lost", "config/port-used-twice"]),
            ("one-folder-separate-file-names", ["topology/nodes-conf-shared"]),
            ("roles-set-by-another-service", ["replication/min-replicas-blocks-writes"]),
            ("file-that-nothing-starts", ["replication/min-replicas-blocks-writes"]),
            ("mounts-in-use", ["config/file-not-read", "persistence/no-volume"]),
            ("one-container-cluster-without-saving", ["network/published-without-announce"]),
        ]
    )
    func lookalikes(_ name: String, rules: [String]) async throws {
        let report = try await scan([try fixture(name)])
        #expect(report.inputs?.contains { $0.detail?.contains("server") == true } == true)
        #expect(rules.flatMap { report.findings(of: $0) }.map(\.message) == [])
    }

    @Test("many small anchors are read", arguments: ["A=1", "[1, 2]", "{a: 1}"])
    func anchors(_ value: String) async throws {
        let directory = try TemporaryDirectory("deployment")
        defer { directory.remove() }
        let anchors = (1...30).map { "  - &v\($0) \(value)\n" }.joined()
        let uses = (1...30).map { "  - [*v\($0), *v\($0)]\n" }.joined()
        try directory.write("x-values:\n\(anchors)x-uses:\n\(uses)services: {a: {image: redis}}\n", to: "compose.yaml")
        #expect(try await scan([directory.file("compose.yaml")]).inputs?.map(\.detail) == ["1 server"])
    }

    @Test(
        "bytes after the checksum of an RDB file are harmless, but an overwritten end is corruption",
        arguments: Sweep.of([(0, 4096), (0x0A, 1), (0, 1_048_556)] as [(UInt8, Int)])
    )
    func paddedDump(byte: UInt8, count: Int) async throws {
        let directory = try TemporaryDirectory("deployment")
        defer { directory.remove() }
        let dump = try Data(contentsOf: URL(filePath: fixture("dump-with-transfer-mark/dump.rdb"))).dropLast(40)
        try directory.write("bind 127.0.0.1\nport 7001\n", to: "redis.conf")
        let padding = Data(repeating: byte, count: count)
        try (dump + padding).write(to: URL(filePath: directory.file("dump.rdb")))
        for name in ["dump.rdb", "redis.conf"] { #expect(try await scan([directory.file(name)]).serious == []) }
        try (dump.dropLast(12) + padding).write(to: URL(filePath: directory.file("dump.rdb")))
        #expect(try await scan([directory.file("redis.conf")]).serious == ["persistence/rdb-corrupt"])
    }

    @Test("advice names what can be edited, and sends no setting to a server that was never queried")
    func advice() async throws {
        let directory = try TemporaryDirectory("deployment")
        defer { directory.remove() }
        let run = try await directory.run([
            "scan", "-v", try fixture("compose-features"), try fixture("replicas-within-reach"),
        ])
        #expect(!run.output.contains("/[") && !run.output.contains("CONFIG SET m"), "\(run.output)")
        #expect(run.output.contains("needs its own volume"), "\(run.output)")
        #expect(run.output.contains("  # maxmemory 0\n"), "\(run.output)")
    }

    @Test("a config file that no mount provides makes the scan incomplete")
    func unread() async throws {
        let directory = try TemporaryDirectory("deployment")
        defer { directory.remove() }
        let run = try await directory.run(["scan", try fixture("kubernetes-config-not-mounted")])
        #expect(!run.output.contains("No problems found") && run.output.contains("redis.conf"), "\(run.text)")
    }

    @Test("an anonymous snapshot has the same findings, and no names of services")
    func anonymous() async throws {
        let directory = try TemporaryDirectory("deployment")
        defer { directory.remove() }
        let (path, hidden) = (try fixture("compose-features"), directory.file("hidden.rcd"))
        let run = try await directory.run(["scan", path, "--save", hidden, "--anonymize", "--format", "json"])
        let again = try await directory.run(["scan", hidden, "--format", "json"])
        #expect(try ScanReport(again).findings.map(\.rule).sorted() == ScanReport(run).findings.map(\.rule).sorted())
        #expect(!again.output.contains("third") && !again.output.contains("compose-features"), "\(again.output)")
    }

    @Test("--server names the version that will read a file")
    func server() async throws {
        let directory = try fixture("valkey-file-old-redis-on-path")
        #expect(
            try await scan(arguments: [directory, "--server", "redis-7.2"]).findings(of: "config/refused-by-server")
                .count == 2
        )
        #expect(try await scan(arguments: [directory, "--server", "valkey-8"]).serious.isEmpty)
    }

    @Test("an explicitly named file is examined according to its type")
    func named() async throws {
        func errors(_ name: String) async throws -> Set<String> {
            try await scan(arguments: ["--conf", try fixture(name)]).serious
        }
        #expect(try await errors("nodes-conf-without-vars/nodes.conf").isEmpty)
        #expect(try await errors("aof-line-ends-changed/appendonly.aof") == ["persistence/aof-corrupt"])
        let directory = try TemporaryDirectory("deployment")
        defer { directory.remove() }
        try directory.write("REDIS0009cut", to: "copy")
        try directory.write("user app on nopas\n", to: "users")
        let loose = try await scan(arguments: ["--conf", directory.file("copy"), directory.file("users")])
        #expect(loose.serious == ["persistence/rdb-corrupt", "config/bad-acl-file"])
        #expect(try await errors("kubernetes-init-container/store.yaml").contains("config/refused-by-server"))
    }

    @Test(
        "fix edits neither YAML nor spare files",
        arguments: ["compose-features", "kubernetes-init-container", "unpacked-server-beside-nodes"]
    )
    func leftAlone(_ name: String) async throws {
        let directory = try TemporaryDirectory("deployment")
        defer { directory.remove() }
        let run = try await directory.run(["fix", try fixture(name)])
        #expect(
            run.exit == (name == "unpacked-server-beside-nodes" ? 0 : 1) && !run.output.contains("--apply"),
            "\(run.text)"
        )
    }

    @Test("nothing in a script is run, and scripts and YAML that never end are bounded")
    func hostile() async throws {
        let directory = try TemporaryDirectory("deployment")
        defer { directory.remove() }
        let trace = directory.file("trace")
        let aliases = (1...40).map { "a\($0): &a\($0) [*a\($0 - 1), *a\($0 - 1)]" }.joined(separator: "\n")
        let files = [
            "run.sh": "touch \(trace); echo x > \(trace); redis-server --port $(mkdir \(trace); date)",
            "calls.sh": "./calls.sh; ./calls.sh; redis-server",
            "grows.sh": "x=redis; for n in {1..100}; do x=$x$x; done; redis-server $x",
            "nested.sh": "redis-server " + String(repeating: "$(\"${a:-", count: 5000),
            "braces.sh": "redis-server " + String(repeating: "{", count: 100_000),
            "aliases.yaml": "image: redis\na0: &a0 x\n\(aliases)",
            "nested.yaml": "image: redis\na: " + String(repeating: "[", count: 100_000),
        ]
        for (name, text) in files {
            try directory.write(text, to: name)
            let run = try await directory.run(["scan", "--conf", directory.file(name)])
            #expect(run.exit == (name.hasSuffix(".sh") ? 2 : 66), "\(name): \(run.text)")
        }
        #expect(!FileManager.default.fileExists(atPath: trace))
    }
}
