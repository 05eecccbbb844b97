import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import RuleFormat
import Rules

/// Promotes a replica that has more data than its master, before a sync can overwrite that data.
struct PromoteNewestReplica: Procedure {
    static let name = "promote-best-copy"
    static let stage = RepairStage.answers
    static let columns = [["replica", "master"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let copies = examination.deployment.copies
        guard let replica = finding.row["replica"]?.nodeName, let master = finding.row["master"]?.nodeName else {
            return ProcedureResult()
        }
        // With chained replication, the data must reach the master at the top of the chain.
        if let top = copies.chain(from: master).last, copies[top].process?.isMaster == true,
            let best = copies.best(in: top), best.node != top, best.place == .memory
        {
            return promote(best.node, over: top, for: finding, in: examination)
        }
        // The datasets have diverged, so both are kept until the operator decides.
        let own = copies[replica]
        let choice =
            "Decide which dataset to keep: \(replica) (\(own.summary)) and \(master) "
            + "(\(copies[master].summary)) each have changes that the other lacks. To keep the master's data, "
            + "repair replication with --allow destructive. rcdoctor first backs up the replica, and prints a "
            + "command that adds its keys to the master. For a manual backup, run this command and copy the RDB "
            + "file to another directory."
        let advice = Instruction(choice, actions: [.init(.run, arguments: ["BGSAVE"], on: [replica])])
        return ProcedureResult(instructions: [advice])
    }

    private func promote(_ best: NodeName, over master: NodeName, for finding: Finding, in examination: Examination)
        -> ProcedureResult
    {
        let deployment = examination.deployment
        let copies = deployment.copies
        // If the datasets are equal, choose the replica that the Sentinels prefer.
        let preferred = copies.sentinels.compactMap(\.candidate).first {
            copies[$0].master == master && copies[$0].containment(of: copies[best]) == .contained
        }
        let best = preferred ?? best
        guard let replica = deployment.running(best) else { return ProcedureResult() }
        let why = "which is missing some of the replica's data"
        if let id = replica.masterID, let line = replica.view?[id] {
            let currentID = deployment.running(master)?.id ?? id
            // A master that has come back under another ID is not a part of this shard.
            guard currentID == id,
                var step = PromoteReplica.takeover(from: line, why: why, for: finding, in: examination)
            else { return ProcedureResult() }
            step.guards += [copies[step.node].unchangedReplica].compactMap(\.self)
            return ProcedureResult(steps: [step])
        }
        let sentinels = copies.sentinels.filter { $0.master == master }
        guard let swap = RoleSwap(replica: best, master: master, for: finding, in: examination) else {
            return ProcedureResult()
        }
        if sentinels.isEmpty { return swap.plan() }
        guard let sentinel = sentinels.first(where: { $0.candidate == best }) else {
            return ProcedureResult(advice: [
                "Don't repair replication yet. \(best) has data that the master lacks, and the Sentinels would not "
                    + "promote this replica now. fix --apply backs up its keys, and prints a command that restores "
                    + "them to the master."
            ])
        }
        var step = RepairStep(
            finding,
            on: sentinel.node,
            title: "promote \(best) in place of \(master), \(why)",
            action: .sentinelFailover(sentinel.group)
        )
        step.guards = [copies[best].unchangedReplica].compactMap(\.self)
        step.verification.checks =
            [Condition(best, kind: .isMaster)] + sentinels.map { deployment.announcement(of: [best], by: $0) }
        step.verification.timeout = .seconds(30)
        // Sentinels would demote the old master seconds after the promotion, and its writes until then would be lost.
        return ProcedureResult(steps: swap.demotion + [step])
    }
}
