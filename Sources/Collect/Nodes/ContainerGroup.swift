import ClusterModel
import HostAccess
import Samples

/// Containers whose servers belong together, with what these servers have replied.
///
/// Replies determine the groups. Labels and Secrets apply only to servers that are down, inaccessible or unjoined.
struct ContainerGroup {
    private(set) var containers: [ServerContainer]
    /// The samples of the servers that responded.
    private(set) var samples: [NodeSample] = []
    /// The passwords that the servers accepted; nil stands for no password.
    private(set) var passwords: Set<Secret?> = []

    init(_ containers: [ServerContainer], samples: [NodeSample] = [], passwords: Set<Secret?> = []) {
        self.containers = containers
        self.samples = samples
        self.passwords = passwords
    }

    /// Merges related groups, starting from one group per workload.
    ///
    /// - Parameter isSelected: whether the operator gave a selector; if so, only missing members are added.
    static func joined(_ workloads: [ContainerGroup], isSelected: Bool) -> [ContainerGroup] {
        var groups: [ContainerGroup] = []
        for workload in workloads {
            let linked = groups.partition { $0.claims(workload) || workload.claims($0) }
            let group = groups[linked...].reduce(into: workload) { $0.add($1) }
            groups.replaceSubrange(linked..., with: [group])
        }
        // A group joins one other at most, so that it can't connect two that are independent.
        for index in groups.indices.reversed() where !groups[index].hasMaster {
            let group = groups[index]
            let hosts = groups.indices.filter { other in
                let host = groups[other]
                guard other != index, host.isRelated(to: group) else { return false }
                return host.lacksMembers || !isSelected && (!host.hasMaster || host.hasInstallation(of: group))
            }
            let best = hosts.max { groups[$0].commonLabels(with: group) < groups[$1].commonLabels(with: group) }
            guard let best else { continue }
            groups[best].add(group)
            groups.remove(at: index)
        }
        return groups
    }

    var workloads: Set<String> { Set(containers.map(\.workloadKey)) }

    /// Whether containers that were not queried yet may belong to this group.
    func mayInclude(_ other: ContainerGroup) -> Bool {
        // A server does not list its Sentinels, but they subscribe to one of its channels.
        let mayBeWatched =
            !containers.contains(where: \.isSentinel)
            && samples.contains { $0.nodes == nil && $0.info?.isPositive("pubsub_channels") == true }
        return !addresses(of: other).isEmpty || isRelated(to: other)
            || mayBeWatched && other.containers.allSatisfy(\.isSentinel)
    }

    private mutating func add(_ other: ContainerGroup) {
        containers += other.containers
        samples += other.samples
        passwords.formUnion(other.passwords)
    }

    // MARK: - Evidence from the servers

    private func claims(_ other: ContainerGroup) -> Bool {
        let ids = knownIDs
        let histories = replicationIDs
        if other.samples.contains(where: { $0.id.map(ids.contains) == true }) { return true }
        // A server that loaded a copied RDB file also has the replication ID of the source.
        if isRelated(to: other), !histories.isDisjoint(with: other.replicationIDs) { return true }
        // The members of a working cluster are known by ID.
        if other.hasMaster, other.samples.contains(where: { $0.nodes != nil }) { return false }
        // Servers remember the addresses of pods, which other installations reuse; names and Services are stable.
        return addresses(of: other).contains { address in
            !other.containers.contains { $0.endpoint == address } || !histories.isDisjoint(with: other.replicationIDs)
                || isRelated(to: other) || !passwords.isDisjoint(with: other.passwords)
        }
    }

    /// The IDs of the cluster's members, and the run IDs of the servers that a Sentinel monitors.
    private var knownIDs: Set<NodeID> {
        let monitored = samples.flatMap { $0.sentinel?.masters ?? [] }.flatMap {
            [$0.line] + $0.replicas + $0.sentinels
        }
        return Set(members.map(\.id) + monitored.compactMap { $0.text("runid").flatMap { NodeID($0) } })
    }

    private var replicationIDs: Set<String> {
        let ids = samples.filter { $0.nodes == nil }.flatMap {
            [$0.info?["master_replid"], $0.info?["master_replid2"]]
        }
        return Set(ids.compactMap(\.self).filter { $0.contains { $0 != "0" } })
    }

    private var members: [ClusterNode] {
        samples.flatMap { $0.nodes?.nodes ?? [] }.filter { !$0.flags.contains(.handshake) }
    }

    /// The addresses that this group's servers report and that belong to another group.
    private func addresses(of other: ContainerGroup) -> Set<Endpoint> {
        let names = members.compactMap { member in member.hostname.map { Endpoint(host: $0, port: member.port) } }
        return Set(members.compactMap(\.endpoint) + names + samples.flatMap(\.neighbours)).filter { address in
            // Several Compose projects may have a service of one name.
            other.isReachable(at: address) && !isReachable(at: address)
                && (address.hostIsAddress || other.containers.first?.namespace == containers.first?.namespace)
        }
    }

    private func isReachable(at address: Endpoint) -> Bool { containers.contains { $0.isReachable(at: address) } }

    /// Whether the group has a master, which in a cluster must own slots.
    private var hasMaster: Bool {
        members.contains { !$0.slots.isEmpty } || samples.contains { $0.nodes == nil && $0.info?.role == .master }
    }

    /// Whether the servers list more members than the group has containers.
    private var lacksMembers: Bool {
        Set(members.map(\.id)).count > containers.count || !samples.flatMap(\.neighbours).allSatisfy(isReachable)
    }

    // MARK: - Evidence from the platform

    private func isRelated(to other: ContainerGroup) -> Bool {
        containers.contains { own in other.containers.contains(where: own.isRelated) }
    }

    private func hasInstallation(of other: ContainerGroup) -> Bool {
        !Set(containers.compactMap(\.installation)).isDisjoint(with: other.containers.compactMap(\.installation))
    }

    private func commonLabels(with other: ContainerGroup) -> Int {
        Set(containers.flatMap(\.selectors)).intersection(other.containers.flatMap(\.selectors)).count
    }

    /// The option that best selects this group and no other containers; otherwise the address of one container.
    func selection(among all: [ServerContainer]) -> String {
        guard let first = containers.min(by: { $0.name < $1.name }) else { return "" }
        if first.platform == .docker { return "--docker \(first.installation ?? first.name)" }
        let workloads = workloads
        let foreign = Set(all.filter { !workloads.contains($0.workloadKey) }.flatMap(\.selectors))
        func count(_ label: String) -> Int { containers.count { $0.selectors.contains(label) } }
        let best = first.selectors.filter { !foreign.contains($0) }.max { count($0) < count($1) }
        return best.map { "-l \($0)" } ?? first.endpoint.description
    }
}
