import CommandSupport
import Foundation
import TestSupport
import Testing

/// Usage errors, which need no server.
@Suite struct UsageTests {
    private static let wrongCalls: [([String], String)] = [
        (["scna", "127.0.0.1:1"], "Did you mean 'scan'?"),
        (["rules", "chek"], "no subcommand 'chek' of 'rcdoctor rules'. Did you mean 'rules check'?"),
        (["lab", "break", "masterauth-mising"], "Did you mean 'masterauth-missing'? To see all"),
        (["lab", "brek", "x"], "Did you mean 'lab break'?"), (["help", "scna"], "Did you mean 'scan'?"),
        (["scan", "./db1"], "is not an address"),
        (["scan", "127.0.0.1:99999"], "a port from 1 to 65535"),
        (["127.0.0.1:9006-9001"], "Put the lower port first"), (["scan", "h:1-2000"], "at most 1000 ports"),
        (["fix", "--lang", "zh-CN"], "还没有扫描记录"), (["scan", "./db1", "--lang=zh_CN.UTF-8"], "不是地址"),
        (["scan", "http://127.0.0.1"], "expected redis://"),
        (["scan", "127.0.0.1:1", "--timeout", "10ms"], "from 100ms to 1h"),
        (["scan", "127.0.0.1:1", "--timeout", "soon"], "--timeout"),
        (["scan", "127.0.0.1:1", "--timeot", "3"], "Did you mean '--timeout'?"),
        (["scan", "127.0.0.1:1", "-p", "70000"], "1 to 65535"),
        (["scan", "127.0.0.1:1", "-4", "-6"], "can't be combined"),
        (["scan", "127.0.0.1:1", "--report", "pdf=x"], "--report expects FORMAT=FILE"),
        (["scan", "127.0.0.1:1", "--node-password", "x"], "--node-password expects"),
        (["scan", "-aZq9secret", "-p", "1"], "put a space between -a and its value"),
        (["scan", "127.0.0.1:1", "--map", "10.0.0.1:7001=host"], "expected HOST=HOST"),
        (["scan", "127.0.0.1:1", "--parallel", "0"], "from 1 to 10000"),
        (["scan", "127.0.0.1:1", "--anonymize"], "--save FILE.rcd"),
        (["diff", "a.rcd", "b.rcd", "c.rcd"], "at most two snapshots"),
        (["diff"], "not enough earlier scans"),
        (["scan", "-u", "http://:hidden@h:1"], "expected redis://"),
        (["spread", "--apply", "--yes"], "an argument is missing"),
        (["failover", "127.0.0.1:1"], "rcdoctor failover HOST:PORT REPLICA"),
        (["drain", "127.0.0.1:1", "db1", "db2"], "Separate names with commas"),
        (["drain", "--kubernetes", "redis-0", "redis-1"], "Separate names with commas"),
        (["get", "maxmemory"], "rcdoctor get HOST:PORT PATTERN"),
        (["get", "127.0.0.1:1", "save", "appendonly"], "Use commas"),
        (["fix"], "there is no previous scan"),
        (["fix", "--apply", "--undo"], "can't be combined"),
        (["fix", "--undo", "--only", "masterauth-missing"], "--only and --undo can't be combined"),
        (
            ["fix", "--restore", "copy.aof", "--plan-out", "plan.json"],
            "--plan-out and --restore can't be combined"
        ),
        (["explain", "replication/masterauth-mising"], "Did you mean 'replication/masterauth-missing'?"),
        (["explain", "masterauth-mising"], "Did you mean 'replication/masterauth-missing'?"),
        (["fix", "--only", "masterauth-mising"], "Did you mean 'replication/masterauth-missing'?"),
        (["facts", "nodes"], "there is no fact table 'nodes'. Did you mean 'node'?"),
        (["history", "--since", "1h", "--until", "2h"], "--since is later than --until"),
        (["fix", "127.0.0.1:1", "--aply"], "Did you mean '--apply'?"),
        (["rules", "chek"], "Did you mean 'rules check'?"),
    ]

    @Test("a usage error exits with 64 and suggests a correction", arguments: Sweep.of(wrongCalls))
    func usage(arguments: [String], expectedText: String) async throws {
        let run = try await run(arguments)
        #expect(run.exit == 64, "\(run.text)")
        #expect(run.errors.contains(expectedText), "\(run.text)")
        #expect(!run.text.contains("hidden"))
        #expect(run.output.isEmpty)
    }

    @Test(
        "an unreadable input exits with 66",
        arguments: [
            ["fix", "--undo", "--yes"],
            ["fix", "--undo", "/nowhere/at.journal", "--yes"],
            ["scan", "127.0.0.1:1", "--node-password", "127.0.0.1:1=/nowhere/file"],
            ["scan", "127.0.0.1:1", "--tls", "--cacert", "/nowhere/ca.pem"],
            ["scan", "--conf", "/nowhere/redis.conf"],
            ["scan", "/nowhere/incident.rcd"],
            ["diff", "/nowhere/a.rcd", "/nowhere/b.rcd"],
        ]
    )
    func unreadable(arguments: [String]) async throws {
        let run = try await run(arguments)
        #expect(run.exit == 66, "\(run.text)")
        #expect(run.errors.hasPrefix("rcdoctor: "))
    }

    @Test(
        "a rule that can't be read stops the work that it may block",
        arguments: [["fix"], ["ok-to-stop", "127.0.0.1:1"]]
    )
    func unreadableRule(command: [String]) async throws {
        let directory = try TemporaryDirectory("usage")
        defer { directory.remove() }
        try FileManager.default.createDirectory(atPath: directory.file("ours"), withIntermediateDirectories: true)
        try directory.write("title: A backup runs\nblock: [repairs]\n", to: "ours/backup.yaml")
        let arguments = command + ["127.0.0.1:1", "--rules", directory.path]
        let refused = try await directory.run(arguments)
        #expect(refused.exit == 66, "\(refused.text)")
        #expect(refused.errors.contains("--override ours/backup"), "\(refused.text)")
        let overridden = try await directory.run(arguments + ["--override", "ours/backup"])
        #expect(overridden.exit == 69, "\(overridden.text)")
    }

    private func run(_ arguments: [String]) async throws -> ProcessRun {
        let directory = try TemporaryDirectory("usage")
        defer { directory.remove() }
        return try await directory.run(arguments)
    }
}
