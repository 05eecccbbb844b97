import CommandSupport
import Foundation
import TestSupport
import Testing

/// Files cause an error only if their relation is explicit, and skipped files are never reported as healthy.
@Suite struct FileAssumptionTests {
    private func scan(_ files: [String: String]) async throws -> ScanReport {
        try await ProjectFiles(texts: files).scan()
    }

    /// The number of error and critical findings of each rule.
    private func errors(in files: ProjectFiles) async throws -> [String: Int] {
        let run = try await files.jsonScan()
        // No file that describes a server is left.
        if run.exit == 66 { return [:] }
        let serious = try ScanReport(run).findings.filter { ["error", "critical"].contains($0.severity) }
        return Dictionary(grouping: serious, by: \.rule).mapValues(\.count)
    }

    /// To show what Compose merges, one file of each corrects a real error in another.
    private static let correctedByOverrides = ["compose-env-syntax", "compose-file-variable", "compose-override-names"]

    @Test(
        "unrelated files and missing files cause no new error",
        arguments: Sweep.of(try ProjectFiles.fixtureNames(), sample: ["unit"])
    )
    func unrelatedAndMissingFiles(_ name: String) async throws {
        let original = try ProjectFiles.fixture(name)
        let stock = "bind 127.0.0.1 -::1\nprotected-mode yes\nport 6379\ndir ./\ndbfilename dump.rdb\nappendonly no\n"
        var additions: [ProjectFiles] = [
            ["redis.conf": Data(stock.utf8)],
            try ProjectFiles.fixture("sentinel-open-beside-protected-servers"),
            ["run-cache.sh": Data("#!/bin/sh\nredis-server /etc/redis/redis.conf &\nredis-server --port 7101\n".utf8)],
        ]
        additions.append(additions.reduce([:]) { $0.merging($1) { own, _ in own } })
        var variants: [(change: String, files: ProjectFiles)] = []
        for addition in additions {
            for prefix in ["", "other/"] {
                let added = addition.map { (prefix + $0.key, $0.value) }
                variants.append(("with \(added.map(\.0))", original.merging(added) { own, _ in own }))
            }
        }
        for path in original.keys where original.count > 1 && !Self.correctedByOverrides.contains(name) {
            variants.append(("without \(path)", original.filter { $0.key != path }))
        }
        let before = try await errors(in: original)
        for (change, files) in Sweep.of(variants) {
            let new = try await errors(in: files).filter { $0.value > before[$0.key, default: 0] }
            #expect(new.isEmpty, "\(name) \(change)")
        }
    }

    @Test("the tutorial's missing masterauth is found and repaired, also beside unrelated files")
    func tutorial() async throws {
        try await FileClusterDirectory.with { cluster in
            try cluster.form()
            try cluster.directory.write("port 6379\n", to: "redis-cluster/redis.conf")
            try cluster.write(9004, text: "port 9004\ncluster-enabled yes\n", to: "redis.conf~")
            for port in 9001...9003 { try cluster.append(port, line: "requirepass fixture-secret") }
            let missing = try await cluster.scan().report.findings(of: "replication/masterauth-missing")
            #expect(missing.map(\.severity) == ["critical", "critical", "critical"])
            let fix = try await cluster.doctor("fix", cluster.path, "--apply", "--yes")
            #expect(try await cluster.scan().report.serious == [], "\(fix.text)")
            #expect(cluster.directory.read("redis-cluster/redis.conf") == "port 6379\n")
        }
    }

    @Test(
        "a neighboring file is compared with the nodes of a cluster only if it is a near copy",
        arguments: [
            ("7004/redis.conf", "port 7004\nappendonly yes\n", "config/cluster-mode-off"),
            ("cache/redis.conf", "port 7004\nappendonly yes\n", nil),
            ("spare/redis.conf", "port 7001\ncluster-enabled yes\nappendonly yes\n", "config/port-used-twice"),
            ("load-test/redis.conf", "port 7001\ncluster-enabled yes\nmaxmemory 1gb\nhz 50\nsave ''\n", nil),
        ]
    )
    func nearCopy(path: String, text: String, rule: String?) async throws {
        var files = [path: text]
        for port in 7001...7003 { files["\(port)/redis.conf"] = "port \(port)\ncluster-enabled yes\nappendonly yes\n" }
        let rules = try await scan(files).findings.filter { $0.severity != "notice" }.map(\.rule)
        #expect(rules == [rule].compactMap(\.self))
    }

    @Test("stopped nodes get no finding about their running state")
    func stoppedNodes() async throws {
        let report = try await ProjectFiles.fixture("master-stopped-before-its-failover").scan()
        #expect(report.findings.filter { $0.severity != "notice" }.map(\.rule) == [])
    }

    @Test("a password that a start script sets at runtime is not reported as missing")
    func passwordSetAtRuntime() async throws {
        var files = [
            "a/redis.conf": "port 7001\ndir /srv/a\nrequirepass fixture-secret\nmasterauth fixture-secret\n",
            "b/redis.conf": "port 7002\ndir /srv/b\nreplicaof 127.0.0.1 7001\n",
            "start.sh": "redis-server a/redis.conf &\nredis-server b/redis.conf &\n",
        ]
        #expect(try await scan(files).serious == ["replication/masterauth-missing"])
        files["start.sh"]? += "redis-cli -p 7002 CONFIG SET masterauth \"$PASSWORD\"\n"
        #expect(try await scan(files).serious == [])
    }

    @Test("a data directory in ~ is an error, and PostgreSQL's config file is not listed")
    func homeDirectory() async throws {
        let report = try await scan(["redis.conf": "port 7001\ndir ~/data\n", "postgresql.conf": "port = 5432\n"])
        #expect(report.serious == ["config/refused-by-server"])
        #expect(report.inputs?.map { $0.path.hasSuffix("redis.conf") } == [true])
    }

    @Test("masked addresses are neither equal nor host names, and the other lines are still examined")
    func maskedAddresses() async throws {
        let server = "port 6379\nbind 10.0.x.x\n"
        let files = [
            "master.conf": server,
            "replica.conf": server + "replicaof 10.0.x.x 6379\n",
            "sentinel.conf": "port 26379\nbind 10.0.x.x\nsentinel monitor shop 10.0.x.x 6379 2\n",
        ]
        #expect(try await scan(files).serious == [])
        let misspelled = try await scan(["redis.conf": server + "appendonyl yes\n"])
        #expect(misspelled.serious == ["config/refused-by-server"])
    }

    @Test("a different word is not corrected to a similar directive", arguments: ["minmemory 1mb", "host a", "db 0"])
    func similarWord(_ line: String) async throws {
        let plan = try await ProjectFiles(texts: ["redis.conf": "port 7001\n\(line)\n"]).run(["fix"])
        #expect(plan.exit == 1 && !plan.output.contains("--apply"), "\(plan.text)")
    }

    @Test("differing from the majority is an error only for a member of the cluster", arguments: [9006, 9007])
    func majority(port: Int) async throws {
        try await FileClusterDirectory.with { cluster in
            try cluster.form()
            try cluster.add(9007)
            try cluster.append(port, line: "tls-cluster yes")
            let finding = try #require(try await cluster.scan().report.findings(of: "auth/tls-mismatch").first)
            #expect((finding.severity == "warning") == (port == 9007))
        }
    }

    @Test("advice about nodes.conf is printed only for the files of a cluster", arguments: ["yes", "no"])
    func clusterAdvice(clusterEnabled: String) async throws {
        let settings = "dir /srv/shared\ncluster-enabled \(clusterEnabled)\n"
        let report = try await scan(["a.conf": "port 7001\n" + settings, "b.conf": "port 7002\n" + settings])
        let finding = try #require(report.findings(of: "persistence/persistence-files-shared").first)
        let advice = try #require(finding.fix?.advice)
        #expect(advice.contains("nodes.conf") == (clusterEnabled == "yes"))
    }

    @Test("a Sentinel whose master name is unknown gets a placeholder in its advice")
    func unknownMasterName() async throws {
        let compose = """
            services:
              redis:
                image: redis:7.2
              sentinel:
                image: redis:7.2
                command: redis-sentinel /sentinel.conf
                volumes: ["./sentinel.conf:/sentinel.conf"]
                ports: ["26379:26379"]

            """
        let report = try await scan(["compose.yaml": compose, "sentinel.conf": "include /etc/monitors.conf\n"])
        let advice = try #require(report.findings(of: "auth/default-user-open-and-exposed").first?.fix?.advice)
        #expect(advice.contains("sentinel auth-pass NODE_GROUP "), "\(advice)")
    }

    @Test("a launch command proves a conflict that neighboring files only suggest")
    func launchCommand() async throws {
        var files = ["a.conf": "port 7001\n", "b.conf": "port 7002\n"]
        let assumed = try await scan(files).findings
        #expect(
            assumed.map(\.severity) == ["warning"]
                && assumed.allSatisfy { $0.message.hasPrefix("Assumption: both servers") }
        )
        files["start.sh"] = "redis-server a.conf &\nredis-server b.conf &\n"
        #expect(try await scan(files).serious == ["persistence/persistence-files-shared"])
    }

    @Test(
        "only a matching address proves which master a replica has, and allows an edit",
        arguments: [("10.0.0.1", ["critical"]), ("0.0.0.0", ["warning"]), ("10.0.0.9", [])]
    )
    func address(bind: String, severities: [String]) async throws {
        let files = [
            "master.conf": "port 7001\nbind \(bind)\nrequirepass fixture-secret\nmasterauth fixture-secret\n",
            "replica.conf": "port 7002\ndir /srv/replica\nreplicaof 10.0.0.1 7001\n",
        ]
        #expect(try await scan(files).findings(of: "replication/masterauth-missing").map(\.severity) == severities)
        let plan = try await ProjectFiles(texts: files).run(["fix"])
        #expect(plan.output.contains("--apply") == (severities == ["critical"]), "\(plan.text)")
    }

    @Test(
        "a config file is recognized by its content",
        arguments: ["redis.cfg", "7001.txt", "node", "redis.conf.7001"]
    )
    func anyName(_ name: String) async throws {
        #expect(try await scan([name: "port 7001\nappendonly maybe\n"]).serious == ["config/refused-by-server"])
    }

    @Test(
        "a file that was not examined is listed, and makes the result incomplete",
        arguments: [
            ["b.conf": "port 1194\nproto udp\ndev tun\nuser nobody\n"],
            ["b.backup.conf": "port 7002\nreplicaof 127.0.0.1 7001\n"],
            ["b.yaml": "kind: ConfigMap\nmetadata: {name: store}\ndata:\n  redis.conf: appendonly yes\n"],
            ["b.conf.j2": "port {{ port }}\n"],
            ["b.conf": "port 7002\ninclude /srv/elsewhere.conf\n"],
            ["b.conf": "port later\n", "setup.sh": "sed -i s/later/7002/ b.conf\nredis-server b.conf\n"],
            ["b.conf": "port later\n", "setup.sh": "sed -i s/later/7002/ \"$REDIS_HOME\"b.conf\n"],
            ["b.sh": "cat > new.conf <<END\nport never\nEND\nredis-server new.conf\n"],
        ]
    )
    func skipped(_ files: [String: String]) async throws {
        let report = try await scan(files.merging(["a/redis.conf": "port 7001\n"]) { $1 })
        #expect(report.verdict == "incomplete", "\(report.findings)")
        #expect(report.inputs?.contains { $0.path.contains("/project/b.") && $0.skipped != nil } == true)
    }

    @Test(
        "the addresses, ports, passwords and IDs of Sentinels are checked",
        arguments: Sweep.of([
            ("main 7001", "", "sentinel/address-wrong"),
            ("main 6379", "sentinel announce-ip 192.0.2.7", "sentinel/sentinel-address-wrong"),
            ("main 6379", "sentinel announce-ip 127.0.0.1", "sentinel/sentinel-address-wrong"),
            ("main 6379", "bind 127.0.0.1", "network/bind-loopback-only"),
            ("main 6379", "requirepass fixture-secret-NUMBER", "sentinel/peer-refused"),
            ("main 6379", "sentinel myid " + String(repeating: "a", count: 40), "sentinel/sentinel-id-shared"),
        ])
    )
    func sentinels(master: String, line: String, rule: String) async throws {
        var files = ["compose.yaml": "services:\n  main: {image: redis, ports: ['7001:6379']}\n"]
        for name in ["s1", "s2", "s3"] {
            files["compose.yaml"]? +=
                "  \(name): {image: redis, command: redis-sentinel s.conf, volumes: ['./\(name):/data']}\n"
            files["\(name)/s.conf"] =
                "sentinel resolve-hostnames yes\nsentinel monitor shop \(master) 2\n"
                + line.replacing("NUMBER", with: name)
        }
        #expect(try await scan(files).serious == [rule])
    }
}
