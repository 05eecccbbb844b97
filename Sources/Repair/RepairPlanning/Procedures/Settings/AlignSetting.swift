import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Localization
import RuleFormat
import Rules

/// Changes a node's setting to the majority value, or applies this node's value to the other nodes.
struct AlignSetting: Procedure {
    static let name = "align-setting"
    static let stage = RepairStage.settings
    static let columns: [[String]] = [["name", "node", "usual", "value"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        let deployment = examination.deployment
        guard let node = deployment.running(finding.row["node"]?.nodeName), let name = finding.row["name"]?.text,
            let value = finding.row["value"]?.text, let usual = finding.row["usual"]?.text
        else { return ProcedureResult() }
        guard SettingPurpose(of: name) != nil else { return ProcedureResult() }
        let builder = SettingSteps(for: finding, title: "use the same value as the other nodes")
        func align(_ nodes: [Server], from old: String, to new: String) -> [RepairStep] {
            let changes = nodes.compactMap { SettingChange(of: name, on: $0, from: old, to: new) }
            return builder.steps(for: changes).flatMap { step in
                guard step.setting != nil, let node = deployment.running(step.node) else { return [step] }
                var step = step
                step.risk = .disruptive
                guard name == "masteruser" else { return [step] }
                return password(for: new, finding: finding, node: node, in: examination) + [step]
            }
        }
        let others = deployment.peers(of: node).filter { $0[name] == usual }
        let options = [
            RepairOption(
                value: "\(name):\(usual)",
                title: finding.rule.language.localized("set \(name) on \(node.name) to match the other nodes"),
                steps: align([node], from: value, to: usual)
            ),
            RepairOption(
                value: "\(name):\(value)",
                title: finding.rule.language.localized("set \(name) on the other nodes to match \(node.name)"),
                steps: align(others, from: usual, to: value)
            ),
        ]
        return ProcedureResult(options: options)
    }

    /// The step that changes masterauth to match a new masteruser, if one is needed.
    private func password(
        for user: String,
        finding: Finding,
        node: Server,
        in examination: Examination
    ) -> [RepairStep] {
        let vault = examination.vault
        let usual: (word: CommandWord, password: Secret?)
        if let accepted = examination.acceptedPassword(
            for: user.isEmpty ? "default" : user,
            at: examination.deployment.servers
        ),
            accepted != .text("")
        {
            usual = (accepted.shown(as: "masterauth"), vault[accepted])
        } else if let word = examination.replicationPassword(of: user) {
            usual = (word.shown(as: "masterauth"), vault[word])
        } else if let other = examination.deployment.clusterMembers.first(where: {
            let masterUser = $0["masteruser"] ?? ""
            return masterUser == user
        }) {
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
            title: "set masterauth to the password of the new masteruser",
            action: .set("masterauth", usual.word),
            risk: .disruptive
        )
        step.undo = Undo(.set("masterauth", node.previousPassword(of: "masterauth")))
        return [step]
    }
}
