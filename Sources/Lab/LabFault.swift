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
    package let place: FaultTarget?
    /// The finding must name the slot too.
    package let namesSlot: Bool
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

    package init(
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
}

extension [LabFault] {
    /// - Throws: ``LabError/unknownFault(_:known:)`` if no fault has this name.
    package func named(_ name: String) throws(LabError) -> LabFault {
        guard let fault = first(where: { $0.name == name }) else {
            throw LabError.unknownFault(name, known: map(\.name))
        }
        return fault
    }
}
