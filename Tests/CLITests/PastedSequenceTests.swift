import CommandSupport
import Foundation
import TestSupport
import Testing

/// Pasted replies other than INFO and CLUSTER NODES, and logs in which only the order of the lines shows the fault.
@Suite struct PastedSequenceTests {
    private func fixture(_ name: String) throws -> String { try ProjectDirectory.text("fixtures/pastes/\(name).txt") }

    private func scan(_ texts: [String]) async throws -> ScanReport {
        let directory = try TemporaryDirectory("pastes")
        defer { directory.remove() }
        for (index, text) in texts.enumerated() { try directory.write(text, to: "\(index).txt") }
        let files = texts.indices.map { directory.file("\($0).txt") }
        return try ScanReport(try await directory.jsonScan(files))
    }

    @Test(
        "each input reports its cause first",
        arguments: Sweep.of([
            ("slowlog-keys-without-prompt", "clients/slow-commands", "keys"),
            ("client-list-monitor-backlog", "clients/monitor-attached", "10.77.0.9"),
            ("memory-stats-client-buffers", "memory/client-buffers-heavy", "Client buffers"),
            ("describe-pod-oomkilled", "host/killed-for-memory", "reached its memory limit of"),
            ("role-former-master-alone", "replication/two-masters", "cache-0"),
            ("log-saves-to-etc-crontab", "auth/save-path-hijacked", "execute"),
            ("log-threads-not-permitted", "host/server-ends-at-start", "thread"),
            ("log-output-buffer-line-wrapped", "replication/full-sync-loop", "output buffer"),
            ("log-tilt-again-and-again", "sentinel/tilt", "4 times"),
            ("log-master-drops-timedout-replica", "replication/full-sync-loop", "repl-timeout"),
            ("log-replica-three-full-syncs", "replication/full-sync-loop", "3 full syncs"),
            ("log-replica-copies-empty-master", "persistence/data-lost", "no keys"),
            ("log-sentinel-peers-down-after-hello", "sentinel/peer-refused", "never received a reply"),
            ("log-redis-8-replica-copies-empty-master", "persistence/data-lost", "no keys"),
            ("log-sentinel-all-votes-not-elected", "sentinel/quorum-unreachable", "at least 6"),
            ("log-sentinel-name-gone-no-good-replica", "network/hostname-unresolvable", "kv-0.kv"),
            ("log-replica-accepted-then-closed", "replication/replication-link-down", "5 attempts"),
            ("log-replica-of-itself", "replication/masters-follow-each-other", "of itself"),
            ("log-nodes-conf-lost-keys-kept", "topology/node-identity-lost", "unnamed-server:7101"),
            ("log-config-file-missing", "host/server-ends-at-start", "config file '/settings/store.conf'"),
            ("nodes-master-noaddr-not-failed", "network/address-lost", "5461-10922"),
            ("operator-json-node-not-empty", "slots/slot-already-busy", "kv-1.kv:6379"),
            ("log-sentinel-refuses-host-name", "host/server-ends-at-start", "resolve-hostnames"),
            ("nodes-handshake-at-default-bus-port", "topology/handshake-stuck", "4102"),
            ("log-one-line-manual-timeout", "topology/manual-failover-timeout", "timed out"),
            ("sentinel-monitor-lines-differ", "sentinel/masters-differ", "orders"),
            ("info-healthy-then-sentinel-error", "sentinel/failover-failing", "10.61.0.13:26379"),
            ("info-every-pod-its-own-master", "replication/unrelated-masters", "3 masters"),
            ("rebalance-six-hosts-unreachable", "topology/node-down", "10.61.0.14:6379"),
        ])
    )
    func cause(_ name: String, rule: String, expectedText: String) async throws {
        let first = try #require(try await scan([try fixture(name)]).findings.first)
        #expect(first.rule == rule && first.message.contains(expectedText), "\(first)")
    }

    @Test("a missing host, a cut line and a shortened node ID are unknown")
    func unknownParts() async throws {
        let nodes = try fixture("nodes-myself-without-host")
        let texts = [
            nodes, "10.0.0.5:7100> cluster nodes\n" + nodes, nodes.replacing("127.0.0.1:7101", with: "x.x.x.x:7101"),
            nodes.replacing("0-5460", with: "0-54"), String(nodes.dropLast(85)), String(nodes.dropFirst(60)),
            "cluster_state:ok\ncluster_slots_assigned:163",
            "used_memory:5000000\nmaxmemory_policy:noeviction\nmaxmemory:90",
        ]
        for text in texts { #expect(try await scan([text]).serious == [], "\(text)") }
        #expect(try await scan([nodes.replacing("0-5460", with: "0-5400")]).serious == ["slots/slot-uncovered"])
        let ghost = try await scan([nodes + "abcdef12... :0@0 master,fail,noaddr - 0 0 0 disconnected\n"])
        #expect(ghost.findings(of: "topology/ghost-node").first?.message.contains("node ID abcdef12...") == true)
    }

    @Test("a warning that did not prevent the start is a notice at most")
    func startupWarning() async throws {
        let log = try fixture("log-32-bit-start-notice")
        #expect(try await scan([log]).findings.isEmpty)
        #expect(
            try await scan([log.replacing("32 bit instance", with: "a new thing")]).findings.map(\.severity) == [
                "notice"
            ]
        )
    }

    @Test("scan passes an error message to why, and why examines the replies that come with a message")
    func errorMessage() async throws {
        let directory = try TemporaryDirectory("pastes")
        defer { directory.remove() }
        let message = "(error) CLUSTERDOWN The cluster is down\n"
        try directory.write(message, to: "error.txt")
        let alone = try await directory.run(["scan", directory.file("error.txt")])
        #expect(alone.exit == 2 && alone.output.contains("The cluster is down (CLUSTERDOWN)"), "\(alone.text)")
        let both = try await directory.run(["why", message + fixture("nodes-and-info-shell-prompts")])
        #expect(both.exit == 1 && both.output.contains("topology/shard-down"), "\(both.text)")
    }

    @Test("INFO memory alone shows a full server, though not whether it is a master")
    func full() async throws {
        let serious = try await scan([try fixture("info-memory-far-above-limit")]).serious
        #expect(serious == ["memory/overhead-eats-budget", "memory/maxmemory-near"])
    }

    @Test("Sentinels that log one node ID share it, but one log given twice does not")
    func sharedID() async throws {
        let logs = try [11, 12, 13].map { try fixture("log-sentinel-same-id-\($0)") }
        #expect(try await scan(logs).serious.contains("sentinel/sentinel-id-shared"))
        #expect(try await !scan([logs[0], logs[0]]).serious.contains("sentinel/sentinel-id-shared"))
    }

    @Test("the views of one node before and after it lost its node ID are not two owners, in either order")
    func twoTimes() async throws {
        let parts = try fixture("nodes-now-then-before").components(separatedBy: "\n\n")
        for order in [parts, parts.reversed()] {
            let report = try await scan([order.joined(separator: "\n\n")])
            #expect(report.cluster.nodes == 1 && !report.serious.contains("slots/slot-multiple-owners"))
        }
    }

    @Test("a stable link ends a sync loop")
    func ended() async throws {
        let later = """
            32125:S 27 Dec 2026 09:14:45.000 * MASTER <-> REPLICA sync: Finished with success
            32125:S 27 Dec 2026 09:20:00.000 * Background saving started by pid 7
            """
        #expect(try await scan([try fixture("log-replica-three-full-syncs") + later]).serious.isEmpty)
    }

    @Test(
        "without its head or its tail, a log shows no error that the complete log does not",
        arguments: ["log-master-drops-timedout-replica", "log-replica-three-full-syncs"]
    )
    func cut(_ name: String) async throws {
        let lines = try fixture(name).split(separator: "\n")
        let whole = try await scan([lines.joined(separator: "\n")]).serious
        for part in [lines.prefix(lines.count / 2), lines.suffix(lines.count / 2), lines.suffix(5)] {
            #expect(try await scan([part.joined(separator: "\n")]).serious.isSubset(of: whole))
        }
    }

    @Test("three full syncs of which the last one succeeded are a warning that says so")
    func lastSyncSucceeded() async throws {
        let rounds = (10...12).map { minute in
            """
            1:M 04 Mar 2025 08:\(minute):00.000 # Connection with replica 10.0.0.2:6379 lost.
            1:M 04 Mar 2025 08:\(minute):05.000 * Replica 10.0.0.2:6379 asks for synchronization
            1:M 04 Mar 2025 08:\(minute):05.000 * Full resync requested by replica 10.0.0.2:6379
            1:M 04 Mar 2025 08:\(minute):06.000 * Synchronization with replica 10.0.0.2:6379 succeeded

            """
        }
        let first = try #require(try await scan([rounds.joined()]).findings.first)
        #expect(first.severity == "warning" && first.message.hasSuffix("The last sync succeeded"), "\(first)")
    }
}
