import ClusterModel
import Deployment
import Diagnosis
package import Examination
import Gate
import Localization
import RuleFormat

/// Turns the findings of an examination into a plan.
///
/// ``Recovery`` proposes the steps for the members that are down, and ``FindingPlanner`` those for the other findings.
/// The planner combines these steps, and passes them to ``PlanReview``, which removes the steps that must not run.
///
/// Planning sends nothing and never throws: a procedure that may not act gives advice instead of steps.
package struct RepairPlanner {
    private let examination: Examination
    private let selection: Selection?
    private let recovery: Recovery
    private var plan = RepairPlan()

    /// Plans the repairs for all findings, ordered by stage and checked by the gate.
    ///
    /// - Parameter selection: limits the plan to one rule, and includes the steps of its choices.
    package static func plan(_ examination: Examination, only selection: Selection? = nil) -> RepairPlan {
        var planner = RepairPlanner(examination, selection: selection)
        return planner.makePlan()
    }

    /// What a person can do about findings whose steps have failed.
    package static func advice(_ findings: Set<String>, in examination: Examination) -> RepairPlan {
        var plan = RepairPlan()
        let facts = AdviceFacts(examination)
        for finding in examination.diagnosis.findings where findings.contains(finding.id) {
            plan.advise(finding, steps: facts.advice(for: finding))
        }
        return PlanReview(of: plan, in: examination).plan
    }

    private init(_ examination: Examination, selection: Selection?) {
        self.examination = examination
        self.selection = selection
        // Nil stands for a recovery that `--only` does not limit.
        var selectedFindings: [Finding]?
        if let selection {
            selectedFindings = examination.diagnosis.unmutedFindings.filter { finding in
                finding.rule.id == selection.rule && finding.isForRecovery
            }
        }
        recovery = Recovery(examination, selected: selectedFindings)
    }

    private mutating func makePlan() -> RepairPlan {
        let recoveryPlan = recovery.plan()
        var findingPlanner = FindingPlanner(
            examination,
            selection: selection,
            leftToRecovery: findingsLeftToRecovery(recoveryPlan)
        )
        plan = findingPlanner.makePlan()
        if selection == nil {
            plan.postponeDefeatedRepairs(in: examination)
            postponeRepairsUntilBackup()
        }
        plan.steps = recoveryPlan.steps + plan.steps
        plan.advice += recoveryPlan.advice

        adviseIfRepairsAreBlocked()
        resolveReplicaConflicts()
        replaceManagedStepsWithAdvice()
        dropRepeatedPasswordEdits()
        plan.steps = StepMerger.merge(plan.steps)
        if let lost = examination.lost { plan.steps.removeAll { lost.contains($0.node) } }
        plan = PlanReview(of: plan, in: examination).plan
        // A plan for `--only` gets no extra backups and no next step.
        guard selection == nil else { return plan }

        setAsideNotices()
        // These backups are added after the review, because they are needed most where the repair itself is refused.
        let pendingSyncs = PendingSyncs(recovery)
        plan.steps = pendingSyncs.backups + plan.steps
        guard examination.kind == .live else { return plan }

        let requests = OperatorRequests(recovery, planned: plan.steps).all
        if !requests.isEmpty { postponeDestructiveStepsWhileMembersAreAbsent() }
        for request in requests { addAdvice(from: request.step) }
        let chooser = NextStepChooser(
            plan: plan,
            recovery: recovery,
            requests: requests,
            choices: findingPlanner.choices
        )
        plan.next = chooser.step(isBackupUrgent: pendingSyncs.isImminent)
        return plan
    }

    /// The IDs of the findings about absent members, and of the root causes whose consequences the recovery repairs.
    private func findingsLeftToRecovery(_ recoveryPlan: RepairPlan) -> Set<String> {
        var ids = Set(recovery.absent.flatMap(recovery.findings).map(\.id))
        let repaired = Set(recoveryPlan.steps.flatMap(\.findings))
        for problem in examination.diagnosis.problems {
            let hasRepairedConsequence = problem.consequences.contains { repaired.contains($0.id) }
            if hasRepairedConsequence { ids.formUnion(problem.findings.map(\.id)) }
        }
        return ids
    }

    // MARK: - Before the review

    private mutating func postponeRepairsUntilBackup() {
        for finding in examination.repairsAwaitingBackup {
            plan.steps.removeAll { $0.findings.contains(finding.id) }
            let message = examination.language.localized("This repair waits for the backup of the source's RDB file.")
            plan.advise(finding, message: message)
        }
    }

    private mutating func adviseIfRepairsAreBlocked() {
        guard let blocker = examination.diagnosis.blockers.first(where: { $0.blocks(.repairs) }) else { return }
        let message = examination.language.localized("Automatic repairs are disabled until this problem is resolved.")
        plan.advise(blocker, message: message)
    }

    /// Keeps only the first finding's step where several findings would give one replica different masters.
    private mutating func resolveReplicaConflicts() {
        var firstStepByReplica: [NodeName: RepairStep] = [:]
        var contestedReplicaByFinding: [String: NodeName] = [:]
        for step in plan.steps where step.isReplicate {
            guard let first = firstStepByReplica[step.node] else {
                firstStepByReplica[step.node] = step
                continue
            }
            guard let finding = step.findings.first else { continue }
            let isConflict = finding != first.findings.first && step.action != first.action
            if isConflict { contestedReplicaByFinding[finding] = step.node }
        }
        plan.steps.removeAll { step in
            guard step.isReplicate, let finding = step.findings.first else { return false }
            return contestedReplicaByFinding[finding] != nil
        }
        for finding in examination.diagnosis.findings {
            guard let node = contestedReplicaByFinding[finding.id] else { continue }
            plan.advise(finding, message: "Another repair needs \(node) first. Run rcdoctor fix again afterwards.")
        }
    }

    /// Describes the changes to managed servers as advice, because only their service can configure and restart them.
    private mutating func replaceManagedStepsWithAdvice() {
        let managed = Set(examination.deployment.queried.filter { $0.managedService != nil }.map(\.name))
        for step in plan.steps where managed.contains(step.node) {
            // A rewrite changes no setting, so it is removed without advice.
            if step.action.rewritesFile { continue }
            let instruction = Instruction(replacing: step, in: examination.language)
            for finding in step.findings {
                plan.advice.append(RepairPlan.Advice(rule: step.origin.label, finding: finding, steps: [instruction]))
            }
        }
        plan.steps.removeAll { managed.contains($0.node) }
    }

    /// Keeps the first edit of each password in a file; a later one would replace the master's password with another.
    private mutating func dropRepeatedPasswordEdits() {
        var editedSettingsByFile: [String: Set<String>] = [:]
        plan.steps = plan.steps.filter { step in
            guard let fileStep = step.edit, case .copySecret(let setting, _, _) = fileStep.edit else { return true }
            let isFirstEdit = editedSettingsByFile[fileStep.file, default: []].insert(setting).inserted
            return isFirstEdit
        }
    }

    // MARK: - After the review

    /// Moves the advice for notices to `noticeAdvice`, except for notices that have steps or block all repairs.
    private mutating func setAsideNotices() {
        let notices = examination.diagnosis.findings.filter { $0.severity == .notice && !$0.blocks(.repairs) }
        let noticesWithoutSteps = Set(notices.map(\.id)).subtracting(plan.steps.flatMap(\.findings))
        plan.noticeAdvice = plan.advice.filter { noticesWithoutSteps.contains($0.finding) }
        plan.advice.removeAll { noticesWithoutSteps.contains($0.finding) }
    }

    /// Removes the destructive steps of other repairs, which may be harmless or needless once the members are back.
    private mutating func postponeDestructiveStepsWhileMembersAreAbsent() {
        // Only an ID is left of a ghost, so the repairs don't wait for ghosts.
        if recovery.absent.allSatisfy(\.isGhost) { return }
        plan = plan.withoutDestructive(examination) { step in !step.ordering.isPartOfRecovery }
    }

    /// Lists what the recovery needs from the operator under the root causes that it concerns.
    private mutating func addAdvice(from request: NextStep) {
        for finding in examination.diagnosis.findings where request.findings.contains(finding.id) {
            let isRootCause = finding.causedBy == nil
            if isRootCause, finding.isForRecovery { plan.advise(finding, steps: request.advice) }
        }
    }
}

extension RepairPlan {
    mutating func advise(_ finding: Finding, message: String) { advise(finding, steps: [Instruction(message)]) }

    /// Adds advice for a finding, unless another finding of its rule has the same advice.
    mutating func advise(_ finding: Finding, steps: [Instruction]) {
        let isRepeated = advice.contains { $0.rule == finding.rule.id && $0.steps == steps }
        guard !steps.isEmpty, !isRepeated else { return }
        advice.append(Advice(rule: finding.rule.id, finding: finding.id, steps: steps))
    }
}

extension Instruction {
    /// Advice to make the change of a step manually.
    init(replacing step: RepairStep, in language: Language) {
        let action: Action =
            switch step.action {
            case .set(let name, let value): Action(.set, arguments: [name, value.shown], on: [step.node])
            case .move(let move): Action(.run, arguments: ["MIGRATE"], on: [move.source.node])
            default: Action(.run, arguments: step.command.map(\.shown), on: [step.node])
            }
        self.init(language.localized("To \(step.title):"), actions: [action])
        // The command may contain a masked password.
        isOptional = true
    }
}
