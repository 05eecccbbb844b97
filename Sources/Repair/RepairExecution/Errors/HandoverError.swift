package import ClusterModel
package import Gate
import Platform
import RepairPlanning

/// A master could not be replaced while its writes were paused.
package enum HandoverError: Error {
    case leftPaused(master: NodeName, cause: RepairError)
    case noLongerMaster(NodeName)
    case replicaLags(replica: NodeName, master: NodeName, timeout: Duration)
    case noPromotion(sentinel: NodeName)
    case rival(NodeName, of: NodeName)
    case notPaused(NodeName, cause: RepairError)
    case pauseLimitReached(Gate.Pause)
    case pauseNotRenewed(NodeName)
    case pauseEndedEarly(NodeName)
    case pauseExpiredDuringCommand(NodeName)
}

extension HandoverError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .leftPaused(let master, let cause):
            "\(cause). Writes to \(master) stay paused for up to 30 s, unless you resume the change"
        case .noLongerMaster(let node):
            "\(node) is no longer a master"
        case .replicaLags(let replica, let master, let timeout):
            "\(replica) did not catch up with \(master) within \(Int(timeout.milliseconds)) ms"
        case .noPromotion(let sentinel):
            "Sentinel \(sentinel) did not promote any of the synced replicas"
        case .rival(let rival, let replica):
            "Sentinel could now promote \(rival) instead of \(replica). Compare their replica-priority"
        case .notPaused(let node, let cause):
            "\(node) can't be paused, so writes to it during this step may be lost: \(cause)"
        case .pauseLimitReached(let pause):
            "the write pause on \(pause.node) reached its limit of \(pause.limitText). " + Self.remedy(for: pause.node)
        case .pauseNotRenewed(let node):
            "the write pause on \(node) expired before it could be renewed. " + Self.remedy(for: node)
        case .pauseEndedEarly(let node):
            "the write pause on \(node) may have ended early. Resume the plan to try again"
        case .pauseExpiredDuringCommand(let node):
            "the command ran, but the write pause on \(node) expired before it finished. The latest writes to "
                + "that node may be lost"
        }
    }

    private static func remedy(for node: NodeName) -> String {
        "Stop the clients that write to \(node), then resume the plan"
    }
}
