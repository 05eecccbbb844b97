import ClusterModel
import Foundation
import Lab

extension FaultStep {
    /// Puts a proxy in front of the bus port of nodes, which disrupts the connections of some others or of all.
    static func proxy(
        _ place: FaultTarget,
        treatment: BusProxy.Treatment,
        from senders: [FaultTarget]? = nil,
        seconds: Double = 0
    ) -> FaultStep {
        FaultStep { run in
            for member in run.members(place) {
                let host = member.endpoint.host
                let bus = member.endpoint.port + LabPorts.busOffset
                let free = (bus + 1..<min(bus + 2_000, 65_000)).first {
                    PortCheck.isFree($0, at: host) && !run.lab.ports.all.contains($0 - LabPorts.busOffset)
                }
                guard let port = free else { throw LabError.portInUse(port: bus + 1, holder: nil) }
                let ids = senders.map { places in places.flatMap { run.members($0) }.map(\.id.text) }
                var proxy = BusProxy(
                    host: host,
                    listen: port,
                    target: bus,
                    treatment: treatment,
                    senders: ids,
                    seconds: seconds
                )
                // If two nodes have proxies, each must learn of the other's proxy before a link is cut.
                if senders != nil { proxy.begins = Date().addingTimeInterval(8) }
                try await run.lab.startHelper(.proxy(proxy))
                for _ in 0..<80 where PortCheck.isFree(port, at: host) { try await Task.sleep(for: .milliseconds(25)) }
                run.cluster.reportAction(
                    "a proxy on port \(port) in front of the cluster bus: \(treatment.rawValue)",
                    on: member
                )
                let undo = ["CONFIG", "SET", "cluster-announce-bus-port", "0"]
                try run.lab.recordUndo(port: member.port, argv: undo)
                try await run.send(["CONFIG", "SET", "cluster-announce-bus-port", "\(port)"], on: member)
            }
        }
    }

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
