import Deployment
import Diagnosis
import Examination
import Gate
import Hosts
import Localization
import RuleFormat
import Rules

/// Decides which of the repairs for a finding run by default, which the operator must select, and which are withheld.
///
/// A finding shows that something is unusual, but not what the operator intends. So a repair that gives up a protection
/// is never the default, even where the gate would permit the same change on request.
struct ProposalReview {
    private let examination: Examination
    private lazy var gate = Gate(examination)
    /// The IDs of the notices that are not part of a more severe problem.
    private let notices: Set<String>

    init(in examination: Examination) {
        self.examination = examination
        let problems = examination.diagnosis.problems
        let all = problems.flatMap { $0.findings + ($0.severity == .notice ? $0.consequences : []) }
        notices = Set(all.filter { $0.severity == .notice }.map(\.id))
    }

    mutating func reviewed(_ proposal: ProcedureResult, for finding: Finding) -> ProcedureResult {
        var result = proposal
        result.options = []
        var options = proposal.options
        if let option = option(replacing: proposal.steps, for: finding) {
            options.insert(option, at: 0)
            result.steps = []
        }
        for (index, var option) in options.enumerated() {
            let verdict = verdictOnIntent(of: option.steps)
            // Limits are deliberate, so no repair removes one, or raises it until it limits nothing.
            if !verdict.relaxations.isDisjoint(with: [.removesLimit, .overcommitsMemory]) { continue }
            if finding.rule.isInference, option.steps.contains(where: { gate.evaluate($0).risk == .destructive }) {
                continue
            }
            if let refusal = verdict.refusal {
                if index == 0 { result.advice.append(refusal.text(in: examination.language)) }
                continue
            }
            let refused = option.steps.filter {
                !$0.action.rewritesFile && gate.deployment.refusedCommand(in: $0) != nil
            }
            if !refused.isEmpty {
                if index == 0 {
                    result.instructions += refused.map { Instruction(replacing: $0, in: examination.language) }
                }
                continue
            }
            option.isDefault = index == 0 && (option.value == nil || verdict.relaxations.isEmpty)
            option.isDestructive = verdict.risk == .destructive
            result.options.append(option)
        }
        return result
    }

    /// The steps as an optional repair; nil if they may run without being selected.
    private mutating func option(replacing steps: [RepairStep], for finding: Finding) -> RepairOption? {
        guard !steps.isEmpty else { return nil }
        for step in steps {
            guard case .failover = step.action, let setting = examination.deployment.copies[step.node].noFailoverSetting
            else {
                continue
            }
            let title = finding.rule.language.localized("promote \(step.node) despite its setting \"\(setting)\"")
            return RepairOption(title: title, steps: steps)
        }
        // A procedure knows who would be locked out, but a rule's own command does not.
        let hasCommands = finding.rule.fixes.contains { if case .command = $0 { true } else { false } }
        let mayLockOut =
            hasCommands && steps.contains(where: mayChangeAccess) || steps.contains(where: introducesPassword)
        let isOptional =
            finding.rule.fixKind == .choice || finding.rule.isInference || notices.contains(finding.id) || mayLockOut
            || !verdictOnIntent(of: steps).relaxations.isEmpty
        return isOptional ? RepairOption(steps: steps) : nil
    }

    private mutating func verdictOnIntent(of steps: [RepairStep]) -> Gate.Verdict {
        gate.evaluateIntent(of: steps.map { ($0.action, $0.node) })
    }

    private func mayChangeAccess(_ step: RepairStep) -> Bool {
        let isUnknownSetting = step.setting.map { SettingPurpose(of: $0) == nil } == true
        return isUnknownSetting || step.action.scope.contains(.access)
    }

    /// Whether a step makes a master, or the replica of a master without a password, reject its current clients after
    /// the next start.
    private func introducesPassword(_ step: RepairStep) -> Bool {
        guard case .copySecret("requirepass", _, _)? = step.edit?.edit else { return false }
        return examination.deployment.copies[step.node].master.map(examination.hosts.lacksPasswordInFile) ?? true
    }
}
