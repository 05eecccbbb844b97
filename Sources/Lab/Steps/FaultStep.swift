import ClusterModel
import Foundation

/// One thing that a fault does.
///
/// Steps are made by the functions beside this file, so that a table of faults reads as a list of them.
struct FaultStep: Sendable {
    let execute: @Sendable (inout FaultRun) async throws -> Void

    init(_ execute: @escaping @Sendable (inout FaultRun) async throws -> Void) { self.execute = execute }
}

extension FaultStep {
    /// Clients that send the same commands to a node as long as the fault lasts.
    static func load(
        _ place: FaultTarget,
        every: Double?,
        rounds: Int = 1,
        connections: Int = 1,
        reconnects: Bool = false,
        reads: Bool = true,
        _ commands: [String]...
    ) -> FaultStep {
        FaultStep { run in
            for member in run.members(place) {
                var work = LabWork(port: member.port, commands: commands.map { $0.map(run.fill) })
                work.every = every
                work.rounds = rounds
                work.connections = connections
                work.reconnects = reconnects
                work.reads = reads
                try await run.lab.startHelper(.work(work))
                let shown = commands.map { $0.prefix(2).joined(separator: " ") }.joined(separator: ", ")
                run.cluster.reportAction("clients keep sending \(shown) (\(connections))", on: member)
            }
        }
    }

    /// Puts a proxy in front of the bus port of nodes, which disrupts the connections of some others or of all.
    static func proxy(
        _ place: FaultTarget,
        treatment: BusProxy.Treatment,
        from senders: [FaultTarget]? = nil,
        seconds: Double = 0
    ) -> FaultStep {
        FaultStep { run in
            for member in run.members(place) {
                let bus = member.port + LabPorts.busOffset
                let free = (bus + 1..<min(bus + 2_000, 65_000)).first {
                    PortCheck.isFree($0) && !run.lab.ports.all.contains($0 - LabPorts.busOffset)
                }
                guard let port = free else { throw LabError.portInUse(port: bus + 1, holder: nil) }
                let ids = senders.map { places in places.flatMap { run.members($0) }.map(\.id.text) }
                var proxy = BusProxy(listen: port, target: bus, treatment: treatment, senders: ids, seconds: seconds)
                // If two nodes have proxies, each must learn of the other's proxy before a link is cut.
                if senders != nil { proxy.begins = Date().addingTimeInterval(8) }
                try await run.lab.startHelper(.proxy(proxy))
                for _ in 0..<80 where PortCheck.isFree(port) { try await Task.sleep(for: .milliseconds(25)) }
                run.cluster.reportAction(
                    "a proxy on port \(port) in front of the cluster bus: \(treatment.rawValue)",
                    on: member
                )
                let undo = ["CONFIG", "SET", "cluster-announce-bus-port", "0"]
                try run.lab.recordUndo(LabUndo(port: member.port, argv: undo))
                try await run.send(["CONFIG", "SET", "cluster-announce-bus-port", "\(port)"], on: member)
            }
        }
    }
}

extension FaultStep {
    static func wait(_ seconds: Double) -> FaultStep {
        FaultStep { _ in try await Task.sleep(for: .seconds(seconds)) }
    }

    /// For a fault that shows only when a link breaks.
    static let requireLinks = FaultStep { run in
        guard await waitUntil({ await run.cluster.linksAre(up: true) }) else {
            throw LabError.noCandidate(fault: run.fault, missing: "replication links that are up")
        }
    }

    static let waitForBrokenLinks = FaultStep { run in
        guard await waitUntil({ await run.cluster.linksAre(up: false) }) else {
            throw LabError.noEffect(fault: run.fault, expected: "all replication links down")
        }
    }

    /// Waits until every peer that knows the node flags it `noaddr`.
    static func waitForLostAddress(_ place: FaultTarget) -> FaultStep {
        FaultStep { run in
            for member in run.members(place) {
                guard await waitUntil({ await run.cluster.isLost(member) }) else {
                    throw LabError.noEffect(
                        fault: run.fault,
                        expected: "an entry without an address in another node's view"
                    )
                }
            }
        }
    }

    /// Polls the condition every 100 ms; false if it does not hold within 10 s.
    private static func waitUntil(_ condition: () async -> Bool) async -> Bool {
        let deadline = ContinuousClock.now + .seconds(10)
        while !(await condition()) {
            guard ContinuousClock.now < deadline else { return false }
            try? await Task.sleep(for: .milliseconds(100))
        }
        return true
    }
}

extension LabCluster {
    fileprivate func linksAre(up: Bool) async -> Bool {
        await lab.status().filter { $0.condition == .answers }.allSatisfy { $0.role == .master || $0.linkIsUp == up }
    }

    /// Whether every node that lists this node ID has lost its address.
    fileprivate func isLost(_ member: LabMember) async -> Bool {
        let flags = await views().compactMap { $0.view[member.id]?.flags }
        return !flags.isEmpty && flags.allSatisfy { $0.contains(.noaddr) }
    }
}

extension FaultStep {
    /// Moves servers to another local address, to simulate a separate host: 10.77.0.1 and so on.
    ///
    /// The address must be there already; the lab adds none. In a namespace: `ip address add 10.77.0.1/32 dev lo`.
    static func relocate(_ places: [FaultTarget], at address: String, _ lines: String...) -> FaultStep {
        FaultStep { run in
            guard PortCheck.isFree(0, at: address) else {
                throw LabError.noCandidate(
                    fault: run.fault,
                    missing: "the address \(address) on this host (ip address add \(address)/32 dev lo)"
                )
            }
            for place in places {
                for member in run.members(place) {
                    let added =
                        [
                            address == "127.0.0.1" ? "bind 127.0.0.1" : "bind 127.0.0.1 \(address)",
                            "cluster-announce-ip \(address)",
                        ] + lines
                    try run.lab.backUpFile(member.port, name: "redis.conf")
                    try await run.cluster.restart(member) { lab in
                        for line in added { try LabFile.append(line + "\n", to: lab.directory.config(member.port)) }
                    }
                    run.cluster.reportAction(added.joined(separator: ", "), on: member)
                }
            }
        }
    }
}
