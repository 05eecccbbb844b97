import Lab

enum ClientFaults {
    static let all: [LabFault] = [
        LabFault(
            "script-busy",
            rule: "clients/script-busy",
            summary: "a script runs forever: a master replies BUSY to all commands, and no failover happens",
            at: .other,
            settles: 7,
            steps: [.load(.other, every: nil, ["EVAL", "while true do end", "0"])]
        ),
        LabFault(
            "script-unkillable",
            rule: "clients/script-busy",
            summary: "a script keeps running after a write, so SCRIPT KILL is rejected",
            at: .master,
            settles: 5,
            steps: [
                .load(
                    .master,
                    every: nil,
                    ["EVAL", "redis.call('SET', KEYS[1], 1) " + HeavyWork.script(milliseconds: 8_500), "1", "{key}"]
                ),
                .wait(7), .sendIgnoringError(.master, "SCRIPT", "KILL"),
            ]
        ),
        LabFault(
            "event-loop-blocked",
            rule: "clients/event-loop-blocked",
            summary: "one command blocked a master for four seconds",
            at: .other,
            settles: 5,
            steps: [
                .set(.all, name: "lua-time-limit", to: "60000"),
                .load(.other, every: nil, ["EVAL", HeavyWork.script(milliseconds: 4_000), "0"]),
            ]
        ),
        LabFault(
            "slow-commands",
            rule: "clients/slow-commands",
            summary: "a master has many slow commands",
            at: .other,
            settles: 8,
            steps: [.load(.other, every: 0.2, ["EVAL", HeavyWork.script(milliseconds: 100), "0"])]
        ),
        LabFault(
            "big-key",
            rule: "clients/big-key",
            summary: "one list has 600,000 elements (detection requires the key size statistics of Redis 8)",
            at: .master,
            on: "redis-8",
            steps: [
                .set(.all, name: "appendonly", to: "no"),
                .sendRepeatedly(
                    .master,
                    count: 30,
                    "EVAL",
                    "for i = 1, 20000 do redis.call('RPUSH', KEYS[1], i) end",
                    "1",
                    "{key}"
                ),
            ]
        ),
        LabFault(
            "hot-slot",
            rule: "clients/hot-key-or-slot",
            summary: "clients keep requesting one key (detection requires the per-slot statistics of Valkey 8)",
            at: .master,
            slot: true,
            on: "valkey",
            settles: 8,
            steps: [
                .set(.all, name: "cluster-slot-stats-enabled", to: "yes"),
                .send(.master, "EVAL", "for i = 1, 3000 do redis.call('RPUSH', KEYS[1], i) end", "1", "{key}"),
                .load(.master, every: 0.001, rounds: 5, ["LRANGE", "{key}", "0", "-1"]),
            ]
        ),
        LabFault(
            "maxclients-reached",
            rule: "clients/maxclients-reached",
            summary: "a master has reached its connection limit: it rejects new clients",
            at: .other,
            settles: 2,
            steps: [.set(.other, name: "maxclients", to: "40"), .load(.other, every: nil, connections: 60, ["PING"])]
        ),
        LabFault(
            "maxclients-below-cluster-need",
            rule: "clients/maxclients-below-cluster-need",
            summary: "a master allows fewer connections than the cluster itself needs",
            at: .other,
            steps: [.set(.other, name: "maxclients", to: "13")]
        ),
        LabFault(
            "fd-limit-too-low",
            rule: "clients/fd-limit-too-low",
            summary: "a master's open file limit is lower than maxclients",
            at: .other,
            steps: [.limit(.other, name: .nofile, to: 256)]
        ),
        LabFault(
            "idle-connection-leak",
            rule: "clients/idle-connection-leak",
            summary: "hundreds of connections to a master are open and idle for an hour",
            at: .other,
            // An hour of wall-clock time, which may run slower than the clock used for waiting.
            settles: 3_720,
            steps: [.load(.other, every: nil, connections: 400, ["PING"])]
        ),
        LabFault(
            "clients-paused",
            rule: "clients/clients-paused",
            summary: "writes on a master were paused with CLIENT PAUSE and never resumed (6.2+)",
            at: .master,
            settles: 2,
            steps: [
                .send(.master, "CLIENT", "PAUSE", "3600000", "WRITE", undo: ["CLIENT", "UNPAUSE"]),
                .load(.master, every: nil, connections: 3, ["SET", "{key}", "value"]),
            ]
        ),
        LabFault(
            "monitor-attached",
            rule: "clients/monitor-attached",
            summary: "MONITOR was left running on a master",
            at: .other,
            settles: 1,
            steps: [.load(.other, every: nil, ["MONITOR"])]
        ),
        LabFault(
            "functions-drift",
            rule: "clients/functions-drift",
            summary: "a function library is loaded on one master only (7.0+)",
            at: nil,
            steps: [.send(.other, "FUNCTION", "LOAD", libraryCode, undo: ["FUNCTION", "DELETE", "lab"])]
        ),
        LabFault(
            "script-undeclared-key",
            rule: "clients/commands-refused",
            summary: "a script uses an undeclared key of another master (6.2+)",
            at: .other,
            settles: 3,
            steps: [.load(.other, every: 0.02, ["EVAL", "return redis.call('INCR', ARGV[1])", "0", "{key}"])]
        ),
        LabFault(
            "reads-without-readonly",
            rule: "clients/client-not-cluster-aware",
            summary: "a client reads from a replica without READONLY (6.2+)",
            at: .replica,
            settles: 3,
            steps: [.load(.replica, every: 0.02, ["GET", "{key}"])]
        ),
    ]

    private static let libraryCode = "#!lua name=lab\nredis.register_function('one', function() return 1 end)"
}
