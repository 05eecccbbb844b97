package import ClusterModel

/// The result of the attempt to revert a step whose check has failed.
package enum Rollback: Sendable {
    case undone
    case impossible
    case failed(cause: RepairError)
    case failoverAborted(master: NodeName)
    /// The old master has remained a replica, because the target of the failover may have been promoted.
    case failoverTargetSilent(master: NodeName, target: NodeName)
    /// The old master is a master again, but paused, because the target may have been promoted after the abort.
    case failoverAbortUnconfirmed(master: NodeName, target: NodeName)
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
        case .failoverAbortUnconfirmed(let master, let target):
            """
            the failover was aborted, but \(target) may still be promoted, so writes to \(master) stay paused for \
            \(FailoverAbort.pause.components.seconds / 60) minutes. Stop \(target) or wait until it responds, and then \
            run rcdoctor fix
            """
        }
    }
}
