import Lab

enum SlotFaults {
    static let all: [LabFault] = [
        LabFault(
            "slot-view-disagreement",
            rule: "slots/slot-view-disagreement",
            summary: "a node keeps dropping another node's slot: its map differs from all others",
            at: .other,
            settles: 1,
            steps: [.load(.other, every: 0.02, ["CLUSTER", "DELSLOTS", "{slot}"])]
        ),
        LabFault(
            "slot-migration-interrupted",
            rule: "slots/slot-migration-interrupted",
            summary: "a reshard was interrupted: both sides have the slot open, and some of its keys have moved",
            at: .master,
            slot: true,
            steps: [
                .sendRepeatedly(.master, count: 20, "SET", "{tag}:{n}", "value"),
                .send(.other, "CLUSTER", "SETSLOT", "{slot}", "IMPORTING", "{master.id}"),
                .send(.master, "CLUSTER", "SETSLOT", "{slot}", "MIGRATING", "{other.id}"),
                .send(.master, "MIGRATE", "{other.host}", "{other.port}", "{tag}:1", "0", "2000"),
                .send(.master, "MIGRATE", "{other.host}", "{other.port}", "{tag}:2", "0", "2000"),
            ]
        ),
        LabFault(
            "slot-open-to-gone-node",
            rule: "slots/slot-open-to-gone-node",
            summary: "the target of a slot migration has crashed",
            at: .master,
            slot: true,
            settles: 9,
            steps: [
                .send(.other, "CLUSTER", "SETSLOT", "{slot}", "IMPORTING", "{master.id}"),
                .send(.master, "CLUSTER", "SETSLOT", "{slot}", "MIGRATING", "{other.id}"), .wait(0.5), .crash(.other),
            ]
        ),
        LabFault(
            "migrate-busykey",
            rule: "slots/slot-migration-interrupted",
            summary: "a migration is stuck because the target already has a key of that name",
            at: .master,
            slot: true,
            steps: [
                .send(.master, "SET", "{key}", "one"),
                .send(.other, "CLUSTER", "SETSLOT", "{slot}", "IMPORTING", "{master.id}"),
                .send(.master, "CLUSTER", "SETSLOT", "{slot}", "MIGRATING", "{other.id}"),
                .pipeline(.other, commands: [["ASKING"], ["SET", "{key}", "two"]]),
                .sendIgnoringError(.master, "MIGRATE", "{other.host}", "{other.port}", "{key}", "0", "2000"),
            ]
        ),
        LabFault(
            "migrate-big-key-stall",
            rule: "slots/migrate-big-key-stall",
            summary: "one huge key was migrated: both sides were blocked for more than half the node timeout",
            at: .master,
            settles: 2,
            steps: [
                .set(.all, name: "appendonly", to: "no"),
                .sendRepeatedly(
                    .master,
                    count: 60,
                    "EVAL",
                    "for i = 1, 20000 do redis.call('HSET', KEYS[1], ARGV[1] .. ':' .. i, i) end",
                    "1",
                    "{key}",
                    "{n}"
                ),
                .send(.other, "CLUSTER", "SETSLOT", "{slot}", "IMPORTING", "{master.id}"),
                .send(.master, "CLUSTER", "SETSLOT", "{slot}", "MIGRATING", "{other.id}"),
                // Lower the timeout last: on a busy host, building the key would cause a failover.
                .set(.all, name: "cluster-node-timeout", to: "1200"),
                .sendIgnoringError(.master, "MIGRATE", "{other.host}", "{other.port}", "{key}", "0", "20000"), .wait(6),
                .sendIgnoringError(.other, "CLUSTER", "SETSLOT", "{slot}", "NODE", "{other.id}"),
                .sendIgnoringError(.master, "CLUSTER", "SETSLOT", "{slot}", "NODE", "{other.id}"),
            ]
        ),
        LabFault(
            "slots-unbalanced",
            rule: "slots/slots-unbalanced",
            summary: "one master owns over half of the slots",
            at: .master,
            settles: 3,
            steps: [.reassignSlots(to: .master, from: .other) { Array($0.prefix(4_000)) }]
        ),
        LabFault(
            "data-unbalanced",
            rule: "slots/data-unbalanced",
            summary: "all keys have the same hash tag, so they are all on one master",
            at: .master,
            steps: [.sendRepeatedly(.master, count: 2_000, "SET", "{tag}:{n}", "value")]
        ),
        LabFault(
            "slot-already-busy",
            rule: "slots/slot-already-busy",
            summary: "a server outside the cluster has stale slot claims: it can't be added",
            at: .extra,
            ask: .also(.extra),
            steps: [.extra(), .send(.extra, "CLUSTER", "ADDSLOTS", "1", "2", "3")]
        ),
        LabFault(
            "migrate-auth",
            rule: "slots/slot-migration-interrupted",
            summary: "a migration is stuck because the target requires a password and MIGRATE sends none",
            at: .master,
            settles: 1,
            steps: [
                .send(.master, "SET", "{key}", "one"),
                .send(.other, "CLUSTER", "SETSLOT", "{slot}", "IMPORTING", "{master.id}"),
                .send(.master, "CLUSTER", "SETSLOT", "{slot}", "MIGRATING", "{other.id}"),
                .set(.all, name: "masterauth", to: "tutorial"), .set(.all, name: "requirepass", to: "tutorial"),
                .sendIgnoringError(.master, "MIGRATE", "{other.host}", "{other.port}", "{key}", "0", "2000"),
            ]
        ),
    ]
}
