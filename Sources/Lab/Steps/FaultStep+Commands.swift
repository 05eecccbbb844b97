package import ClusterModel
import RESP

extension FaultStep {
    /// CONFIG SET; `lab heal` restores the old value.
    package static func set(_ place: FaultTarget, name: String, to value: String) -> FaultStep {
        FaultStep { run in
            for member in run.members(place) {
                let old = try await run.lab.send([RESPCommand("CONFIG", "GET", .text(name))], to: member.port).first
                // Passwords are never recorded; fix handles those.
                if let old = old?[name]?.string, old.isEmpty || !["requirepass", "masterauth"].contains(name) {
                    try run.lab.recordUndo(port: member.port, argv: ["CONFIG", "SET", name, old])
                }
                try await run.send(["CONFIG", "SET", name, value], on: member)
            }
        }
    }

    /// A password at run time and in the file, or none if it is empty.
    package static func password(_ place: FaultTarget, name: String, to password: Secret) -> FaultStep {
        FaultStep { run in
            for member in run.members(place) { try await run.cluster.set(name, to: password, on: member) }
        }
    }

    package static func send(_ place: FaultTarget, _ argv: String...) -> FaultStep {
        FaultStep { run in
            for member in run.members(place) { try await run.send(argv, on: member) }
        }
    }

    /// Disables replica migration, which would move a spare replica to an orphaned master within seconds.
    package static let forbidMigration = FaultStep { run in
        for member in run.cluster.members {
            do {
                try await run.send(["CONFIG", "SET", "cluster-allow-replica-migration", "no"], on: member)
            } catch LabError.refused {
                // Before 6.2, only cluster-migration-barrier prevents replica migration.
                try await run.send(["CONFIG", "SET", "cluster-migration-barrier", "10"], on: member)
            }
        }
    }

    /// Unassigns the slot in every node's view.
    package static let uncoverSlot = FaultStep { run in
        let lab = run.lab
        let slot = run.slot
        let command = RESPCommand("CLUSTER", "DELSLOTS", .number(slot))
        var holders = await run.cluster.holders(of: slot)
        // A heartbeat in flight while the slot was deleted reassigns it to its owner in some views.
        for _ in 0..<10 {
            _ = await lab.askAll { [holders] port in
                holders.contains(port) ? try await lab.send([command], to: port) : nil
            }
            for member in run.cluster.members where holders.contains(member.port) {
                run.cluster.reportAction("\(command)", on: member)
            }
            try await Task.sleep(for: .milliseconds(1_200))
            holders = await run.cluster.holders(of: slot)
            if holders.isEmpty { return }
        }
        throw LabError.noEffect(fault: run.fault, expected: "slot \(slot) unassigned on every node")
    }
}

extension LabCluster {
    /// The ports of the nodes in whose view the slot has an owner.
    fileprivate func holders(of slot: Int) async -> Set<Int> {
        Set(await views().filter { $0.view.nodes.contains { $0.slots.contains(slot) } }.map(\.port))
    }
}
