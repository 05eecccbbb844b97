import Lab

enum LoadFaults {
    /// Client faults that show in server counters.
    static let all: [LabFault] = [
        LabFault(
            "connection-churn",
            rule: "clients/connection-churn",
            summary: "clients open a new connection for each command",
            at: .other,
            settles: 5,
            steps: [.load(.other, every: 0.002, connections: 4, reconnects: true, ["PING"])]
        ),
        LabFault(
            "client-not-cluster-aware",
            rule: "clients/client-not-cluster-aware",
            summary: "a client sends all commands to one master and ignores redirections",
            at: .other,
            settles: 5,
            steps: [.load(.other, every: 0.02, rounds: 50, ["GET", "{key}"])]
        ),
        LabFault(
            "crossslot-errors",
            rule: "clients/crossslot-errors",
            summary: "a client uses keys of different slots in one command",
            at: .other,
            settles: 5,
            steps: [.load(.other, every: 0.02, rounds: 20, ["MSET", "one", "1", "two", "2"])]
        ),
        LabFault(
            "clusterdown-errors",
            rule: "clients/clusterdown-errors",
            summary: "a shard is down, and clients get CLUSTERDOWN for every key",
            at: nil,
            settles: 12,
            steps: [
                .crash(.master, .replica),
                .load(.other, every: 0.05, rounds: 20, ["GET", "{key}"], ["GET", "one"], ["GET", "two"]),
            ]
        ),
        LabFault(
            "readonly-writes",
            rule: "clients/readonly-writes",
            summary: "a client writes to a replica through a script",
            at: .replica,
            settles: 5,
            steps: [.load(.replica, every: 0.02, rounds: 20, ["EVAL", "return redis.call('SET', 'x', 1)", "0"])]
        ),
        LabFault(
            "cpu-saturated",
            rule: "clients/cpu-saturated",
            summary: "a master is CPU-bound",
            at: .other,
            settles: 8,
            steps: [.load(.other, every: 0.001, ["EVAL", HeavyWork.script(milliseconds: 60), "0"])]
        ),
        LabFault(
            "expire-spikes",
            rule: "clients/expire-or-evict-spikes",
            summary: "a huge key expires, and its master blocks while freeing it",
            at: .master,
            settles: 3,
            steps: [
                .set(.all, name: "appendonly", to: "no"), .set(.all, name: "lazyfree-lazy-expire", to: "no"),
                .set(.master, name: "latency-monitor-threshold", to: "50"),
            ] + HeavyWork.hugeKey + [.send(.master, "PEXPIRE", "{key}", "500")]
        ),
    ]
}
