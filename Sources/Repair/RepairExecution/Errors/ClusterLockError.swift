package import ClusterModel
import Foundation
import Platform
package import RESP

/// The `LocalLock` or the `ClusterLock` can't be taken or kept.
package enum ClusterLockError: Error {
    case notRenewed(any Error)
    case lost(rival: LockHolder)
    case held(LockHolder, expiry: Duration)
    case heldOnThisHost(path: String)
    case denied(NodeName, command: String, reply: RESPServerError)

    package var isHeldByAnotherRun: Bool {
        switch self {
        case .held, .heldOnThisHost: true
        case .notRenewed, .lost, .denied: false
        }
    }
}

extension ClusterLockError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .notRenewed(let error):
            "the lock of this run may have expired, and can't be renewed: \(error)"
        case .lost(let rival):
            "the lock of this run has expired, and process \(rival.processID) on \(rival.host) is changing "
                + "the cluster now. Try again when that process has finished"
        case .held(let holder, let expiry):
            "another rcdoctor is changing this cluster: process \(holder.processID) on \(holder.host), "
                + "since \(holder.start.formatted(.iso8601)). Try again when it has finished. If that process is no "
                + "longer running, its lock expires within \(expiry.components.seconds) s. Nothing was changed."
        case .heldOnThisHost(let path):
            "another rcdoctor is changing this cluster (lock \(path)). Try again when it has finished. "
                + "Nothing was changed."
        case .denied(let node, let command, let reply):
            "\(node) rejected \(command), which rcdoctor needs to prevent concurrent changes: \(reply). Grant the "
                + "user +client|setname +client|list on that node. Nothing was changed."
        }
    }
}
