package import ClusterModel
package import Examination
package import RepairPlanning

/// One line of a journal.
///
/// It holds no password: commands contain `<masterauth>` instead.
package struct JournalEntry: Codable, Sendable {
    package enum Event: String, Codable, Sendable {
        /// The plan as it was confirmed, with the request and the original values; one for each round or run.
        case planned
        /// First line: what this repair is about.
        case started
        /// Written before the command is sent: after a crash this step may or may not have happened.
        case begin
        /// The command was executed.
        case done
        /// The step's checks have passed.
        case verified
        /// The command was rejected, and has changed nothing; without a step number, the entry holds a `failure`.
        case failed
        /// The step made the cluster worse than it was before, which a later run can't check again.
        case harmful
        /// The step was not needed any more.
        case dropped
        /// The step was reverted at once, because its checks failed.
        case undone
        /// The backup of `node` was saved; `detail` says where.
        case saved
        /// All steps of a round have run.
        case finished
        /// The servers were examined afterwards, and are as requested.
        case achieved
        /// A later request has decided the same thing otherwise, or has cancelled this one.
        case superseded
    }

    package var event: Event
    /// RFC 3339, UTC.
    package var at: String
    package var step: Int?
    package var rule: String?
    package var node: NodeName?
    package var run: String?
    /// How a changed file is restored.
    package var restore: FileRestore?
    package var detail: String?
    /// For `saved`.
    package var backup: SavedBackup?
    /// Why a step has failed, according to the scan after the repair.
    package var failure: FailedStep?
    /// Set only in the `planned` entry that begins a round.
    package var plan: RepairPlan?
    /// Only in the first line: targets of the repair, and the tool's version.
    package var targets: [String]?
    /// Only in the first line: the subcommand and its arguments.
    package var request: String?
    /// The node IDs at the time of the repair, because another cluster may reuse the addresses.
    package var members: [String]?
    package var tool: String?

    init(_ event: Event, at: String) {
        self.event = event
        self.at = at
    }
}
