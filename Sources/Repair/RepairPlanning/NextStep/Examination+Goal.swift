import ClusterModel
import Deployment
import Diagnosis
package import Examination
import Localization

extension Examination {
    /// The masters with slots that have no replica; none if no shard has one, which is intentional.
    private var mastersLackingReplica: [Server] {
        let lacking = deployment.mastersWithSlots.filter { $0.id.map(deployment.liveReplicas(of:))?.isEmpty == true }
        return lacking.count < deployment.mastersWithSlots.count ? lacking : []
    }

    /// Advice for the first unmet condition of a full recovery; nil if all conditions are met.
    ///
    /// The goal is that all members run and belong to the cluster, all slots are served and closed, all replicas are
    /// synced, and no node is idle while a master lacks a replica. It is checked without the rules, except that a
    /// node with a muted finding is left out.
    package var unmetGoal: String? {
        let muted = Set(diagnosis.findings.filter(\.isMuted).flatMap(\.nodes))
        func first(of nodes: [Server], where condition: (Server) -> Bool = { _ in true }) -> NodeName? {
            nodes.first { !muted.contains($0.name) && condition($0) }?.name
        }
        let members = deployment.clusterMembers
        if let member = Recovery(self).absent.first {
            return language.localized("Find out why \(member.name) does not respond.")
        }
        if let node = first(of: members, where: { $0.isClusterDown }) {
            guard deployment.rejoinDelay != nil else {
                return language.localized("Scan again. If \(node) still reports cluster_state:fail, read its log.")
            }
            return language.localized("\(node) reports cluster_state:fail. Wait a few seconds, and scan again.")
        }
        if let node = first(of: deployment.masters, where: { $0.view?.myself?.openSlots.isEmpty == false }) {
            return language.localized(
                "\(node) has an open slot. If resharding is in progress, wait for it to finish, and scan again."
            )
        }
        if let node = first(of: deployment.replacedMasters) {
            return language.localized(
                "\(node) still runs as a master, although the Sentinels have replaced it. Keep clients away from it."
            )
        }
        if let node = first(of: deployment.unsyncedReplicas) {
            guard hasAcceptedSync(of: node) else {
                return language.localized("Scan again. If \(node) is still not connected to its master, read its log.")
            }
            return language.localized("\(node) has not synced with its master yet. Wait a few seconds, and scan again.")
        }
        if let idle = first(of: idleMasters), let master = first(of: mastersLackingReplica) {
            return language.localized("\(master) has no replica. Make \(idle), which has no slots, its replica.")
        }
        return first(of: members.isEmpty ? [] : deployment.queried) { $0.isLoneNode }.map {
            language.localized("\($0) is running outside the cluster. Follow the advice above, or stop the node.")
        }
    }
}
