import ClusterModel
import Foundation
import Lab
import RESP
import TestSupport

/// Gives a lab an uptime of 30 days, and failovers, restarts and client errors on its first day.
///
/// The servers start with a clock that libfaketime has set back. After the incidents, the clock jumps to the present.
struct LabPast: Sendable {
    /// Debian's Redis 7.0.15, which uses a shared jemalloc, does not finish starting under libfaketime 0.9.10.
    static let defaultServer = "redis-7.2.11"

    private static let ageSeconds = 30 * 86_400

    private let clockFile: String

    /// Sets the clock back, for the servers that are started with ``prelude``.
    init(in directory: LabDirectory) throws {
        clockFile = directory.path + "/clock"
        try LabFile.write("-\(Self.ageSeconds)\n", to: clockFile)
    }

    /// Shell code that gives the next server this clock.
    var prelude: String {
        """
        export LD_PRELOAD='/usr/$LIB/faketime/libfaketime.so.1' FAKETIME_TIMESTAMP_FILE='\(clockFile)' \
        FAKETIME_CACHE_DURATION=1 FAKETIME_DONT_FAKE_MONOTONIC=1
        """
    }

    /// Runs the incidents on a healthy cluster, and returns when the cluster is old and healthy again.
    func live(in lab: Lab) async throws {
        let past = LabFault(
            "past",
            rule: "",
            summary: "",
            at: nil,
            steps: Self.clientErrors + Self.wrongPasswords + failures
        )
        try await past.inject(into: await LabCluster.read(lab))
        guard try await lab.waitUntilHealthy() else { throw TestError("the lab did not recover from its past") }
        try await advanceClock(of: await LabCluster.read(lab))
    }

    private static let clientErrors: [FaultStep] = [
        .sendRepeatedly(.all, count: 300, "GET", "old:{n}"),
        .sendRepeatedly(.all, count: 100, "MSET", "one", "1", "two", "2"),
        .sendRepeatedly(.all, count: 50, "EVALSHA", String(repeating: "0", count: 40), "0"),
        .sendRepeatedly(.replicas, count: 50, "EVAL", "return redis.call('SET', 'x', 1)", "0"),
        .sendRepeatedly(.masters, count: 2, "EVAL", HeavyWork.script(milliseconds: 60), "0"),
    ]

    /// One at a time, because Redis 7.2 and later do not reply to each failed AUTH of a pipeline.
    private static let wrongPasswords = Array(
        repeating: FaultStep.sendIgnoringError(.masters, "AUTH", "app", "of-last-year"),
        count: 15
    )

    /// A master crashes, a replica needs five full syncs, and an operator requests a failover.
    private var failures: [FaultStep] {
        let restart: [FaultStep] = [.stop(.lastReplica), .start(.lastReplica, prelude: prelude), .wait(1.2)]
        return [.stop(.master)] + Array(repeating: restart, count: 5).joined() + [
            .requireLinks, .start(.master, prelude: prelude), .send(.otherReplica, "CLUSTER", "FAILOVER"), .wait(1),
        ]
    }

    private func advanceClock(of cluster: LabCluster) async throws {
        // With the usual timeouts, the jump would look like 30 days of silence.
        let timeoutSeconds = Self.ageSeconds * 3 / 2
        try await cluster.configure([
            ("cluster-node-timeout", "\(timeoutSeconds * 1_000)"), ("repl-timeout", "\(timeoutSeconds)"),
        ])
        let then = Date(timeIntervalSinceNow: -Double(Self.ageSeconds))
        for path in cluster.members.flatMap({ LabFile.below(cluster.lab.directory.node($0.port)) }) {
            // A server may replace a temporary file meanwhile.
            try? FileManager.default.setAttributes([.modificationDate: then], ofItemAtPath: path)
        }
        try LabFile.write("+0\n", to: clockFile)
        for member in cluster.members {
            try await wait(for: "libfaketime to advance the clock of \(member.endpoint)", atMost: .seconds(10)) {
                let reply = try await cluster.lab.send([RESPCommand("INFO", "server")], to: member.port).first
                return InfoText(reply?.string ?? "").integer("uptime_in_seconds") ?? 0 > Self.ageSeconds / 2
            }
        }
        // A write lets each replica hear from its master, and each replica acknowledges within a second.
        _ = try await LabKeys(cluster).write(30)
        try await Task.sleep(for: .seconds(2))
        try await cluster.configure([("cluster-node-timeout", "5000"), ("repl-timeout", "60")])
    }
}
