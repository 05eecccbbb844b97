import ClusterModel
import ConfigFiles
import Derivations
import Examination
import Facts
import Hosts
import Localization
import Nodes

/// The members whose passwords change together: a cluster, or one replication group with its Sentinels.
struct PasswordScope {
    let servers: [NodeSample]
    let sentinels: [Copies.Sentinel]

    /// - Throws: if a member can't be examined, or if the targets are Sentinels of several groups.
    init(_ examination: Examination) throws(PlanningError) {
        let language = examination.language
        let all = examination.copies.sentinels
        let seeds = Set(examination.servers.filter(\.isSeed).map(\.name))
        let groups = all.filter { seeds.isEmpty || !seeds.isDisjoint(with: $0.members) }
        if seeds.isEmpty, Set(groups.map(\.group)).count > 1 {
            let masters = language.names(Set(groups.map(\.master)).sorted())
            throw PlanningError(
                description: language.localized(
                    "The Sentinels monitor several masters (\(masters)). Add the one that you mean to the targets."
                )
            )
        }
        let own = Set((seeds + groups.map(\.master)).flatMap { examination.copies.shard(of: $0).map(\.node) })
        let foreign = Set(all.flatMap { examination.copies.shard(of: $0.master).map(\.node) }).subtracting(own)
        servers = examination.servers.filter { !foreign.contains($0.name) }
        sentinels = all.filter { own.contains($0.master) }

        let silent = examination.sample.nodes.filter { $0.state != .answered || $0.sentinel?.refusal != nil }
        let unlisted = examination.absentMembers.map(\.node).filter { examination.member($0) == nil }
        let absent = Set(silent.map(\.name) + unlisted).subtracting(foreign).sorted()
        guard absent.isEmpty else {
            throw PlanningError(
                description: language.localized(
                    """
                    A password change needs every member, but rcdoctor could not examine \(language.names(absent)). \
                    Run rcdoctor fix first.
                    """
                )
            )
        }
        if sentinels.isEmpty, servers.contains(where: { !$0.hostsOfActiveSentinels.isEmpty }) {
            throw PlanningError(
                description: language.localized(
                    "Sentinels monitor these servers, but rcdoctor could not query them. Use a Sentinel as the target."
                )
            )
        }
        if servers.isEmpty {
            throw PlanningError(description: language.localized("rcdoctor found no master that is serving clients."))
        }
    }
}

extension Examination {
    /// The user as which a Sentinel authenticates to its servers; nil if neither its file nor a connection shows it.
    func user(of sentinel: Copies.Sentinel) -> String? {
        if let saved = hosts.savedCredentials(of: sentinel.node)?.sentinelCredentials(for: sentinel.group) {
            return saved.user ?? "default"
        }
        return authentication?.check(.sentinelServer, from: sentinel.node, to: sentinel.master).user
    }
}
