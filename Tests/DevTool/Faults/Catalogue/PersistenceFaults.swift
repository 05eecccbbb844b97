import Foundation
import Lab

enum PersistenceFaults {
    /// Newer servers send a large string without copying it, so only the reply for a list fills an output buffer.
    private static let fillList = FaultStep.sendRepeatedly(
        .master,
        count: 2_000,
        "RPUSH",
        "{tag}:list",
        String(repeating: "x", count: 1_000)
    )
    private static let readList = ["LRANGE", "{tag}:list", "0", "-1"]

    static let all: [LabFault] = [
        LabFault(
            "rdb-save-failing",
            rule: "persistence/rdb-save-failing",
            summary: "a master can't save: writes are refused with MISCONF, and no failover happens",
            at: .other,
            settles: 2,
            steps: [
                .files(.other, what: "dump.rdb replaced by a directory") { directory, _ in
                    try LabFile.remove(directory + "/dump.rdb")
                    try LabFile.makeDirectory(directory + "/dump.rdb/in-the-way")
                },
                .send(.other, "BGSAVE"),
            ]
        ),
        LabFault(
            "aof-write-failing",
            rule: "persistence/aof-write-failing",
            summary: "a master's AOF can't grow any more, as on a full disk: writes are refused",
            at: .master,
            settles: 2,
            steps: [
                .sendRepeatedly(.master, count: 50, "SET", "{tag}:{n}", "{x1000}"),
                .limit(.master, name: .fsize, to: 20_000),
                .sendIgnoringError(.master, "SET", "{key}", "value"),
            ]
        ),
        LabFault(
            "aof-rewrite-failing",
            rule: "persistence/aof-rewrite-failing",
            summary: "a master can't rewrite its AOF, which grows forever",
            at: .master,
            settles: 3,
            steps: [
                .sendRepeatedly(.master, count: 2_000, "SET", "{tag}:{n}", "{x100}"),
                .limit(.master, name: .fsize, to: 20_000),
                .send(.master, "BGREWRITEAOF"),
            ]
        ),
        LabFault(
            "aof-corrupt",
            rule: "persistence/aof-corrupt",
            summary: "the AOF of a replica is corrupt: the node does not start",
            at: .replica,
            ask: .files,
            steps: [
                .stop(.replica),
                .files(.replica, what: "invalid data written into the AOF") { directory, _ in
                    for file in LabFile.below(directory) where file.hasSuffix(".incr.aof") || file.hasSuffix("only.aof")
                    {
                        try LabFile.append("*3\r\n$3\r\nSET\r\njunk\r\n*1\r\n$4\r\nPING\r\n", to: file)
                    }
                },
                .start(.replica, mayFail: true),
            ]
        ),
        LabFault(
            "rdb-corrupt",
            rule: "persistence/rdb-corrupt",
            summary: "the RDB file of a replica is damaged: the node does not start",
            at: .replica,
            ask: .files,
            steps: [
                .set(.replica, name: "appendonly", to: "no"), .send(.replica, "CONFIG", "REWRITE"), .stop(.replica),
                .files(.replica, what: "dump.rdb is damaged") { directory, _ in
                    try LabFile.write(
                        "REDIS0010" + String(repeating: "\u{7}junk", count: 40),
                        to: directory + "/dump.rdb"
                    )
                },
                .start(.replica, mayFail: true),
            ]
        ),
        LabFault(
            "no-persistence-in-shard",
            rule: "persistence/no-persistence-in-shard",
            summary: "persistence is disabled on a master and its replica, unlike in the other shards",
            at: .master,
            settles: 1,
            steps: [
                .set(.master, name: "save", to: ""), .set(.master, name: "appendonly", to: "no"),
                .set(.replica, name: "save", to: ""),
                .set(.replica, name: "appendonly", to: "no"),
            ]
        ),
        LabFault(
            "persistence-files-shared",
            rule: "persistence/persistence-files-shared",
            summary: "two config files use the same data directory: the nodes overwrite each other's files",
            at: .replica,
            ask: .files,
            steps: [
                .stop(.replica),
                .appendConfig(.replica, "dir {otherReplica.folder}", "cluster-config-file {replica.folder}/nodes.conf"),
            ]
        ),
        LabFault(
            "loading-long",
            rule: "persistence/loading-long",
            summary: "a replica takes minutes to load its data after a restart",
            at: .replica,
            settles: 2,
            steps: [
                .sendRepeatedly(.master, count: 20_000, "SET", "{tag}:{n}", "value"), .wait(1),
                .send(.replica, "BGREWRITEAOF"),
                .wait(2),
            ]
                + .restart(
                    .replica,
                    .appendConfig(.replica, "key-load-delay 5000", "loading-process-events-interval-bytes 1024"),
                    mayFail: true
                )
        ),
    ]

    static let memory: [LabFault] = [
        LabFault(
            "data-flushed",
            rule: "persistence/data-lost",
            summary: "FLUSHALL was run on a master: a third of all keys are lost, and no client gets an error",
            at: .other,
            settles: 1,
            steps: [.sendRepeatedly(.masters, count: 1_500, "SET", "key:{n}", "value"), .send(.other, "FLUSHALL")]
        ),
        LabFault(
            "one-key-takes-most",
            rule: "memory/one-key-takes-most",
            summary: "a list without consumers uses nearly all of a master's memory (4.0+)",
            at: .master,
            settles: 1,
            steps: [.sendRepeatedly(.master, count: 400, "RPUSH", "{key}", "{x60000}")]
        ),
        LabFault(
            "oom-noeviction",
            rule: "memory/oom-noeviction",
            summary: "a master is at its memory limit and may not evict keys: writes get OOM",
            at: .other,
            settles: 2,
            steps: [
                .set(.other, name: "maxmemory", to: "1"),
                .load(.other, every: 0.5, ["EVAL", "return redis.call('SET', 'lab', 1)", "0"]),
            ]
        ),
        LabFault(
            "maxmemory-near",
            rule: "memory/maxmemory-near",
            summary: "a master uses nearly all of its memory limit",
            at: .other,
            steps: [.limitMemory(.other, timesUsed: 1.05)]
        ),
        LabFault(
            "maxmemory-over-ram",
            rule: "memory/maxmemory-over-ram",
            summary: "the combined maxmemory of the nodes on a host exceeds its RAM",
            at: .all,
            steps: [.set(.all, name: "maxmemory", to: "4096gb")]
        ),
        LabFault(
            "evictions-running",
            rule: "memory/evictions-running",
            summary: "a master evicts keys to make room for new ones",
            at: .master,
            settles: 4,
            steps: [
                .set(.all, name: "appendonly", to: "no"), .set(.all, name: "maxmemory-policy", to: "volatile-lru"),
                .limitMemory(.master, timesUsed: 1.5),
                .load(.master, every: 0.02, rounds: 20, ["SET", "{tag}:{n}", "{x2000}", "EX", "3600"]),
            ]
        ),
        LabFault(
            "volatile-policy-without-ttl",
            rule: "memory/volatile-policy-without-ttl",
            summary: "only keys with a TTL may be evicted, and none has one: writes get OOM at maxmemory",
            at: .master,
            steps: [
                .set(.all, name: "maxmemory-policy", to: "volatile-lru"),
                .sendRepeatedly(.master, count: 1_000, "SET", "{tag}:{n}", "value"),
                .limitMemory(.masters, timesUsed: 1.6),
            ]
        ),
        LabFault(
            "client-buffers-heavy",
            rule: "memory/client-buffers-heavy",
            summary: "clients request large replies and do not read them: output buffers grow on a master",
            at: .master,
            settles: 2,
            steps: [
                fillList,
                .load(.master, every: nil, rounds: 12, connections: 4, reads: false, readList),
            ]
        ),
        LabFault(
            "overhead-eats-budget",
            rule: "memory/overhead-eats-budget",
            summary: "a large part of a master's memory limit goes to buffers, not to data",
            at: .master,
            settles: 2,
            steps: [
                .set(.all, name: "maxmemory", to: "100mb"), fillList,
                .load(.master, every: nil, rounds: 8, connections: 4, reads: false, readList),
            ]
        ),
        LabFault(
            "script-cache-growth",
            rule: "memory/script-cache-growth",
            summary: "clients put values into script bodies: each script is cached forever",
            at: .master,
            steps: [.sendRepeatedly(.master, count: 3_000, "EVAL", "return {n}", "0")]
        ),
        LabFault(
            "fragmentation-high",
            rule: "memory/fragmentation-high",
            summary: "a master's memory is fragmented after most small values were replaced by larger ones",
            at: .master,
            settles: 2,
            steps: [
                .set(.all, name: "appendonly", to: "no"), .set(.all, name: "save", to: "86400 1"),
                .sendRepeatedly(
                    .master,
                    count: 400,
                    "EVAL",
                    batchScript("redis.call('SET', key, string.rep('x', 330))"),
                    "0"
                ),
                .sendRepeatedly(
                    .master,
                    count: 400,
                    "EVAL",
                    batchScript("if i % 5 > 0 then redis.call('DEL', key) end"),
                    "0"
                ),
                .sendRepeatedly(
                    .master,
                    count: 200,
                    "EVAL",
                    batchScript("redis.call('SET', key .. 'large', string.rep('x', 760))"),
                    "0"
                ),
            ]
        ),
    ]

    /// A script for one of several batches of a thousand keys: more at once would pile up for the replica.
    private static func batchScript(_ action: String) -> String {
        "for i = 1, 1000 do local key = '{tag}:' .. ({n} * 1000 + i) \(action) end"
    }
}
