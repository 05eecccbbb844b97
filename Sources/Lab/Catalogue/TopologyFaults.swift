import RESP

enum TopologyFaults {
    static let all: [LabFault] = [
        LabFault(
            "master-majority-lost",
            rule: "topology/master-majority-lost",
            summary: "two of three masters crash: nobody is left to vote for their replicas",
            at: nil,
            settles: 8,
            steps: [.crash(.other, .last)]
        ),
        LabFault(
            "master-down",
            rule: "topology/node-down",
            summary: "a master crashes and its replica takes over: the dead node is still a member",
            at: .master,
            settles: 9,
            steps: [.crash(.master)]
        ),
        LabFault(
            "failover-blocked-few-voters",
            rule: "topology/failover-blocked-few-voters",
            summary: "one master owns all slots and crashes: no master is left to vote for its replica",
            at: .master,
            settles: 9,
            steps: [
                .reassignSlots(to: .master, from: .other) { $0 }, .reassignSlots(to: .master, from: .last) { $0 },
                .wait(4),
                .crash(.master),
            ]
        ),
        LabFault(
            "too-few-masters",
            rule: "topology/too-few-masters",
            summary: "only two masters own slots: neither can be replaced when it fails",
            at: nil,
            settles: 4,
            steps: [.reassignSlots(to: .master, from: .last) { $0 }]
        ),
        LabFault(
            "emptied-master-turned-replica",
            rule: "topology/master-became-replica-after-reshard",
            summary: "a master that gave all its slots away becomes a replica by itself (replica migration)",
            at: .master,
            settles: 4,
            steps: [
                .send(.master, "SET", "{key}", "value"),
                .send(.other, "CLUSTER", "SETSLOT", "{slot}", "IMPORTING", "{master.id}"),
                .send(.master, "CLUSTER", "SETSLOT", "{slot}", "MIGRATING", "{other.id}"),
                .send(.master, "MIGRATE", "127.0.0.1", "{other.port}", "{key}", "0", "2000"),
                .reassignSlots(to: .other, from: .master) { $0 },
            ]
        ),
        LabFault(
            "handshake-stuck",
            rule: "topology/handshake-stuck",
            summary: "somebody keeps telling a master to meet a dead address",
            at: nil,
            settles: 2,
            steps: [.load(.other, every: 0.05, ["CLUSTER", "MEET", "127.0.0.1", "7"])]
        ),
        LabFault(
            "forgotten-node-returns",
            rule: "topology/forgotten-node-returns",
            summary:
                "a replica is forgotten by all masters but one and keeps running: it will come back after a minute",
            at: .lastReplica,
            settles: 85,
            steps: [
                .sendIgnoringError(.master, "CLUSTER", "FORGET", "{lastReplica.id}"),
                .sendIgnoringError(.other, "CLUSTER", "FORGET", "{lastReplica.id}"),
                .sendIgnoringError(.replica, "CLUSTER", "FORGET", "{lastReplica.id}"),
                .sendIgnoringError(.otherReplica, "CLUSTER", "FORGET", "{lastReplica.id}"),
            ]
        ),
        LabFault(
            "clusters-merged",
            rule: "topology/clusters-merged",
            summary: "another cluster of three masters, which have all slots as well, is met by mistake",
            at: nil,
            ask: .also(.extra),
            settles: 10,
            steps: [
                .extra(), .extra(), .extra(), secondCluster,
                .send(.master, "CLUSTER", "MEET", "127.0.0.1", "{extra.port}"),
            ]
        ),
        LabFault(
            "endpoint-collision",
            rule: "topology/endpoint-collision",
            summary: "a replica announces the client port of another replica (4.0 on)",
            at: .lastReplica,
            ask: .also(.lastReplica),
            settles: 4,
            steps: [.set(.lastReplica, name: "cluster-announce-port", to: "{replica.port}")]
        ),
        LabFault(
            "isolated-node",
            rule: "topology/isolated-node",
            summary: "an empty server runs beside the cluster and was never added",
            at: .extra,
            ask: .also(.extra),
            steps: [.extra()]
        ),
        LabFault(
            "empty-master",
            rule: "topology/empty-master",
            summary: "a master was added ten minutes ago and never got a slot",
            at: .extra,
            settles: 602,
            steps: [.extra(), .send(.master, "CLUSTER", "MEET", "127.0.0.1", "{extra.port}")]
        ),
        LabFault(
            "uneven-replicas",
            rule: "topology/uneven-replicas",
            summary: "one master has three replicas, the others have one each",
            at: .rest,
            settles: 3,
            steps: [
                .extra(), .extra(),
                .send(.master, "CLUSTER", "MEET", "127.0.0.1", "{extra.port}"),
                .send(.extra, "CLUSTER", "MEET", "127.0.0.1", "{master.port}"), .wait(3),
                .send(.extra, "CLUSTER", "REPLICATE", "{master.id}"),
            ]
        ),
        LabFault(
            "failover-churn",
            rule: "topology/failover-churn",
            summary: "two nodes keep taking over a shard from each other",
            at: nil,
            settles: 14,
            steps: [
                .load(.replica, every: 4, ["CLUSTER", "FAILOVER", "FORCE"]), .wait(2),
                .load(.master, every: 4, ["CLUSTER", "FAILOVER", "FORCE"]),
            ]
        ),
        LabFault(
            "replica-too-stale",
            rule: "topology/replica-too-stale-to-fail-over",
            summary: "a replica was disconnected for too long when its master crashed: it may not take over",
            at: .replica,
            settles: 8,
            steps: [
                .set(.replica, name: "cluster-replica-validity-factor", to: "1"),
                .set(.replica, name: "repl-ping-replica-period", to: "1"),
                .set(.replica, name: "masteruser", to: "nobody"), .set(.replica, name: "masterauth", to: "none"),
                .send(.master, "CLIENT", "KILL", "TYPE", "slave"), .wait(8), .crash(.master),
                .send(.replica, "CONFIG", "SET", "masteruser", ""),
                .send(.replica, "CONFIG", "SET", "masterauth", ""),
            ]
        ),
        LabFault(
            "manual-failover-timeout",
            rule: "topology/manual-failover-timeout",
            summary: "an operator's CLUSTER FAILOVER is not answered by the master and times out after five seconds",
            at: .replica,
            settles: 7,
            steps: [
                .proxy(.master, treatment: .swallow, from: [.replica]), .wait(9),
                .send(.replica, "CLUSTER", "FAILOVER"),
            ]
        ),
        LabFault(
            "create-with-hostnames",
            rule: "slots/create-with-hostnames",
            summary: "a fresh node is told to meet another by its name, which CLUSTER MEET does not accept",
            at: .extra,
            ask: .also(.extra),
            steps: [
                .extra("cluster-enabled yes"),
                .sendIgnoringError(.extra, "CLUSTER", "MEET", "localhost", "{master.port}"),
            ]
        ),
        LabFault(
            "failover-waits",
            rule: "topology/failover-waits",
            summary: "a master dies while the node timeout is an hour",
            at: .master,
            settles: 3,
            steps: [.set(.all, name: "cluster-node-timeout", to: "3600000"), .crash(.master)]
        ),
    ]

    /// The extra servers as a separate cluster, with higher config epochs than ours.
    private static let secondCluster = FaultStep { run in
        let members = run.members(.extra)
        for (number, member) in members.enumerated() {
            try await run.send(["CLUSTER", "SET-CONFIG-EPOCH", "\(number + 11)"], on: member)
            let share = (number * 5_461..<min((number + 1) * 5_461 + number / 2, 16_384)).map(String.init)
            _ = try await run.lab.send(
                [RESPCommand("CLUSTER", arguments: [.text("ADDSLOTS")] + share.map { .text($0) })],
                to: member.port
            )
            run.cluster.reportAction("CLUSTER ADDSLOTS, a third of all", on: member)
            try await run.send(["CLUSTER", "MEET", "127.0.0.1", "{extra.port}"], on: member)
        }
        try await Task.sleep(for: .seconds(4))
    }
}
