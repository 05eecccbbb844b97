enum ReplicationFaults {
    static let all: [LabFault] = [
        LabFault(
            "replication-user-noperm",
            "replication/replication-user-noperm",
            "replicas log in as a user who may not replicate (6.0 on)",
            at: .replicas,
            settles: 2,
            [
                .order(.all, "ACL", "SETUSER", "repl", "on", ">tutorial", "+ping", "+replconf"),
                .set(.all, "masteruser", "repl"), .set(.all, "masterauth", "tutorial"),
                .order(.masters, "CLIENT", "KILL", "TYPE", "slave"),
            ]
        ),
        LabFault(
            "replication-user-latent",
            "replication/replication-user-latent",
            "the same, but links are still open: nothing shows until one of them breaks (6.0 on)",
            at: .all,
            [
                .order(.all, "ACL", "SETUSER", "repl", "on", ">tutorial", "+ping", "+replconf"),
                .set(.all, "masteruser", "repl"), .set(.all, "masterauth", "tutorial"),
            ]
        ),
        LabFault(
            "replication-link-down",
            "replication/replication-link-down",
            "a master was started with PSYNC and SYNC renamed: its replica can't sync, and nothing says why",
            at: .replica,
            settles: 12,
            .restart(.master, .lines(.master, "rename-command PSYNC \"\"", "rename-command SYNC \"\""))
        ),
        LabFault(
            "replica-wrong-master-address",
            "replication/replica-wrong-master-address",
            "a replica's link breaks while its master announces an address at which it does not answer (4.0 on)",
            at: .lastReplica,
            ask: .also(.last),
            settles: 14,
            [
                .set(.last, "cluster-announce-ip", "127.255.255.254"), .wait(3),
                .order(.last, "CLIENT", "KILL", "TYPE", "slave"),
            ]
        ),
        LabFault(
            "full-sync-loop",
            "replication/full-sync-loop",
            "a full sync never ends: the master disconnects its replica and starts over",
            at: .replica,
            settles: 16,
            [
                .set(.all, "appendonly", "no"), .many(.master, 3_000, "SET", "{tag}:{n}", "{x1000}"),
                .set(.master, "rdb-key-save-delay", "1000"), .set(.master, "repl-backlog-size", "16384"),
                .set(.master, "client-output-buffer-limit", "replica 300000 300000 1"),
                .load(.master, every: 0.02, rounds: 20, ["SET", "{tag}:hot", "{x5000}"]),
                .freeze(.replica, seconds: 2.5),
            ]
        ),
        LabFault(
            "replica-buffer-limit-risky",
            "replication/replica-buffer-limit-risky",
            "a master drops replicas at a limit below its backlog size",
            at: .other,
            [.set(.other, "client-output-buffer-limit", "slave 262144 0 0")]
        ),
        LabFault(
            "replica-lagging",
            "replication/replica-lagging",
            "a replica hangs while its master is written to: it falls behind",
            at: .lastReplica,
            settles: 12,
            [.freeze(.lastReplica)]
        ),
        LabFault(
            "replica-refuses-stale-reads",
            "replication/replica-refuses-stale-reads",
            "a replica that is cut off from its master answers reads with MASTERDOWN",
            at: .replica,
            settles: 2,
            [
                .set(.replica, "replica-serve-stale-data", "no"), .set(.replica, "masteruser", "nobody"),
                .set(.replica, "masterauth", "none"), .order(.master, "CLIENT", "KILL", "TYPE", "slave"),
            ]
        ),
        LabFault(
            "repl-timeout-too-low",
            "replication/repl-timeout-too-low",
            "a node times out a replication link before the next ping is due",
            at: .other,
            [.set(.other, "repl-timeout", "5")]
        ),
        LabFault(
            "master-restart-wipes-replicas",
            "replication/master-restart-wipes-replicas",
            "a master saves nothing: after a quick restart it is empty, and its replica copies that",
            at: .master,
            settles: 1,
            [.set(.master, "save", ""), .set(.master, "appendonly", "no")]
        ),
        LabFault(
            "rogue-replica",
            "replication/rogue-replica",
            "a server that is not a member copies a master's data",
            at: .master,
            settles: 3,
            [.extra("cluster-enabled no"), .order(.extra, "REPLICAOF", "127.0.0.1", "{master.port}")]
        ),
        LabFault(
            "replica-announce-conflict",
            "replication/replica-announce-conflict",
            "a replica tells its master a different port than it announces to the cluster",
            at: .replica,
            [.set(.replica, "replica-announce-port", "7777")]
        ),
        LabFault(
            "min-replicas-unset",
            "replication/min-replicas-unset",
            "a master accepts writes with no replica, while the others require at least one (5.0 on)",
            at: .master,
            [.set(.rest, "min-replicas-to-write", "1")]
        ),
        LabFault(
            "masteruser-missing",
            "replication/masterauth-wrong",
            "a replica has the password of the replication user, but not its name (6.0 on)",
            at: .replica,
            settles: 3,
            [
                .order(.all, "ACL", "SETUSER", "repl", "on", ">its-own", "+ping", "+replconf", "+psync"),
                .set(.all, "masteruser", "repl"), .set(.all, "masterauth", "its-own"), .set(.replica, "masteruser", ""),
                .order(.master, "CLIENT", "KILL", "TYPE", "slave"),
            ]
        ),
        LabFault(
            "backlog-takes-memory",
            "memory/overhead-eats-budget",
            "the replication backlog takes most of a master's maxmemory",
            at: .master,
            settles: 1,
            [
                .set(.all, "maxmemory", "24mb"), .set(.all, "repl-backlog-size", "18mb"),
                .many(.master, 40, "EVAL", "redis.call('SET', KEYS[1], string.rep('x', 500000))", "1", "{key}"),
            ]
        ),
    ]
}
