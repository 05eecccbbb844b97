import CommandSupport
import Foundation
import TestSupport
import Testing

/// The logs of all servers of the lab, as `scripts/record-logs` has written them to `fixtures/logs`.
@Suite struct RecordedLogTests {
    private func logs(_ name: String) throws -> [String: String] {
        try Dictionary(
            uniqueKeysWithValues: (9001...9006).map {
                ("\($0).log", try ProjectDirectory.text("fixtures/logs/\(name)/\($0).log"))
            }
        )
    }

    /// Without what the servers report about the kernel of the host that recorded them.
    private func findings(in files: [String: String]) async throws -> [ScanReport.Finding] {
        let directory = try TemporaryDirectory("logs")
        defer { directory.remove() }
        for (name, text) in files { try directory.write(text, to: name) }
        let run = try await directory.jsonScan(files.keys.sorted().map { directory.file($0) })
        return try ScanReport(run).findings.filter { $0.rule != "host/overcommit-off" }
    }

    @Test(
        "a restart and a planned failover are not faults",
        arguments: ["cluster", "sentinel"],
        ["redis-7.2.11", "redis-8.8.0", "valkey-9.1.0"]
    )
    func healthy(kind: String, server: String) async throws {
        let logs = try logs("\(kind)-\(server)")
        for event in ["ready to exit", kind == "cluster" ? "election won" : "+switch-master"] {
            #expect(logs.values.contains { $0.contains(event) })
        }
        #expect(try await findings(in: logs).map(\.message) == [])
    }

    @Test(
        "a fault gives its cause alone, about the node's address",
        arguments: [
            ("identity-lost-redis-7.2.11", "topology/node-identity-lost", 9004),
            ("identity-lost-valkey-9.1.0", "topology/node-identity-lost", 9004),
            ("ghost-node-redis-7.2.11", "topology/ghost-node", 9004),
            ("script-busy-redis-7.2.11", "clients/script-busy", 9002),
        ]
    )
    func cause(name: String, rule: String, port: Int) async throws {
        let found = try await findings(in: try logs(name))
        #expect(found.map(\.rule) == [rule] && found.flatMap(\.nodes) == ["127.0.0.1:\(port)"])
    }

    @Test("an unknown message in place of the fault's is quoted")
    func unknown() async throws {
        let logMessage = "The interpreter has not yielded for 5002 ms"
        let changed = try logs("script-busy-redis-7.2.11").mapValues { $0.replacing(/Slow script.*/, with: logMessage) }
        let found = try await findings(in: changed)
        #expect(found.map(\.severity) == ["warning"] && found.allSatisfy { $0.message.contains(logMessage) })
    }

    @Test("a node ID gets the address that another log has for it")
    func joined() async throws {
        var logs = try logs("cluster-redis-7.2.11")
        logs["9002.log"] = logs["9002.log"]?.replacing("Clear FAIL state", with: "")
        #expect(try await findings(in: logs).flatMap(\.nodes) == ["127.0.0.1:9001"])
    }

    @Test("a rotated file is continued by the next one")
    func rotated() async throws {
        let old = try ProjectDirectory.text("fixtures/pastes/log-replica-accepted-then-closed.txt")
        let new = "1:S 03 Mar 2026 09:00:06.000 * PRIMARY <-> REPLICA sync: Finished with success"
        #expect(try await findings(in: ["kv.log.1": old, "kv.log": new]).isEmpty)
        #expect(try await findings(in: ["other.log": old, "kv.log": new]).map(\.nodes.first) == ["server-of-other"])
    }

    @Test(
        "nine months later a fault is outdated, but lost data and an intrusion are still reported",
        arguments: [
            ("log-master-drops-timedout-replica", "operations/unexplained", "notice"),
            ("log-replica-accepted-then-closed", "operations/unexplained", "notice"),
            ("log-replica-copies-empty-master", "persistence/data-lost", "critical"),
            ("log-saves-to-etc-crontab", "auth/save-path-hijacked", "critical"),
        ]
    )
    func history(name: String, rule: String, severity: String) async throws {
        let log =
            try ProjectDirectory.text("fixtures/pastes/\(name).txt") + "1:M 27 Sep 2027 09:00:00.000 * DB saved on disk"
        let first = try #require(try await findings(in: ["kv.log": log]).first)
        #expect(first.rule == rule && first.severity == severity)
    }

    @Test("an unknown warning is shown beside an error of the same server")
    func besideError() async throws {
        let log =
            try ProjectDirectory.text("fixtures/pastes/log-replica-accepted-then-closed.txt")
            + "1:S 03 Mar 2026 09:00:05.000 # <search> The index is out of step"
        let rules = try await findings(in: ["kv.log": log]).map(\.rule)
        #expect(rules == ["replication/replication-link-down", "operations/unexplained"])
    }
}
