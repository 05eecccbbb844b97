package import ClusterModel
import ConfigFiles
import Derivations
package import Examination
import Facts
import GRDB
import Hosts
import Samples

/// The members whose passwords and settings change together: a cluster, or one replication group with its Sentinels.
struct ChangeScope {
    let servers: [NodeSample]
    let sentinels: [Copies.Sentinel]

    /// - Parameter node: the only server to change, which need not have joined the cluster yet.
    /// - Throws: if a member can't be examined, or if the targets are Sentinels of several groups.
    init(_ examination: Examination, only node: NodeName? = nil) throws(PlanningError) {
        let all = examination.copies.sentinels
        let seeds = Set(examination.servers.filter(\.isSeed).map(\.name))
        if seeds.isEmpty, Set(all.map(\.group)).count > 1 {
            let masters = Set(all.map(\.master)).sorted()
            throw PlanningError(ScopeObstacle.severalGroups(masters: masters))
        }
        let own = Self.serversOfTargets(in: examination)
        let foreign = Self.serversOfOtherGroups(in: examination)
        let isCluster = !examination.isOutsideCluster
        if let node {
            servers = examination.sample.nodes.filter { $0.name == node && !$0.isSentinel }
        } else if isCluster, seeds.isEmpty, let outsider = Self.onlyTarget(in: examination) {
            // A scan of an empty node goes on to the cluster that the node has probably left.
            throw PlanningError(ScopeObstacle.outsider(outsider))
        } else {
            servers = examination.servers.filter { isCluster || own.contains($0.name) }
        }
        sentinels = all.filter { own.contains($0.master) }

        let silent = examination.sample.nodes.filter { $0.state != .answered || $0.sentinel?.isComplete == false }
        let unlisted = examination.absentMembers.map(\.node).filter { examination.member($0) == nil }
        let absent = Set(silent.map(\.name) + unlisted).subtracting(foreign).sorted()
        guard absent.isEmpty else {
            throw PlanningError(ScopeObstacle.unexaminedMembers(absent))
        }
        if sentinels.isEmpty {
            try PlanningError.requireNone(of: examination.obstacles(fromUnqueriedSentinelsOf: servers))
        }
        if servers.isEmpty {
            throw PlanningError(ServiceObstacle.noMaster)
        }
        if !isCluster { try requireNoUnlistedReplica(in: examination) }
    }

    private static func onlyTarget(in examination: Examination) -> NodeName? {
        let targets = examination.sample.nodes.filter(\.isSeed)
        return targets.count == 1 && targets[0].state == .answered ? targets[0].name : nil
    }

    /// The servers of the Sentinel groups to which no target belongs; empty if the targets are Sentinels.
    static func serversOfOtherGroups(in examination: Examination) -> Set<NodeName> {
        let copies = examination.copies
        return Set(copies.sentinels.flatMap { copies.shard(of: $0.master).map(\.node) })
            .subtracting(serversOfTargets(in: examination))
    }

    private static func serversOfTargets(in examination: Examination) -> Set<NodeName> {
        let seeds = Set(examination.servers.filter(\.isSeed).map(\.name))
        let groups = examination.copies.sentinels.filter { seeds.isEmpty || !seeds.isDisjoint(with: $0.members) }
        return Set((seeds + groups.map(\.master)).flatMap { examination.copies.shard(of: $0).map(\.node) })
    }

    /// The change may let a rejected replica sync, and the gate can't protect a dataset that it has not seen.
    private func requireNoUnlistedReplica(in examination: Examination) throws(PlanningError) {
        let sql = """
            SELECT node FROM rate WHERE name = 'cmdrejected_replconf' AND difference > 0
                AND node NOT IN (SELECT master FROM replica_link WHERE status = 'down' AND master IS NOT NULL)
            """
        let masters: Set<NodeName>
        do {
            masters = try examination.store.read { try NodeName.fetchSet($0, sql: sql) }
        } catch {
            throw PlanningError(ScopeObstacle.unreadableCounters(error))
        }
        guard let master = servers.first(where: { masters.contains($0.name) }) else { return }
        throw PlanningError(ScopeObstacle.unknownReplica(master: master.name))
    }
}

extension Examination {
    /// Whether CONFIG REWRITE or ACL SAVE writes a file that the server reads at its next start.
    func canSave(by action: Action, on node: NodeName) -> Bool {
        SettingOrigin(of: node, examination: self)?.isEphemeral(action) != true
            && (action == .saveUsers || member(node)?.info?["config_file"]?.isEmpty != true)
    }

    /// The user as which a Sentinel authenticates to its servers; nil if neither its file nor a connection shows it.
    func user(of sentinel: Copies.Sentinel) -> String? {
        if let saved = hosts.savedCredentials(of: sentinel.node)?.sentinelCredentials(for: sentinel.group) {
            return saved.user ?? "default"
        }
        return authentication?.check(.sentinelServer, from: sentinel.node, to: sentinel.master).user
    }
}

extension Examination {
    /// The servers of the Sentinel groups to which no target belongs.
    package var serversOfOtherGroups: Set<NodeName> { ChangeScope.serversOfOtherGroups(in: self) }
}
