import Lab

enum HostFaults {
    /// Faults of clusters that span hosts, each simulated by its own address.
    static let all: [LabFault] = [
        LabFault(
            "shards-on-one-host",
            rule: "topology/master-and-replica-same-host",
            summary: "each master shares a host with its only replica (needs extra addresses)",
            at: .masters,
            ask: .remote,
            settles: 4,
            steps: [
                locked([.master, .replica], address: "10.77.0.1"),
                locked([.other, .otherReplica], address: "10.77.0.2"),
                locked([.last, .lastReplica], address: "10.77.0.3"),
            ]
        ),
        LabFault(
            "majority-on-one-host",
            rule: "topology/master-majority-on-one-host",
            summary: "two of three masters run on one host (needs extra addresses)",
            at: nil,
            ask: .remote,
            settles: 4,
            steps: [
                locked([.master, .other], address: "10.77.0.1"), locked([.replica, .last], address: "10.77.0.2"),
                locked([.otherReplica, .lastReplica], address: "10.77.0.3"),
            ]
        ),
        LabFault(
            "loopback-among-hosts",
            rule: "topology/loopback-in-multihost",
            summary: "one node is announced as 127.0.0.1 in a cluster of several hosts (needs extra addresses)",
            at: .lastReplica,
            ask: .remote,
            settles: 4,
            steps: [
                locked([.rest], address: "10.77.0.1"), locked([.master], address: "10.77.0.2"),
                locked([.lastReplica], address: "127.0.0.1"),
            ]
        ),
        LabFault(
            "bind-loopback-only",
            rule: "network/bind-loopback-only",
            summary: "one node listens on loopback only, in a cluster of several hosts (needs extra addresses)",
            at: .lastReplica,
            ask: .remote,
            settles: 4,
            steps: [
                locked([.rest], address: "10.77.0.1"), locked([.master], address: "10.77.0.2"),
                locked([.lastReplica], address: "127.0.0.1", "bind 127.0.0.1"),
            ]
        ),
        LabFault(
            "protected-mode-denied",
            rule: "auth/protected-mode-denied",
            summary: "a master in protected mode rejects all clients from other hosts (needs an extra address)",
            at: .other,
            ask: .remote,
            settles: 3,
            steps: [
                locked([.all], address: "10.77.0.1"), .set(.other, name: "protected-mode", to: "yes"),
                .set(.other, name: "requirepass", to: ""),
            ]
        ),
        LabFault(
            "protected-mode-off",
            rule: "auth/default-user-open-and-exposed",
            summary:
                "a master has neither password nor protected mode, and listens on the network (needs an extra address)",
            at: .other,
            ask: .remote,
            settles: 3,
            steps: [locked([.all], address: "10.77.0.1"), .set(.other, name: "requirepass", to: "")]
        ),
        LabFault(
            "open-to-everybody",
            rule: "auth/default-user-open-and-exposed",
            summary: "a cluster on the network requires no password (needs extra addresses)",
            at: .all,
            ask: .remote,
            settles: 3,
            steps: [.relocate([.all], at: "10.77.0.1", "protected-mode no")]
        ),
    ]

    private static func locked(_ places: [FaultTarget], address: String, _ more: String...) -> FaultStep {
        let step = FaultStep { run in
            for line in more {
                for member in places.flatMap({ run.members($0) }) {
                    try LabFile.append(line + "\n", to: run.lab.directory.config(member.port))
                }
            }
        }
        let live = FaultStep.relocate(
            places,
            at: address,
            "requirepass tutorial",
            "masterauth tutorial",
            "protected-mode no"
        )
        guard !more.isEmpty else { return live }
        return FaultStep { run in
            try await live.execute(&run)
            try await step.execute(&run)
            for place in places {
                for member in run.members(place) { try await run.cluster.restart(member) { _ in } }
            }
        }
    }
}
