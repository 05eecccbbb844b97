enum HostFaults {
    /// Faults of clusters that span machines, each simulated by its own address.
    static let all: [LabFault] = [
        LabFault(
            "shards-on-one-host",
            "topology/master-and-replica-same-host",
            "each master shares a machine with its only replica (needs extra addresses)",
            at: .masters,
            ask: .fromAfar,
            settles: 4,
            [
                locked([.master, .replica], "10.77.0.1"), locked([.other, .otherReplica], "10.77.0.2"),
                locked([.last, .lastReplica], "10.77.0.3"),
            ]
        ),
        LabFault(
            "majority-on-one-host",
            "topology/master-majority-on-one-host",
            "two of three masters run on one machine (needs extra addresses)",
            at: nil,
            ask: .fromAfar,
            settles: 4,
            [
                locked([.master, .other], "10.77.0.1"), locked([.replica, .last], "10.77.0.2"),
                locked([.otherReplica, .lastReplica], "10.77.0.3"),
            ]
        ),
        LabFault(
            "loopback-among-hosts",
            "topology/loopback-in-multihost",
            "one node is announced as 127.0.0.1 in a cluster of several machines (needs extra addresses)",
            at: .lastReplica,
            ask: .fromAfar,
            settles: 4,
            [locked([.rest], "10.77.0.1"), locked([.master], "10.77.0.2"), locked([.lastReplica], "127.0.0.1")]
        ),
        LabFault(
            "bind-loopback-only",
            "network/bind-loopback-only",
            "one node listens on loopback only, in a cluster of several machines (needs extra addresses)",
            at: .lastReplica,
            ask: .fromAfar,
            settles: 4,
            [
                locked([.rest], "10.77.0.1"), locked([.master], "10.77.0.2"),
                locked([.lastReplica], "127.0.0.1", "bind 127.0.0.1"),
            ]
        ),
        LabFault(
            "protected-mode-denied",
            "auth/protected-mode-denied",
            "a master in protected mode rejects all clients from other machines (needs an extra address)",
            at: .other,
            ask: .fromAfar,
            settles: 3,
            [
                locked([.all], "10.77.0.1"), .set(.other, "protected-mode", "yes"), .set(.other, "requirepass", ""),
            ]
        ),
        LabFault(
            "protected-mode-off",
            "auth/default-user-open-and-exposed",
            "a master has neither password nor protected mode, and listens on the network (needs an extra address)",
            at: .other,
            ask: .fromAfar,
            settles: 3,
            [locked([.all], "10.77.0.1"), .set(.other, "requirepass", "")]
        ),
        LabFault(
            "open-to-everybody",
            "auth/default-user-open-and-exposed",
            "a cluster on the network requires no password (needs extra addresses)",
            at: .all,
            ask: .fromAfar,
            settles: 3,
            [.live([.all], at: "10.77.0.1", "protected-mode no")]
        ),
        LabFault(
            "too-many-nodes-per-host",
            "host/too-many-nodes-per-host",
            "more servers than processors on a machine (needs an extra address)",
            at: .all,
            settles: 3,
            [locked([.all], "10.77.0.1")]
        ),
    ]

    private static func locked(_ places: [FaultPlace], _ address: String, _ more: String...) -> FaultStep {
        let step = FaultStep { run in
            for line in more {
                for member in places.flatMap({ run.members($0) }) {
                    try LabFile.append(line + "\n", to: run.lab.folder.config(member.port))
                }
            }
        }
        let live = FaultStep.live(
            places,
            at: address,
            "requirepass tutorial",
            "masterauth tutorial",
            "protected-mode no"
        )
        guard !more.isEmpty else { return live }
        return FaultStep { run in
            try await live.carryOut(&run)
            try await step.carryOut(&run)
            for place in places {
                for member in run.members(place) { try await run.cluster.restart(member) { _ in } }
            }
        }
    }
}
