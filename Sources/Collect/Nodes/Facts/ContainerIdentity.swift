import ClusterModel
import Facts
import Foundation
import HostAccess
import Samples

/// Merges all addresses, names and Services of a container's server into one node.
///
/// Servers that respond are told apart by their IDs; this is for addresses that don't respond or reject AUTH.
struct ContainerIdentity {
    let containers: ContainerSet

    func merged(_ sample: LiveSample) -> LiveSample {
        var sample = withoutReplacedReplicas(sample)
        let masters = sample.nodes.flatMap { $0.sentinel?.masters ?? [] }
        let groups = Dictionary(grouping: sample.nodes) {
            (container(at: $0.endpoint) ?? stoppedMaster(at: $0.endpoint, among: masters))?.endpoint
        }
        for case (_?, let all) in groups where all.count > 1 {
            let current = all.filter { container(at: $0.endpoint) != nil }
            // Without an ID, a member is recognized only by the address that the others have for it.
            let kept = all.first { $0.id != nil } ?? current.first { !$0.isSeed } ?? current.first ?? all[0]
            let others = all.filter { $0.id == nil && $0.endpoint != kept.endpoint }.map(\.endpoint)
            sample.nodes.removeAll { others.contains($0.endpoint) }
            sample.aliases += others.map { Alias(address: $0, node: kept.name) }
        }
        sample.aliases.sort { $0.address < $1.address }
        return sample
    }

    private func container(at address: Endpoint) -> ServerContainer? {
        containers.container(at: address).flatMap { $0.isReachable(at: address) ? $0 : nil }
    }

    /// A stopped container has no address; Sentinels keep its last one, and its replicas have its name.
    private func stoppedMaster(at address: Endpoint, among masters: [SentinelView.Master]) -> ServerContainer? {
        SentinelView(masters: masters.filter { $0.line.endpoint == address }).mastersOfOrphans
            .compactMap(container).first { !$0.hasAddress }
    }

    /// Sentinels never remove a replica, so each pod that was replaced stays in their lists with its old address.
    ///
    /// Such an entry is omitted if all desired pods respond, and one started after the old address last responded.
    private func withoutReplacedReplicas(_ sample: LiveSample) -> LiveSample {
        let servers = containers.members.filter { !$0.isSentinel }
        let answering = sample.nodes.filter { $0.state == .answered }
        guard let lastStart = servers.compactMap(\.podStart).max(),
            servers.allSatisfy({ server in
                !server.hasUnreadyPods && answering.contains { server.isReachable(at: $0.endpoint) }
            })
        else { return sample }
        let silent = sample.nodes.filter(\.state.isSilent).map(\.endpoint)
        let vacant = silent.filter { container(at: $0) == nil && containers.isInContainerRange($0.host) }
        // A new pod may start while the old one shuts down, and a master's entry dates only from the failover.
        let margin = 120.0
        let entries = answering.flatMap { $0.sentinel?.masters ?? [] }.flatMap(\.replicas).filter { entry in
            let silence = Double(entry.integer("last-ok-ping-reply") ?? 0) / 1000
            return entry.hasFlag("s_down") && silence + margin >= -lastStart.timeIntervalSinceNow
        }
        let replaced = Set(entries.compactMap(\.endpoint)).intersection(vacant)
        var sample = sample
        for node in sample.nodes.indices {
            for master in (sample.nodes[node].sentinel?.masters ?? []).indices {
                sample.nodes[node].sentinel?.masters[master].replicas.removeAll {
                    $0.endpoint.map(replaced.contains) == true
                }
            }
        }
        // A server that still replicates from the old address has a fault.
        let unused = replaced.subtracting(sample.nodes.flatMap(\.neighbours))
        sample.nodes.removeAll { unused.contains($0.endpoint) }
        return sample
    }
}
