import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Localization
import Rules

/// Resolves a replication loop by choosing one master: the shard's existing one, or else the newest dataset.
struct ChooseMaster: Procedure {
    static let name = "choose-master"
    static let stage = RepairStage.roles
    static let columns = [["one"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let deployment = examination.deployment
        guard let node = finding.row["one"]?.nodeName else { return ProcedureResult() }
        let copies = deployment.copies
        let language = finding.rule.language
        let shard = copies.shard(of: node)
        let watched = shard.filter { copy in copies.sentinels.contains { $0.master == copy.node } }
        if let silent = watched.first(where: { $0.place != .memory }) {
            return ProcedureResult(advice: [
                language.localized(
                    """
                    The Sentinels report \(silent.node) as the master. Bring it back online, then run rcdoctor fix \
                    again.
                    """
                )
            ])
        }
        let unattached = shard.filter { copy in
            copy.process?.isMaster == false && copy.master.map { copies.chain(from: $0).contains(copy.node) } ?? true
        }
        let running = shard.filter { $0.place == .memory }
        let masters = (watched + running).filter { $0.process?.isMaster == true }
        let current = watched.filter { one in
            running.allSatisfy { $0.node == one.node || one.containment(of: $0) >= .superseded }
        }
        guard let best = (masters + current + copies.successors(among: running.map(\.node))).first,
            let master = deployment.running(best.node)
        else { return ProcedureResult() }
        var steps: [RepairStep] = []
        if masters.isEmpty {
            steps = [
                RepairStep(
                    finding,
                    on: master.name,
                    title: "promote the replica with the most recent data",
                    action: .promote
                )
            ]
            steps[0].verification.checks = [Condition(master.name, kind: .isMaster)]
        }
        for copy in unattached where copy.node != master.name {
            let address = deployment.peerAddress(of: master, for: copy.node, purpose: .replication)
            var step = RepairStep(
                finding,
                on: copy.node,
                title: "replicate from \(master.name)",
                action: .replicaOf(address)
            )
            step.verification.checks = [Condition(copy.node, kind: .linkUp)]
            step.verification.timeout = .seconds(120)
            steps.append(step)
        }
        steps += steps.map { RepairStep(finding, on: $0.node, title: "persist the new role", action: .rewriteConfig) }
        let name = best.noFailoverSetting.map { "\(best.node) (\($0))" } ?? best.node.text
        let title =
            !masters.isEmpty && unattached.count == 1
            ? language.localized("make \(node) a replica of the current master \(name)")
            : language.localized("make \(name) the only master")
        return ProcedureResult(
            options: [RepairOption(title: title, steps: steps)],
            advice: [language.localized("Also correct the source of the replicaof setting, such as a start script.")]
        )
    }
}
