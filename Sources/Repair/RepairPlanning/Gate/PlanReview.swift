import ClusterModel
import Derivations
import Diagnosis
import Examination
import Facts
import Hosts
import Localization
import Nodes
import RuleFormat
import Rules

/// Passes a complete plan through the gate; no plan is shown or run without this review.
struct PlanReview {
    /// The plan with its risks, and with advice in place of the steps that must not run.
    private(set) var plan: RepairPlan
    /// Why steps were removed.
    private(set) var refusals: [GateRefusal] = []
    /// Why rewrites of files were removed; the running values still change.
    private(set) var pendingEdits: [UnloadedEdits] = []
    private let examination: Examination

    init(of plan: RepairPlan, in examination: Examination) {
        self.plan = plan
        self.examination = examination
        guard !plan.isEmpty else { return }
        var gate = Gate(examination)
        deferKeyCounts(in: &gate)
        adviseOnContainerSettings()
        dropRewritesWithoutFile()
        replaceRefusedCommands()
        protectPendingEdits(known: gate.state.facts)
        refusals += self.plan.assessRisks(with: gate)
        renderAdvice(with: gate)
    }

    /// Leaves the key counts of an undo to the executor, because a scan counts only the keys of doubtful slots.
    private func deferKeyCounts(in gate: inout Gate) {
        for step in plan.steps where step.origin == .request(.undo) {
            guard case .deleteSlots(let slots) = step.action else { continue }
            for (owner, _) in gate.state.masters {
                gate.state.nodes[owner]?.counts.merge(slots.map { ($0, 0) }) { counted, _ in counted }
            }
        }
    }

    private var findingsByID: [String: Finding] {
        Dictionary(examination.diagnosis.findings.map { ($0.id, $0) }) { first, _ in first }
    }

    private mutating func renderAdvice(with gate: Gate) {
        guard !plan.advice.isEmpty else { return }
        var adviceGate = AdviceGate(AdviceFacts(examination), gate: gate)
        let findings = findingsByID
        for (index, advice) in plan.advice.enumerated() {
            plan.advice[index].steps = adviceGate.render(advice.steps, for: findings[advice.finding])
        }
    }

    /// Replaces the steps that a server would refuse with advice, and drops the steps that depend on them.
    private mutating func replaceRefusedCommands() {
        guard !plan.steps.isEmpty else { return }
        let commands = RefusedCommands(examination)
        let refused = plan.steps.compactMap { step in commands.refusal(of: step).map { (step: step, reason: $0) } }
        for (step, reason) in refused {
            if step.action.rewritesFile {
                // A restart would revert an unsaved role and lose writes, so the repair has to end with an error.
                if plan.steps.contains(where: { $0.node == step.node && $0.action.changesSavedRole }) { continue }
                // The running values can still change, even if they can't be saved.
                plan.steps.removeAll { $0.node == step.node && $0.action == step.action }
                let followsRefusedChange = refused.contains {
                    $0.step.node == step.node && !$0.step.action.rewritesFile
                }
                if followsRefusedChange { continue }
            } else {
                plan.steps.removeAll { $0.isDropped(with: step) }
                refusals.append(.refusedCommand(step.node, name: reason.name))
            }
            let advice = Instruction(replacing: step, in: examination.language)
            plan.advice.append(
                RepairPlan.Advice(rule: step.origin.label, finding: step.findings.first ?? "", steps: [advice])
            )
        }
    }

    // MARK: - Changes that can't be saved

    /// Replaces rewrites that a container would lose with advice on what to change; rcdoctor never edits a deployment.
    private mutating func adviseOnContainerSettings() {
        guard !examination.hosts.containers.isEmpty else { return }
        for (node, steps) in Dictionary(grouping: plan.steps, by: \.node).sorted(by: { $0.key < $1.key }) {
            guard let origin = SettingOrigin(of: node, examination: examination),
                let save = steps.last(where: { origin.isSave($0.action) })
            else { continue }
            plan.steps.removeAll { $0.node == node && origin.isEphemeral($0.action) }
            // Once the Secret is updated, the server gets the correct passwords at its next start.
            let lasting = steps.filter { !examination.hosts.hasChangedSecret || !$0.action.changesPassword }
            if lasting.count < steps.count, lasting.allSatisfy({ $0.action == .rewriteConfig }) { continue }
            for step in origin.advice(toPersist: lasting.map(\.action))
            where !plan.advice.contains(where: { $0.steps == [step] }) {
                plan.advice.append(
                    RepairPlan.Advice(rule: save.origin.label, finding: save.findings.first ?? "", steps: [step])
                )
            }
        }
    }

    private mutating func dropRewritesWithoutFile() {
        let rewrites = plan.steps.filter { $0.action == .rewriteConfig }
        let fileless = rewrites.filter { examination.member($0.node)?.info?["config_file"]?.isEmpty == true }
        let dropped = Set(fileless.map(\.node))
        if let first = fileless.first {
            let text =
                "\(dropped.sorted().joined(separator: ", ")) \(dropped.count == 1 ? "runs" : "run") without a config file, so "
                + "CONFIG REWRITE can't persist the changes. Add them to the file used for the next start."
            plan.advice.append(RepairPlan.Advice(about: first, text: text))
        }
        plan.steps.removeAll { $0.action == .rewriteConfig && dropped.contains($0.node) }
    }

    /// Records what each rewrite may change in its file, and replaces it with advice if it would change more.
    private mutating func protectPendingEdits(known facts: ScanFacts) {
        guard plan.steps.contains(where: \.action.rewritesFile), let files = facts.files else { return }
        let stepsByNode = Dictionary(grouping: plan.steps, by: \.node)
        let findings = findingsByID
        var kept: [RepairStep] = []
        for var step in plan.steps {
            if step.action.rewritesFile {
                let entries = stepsByNode[step.node, default: []].flatMap { $0.intendedEntries(given: findings) }
                var rewrite = files.rewrite(by: step.action, on: step.node, changing: entries)
                if mustKeepDeletedLines(step) { rewrite.adds = [] }
                if let edits = files.objection(to: step.action, on: step.node, permitting: rewrite) {
                    guard !pendingEdits.contains(edits) else { continue }
                    pendingEdits.append(edits)
                    plan.advice.append(RepairPlan.Advice(about: step, text: edits.text(in: examination.language)))
                    continue
                }
                // If an earlier run could check the file, the step must not run without that check.
                if step.parameters.fileRewrite?.wasRead == true { rewrite.wasRead = true }
                step.parameters.fileRewrite = rewrite
                let note = rewrite.wasRead ? files.note(on: step.action, at: step.node) : unreadFileWarning
                step.impact.warning = note ?? step.impact.warning
            }
            kept.append(step)
        }
        plan.steps = kept
    }

    /// Whether a rewrite undoes an earlier one, so that an entry which the file lacks now may have been deleted by hand.
    ///
    /// An indivisible undo only notes such entries, because a refusal would also leave the running values unchanged.
    private func mustKeepDeletedLines(_ rewrite: RepairStep) -> Bool {
        guard case .undo(let request)? = plan.maintenance else { return false }
        return !request.isIndivisible && rewrite.parameters.mayHaveNothingToUndo != true
    }

    private var unreadFileWarning: String {
        let language = examination.language
        let warning = language.localized(
            "rcdoctor could not read the file, and will overwrite any edits that the server has not loaded"
        )
        return examination.hosts.allContainers.isEmpty
            ? warning + language.localized(" (--ssh checks the file)") : warning
    }
}

extension RepairStep {
    /// The entries that the step or its findings are about, and that a rewrite is therefore meant to replace.
    fileprivate func intendedEntries(given findingsByID: [String: Finding]) -> [ConfigEntry] {
        // An undo must not replace an entry that someone has edited since.
        if origin == .request(.undo) { return parameters.fileRewrite?.changes ?? [] }
        let roleOrigins: [StepOrigin.Request] = [.replaceLostNodes, .drain, .spread, .failover]
        let changesRoles = roleOrigins.contains { origin == .request($0) }
        let names = changesRoles ? ["replicaof"] : findings.compactMap { findingsByID[$0]?.row["name"]?.text }
        let changes = actions + names.map { .set($0, .text("")) }
        return changes.flatMap(\.changedEntries) + (parameters.fileRewrite?.changes ?? [])
    }
}

extension Action {
    /// Whether the action changes a role that only the config file keeps across a restart.
    fileprivate var changesSavedRole: Bool {
        switch self {
        case .promote, .replicaOf, .switchOver: true
        default: false
        }
    }
}
