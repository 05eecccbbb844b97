import RESP

/// Why a step, an undo or a restore has failed, by subject.
///
/// Decisions match on the cases. The description is only printed or journalled.
package indirect enum RepairError: Error {
    case node(NodeError)
    case host(HostError)
    case step(StepError)
    case check(CheckError)
    case handover(HandoverError)
    case edits(PendingEditsError)
    case migration(MigrationError)
    case duplicates(DuplicateKeyError)
    case backup(BackupError)
    case undo(UndoError)
    case lock(ClusterLockError)
    /// A check has failed, and rcdoctor has tried to revert the step.
    case rolledBack(CheckError, Rollback)
    case interrupted

    /// Whether a server has rejected a command because it is above its maxmemory.
    package var isOutOfMemory: Bool {
        if case .node(.rejected(_, _, let reply)) = self { reply.code == "OOM" } else { false }
    }

    /// Whether something may have changed despite the failure, so that no further step may run.
    var mayHaveSideEffects: Bool {
        switch self {
        // An undo does not bring lost keys back.
        case .rolledBack(.harm, _): true
        case .rolledBack(_, .undone): false
        case .rolledBack, .check, .step(.outcomeUnknown), .migration(.stopped), .host(.shellFailed),
            .edits(.notPutBack), .handover(.leftPaused), .handover(.pauseExpiredDuringCommand):
            true
        case .node, .host, .step, .handover, .edits, .migration, .duplicates, .backup, .undo, .lock, .interrupted: false
        }
    }
}

extension RepairError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .node(let error): error.description
        case .host(let error): error.description
        case .step(let error): error.description
        case .check(let error): error.description
        case .handover(let error): error.description
        case .edits(let error): error.description
        case .migration(let error): error.description
        case .duplicates(let error): error.description
        case .backup(let error): error.description
        case .undo(let error): error.description
        case .lock(let error): error.description
        case .rolledBack(let error, let rollback): "\(error); \(rollback)"
        case .interrupted: "interrupted"
        }
    }
}
