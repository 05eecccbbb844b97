import ClusterModel
import Deployment
import Diagnosis
import Examination
import Gate
import Localization
import RuleFormat
import Rules

/// Proposes steps and advice for each finding, from the `fix` of its rule.
///
/// ``ProposalReview`` decides which repairs are optional. An optional repair becomes advice that shows the command to
/// select it, and its steps are planned only once it is selected.
struct FindingPlanner {
    /// The optional repairs that the operator can select, by finding ID.
    private(set) var choices: [String: [RepairOption]] = [:]

    private let examination: Examination
    private let selection: Selection?
    private let leftToRecovery: Set<String>
    private var review: ProposalReview
    private lazy var adviceFacts = AdviceFacts(examination)
    private var plan: RepairPlan
    private var stepsByStage: [RepairStage: [RepairStep]] = [:]
    /// The commands of each choice that has been offered, because findings of several rules may lead to the same one.
    private var offeredChoices: Set<[[CommandWord]]> = []
    private var givenAdvice: [String: Set<[Instruction]>] = [:]

    /// - Parameter leftToRecovery: the IDs of the findings that get no advice from their rule, because that advice does
    ///   not consider the other members, and may contradict the recovery.
    init(_ examination: Examination, selection: Selection?, leftToRecovery: Set<String>) {
        self.examination = examination
        self.selection = selection
        self.leftToRecovery = leftToRecovery
        review = ProposalReview(in: examination)
        plan = RepairPlan(selection: selection)
    }

    /// Returns the steps in the order of their stages, and the advice; neither has passed the gate yet.
    mutating func makePlan() -> RepairPlan {
        var visited: Set<String> = []
        for problem in examination.diagnosis.problems {
            let rootCauses = Set(problem.findings.map(\.id))
            for finding in problem.findings + problem.consequences {
                guard visited.insert(finding.id).inserted, isSelected(finding) else { continue }
                add(finding, isRootCause: rootCauses.contains(finding.id))
            }
        }
        for stage in RepairStage.allCases { plan.steps += stepsByStage[stage, default: []] }
        return plan
    }

    /// Whether the finding is of the rule that `--only` names; without that option, all but advisory findings are.
    private func isSelected(_ finding: Finding) -> Bool {
        guard let selection else { return !finding.isAdvisory }
        return finding.rule.id == selection.rule
    }

    /// Adds a finding's steps, the offer of its optional repairs, and the advice of its procedure and of its rule.
    private mutating func add(_ finding: Finding, isRootCause: Bool) {
        let proposal = proposal(for: finding)
        let chosen = chosenOption(of: proposal)
        var steps = chosen?.steps ?? proposal.steps
        for index in steps.indices { steps[index].customRuleFile = finding.rule.customFile }
        stepsByStage[finding.rule.repairStage, default: []] += steps
        choices[finding.id] = selectableOptions(of: proposal, for: finding)

        let isChoice = finding.rule.hasOptionalRepair || !proposal.options.isEmpty
        let hasChosenSteps = chosen != nil && !steps.isEmpty
        if !hasChosenSteps {
            let isNewOffer = offeredChoices.insert(proposal.commandsOfOptions).inserted
            if isNewOffer { advise(finding, steps: offer(of: proposal, for: finding), isChoice: isChoice) }
        }
        // A procedure's advice is specific to this cluster, so it always applies.
        for instruction in proposal.advice.map({ Instruction($0) }) + proposal.instructions {
            advise(finding, steps: [instruction], isChoice: isChoice)
        }
        // Consequences disappear with their cause, so only root causes get the advice of their rule.
        guard isRootCause, steps.isEmpty else { return }
        if replacesRuleAdvice(proposal) || leftToRecovery.contains(finding.id) { return }
        let advice = ruleAdvice(for: finding, besides: proposal.options)
        advise(finding, steps: advice, isChoice: isChoice)
    }

    /// Adds advice, unless another finding of the rule has the same advice.
    private mutating func advise(_ finding: Finding, steps: [Instruction], isChoice: Bool) {
        guard !steps.isEmpty, givenAdvice[finding.rule.id, default: []].insert(steps).inserted else { return }
        var advice = RepairPlan.Advice(rule: finding.rule.id, finding: finding.id, steps: steps)
        if isChoice { advice.isChoice = true }
        plan.advice.append(advice)
    }

    // MARK: - Proposals

    /// What the commands and procedures of a finding's rule can do about it.
    private mutating func proposal(for finding: Finding) -> ProcedureResult {
        // Pasted text lacks the passwords, keys and views that a plan needs, and editing temporary copies is pointless.
        let hasOnlyTemporaryFiles = examination.kind == .files && examination.hasTemporaryInputs
        if examination.kind == .pasted || hasOnlyTemporaryFiles { return referralToRunningNodes(for: finding) }
        // A finding that rests on an assumption is not repaired.
        if finding.isAssumed { return ProcedureResult() }
        guard let fixes = resultOfFixes(for: finding) else { return ProcedureResult() }

        var proposal = review.reviewed(fixes, for: finding)
        // `--only` can't act on a managed service, so use the default option; its steps become advice later.
        let isManaged = finding.nodes.contains { examination.deployment.running($0)?.managedService != nil }
        if isManaged, let defaultOption = proposal.options.first(where: \.isDefault) {
            proposal.steps = defaultOption.steps
            proposal.options = []
        }
        return proposal
    }

    private func referralToRunningNodes(for finding: Finding) -> ProcedureResult {
        guard let title = finding.rule.repairTitle else { return ProcedureResult() }
        let lead = finding.rule.language.localized("With access to the running nodes, rcdoctor can")
        return ProcedureResult(instructions: [Instruction("\(lead) \(title):", commands: ["rcdoctor fix HOST:PORT"])])
    }

    /// Combines the results of all fixes of the rule; nil if one of its commands would not help.
    private func resultOfFixes(for finding: Finding) -> ProcedureResult? {
        var result = ProcedureResult()
        for fix in finding.rule.fixes {
            switch fix {
            case .advice:
                continue
            case .command(let command):
                // No server is running where only files were examined.
                if examination.kind == .files { continue }
                guard var step = command.step(for: finding) else { return nil }
                // The undo of CONFIG REWRITE persists the restored settings, so it needs an earlier change to undo.
                let followsChange = result.steps.contains { $0.node == step.node }
                if step.action == .rewriteConfig, !followsChange { step.undo = nil }
                result.steps.append(step)
            case .procedure(let name, let title, _):
                // `Recovery` plans for all absent members at once.
                if name == Procedures.recovery { continue }
                if let procedure = Procedures.named(name) {
                    result += procedure.result(for: finding, in: examination)
                } else {
                    result.advice.append("\(title): this version has no procedure '\(name)'")
                }
            }
        }
        return result
    }

    // MARK: - Optional repairs

    /// The option that `--only RULE=VALUE` names, or the default option for `--only RULE`; nil without `--only`.
    private func chosenOption(of proposal: ProcedureResult) -> RepairOption? {
        guard let selection else { return nil }
        guard let value = selection.value else { return proposal.options.first(where: \.isDefault) }
        return proposal.options.first { $0.value == value }
    }

    /// The options that have steps or that take arguments, each with a title.
    private func selectableOptions(of proposal: ProcedureResult, for finding: Finding) -> [RepairOption] {
        var options = proposal.options.filter { !$0.steps.isEmpty || !$0.arguments.isEmpty }
        for index in options.indices where options[index].title == nil {
            options[index].title = finding.fillingIn(title: finding.rule.repairTitle ?? "")
        }
        return options
    }

    /// Advice that lists each option with the command that selects it; empty if there is no option.
    private func offer(of proposal: ProcedureResult, for finding: Finding) -> [Instruction] {
        let options = selectableOptions(of: proposal, for: finding)
        guard !options.isEmpty else { return [] }
        let language = finding.rule.language
        let lead =
            finding.severity >= .error
            ? language.localized("This repair runs only if you select it.")
            : language.localized("This repair is optional.")
        var instructions = [Instruction(lead)]
        for option in options {
            let selected = RepairPlan(selection: Selection(rule: finding.rule.id, value: option.value))
            let permission = option.isDestructive ? ["--allow destructive"] : []
            let command = examination.command(applying: selected, adding: option.arguments + permission)
            instructions.append(Instruction(language.localized("To \(option.title ?? ""):"), commands: [command]))
        }
        return instructions
    }

    // MARK: - The advice of the rule

    /// Whether the proposal already tells the operator what to do.
    private func replacesRuleAdvice(_ proposal: ProcedureResult) -> Bool {
        // With such input, the proposal may be only a referral to the running nodes.
        if examination.kind == .pasted || examination.hasTemporaryInputs { return false }
        let asksForArguments = proposal.options.contains { !$0.arguments.isEmpty }
        return asksForArguments || !proposal.advice.isEmpty || !proposal.instructions.isEmpty
    }

    /// The rule's advice, without its instructions to save settings if an option saves settings too.
    ///
    /// The option is preferred, because its steps have checks and an undo.
    private mutating func ruleAdvice(for finding: Finding, besides options: [RepairOption]) -> [Instruction] {
        let advice = adviceFacts.advice(for: finding)
        let optionSavesSettings = options.flatMap(\.steps).contains(where: \.action.rewritesFile)
        guard optionSavesSettings else { return advice }
        return advice.filter { instruction in !instruction.actions.contains(where: \.savesSettings) }
    }
}

extension Rule {
    /// The stage of the first command or known procedure; CLUSTER commands run with the changes of roles.
    fileprivate var repairStage: RepairStage {
        for fix in fixes {
            switch fix {
            case .procedure(let name, _, _):
                if let procedure = Procedures.named(name) { return type(of: procedure).stage }
            case .command(let command):
                return command.run.first == "CLUSTER" ? .roles : .settings
            case .advice:
                continue
            }
        }
        return .settings
    }

    /// The title of the first command or procedure; nil if the rule has only advice.
    fileprivate var repairTitle: String? {
        for fix in fixes {
            if case .advice = fix { continue }
            if let title = fix.texts.first { return title }
        }
        return nil
    }

    fileprivate var hasOptionalRepair: Bool { fixKind == .choice && repairTitle != nil }
}

extension ProcedureResult {
    /// The commands and the arguments of all options, by which equal choices are recognized.
    fileprivate var commandsOfOptions: [[CommandWord]] {
        let commands = options.flatMap(\.steps).map { step in [CommandWord.text(step.node.text)] + step.command }
        let arguments = options.map { option in option.arguments.map(CommandWord.text) }
        return commands + arguments
    }
}
