/// A planned step, with what the journal records about it.
package struct RecordedStep: Sendable, Hashable {
    package enum Progress: Sendable, Hashable {
        /// The step was never reached, or the server rejected its command.
        case notRun
        /// The step was skipped, because it was no longer needed.
        case dropped
        /// The command may or may not have run.
        case begun
        /// The command has run, but its checks have failed or were interrupted.
        case unverified
        case verified
        /// The step failed its checks, and was reverted at once.
        case reverted
    }

    package let step: RepairStep
    /// The suffix of the backup files that the step creates on hosts.
    package let backupSuffix: String
    package var progress = Progress.notRun

    package init(_ step: RepairStep, backupSuffix: String) {
        self.step = step
        self.backupSuffix = backupSuffix
    }

    /// Whether the step may have changed something.
    package var mayHaveRun: Bool { progress == .begun || hasRun }
    package var hasRun: Bool { progress == .unverified || progress == .verified }
    var isComplete: Bool { progress == .verified || progress == .dropped }
}
