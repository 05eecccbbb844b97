import ClusterModel
import Testing

/// The faults and warnings that remain at the end of a log.
@Suite struct LogStateTests {
    /// - Parameter lines: each with its level; they are a minute apart.
    private func log(_ lines: [String], times: Int = 1) -> LogSummary {
        let all = Array(repeating: lines, count: times).joined().enumerated()
        return LogSummary(all.map { "7:M 03 Mar 2026 09:\(10 + $0):00.000 \($1)" }.joined(separator: "\n"))
    }

    @Test(
        "a full sync discards a replica's data unexpectedly only if the replica has kept its master",
        arguments: [("10.0.0.1:6379", 5000), ("10.0.0.2:6379", nil)] as [(String, Int?)]
    )
    func reassignedReplica(nextMaster: String, discardedOffset: Int?) throws {
        let summary = log([
            "* Connecting to MASTER 10.0.0.1:6379",
            "* MASTER <-> REPLICA sync: Finished with success",
            "# Connection with master lost.",
            "* Connecting to MASTER \(nextMaster)",
            "* Trying a partial resynchronization (request \(String(repeating: "a", count: 40)):5000).",
            "* Full resync from master: \(String(repeating: "b", count: 40)):0",
        ])
        let fullSync = try #require(summary.timeline.entries.last { $0.kind == .fullSync })
        #expect(fullSync.amount == discardedOffset)
    }

    @Test(
        "three attempts that never finish are a fault, whatever the wording of the error",
        arguments: [
            ("Connecting to MASTER 10.0.0.1:6379", "sync-failed", "Successful partial resynchronization"),
            ("Starting a failover election for epoch 7.", "election-expired", "Failover election won"),
            ("oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo", "unfinished-start", "Ready to accept connections"),
            ("+try-failover master m h 1", "sentinel-failover-aborted", "+switch-master m h 1 h 2"),
            ("+fix-slave-config slave h:2 h 2 @ m h 1", "replica-reconfigured", "+switch-master m h 1 h 2"),
        ]
    )
    func unfinished(beginning: String, fault: String, end: String) {
        let round = ["* \(beginning)", "* Something new"]
        #expect(log(round, times: 2).faults.isEmpty)
        #expect(log(round, times: 3).faults.map(\.kind) == [fault])
        #expect(log(round + round + round + ["* \(end)"]).faults.isEmpty)
    }

    @Test("warnings are grouped by their form, with count, first and last time")
    func grouped() throws {
        let warnings = log(["# Queue 7 is full", "# Server initialized", "# Queue 12 is full", "* A notice"]).warnings
        let warning = try #require(warnings.first)
        #expect(warnings.count == 1 && warning.count == 2 && warning.first?.minute == 10 && warning.last?.minute == 12)
    }

    @Test("one short outage is left out, and one that keeps coming back is not")
    func flapping() {
        let outage = ["# +sdown master m h 1", "# -sdown master m h 1"]
        #expect(log(outage).warnings.isEmpty)
        #expect(log(outage, times: 5).warnings.map(\.isOver) == [false])
    }

    @Test("a replica that can't even try to connect to a name has failed to resolve it")
    func name() {
        let error = "# Unable to connect to MASTER: Resource temporarily unavailable"
        #expect(log(["* Connecting to MASTER kv-0:6379", error]).faults.contains { $0.kind == "name-unresolved" })
        #expect(log(["* Connecting to MASTER 10.0.0.1:6379", error]).faults.map(\.kind) == ["sync-failed"])
    }

    @Test(
        "no warning, event or fault holds a secret",
        arguments: [
            "login with password opensesame failed", "bad AUTH app opensesame", "REDIS_PASSWORD=opensesame is unused",
            "can't reach redis://app:opensesame@db", "rule >opensesame is odd", "got \"opensesame\" instead",
            "Latest backlog is: 'it's opensesame'", "what is opensesame42", "+set master m h 1 auth-pass opensesame",
            "Fatal error, can't open config file '/x.conf --requirepass opensesame'", "cut at 'opensesame",
            "Unknown command 'opensesame' reading the append only file", "key=opensesame", "token:opensesame",
        ]
    )
    func secrets(message: String) {
        let log = log(["* Connecting to MASTER h:1", "# \(message)"], times: 3)
        let texts = log.warnings.flatMap { [$0.text, $0.form] } + log.timeline.entries.map(\.text)
        let all = texts + log.faults.map(\.text) + log.events.map(\.text)
        #expect(!log.faults.isEmpty && !all.joined().contains("sesame"), "\(all)")
    }

    @Test(
        "the same line is a fault or not, by what came before or after it",
        arguments: [
            (["Done loading RDB, keys loaded: 9", "Creating AOF base file a on server start"], ["aof-created"]),
            (["Creating AOF base file a on server start"], []),
            (["Cluster state changed: fail"], ["cluster-fail"]),
            (["Cluster state changed: fail", "Redis is now ready to exit, bye bye..."], []),
            (["Failover auth denied to a", "Configuration change detected. Reconfiguring myself as a replica"], []),
            (
                ["Forced failover user request accepted.", "Currently unable to failover: Failover attempt expired."],
                []
            ),
            (["Cluster state changed: ok", "Running mode=standalone, port=1."], ["cluster-mode-off"]),
        ]
    )
    func context(messages: [String], faults: [String]) {
        #expect(log(messages.map { "* \($0)" }).faults.map(\.kind) == faults)
    }
}
