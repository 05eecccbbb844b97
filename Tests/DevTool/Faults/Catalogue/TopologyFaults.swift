import Lab
import RESP

enum TopologyFaults {
    static let all: [LabFault] = [
        LabFault(
            "master-majority-lost",
            rule: "topology/master-majority-lost",
            summary: "two of three masters crash: no majority is left to promote their replicas",
            at: nil,
            settles: 8,
            steps: [.crash(.other, .last)]
        ),
        LabFault(
            "failover-blocked-few-voters",
            rule: "topology/failover-stuck",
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
            summary: "only two masters own slots: neither can fail over automatically",
            at: nil,
            settles: 4,
            steps: [.reassignSlots(to: .master, from: .last) { $0 }]
        ),
        LabFault(
            "handshake-stuck",
            rule: "topology/handshake-stuck",
            summary: "a master repeatedly receives CLUSTER MEET for an unreachable address",
            at: nil,
            settles: 2,
            steps: [.load(.other, every: 0.05, ["CLUSTER", "MEET", "127.0.0.1", "7"])]
        ),
        LabFault(
            "clusters-merged",
            rule: "topology/clusters-merged",
            summary: "an accidental CLUSTER MEET joins a second cluster whose three masters also own all slots",
            at: nil,
            ask: .also(.extra),
            settles: 10,
            steps: [
                .extra(), .extra(), .extra(), secondCluster,
                .send(.master, "CLUSTER", "MEET", "{extra.host}", "{extra.port}"),
            ]
        ),
        LabFault(
            "endpoint-collision",
            rule: "topology/endpoint-collision",
            summary: "a replica announces the client port of another replica (4.0+)",
            at: .lastReplica,
            ask: .also(.lastReplica),
            settles: 4,
            steps: [.set(.lastReplica, name: "cluster-announce-port", to: "{replica.port}")]
        ),
        LabFault(
            "isolated-node",
            rule: "topology/isolated-node",
            summary: "an empty server is running but was never added to the cluster",
            at: .extra,
            ask: .also(.extra),
            steps: [.extra()]
        ),
        LabFault(
            "empty-master",
            rule: "topology/empty-master",
            summary: "a master was added and has no slots",
            at: .extra,
            settles: 3,
            steps: [.extra(), .send(.master, "CLUSTER", "MEET", "{extra.host}", "{extra.port}")]
        ),
        LabFault(
            "failover-churn",
            rule: "topology/failover-churn",
            summary: "the nodes of a shard stall in turn, and each stall causes a failover",
            at: nil,
            settles: 3,
            steps: [
                .freezeDuring(.master, steps: [.wait(11)]), .wait(5),
                .freezeDuring(.replica, steps: [.wait(11)]), .wait(5),
                .freezeDuring(.master, steps: [.wait(11)]),
            ]
        ),
        LabFault(
            "replica-too-stale",
            rule: "topology/failover-stuck",
            summary: "a replica was disconnected for too long when its master crashed: it can't be promoted",
            at: .master,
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
            summary: "a manual CLUSTER FAILOVER times out after five seconds because the master does not respond",
            at: .replica,
            settles: 7,
            steps: [
                .proxy(.master, treatment: .swallow, from: [.replica]), .wait(9),
                .send(.replica, "CLUSTER", "FAILOVER"),
            ]
        ),
        LabFault(
            "failover-waits",
            rule: "topology/failover-waits",
            summary: "a master crashes while the node timeout is an hour",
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
            run.cluster.reportAction("CLUSTER ADDSLOTS, a third of all slots", on: member)
            try await run.send(["CLUSTER", "MEET", "{extra.host}", "{extra.port}"], on: member)
        }
        try await Task.sleep(for: .seconds(4))
    }
}
