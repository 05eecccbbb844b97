package import ClusterModel
package import Diagnosis
package import Examination
import Gate
package import RuleFormat

/// Everything that can be done about a diagnosis, in order, and what is left for a person.
package struct RepairPlan: Sendable, Hashable, Codable {
    package struct Advice: Sendable, Hashable, Codable {
        package let rule: String
        package let finding: String
        /// Whether the advice concerns an optional choice rather than a fault.
        package var isChoice: Bool?
        package private(set) var text: String
        private var adviceSteps: [Instruction]

        package var steps: [Instruction] {
            get { adviceSteps }
            set {
                adviceSteps = newValue
                text = newValue.text
            }
        }

        init(rule: String, finding: String, steps: [Instruction]) {
            self.rule = rule
            self.finding = finding
            adviceSteps = steps
            text = steps.text
        }

        /// Advice in place of a step, listed under the step's first finding.
        init(about step: RepairStep, instruction: Instruction) {
            self.init(rule: step.origin.label, finding: step.findings.first ?? "", steps: [instruction])
        }

        init(about step: RepairStep, text: String) {
            self.init(about: step, instruction: Instruction(text))
        }

        init(rule: String, finding: String, text: String) {
            self.init(rule: rule, finding: finding, steps: [Instruction(text)])
        }
    }

    /// The nodes that the operator declared permanently lost with `--gone`.
    package struct DeclaredLoss: Sendable, Hashable, Codable {
        package let names: [String]
        /// The addresses of the lost nodes at which no server responds.
        package let addresses: [NodeName]
        /// The replicas that were chosen with `--promote`.
        package var promoted: [NodeName]?

        package init(names: [String], addresses: [NodeName] = [], promoted: [NodeName]?) {
            self.names = names
            self.addresses = addresses
            self.promoted = promoted
        }
    }

    package var lost: DeclaredLoss?
    /// Set for routine work, such as a drain; such a plan repairs nothing.
    package var maintenance: Maintenance?
    /// The one thing to do next; nil if nothing needs to be done, and with `--only` or `--gone`.
    package var next: NextStep?
    /// The findings that the plan is limited to; nil for all repairs and no choices.
    package var selection: Selection?
    package var steps: [RepairStep] = []
    package var advice: [Advice] = []
    /// The advice for notices, which reports show but which is not part of the plan.
    var noticeAdvice: [Advice] = []
    /// The shell commands after which the receivers of keys would no longer make the plan destructive.
    package internal(set) var remedies: [String] = []
    /// See `RepairRequest.goal`; it is derived from the journal, and so is not saved.
    var goal = RepairGoal()

    private enum CodingKeys: String, CodingKey {
        case lost = "gone"
        case maintenance, next, selection, steps, advice
    }

    package static let empty = RepairPlan()

    package var isEmpty: Bool { steps.isEmpty && advice.isEmpty && next == nil }
    /// Whether the plan contains only optional repairs.
    package var hasOnlyChoices: Bool { steps.isEmpty && advice.allSatisfy { $0.isChoice == true } }
    /// The rules of the notices that have an optional repair.
    package var noticesWithRepair: [String] {
        noticeAdvice.filter { $0.isChoice == true }.map(\.rule).withoutDuplicates
    }
    package var risk: Risk { steps.map(\.risk).max() ?? .safe }

    /// The request that this plan was made for.
    package var request: RepairRequest {
        var request = RepairRequest(maintenance: maintenance, selection: selection, lost: lost)
        request.goal = goal
        return request
    }

    /// The shell command that makes this plan again and applies it; `options` must be quoted already.
    package func applyCommand(
        for targets: [String],
        connection: ConnectionArguments = ConnectionArguments(),
        options: [String] = []
    ) -> String {
        let permission = risk == .destructive ? ["--allow destructive"] : []
        return request.command(
            for: targets,
            connection: connection,
            applies: true,
            options: connection.scopeOptions + options + permission
        )
    }

    /// The part that concerns each finding, by its ID, as reports show it.
    package func summaries(of findings: [Finding]) -> [String: FixSummary] {
        var own: [String: [RepairStep]] = [:]
        for step in steps {
            for finding in Set(step.findings) { own[finding, default: []].append(step) }
        }
        let adviceByFinding = Dictionary(grouping: advice + noticeAdvice, by: \.finding)
        let parts = findings.map { ($0.id, Self.summary(own[$0.id] ?? [], advice: adviceByFinding[$0.id] ?? [])) }
        return Dictionary(parts) { first, _ in first }
    }

    private static func summary(_ own: [RepairStep], advice: [Advice]) -> FixSummary {
        FixSummary(
            available: !own.isEmpty,
            risk: own.isEmpty ? .manual : own.map(\.risk).max() ?? .safe,
            steps: own.map {
                if let edit = $0.edit, $0.undo == nil {
                    return FixSummary.Step(on: edit.file, run: edit.summary, undo: nil)
                }
                return FixSummary.Step(on: $0.node.text, run: $0.command.shown, undo: $0.undo?.action.argv.shown)
            },
            advice: advice.flatMap(\.steps)
        )
    }
}

/// A step with its number in the journal, which counts from 1 across all rounds of a repair.
package struct NumberedStep: Sendable {
    package let number: Int
    package let step: RepairStep
}

extension RepairPlan {
    /// Groups consecutive numbered steps that repair the same finding, or that are safe and belong to one rule.
    ///
    /// - Parameter count: how many steps earlier rounds of the same repair had.
    package func groups(after count: Int = 0) -> [[NumberedStep]] {
        var groups: [[NumberedStep]] = []
        for (index, step) in steps.enumerated() {
            let numbered = NumberedStep(number: count + index + 1, step: step)
            if let last = groups.last?.last?.step, last.belongsTogether(with: step) {
                groups[groups.count - 1].append(numbered)
            } else {
                groups.append([numbered])
            }
        }
        return groups
    }

    /// Omits the destructive steps with those that depend on them, and rechecks the other steps.
    ///
    /// - Parameter isCandidate: limits this to some of the destructive steps.
    package func withoutDestructive(_ examination: Examination, where isCandidate: (RepairStep) -> Bool = { _ in true })
        -> RepairPlan
    {
        var plan = self
        plan.steps.removeAll { $0.risk == .destructive && $0.ordering.isFallback }
        while case let risky = plan.steps.filter({ $0.risk == .destructive && isCandidate($0) }), !risky.isEmpty {
            plan.steps.removeAll { step in
                // A recovery may share a step with another repair, but does not depend on that repair.
                let causes = risky.filter { $0.ordering.isPartOfRecovery || !step.ordering.isPartOfRecovery }
                return causes.contains(where: step.isDropped) && (step.action != .saveCopy || step.origin.isRequest)
            }
            plan.assessRisks(with: Gate(examination))
        }
        return plan
    }

    /// Removes the steps whose findings a later examination no longer has.
    package mutating func removeResolvedSteps(in examination: Examination) {
        let open = Set(examination.diagnosis.findings.map(\.id))
        // A backup does not depend on whether its finding is reported, and has its own guards.
        let unfiltered = Set(examination.diagnosis.unfilteredFindings.map(\.id))
        steps.removeAll { step in
            let findings = step.action == .saveCopy ? unfiltered : open
            return !step.origin.isRequest && findings.isDisjoint(with: step.findings)
        }
        removeNeedlessSaves()
    }

    /// The plan of a further round, without destructive steps; nil if all of its steps have been tried.
    package func remainder(after tried: [RepairStep], in examination: Examination) -> RepairPlan? {
        var plan = self
        // Don't revert earlier steps: a limit that was raised for one replica is meant to differ from the others.
        plan.steps.removeAll { step in tried.contains { step.undoes($0) } }
        plan.steps.removeAll { step in step.action == .saveCopy && tried.contains { $0.isSameWork(as: step) } }
        plan = plan.withoutDestructive(examination)
        return plan.hasSteps(besides: tried) ? plan : nil
    }

    /// Whether the plan has a step that is not among these.
    package func hasSteps(besides tried: [RepairStep]) -> Bool {
        steps.contains { step in !tried.contains { $0.isSameWork(as: step) } }
    }

    /// The step that does the same work.
    package func step(like other: RepairStep) -> RepairStep? { steps.first { $0.isSameWork(as: other) } }

    /// Numbers of the steps of an earlier plan's group that this plan no longer has.
    ///
    /// A replica swap is all or nothing: half of it would leave a master without a replica.
    package func obsoleteSteps(in group: [NumberedStep]) -> Set<Int> {
        let obsolete = group.filter { step(like: $0.step) == nil }
        let moving = group.filter(\.step.isReplicate)
        let isBroken = moving.contains { one in obsolete.contains { $0.number == one.number } }
        return Set((obsolete + (isBroken ? moving : [])).map(\.number))
    }
}
