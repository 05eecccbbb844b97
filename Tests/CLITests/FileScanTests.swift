import CommandSupport
import Foundation
import TestSupport
import Testing

/// Scans the tutorial's config files without running servers, with each fault and with healthy lookalikes.
@Suite struct FileScanTests {
    @Test("the tutorial's directories are healthy, with or without nodes.conf")
    func healthy() async throws {
        try await FileClusterDirectory.with { cluster in
            let (run, report) = try await cluster.scan()
            #expect(run.exit == 0, "\(run.text)")
            #expect(report.verdict == "healthy" && report.source.kind == "files")
            #expect(report.collection.count { $0.collector == "config file" && $0.status == "ok" } == 6)
            try cluster.remember(9001)
            try cluster.remember(9002, sample: "redis-3.0.7")
            try cluster.write(9003, text: "", to: "nodes.conf")
            // Each node has its own host, so equal ports and paths don't collide.
            try cluster.append(9005, line: "cluster-announce-ip 10.0.0.5")
            try cluster.append(9005, line: "port 9004")
            let later = try await cluster.scan()
            // The node with a network address has no password.
            #expect(later.report.findings.map(\.rule) == ["auth/protected-mode-denied"])
        }
    }

    @Test("rules that need running nodes are not evaluated; those about files are")
    func evaluated() async throws {
        try await FileClusterDirectory.with { cluster in
            let run = try await cluster.doctor("scan", cluster.path, "-v")
            #expect(run.output.contains("6 config files"))
            #expect(run.output.contains("rules: running nodes are required"))
            let json = try await cluster.doctor("scan", cluster.path, "--format", "json")
            let unevaluated = try ScanReport(json).rules.notEvaluated.map(\.rule)
            #expect(unevaluated.contains("topology/cluster-not-formed"))
            #expect(unevaluated.contains("auth/password-not-on-every-node"))
            #expect(!unevaluated.contains("config/refused-by-server"))
        }
    }

    @Test("config files and a capture are judged together")
    func capture() async throws {
        try await FileClusterDirectory.with { cluster in
            try cluster.append(9001, line: "requirepass S3cret")
            let capture = try ProjectDirectory.url().appending(path: "fixtures/captures/traffic/acl-denied.pcap.gz")
                .path
            let run = try await cluster.doctor("scan", cluster.path, "--pcap", capture, "--format", "json")
            let report = try ScanReport(run)
            #expect(report.source.kind == "files" && report.source.targets == [cluster.path])
            let rules = Set(report.findings.map(\.rule))
            #expect(rules.isSuperset(of: ["config/masterauth-missing-in-file", "clients/rights-missing"]), "\(rules)")
        }
    }

    @Test("the findings of a custom rule are kept in an anonymous snapshot")
    func ownRule() async throws {
        try await FileClusterDirectory.with { cluster in
            let rules = cluster.directory.file("our-rules")
            try FileManager.default.createDirectory(atPath: "\(rules)/ours", withIntermediateDirectories: true)
            let rule = """
                title: A node has a config file
                severity: error
                applies: ">=3.0"
                key: [port]
                sql: SELECT port FROM config_file WHERE port = 9001
                message: "there is a node at port {port}"
                impact: somebody wonders
                explain: Because we say so.

                """
            try cluster.directory.write(rule, to: "our-rules/ours/file.yaml")
            let hidden = cluster.directory.file("hidden.rcd")
            let options = ["--rules", rules, "--format", "json"]
            let run = try await cluster.doctor(["scan", cluster.path, "--save", hidden, "--anonymize"] + options)
            #expect(try ScanReport(run).findings.map(\.rule) == ["ours/file"], "\(run.text)")
            let again = try await cluster.doctor(["scan", hidden, "--baseline", hidden] + options)
            #expect(try ScanReport(again).findings.map(\.muted) == [true], "\(again.text)")
        }
    }

    @Test("requirepass without masterauth and the reverse; no password reaches an output or the snapshot")
    func passwords() async throws {
        try await FileClusterDirectory.with { cluster in
            try cluster.append(9001, line: "requirepass S3cret-one")
            try cluster.append(9002, line: "masterauth S3cret-two")
            try cluster.append(9003, line: "requirepass S3cret-one\nmasterauth S3cret-one")
            // A password is still secret after a misspelt directive or on a separate line.
            try cluster.append(9004, line: "requirepas S3cret-three")
            try cluster.append(9005, line: "S3cret-four")
            try cluster.append(9006, line: "requirepassS3cret-five")
            let snapshot = cluster.directory.file("files.rcd")
            let run = try await cluster.doctor("scan", cluster.path, "--format", "json", "--save", snapshot)
            let report = try ScanReport(run)
            #expect(report.subjects(of: "config/masterauth-missing-in-file") == ["127.0.0.1:9001", "127.0.0.1:9002"])
            #expect(report.findings(of: "config/refused-by-server").count == 3)
            let bytes = try #require(FileManager.default.contents(atPath: snapshot))
            for word in ["S3cret", "s3cret"] {
                #expect(!run.text.contains(word))
                #expect(bytes.range(of: Data(word.utf8)) == nil)
            }
            let offline = try ScanReport(try await cluster.doctor("scan", snapshot, "--format", "json"))
            #expect(offline.findings.map(\.id) == report.findings.map(\.id))
        }
    }

    @Test("ports used twice, bus ports that collide or are too high")
    func ports() async throws {
        try await FileClusterDirectory.with { cluster in
            try cluster.append(9002, line: "port 9001")
            try cluster.append(9004, line: "port 19003")
            try cluster.append(9005, line: "port 60000")
            let report = try await cluster.scan().report
            #expect(report.subjects(of: "config/port-used-twice") == ["127.0.0.1:9001"])
            #expect(report.subjects(of: "config/bus-port-collision") == ["127.0.0.1:60000", "127.0.0.1:9003"])
            // Nothing states that two of these files are used on one host.
            #expect(report.findings.filter { $0.severity == "error" }.map(\.nodes) == [["127.0.0.1:60000"]])
        }
    }

    @Test("a misspelt directive is named with file, line and the nearest known one, in an include as well")
    func misspelt() async throws {
        try await FileClusterDirectory.with { cluster in
            try cluster.append(9001, line: "cluster-node-timeot 5000")
            try cluster.append(9002, line: "include ./more.conf")
            try cluster.write(
                9002,
                text: "# more\n\nslave-priorty 10\nslave-priority 10\nsome.module-thing 1\n",
                to: "more.conf"
            )
            let report = try await cluster.scan().report
            let messages = report.findings.map(\.message).sorted(by: >)
            try #require(messages.count == 2, "\(messages)")
            #expect(messages[0].hasPrefix("Line 6 of") && messages[1].hasPrefix("Line 3 of"))
            #expect(messages[0].contains("9001/redis.conf") && messages[0].contains("for \"cluster-node-timeout\""))
            #expect(messages[1].contains("9002/more.conf") && messages[1].contains("for \"slave-priority\""))
        }
    }

    @Test("a damaged nodes.conf, one that two nodes share, and a node without cluster mode")
    func topology() async throws {
        try await FileClusterDirectory.with { cluster in
            try cluster.remember(9001, bytes: 60)
            try cluster.remember(9003)
            try FileManager.default.createSymbolicLink(
                atPath: cluster.file(9002, name: "nodes.conf"),
                withDestinationPath: cluster.file(9003, name: "nodes.conf")
            )
            try cluster.append(9004, line: "cluster-enabled no")
            let (run, report) = try await cluster.scan()
            #expect(run.exit == 1 && report.verdict == "critical")
            #expect(report.subjects(of: "topology/nodes-conf-corrupt") == ["127.0.0.1:9001"])
            let shared = report.findings(of: "topology/nodes-conf-shared")
            #expect(shared.map(\.nodes) == [["127.0.0.1:9002", "127.0.0.1:9003"]])
            #expect(report.subjects(of: "config/cluster-mode-off") == ["127.0.0.1:9004"])
            #expect(report.findings.count == 3)
        }
    }
}
