package import ClusterModel
package import Examination
package import Localization
import Samples

extension Examination {
    /// The leases of these nodes as an obstacle, with the command that ends them.
    func lease(of nodes: some Sequence<NodeName>) -> ServiceObstacle {
        let nodes = nodes.sorted()
        let release = RepairRequest(maintenance: .release(NodeSelection(nodes: nodes)))
        let line = sample.commandLine
        let command = release.command(for: targets, connection: line, applies: true, options: line.scopeOptions)
        return .leased(nodes, releaseCommand: command)
    }

    /// Which nodes are leased, and on which servers that is not known; empty if there is nothing to say.
    package func leaseNotes(besides own: [NodeName] = [], in language: Language) -> [String] {
        let others = leasedNodes.subtracting(own)
        var notes = others.isEmpty ? [] : [lease(of: others).text(in: language)]
        guard !nodesWithUnknownLease.isEmpty else { return notes }
        notes.append(
            language.localized(
                """
                rcdoctor can't tell whether a drain has cleared \(language.names(nodesWithUnknownLease.sorted())) for \
                a restart. Reading a lease needs the permissions +script|exists +time.
                """
            )
        )
        return notes
    }
}

extension ServiceState {
    /// Why these nodes can't be stopped together with those that other drains have leased.
    ///
    /// If both got a lease, each would keep `ok-to-stop` from approving the other.
    func obstacles(toLeasing nodes: [NodeName]) -> [any Refusal] {
        let others = examination.leasedNodes
        guard !others.isEmpty, RedundancyCheck(stopping: Set(nodes), in: self).reasons.isEmpty else { return [] }
        let reasons = RedundancyCheck(stopping: others.union(nodes), in: self).reasons
        return reasons.isEmpty ? [] : reasons + [examination.lease(of: others)]
    }
}
