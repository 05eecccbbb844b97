package import Diagnosis
package import Examination
import RuleFormat

/// The order of what the operator still has to do after a repair.
package struct RepairFollowUp {
    /// The destructive steps that were not confirmed; nil if there are none.
    package let withheld: RepairPlan?
    /// Replaces the next step of the scan; nil if that step comes first.
    package private(set) var next: NextStep?
    /// What has to be done later.
    package private(set) var reminders: [NextStep] = []

    /// - Parameters:
    ///   - restore: the restore of the backups that have lost writes, if any.
    ///   - manualBackup: see `Examination.manualBackup`.
    package init(restore: NextStep?, manualBackup: NextStep?, scope: RepairScope, in examination: Examination) {
        withheld = scope.withheldSteps(in: examination)
        // A restore needs running masters. It comes before other repairs, because no later scan knows of the backups.
        if let restore, examination.hasOutage || withheld?.risk == .destructive {
            reminders.append(restore)
        } else {
            next = restore
        }
        guard let manualBackup else { return }
        if restore != nil || RepairPlanner.plan(examination).next != nil {
            reminders.append(manualBackup)
        } else {
            next = manualBackup
        }
    }
}
