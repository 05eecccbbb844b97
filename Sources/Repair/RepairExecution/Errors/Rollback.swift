package import ClusterModel

/// The result of the attempt to revert a step whose check has failed.
package enum Rollback: Sendable {
    case undone
    case impossible
    case failed(cause: RepairError)
    case failoverAborted(master: NodeName)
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
            "The failover was aborted, and \(master) is the master again"
        }
    }
}
