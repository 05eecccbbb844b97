import ClusterModel
import Derivations
import Diagnosis
package import Examination
import Facts
import Hosts
import Localization
import Nodes
import Platform
import RuleFormat
import Rules

/// Turns the findings of an examination into a plan.
///
/// Causes come first; a step that two findings require appears once. Choices become advice that shows the command to
/// select each option. A notice is repaired only if it is selected, or if it follows from a more severe problem.
///
/// The planner proposes, orders and merges steps; ``ProposalReview`` and ``PlanReview`` decide what is safe.
/// Planning sends nothing and never throws: a procedure that may not act gives advice instead of steps.
package struct RepairPlanner: Sendable {
    /// Plans the repairs for all findings, ordered by stage and checked by the gate.
    ///
    /// - Parameter selection: limits the plan to one rule, and includes the steps of its choices.
    package static func plan(_ examination: Examination, only selection: Selection? = nil) -> RepairPlan {
        var plan = RepairPlan(selection: selection)
        var handled: Set<String> = []
        // Findings of several rules may lead to the same choice.
        var offered: Set<[[CommandWord]]> = []
        var steps: [(stage: RepairStage, steps: [RepairStep])] = []
        lazy var facts = AdviceFacts(examination)
        var review = ProposalReview(in: examination)
        var choices: [String: [RepairOption]] = [:]
        let selected = selection.map { only in
            examination.diagnosis.unmutedFindings.filter { $0.rule.id == only.rule && $0.isForRecovery }
        }
        let recovery = Recovery(examination, selected: selected)
        // The advice of a rule knows nothing of the other members, and may contradict the recovery.
        var recovered = Set(recovery.absent.flatMap(recovery.findings).map(\.id))
        let restoring = recovery.plan()
        let restored = Set(restoring.steps.flatMap(\.findings))
        for problem in examination.diagnosis.problems
        where problem.consequences.contains(where: { restored.contains($0.id) }) {
            recovered.formUnion(problem.findings.map(\.id))
        }
        for problem in examination.diagnosis.problems {
            let causes = Set(problem.findings.map(\.id))
            for finding in problem.findings + problem.consequences where handled.insert(finding.id).inserted {
                guard selection == nil && !finding.isAdvisory || selection?.rule == finding.rule.id else { continue }
                let result = result(for: finding, in: examination, review: &review)
                let chosen = selection.flatMap { result.option(for: $0) }
                var own = chosen?.steps ?? result.steps
                for index in own.indices { own[index].customRuleFile = finding.rule.customFile }
                steps.append((stage(of: finding), own))
                // A procedure's advice is specific to this cluster, so it always applies.
                var advice = (result.advice.map { Instruction($0) } + result.instructions).map { [$0] }
                // Consequences disappear with their cause, so the rule's advice is for causes.
                let needsInput = result.options.contains { !$0.arguments.isEmpty }
                let isAdvised =
                    (needsInput || !advice.isEmpty) && examination.kind != .pasted && !examination.hasTemporaryInputs
                if own.isEmpty, !isAdvised, causes.contains(finding.id), !recovered.contains(finding.id) {
                    // A choice changes the same settings, with checks and an undo.
                    let isOffered = result.options.flatMap(\.steps).contains { $0.action.rewritesFile }
                    advice.append(
                        facts.advice(for: finding).filter { !isOffered || !$0.actions.contains(where: \.savesSettings) }
                    )
                }
                choices[finding.id] = result.offers(for: finding)
                let commands =
                    result.options.flatMap(\.steps).map { [.text($0.node.text)] + $0.command }
                    + result.options.map { $0.arguments.map(CommandWord.text) }
                if chosen?.steps.isEmpty != false, offered.insert(commands).inserted {
                    advice.insert(result.offer(for: finding, in: examination), at: 0)
                }
                let isChoice = finding.rule.fixKind == .choice && finding.rule.fixes.contains { $0.title != nil }
                for steps in advice {
                    plan.advise(finding, steps: steps, isChoice: isChoice || !result.options.isEmpty)
                }
            }
        }
        plan.steps = RepairStage.allCases.flatMap { stage in
            steps.filter { $0.stage == stage }.flatMap(\.steps)
        }
        if selection == nil { plan.postponeDefeatedRepairs(in: examination) }
        plan.steps = restoring.steps + plan.steps
        plan.advice += restoring.advice
        for blocker in examination.diagnosis.blockers.filter({ $0.blocks(.repairs) }).prefix(1) {
            let message = examination.language.localized(
                "Automatic repairs are disabled until this problem is resolved."
            )
            plan.advise(blocker, message: message)
        }
        resolveReplicaConflicts(&plan, in: examination)
        replaceManagedStepsWithAdvice(&plan, in: examination)
        dropRepeatedPasswordEdits(&plan)
        plan.steps = merged(plan.steps)
        plan.steps.removeAll { examination.lost?.contains($0.node) == true }
        plan = PlanReview(of: plan, in: examination).plan
        // Added after the gate, because a backup is needed most where the repair itself is refused.
        let pendingSyncs = PendingSyncs(recovery)
        if selection == nil {
            setAsideNotices(&plan, in: examination)
            plan.steps = pendingSyncs.backups + plan.steps
        }
        guard examination.kind == .live, selection == nil else { return plan }
        let requests = OperatorRequests(recovery, planned: plan.steps).all
        if !requests.isEmpty, !recovery.absent.allSatisfy(\.isGhost) {
            // These steps may be harmless, or needless, once the absent members are back.
            plan = plan.withoutDestructive(examination) { !$0.ordering.isPartOfRecovery }
        }
        for request in requests {
            for finding in examination.diagnosis.findings where request.step.findings.contains(finding.id) {
                if finding.causedBy == nil, finding.isForRecovery { plan.advise(finding, steps: request.step.advice) }
            }
        }
        let chooser = NextStepChooser(plan: plan, recovery: recovery, requests: requests, choices: choices)
        plan.next = chooser.step(isBackupUrgent: pendingSyncs.isImminent)
        return plan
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

    private static func stage(of finding: Finding) -> RepairStage {
        for fix in finding.rule.fixes {
            switch fix {
            case .procedure(let name, _, _):
                if let procedure = Procedures.named(name) { return type(of: procedure).stage }
            case .command(let command):
                return command.run.first == "CLUSTER" ? .roles : .settings
            case .advice: continue
            }
        }
        return .settings
    }

    /// Takes the advice for notices out of the plan, unless it explains their steps or why all repairs are disabled.
    private static func setAsideNotices(_ plan: inout RepairPlan, in examination: Examination) {
        let notices = examination.diagnosis.findings.filter { $0.severity == .notice && !$0.blocks(.repairs) }
        let unplanned = Set(notices.map(\.id)).subtracting(plan.steps.flatMap(\.findings))
        plan.noticeAdvice = plan.advice.filter { unplanned.contains($0.finding) }
        plan.advice.removeAll { unplanned.contains($0.finding) }
    }

    /// Managed servers are configured and restarted through their service, so describe the change instead of offering a
    /// command.
    private static func replaceManagedStepsWithAdvice(_ plan: inout RepairPlan, in examination: Examination) {
        let managed = Set(examination.sample.nodes.filter { $0.service != nil }.map(\.name))
        for step in plan.steps where managed.contains(step.node) && !step.action.rewritesFile {
            let advice = Instruction(replacing: step, in: examination.language)
            plan.advice += step.findings.map {
                RepairPlan.Advice(rule: step.origin.label, finding: $0, steps: [advice])
            }
        }
        plan.steps.removeAll { managed.contains($0.node) }
    }

    /// Keeps the first edit of each password in a file; a later one would replace the master's password with another.
    private static func dropRepeatedPasswordEdits(_ plan: inout RepairPlan) {
        var edited: Set<[String]> = []
        plan.steps = plan.steps.filter { step in
            guard let edit = step.edit, case .copySecret(let name, _, _) = edit.edit else { return true }
            return edited.insert([edit.file, name]).inserted
        }
    }

    /// A replica has only one master, so the first finding that needs the replica wins, and the other findings are
    /// re-examined afterwards.
    private static func resolveReplicaConflicts(_ plan: inout RepairPlan, in examination: Examination) {
        var taken: [NodeName: RepairStep] = [:]
        var waiting: [String: NodeName] = [:]
        for step in plan.steps where step.isReplicate {
            let first = taken[step.node] ?? step
            taken[step.node] = first
            guard let finding = step.findings.first, first.findings.first != finding, first.action != step.action else {
                continue
            }
            waiting[finding] = step.node
        }
        plan.steps.removeAll { $0.isReplicate && waiting[$0.findings.first ?? ""] != nil }
        for finding in examination.diagnosis.findings {
            guard let node = waiting[finding.id] else { continue }
            plan.advise(
                finding,
                message: "Another repair needs \(node) first. Run rcdoctor fix again afterwards."
            )
        }
    }

    /// What the rule's commands and procedures can do about a finding.
    private static func result(for finding: Finding, in examination: Examination, review: inout ProposalReview)
        -> ProcedureResult
    {
        var result = ProcedureResult()
        // Pasted text lacks the passwords, keys and views that a plan needs, and editing temporary copies is pointless.
        if examination.kind == .pasted || examination.kind == .files && examination.hasTemporaryInputs {
            let lead = finding.rule.language.localized("With access to the running nodes, rcdoctor can")
            result.instructions = finding.rule.fixes.compactMap(\.title).prefix(1).map {
                Instruction("\(lead) \($0):", commands: ["rcdoctor fix HOST:PORT"])
            }
            return result
        }
        guard !finding.isAssumed else { return result }
        for fix in finding.rule.fixes {
            switch fix {
            case .advice: break
            case .command(let command):
                // Nothing runs where only files were examined.
                guard examination.kind != .files else { break }
                // A rule leaves the node empty where its command would not help.
                guard let node = finding.row[command.node]?.nodeName, !node.text.isEmpty else {
                    return ProcedureResult()
                }
                var step = step(command, on: node, for: finding)
                // Rerunning CONFIG REWRITE persists the restored settings; on its own it has no undo.
                if step.undo?.runsLast == true, !result.steps.contains(where: { $0.node == step.node }) {
                    step.undo = nil
                }
                result.steps.append(step)
            case .procedure(let name, let title, _):
                guard name != Procedures.recovery else { break }
                result +=
                    Procedures.named(name)?.result(for: finding, in: examination)
                    ?? ProcedureResult(advice: ["\(title): this version has no procedure '\(name)'"])
            }
        }
        result = review.reviewed(result, for: finding)
        // `--only` can't act on a managed service, so use the first option; its steps become advice later.
        if finding.nodes.contains(where: { examination.member($0)?.service != nil }),
            let first = result.options.first(where: \.isDefault)
        {
            result.steps = first.steps
            result.options = []
        }
        return result
    }

    /// Merges the same command on the same node from several findings into its first occurrence.
    ///
    /// CONFIG REWRITE must follow the settings that it persists, so the last one of a finding is kept. Each finding
    /// keeps its own, since the steps of another finding may be dropped.
    private static func merged(_ steps: [RepairStep]) -> [RepairStep] {
        var result: [RepairStep?] = []
        // Step indexes per node, in order: a cluster-wide fault can have a step for each of a thousand nodes.
        var indicesByNode: [NodeName: [Int]] = [:]
        // Step indexes by node and command: one node can have a step for each of a thousand ghost nodes.
        var indicesByCommand: [[CommandWord]: [Int]] = [:]
        func key(_ step: RepairStep) -> [CommandWord] { [CommandWord.text(step.node.text)] + step.command }
        func append(_ step: RepairStep) {
            indicesByNode[step.node, default: []].append(result.count)
            indicesByCommand[key(step), default: []].append(result.count)
            result.append(step)
        }
        for step in steps {
            let same = indicesByCommand[key(step)] ?? []
            guard let place = same.last(where: { result[$0]?.isSameWork(as: step) == true }), var known = result[place]
            else {
                append(step)
                continue
            }
            let own = indicesByNode[step.node] ?? []
            let isTooEarly = step.undo?.runsLast == true && own.contains { $0 > place && result[$0] != nil }
            if isTooEarly, known.findings.first != step.findings.first {
                append(step)
                continue
            }
            known.findings += step.findings.filter { !known.findings.contains($0) }
            known.verification.checks += step.verification.checks.filter { !known.verification.checks.contains($0) }
            if isTooEarly {
                result[place] = nil
                append(known)
            } else {
                result[place] = known
            }
        }
        return result.compactMap { $0 }
    }

    private static func step(_ command: RuleCommand, on node: NodeName, for finding: Finding) -> RepairStep {
        var step = RepairStep(
            finding,
            on: node,
            title: filled(command.title, for: finding),
            action: Action(command.run.flatMap { arguments($0, for: finding) }),
            risk: command.risk
        )
        if step.action == .rewriteConfig {
            step.undo = Undo(.rewriteConfig, runsLast: true)
        } else if !command.undo.isEmpty {
            step.undo = Undo(Action(command.undo.flatMap { arguments($0, for: finding) }))
        }
        if let milliseconds = command.resolvedWithinMilliseconds {
            step.verification.timeout = .milliseconds(milliseconds)
            step.verification.resolutionTimeout = .milliseconds(milliseconds)
        }
        step.impact.warning = command.loses
        return step
    }

    fileprivate static func filled(_ text: String, for finding: Finding) -> String {
        (try? Template(text))?.filled(with: finding.row.replacingCodes(using: finding.rule), in: finding.rule.language)
            ?? text
    }

    /// A template that is one secret stays a secret; everything else becomes text.
    private static func arguments(_ text: String, for finding: Finding) -> [CommandWord] {
        guard let template = try? Template(text) else { return [.text(text)] }
        if case .secret(let column, let name)? = template.parts.first, template.parts.count == 1,
            let node = finding.row[column]?.nodeName
        {
            return [.secret(node: node, name: name, shown: name)]
        }
        return [.text(template.filled(with: finding.row))]
    }
}

extension RepairPlan {
    mutating func advise(_ finding: Finding, message: String) { advise(finding, steps: [Instruction(message)]) }

    mutating func advise(_ finding: Finding, steps: [Instruction], isChoice: Bool = false) {
        guard !steps.isEmpty, !advice.contains(where: { $0.rule == finding.rule.id && $0.steps == steps }) else {
            return
        }
        var new = Advice(rule: finding.rule.id, finding: finding.id, steps: steps)
        new.isChoice = isChoice ? true : nil
        advice.append(new)
    }
}

extension Instruction {
    /// Advice to make the change of a step manually.
    init(replacing step: RepairStep, in language: Language) {
        var action = Action(.run, arguments: step.command.map(\.shown), on: [step.node])
        if case .set(let name, let value) = step.action {
            action.kind = .set
            action.arguments = [name, value.shown]
        }
        if let move = step.move { action = Action(.run, arguments: ["MIGRATE"], on: [move.source.node]) }
        self.init(language.localized("To \(step.title):"), actions: [action])
        // The command may contain a masked password.
        isOptional = true
    }
}

extension RuleFix {
    /// Nil for advice.
    fileprivate var title: String? { if case .advice = self { nil } else { texts.first } }
}

extension ProcedureResult {
    fileprivate func option(for selection: Selection) -> RepairOption? {
        options.first { selection.value == nil ? $0.isDefault : $0.value == selection.value }
    }

    /// The options that can be chosen, each with a title.
    fileprivate func offers(for finding: Finding) -> [RepairOption] {
        options.filter { !$0.steps.isEmpty || !$0.arguments.isEmpty }.map { option in
            var option = option
            option.title =
                option.title ?? RepairPlanner.filled(finding.rule.fixes.compactMap(\.title).first ?? "", for: finding)
            return option
        }
    }

    /// Each option with the command that chooses it; nothing if there is none.
    fileprivate func offer(for finding: Finding, in examination: Examination) -> [Instruction] {
        let language = finding.rule.language
        let steps = offers(for: finding).map { option in
            let plan = RepairPlan(selection: Selection(rule: finding.rule.id, value: option.value))
            let permission = option.isDestructive ? ["--allow destructive"] : []
            let command = examination.command(applying: plan, adding: option.arguments + permission)
            return Instruction(language.localized("To \(option.title ?? ""):"), commands: [command])
        }
        let lead = language.localized("This repair is optional.")
        return steps.isEmpty ? [] : [Instruction(lead)] + steps
    }
}
