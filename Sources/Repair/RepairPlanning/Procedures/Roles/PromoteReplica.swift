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

    func plan(_ finding: Finding, _ examination: Examination) -> ProcedureResult {
        let wanted = finding.row["master"]?.text
        let steps = examination.slotOwners.compactMap { line -> RepairStep? in
            guard examination.sample.name(of: line.id) == nil else { return nil }
            // A master without an address goes by its id.
            guard wanted == nil || [line.endpoint?.description, "node \(line.id.short)"].contains(wanted) else {
                return nil
            }
            return Self.takeover(from: line, "which is gone", finding, examination)
        }
        return ProcedureResult(steps: steps)
    }

    /// The step by which the best replica takes a master's place without its consent; nil if it has none.
    ///
    /// - Parameter why: what is wrong with the master.
    static func takeover(
        from line: ClusterNode,
        _ why: String,
        _ finding: Finding,
        _ examination: Examination
    ) -> RepairStep? {
        guard let best = examination.bestCopy(of: examination.liveReplicas(of: line.id)), let id = best.id else {
            return nil
        }
        let hasMajority = examination.hasMajority
        let master = line.endpoint?.description ?? line.id.short
        var step = RepairStep(
            finding,
            on: best.name,
            "take over from \(master), \(why)",
            .failover(hasMajority ? .force : .takeover)
        )
        if !hasMajority {
            step.loses = finding.rule.language.either(
                "no vote is taken: never while the other side of a network partition may serve clients",
                "不经过投票：只要网络分区的另一侧可能还在服务客户端，就绝不能这样做"
            )
        }
        step.guards = [Condition(best.name, .follows(replica: id, master: line.id))]
        step.checks = examination.formed.map { Condition($0.name, .slotsBelong(line.slots, to: id)) }
        step.checkWithin = 30_000
        return step
    }
}
