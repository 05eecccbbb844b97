package import Diagnosis
package import Examination

/// The order of what the operator still has to do after a repair.
package struct RepairFollowUp {
    /// The destructive steps that were not confirmed; nil if there are none.
    package let withheld: RepairPlan?
    /// Replaces the next step of the scan; nil if that step comes first.
    package private(set) var next: NextStep?
    /// What has to be done later.
    package private(set) var reminders: [NextStep] = []

    /// - Parameter pending: what no scan shows, such as a backup or a save; the most urgent comes first.
    package init(pending: [NextStep], scope: RepairScope, in examination: Examination) {
        withheld = scope.withheldSteps(in: examination)
        guard !pending.isEmpty else { return }
        reminders = pending
        if RepairPlanner.plan(examination).next == nil { next = reminders.removeFirst() }
    }
}
