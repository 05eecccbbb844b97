import Lab

enum ReplicationFaults {
    static let all: [LabFault] = [
        LabFault(
            "replication-user-noperm",
            rule: "replication/replication-user-noperm",
            summary: "replicas authenticate as a user without replication permissions (6.0+)",
            at: .replicas,
            settles: 2,
            steps: [
                .send(.all, "ACL", "SETUSER", "repl", "on", ">tutorial", "+ping", "+replconf"),
                .set(.all, name: "masteruser", to: "repl"), .set(.all, name: "masterauth", to: "tutorial"),
                .send(.masters, "CLIENT", "KILL", "TYPE", "slave"),
            ]
        ),
        LabFault(
            "replication-user-latent",
            rule: "replication/replication-user-latent",
            summary: "the replication user lacks permissions: replication stops at the next reconnect (6.0+)",
            at: .all,
            steps: [
                .send(.all, "ACL", "SETUSER", "repl", "on", ">tutorial", "+ping", "+replconf"),
                .set(.all, name: "masteruser", to: "repl"), .set(.all, name: "masterauth", to: "tutorial"),
            ]
        ),
        LabFault(
            "replication-link-down",
            rule: "replication/replication-link-down",
            summary: "a master was started with PSYNC and SYNC renamed: its replica can't sync",
            at: .replica,
            settles: 12,
            steps: .restart(.master, .appendConfig(.master, "rename-command PSYNC \"\"", "rename-command SYNC \"\""))
        ),
        LabFault(
            "full-sync-loop",
            rule: "replication/full-sync-loop",
            summary: "a full sync never completes: the master disconnects its replica and starts over",
            at: .replica,
            settles: 16,
            steps: [
                .set(.all, name: "appendonly", to: "no"),
                .sendRepeatedly(.master, count: 3_000, "SET", "{tag}:{n}", "{x1000}"),
                .set(.master, name: "rdb-key-save-delay", to: "1000"),
                .set(.master, name: "repl-backlog-size", to: "16384"),
                .set(.master, name: "client-output-buffer-limit", to: "replica 300000 300000 1"),
                .load(.master, every: 0.02, rounds: 20, ["SET", "{tag}:hot", "{x5000}"]),
                // A pause alone is not enough: large socket buffers hold what the replica misses.
                .freezeDuring(
                    .replica,
                    steps: [
                        .send(.master, "CLIENT", "KILL", "TYPE", "replica"),
                        .sendRepeatedly(.master, count: 100, "SET", "{tag}:hot", "{x5000}"),
                    ]
                ),
            ]
        ),
        LabFault(
            "replica-lagging",
            rule: "replication/replica-lagging",
            summary: "a replica hangs while its master receives writes: the replica falls behind",
            at: .lastReplica,
            settles: 12,
            steps: [.freeze(.lastReplica)]
        ),
        LabFault(
            "replica-refuses-stale-reads",
            rule: "replication/replica-refuses-stale-reads",
            summary: "a replica that is disconnected from its master rejects reads with MASTERDOWN",
            at: .replica,
            settles: 2,
            steps: [
                .set(.replica, name: "replica-serve-stale-data", to: "no"),
                .set(.replica, name: "masteruser", to: "nobody"),
                .set(.replica, name: "masterauth", to: "none"), .send(.master, "CLIENT", "KILL", "TYPE", "slave"),
            ]
        ),
        LabFault(
            "repl-timeout-too-low",
            rule: "replication/repl-timeout-too-low",
            summary: "a node times out a replication link before the next ping is due",
            at: .other,
            steps: [.set(.other, name: "repl-timeout", to: "5")]
        ),
        LabFault(
            "master-restart-wipes-replicas",
            rule: "replication/master-restart-wipes-replicas",
            summary: "a master has no persistence: a quick restart empties both the master and its replica",
            at: .master,
            settles: 1,
            steps: [.set(.master, name: "save", to: ""), .set(.master, name: "appendonly", to: "no")]
        ),
        LabFault(
            "rogue-replica",
            rule: "replication/rogue-replica",
            summary: "a server outside the cluster replicates from a master",
            at: .master,
            settles: 3,
            steps: [.extra("cluster-enabled no"), .send(.extra, "REPLICAOF", "{master.host}", "{master.port}")]
        ),
        LabFault(
            "masteruser-missing",
            rule: "replication/masterauth-wrong",
            summary: "a replica has masterauth for the replication user, but no masteruser (6.0+)",
            at: .replica,
            settles: 3,
            steps: [
                .send(.all, "ACL", "SETUSER", "repl", "on", ">its-own", "+ping", "+replconf", "+psync"),
                .set(.all, name: "masteruser", to: "repl"), .set(.all, name: "masterauth", to: "its-own"),
                .set(.replica, name: "masteruser", to: ""),
                .send(.master, "CLIENT", "KILL", "TYPE", "slave"),
            ]
        ),
        LabFault(
            "backlog-takes-memory",
            rule: "memory/overhead-eats-budget",
            summary: "the replication backlog uses most of a master's maxmemory",
            at: .master,
            settles: 1,
            steps: [
                .set(.all, name: "maxmemory", to: "24mb"), .set(.all, name: "repl-backlog-size", to: "18mb"),
                .sendRepeatedly(
                    .master,
                    count: 40,
                    "EVAL",
                    "redis.call('SET', KEYS[1], string.rep('x', 500000))",
                    "1",
                    "{key}"
                ),
            ]
        ),
    ]
}
