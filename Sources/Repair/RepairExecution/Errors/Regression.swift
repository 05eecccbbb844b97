package import ClusterModel

/// A vital sign that is worse after a step than before.
package enum Regression: Sendable, Hashable {
    case unresponsiveNodes([NodeName])
    case unservedSlots(SlotSet, observer: NodeName)
    case missingKeys(count: Int, total: Int, evicted: Int)
    case missingMigratedKeys(count: Int, evicted: Int)
    case missingSampledKeys(count: Int, sampled: Int, master: NodeName)
    case disconnectedReplicas([NodeName])
    case missingMembers(observers: [NodeName])
}

extension Regression: CustomStringConvertible {
    package var description: String {
        switch self {
        case .unresponsiveNodes(let nodes):
            "\(nodes.joined(separator: ", ")) no longer responds"
        case .unservedSlots(let slots, let observer):
            "clients of \(observer) can no longer reach \(slots.count) slots (\(slots))"
        case .missingKeys(let count, let total, let evicted):
            "\(count) of \(total) keys are missing" + Self.note(evicted: evicted)
        case .missingMigratedKeys(let count, let evicted):
            "\(count) keys are missing from the migrated slots" + Self.note(evicted: evicted)
        case .missingSampledKeys(let count, let sampled, let master):
            "\(count) of \(sampled) sampled keys of \(master) are missing"
        case .disconnectedReplicas(let replicas):
            "\(replicas.joined(separator: ", ")) is disconnected from its master"
        case .missingMembers(let observers):
            "\(observers.joined(separator: ", ")) no longer lists all cluster members"
        }
    }

    private static func note(evicted: Int) -> String {
        evicted > 0 ? " (\(evicted) were evicted, which can't be undone)" : ""
    }
}

extension [Regression] {
    var summary: String { map(\.description).joined(separator: "; ") }
}
