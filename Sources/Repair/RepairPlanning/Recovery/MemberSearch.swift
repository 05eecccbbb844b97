package import ClusterModel
package import Examination
import Hosts
package import Nodes

/// Widens a scan whose seeds are down, because no server may start before all datasets of its shard are compared.
package struct MemberSearch: Sendable {
    /// The number of fallback seeds; small, because reports list each one as a target.
    private static let maxNeighbours = 3

    private let neighbours: @Sendable ([Endpoint]) -> [Endpoint]
    private let scan: @Sendable (Sources) async throws -> Examination

    /// - Parameter neighbours: returns the other nodes that the last scan of some seeds has found.
    package init(
        neighbours: @escaping @Sendable ([Endpoint]) -> [Endpoint],
        scan: @escaping @Sendable (Sources) async throws -> Examination
    ) {
        self.neighbours = neighbours
        self.scan = scan
    }

    /// Examines the seeds and, if they are down, the members that their files and their last scan list.
    ///
    /// - Parameters:
    ///   - keepsSeeds: whether the seeds remain targets when other nodes respond instead.
    ///   - announceFallback: called before the nodes of the last scan are tried.
    package func examine(
        _ sources: Sources,
        keepsSeeds: Bool,
        announceFallback: (_ failed: [NodeSample], _ others: [Endpoint]) -> Void
    ) async throws -> Examination {
        func scan(from seeds: [Endpoint]) async throws -> Examination {
            var widened = sources
            widened.seeds = seeds
            return try await self.scan(widened)
        }
        let first = try await scan(from: sources.seeds)
        guard first.isDown, !Task.isCancelled else { return first }
        let neighbours = neighbours(sources.seeds)
        let listed = first.hosts.membersOfStoppedServers.subtracting(sources.seeds)
        if !listed.isEmpty {
            let complete = try await scan(from: sources.seeds + listed.sorted())
            if complete.isDown || neighbours.isEmpty { return complete }
        }
        let examined = Set(first.sample.nodes.map(\.endpoint))
        let remembered = neighbours.filter { !examined.contains($0) }
        guard !remembered.isEmpty, sources.access.containers == nil, !Task.isCancelled else { return first }
        let others = Array(remembered.prefix(Self.maxNeighbours))
        announceFallback(first.sample.nodes, others)
        let second = try await scan(from: keepsSeeds ? sources.seeds + others : others)
        guard second.isDown, !Task.isCancelled else { return second }
        return try await scan(from: sources.seeds + remembered)
    }

    /// Two seeds that belong to complete clusters with no member in common, which a repair must not join.
    package static func seedsOfSeparateClusters(in nodes: [NodeSample]) -> (NodeSample, NodeSample)? {
        let complete = nodes.filter { node in
            node.isSeed && node.nodes?.nodes.reduce(0) { $0 + $1.slots.count } == HashSlot.count
        }
        guard let first = complete.first, let view = first.nodes else { return nil }
        let other = complete.dropFirst().first { $0.nodes?.nodes.allSatisfy { view[$0.id] == nil } == true }
        return other.map { (first, $0) }
    }
}

extension Examination {
    /// Whether no node could even be reached.
    fileprivate var isDown: Bool { sample.nodes.allSatisfy { $0.state.isSilent && $0.state != .unresolvable } }

    /// The seeds for the scans during a repair, without the nodes that are permanently lost.
    package func seedsForRescans(from seeds: [Endpoint]) -> [Endpoint] {
        var known = seeds.filter { lost?.contains(NodeName($0)) != true }
        if known.isEmpty { known = servers.prefix(1).map(\.endpoint) }
        // After CLUSTER FORGET of a foreign node's old ID, that node may no longer be listed anywhere.
        let foreignNodes = sample.nodes.filter { $0.state == .answered && $0.nodes?.nodes.count == 1 }
        return known + foreignNodes.map(\.endpoint).filter { !known.contains($0) }
    }
}
