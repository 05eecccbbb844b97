enum ClientFaults {
    static let all: [LabFault] = [
        LabFault(
            "script-busy",
            "clients/script-busy",
            "a script runs forever: a master answers everything with BUSY, and nobody fails over",
            at: .other,
            settles: 7,
            [.load(.other, every: nil, ["EVAL", "while true do end", "0"])]
        ),
        LabFault(
            "script-unkillable",
            "clients/script-busy",
            "a script that had written kept running, and SCRIPT KILL was refused",
            at: .master,
            settles: 5,
            [
                .load(
                    .master,
                    every: nil,
                    ["EVAL", "redis.call('SET', KEYS[1], 1) " + HeavyWork.script(milliseconds: 8_500), "1", "{key}"]
                ),
                .wait(7), .tryOrder(.master, "SCRIPT", "KILL"),
            ]
        ),
        LabFault(
            "event-loop-blocked",
            "clients/event-loop-blocked",
            "one command blocked a master for four seconds",
            at: .other,
            settles: 5,
            [
                .set(.all, "lua-time-limit", "60000"),
                .load(.other, every: nil, ["EVAL", HeavyWork.script(milliseconds: 4_000), "0"]),
            ]
        ),
        LabFault(
            "slow-commands",
            "clients/slow-commands",
            "a master has many slow commands",
            at: .other,
            settles: 8,
            [.load(.other, every: 0.2, ["EVAL", HeavyWork.script(milliseconds: 100), "0"])]
        ),
        LabFault(
            "slowlog-off",
            "clients/slowlog-off",
            "no node logs slow commands",
            at: .all,
            [.set(.all, "slowlog-log-slower-than", "-1")]
        ),
        LabFault(
            "latency-monitor-off",
            "clients/latency-monitor-off",
            "a master stalls, and nothing records why",
            at: .other,
            [.many(.other, 6, "EVAL", HeavyWork.script(milliseconds: 150), "0")]
        ),
        LabFault(
            "big-key",
            "clients/big-key",
            "one list has 600 000 elements (seen by servers that count sizes: Redis 8)",
            at: .master,
            on: "redis-8",
            [
                .set(.all, "appendonly", "no"),
                .many(.master, 30, "EVAL", "for i = 1, 20000 do redis.call('RPUSH', KEYS[1], i) end", "1", "{key}"),
            ]
        ),
        LabFault(
            "hot-slot",
            "clients/hot-key-or-slot",
            "clients keep requesting one key (seen by servers with per-slot statistics: Valkey 8)",
            at: .master,
            slot: true,
            on: "valkey",
            settles: 8,
            [
                .set(.all, "cluster-slot-stats-enabled", "yes"),
                .order(.master, "EVAL", "for i = 1, 3000 do redis.call('RPUSH', KEYS[1], i) end", "1", "{key}"),
                .load(.master, every: 0.001, rounds: 5, ["LRANGE", "{key}", "0", "-1"]),
            ]
        ),
        LabFault(
            "maxclients-reached",
            "clients/maxclients-reached",
            "a master has reached its connection limit: it rejects new clients",
            at: .other,
            settles: 2,
            [.set(.other, "maxclients", "40"), .load(.other, every: nil, connections: 60, ["PING"])]
        ),
        LabFault(
            "maxclients-below-cluster-need",
            "clients/maxclients-below-cluster-need",
            "a master allows fewer connections than the cluster itself needs",
            at: .other,
            [.set(.other, "maxclients", "13")]
        ),
        LabFault(
            "fd-limit-too-low",
            "clients/fd-limit-too-low",
            "a master may open fewer files than it allows clients",
            at: .other,
            [.limit(.other, .nofile, 256)]
        ),
        LabFault(
            "idle-connection-leak",
            "clients/idle-connection-leak",
            "hundreds of connections to a master are open and idle for an hour",
            at: .other,
            // An hour of wall-clock time, which may run slower than the clock used for waiting.
            settles: 3_720,
            [.load(.other, every: nil, connections: 400, ["PING"])]
        ),
        LabFault(
            "clients-paused",
            "clients/clients-paused",
            "an operator paused writes on a master and forgot it (6.2 on)",
            at: .master,
            settles: 2,
            [
                .order(.master, "CLIENT", "PAUSE", "3600000", "WRITE", undo: ["CLIENT", "UNPAUSE"]),
                .load(.master, every: nil, connections: 3, ["SET", "{key}", "value"]),
            ]
        ),
        LabFault(
            "monitor-attached",
            "clients/monitor-attached",
            "somebody left MONITOR running on a master",
            at: .other,
            settles: 1,
            [.load(.other, every: nil, ["MONITOR"])]
        ),
        LabFault(
            "functions-drift",
            "clients/functions-drift",
            "a function library is loaded on one master only (7.0 on)",
            at: nil,
            [.order(.other, "FUNCTION", "LOAD", libraryCode, undo: ["FUNCTION", "DELETE", "lab"])]
        ),
        LabFault(
            "lazyfree-off",
            "clients/lazyfree-off",
            "a huge key was deleted synchronously, which blocked its master (4.0 on)",
            at: .master,
            settles: 1,
            [.set(.all, "appendonly", "no"), .set(.all, "lazyfree-lazy-user-del", "no")] + HeavyWork.hugeKey
                + [.order(.master, "DEL", "{key}")]
        ),
        LabFault(
            "script-undeclared-key",
            "clients/commands-refused",
            "a script uses an undeclared key of another master (6.2 on)",
            at: .other,
            settles: 3,
            [.load(.other, every: 0.02, ["EVAL", "return redis.call('INCR', ARGV[1])", "0", "{key}"])]
        ),
        LabFault(
            "reads-without-readonly",
            "clients/client-not-cluster-aware",
            "a client reads from a replica without READONLY (6.2 on)",
            at: .replica,
            settles: 3,
            [.load(.replica, every: 0.02, ["GET", "{key}"])]
        ),
    ]

    private static let libraryCode = "#!lua name=lab\nredis.register_function('one', function() return 1 end)"
}
