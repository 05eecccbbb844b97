package import ClusterModel
import ConfigFiles
import Deployment
package import Examination
import Facts
import Gate
import Hosts

/// The members whose passwords and settings change together: a cluster, or one replication group with its Sentinels.
struct ChangeScope {
    let servers: [Server]
    let sentinels: [Copies.Sentinel]

    /// - Parameter node: the only server to change, which need not have joined the cluster yet.
    /// - Throws: if a member can't be examined, or if the targets are Sentinels of several groups.
    init(_ examination: Examination, only node: NodeName? = nil) throws(PlanningError) {
        let deployment = examination.deployment
        let all = deployment.copies.sentinels
        let seeds = Set(deployment.servers.filter(\.isSeed).map(\.name))
        if seeds.isEmpty, Set(all.map(\.group)).count > 1 {
            let masters = Set(all.map(\.master)).sorted()
            throw PlanningError(ScopeObstacle.severalGroups(masters: masters))
        }
        let own = Self.serversOfTargets(in: examination)
        let foreign = Self.serversOfOtherGroups(in: examination)
        let isCluster = !deployment.isOutsideCluster
        if let node {
            servers = deployment.queried.filter { $0.name == node && !$0.isSentinel }
        } else if isCluster, seeds.isEmpty, let outsider = Self.onlyTarget(in: examination) {
            // A scan of an empty node goes on to the cluster that the node has probably left.
            throw PlanningError(ScopeObstacle.outsider(outsider))
        } else {
            servers = deployment.servers.filter { isCluster || own.contains($0.name) }
        }
        sentinels = all.filter { own.contains($0.master) }

        let silent = deployment.queried.filter { !$0.isFullyExamined }
        let unlisted = deployment.scan.absentMembers.map(\.node).filter { deployment.running($0) == nil }
        let absent = Set(silent.map(\.name) + unlisted).subtracting(foreign).sorted()
        guard absent.isEmpty else {
            throw PlanningError(ScopeObstacle.unexaminedMembers(absent))
        }
        if sentinels.isEmpty, deployment.showsSentinels(at: servers) {
            throw PlanningError(ServiceObstacle.unqueriedSentinels)
        }
        if servers.isEmpty {
            throw PlanningError(ServiceObstacle.noMaster)
        }
        if !isCluster { try requireNoUnlistedReplica(in: examination) }
    }

    private static func onlyTarget(in examination: Examination) -> NodeName? {
        let targets = examination.deployment.queried.filter(\.isSeed)
        return targets.count == 1 && targets[0].isExamined ? targets[0].name : nil
    }

    /// The servers of the Sentinel groups to which no target belongs; empty if the targets are Sentinels.
    static func serversOfOtherGroups(in examination: Examination) -> Set<NodeName> {
        let copies = examination.deployment.copies
        return Set(copies.sentinels.flatMap { copies.shard(of: $0.master).map(\.node) })
            .subtracting(serversOfTargets(in: examination))
    }

    private static func serversOfTargets(in examination: Examination) -> Set<NodeName> {
        let deployment = examination.deployment
        let seeds = Set(deployment.servers.filter(\.isSeed).map(\.name))
        let groups = deployment.copies.sentinels.filter { seeds.isEmpty || !seeds.isDisjoint(with: $0.members) }
        return Set((seeds + groups.map(\.master)).flatMap { deployment.copies.shard(of: $0).map(\.node) })
    }

    /// The change may let a rejected replica sync, and the gate can't protect a dataset that it has not seen.
    private func requireNoUnlistedReplica(in examination: Examination) throws(PlanningError) {
        let masters = examination.deployment.scan.mastersOfUnknownReplicas
        guard let master = servers.first(where: { masters.contains($0.name) }) else { return }
        throw PlanningError(ScopeObstacle.unknownReplica(master: master.name))
    }
}

extension Examination {
    /// The user as which a Sentinel authenticates to its servers; nil if neither its file nor a connection shows it.
    func user(of sentinel: Copies.Sentinel) -> String? {
        if let saved = hosts.savedCredentials(of: sentinel.node)?.sentinelCredentials(for: sentinel.group) {
            return saved.user ?? "default"
        }
        return deployment.authentication.check(.sentinelServer, from: sentinel.node, to: sentinel.master).user
    }
}

extension Examination {
    /// The servers of the Sentinel groups to which no target belongs.
    package var serversOfOtherGroups: Set<NodeName> { ChangeScope.serversOfOtherGroups(in: self) }
}
