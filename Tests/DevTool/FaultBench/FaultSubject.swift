import ClusterModel
import Lab

/// What a finding about a fault must name.
struct FaultSubject: Sendable {
    /// The finding must name one of these nodes; empty for a cluster-wide fault.
    let nodes: [String]
    /// Whether the finding may instead name an extra server that the fault starts.
    let allowsExtraServers: Bool
    let slot: Int?

    init(nodes: [String], allowsExtraServers: Bool = true, slot: Int? = nil) {
        self.nodes = nodes
        self.allowsExtraServers = allowsExtraServers
        self.slot = slot
    }
}

extension LabFault {
    /// Returns what the finding must name; call it before injecting the fault.
    func subject(in cluster: LabCluster) -> FaultSubject {
        guard let run = try? FaultRun(cluster, for: self), let place else {
            return FaultSubject(nodes: [], allowsExtraServers: false)
        }
        let nodes = run.members(place).map(\.endpoint.description)
        return FaultSubject(nodes: nodes, slot: namesSlot ? run.slot : nil)
    }
}

extension LabCluster {
    /// Addresses of the nodes in a role; empty if there are none.
    func names(_ place: FaultTarget) -> [String] {
        (try? FaultRun(self, fault: "", masters: 1, replicas: 1))?.members(place).map(\.endpoint.description) ?? []
    }
}
