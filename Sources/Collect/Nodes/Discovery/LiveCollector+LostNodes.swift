package import ClusterModel
import Samples

extension LiveCollector {
    /// A lost host usually drops packets, and must not slow a scan down.
    private static let lostNodeTimeout: Duration = .milliseconds(500)

    /// The addresses at which a master with keys responds without delay.
    package static func mastersWithData(among addresses: Set<Endpoint>, access: ClusterAccess) async -> Set<Endpoint> {
        guard !addresses.isEmpty else { return [] }
        var access = access
        access.timeout = min(access.timeout, lostNodeTimeout)
        var collector = LiveCollector(access: access)
        collector.subset = onlySeeds
        let masters = await collector.survey(addresses.sorted()).nodes.filter { node in
            node.info?.role == .master && node.info?.databases.isEmpty == false
        }
        return addresses.intersection(masters.map(\.requestedEndpoint))
    }
}
