package import ClusterModel

/// The result of the attempt to revert a step whose check has failed.
package enum Rollback: Sendable {
    case undone
    case impossible
    case failed(cause: RepairError)
    case failoverAborted(master: NodeName)
    /// The old master has remained a replica, because the target of the failover may have been promoted.
    case failoverTargetSilent(master: NodeName, target: NodeName)
}

extension Rollback: CustomStringConvertible {
    package var description: String {
        switch self {
        case .undone:
            "the step was undone"
        case .impossible:
            "the step can't be undone"
        case .failed(let cause):
            "the step could not be undone: \(cause)"
        case .failoverAborted(let master):
            "the failover was aborted, and \(master) is the master again"
        case .failoverTargetSilent(let master, let target):
            """
            no server accepts writes now. \(master) remains a replica, because \(target) does not respond and may \
            have been promoted. Run rcdoctor fix when \(target) responds again, or with --gone \(target) if that \
            server is permanently lost
            """
        }
    }
}
