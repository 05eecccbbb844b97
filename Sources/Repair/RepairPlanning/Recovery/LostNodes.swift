import ClusterModel
import Deployment
import Diagnosis
import Examination
import Gate
import Hosts
import Localization
import RuleFormat

/// Checks the operator's declaration that nodes are permanently lost, and plans the recovery without them.
///
/// A dead host can't be distinguished from a network partition, so rcdoctor never decides that itself.
enum LostNodes {
    /// - Parameters:
    ///   - names: addresses, or node IDs of at least eight digits.
    ///   - chosen: addresses of the replicas that are to be promoted.
    static func plan(lost names: [String], promoting chosen: [NodeName] = [], in examination: Examination)
        throws(PlanningError)
        -> RepairPlan
    {
        let plan = try draft(lost: names, promoting: chosen, in: examination)
        guard let choice = openChoices(in: plan, of: examination).first(where: { !chosen.contains($0.node) }) else {
            return plan
        }
        throw PlanningError(choice.objection)
    }

    /// The replicas that a plan promotes although their settings forbid it, each with the options.
    private static func openChoices(in plan: RepairPlan, of examination: Examination) -> [(
        node: NodeName, objection: RecoveryObjection
    )] {
        let copies = examination.deployment.copies
        return plan.steps.compactMap { step in
            let node = step.node
            let copy = copies[step.node]
            guard [.promote, .failover(.force), .failover(.takeover)].contains(step.action),
                let setting = copy.noFailoverSetting
            else { return nil }
            let others = (copy.master.map(copies.attachedReplicas) ?? []).filter {
                $0.place == .memory && $0.noFailoverSetting == nil
            }
            let alternative = copies.successors(among: others.map(\.node)).first?.node
            return (node, .forbiddenBySetting(node, setting: setting, alternative: alternative))
        }
    }

    private static func draft(lost names: [String], promoting chosen: [NodeName], in examination: Examination)
        throws(PlanningError) -> RepairPlan
    {
        let deployment = examination.deployment
        let members = Member.all(in: examination.deployment)
        var lost: [Member] = []
        for name in names {
            let member = try member(named: name, among: members, in: examination)
            if !lost.contains(member) { lost.append(member) }
        }
        var examination = examination
        // Replicas may know a master by an address that the cluster has dropped.
        let followed = lost.compactMap(\.line).flatMap { deployment.liveReplicas(of: $0.id) }.compactMap {
            deployment.copies[$0.name].master
        }
        let addresses = Set(lost.compactMap(\.address) + followed).filter { deployment.running($0) == nil }
        examination.lost = addresses
        for name in chosen
        where deployment.copies[name].master.map((followed + addresses).contains) != true
            || deployment.running(name) == nil
        {
            throw PlanningError(RecoveryObjection.notAReplica(name))
        }
        let recovery = Recovery(examination, lost: lost, promoting: chosen)
        if let objection = recovery.isCluster
            ? ClusterRecovery(recovery).objection : ReplicationRecovery(recovery).objection
        {
            throw PlanningError(objection)
        }
        var plan = recovery.plan()
        plan.lost = RepairPlan.DeclaredLoss(
            names: names,
            addresses: addresses.sorted(),
            promoted: chosen.isEmpty ? nil : chosen
        )
        let list = lost.map(\.name).joined(separator: ", ")
        let warning = examination.language.localized(
            "Writes that existed only on \(list) are lost. This repair cannot be undone. "
        )
        let returning = examination.language.localized(
            """
            If you recover a lost node, back up its data files before you start the node. A sync from the new master \
            will overwrite those files.
            """
        )
        plan.advice.append(Recovery.advice(warning + (unlistedReplicasWarning(in: examination) ?? returning)))
        return PlanReview(of: plan, in: examination).plan
    }

    /// The command that declares these members lost, and its caveats; nil if it would be refused, or would do nothing.
    ///
    /// If that recovery would repeat a failed step, the result has no command, and says what to resolve first.
    static func offer(for members: [Member], in examination: Examination) -> NextStep? {
        guard !members.isEmpty, var plan = try? draft(lost: members.map(\.name.text), promoting: [], in: examination),
            !plan.steps.isEmpty
        else { return nil }
        if let failure = examination.failure(repeatedBy: plan) { return examination.manualStep(after: failure) }
        let choices = openChoices(in: plan, of: examination)
        plan.lost?.promoted = choices.isEmpty ? nil : choices.map(\.node)
        var caveats =
            [unlistedReplicasWarning(in: examination)].compactMap(\.self)
            + choices.map { $0.objection.text(in: examination.language) }
        if plan.risk == .destructive {
            caveats.append(
                examination.language.localized("Some data will be lost, and the plan shows the details.")
            )
        }
        return NextStep(examination.language.sentences(caveats), command: examination.command(applying: plan))
    }

    /// A warning that the lost master may have had other replicas; nil in a cluster and under Sentinel.
    private static func unlistedReplicasWarning(in examination: Examination) -> String? {
        let deployment = examination.deployment
        guard deployment.clusterMembers.isEmpty, deployment.copies.sentinels.isEmpty else { return nil }
        let list = deployment.servers.map(\.name).joined(separator: ", ")
        return examination.language.localized(
            """
            rcdoctor has compared only the data of \(list). Any other replicas may have newer data, so pass their \
            addresses to rcdoctor too. If a lost node was a replica, also pass the address of its master.
            """
        )
    }

    private static func member(named name: String, among members: [Member], in examination: Examination)
        throws(PlanningError)
        -> Member
    {
        // A new server may run at the address of the lost one.
        let matches = members.filter { $0.matches(name: name) }
        if let member = matches.first(where: { $0.signOfLife == nil }) {
            guard member.isGhost || !examination.hosts.showsProcess(of: member.name) else {
                throw PlanningError(RecoveryObjection.alive(member.name, sign: .process))
            }
            return member
        }
        if let member = matches.first, let sign = member.signOfLife {
            throw PlanningError(RecoveryObjection.alive(member.name, sign: sign))
        }
        let silent = members.filter { $0.signOfLife == nil }.map(\.name)
        throw PlanningError(RecoveryObjection.unknownMember(name, targets: examination.targets, unreachable: silent))
    }
}
