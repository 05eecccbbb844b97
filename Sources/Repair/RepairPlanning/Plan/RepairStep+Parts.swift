package import ClusterModel
package import Deployment
package import Gate

extension RepairStep {
    /// How rcdoctor confirms that a step has worked.
    package struct Verification: Sendable, Hashable {
        /// The conditions that must come true after the step.
        package var checks: [Condition] = []
        /// The wait before the first check, for faults that return only after a while.
        package var delay: Duration?
        /// The time allowed for each check.
        package var timeout: Duration = .seconds(10)
        /// The wait after which the checks must pass again, for changes that other nodes may revert.
        package var recheckDelay: Duration?
        /// The time within which scans must stop reporting the finding; nil if that is not required.
        package var resolutionTimeout: Duration?
    }

    /// How a step depends on the other steps of its plan.
    package struct Ordering: Sendable, Hashable {
        /// Whether the step runs only if the previous step was rejected.
        package var isFallback = false
        /// Whether ``Recovery`` planned the step; such steps run in order, without a rescan in between.
        package var isPartOfRecovery = false
        /// Whether the rest of the repair is useful without the step, which only restores redundancy or cleans up.
        ///
        /// Only planning needs this value, so it is not saved.
        package var isDispensable = false
        /// Whether the plan goes on if the step is refused or fails; the command then names what is left undone.
        package var isBestEffort = false
        /// The stage of a password change; an undo reverts and saves one stage at a time, the highest first.
        package var passwordStage: Int?
    }

    /// What the plan tells the operator about a step; the gate determines backups and pauses again when the step runs.
    package struct Impact: Sendable, Hashable {
        /// A description of what the step loses or disrupts.
        package var warning: String?
        /// The gate's description of the endangered datasets, except those that an earlier step describes.
        package var dataAtRisk: String?
        /// The nodes that are backed up before the step, except those that an earlier step backs up.
        package var backedUpNodes: [NodeName] = []
        package var writePause: Gate.Pause?
        /// Whether a server replaces a file whose mode rcdoctor can't restore.
        package var mayChangeFileMode = false

        /// Appends a warning, unless an earlier review of the plan has added it.
        mutating func add(warning new: String) {
            guard warning?.contains(new) != true else { return }
            warning = warning.map { "\($0); \(new)" } ?? new
        }
    }

    /// What some kinds of action need besides their command.
    package struct Parameters: Sendable, Hashable {
        /// For CONFIG REWRITE and ACL SAVE: what the step may change in the file.
        package var fileRewrite: FileRewrite?
        /// For CLUSTER FORGET of a slot owner: the node that now claims those slots, and that a later step introduces.
        package var newSlotOwner: NodeName?
        /// For a backup of a running node: whether its data files are saved instead of its keys.
        package var backsUpDataFiles = false
        /// For a SENTINEL FAILOVER that replaces a working master.
        package var handover: Handover?
        /// For a failover: whether the old master is restarted with a newer version right afterwards.
        var isForUpgrade = false
        /// For a failover: see `Gate.Terms.endsOutage`.
        var endsOutage = false
        /// For CLUSTER REPLICATE: see `Gate.Terms.addsMember`.
        var addsMember = false
        /// For a migration: whether it is planned work, and not the repair of an open slot or of stray keys.
        package var isPlannedMove = false
        /// For an undo: whether the original step may never have run, so that an error reply is not a failure.
        package var mayHaveNothingToUndo = false
    }

    /// The servers whose roles a SENTINEL FAILOVER exchanges while writes are paused.
    package struct Handover: Sendable, Hashable, Codable {
        package let master: NodeName
        /// The replicas that the Sentinel may promote, each with the address from which the old master would replicate.
        package let successors: [NodeName: PeerAddress]
        /// The time allowed for catching up; a pause of down-after-milliseconds would make the master appear down.
        @EncodedAsMilliseconds package var catchUpTimeout: Duration
        /// The paths of the config files whose pending edits are put back after the failover, by server.
        package var editedFiles: [NodeName: String]?
        /// Nil if the settings of the master can't be changed.
        package var fence: WriteFence?
        /// Nil if any of the successors may be promoted.
        package var choice: SentinelChoice?

        var possibleSuccessors: [NodeName] { choice.map { [$0.replica] } ?? successors.keys.sorted() }

        private enum CodingKeys: String, CodingKey {
            case master, successors, editedFiles, fence, choice
            case catchUpTimeout = "catchUpMilliseconds"
        }
    }
}

extension RepairStep {
    /// The edit that it makes to a file.
    package var edit: FileStep? { if case .edit(let edit, _)? = hostOperation { edit } else { nil } }
}
