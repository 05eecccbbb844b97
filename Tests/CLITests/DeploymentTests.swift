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
        let snapshot = directory.file("scan.rcd")
        let run = try await directory.run(["scan"] + targets + ["--format", "json", "--save", snapshot])
        let saved = try #require(FileManager.default.contents(atPath: snapshot), "\(run.text)")
        #expect(!run.text.contains("fixture-secret") && saved.range(of: Data("fixture-secret".utf8)) == nil)
        return try ScanReport(run)
    }

    /// By fixture: all rules with errors, and texts that findings must have.
    private static let cases: [(name: String, errors: Set<String>, texts: [String])] = [
        ("container-paths", [], []),
        ("password-read-from-file-argument", [], []),
        ("nodes-conf-edited-at-start", [], []),
        ("role-chosen-at-start-by-lookup", [], []),
        ("role-chosen-among-starts", [], []),
        ("stock-title-line-with-appended-address", [], []),
        ("master-found-in-a-loop", [], []),
        ("bitnami-sentinel-host-name", [], []),
        ("replica-announces-name-with-host-port", ["sentinel/replica-address-wrong"], ["announces copy:7402"]),
        ("sentinel-file-mounted-alone", [], ["the file itself is mounted into the container"]),
        ("sentinel-ports-published-no-announce", [], ["a Sentinel has a published port"]),
        ("sentinel-alone", [], ["The master \"shop\" is monitored by only 1 Sentinel"]),
        ("compose-with-many-aliases", [], ["cache:6379"]),
        ("open-server-beside-larger-deployment", [], ["cache:6379 accepts commands from the network"]),
        ("dump-one-letter-changed/dump.rdb", ["persistence/rdb-corrupt"], ["its checksum is wrong"]),
        ("dump-with-transfer-mark/dump.rdb", [], []),
        ("role-by-branch-with-min-replicas", [], []),
        ("one-container-cluster-without-saving", [], ["have automatic saves disabled"]),
        ("one-sentinel-quorum-two", [], ["starts only 1 Sentinel"]),
        ("claim-mounted-beside-data-folder", [], ["volume is mounted at /srv/store"]),
        ("config-mounted-but-not-passed", [], ["redis.conf is mounted into \"cache\""]),
        ("configmap-mounted-but-not-passed", [], ["/etc/redis/redis.conf is mounted into \"store\""]),
        ("unpacked-server-beside-nodes", [], []),
        ("include-from-working-folder", [], []),
        ("valkey-file-old-redis-on-path", [], []),
        ("template", [], []),
        ("unrelated-servers", [], []),
        ("nodes-conf-without-vars", [], []),
        ("aof-line-ends-changed", ["persistence/aof-corrupt"], ["line endings"]),
        ("sentinel-name-not-resolved", [], ["rejects line 2 of", "s1/sentinel.conf: Sentinel 6.2 and later"]),
        ("compose-published-ports-no-announce", [], ["docker-compose.yml:4: 3 nodes publish their client ports"]),
        ("compose-announces-loopback", ["network/announce-ip-wrong"], ["b:6379 announces a loopback address"]),
        (
            "compose-containers-fail", ["config/port-used-twice", "config/daemonize-under-supervisor"],
            [
                #""b" and "a" both use host port 7001"#, #""d" and "c" both use the address 10.5.0.3"#,
                #"e:6379 sets "daemonize yes""#,
            ]
        ),
        ("compose-containers-start", [], []),
        (
            "kubernetes-configmap", [],
            [
                "cache-5:6379 accepts network connections", "with protected mode disabled",
                "6 pods may be scheduled on the same host",
            ]
        ),
        ("unit", ["config/refused-by-server"], ["rejects line 3 of", "redis-7100.service: maxmemory takes"]),
        (
            "script-with-loop", ["config/refused-by-server"],
            ["Line 3 of", "node.conf is invalid: unknown directive", "but not its bus port 17102"]
        ),
        ("script-fills-in-template", [], []),
        ("sentinels-monitor-a-replica", [], ["monitors the replica 10.60.0.5:6402"]),
        ("sentinels-one-name-three-masters", [], ["The Sentinels disagree"]),
        ("open-plain-server-beside-a-pair", [], ["127.0.0.1:6401 accepts network connections"]),
        ("cluster-on-lan-address-without-password", [], ["192.168.40.9:7301 listens on a network address"]),
        ("start-script-leaves-out-a-slot-owner", [], ["starts 3 nodes, but not 127.0.0.1:7304"]),
        ("published-port-that-the-server-does-not-use", [], ["copy:6402 publishes its port 6379"]),
        ("second-host-announces-the-first-hosts-address", [], ["announce the same address, 10.60.0.5:7301"]),
        ("sentinel-host-name-with-latest-stack-image", ["config/refused-by-server"], ["resolve-hostnames"]),
        ("two-replicas-of-an-absent-master", [], []),
        ("sentinel-master-beside-a-cluster", [], []),
        ("script-starts-only-the-plain-file", [], ["Assumption: both servers run in the same working directory"]),
        ("configmap-line-with-variable-and-comment", ["config/refused-by-server"], ["are not expanded"]),
        ("copied-node-folders-with-absolute-dir", [], ["16001-16383"]),
        ("sentinels-announce-the-masters-name", ["sentinel/sentinel-address-wrong"], ["announces main:26381"]),
        ("sentinel-open-beside-protected-servers", [], ["Sentinel 127.0.0.1:26379 has no password"]),
        (
            "compose-features",
            ["config/refused-by-server", "topology/nodes-conf-shared", "persistence/persistence-files-shared"],
            [
                "Redis 6.2 does not support the directive \"cluster-port\" on line 4 of", "base.yaml",
                "\"first\" has a memory limit", "compose.yaml:12)",
                "\"cache\" sets the environment variable REDIS_PASSWORD", "third:7104 stores its data in",
            ]
        ),
        (
            "sentinels-built-here",
            [
                "replication/masterauth-missing", "auth/password-not-on-every-node", "sentinel/quorum-too-high",
                "sentinel/login-refused",
            ],
            ["\"main\" has a quorum of 4", "sentinel/start.sh:2)"]
        ),
        (
            "kubernetes-init-container", ["config/refused-by-server"],
            ["rejects line 13 of", "store.yaml: maxmemory-policy takes", "/data, which is not on a persistent volume"]
        ),
        ("replicas-within-reach", [], ["127.0.0.1:7101 accepts clients without a password"]),
        (
            "replicas-out-of-reach", ["replication/replication-link-down"],
            ["by-published-port:6379 cannot replicate", "on-other-network:6379 cannot replicate"]
        ),
        (
            "sentinel-file-read-only", ["config/refused-by-server"],
            ["rejects line 2 of", "compose.yaml: a Sentinel must write to"]
        ),
        (
            "kubernetes-cluster-mistakes", ["config/refused-by-server"],
            [
                "rejects line 7 of", "store.yaml: a cluster node must write to",
                "store-0:6379 listens only on 127.0.0.1",
                "$(POD_IP) is not defined",
            ]
        ),
    ]

    @Test(
        "each fixture has the errors that it should have, and no others",
        arguments: CaseSelection.sample.of(cases).map(\.name)
    )
    func fixtures(_ name: String) async throws {
        let expected = try #require(Self.cases.first { $0.name == name })
        let report = try await scan([try fixture(name)])
        let messages = report.findings.map(\.message)
        #expect(report.serious == expected.errors, "\(messages)")
        for text in expected.texts { #expect(messages.contains { $0.contains(text) }, "\(text) in \(messages)") }
    }

    @Suite(.integration) struct Integration {
        @Test(arguments: CaseSelection.rest.of(cases).map(\.name))
        func fixtures(_ name: String) async throws { try await DeploymentTests().fixtures(name) }
    }

    @Test(
        "a finding that depends on run-time roles is a warning that states its assumption and quotes only files",
        arguments: ["roles-set-by-another-service", "file-that-nothing-starts", "replicas-until-one-is-promoted"]
    )
    func assumed(_ name: String) async throws {
        let report = try await scan([try fixture(name)])
        let finding = try #require(report.findings.first { $0.rule.hasPrefix("replication/") })
        #expect(report.serious.isEmpty && finding.severity == "warning")
        #expect(finding.message.hasPrefix("Assumption: the roles and addresses at runtime"))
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
            ("one-folder-separate-file-names", ["config/data-folder-shared"]),
            ("mounts-in-use", ["config/file-not-read", "persistence/no-volume"]),
            ("one-container-cluster-without-saving", ["network/published-without-announce"]),
            ("role-by-branch-with-min-replicas", ["replication/min-replicas-blocks-writes"]),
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
        arguments: zip([0, 0x0A, 0] as [UInt8], [4096, 1, 1_048_556])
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

    @Test("a password that a script reads from a file is set, and a local variable ends with its function")
    func shell() async throws {
        let read = try await scan([try fixture("password-read-from-file-argument")])
        #expect(!read.findings.contains { $0.rule.hasPrefix("auth/") }, "\(read.findings)")
        let directory = try TemporaryDirectory("deployment")
        defer { directory.remove() }
        let script = """
            #!/bin/sh
            port=7001
            other() { local port=7002; redis-server --port $port; }
            other
            redis-server --port $port
            """
        try directory.write(script, to: "start.sh")
        #expect(try await scan([directory.file("start.sh")]).inputs?.first?.detail == "2 servers")
    }

    @Test("advice names what can be edited, and sends no setting to a server that was never queried")
    func advice() async throws {
        let directory = try TemporaryDirectory("deployment")
        defer { directory.remove() }
        let run = try await directory.run([
            "scan", "-v", try fixture("compose-features"), try fixture("replicas-within-reach"),
        ])
        #expect(!run.output.contains("/[") && !run.output.contains("CONFIG SET m"), "\(run.output)")
        #expect(run.output.contains("give each its own volume"), "\(run.output)")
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
            try await scan([directory, "--server", "redis-7.2"]).findings(of: "config/refused-by-server").count == 2
        )
        #expect(try await scan([directory, "--server", "valkey-8"]).serious.isEmpty)
    }

    @Test("an explicitly named file is examined according to its type")
    func named() async throws {
        func errors(_ name: String) async throws -> Set<String> {
            try await scan(["--conf", try fixture(name)]).serious
        }
        #expect(try await errors("nodes-conf-without-vars/nodes.conf").isEmpty)
        #expect(try await errors("aof-line-ends-changed/appendonly.aof") == ["persistence/aof-corrupt"])
        let directory = try TemporaryDirectory("deployment")
        defer { directory.remove() }
        try directory.write("REDIS0009cut", to: "copy")
        try directory.write("user app on nopas\n", to: "users")
        let loose = try await scan(["--conf", directory.file("copy"), directory.file("users")])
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
            "calls.sh": "f() { f; f; }; f; redis-server",
            "grows.sh": "x=redis; while true; do x=$x$x; done",
            "nested.sh": "redis-server " + String(repeating: "$(\"${a:-", count: 5000),
            "aliases.yaml": "image: redis\na0: &a0 x\n\(aliases)",
            "nested.yaml": "image: redis\na: " + String(repeating: "[", count: 100_000),
        ]
        for (name, text) in files {
            try directory.write(text, to: name)
            let run = try await directory.run(["scan", "--conf", directory.file(name)])
            #expect(run.exit == (name == "run.sh" ? 2 : 66), "\(name): \(run.text)")
        }
        #expect(!FileManager.default.fileExists(atPath: trace))
    }
}
