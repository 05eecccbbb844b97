enum SlotFaults {
    static let all: [LabFault] = [
        LabFault(
            "slot-view-disagreement",
            "slots/slot-view-disagreement",
            "a node keeps dropping another node's slot: its map differs from all others",
            at: .other,
            settles: 1,
            [.load(.other, every: 0.02, ["CLUSTER", "DELSLOTS", "{slot}"])]
        ),
        LabFault(
            "slot-migration-interrupted",
            "slots/slot-migration-interrupted",
            "a reshard was interrupted: both sides have the slot open, and some of its keys have moved",
            at: .master,
            slot: true,
            [
                .many(.master, 20, "SET", "{tag}:{n}", "value"),
                .order(.other, "CLUSTER", "SETSLOT", "{slot}", "IMPORTING", "{master.id}"),
                .order(.master, "CLUSTER", "SETSLOT", "{slot}", "MIGRATING", "{other.id}"),
                .order(.master, "MIGRATE", "127.0.0.1", "{other.port}", "{tag}:1", "0", "2000"),
                .order(.master, "MIGRATE", "127.0.0.1", "{other.port}", "{tag}:2", "0", "2000"),
            ]
        ),
        LabFault(
            "slot-open-to-gone-node",
            "slots/slot-open-to-gone-node",
            "the target of a slot migration has crashed",
            at: .master,
            slot: true,
            settles: 9,
            [
                .order(.other, "CLUSTER", "SETSLOT", "{slot}", "IMPORTING", "{master.id}"),
                .order(.master, "CLUSTER", "SETSLOT", "{slot}", "MIGRATING", "{other.id}"), .wait(0.5), .crash(.other),
            ]
        ),
        LabFault(
            "migrate-busykey",
            "slots/target-refuses-keys",
            "a migration is stuck because the target already has a key of that name",
            at: .other,
            slot: true,
            [
                .order(.master, "SET", "{key}", "one"),
                .order(.other, "CLUSTER", "SETSLOT", "{slot}", "IMPORTING", "{master.id}"),
                .order(.master, "CLUSTER", "SETSLOT", "{slot}", "MIGRATING", "{other.id}"),
                .together(.other, [["ASKING"], ["SET", "{key}", "two"]]),
                .tryOrder(.master, "MIGRATE", "127.0.0.1", "{other.port}", "{key}", "0", "2000"),
            ]
        ),
        LabFault(
            "migrate-big-key-stall",
            "slots/migrate-big-key-stall",
            "one huge key was moved: both sides were blocked for more than half the node timeout",
            at: .master,
            settles: 2,
            [
                .set(.all, "appendonly", "no"),
                .many(
                    .master,
                    60,
                    "EVAL",
                    "for i = 1, 20000 do redis.call('HSET', KEYS[1], ARGV[1] .. ':' .. i, i) end",
                    "1",
                    "{key}",
                    "{n}"
                ),
                .order(.other, "CLUSTER", "SETSLOT", "{slot}", "IMPORTING", "{master.id}"),
                .order(.master, "CLUSTER", "SETSLOT", "{slot}", "MIGRATING", "{other.id}"),
                // Only now: on a busy machine, building the key would cause a failover.
                .set(.all, "cluster-node-timeout", "1200"),
                .tryOrder(.master, "MIGRATE", "127.0.0.1", "{other.port}", "{key}", "0", "20000"), .wait(6),
                .tryOrder(.other, "CLUSTER", "SETSLOT", "{slot}", "NODE", "{other.id}"),
                .tryOrder(.master, "CLUSTER", "SETSLOT", "{slot}", "NODE", "{other.id}"),
            ]
        ),
        LabFault(
            "slots-unbalanced",
            "slots/slots-unbalanced",
            "one master owns over half of the slots",
            at: .master,
            settles: 3,
            [.give(to: .master, from: .other) { Array($0.prefix(4_000)) }]
        ),
        LabFault(
            "slots-fragmented",
            "slots/slots-fragmented",
            "every other one of 240 slots went to another master: over a hundred ranges",
            at: .master,
            settles: 3,
            [.give(to: .other, from: .master) { $0.prefix(240).filter { $0.isMultiple(of: 2) } }]
        ),
        LabFault(
            "data-unbalanced",
            "slots/data-unbalanced",
            "all keys have one hash tag: they are on one master",
            at: .master,
            [.many(.master, 2_000, "SET", "{tag}:{n}", "value")]
        ),
        LabFault(
            "slot-already-busy",
            "slots/slot-already-busy",
            "a server outside the cluster has stale slot claims: it can't be added",
            at: .extra,
            ask: .also(.extra),
            [.extra(), .order(.extra, "CLUSTER", "ADDSLOTS", "1", "2", "3")]
        ),
        LabFault(
            "migrate-auth",
            "slots/target-refuses-keys",
            "a migration is stuck because the target requires a password and MIGRATE gives none",
            at: .master,
            settles: 1,
            [
                .order(.master, "SET", "{key}", "one"),
                .order(.other, "CLUSTER", "SETSLOT", "{slot}", "IMPORTING", "{master.id}"),
                .order(.master, "CLUSTER", "SETSLOT", "{slot}", "MIGRATING", "{other.id}"),
                .set(.all, "masterauth", "tutorial"), .set(.all, "requirepass", "tutorial"),
                .tryOrder(.master, "MIGRATE", "127.0.0.1", "{other.port}", "{key}", "0", "2000"),
            ]
        ),
    ]
}
