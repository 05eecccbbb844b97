import ClusterModel
import Deployment
import Diagnosis
import Gate
import RuleFormat

/// Turns changes of settings into ordered steps that apply, verify and persist them.
struct SettingSteps {
    let origin: StepOrigin
    let finding: String
    /// The title of each CONFIG SET.
    let title: String

    /// The steps for the changes; a value that is in effect already is only persisted.
    func steps(for changes: [SettingChange]) -> [RepairStep] {
        let byServer = changes.ordered.grouped { $0.node }
        // Until appendonly is persisted, a restart loads the wrong file, so each server is completed before the next.
        if changes.contains(where: { $0.setting == .appendonly }) {
            return byServer.flatMap { $0.map(apply) + [persist($0)] }
        }
        return byServer.joined().filter(\.isNeeded).map(apply) + byServer.map(persist)
    }

    func step(_ action: Action, on node: NodeName, title: String) -> RepairStep {
        RepairStep(origin: origin, findings: [finding], title: title, node: node, action: action, risk: .safe)
    }

    private func apply(_ change: SettingChange) -> RepairStep {
        var step = step(.set(change.nameOnServer, .text(change.new)), on: change.node, title: title)
        step.guards = change.hasValue(in: [change.old, change.new].compactMap(\.self))
        step.verification.checks =
            step.action.completion(on: step.node).map { [$0] } ?? change.hasValue(in: [change.new])
        if change.isNeeded, let old = change.old { step.undo = Undo(.set(change.nameOnServer, .text(old))) }
        return step
    }

    /// Persists the changes of one server; the guards fail if a restart has reverted them.
    private func persist(_ changes: [SettingChange]) -> RepairStep {
        var step = step(.rewriteConfig, on: changes[0].node, title: "persist the change")
        step.guards = changes.flatMap { $0.hasValue(in: [$0.new]) }
        let names = changes.flatMap { ConfigName.synonyms(of: $0.name) }
        step.parameters.fileRewrite = FileRewrite(changes: names.map(ConfigEntry.setting))
        step.undo = Undo(.rewriteConfig, runsLast: true)
        return step
    }
}

extension SettingSteps {
    init(for finding: Finding, title: String) {
        self.init(origin: .rule(id: finding.rule.id), finding: finding.id, title: title)
    }
}

extension SettingChange {
    /// The condition on the running value.
    fileprivate func hasValue(in values: [String]) -> [Condition] {
        let words = values.withoutDuplicates.map(CommandWord.text)
        return [Condition(node, kind: .config(name: nameOnServer, oneOf: words))]
    }
}
