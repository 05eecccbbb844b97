enum SingleSettingFaults {
    /// One setting each, made at run time; all need a version that knows it, and say so if it does not.
    static let all: [LabFault] = [
        LabFault(
            "announce-ip-wrong",
            "network/announce-ip-wrong",
            "a master announces a dead address: clients and replicas are misdirected (4.0 on)",
            at: .last,
            ask: .also(.last),
            settles: 8,
            needs: (1, 1),
            [.set(.last, "cluster-announce-ip", "127.255.255.254")]
        ),
        LabFault(
            "announce-port-wrong",
            "network/announce-ip-wrong",
            "a master announces a client port that nothing listens on (4.0 on)",
            at: .last,
            ask: .also(.last),
            settles: 8,
            needs: (1, 1),
            [.set(.last, "cluster-announce-port", "1")]
        ),
        LabFault(
            "announce-bus-port-wrong",
            "network/announce-bus-port-wrong",
            "a replica announces a bus port that nothing listens on (4.0 on)",
            at: .lastReplica,
            settles: 3,
            needs: (1, 1),
            [.set(.lastReplica, "cluster-announce-bus-port", "1")]
        ),
        LabFault(
            "failover-disabled",
            "topology/failover-disabled",
            "the only replica of a master may not take over (5.0 on)",
            at: .replica,
            needs: (1, 1),
            [.set(.replica, "cluster-replica-no-failover", "yes")]
        ),
        LabFault(
            "min-replicas-blocks-writes",
            "replication/min-replicas-blocks-writes",
            "a master requires two replicas in sync and has one: it refuses writes (5.0 on)",
            at: .master,
            needs: (1, 1),
            [.set(.master, "min-replicas-to-write", "2")]
        ),
        LabFault(
            "replica-maxmemory-smaller",
            "replication/replica-maxmemory-smaller",
            "a replica may use less memory than its master",
            at: .lastReplica,
            needs: (1, 1),
            [.set(.lastReplica, "maxmemory", "50mb")]
        ),
        LabFault(
            "replica-writable",
            "replication/replica-writable",
            "a replica accepts writes (5.0 on)",
            at: .lastReplica,
            needs: (1, 1),
            [.set(.lastReplica, "replica-read-only", "no")]
        ),
        LabFault(
            "backlog-too-small",
            "replication/repl-backlog-too-small",
            "a master keeps only 16 kB of writes for disconnected replicas",
            at: .master,
            needs: (1, 1),
            [.set(.master, "repl-backlog-size", "16384")]
        ),
        LabFault(
            "moved-empty-host",
            "network/moved-empty-host",
            "a replica redirects clients without saying where (7.0 on)",
            at: .lastReplica,
            needs: (1, 1),
            [.set(.lastReplica, "cluster-preferred-endpoint-type", "unknown-endpoint")]
        ),
        LabFault(
            "moved-question-mark",
            "network/moved-question-mark",
            "a master redirects clients to '?', as it names hosts and none has a name (7.0 on)",
            at: .master,
            needs: (1, 1),
            [.set(.master, "cluster-preferred-endpoint-type", "hostname")]
        ),
    ]
}
