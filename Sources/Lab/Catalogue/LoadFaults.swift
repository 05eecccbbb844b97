enum LoadFaults {
    /// Client faults that show in server counters.
    static let all: [LabFault] = [
        LabFault(
            "connection-churn",
            "clients/connection-churn",
            "clients open a new connection for each command",
            at: .other,
            settles: 5,
            [.load(.other, every: 0.002, connections: 4, reconnects: true, ["PING"])]
        ),
        LabFault(
            "client-not-cluster-aware",
            "clients/client-not-cluster-aware",
            "a client asks one master for everything and ignores redirections",
            at: .other,
            settles: 5,
            [.load(.other, every: 0.02, rounds: 50, ["GET", "{key}"])]
        ),
        LabFault(
            "crossslot-errors",
            "clients/crossslot-errors",
            "a client uses keys of different slots in one command",
            at: .other,
            settles: 5,
            [.load(.other, every: 0.02, rounds: 20, ["MSET", "one", "1", "two", "2"])]
        ),
        LabFault(
            "ask-tryagain-storm",
            "clients/ask-tryagain-storm",
            "clients hit a half-migrated slot: every reply is ASK or TRYAGAIN",
            at: .master,
            settles: 5,
            [
                .order(.master, "SET", "{tag}:1", "value"),
                .order(.other, "CLUSTER", "SETSLOT", "{slot}", "IMPORTING", "{master.id}"),
                .order(.master, "CLUSTER", "SETSLOT", "{slot}", "MIGRATING", "{other.id}"),
                .load(.master, every: 0.02, rounds: 20, ["GET", "{tag}:gone"], ["MGET", "{tag}:1", "{tag}:2"]),
            ]
        ),
        LabFault(
            "clusterdown-errors",
            "clients/clusterdown-errors",
            "a shard is down, and clients get CLUSTERDOWN for every key",
            at: nil,
            settles: 12,
            [
                .crash(.master, .replica),
                .load(.other, every: 0.05, rounds: 20, ["GET", "{key}"], ["GET", "one"], ["GET", "two"]),
            ]
        ),
        LabFault(
            "readonly-writes",
            "clients/readonly-writes",
            "a client writes to a replica through a script",
            at: .replica,
            settles: 5,
            [.load(.replica, every: 0.02, rounds: 20, ["EVAL", "return redis.call('SET', 'x', 1)", "0"])]
        ),
        LabFault(
            "cpu-saturated",
            "clients/cpu-saturated",
            "a master is CPU-bound",
            at: .other,
            settles: 8,
            [.load(.other, every: 0.001, ["EVAL", HeavyWork.script(milliseconds: 60), "0"])]
        ),
        LabFault(
            "expire-spikes",
            "clients/expire-or-evict-spikes",
            "a huge key expires, and its master blocks while freeing it",
            at: .master,
            settles: 3,
            [
                .set(.all, "appendonly", "no"), .set(.all, "lazyfree-lazy-expire", "no"),
                .set(.master, "latency-monitor-threshold", "50"),
            ] + HeavyWork.hugeKey + [.order(.master, "PEXPIRE", "{key}", "500")]
        ),
    ]

    static let operations: [LabFault] = [
        LabFault(
            "slots-edited-by-hand",
            "operations/manual-slot-edit-in-history",
            "somebody took a slot from a master by hand, and it shows (7.0 on)",
            at: nil,
            settles: 1,
            [.order(.master, "CLUSTER", "DELSLOTS", "{slot}")]
        ),
        LabFault(
            "takeover-used",
            "operations/takeover-used",
            "a replica replaced its master without an election (CLUSTER FAILOVER TAKEOVER)",
            at: .replica,
            settles: 4,
            [.order(.replica, "CLUSTER", "FAILOVER", "TAKEOVER")]
        ),
    ]
}
