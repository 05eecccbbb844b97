import ClusterModel
import Derivations
package import Diagnosis
package import Examination
import Localization
import Nodes
import RuleFormat

/// The way back to service once the operator has said which nodes will not come back with their data.
///
/// From outside, a dead machine and a cut cable look the same, so rcdoctor never decides that by itself.
package enum Recovery {
    /// Why the named nodes can't be taken for gone.
    package struct Refusal: Error, CustomStringConvertible {
        package let description: String
    }

    /// Stands in for the rule and the finding of its steps, which run as one group.
    static let label = "--gone"

    /// - Parameter names: addresses, or node ids of at least eight digits.
    package static func plan(gone names: [String], _ examination: Examination) throws(Refusal) -> RepairPlan {
        let members = Member.all(in: examination)
        var gone: [Member] = []
        for name in names {
            let member = try member(named: name, among: members, examination)
            if !gone.contains(member) { gone.append(member) }
        }
        var examination = examination
        // Replicas may know a master by an address that the cluster has dropped.
        let followed = gone.compactMap(\.line).flatMap { examination.liveReplicas(of: $0.id) }.compactMap {
            examination.copies[$0.name].master
        }
        let addresses = Set(gone.compactMap(\.address) + followed).filter { examination.member($0) == nil }
        examination.gone = addresses
        var plan =
            examination.formed.isEmpty
            ? ReplicationRecovery(examination, gone: gone).plan()
            : try ClusterRecovery(examination, gone: gone, members: members).plan()
        plan.gone = RepairPlan.Gone(names: names, addresses: addresses.sorted())
        let list = gone.map(\.name).joined(separator: ", ")
        let lost = examination.language.either("Writes that only \(list) had are lost. ", "只存在于 \(list) 上的写入会丢失。")
        let returning = examination.language.either(
            "A gone node that does return is overwritten by its successor: copy its data files before you start it.",
            "已丢失的节点如果重新上线，会被接替者覆盖：启动它之前请先复制它的数据文件。"
        )
        plan.advice.append(advice(lost + (unlistedReplicas(examination) ?? returning)))
        RepairPlanner.dropRewrites(&plan, examination)
        return RepairPlanner.gated(plan, examination)
    }

    /// The command that ends an outage if its silent masters are gone; nil if no master is silent.
    package static func nextStep(_ examination: Examination) -> NextStep? {
        guard examination.kind == .live, examination.diagnosis.open.contains(where: { $0.severity >= .error }) else {
            return nil
        }
        let silent = Member.all(in: examination).filter { $0.signOfLife == nil }
        let needed =
            examination.formed.isEmpty
            ? ReplicationRecovery.needed(of: silent, examination) : ClusterRecovery.needed(of: silent, examination)
        guard !needed.isEmpty, let plan = try? plan(gone: needed.map(\.name), examination), !plan.steps.isEmpty else {
            return nil
        }
        let list = needed.map(\.name).joined(separator: ", ")
        let language = examination.language
        var warning = language.either(
            "Bring \(list) back if you can. If not, make sure that \(needed.count == 1 ? "it is" : "they are") off, and not just "
                + "cut off from here, and will not return with the data.",
            "如果可能，请先恢复 \(list)。否则请确认它们确已停机（而不只是从这里无法访问），并且不会带着数据回来。"
        )
        if let caution = unlistedReplicas(examination) { warning += language.either(" ", "") + caution }
        if plan.risk == .destructive {
            warning += language.either(" Some data is then given up; the plan says which.", "届时会放弃部分数据，计划中会说明。")
        }
        let options = examination.sample.commandLine
        let words =
            ["rcdoctor fix"] + examination.targets.map(ShellWord.quoted)
            + ["--gone", ShellWord.quoted(needed.map(\.name).joined(separator: ",")), "--apply"]
            + options.options + options.ownOptions + (plan.risk == .destructive ? ["--allow destructive"] : [])
        return NextStep(precondition: warning, command: words.joined(separator: " "))
    }

    /// In plain replication only the master knew its replicas; nil in a cluster and under Sentinel.
    private static func unlistedReplicas(_ examination: Examination) -> String? {
        guard examination.formed.isEmpty, examination.copies.sentinels.isEmpty else { return nil }
        let list = examination.servers.map(\.name).joined(separator: ", ")
        return examination.language.either(
            "Replicas don't know of each other, so only \(list) can be compared: name every other replica as a target, since it may have newer data.",
            "从节点之间互不知晓，因此只能比较 \(list)：请把其他所有从节点也作为目标给出，它们可能有更新的数据。"
        )
    }

    private static func member(named name: String, among members: [Member], _ examination: Examination) throws(Refusal)
        -> Member
    {
        let language = examination.language
        // A new server may run at the address of the one that is gone.
        let matches = members.filter { $0.goes(by: name) }
        if let member = matches.first(where: { $0.signOfLife == nil }) { return member }
        if let member = matches.first, let sign = member.signOfLife {
            throw Refusal(
                description: language.either("\(member.name) is not gone: \(sign)", "\(member.name) 并未丢失：\(sign)")
            )
        }
        let silent = members.filter { $0.signOfLife == nil }.map(\.name).joined(separator: ", ")
        let targets = examination.targets.joined(separator: " ")
        throw Refusal(
            description: language.either(
                "\(name) is not a member at \(targets). "
                    + (silent.isEmpty ? "No member is silent." : "Silent members: \(silent)."),
                "\(name) 不是 \(targets) 的成员。" + (silent.isEmpty ? "没有失联的成员。" : "失联的成员：\(silent)。")
            )
        )
    }

    static func step(on node: String, _ title: String, _ action: Action, risk: Risk = .disruptive) -> RepairStep {
        var step = RepairStep(rule: label, findings: [label], title: title, node: node, action: action, risk: risk)
        step.checkWithin = 30_000
        return step
    }

    static func advice(_ text: String) -> RepairPlan.Advice {
        RepairPlan.Advice(rule: label, finding: label, text: text)
    }
}
