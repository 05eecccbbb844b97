import ClusterModel
import Diagnosis
import Examination
import Facts
import Nodes
import RuleFormat
import Rules

/// Gives a node the value that a setting has on most others.
///
/// Persistence and encoding settings may differ on purpose and break nothing: they are aligned only if this finding is
/// selected.
struct AlignSetting: Procedure {
    static let name = "align-setting"
    static let stage = RepairStage.settings
    static let columns: [[String]] = [["kind", "name", "node", "usual", "value"]]
    private static let matterOfTaste: Set<String> = ["persistence", "format"]

    func plan(_ finding: Finding, _ examination: Examination) -> ProcedureResult {
        guard let node = examination.member(finding.row["node"]?.text), let name = finding.row["name"]?.text,
            let value = finding.row["value"]?.text, let usual = finding.row["usual"]?.text
        else { return ProcedureResult() }
        var step = RepairStep(finding, on: node, "match the other nodes", risk: .disruptive)
        step.run = .plain("CONFIG", "SET", name, usual)
        step.undo = .plain("CONFIG", "SET", name, value)
        step.goneWithin = 10_000
        // Whoever set a limit had a reason, even if others have none.
        if step.liftsLimit || leavesNoRoom(node, name, usual) || isContested(name, finding, examination) {
            return ProcedureResult()
        }
        // This may be the one node that keeps the data on disk.
        if (name, usual) == ("appendonly", "no") || (name, usual) == ("save", "") {
            var result = ProcedureResult()
            result.advice = [
                "\(node.name) has \(name) '\(value)', unlike most others. rcdoctor does not turn persistence off. "
                    + "Consider turning it on for the others."
            ]
            return result
        }
        let password = name == "masteruser" ? self.password(for: usual, finding, node, examination) : []
        var result = ProcedureResult(steps: password + [step, .keep(finding, on: node)])
        if Self.matterOfTaste.contains(finding.row["kind"]?.text ?? "") {
            for index in result.steps.indices { result.steps[index].isOptional = true }
            result.advice = [
                "\(node.name) has \(name) '\(value)', most others '\(usual)'. If that is not intended: rcdoctor fix --only "
                    + "\(finding.rule.id) --apply"
            ]
        }
        return result
    }

    /// Whether the node would refuse writes, or evict keys, with this value.
    private func leavesNoRoom(_ node: NodeSample, _ name: String, _ value: String) -> Bool {
        let limit: Int? =
            switch name {
            case "maxmemory": Int(value)
            case "maxmemory-policy" where value == "noeviction": node.info?.integer("maxmemory")
            default: nil
            }
        guard let limit, limit > 0, let used = node.info?.integer("used_memory") else { return false }
        return used > limit / 10 * 9
    }

    /// Whether the repair of an error on this node chooses its own value for the setting.
    private func isContested(_ name: String, _ finding: Finding, _ examination: Examination) -> Bool {
        examination.diagnosis.findings.contains { other in
            other.severity >= .error && !other.isMuted && other.nodes.contains(where: finding.nodes.contains)
                && other.rule.fixes.contains { fix in
                    guard case .command(let command) = fix else { return false }
                    return command.run.starts(with: ["CONFIG", "SET", name])
                }
        }
    }

    /// A user is of no use without its password, nor the other way round.
    private func password(
        for user: String,
        _ finding: Finding,
        _ node: NodeSample,
        _ examination: Examination
    ) -> [RepairStep] {
        let vault = examination.vault
        let usual: (word: CommandWord, password: Secret?)
        if let login = ReplicationLogin(user, examination) {
            usual = (login.masterauth, login.password)
        } else if let other = examination.formed.first(where: { $0.config?["masteruser"]?.text ?? "" == user }) {
            let password = vault[other.name, "masterauth"]
            let isSet = password?.isEmpty == false
            let word = CommandWord.secret(node: other.name, name: "masterauth", shown: "masterauth")
            usual = (isSet ? word : .text(""), password)
        } else {
            return []
        }
        guard let password = usual.password, vault[node.name, "masterauth"] != password else { return [] }
        var step = RepairStep(finding, on: node, "and the password of that user", risk: .disruptive)
        step.run = .plain("CONFIG", "SET", "masterauth") + [usual.word]
        step.undo = .plain("CONFIG", "SET", "masterauth") + [node.previous("masterauth")]
        return [step]
    }
}
