import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import Hosts
import Localization
import Rules

/// Replaces CONFIG REWRITE and ACL SAVE with advice where they would be useless or harmful; a part of ``PlanReview``.
struct RewriteReview {
    let examination: Examination

    /// Replaces rewrites that a container would lose with advice on what to change; rcdoctor never edits a deployment.
    func replaceRewritesInContainers(in plan: inout RepairPlan) {
        guard !examination.hosts.containers.isEmpty else { return }
        let stepsByNode = Dictionary(grouping: plan.steps, by: \.node)
        for (node, steps) in stepsByNode.sorted(by: { $0.key < $1.key }) {
            guard let origin = SettingOrigin(of: node, examination: examination),
                let lastSave = steps.last(where: { origin.isSave($0.action) })
            else { continue }
            plan.steps.removeAll { $0.node == node && origin.isEphemeral($0.action) }
            guard let actions = actionsToPersist(among: steps.map(\.action)) else { continue }
            for instruction in origin.advice(toPersist: actions) {
                let isRepeated = plan.advice.contains { $0.steps == [instruction] }
                if !isRepeated { plan.advice.append(RepairPlan.Advice(about: lastSave, instruction: instruction)) }
            }
        }
    }

    /// The actions that the operator has to persist in the deployment; nil if its Secret already has all the changes.
    private func actionsToPersist(among actions: [Action]) -> [Action]? {
        // Once the Secret is updated, the server gets the correct passwords at its next start.
        let secretHasNewPasswords = examination.hosts.hasChangedSecret && actions.contains(where: \.changesPassword)
        guard secretHasNewPasswords else { return actions }
        let otherActions = actions.filter { !$0.changesPassword }
        let changesOnlyPasswords = otherActions.allSatisfy { $0 == .rewriteConfig }
        return changesOnlyPasswords ? nil : otherActions
    }

    /// Replaces the CONFIG REWRITE of all servers that run without a config file with one piece of advice.
    func replaceRewritesWithoutFile(in plan: inout RepairPlan) {
        let rewrites = plan.steps.filter { $0.action == .rewriteConfig && runsWithoutConfigFile($0.node) }
        guard let firstRewrite = rewrites.first else { return }
        let nodes = Set(rewrites.map(\.node))
        let verb = nodes.count == 1 ? "runs" : "run"
        let text =
            "\(nodes.sorted().joined(separator: ", ")) \(verb) without a config file, so CONFIG REWRITE can't "
            + "persist the changes. Add them to the file used for the next start."
        plan.advice.append(RepairPlan.Advice(about: firstRewrite, text: text))
        plan.steps.removeAll { $0.action == .rewriteConfig && nodes.contains($0.node) }
    }

    /// Replaces a harmful rewrite with advice, if rcdoctor can't edit the file instead.
    ///
    /// - Returns: why rewrites were removed.
    func replaceHarmfulRewrites(in plan: inout RepairPlan, files: ConfigEdits) -> [GateRefusal] {
        let unread = plan.steps.filter {
            $0.action == .rewriteConfig && !files.hasReadFile(of: $0.node, for: $0.action.savedFile)
        }
        return unread.grouped(by: \.node).compactMap(\.first).compactMap { step in
            guard let name = examination.settingHarmedByRewrite(on: step.node) else { return nil }
            let refusal = GateRefusal.oneTimeOption(step.node, setting: name)
            plan.steps.removeAll { $0.isSameWork(as: step) }
            plan.advice.append(RepairPlan.Advice(about: step, text: refusal.text(in: examination.language)))
            return refusal
        }
    }

    private func runsWithoutConfigFile(_ node: NodeName) -> Bool {
        guard let path = examination.deployment.running(node)?.configFile else { return false }
        return path.isEmpty
    }

    /// Records what each rewrite may change in its file, and replaces the rewrite with advice if it would change more.
    ///
    /// - Returns: the edits that the removed rewrites would have erased.
    func replaceRewritesThatEraseEdits(in plan: inout RepairPlan, files: ConfigEdits) -> [UnloadedEdits] {
        let stepsByNode = Dictionary(grouping: plan.steps, by: \.node)
        let findings = examination.findingsByID
        var endangeredEdits: [UnloadedEdits] = []
        var keptSteps: [RepairStep] = []
        for step in plan.steps {
            guard step.action.rewritesFile else {
                keptSteps.append(step)
                continue
            }
            let entries = stepsByNode[step.node, default: []].flatMap { $0.intendedEntries(given: findings) }
            var permitted = files.rewrite(by: step.action, on: step.node, changing: entries)
            if mustKeepDeletedLines(step, in: plan) { permitted.adds = [] }

            if let edits = files.objection(to: step.action, on: step.node, permitting: permitted) {
                if endangeredEdits.contains(edits) { continue }
                endangeredEdits.append(edits)
                plan.advice.append(RepairPlan.Advice(about: step, text: edits.text(in: examination.language)))
            } else {
                keptSteps.append(limit(step, to: permitted, files: files))
            }
        }
        plan.steps = keptSteps
        return endangeredEdits
    }

    /// Whether a rewrite must not add the entries that the server has and its file lacks.
    ///
    /// That applies to the undo of an earlier rewrite, after which someone may have deleted these entries by hand. An
    /// indivisible undo is exempt, because its refusal would also leave the running values unchanged.
    private func mustKeepDeletedLines(_ rewrite: RepairStep, in plan: RepairPlan) -> Bool {
        guard case .undo(let request)? = plan.maintenance else { return false }
        if request.isIndivisible { return false }
        let earlierRewriteHasRun = !rewrite.parameters.mayHaveNothingToUndo
        return earlierRewriteHasRun
    }

    /// Returns the step with the changes that the executor will permit in its file, and with any warning about them.
    private func limit(_ rewrite: RepairStep, to permitted: FileRewrite, files: ConfigEdits) -> RepairStep {
        var permitted = permitted
        // If an earlier run could check the file, the step must not run without that check.
        if let earlier = rewrite.parameters.fileRewrite, earlier.wasRead { permitted.wasRead = true }
        permitted.savesPasswords = rewrite.parameters.fileRewrite?.savesPasswords
        var step = rewrite
        step.parameters.fileRewrite = permitted
        if !permitted.wasRead {
            step.impact.warning = unreadFileWarning
        } else if let note = files.note(on: step.action, at: step.node, in: examination.language) {
            step.impact.warning = note
        }
        return step
    }

    private var unreadFileWarning: String {
        let language = examination.language
        let warning = language.localized(
            "rcdoctor could not read the file, and will overwrite any edits that the server has not loaded"
        )
        guard examination.hosts.allContainers.isEmpty else { return warning }
        return warning + language.localized(" (--ssh checks the file)")
    }
}

extension RepairStep {
    /// The entries that the step or its findings are about, and that a rewrite is therefore meant to replace.
    fileprivate func intendedEntries(given findingsByID: [String: Finding]) -> [ConfigEntry] {
        let recordedEntries = parameters.fileRewrite?.changes ?? []
        let settingNames: [String]
        switch origin {
        case .request(.undo):
            // An undo must not replace an entry that someone has edited since.
            return recordedEntries
        case .request(.replaceLostNodes), .request(.drain), .request(.spread), .request(.failover):
            settingNames = ["replicaof"]
        default:
            // A finding about a setting has that setting in its column `name`.
            settingNames = findings.compactMap { id in findingsByID[id]?.row["name"]?.text }
        }
        // Only the names of these settings matter, so the value is a placeholder.
        let settingActions = settingNames.map { name in Action.set(name, .text("")) }
        return (actions + settingActions).flatMap(\.changedEntries) + recordedEntries
    }
}
