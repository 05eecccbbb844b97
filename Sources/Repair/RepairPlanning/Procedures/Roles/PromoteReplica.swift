import ClusterModel
import Derivations
import Diagnosis
import Examination
import Facts
import Localization
import Nodes
import RuleFormat
import Rules

/// Promotes the replica with the newest data of a shard whose master is gone and that can't recover otherwise.
///
/// FORCE where a majority of masters can vote, TAKEOVER where none is left. The gate says what that may lose.
struct PromoteReplica: Procedure {
    static let name = "promote-replica"
    static let stage = RepairStage.roles
    static let columns: [[String]] = [["master"], []]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let wanted = finding.row["master"]?.text
        let steps = examination.slotOwners.compactMap { line -> RepairStep? in
            guard examination.sample.name(of: line.id) == nil else { return nil }
            // Findings name a master without an address by its id.
            guard wanted == nil || [line.endpoint?.description, "node \(line.id.short)"].contains(wanted) else {
                return nil
            }
            return Self.takeover(from: line, why: "which is gone", for: finding, in: examination)
        }
        return ProcedureResult(steps: steps)
    }

    /// The step by which the best replica takes a master's place without its consent; nil if it has none.
    ///
    /// - Parameter why: what is wrong with the master.
    static func takeover(
        from line: ClusterNode,
        why: String,
        for finding: Finding,
        in examination: Examination
    ) -> RepairStep? {
        guard let best = examination.successor(among: examination.liveReplicas(of: line.id)), let id = best.id else {
            return nil
        }
        let hasMajority = examination.hasMajority
        let master = line.endpoint?.description ?? line.id.short
        var step = RepairStep(
            finding,
            on: best.name,
            title: "take over from \(master), \(why)",
            action: .failover(hasMajority ? .force : .takeover)
        )
        if !hasMajority {
            step.loses = finding.rule.language.localized(
                "no vote is taken: never while the other side of a network partition may serve clients"
            )
        }
        step.guards = [Condition(best.name, kind: .follows(replica: id, master: line.id))]
        step.checks = examination.clusterMembers.map { Condition($0.name, kind: .slotsBelong(line.slots, to: id)) }
        step.checkWithin = 30_000
        return step
    }
}
