package import ClusterModel

/// What `rcdoctor rebalance` was asked to do.
package struct RebalanceRequest: Sendable, Hashable, Codable {
    /// What each master gets an equal share of.
    package enum Measure: String, Sendable, Codable, CaseIterable {
        case slots, memory
    }

    package var added: NodeSelection?
    package var removed: NodeSelection?
    /// Nil stands for slots, except that a change of replicas alone moves no slot.
    package var measure: Measure?
    /// The number of replicas that each master should have; nil for as many as the present masters have.
    package var replicas: Int?

    package init(
        added: NodeSelection? = nil,
        removed: NodeSelection? = nil,
        measure: Measure? = nil,
        replicas: Int? = nil
    ) {
        self.added = added
        self.removed = removed
        self.measure = measure
        self.replicas = replicas
    }

    /// The nodes that a scan must examine, although the cluster may not list them.
    package var namedNodes: [NodeName] { (added?.nodes ?? []) + (removed?.nodes ?? []) }

    /// The options of `rcdoctor rebalance`, not quoted.
    var arguments: [String] {
        let options = [
            ("--add", added?.names.joined(separator: ",")), ("--remove", removed?.names.joined(separator: ",")),
            ("--by", measure?.rawValue), ("--replicas", replicas.map(String.init)),
        ]
        return options.flatMap { option, value in value.map { [option, $0] } ?? [] }
    }
}
