package import Examination
import RuleFormat

/// What a repair may do besides running its first plan.
package enum RepairScope: Sendable, Hashable {
    /// The plan is neither split nor followed by further rounds.
    case exactPlan
    /// The repair continues while findings remain; nil selects all repairs.
    case findings(Selection?)

    /// - Parameter isReviewed: whether the operator has supplied the plan as a file.
    package init(of plan: RepairPlan, isReviewed: Bool) {
        self = isReviewed || plan.maintenance != nil ? .exactPlan : .findings(plan.selection)
    }

    /// The plan of a further round, without destructive steps; nil if there is none.
    package func nextRound(after tried: [RepairStep], in examination: Examination) -> RepairPlan? {
        plan(in: examination)?.remainder(after: tried, in: examination)
    }

    /// The destructive steps that are left, which need a separate confirmation; nil if there are none.
    package func withheldSteps(in examination: Examination) -> RepairPlan? {
        guard var plan = plan(in: examination) else { return nil }
        plan.steps.removeAll { $0.risk < .destructive }
        plan.advice = []
        return plan.steps.isEmpty ? nil : plan
    }

    private func plan(in examination: Examination) -> RepairPlan? {
        guard case .findings(let selection) = self else { return nil }
        return RepairPlanner.plan(examination, only: selection)
    }
}
