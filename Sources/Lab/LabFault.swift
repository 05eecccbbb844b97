import ClusterModel

/// A fault that can be injected into a running lab: a list of steps.
///
/// It finds masters and replicas at run time and acts only through `LabCluster`, which reports every action.
package struct LabFault: Sendable {
    package let name: String
    /// ID of the rule that should detect it.
    package let rule: String
    /// One line for `lab list`.
    package let summary: String
    /// The affected nodes, one of which the finding must name; nil for a cluster-wide fault.
    let place: FaultTarget?
    /// The finding must name the slot too.
    let namesSlot: Bool
    /// The scan target that reveals the fault.
    package let query: FaultQuery
    /// The name prefix of the servers that can have the fault: `redis-8`, `valkey`.
    ///
    /// nil: any.
    package let server: String?
    /// Seconds to wait after the last step for the cluster to notice the fault.
    package let settleSeconds: Double
    /// The minimum numbers of responding masters and replicas.
    let needs: (masters: Int, replicas: Int)
    private let steps: [FaultStep]

    init(
        _ name: String,
        rule: String,
        summary: String,
        at place: FaultTarget?,
        slot: Bool = false,
        ask query: FaultQuery = .anybody,
        on server: String? = nil,
        settles: Double = 0,
        needs: (masters: Int, replicas: Int) = (3, 3),
        steps: [FaultStep]
    ) {
        self.name = name
        self.rule = rule
        self.summary = summary
        self.place = place
        namesSlot = slot
        self.query = query
        self.server = server
        self.settleSeconds = settles
        self.needs = needs
        self.steps = steps
    }

    package func inject(into cluster: LabCluster) async throws {
        var run = try FaultRun(cluster, for: self)
        for step in steps { try await step.execute(&run) }
    }

    /// Returns what the finding must name; call it before injecting the fault.
    package func subject(in cluster: LabCluster) -> FaultSubject {
        guard let run = try? FaultRun(cluster, for: self), let place else {
            return FaultSubject(nodes: [], allowsExtraServers: false)
        }
        let nodes = run.members(place).map(\.endpoint.description)
        return FaultSubject(nodes: nodes, slot: namesSlot ? run.slot : nil)
    }
}

/// What a finding about a fault must name.
package struct FaultSubject: Sendable {
    /// The finding must name one of these nodes; empty for a cluster-wide fault.
    package let nodes: [String]
    /// Whether the finding may instead name an extra server that the fault starts.
    package let allowsExtraServers: Bool
    package let slot: Int?

    init(nodes: [String], allowsExtraServers: Bool = true, slot: Int? = nil) {
        self.nodes = nodes
        self.allowsExtraServers = allowsExtraServers
        self.slot = slot
    }
}

/// All faults, in the order in which a newcomer would try them.
package enum LabFaults {
    package static let all: [LabFault] =
        BasicFaults.all + SingleSettingFaults.all + TopologyFaults.all + NodeFileFaults.all + SlotFaults.all
        + ReplicationFaults.all + SecurityFaults.all + SecurityFaults.settings + NetworkFaults.all
        + PersistenceFaults.all
        + PersistenceFaults.memory + ClientFaults.all + LoadFaults.all + LoadFaults.operations + HostFaults.all

    package static func named(_ name: String) throws(LabError) -> LabFault {
        guard let fault = all.first(where: { $0.name == name }) else {
            throw LabError.unknownFault(name, known: all.map(\.name))
        }
        return fault
    }
}
