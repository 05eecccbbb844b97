import Lab

enum SingleSettingFaults {
    /// Faults that each change one setting at run time, and report an error if the server does not support it.
    static let all: [LabFault] = [
        LabFault(
            "announce-ip-wrong",
            rule: "network/announce-ip-wrong",
            summary: "a master announces an unreachable address: clients and replicas are misdirected (4.0+)",
            at: .last,
            ask: .also(.last),
            settles: 8,
            needs: (1, 1),
            steps: [.set(.last, name: "cluster-announce-ip", to: "127.255.255.254")]
        ),
        LabFault(
            "announce-port-wrong",
            rule: "network/announce-ip-wrong",
            summary: "a master announces a client port that nothing listens on (4.0+)",
            at: .last,
            ask: .also(.last),
            settles: 8,
            needs: (1, 1),
            steps: [.set(.last, name: "cluster-announce-port", to: "1")]
        ),
        LabFault(
            "announce-bus-port-wrong",
            rule: "network/announce-bus-port-wrong",
            summary: "a replica announces a bus port that nothing listens on (4.0+)",
            at: .lastReplica,
            settles: 3,
            needs: (1, 1),
            steps: [.set(.lastReplica, name: "cluster-announce-bus-port", to: "1")]
        ),
        LabFault(
            "failover-disabled",
            rule: "topology/failover-disabled",
            summary: "failover is disabled on the only replica of a master (5.0+)",
            at: .replica,
            needs: (1, 1),
            steps: [.set(.replica, name: "cluster-replica-no-failover", to: "yes")]
        ),
        LabFault(
            "replica-maxmemory-smaller",
            rule: "replication/replica-maxmemory-smaller",
            summary: "a replica has a lower maxmemory than its master",
            at: .lastReplica,
            needs: (1, 1),
            steps: [.set(.lastReplica, name: "maxmemory", to: "50mb")]
        ),
        LabFault(
            "replica-writable",
            rule: "replication/replica-writable",
            summary: "a replica accepts writes (5.0+)",
            at: .lastReplica,
            needs: (1, 1),
            steps: [.set(.lastReplica, name: "replica-read-only", to: "no")]
        ),
        LabFault(
            "backlog-too-small",
            rule: "replication/repl-backlog-too-small",
            summary: "a master's replication backlog is only 16 kB",
            at: .master,
            needs: (1, 1),
            steps: [.set(.master, name: "repl-backlog-size", to: "16384")]
        ),
        LabFault(
            "moved-empty-host",
            rule: "network/moved-empty-host",
            summary: "a replica sends MOVED redirections with an empty host (7.0+)",
            at: .lastReplica,
            needs: (1, 1),
            steps: [.set(.lastReplica, name: "cluster-preferred-endpoint-type", to: "unknown-endpoint")]
        ),
        LabFault(
            "moved-question-mark",
            rule: "network/moved-question-mark",
            summary: "a master redirects clients to '?' because it prefers host names and none is announced (7.0+)",
            at: .master,
            needs: (1, 1),
            steps: [.set(.master, name: "cluster-preferred-endpoint-type", to: "hostname")]
        ),
    ]
}
