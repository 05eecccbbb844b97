import ClusterModel
import Deployment
import Diagnosis
import Examination
import Gate

/// Replaces the steps of a plan that must not run with advice, and records the risk of the other steps.
///
/// No plan is shown or run without this review. It uses only the examination, and refuses a step for these reasons:
/// 1. The step rewrites a config file that its server does not have, or that its container would lose.
/// 2. The scan shows that the server would reject the command, which is disabled or denied to rcdoctor's user.
/// 3. The step rewrites a file, and would erase edits that the server has not loaded, expose a password, or save
///    an option that is meant for one start.
/// 4. The ``Gate`` refuses the step, in the state that the earlier steps of the plan will leave.
///
/// For the first three reasons, a rewrite is removed alone, because the running values can still change. As an
/// exception, a rewrite that the server would reject stays in the plan if it has to save a new role.
///
/// Any other refused step is removed together with all steps of its findings. If it is marked as dispensable, only the
/// dispensable steps on its node are removed. The repairs of other findings remain, but a command such as `drain` or
/// `set` fails as a whole if the review has `refusals`.
///
/// The review also adds the saves that the migrations of any plan need.
///
/// The steps that remain are checked again right before they run, by `StepPreconditions`.
struct PlanReview {
    /// The plan with its risks, and with advice in place of the steps that must not run.
    private(set) var plan: RepairPlan
    /// Why steps were removed.
    private(set) var refusals: [GateRefusal] = []
    /// The edits in config and ACL files that a removed rewrite would have erased (reason 3).
    ///
    /// The executor's type `PendingEdits` is not involved; it preserves such edits during a Sentinel failover.
    private(set) var endangeredEdits: [UnloadedEdits] = []
    private let examination: Examination

    init(of proposed: RepairPlan, in examination: Examination) {
        plan = proposed
        self.examination = examination
        guard !plan.isEmpty else { return }
        let gate = makeGate()
        let rewrites = RewriteReview(examination: examination)

        rewrites.replaceRewritesInContainers(in: &plan)
        rewrites.replaceRewritesWithoutFile(in: &plan)
        replaceCommandsThatServersReject()
        if plan.steps.contains(where: \.action.rewritesFile) {
            let files = gate.deployment.files
            refusals += rewrites.replaceHarmfulRewrites(in: &plan, files: files)
            endangeredEdits = rewrites.replaceRewritesThatEraseEdits(in: &plan, files: files)
            plan.omitCommandLinePasswords(in: examination, files: files)
        }
        plan.addSaves(in: gate.deployment, language: gate.language)
        refusals += plan.assessRisks(with: gate)
        renderAdvice(with: gate)
    }

    /// Creates the gate, with a key count for each slot that an undo unassigns.
    ///
    /// A scan counts only the keys of doubtful slots. The other slots are assumed to be empty here, and the executor
    /// counts their keys before the step runs.
    private func makeGate() -> Gate {
        var gate = Gate(examination)
        for step in plan.steps where step.origin == .request(.undo) {
            guard case .deleteSlots(let slots) = step.action else { continue }
            let zeroCounts = slots.map { slot in (slot, 0) }
            for master in gate.deployment.clusterMasters {
                gate.deployment[master.name]?.counts.merge(zeroCounts) { counted, _ in counted }
            }
        }
        return gate
    }

    /// Replaces the steps whose command is disabled or denied with advice to make the change manually.
    private mutating func replaceCommandsThatServersReject() {
        guard !plan.steps.isEmpty else { return }
        let deployment = examination.deployment
        var rejections: [(step: RepairStep, command: RefusedCommand)] = []
        var nodesWithRejectedChange: Set<NodeName> = []
        for step in plan.steps {
            guard let command = deployment.refusedCommand(in: step) else { continue }
            rejections.append((step, command))
            if !step.action.rewritesFile { nodesWithRejectedChange.insert(step.node) }
        }

        for (step, command) in rejections {
            if step.action.rewritesFile {
                removeRejectedRewrite(step, isChangeRejectedToo: nodesWithRejectedChange.contains(step.node))
            } else {
                plan.steps.removeAll { $0.isDropped(with: step) }
                refusals.append(.refusedCommand(step.node, name: command.name))
                adviseToRunManually(step)
            }
        }
    }

    /// Removes a rewrite that its server would reject, unless the rewrite has to save a new role.
    private mutating func removeRejectedRewrite(_ rewrite: RepairStep, isChangeRejectedToo: Bool) {
        // A restart would revert an unsaved role and lose writes, so the repair has to try, and end with an error.
        let savesRole = plan.steps.contains { $0.node == rewrite.node && $0.action.changesSavedRole }
        if savesRole { return }
        plan.steps.removeAll { $0.isSameWork(as: rewrite) }
        // A rejected change gets its own advice, and leaves nothing to save.
        if !isChangeRejectedToo { adviseToRunManually(rewrite) }
    }

    private mutating func adviseToRunManually(_ step: RepairStep) {
        let instruction = Instruction(replacing: step, in: examination.language)
        plan.advice.append(RepairPlan.Advice(about: step, instruction: instruction))
    }

    /// Turns the actions of the advice into shell commands, which pass the gate too.
    private mutating func renderAdvice(with gate: Gate) {
        guard !plan.advice.isEmpty else { return }
        var adviceGate = AdviceGate(AdviceFacts(examination), gate: gate)
        let findings = examination.findingsByID
        for (index, advice) in plan.advice.enumerated() {
            plan.advice[index].steps = adviceGate.render(advice.steps, for: findings[advice.finding])
        }
    }
}

extension RepairPlan {
    /// Records the gate's verdict in each step, and replaces the repairs that have a refused step with advice.
    ///
    /// - Returns: the refusals, in the order of the steps.
    @discardableResult
    mutating func assessRisks(with initialGate: Gate) -> [GateRefusal] {
        var gate = initialGate
        // The verdicts on the steps that have passed, which are the first steps of the plan.
        var verdicts: [Gate.Verdict] = []
        var refusals: [GateRefusal] = []
        var explainedReasonsByOrigin: [String: Set<String>] = [:]
        while verdicts.count < steps.count {
            let step = steps[verdicts.count]
            var verdict = gate.evaluate(step)
            if step.ordering.isBestEffort, let refusal = verdict.refusal {
                // The executor asks again, and names the step as undone if the obstacle remains.
                verdict.refusals = []
                verdict.warnings.append(refusal.text(in: gate.language))
            }
            guard let refusal = verdict.refusal else {
                verdicts.append(verdict)
                for action in step.precedingSettings + [step.action] { gate.apply(action, on: step.node) }
                continue
            }

            refusals.append(refusal)
            let reason = refusal.text(in: gate.language)
            let isNewReason = explainedReasonsByOrigin[step.origin.label, default: []].insert(reason).inserted
            if isNewReason {
                let startOfCommand = step.command.prefix(6).shown
                let lead = "rcdoctor will not run \(startOfCommand) on \(step.node). "
                advice.append(Advice(about: step, text: lead + reason))
            }
            let removesPassedStep = steps.prefix(verdicts.count).contains { $0.isDropped(with: step) }
            steps.removeAll { $0.isDropped(with: step) }
            if removesPassedStep {
                // The verdicts so far may depend on the removed step, so start again.
                gate = initialGate
                verdicts = []
            }
        }
        record(verdicts)
        removeNeedlessSaves()
        remedies = initialGate.objection(to: verdicts.flatMap(\.receiverDifferences)).commands
        return refusals
    }

    /// Copies each verdict to its step; a dataset or a backup is listed only under the first step that it applies to.
    private mutating func record(_ verdicts: [Gate.Verdict]) {
        var listedReasons: Set<String> = []
        var listedBackups: Set<NodeName> = []
        for (index, verdict) in verdicts.enumerated() {
            let newReasons = (verdict.proofs + verdict.reasons).filter { listedReasons.insert($0).inserted }
            let newBackups = verdict.datasetsToBackUp.map(\.node).filter { listedBackups.insert($0).inserted }
            var step = steps[index]
            step.risk = max(step.risk, verdict.risk)
            step.impact.dataAtRisk = newReasons.isEmpty ? nil : newReasons.joined(separator: " ")
            let isItselfABackup = step.action == .saveCopy
            step.impact.backedUpNodes = isItselfABackup ? [] : newBackups
            step.impact.writePause = verdict.pause
            step.impact.mayChangeFileMode = verdict.mayChangeFileMode
            for warning in verdict.warnings { step.impact.add(warning: warning) }
            steps[index] = step
        }
    }
}

extension Examination {
    var findingsByID: [String: Finding] {
        Dictionary(diagnosis.findings.map { ($0.id, $0) }) { first, _ in first }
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
