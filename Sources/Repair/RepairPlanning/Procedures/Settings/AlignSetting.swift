import ClusterModel
import Diagnosis
import Examination
import Facts
import Localization
import Nodes
import RuleFormat
import Rules

/// Gives a node the value that a setting has on most others, or the others the value of this node.
struct AlignSetting: Procedure {
    static let name = "align-setting"
    static let stage = RepairStage.settings
    static let columns: [[String]] = [["name", "node", "usual", "value"]]

    func plan(_ finding: Finding, _ examination: Examination) -> ProcedureResult {
        guard let node = examination.member(finding.row["node"]?.text), let name = finding.row["name"]?.text,
            let value = finding.row["value"]?.text, let usual = finding.row["usual"]?.text
        else { return ProcedureResult() }
        func steps(on node: NodeSample, from old: String, to new: String) -> [RepairStep] {
            var step = RepairStep(
                finding,
                on: node.name,
                "match the other nodes",
                .set(name, .text(new)),
                risk: .disruptive
            )
            step.undo = .set(name, .text(old))
            let login = name == "masteruser" ? password(for: new, finding, node, examination) : []
            return login + [step, .keep(finding, on: node)]
        }
        let others = examination.servers.filter { $0.config?[name]?.text == usual }
        let options = [
            Option(
                value: "\(name):\(usual)",
                title: finding.rule.language.either(
                    "give \(node.name) the \(name) of the others",
                    "让 \(node.name) 使用其他节点的 \(name)"
                ),
                steps: steps(on: node, from: value, to: usual)
            ),
            Option(
                value: "\(name):\(value)",
                title: finding.rule.language.either(
                    "give the others the \(name) of \(node.name)",
                    "让其他节点使用 \(node.name) 的 \(name)"
                ),
                steps: others.flatMap { steps(on: $0, from: usual, to: value) }
            ),
        ]
        return ProcedureResult(options: options)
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
        var step = RepairStep(
            finding,
            on: node.name,
            "and the password of that user",
            .set("masterauth", usual.word),
            risk: .disruptive
        )
        step.undo = .set("masterauth", node.previous("masterauth"))
        return [step]
    }
}
