import ClusterModel
import Deployment
import Diagnosis
import Examination
import Gate
import Localization
import Rules

/// The forced failover from a master whose process is running: one that is busy, has lost data, or has a new ID.
///
/// FORCE where a majority of masters can vote, TAKEOVER where none is left. The gate says what that may lose.
enum PromoteReplica {
    /// The step that force-promotes the best replica of a master; nil if the master has no replica.
    ///
    /// - Parameter why: what is wrong with the master.
    static func takeover(
        from line: ClusterNode,
        why: String,
        for finding: Finding,
        in examination: Examination
    ) -> RepairStep? {
        let deployment = examination.deployment
        guard let best = deployment.successor(among: deployment.liveReplicas(of: line.id)), let id = best.id else {
            return nil
        }
        let hasMajority = deployment.hasMajority
        let master = line.endpoint?.description ?? line.id.short
        var step = RepairStep(
            finding,
            on: best.name,
            title: "promote this replica in place of \(master), \(why)",
            action: .failover(hasMajority ? .force : .takeover)
        )
        if !hasMajority {
            step.impact.warning = finding.rule.language.localized(
                """
                TAKEOVER skips the election. Don't use it if the old master may still serve clients behind a network \
                partition
                """
            )
        }
        step.guards = [Condition(best.name, kind: .listsAsReplica(replica: id, master: line.id))]
        step.verification.checks = deployment.clusterMembers.map { $0.sees(line.slots, at: id) }
        step.verification.timeout = .seconds(30)
        return step
    }
}
