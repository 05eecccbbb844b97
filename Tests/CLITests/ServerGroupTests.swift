import CommandSupport
import Foundation
import TestSupport
import Testing

/// The rules for running servers and Sentinels apply to each group of servers in the files.
@Suite struct ServerGroupTests {
    /// A master, a replica and three Sentinels without any fault.
    static var healthy: [String: String] {
        let common = "requirepass fixture-secret\nmasterauth fixture-secret\n"
        var files = ["main/a.conf": common, "copy/a.conf": common + "replicaof main 6379\n"]
        var compose = "services:\n"
        for name in ["main", "copy", "s1", "s2", "s3"] {
            let program = name.hasPrefix("s") ? "redis-sentinel" : "redis-server"
            compose += "  \(name): {image: 'redis:7.2', command: \(program) a.conf, volumes: ['./\(name):/data']}\n"
            guard name.hasPrefix("s") else { continue }
            files["\(name)/a.conf"] = """
                requirepass fixture-secret
                sentinel resolve-hostnames yes
                sentinel monitor shop main 6379 2
                sentinel auth-pass shop fixture-secret

                """
        }
        files["compose.yaml"] = compose
        return files
    }

    /// Replaces `old` in a file of `healthy`, or appends `new` if `old` is empty; `rule` is nil for a harmless change.
    private static let changes: [(file: String, old: String, new: String, rule: String?)] = [
        ("s1/a.conf", "shop main", "shop copy", "sentinel/watches-replica"),
        ("s1/a.conf", "", "sentinel failover-timeout shop 180000", nil),
        ("s1/a.conf", "shop", "store", "sentinel/sentinels-unaware"),
        ("s1/a.conf", "", "sentinel down-after-milliseconds shop 5000", "sentinel/settings-differ"),
        ("s1/a.conf", "", "daemonize yes", "config/daemonize-under-supervisor"),
        ("s1/a.conf", "shop main", "shop primary", "config/master-not-in-deployment"),
        ("copy/a.conf", "", "replica-priority 0", "sentinel/no-replica-to-promote"),
        ("copy/a.conf", "", "rename-command CONFIG ''", "sentinel/commands-refused"),
        ("copy/a.conf", "requirepass fixture-secret", "requirepass other", "sentinel/login-refused"),
        ("copy/a.conf", "replicaof main", "replicaof primary", "config/master-not-in-deployment"),
        ("copy/a.conf", "replicaof main", "replicaof shop-main-1", nil),
        ("copy/a.conf", "replicaof main", "replicaof store.example.org", nil),
        ("main/a.conf", "requirepass fixture-secret", "protected-mode yes", "auth/protected-mode-denied"),
        ("main/a.conf", "", "logfile /var/log/redis/redis.log", "config/refused-by-server"),
        ("main/a.conf", "", "port 0\ntls-port 6379", "sentinel/address-wrong"),
        ("compose.yaml", "./s2:", "./s1:", "sentinel/sentinel-id-shared"),
        ("compose.yaml", "s1: {", "s1: {ports: ['26380:26380'], ", "network/published-port-unused"),
        ("compose.yaml", "redis-sentinel a.conf", "redis-sentinel", "config/refused-by-server"),
    ]

    @Test("one change to a healthy deployment is found", arguments: Sweep.of(Array(changes.indices)))
    func change(_ index: Int) async throws {
        let change = Self.changes[index]
        var files = Self.healthy
        let text = try #require(files[change.file])
        files[change.file] = change.old.isEmpty ? text + change.new : text.replacing(change.old, with: change.new)
        let rules = try await ProjectFiles(texts: files).scan().findings.filter { $0.severity != "notice" }.map(\.rule)
        #expect(change.rule.map(rules.contains) ?? rules.isEmpty, "\(change): \(rules)")
    }

    @Test("a Sentinel that has missed a failover adopts the master with the higher epoch")
    func missedFailover() async throws {
        var files = Self.healthy
        files["s1/a.conf"]?.replace("shop main", with: "shop copy")
        files["s2/a.conf"]? += "sentinel config-epoch shop 1\n"
        #expect(try await ProjectFiles(texts: files).scan().findings.map(\.rule) == [])
    }

    @Test("deployments side by side have the findings that each has alone, also in a snapshot")
    func sideBySide() async throws {
        let names = [
            "sentinels-one-name-three-masters", "sentinels-one-name-three-masters", "sentinels-built-here",
            "copied-node-folders-with-absolute-dir",
        ]
        var all: ProjectFiles = [:]
        var expected: [String] = []
        for (directory, name) in zip(["a", "b", "c", "d"], names) {
            let files = try ProjectFiles.fixture(name)
            expected += try await files.scan().findings.map(\.rule)
            for (path, content) in files { all["\(directory)/\(path)"] = content }
        }
        try await all.withDirectory { directory in
            let snapshot = directory.file("scan.rcd")
            for arguments in [[directory.file("project"), "--save", snapshot], [snapshot]] {
                let report = try ScanReport(try await directory.run(["scan", "--json"] + arguments))
                #expect(report.findings.map(\.rule).sorted() == expected.sorted())
            }
        }
    }

    @Test("deployments with the same loopback addresses are not taken for different hosts")
    func sameLoopback() async throws {
        let files = try ProjectFiles.fixture("sentinels-monitor-a-replica")
        var texts: [String: String] = [:]
        for (path, content) in files {
            let text = String(decoding: content, as: UTF8.self).replacing("10.60.0.5", with: "127.0.0.1")
            for directory in ["a", "b"] { texts["\(directory)/\(path)"] = text.replacing("6402 2", with: "6401 2") }
        }
        #expect(try await ProjectFiles(texts: texts).scan().findings.map(\.message) == [])
    }

    @Test(
        "fix sets no password on a replica whose master may be another group's",
        arguments: ["127.0.0.1", "10.9.9.9"]
    )
    func foreignMaster(host: String) async throws {
        let passwords = "requirepass fixture-secret\nmasterauth fixture-secret\n"
        let texts = [
            "a/master/redis.conf": "port 7001\n" + passwords,
            "a/replica/redis.conf": "port 7002\nreplicaof 127.0.0.1 7001\n" + passwords,
            "\(host == "127.0.0.1" ? "b" : "a")/other/redis.conf":
                "port 7003\nreplicaof \(host) 7001\nrequirepass other\n",
        ]
        let plan = try await ProjectFiles(texts: texts).run(["fix"])
        #expect(plan.output.contains("manual steps"), "\(plan.text)")
        #expect(!plan.output.contains("--apply"), "\(plan.text)")
    }

    @Test("fix gives a replica its master's password, although the replica's own password differs")
    func mastersPassword() async throws {
        let texts = [
            "master/redis.conf": "port 7001\nrequirepass fixture-secret\nmasterauth fixture-secret\n",
            "replica/redis.conf": "port 7002\nreplicaof 127.0.0.1 7001\nrequirepass other\n",
        ]
        try await ProjectFiles(texts: texts).withDirectory { directory in
            let run = try await directory.run(["fix", directory.file("project"), "--apply", "--yes"])
            #expect(run.output.contains("1 edit in 1 file"), "\(run.text)")
            let after = try ScanReport(try await directory.jsonScan([directory.file("project")]))
            #expect(after.serious == [])
        }
    }

    @Test("Sentinels with their own start script are compared with the servers, and get a config line as advice")
    func separateScripts() async throws {
        var files = try ProjectFiles.fixture("sentinels-monitor-a-replica")
        files["servers.sh"] = Data("for n in 1 2 3; do redis-server 640$n.conf; done".utf8)
        files["sentinels.sh"] = Data("for n in 1 2 3; do redis-sentinel sentinel-2640$n.conf; done".utf8)
        let run = try await files.run(["scan"])
        #expect(run.output.contains("# sentinel monitor orders 10.60.0.5 6401 2"), "\(run.text)")
    }
}
