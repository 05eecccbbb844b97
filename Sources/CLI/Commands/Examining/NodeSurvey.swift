import ClusterModel
import Examination
import Facts
import HostAccess
import Hosts
import Nodes
import Samples

/// Queries of nodes for the commands that evaluate no rules.
enum NodeSurvey {
    /// Throws `CommandError` if no node responds.
    static func sample(
        _ seeds: [Endpoint],
        access: ClusterAccess,
        query: (LiveCollector, [Endpoint]) async -> LiveSample
    )
        async throws -> LiveSample
    {
        var collector = LiveCollector(access: access)
        if access.containers == nil { collector.lostNodes.lastScan = ScanStore.addresses }
        var sample = await query(collector, seeds)
        // A refused connection fails at once, so there is time to query the other nodes of the last scan.
        if access.containers == nil, sample.nodes.allSatisfy({ $0.state == .refused }) {
            sample = await query(collector, seeds + ScanStore.neighbours(of: seeds).prefix(3))
        }
        RecentClusters.record(seeds, nodes: sample.nodes)
        let hasResult = sample.nodes.contains { $0.isExamined && $0.state != .unresponsive }
        sample.commandLine = access.commandLine
        try AnswerCheck.require(in: sample, hasResult: hasResult)
        return sample
    }
}

extension ClusterAccess {
    /// The name of each node's pod or container, keyed by address.
    func containerNames(in sample: LiveSample) -> [String: String] {
        sample.nodes.reduce(into: [:]) { $0[$1.name.text] = containers?.container(of: $1)?.name }
    }
}
